/* The op of features/stats/snapshots/census.h. */
#include <jansson.h>

#include "core/store/internal.h"
#include "features/stats/indicators/months.h"
#include "features/stats/snapshots/census.h"
#include "features/stats/snapshots/ledger.h"
#include "features/stats/snapshots/portrait.h"

static bool is_month_end(int64_t day)
{
    return day > 0 && day <= day_of_date((struct date){9999, 12, 31}) &&
           months_around((day_number)day, A_MONTH).last == day;
}

static bool are_amounts(json_t *figures)
{
    const char *figure, *grid;
    json_t *amounts, *n;
    bool is_whole = json_is_object(figures);
    json_object_foreach(figures, figure, amounts)
    {
        is_whole = is_whole && json_object_get(amounts, "") != NULL;
        json_object_foreach(amounts, grid, n)
        {
            is_whole = is_whole && json_is_integer(n) && json_integer_value(n) >= 0;
        }
    }
    return is_whole;
}

static void judge(struct application *a)
{
    const json_t *body = a->body.json, *portrait = json_object_get(body, "portrait");
    json_t *figures = json_object_get(body, "figures");
    bool is_whole = portrait != NULL ? figures == NULL && portrait_is_whole(portrait)
                                     : is_month_end(row_int(body, "day")) && are_amounts(figures);
    verdict_set_by_hub(a, is_whole ? REASON_NONE : REASON_BAD_BODY);
}

static void effect(struct application *a)
{
    const json_t *portrait = json_object_get(a->body.json, "portrait");
    if (portrait != NULL) {
        portrait_keep(a->store, a->body.station, portrait);
        return;
    }
    int64_t day = row_int(a->body.json, "day");
    const char *figure, *grid;
    json_t *figures = json_object_get(a->body.json, "figures"), *amounts, *n;
    db_run(a->store->db, "DELETE FROM census WHERE station = ?1 AND day = ?2", "si",
           a->body.station, day);
    json_object_foreach(figures, figure, amounts)
    {
        json_object_foreach(amounts, grid, n)
        {
            db_run(a->store->db,
                   "INSERT INTO census(station, day, figure, grid, n) VALUES(?1, ?2, ?3, ?4, ?5)",
                   "sissi", a->body.station, day, figure, grid, (int64_t)json_integer_value(n));
        }
    }
}

static const struct op_row ops[] = {{OP_CENSUS, BY_HUB, "station", judge, effect}, {0}};
static const struct derived_row derived[] = {
    {"census", "station, day, figure, grid, n"},
    {"portrait", "station, board"},
    {0},
};
const struct mechanism mechanism_census = {
    .ops = ops, .derived = derived, .ledger = &portrait_ledger, .heard = census_hear};
