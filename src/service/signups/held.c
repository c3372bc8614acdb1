#include "service/signups/held.h"

#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/cookie.h"
#include "core/domain/booking_sql.h"
#include "core/i18n/titled_name.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/booking/answers.h"
#include "features/booking/pasted.h"
#include "lib/db/columns.h"

constexpr int TAGS = 1000;
/* How far back to look for moved bookings. One that was moved to a much earlier date is long
 * over. */
constexpr instant MOVED_BACK_S = 62 * DAY_S;

#define HELD_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(HELD_TICKET, "b.ticket")                                                                 \
    NEXT(HELD_SESSION, "b.session")                                                                \
    NEXT(HELD_STATE, BOOKING_SHOWN_WORD)                                                           \
    NEXT(HELD_SEATS, "b.seats")                                                                    \
    NEXT(HELD_TAG, "CAST(o.body ->> '" PASTED_FIELD "' AS INTEGER)")                               \
    NEXT(HELD_ENVELOPE, "e.op")                                                                    \
    NEXT(HELD_BOX, "e.box")
enum { COLUMNS_NUMBERED(HELD_COLUMNS) };
#define SELECT_HELD "SELECT " COLUMNS_SQL(HELD_COLUMNS)

static struct signup_held read_held(const struct desk *desk, const char *session,
                                    struct query *query, struct arena *arena)
{
    size_t len = 0;
    const unsigned char *box = query_blob(query, HELD_BOX, &len);
    json_auto_t *person = envelope_open_box(desk->keys, box, len);
    return (struct signup_held){
        .ticket = arena_strdup(arena, query_text(query, HELD_TICKET)),
        .name = titled_name_say(arena, row_text(person, "name"), row_text(person, "address")),
        .phone = arena_strdup(arena, row_text(person, "phone")),
        .children = arena_strdup(arena, row_text(person, "children")),
        .remark = arena_strdup(arena, booking_answers_get_words(person, PASTED_REMARK)),
        .mark = arena_strdup(arena, row_text(person, SIGNUP_LINE_MARK)),
        .tag = (int)query_int(query, HELD_TAG),
        .seats = (int)query_int(query, HELD_SEATS),
        .status = booking_status_of(query_text(query, HELD_STATE)),
        .is_moved = !str_equal(query_text(query, HELD_SESSION), session),
        .is_erased = person == nullptr && !query_is_null(query, HELD_ENVELOPE)};
}

size_t signup_held_list(const struct desk *desk, const char *session, instant starts_at,
                        struct arena *arena, struct signup_held **out)
{
    SCOPED_BUF found = {};
    struct access_shown shown = {};
    struct query *query =
        db_query(store_db(desk->store),
                 SELECT_HELD " FROM booking b INDEXED BY booking_ends CROSS JOIN op o ON o.n = b.op"
                             " LEFT JOIN envelope e ON e.op = b.op"
                             " WHERE b.ends_at > ?2 AND b.state <> 'refused'"
                             " AND (b.session = ?1 OR (o.body ->> 'session') = ?1) ORDER BY b.op",
                 "si", session, starts_at - MOVED_BACK_S);
    while (query_next(query)) {
        struct signup_held one = read_held(desk, session, query, arena);
        buf_append(&found, &one, sizeof one);
        access_add_shown(&shown, one.ticket);
    }
    size_t n = found.len / sizeof **out;
    *out = arena_array(arena, n + 1, sizeof **out);
    if (n > 0) {
        const char *station = desk->member.station;
        memcpy(*out, found.data, found.len);
        access_describe_reading(desk->member.id, station[0] != '\0' ? station : "all",
                                arena_printf(arena, "participants/%s", session), &shown,
                                desk->access);
    }
    return n;
}

bool signup_held_is_current(const struct signup_held *held)
{
    return !held->is_moved && booking_is_current(held->status);
}

bool signup_places_are_awaited(struct store *store, const char *session, int32_t seats)
{
    return db_int(store_db(store), 0,
                  "SELECT 1 FROM pool WHERE session = ?1 AND owner <> 'hub' AND recall <> 0"
                  " AND granted - returned - drawn > 0 LIMIT 1",
                  "s", session) != 0 &&
           query_session_counts(store, session, 0).left < seats;
}

const char *signup_make_mark(const struct desk *desk, const struct signup *line,
                             struct arena *arena)
{
    char *mark = arena_alloc(arena, COOKIE_ID_SIZE);
    cookie_id(desk->keys, arena_printf(arena, "yizhan pasted line 1 %s", line->text), mark);
    return mark;
}

int signup_make_tag(const struct desk *desk, const char *session, const struct signup *line,
                    struct arena *arena)
{
    char keyed[COOKIE_ID_SIZE];
    cookie_id(
        desk->keys,
        arena_printf(arena, "yizhan pasted name 1 %s %s %s", session, line->name, line->children),
        keyed);
    return (int)(hash_text(HASH_BEGIN, keyed) % TAGS) + 1;
}
