#include "service/staff_api/marked.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_sql.h"
#include "core/store/envelopes/open_envelope.h"
#include "features/contacts/booking_marks.h"
#include "features/requests/additions.h"
#include "lib/db/db.h"
#include "service/staff_api/participants.h"

size_t marked_list_requests(const struct desk *desk, struct arena *arena,
                            const char *out[MARKED_REQUESTS_MAX])
{
    size_t n = 0;
    struct query *row =
        db_query(store_db(desk->store),
                 "SELECT r.ticket FROM request r WHERE " REQUEST_IS_OPEN " AND r.owner = ?1"
                 " AND " ADDITIONS_AWAIT_STAFF " ORDER BY r.due_at, r.op LIMIT ?2",
                 "si", desk->member.id, (int64_t)MARKED_REQUESTS_MAX);
    while (query_next(row)) {
        out[n++] = arena_strdup(arena, query_text(row, 0));
    }
    return n;
}

/* Returns whether the booking has an unchecked change. That is recorded in the encrypted envelope,
 * because it includes the old and the new answer. */
static bool is_marked(const struct desk *desk, int64_t booking)
{
    SCOPED_SECRET_ARENA arena = {};
    json_auto_t *person = envelope_open(desk->store, desk->keys, booking, nullptr);
    return booking_marks_read(person, &arena).n > 0;
}

const struct marked_session *marked_list_sessions(const struct desk *desk, struct arena *arena)
{
    enum { OP, SESSION, STARTS, SLIP };
    struct marked_session *first = nullptr, *last = nullptr;
    json_auto_t *counted = json_object();
    struct query *row = db_query(
        store_db(desk->store),
        "SELECT b.op, b.session, b.starts_at, own.lead FROM booking b"
        " CROSS JOIN ticket own ON own.op = b.op WHERE b.ends_at > ?1 AND " BOOKING_IS_CURRENT
        " AND EXISTS (SELECT 1 FROM typed_text x CROSS JOIN op o ON o.n = x.op"
        " WHERE o.kind = 'add_words' AND x.record IN (SELECT op FROM ticket WHERE number = own.lead"
        " UNION ALL SELECT op FROM ticket WHERE lead <> number AND lead = own.lead))"
        " ORDER BY 3, 2",
        "i", desk->now);
    while (query_next(row)) {
        const char *session = query_text(row, SESSION), *slip = query_text(row, SLIP);
        const struct series *series =
            timetable_series_of(store_catalogue(desk->store), nullptr, session);
        if (series == nullptr || series->is_confidential ||
            !participants_may_read(&desk->member, series) ||
            json_object_get(counted, slip) != nullptr || !is_marked(desk, query_int(row, OP))) {
            continue;
        }
        json_object_set_new(counted, slip, json_true());
        if (last == nullptr || !str_equal(last->id, session)) {
            struct marked_session *one = arena_alloc(arena, sizeof *one);
            *one = (struct marked_session){.id = arena_strdup(arena, session),
                                           .series = series,
                                           .starts_at = query_int(row, STARTS)};
            *(last != nullptr ? &last->next : &first) = one;
            last = one;
        }
        last->bookings++;
    }
    return first;
}
