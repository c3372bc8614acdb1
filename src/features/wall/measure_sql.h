/* The SQL with which the statistics count the postings on public boards. */
#ifndef FEATURES_WALL_MEASURE_SQL_H
#define FEATURES_WALL_MEASURE_SQL_H

#include "core/domain/request_sql.h"
#include "core/store/measure_sql.h"

#define POSTINGS(at)                                                                                  \
    "SELECT " DAY(                                                                                    \
        at) ", 1, coalesce(r.grid, ''), p.wall, p.wall || '/' || p.id, ''" NOWHERE                    \
            " FROM posting p LEFT JOIN request r ON r.ticket = p.source WHERE p.station = ?1" WITHIN( \
                at) " AND p.is_removed = 0"

/* Excludes a posting if the same request has an earlier ("<") or later (">") one, so that it counts
 * once. Data from an older release can have both: a posting stayed fulfilled when its request was
 * reopened, and staff posted the request again. */
#define HAS_NO_POSTING(when)                                                                       \
    " AND (p.source = '' OR NOT EXISTS (SELECT 1 FROM posting o WHERE o.source = p.source"         \
    " AND o.is_removed = 0 AND o.posted_at " when " p.posted_at))"
#define POSTED POSTINGS("p.posted_at") HAS_NO_POSTING("<")
/* Selects the fulfilled postings. A withdrawn request can count too, because work that has begun
 * goes on after its proposer withdraws. */
#define FULFILLED                                                                                  \
    POSTINGS("p.ended_at")                                                                         \
    HAS_NO_POSTING(">")                                                                            \
    " AND (r.op IS NULL OR " REQUEST_IS_COMPLETED " OR (r.state = 'withdrawn'"                     \
    " AND coalesce(" REQUEST_REOPENED_AT ", 0) <= p.ended_at))"

#endif
