#include "features/stats/indicators/past_requests.h"

#include "base/str.h"
#include "core/domain/passed.h"
#include "core/store/internal.h"
#include "core/store/measure_sql.h"
#include "core/store/records/promised.h"
#include "features/stats/indicators/measure.h"

/* clang-format off */
/* Selects one row for each event of each request that may have been open before the time ?2.
 * Confirming an outside party's work inserts a backdated closing event, whose position `turn` %
 * 1024 is 512. That event is left out, and all other events take the times of their ops. */
#define HISTORIES                                                                                  \
    "SELECT r.ticket, r.kind, r.grid, r.filed_at, CAST(filing.data ->> 'due_at' AS BIGINT),"       \
    " r.due_at, " REQUEST_IS_UNMERGED ", " REQUEST_IS_UNTAKEN ", e.kind, o.judged_at,"             \
    " CASE WHEN o.kind <> 'file' THEN CAST(o.data ->> 'due_at' AS BIGINT) END, o.ticket = r.ticket,"                                   \
    " CASE WHEN e.kind IN('work', 'reply') THEN e.kind = " PROMISED_EVENT                       \
    " OR EXISTS (SELECT 1 FROM ticket_event w WHERE w.ticket = e.ticket AND w.turn = e.turn"       \
    " AND " PROMISED_KEEPS_FIRST ") ELSE FALSE END,"                                               \
    " CAST(filing.body ->> 'found' AS BIGINT), " REQUEST_FIRST_KIND ", o.body ->> 'request',"       \
    " CASE WHEN o.kind = 'merge' THEN (SELECT CAST(p.data ->> 'due_at' AS BIGINT) FROM op p"       \
    "  WHERE p.n IN (SELECT op FROM request WHERE ticket = o.ticket UNION ALL"                     \
    "  SELECT turn / 1024 FROM ticket_event WHERE ticket = o.ticket AND turn < e.turn)"            \
    "  AND (p.data ->> 'due_at') IS NOT NULL ORDER BY p.n DESC LIMIT 1) END, " REQUEST_IS_CLAIM    \
    " FROM request r CROSS JOIN op filing ON filing.n = r.op"                                      \
    " LEFT JOIN ticket_event e ON e.ticket IN " MERGED_TICKETS                                     \
    " AND (e.ticket = r.ticket OR e.kind = 'work') AND e.turn % 1024 <> 512"                    \
    " LEFT JOIN op o ON o.n = e.turn / 1024"                                                       \
    " WHERE r.kiosk" KIOSKS " AND r.filed_at < ?2 AND r.state <> 'provisional'"                    \
    " AND " REQUEST_IS_REPORTED                                                                    \
    " AND (" REQUEST_IS_AWAITED " OR r.closed_at >= ?2"                                            \
    "  OR r.ticket IN (SELECT ticket FROM job WHERE ended_at >= ?2)) ORDER BY r.op, e.turn"
/* clang-format on */
enum {
    AT_TICKET,
    AT_KIND,
    AT_GRID,
    AT_FILED,
    AT_FIRST_DUE,
    AT_DUE,
    AT_IS_UNMERGED,
    AT_IS_UNTAKEN,
    AT_EVENT,
    AT_TIME,
    AT_NEW_DUE,
    AT_IS_OWN,
    AT_KEEPS_PROMISE,
    AT_FOUND,
    AT_FIRST_KIND,
    AT_NEW_KIND,
    AT_DUPLICATE_DUE, /* for a merge: the duplicate request's due time before the merge */
    AT_IS_CLAIM
};

struct past_request {
    struct counted row;
    struct request_limit limit;
    const char *kind_then;
    instant due_at, due_today;
    bool is_closed, is_merged, is_taken, is_taken_today, has_later_events;
};

static struct past_request begin_request(const struct count *count, struct query *row)
{
    const char *kind = arena_strdup(count->arena, query_text(row, AT_KIND));
    return (struct past_request){
        .row = {.day = day_of_instant(query_int(row, AT_FILED)),
                .n = 1,
                .grid = arena_strdup(count->arena, query_text(row, AT_GRID)),
                .subject = kind,
                .ref = arena_strdup(count->arena, query_text(row, AT_TICKET)),
                .traits = query_int(row, AT_IS_CLAIM) != 0 ? COUNTED_CLAIM : 0},
        .kind_then = arena_strdup(count->arena, query_text(row, AT_FIRST_KIND)),
        .due_at = query_int(row, query_is_null(row, AT_FIRST_DUE) ? AT_DUE : AT_FIRST_DUE),
        .due_today = query_int(row, AT_DUE),
        .is_taken_today = query_int(row, AT_IS_UNTAKEN) == 0};
}

