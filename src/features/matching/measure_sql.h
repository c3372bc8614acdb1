/* The SQL with which the statistics count the requests that were given to outside parties. */
#ifndef FEATURES_MATCHING_MEASURE_SQL_H
#define FEATURES_MATCHING_MEASURE_SQL_H

#include "core/domain/passed.h"

/* A subquery with the columns of need_order and one row for each request that was given to outside
 * helpers: the order placed for it, or else its latest job unless that was declined, stopped or
 * recalled. */
#define NEED_ASSIGNMENTS                                                                           \
    "(SELECT ticket, offer, partner, ordered_at FROM need_order UNION ALL"                         \
    " SELECT j.ticket, '', j.party, j.passed_at FROM job j"                                        \
    " WHERE j.state NOT IN('declined', 'stopped', 'recalled')"                                     \
    " AND NOT EXISTS (SELECT 1 FROM job l WHERE l.ticket = j.ticket AND l.op > j.op)"              \
    " AND NOT EXISTS (SELECT 1 FROM need_order n WHERE n.ticket = j.ticket))"

/* The time at which the outside system that has request r first got it. */
#define NEED_SYSTEM_SINCE                                                                          \
    "coalesce((SELECT min(e.at) FROM ticket_event e CROSS JOIN op p ON p.n = e.turn / 1024"        \
    " WHERE e.ticket = r.ticket AND r.owner = CASE e.kind WHEN 'take' THEN p.body ->> 'by'"        \
    " WHEN 'transfer' THEN p.body ->> 'to' END), r.filed_at)"
/* True if an outside system owns request r or has completed it, and NEED_ASSIGNMENTS has no row for
 * it. */
#define NEED_IS_ONLY_WITH_SYSTEM                                                                      \
    "r.owner LIKE '%" PASSED_SYSTEM_ENDING "' AND r.state <> 'refused'"                               \
    " AND NOT EXISTS (SELECT 1 FROM need_order n WHERE n.ticket = r.ticket)"                          \
    " AND coalesce((SELECT j.state FROM job j WHERE j.ticket = r.ticket ORDER BY j.op DESC LIMIT 1)," \
    " 'recalled') IN('declined', 'stopped', 'recalled')"

#endif
