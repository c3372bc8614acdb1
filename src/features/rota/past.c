#include "features/rota/past.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"

/* ---- keeping ---- */

static json_t *pack_duty(const struct duty *duty)
{
    json_t *dates = json_array();
    for (size_t i = 0; i < duty->dates_len; i++) {
        json_array_append_new(dates, json_integer(duty->dates[i]));
    }
    return json_pack("{ss ss si si si si so so*}", "zh", text_in(duty->name, LANG_ZH), "en",
                     text_in(duty->name, LANG_EN), "starts", (int)duty->starts_s, "ends",
                     (int)duty->ends_s, "weekdays", (int)duty->weekday_mask, "vacant",
                     (int)duty->is_vacant, "dates", dates, "follows",
                     duty->follows_hours && !duty->is_overnight ? json_true() : nullptr);
}

static void keep_station(struct db *db, const struct catalogue *catalogue, const char *station,
                         instant now)
{
    json_auto_t *duties = json_array();
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        if (str_equal(catalogue->duties[i].station, station)) {
            json_array_append_new(duties, pack_duty(&catalogue->duties[i]));
        }
    }
    SCOPED_FREE char *text = json_dumps(duties, JSON_COMPACT);
    /* Deletes versions that are too old, and those dated now or later, which came from a clock that
     * was ahead. */
    db_run(db,
           "DELETE FROM rota_version WHERE station = ?1 AND (since >= ?2 OR since <"
           " (SELECT max(since) FROM rota_version WHERE station = ?1 AND since < ?3))",
           "sii", station, now, now - ROTA_KEPT_DAYS * (instant)DAY_S);
    if (db_int(db, json_array_size(duties) > 0,
               "SELECT CAST(duties <> ?2 AS INTEGER) FROM rota_version WHERE station = ?1"
               " ORDER BY since DESC LIMIT 1",
               "ss", station, text) != 0) {
        db_run(db, "INSERT INTO rota_version(station, since, duties) VALUES(?1, ?2, ?3)", "sis",
               station, now, text);
    }
}

static void keep(struct store *store, instant now)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        keep_station(store->db, catalogue, catalogue->stations[i].id, now);
    }
}

/* Saves a new version of the rota after an op that changes content or a staff account. Accounts
 * count because closing one can leave a duty vacant. */
void rota_hear(struct application *a)
{
    if (a->kind == OP_PUBLISH || a->kind == OP_EDIT || a->kind == OP_EDIT_BACK ||
        a->kind == OP_EDIT_BEGIN || a->kind == OP_EDIT_END || a->kind == OP_MEMBER ||
        a->kind == OP_MEMBER_END) {
        keep(a->store, a->context->arrived_at);
    }
}

static void keep_first(struct store *store, const struct due_row *due, instant now)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    keep(store, now);
}

const struct due_kind rota_due[] = {{"rota_upgrade", keep_first, due_run_by}, {0}};

/* ---- reading ---- */

static struct duty unpack_duty(struct ledger_call *call, const json_t *row)
{
    const json_t *dates = json_object_get(row, "dates");
    day_number *days = arena_array(call->arena, json_array_size(dates) + 1, sizeof *days);
    for (size_t i = 0; i < json_array_size(dates); i++) {
        days[i] = (day_number)json_integer_value(json_array_get(dates, i));
    }
    return (struct duty){.id = "",
                         .station = call->station,
                         .name = {arena_strdup(call->arena, row_text(row, "zh")),
                                  arena_strdup(call->arena, row_text(row, "en"))},
                         .phone = "",
                         .member = "",
                         .starts_s = (int32_t)row_int(row, "starts"),
                         .ends_s = (int32_t)row_int(row, "ends"),
                         .weekday_mask = (uint32_t)row_int(row, "weekdays"),
                         .dates = days,
                         .dates_len = json_array_size(dates),
                         .is_vacant = row_int(row, "vacant") != 0,
                         .follows_hours = json_object_get(row, "follows") != nullptr};
}

const struct catalogue *rota_recall(struct ledger_call *call, instant at)
{
    struct query *query = db_query(call->store->db,
                                   "SELECT duties FROM rota_version WHERE station = ?1"
                                   " AND since <= ?2 ORDER BY since DESC LIMIT 1",
                                   "si", call->station, at);
    if (!query_next(query)) {
        return nullptr;
    }
    json_auto_t *rows = json_loads(query_text(query, 0), 0, nullptr);
    query_end(query);
    struct catalogue *then = arena_alloc(call->arena, sizeof *then);
    struct duty *duties = arena_array(call->arena, json_array_size(rows) + 1, sizeof *duties);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        duties[i] = unpack_duty(call, json_array_get(rows, i));
    }
    *then = *call->catalogue;
    then->duties = duties;
    then->duties_len = json_array_size(rows);
    return then;
}
