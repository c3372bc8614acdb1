#include "features/roster/card.h"

#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"

enum { DAYS_KEPT = 12 };

#define CARD_COLUMNS "SELECT c.id, c.station, c.notes, c.sealed, c.ended_at FROM roster_card c"
#define IS_ON_TOP " c.pending = (SELECT max(d.pending) FROM roster_card d WHERE d.id = c.id)"

static void take_card(struct query *query, struct roster_card *out)
{
    *out = (struct roster_card){.notes = json_loads(query_text(query, 2), 0, NULL),
                                .sealed = query_int(query, 3),
                                .ended_at = query_int(query, 4)};
    str_copy(out->id, sizeof out->id, query_text(query, 0));
    str_copy(out->station, sizeof out->station, query_text(query, 1));
}

bool roster_card_read(struct store *store, const char *id, struct roster_card *out)
{
    struct query *query =
        db_query(store->db, CARD_COLUMNS " WHERE c.id = ?1 AND" IS_ON_TOP, "s", id);
    if (!query_next(query)) {
        *out = (struct roster_card){.notes = json_object()};
        str_copy(out->id, sizeof out->id, id);
        return false;
    }
    take_card(query, out);
    query_end(query);
    return true;
}

static void put_card(struct store *store, const struct roster_card *card, int64_t pending)
{
    char *notes = json_dumps(card->notes, JSON_COMPACT | JSON_SORT_KEYS);
    db_run(store->db,
           "INSERT INTO roster_card(id, pending, station, notes, sealed, ended_at)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT(id, pending) DO UPDATE SET"
           " station = excluded.station, notes = excluded.notes, sealed = excluded.sealed,"
           " ended_at = excluded.ended_at",
           "sissii", card->id, pending, card->station, notes, card->sealed, card->ended_at);
    free(notes);
}

void roster_card_write(struct application *a, struct roster_card *card)
{
    str_copy(card->station, sizeof card->station, a->body.station);
    put_card(a->store, card, is_hub(a->store) ? 0 : a->n);
    feed_mark(a->store, "roster", card->id);
    json_decref(card->notes);
}

void roster_routine_id(const char *station, const char *routine, const char *grid,
                       char out[ROSTER_CARD_ID_SIZE])
{
    snprintf(out, ROSTER_CARD_ID_SIZE, "%.32s/%.32s", routine, grid[0] != '\0' ? grid : station);
}

const char *roster_place_grid(struct store *store, const char *estate, const char *grid)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct estate *found =
        catalogue != NULL ? catalogue_find_estate(catalogue, estate) : NULL;
    return found != NULL ? found->grid : grid;
}

struct roster_people roster_people_read(struct store *store, const char *station,
                                        struct arena *arena)
{
    size_t most = (size_t)db_int(
        store->db, 0, "SELECT count(*) FROM roster_card WHERE station = ?1 AND ended_at = 0", "s",
        station);
    struct roster_people people = {arena_array(arena, most, sizeof *people.at), 0};
    struct query *query =
        db_query(store->db, CARD_COLUMNS " WHERE c.station = ?1 AND c.ended_at = 0 AND" IS_ON_TOP,
                 "s", station);
    while (people.n < most && query_next(query)) {
        take_card(query, &people.at[people.n]);
        json_t *notes = people.at[people.n].notes;
        if (json_object_get(notes, "since") != NULL) {
            json_string_set(
                json_object_get(notes, "grid"),
                roster_place_grid(store, row_text(notes, "estate"), row_text(notes, "grid")));
            people.n++;
        } else {
            json_decref(notes);
        }
    }
    query_end(query);
    return people;
}

void roster_people_fini(struct roster_people *people)
{
    for (; people->n > 0; people->n--) {
        json_decref(people->at[people->n - 1].notes);
    }
}

bool roster_people_came_by(struct roster_people people, const char *ticket)
{
    for (size_t i = 0; i < people.n; i++) {
        if (str_equal(row_text(people.at[i].notes, "from"), ticket)) {
            return true;
        }
    }
    return false;
}

/* ---- days ---- */

/* Where it stands, or would. */
static size_t place_of(const json_t *days, day_number day)
{
    size_t at = 0;
    while (at < json_array_size(days) && json_integer_value(json_array_get(days, at)) < day) {
        at++;
    }
    return at;
}

bool roster_days_have(const json_t *days, day_number day)
{
    return json_integer_value(json_array_get(days, place_of(days, day))) == day;
}

day_number roster_days_last(const json_t *days)
{
    return (day_number)json_integer_value(json_array_get(days, json_array_size(days) - 1));
}

void roster_days_set(json_t *object, const char *key, day_number day, bool is_in)
{
    if (json_object_get(object, key) == NULL) {
        json_object_set_new(object, key, json_array());
    }
    json_t *days = json_object_get(object, key);
    if (is_in && !roster_days_have(days, day)) {
        json_array_insert_new(days, place_of(days, day), json_integer(day));
    } else if (!is_in && roster_days_have(days, day)) {
        json_array_remove(days, place_of(days, day));
    }
    if (json_array_size(days) > DAYS_KEPT) {
        json_array_remove(days, 0);
    }
}

/* ---- replication ---- */

static void put_feed(struct store *store, const char *id)
{
    struct roster_card card;
    if (roster_card_read(store, id, &card)) {
        char scope[sizeof "station:" + KIOSK_ID_SIZE];
        json_t *row = json_pack("{s:s, s:O, s:I}", "station", card.station, "notes", card.notes,
                                "ended_at", (json_int_t)card.ended_at);
        char *body = json_dumps(row, JSON_COMPACT);
        snprintf(scope, sizeof scope, "station:%s", card.station);
        feed_put(store, "roster", id, scope, body);
        free(body);
        json_decref(row);
    }
    json_decref(card.notes);
}

static void merge_card(struct store *store, const char *id, const char *text, const json_t *body)
{
    struct roster_card card = {.notes = json_object_get(body, "notes"),
                               .ended_at = row_int(body, "ended_at")};
    (void)text;
    if (json_is_object(card.notes) && str_copy(card.id, sizeof card.id, id) &&
        str_copy(card.station, sizeof card.station, row_text(body, "station"))) {
        put_card(store, &card, 0);
    }
}

static void drop_cards(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM roster_card WHERE pending = 0"
           " AND id NOT IN (SELECT key FROM stage WHERE tbl = 'roster')",
           "");
}

static bool is_over(struct store *store, const char *id, instant before)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM roster_card WHERE id = ?1 AND ended_at > 0 AND ended_at < ?2",
                  "si", id, before) != 0;
}

static void forget_cards(struct store *store, instant before)
{
    db_run(store->db,
           "DELETE FROM roster_card WHERE pending = 0 AND ended_at > 0 AND ended_at < ?1", "i",
           before);
}

/* What the hub took comes with its card. */
void roster_card_follow(struct store *store, int64_t op, const struct verdict *verdict)
{
    (void)verdict;
    db_run(store->db, "DELETE FROM roster_card WHERE pending = ?1", "i", op);
}

const struct replica_row roster_card_rows[] = {
    {"roster", PHASE_LAST, put_feed, merge_card, drop_cards, is_over, forget_cards},
    {0},
};
