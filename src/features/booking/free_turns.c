#include "features/booking/free_turns.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "core/domain/booking_sql.h"
#include "core/store/internal.h"

void taken_turns_read(struct store *store, const char *session, struct taken_turns *out)
{
    struct query *query =
        db_query(store->db,
                 "SELECT turn_s, sum(seats) FROM booking b WHERE session = ?1 AND turn_s >= 0"
                 " AND " BOOKING_HAS_PLACE " GROUP BY turn_s ORDER BY turn_s LIMIT ?2",
                 "si", session, (int64_t)TURNS_MAX);
    for (out->n = 0; query_next(query); out->n++) {
        out->all[out->n] =
            (struct turn_start){(int32_t)query_int(query, 0), (int32_t)query_int(query, 1)};
    }
}

void taken_turns_put(struct store *store, const char *session, struct buf *out)
{
    struct taken_turns taken;
    json_t *pairs = json_array();
    taken_turns_read(store, session, &taken);
    for (size_t i = 0; i < taken.n; i++) {
        json_array_append_new(pairs, json_pack("[ii]", taken.all[i].after_s, taken.all[i].seats));
    }
    json_auto_t *answer = json_pack("{so}", "turns", pairs);
    SCOPED_FREE char *text = json_dumps(answer, JSON_COMPACT);
    buf_puts(out, text);
}

bool taken_turns_parse(const json_t *answer, struct taken_turns *out)
{
    const json_t *pairs = json_object_get(answer, "turns");
    out->n = json_array_size(pairs);
    for (size_t i = 0; i < out->n; i++) {
        int after_s = 0, seats = 0;
        if (i == TURNS_MAX ||
            json_unpack(json_array_get(pairs, i), "[ii]", &after_s, &seats) != 0 || seats < 0 ||
            seats > INT16_MAX) {
            out->n = 0;
            return false;
        }
        out->all[i] = (struct turn_start){after_s, seats};
    }
    return json_is_array(pairs);
}

void free_turns_read(struct store *store, const char *session, const struct bookable *bookable,
                     const struct booking_facts *facts, const char *except, instant now,
                     struct turns *out)
{
    turns_begin(out, bookable, (int32_t)(facts->ends_at - facts->starts_at));
    if (out->n == 0) {
        return;
    }
    bool counts_heads = facts->is_there && now >= facts->starts_at;
    struct query *query =
        db_query(store->db,
                 "SELECT turn_s, seats, " BOOKING_PEOPLE " FROM booking b WHERE session = ?1"
                 " AND ticket <> ?2 AND turn_s >= 0 AND " BOOKING_HAS_PLACE " ORDER BY turn_s, op",
                 "ss", session, except);
    while (query_next(query)) {
        turns_take(out, (int32_t)query_int(query, 0),
                   (int32_t)query_int(query, counts_heads ? 2 : 1));
    }
}

void free_turns_limit(const struct turns *turns, instant now, struct booking_facts *facts)
{
    facts->has_turns = turns->n > 0 && now < facts->ends_at;
    facts->turn_most = turns_count_room(turns, now - facts->starts_at, facts->is_there);
}

void free_turns_gather(struct store *store, const char *session, const struct bookable *bookable,
                       instant now, struct booking_facts *facts)
{
    struct turns turns;
    struct booking_facts asked = *facts;
    /* After the start, only visitors who are there can still book. */
    asked.is_there |= now >= facts->starts_at;
    if (is_hub(store) && now < facts->ends_at &&
        (asked.is_there || facts->pool_left < bookable->capacity)) {
        free_turns_read(store, session, bookable, &asked, "", now, &turns);
        free_turns_limit(&turns, now, &asked);
        facts->has_turns = asked.has_turns;
        facts->turn_most = asked.turn_most;
        int32_t ahead = turns_count_free(&turns, now - facts->starts_at, asked.is_there);
        facts->pool_left = asked.has_turns && ahead < facts->pool_left ? ahead : facts->pool_left;
    }
}

size_t free_turns_list(const struct taken_turns *taken, const struct turn_seeker *seeker,
                       instant out[TURNS_MAX])
{
    struct turns turns;
    size_t n = 0;
    turns_begin(&turns, seeker->bookable, (int32_t)(seeker->ends_at - seeker->starts_at));
    for (size_t i = 0; turns.n > 0 && i < taken->n; i++) {
        bool is_own = seeker->starts_at + taken->all[i].after_s == seeker->own_at;
        turns_take(&turns, taken->all[i].after_s,
                   taken->all[i].seats - (is_own ? seeker->own_seats : 0));
    }
    for (int32_t turn = 0; turn < turns.n; turn++) {
        instant at = seeker->starts_at + (instant)turn * turns.turn_s;
        if (at >= seeker->now && turns_have_room(&turns, seeker->seats, turn * turns.turn_s)) {
            out[n++] = at;
        }
    }
    return n;
}

bool free_turns_include(const struct taken_turns *taken, const struct turn_seeker *seeker,
                        instant at)
{
    instant all[TURNS_MAX];
    size_t n = free_turns_list(taken, seeker, all), i = 0;
    while (i < n && all[i] != at) {
        i++;
    }
    return i < n;
}
