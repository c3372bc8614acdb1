/* Which requests the figures count, as SQL about the row `request r`. */
#ifndef FEATURES_REQUESTS_MEASURE_SQL_H
#define FEATURES_REQUESTS_MEASURE_SQL_H

#include "core/domain/request_sql.h"

/* clang-format off */
/* The task that a home visit leaves for its visitor (features/requests/finding.h) is nobody's
 * report. It becomes one if staff change it into another kind, or merge a report into it.
 * Its number begins with the hub's 000 (core/domain/number.h), so most rows need no op read. */
#define FILING_IS_NEXT_VISIT "visit.kind = 'care_wish' AND (visit.body ->> 'found') IS NOT NULL"
#define REQUEST_IS_REPORTED                                                                        \
    "(r.ticket >= '001' OR NOT EXISTS"                                                             \
    " (SELECT 1 FROM op visit WHERE visit.n = r.op AND " FILING_IS_NEXT_VISIT                      \
    " AND r.kind = " REQUEST_FIRST_KIND                                                            \
    " AND NOT EXISTS (SELECT 1 FROM request mate CROSS JOIN op visit ON visit.n = mate.op"         \
    "  WHERE mate.merged_into = r.ticket AND mate.merged_into <> ''"                               \
    "  AND NOT (" FILING_IS_NEXT_VISIT "))))"
/* clang-format on */
#define REQUEST_IS_IN_FIGURES "(" REQUEST_IS_COUNTED " AND " REQUEST_IS_REPORTED ")"

#endif
