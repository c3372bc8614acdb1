#include "service/staff_api/participants.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/i18n/text.h"
#include "core/i18n/titled_name.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "features/booking/collect.h"
#include "features/booking/double.h"
#include "features/booking/session_off.h"
#include "features/contacts/correcting_merge.h"
#include "features/contacts/rename.h"
#include "lib/db/rehearsal.h"

bool participants_may_read(const struct member *member, const struct series *series)
{
    struct right_matter matter = {.is_booking = true,
                                  .is_confidential = series->is_confidential,
                                  .is_of_station =
                                      member->station[0] == '\0' ||
                                      catalogue_is_for(series->station, member->station)};
    return member_may(member->role, RIGHT_OPEN_BOOKING, &matter);
}

/* Fills *out with the session's plan and its counts of booked and waiting places. Returns false if
 * the content has no such session. */
static bool read_session(struct store *store, const char *id, struct arena *arena,
                         struct listed_session *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    *out = (struct listed_session){.id = arena_strdup(arena, id)};
    if (catalogue == nullptr || !catalogue_find_session(catalogue, id, &out->plan)) {
        return false;
    }
    struct query *query =
        db_query(store_db(store),
                 "SELECT coalesce(sum(CASE WHEN " BOOKING_HAS_PLACE " THEN seats END), 0),"
                 " coalesce(sum(CASE WHEN state = 'waiting' THEN seats END), 0),"
                 " coalesce(max(CASE WHEN " BOOKING_HAS_PLACE " THEN ends_at END), 0)"
                 " FROM booking b WHERE session = ?1",
                 "s", id);
    if (query_next(query)) {
        out->booked = (int32_t)query_int(query, 0);
        out->waiting = (int32_t)query_int(query, 1);
        out->booked_until = query_int(query, 2);
        query_end(query);
    }
    return true;
}

/* ---- the sessions ---- */

bool participants_find_session(const struct desk *desk, const char *id, struct arena *arena,
                               struct listed_session *out)
{
    return read_session(desk->store, id, arena, out) &&
           participants_may_read(&desk->member, out->plan.series);
}

constexpr int ENOUGH_SESSIONS = 100;

/* Appends whole days until there are enough sessions, and returns the day after the last one. */
static day_number add_days(const struct desk *desk, const char *station, struct session_range range,
                           bool takes_begun, struct arena *arena, struct buf *found)
{
    SCOPED_ARENA scratch = {};
    struct coming_session *all = nullptr;
    struct listed_session one;
    size_t n = session_off_between(desk->store, station, range, &scratch, &all);
    for (struct rehearsal r = db_rehearse(store_db(desk->store), n); rehearsal_next(&r);) {
        (void)participants_find_session(desk, all[r.i].id, &scratch, &one);
    }

    day_number day = day_of_instant(range.from);
    for (size_t i = 0; day < range.until && found->len < ENOUGH_SESSIONS * sizeof one; day++) {
        for (; i < n && day_of_instant(all[i].starts_at) <= day; i++) {
            if ((takes_begun || all[i].starts_at >= range.from) &&
                participants_find_session(desk, all[i].id, arena, &one)) {
                buf_append(found, &one, sizeof one);
            }
        }
    }
    return day;
}

struct session_list participants_list_sessions(const struct desk *desk, const char *station,
                                               instant from, const char *programme,
                                               struct arena *arena)
{
    enum { DAYS = 14, DAYS_OF_ONE = 366 };
    SCOPED_BUF found = {};
    day_number first = day_of_instant(from), day = first;
    day_number end = first + (programme != nullptr ? DAYS_OF_ONE : DAYS);
    /* Each round estimates from the sessions found so far how many more days to read. */
    for (size_t n = 0; day < end && n < ENOUGH_SESSIONS;
         n = found.len / sizeof(struct listed_session)) {
        day_number until = day + 2 + (day - first) * (ENOUGH_SESSIONS - (int)n) / ((int)n + 1);
        struct session_range range = {day > first ? instant_of_day(day, 0) : from,
                                      until < end ? until : end, programme};
        day = add_days(desk, station, range, day == first, arena, &found);
    }
    struct session_list list = {.n = found.len / sizeof *list.all, .next = day};
    list.all = arena_array(arena, list.n + 1, sizeof *list.all);
    if (list.n > 0) {
        memcpy(list.all, found.data, found.len);
    }
    return list;
}

/* ---- the people ---- */

enum {
    AT_TICKET,
    AT_STATE,
    AT_PEOPLE,
    AT_TURN,
    AT_ENDS,
    AT_PURPOSE,
    AT_BOX,
    AT_CAME,
    AT_THERE,
    AT_ENVELOPE,
    AT_SLIP,
    AT_DOUBLE
};