static void follow_event(struct past_request *request, struct query *row)
{
    const char *event = query_text(row, AT_EVENT);
    int kind = op_kind_parse(event);
    if (kind == OP_RECLASSIFY && query_int(row, AT_NEW_DUE) != request->due_at) {
        request->limit.came_at = 0;
    }
    /* If what was promised is a reply from staff, that reply meets the time limit just as an
     * arrival on site does. */
    if (query_int(row, AT_KEEPS_PROMISE) != 0 && query_int(row, AT_FOUND) != request->due_at) {
        request_limit_follow(&request->limit, op_kind_word(OP_WORK), query_int(row, AT_TIME));
    } else if (kind != OP_WORK) {
        request_limit_follow(&request->limit, event, query_int(row, AT_TIME));
    }
    if (query_int(row, AT_NEW_DUE) != 0) {
        request->due_at = query_int(row, AT_NEW_DUE);
        /* Posting a request on a public wall postpones its due time, but the op's verdict does not
         * record the new one, so use the current due time. */
    } else if (str_equal(event, EVENT_POSTED)) {
        request->due_at = request->due_today;
    }
    instant duplicate_due_at = query_int(row, AT_DUPLICATE_DUE);
    if (duplicate_due_at != 0 && duplicate_due_at < request->due_at) {
        request->due_at = duplicate_due_at;
    }
    if (kind == OP_DONE || kind == OP_CONFIRM || kind == OP_REFUSE || kind == OP_WITHDRAW) {
        request->is_closed = true;
    } else if (kind == OP_REOPEN || kind == OP_TRANSFER) {
        request->is_closed = request->is_taken = false;
    } else if (kind == OP_TAKE || str_equal(event, JOB_EVENT_PASSED) ||
               str_equal(event, EVENT_POSTED)) {
        request->is_taken = true;
    } else if (kind == OP_MERGE && query_int(row, AT_IS_OWN) != 0) {
        request->is_merged = true;
    } else if (str_equal(event, "carried_on") && query_int(row, AT_IS_UNMERGED) != 0) {
        /* The request into which this one was merged has been withdrawn. */
        request->is_merged = false;
    }
}

static void add_request(struct reading *reading, const struct past_request *request)
{
    instant due_at = request->has_later_events ? request->due_at : request->due_today;
    instant came_at = request->limit.came_at;
    bool is_taken = request->has_later_events ? request->is_taken : request->is_taken_today;
    bool is_overdue = request_is_late(due_at, came_at != 0 ? came_at : reading->count->now);
    if (request->row.n != 0 && !request->is_closed && !request->is_merged &&
        (reading->measure != MEASURE_OVERDUE || is_overdue) &&
        (reading->measure != MEASURE_UNANSWERED || !is_taken)) {
        reading_add(reading, request->row);
    }
}

struct counted_rows past_requests_list(const struct count *count, const struct figure *figure,
                                       struct months months)
{
    instant until = instant_of_day(months.last + 1, 0);
    struct count *then =
        count_begin(count->store, nullptr, count->station, until - 1, count->arena);
    struct reading *reading = arena_alloc(count->arena, sizeof *reading);
    *reading = (struct reading){.count = then, .measure = figure->measure};
    struct past_request request = {.row.ref = ""};
    struct query *row = db_query(count->store->db, HISTORIES, "si", count->station, until);
    while (query_next(row)) {
        if (!str_equal(request.row.ref, query_text(row, AT_TICKET))) {
            add_request(reading, &request);
            request = begin_request(then, row);
        }
        bool changes_kind = op_kind_parse(query_text(row, AT_EVENT)) == OP_RECLASSIFY;
        if (query_int(row, AT_TIME) < until) {
            follow_event(&request, row);
            if (changes_kind) {
                request.kind_then = arena_strdup(count->arena, query_text(row, AT_NEW_KIND));
            }
        } else {
            request.has_later_events = true;
            request.row.subject = changes_kind ? request.kind_then : request.row.subject;
        }
    }
    add_request(reading, &request);
    /* Make count_rows filter the reconstructed past rows instead of today's. */
    then->readings = reading;
    return count_rows(then, figure, months, WHOLE_STATION);
}
