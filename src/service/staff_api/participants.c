#include "service/staff_api/participants.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/store/internal.h"
#include "features/booking/session_off.h"

static bool may_read(const struct member *member, const struct series *series)
{
    struct right_matter matter = {.is_booking = true,
                                  .is_confidential = series->is_confidential,
                                  .is_of_station =
                                      member->station[0] == '\0' ||
                                      catalogue_is_for(series->station, member->station)};
    return member_may(member->role, RIGHT_OPEN_BOOKING, &matter);
}

/* False: the content has no such session. */
static bool read_session(struct store *store, const char *id, struct arena *arena,
                         struct listed_session *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    *out = (struct listed_session){.id = arena_strdup(arena, id)};
    if (catalogue == NULL || !catalogue_find_session(catalogue, id, &out->plan)) {
        return false;
    }
    struct query *query = db_query(
        store_db(store),
        "SELECT coalesce(sum(CASE WHEN state IN('booked', 'checked_in') THEN seats END), 0),"
        " coalesce(sum(CASE WHEN state = 'waiting' THEN seats END), 0)"
        " FROM booking WHERE session = ?1",
        "s", id);
    if (query_next(query)) {
        out->booked = (int32_t)query_int(query, 0);
        out->waiting = (int32_t)query_int(query, 1);
        query_end(query);
    }
    return true;
}

/* ---- the sessions ---- */

static int by_start(const void *one, const void *other)
{
    const struct listed_session *a = one, *b = other;
    return a->plan.starts_at != b->plan.starts_at ? (a->plan.starts_at < b->plan.starts_at ? -1 : 1)
                                                  : strcmp(a->id, b->id);
}

static void add_session(const struct desk *desk, const char *station, const char *id,
                        struct arena *arena, struct buf *sessions)
{
    struct listed_session one;
    if (read_session(desk->store, id, arena, &one) &&
        catalogue_is_for(one.plan.series->station, station) &&
        may_read(&desk->member, one.plan.series)) {
        buf_append(sessions, &one, sizeof one);
    }
}

size_t participants_list_sessions(const struct desk *desk, const char *station, struct arena *arena,
                                  struct listed_session **out)
{
    struct coming_session *soon = NULL;
    struct buf sessions = {0};
    size_t n = session_off_coming(desk->store, station, desk->now, arena, &soon);
    for (size_t i = 0; i < n; i++) {
        add_session(desk, station, soon[i].id, arena, &sessions);
    }
    /* The || keeps SQLite from reading all bookings in the order of their sessions. */
    struct query *query =
        db_query(store_db(desk->store),
                 "SELECT DISTINCT session || '' FROM booking WHERE ends_at > ?1 AND starts_at >= ?1"
                 " AND state IN('booked', 'waiting', 'provisional')",
                 "i", instant_of_day(day_of_instant(desk->now) + OFF_DAYS, 0));
    while (query_next(query)) {
        add_session(desk, station, query_text(query, 0), arena, &sessions);
    }
    n = sessions.len / sizeof **out;
    *out = arena_array(arena, n + 1, sizeof **out);
    if (n > 0) {
        qsort(memcpy(*out, sessions.data, sessions.len), n, sizeof **out, by_start);
    }
    buf_fini(&sessions);
    return n;
}

/* ---- the people ---- */

enum { AT_TICKET, AT_STATE, AT_PEOPLE, AT_TURN, AT_ENDS, AT_PURPOSE, AT_BOX };

/* Returns whether anything was decrypted. */
static bool read_participant(const struct desk *desk, const struct series *series,
                             struct query *query, struct arena *arena, struct participant *out)
{
    size_t box_len = 0, len = 0;
    char *plain = NULL;
    const unsigned char *box = query_blob(query, AT_BOX, &box_len);
    bool is_open =
        box_len > 0 && personal_open(desk->keys, arena, box, box_len, &plain, &len) == OK;
    json_t *person = is_open ? json_loadb(plain, len, 0, NULL) : NULL;
    *out = (struct participant){
        .ticket = arena_strdup(arena, query_text(query, AT_TICKET)),
        .name = arena_printf(arena, "%s%s", row_text(person, "name"), row_text(person, "address")),
        .phone = arena_strdup(arena, row_text(person, "phone")),
        .children = arena_strdup(arena, row_text(person, "children")),
        .notify = arena_strdup(arena, row_text(person, "notify")),
        .state = arena_strdup(arena, query_text(query, AT_STATE)),
        .purpose = series_purpose(series, query_text(query, AT_PURPOSE)),
        .people = (int32_t)query_int(query, AT_PEOPLE),
        .turn_at = query_int(query, AT_TURN),
        .ends_at = query_int(query, AT_ENDS)};
    json_decref(person);
    return is_open;
}

enum status participants_read(const struct desk *desk, const char *session, struct arena *arena,
                              struct participants *out)
{
    struct access_shown shown = {.n = 0};
    *out = (struct participants){.n = 0};
    if (!read_session(desk->store, session, arena, &out->session)) {
        return ERR_NOT_FOUND;
    }
    const struct series *series = out->session.plan.series;
    if (!may_read(&desk->member, series)) {
        return ERR_AUTH;
    }
    size_t most = (size_t)db_int(store_db(desk->store), 0,
                                 "SELECT count(*) FROM booking WHERE session = ?1", "s", session);
    out->all = arena_array(arena, most + 1, sizeof *out->all);
    struct query *query = db_query(
        store_db(desk->store),
        "SELECT b.ticket, CASE WHEN b.state = 'cancelled' THEN 'called_off' ELSE b.state END,"
        " CASE WHEN b.guests > 0 THEN b.guests ELSE b.seats END,"
        " CASE WHEN b.turn_s >= 0 AND b.state <> 'waiting' THEN b.starts_at + b.turn_s ELSE 0 END,"
        " b.ends_at, b.purpose, e.box FROM booking b LEFT JOIN envelope e ON e.op = b.op"
        " WHERE b.session = ?1 AND (b.state NOT IN('cancelled', 'refused') OR " BOOKING_IS_CALLED_OFF
        ") ORDER BY CASE WHEN b.state = 'waiting' THEN 1 ELSE 0 END, 4, b.op",
        "s", session);
    while (out->n < most && query_next(query)) {
        struct participant *one = &out->all[out->n++];
        if (read_participant(desk, series, query, arena, one)) {
            access_add_shown(&shown, one->ticket);
        }
    }
    query_end(query);
    if (shown.n > 0) {
        const char *station = series->station[0] != '\0' ? series->station : desk->member.station;
        access_describe_reading(desk->member.id, station[0] != '\0' ? station : "all",
                                arena_printf(arena, "participants/%s", session), &shown,
                                desk->access);
    }
    return OK;
}