/* Appends the children who were named after the booking was made, and who may collect them. */
static void add_named(const struct desk *desk, struct arena *arena, struct participant *one)
{
    struct named_row named[NAMED_MAX];
    size_t n = collect_named(desk->store, one->ticket, arena, named);
    for (size_t i = 0; i < n; i++) {
        json_t *person = envelope_open_box(desk->keys, named[i].box, named[i].box_len);
        const char **names = named[i].is_child ? &one->children : &one->collectors;
        if (person != nullptr) {
            *names = arena_printf(arena, "%s%s%s", *names, (*names)[0] != '\0' ? " \xc2\xb7 " : "",
                                  row_text(person, "name"));
            json_decref(person);
        }
    }
}

/* Fills *out with the participant in the query's current row. Returns whether any personal data was
 * decrypted. */
static bool read_participant(const struct desk *desk, const struct series *series,
                             struct query *query, struct arena *arena, struct participant *out)
{
    size_t box_len = 0;
    const unsigned char *box = query_blob(query, AT_BOX, &box_len);
    json_auto_t *person = envelope_open_box(desk->keys, box, box_len);
    bool is_open = person != nullptr;
    *out = (struct participant){
        .ticket = arena_strdup(arena, query_text(query, AT_TICKET)),
        .slip = arena_strdup(arena, query_text(query, AT_SLIP)),
        .name = titled_name_say(arena, row_text(person, "name"), row_text(person, "address")),
        .phone = arena_strdup(arena, row_text(person, "phone")),
        .children = arena_strdup(arena, row_text(person, "children")),
        .collectors = "",
        .former = arena_strdup(arena, row_text(person, RENAME_FORMER)),
        .former_phone = arena_strdup(arena, correcting_find_former_phone(person)),
        .answers = booking_answers_read(series->form, person,
                                        !is_open && !query_is_null(query, AT_ENVELOPE), arena),
        .marks = booking_marks_read(person, arena),
        .notify = arena_strdup(arena, row_text(person, "notify")),
        .status = booking_status_at(query_text(query, AT_STATE), false, query_int(query, AT_ENDS),
                                    desk->now),
        .purpose = series_purpose(series, query_text(query, AT_PURPOSE)),
        .people = (int32_t)query_int(query, AT_PEOPLE),
        .came = (int32_t)query_int(query, AT_CAME),
        .is_walk_in = !query_is_null(query, AT_THERE),
        .is_double = query_int(query, AT_DOUBLE) != 0,
        .turn_at = query_int(query, AT_TURN),
        .ends_at = query_int(query, AT_ENDS)};
    if (is_open && series->is_collected) {
        add_named(desk, arena, out);
    }
    if (series->is_collected && out->status == BOOKING_STATUS_CHECKED_IN) {
        party_read(desk->store, is_open ? desk->keys : nullptr, out->ticket, &out->party);
    }
    return is_open;
}

static bool is_among(const char *ticket, const char *const *tickets)
{
    while (*tickets != nullptr && !str_equal(*tickets, ticket)) {
        tickets++;
    }
    return *tickets != nullptr;
}

int64_t participants_read_total(struct store *store, const char *session)
{
    return db_int(store_db(store), -1, "SELECT came FROM recap WHERE event = ?1 AND minutes > 0",
                  "s", session);
}

enum status participants_read(const struct desk *desk, const char *session, const char *const *only,
                              struct arena *arena, struct participants *out)
{
    struct access_shown shown = {.n = 0};
    *out = (struct participants){.n = 0};
    if (!read_session(desk->store, session, arena, &out->session)) {
        return ERR_NOT_FOUND;
    }
    const struct series *series = out->session.plan.series;
    if (!participants_may_read(&desk->member, series)) {
        return ERR_AUTH;
    }
    size_t most = (size_t)db_int(store_db(desk->store), 0,
                                 "SELECT count(*) FROM booking WHERE session = ?1", "s", session);
    out->ever_booked = most;
    out->all = arena_array(arena, most + 1, sizeof *out->all);
    struct query *query = db_query(
        store_db(desk->store),
        "SELECT b.ticket, " BOOKING_SHOWN_WORD ","
        " CASE WHEN b.guests > 0 THEN b.guests ELSE b.seats END,"
        " CASE WHEN b.turn_s >= 0 AND b.state <> 'waiting' THEN b.starts_at + b.turn_s ELSE 0 END,"
        " b.ends_at, b.purpose, e.box,"
        " CASE WHEN b.state = 'checked_in' THEN " PARTY_CAME_SQL " ELSE 0 END,"
        " (SELECT o.body ->> 'there' FROM op o WHERE o.n = b.op), e.op,"
        " coalesce((SELECT t.lead FROM ticket t WHERE t.op = b.op), b.ticket),"
        " CASE WHEN ?2 <> 0 AND " BOOKING_IS_DOUBLE " THEN 1 ELSE 0 END"
        " FROM booking b LEFT JOIN envelope e ON e.op = b.op"
        " WHERE b.session = ?1 AND (" BOOKING_IS_LISTED " OR " BOOKING_WAS_CALLED_OFF
        ") ORDER BY CASE WHEN b.state = 'waiting' THEN 1 ELSE 0 END, 4, b.op",
        "si", session, (int64_t)series->is_confidential);
    while (out->n < most && query_next(query)) {
        if (only != nullptr && !is_among(query_text(query, AT_TICKET), only)) {
            continue;
        }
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
