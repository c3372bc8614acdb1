#include "features/requests/untaken.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"

/* Like PROMISED_URGENCY, but skips reading the request's op if its urgency has never changed. */
#define FORMER_URGENCY                                                                             \
    "CASE WHEN EXISTS (SELECT 1 FROM former_urgency u WHERE u.form = r.kind"                       \
    " AND u.id = r.urgency) THEN " PROMISED_URGENCY " ELSE '' END"

static int compare_arrivals(const void *a, const void *b)
{
    const struct untaken *x = a, *y = b;
    if (x->arrived_at != y->arrived_at) {
        return x->arrived_at < y->arrived_at ? 1 : -1;
    }
    return strcmp(x->ticket, y->ticket);
}

/* Appends to `found` a `struct untaken` for each request that has the same `station`, `kind`,
 * `urgency` and `former` as `sort`. */
static void add_alike(struct store *store, struct untaken sort, instant since, struct arena *arena,
                      struct buf *found)
{
    struct query *query = db_query(
        store->db,
        "SELECT r.ticket, o.arrived_at FROM kiosk k CROSS JOIN request r"
        " INDEXED BY request_listed ON r.kiosk = k.id CROSS JOIN op o ON o.n = r.op"
        " WHERE k.station = ?1 AND r.state = 'filed' AND " REQUEST_IS_OPEN
        " AND r.kind = ?2 AND r.urgency = ?3 AND o.arrived_at > ?4 AND " FORMER_URGENCY " = ?5",
        "sssis", sort.station, sort.kind, sort.urgency, since - since % HOUR_S, sort.former);
    while (query_next(query)) {
        sort.ticket = arena_strdup(arena, query_text(query, 0));
        sort.arrived_at = query_int(query, 1);
        if (sort.arrived_at > since) {
            buf_append(found, &sort, sizeof sort);
        }
    }
}

size_t untaken_list(struct store *store, const char *station, instant since, untaken_filter *wants,
                    struct arena *arena, struct untaken **out)
{
    SCOPED_BUF found = {};
    /* This query reads only the index, unless an urgency's time limit has changed since a request
     * was filed. */
    struct query *query =
        db_query(store->db,
                 "SELECT DISTINCT k.station, r.kind, r.urgency, " FORMER_URGENCY
                 " FROM kiosk k CROSS JOIN request r"
                 " INDEXED BY request_listed ON r.kiosk = k.id"
                 " WHERE (?1 = '' OR k.station = ?1) AND r.state = 'filed' AND " REQUEST_IS_AWAITED,
                 "s", station);
    while (query_next(query)) {
        struct untaken sort = {.station = arena_strdup(arena, query_text(query, 0)),
                               .kind = arena_strdup(arena, query_text(query, 1)),
                               .urgency = arena_strdup(arena, query_text(query, 2)),
                               .former = arena_strdup(arena, query_text(query, 3))};
        if (wants(store, &sort, arena)) {
            add_alike(store, sort, since, arena, &found);
        }
    }
    size_t n = found.len / sizeof **out;
    *out = arena_array(arena, n + 1, sizeof **out);
    if (n > 0) {
        qsort(memcpy(*out, found.data, found.len), n, sizeof **out, compare_arrivals);
    }
    return n;
}
