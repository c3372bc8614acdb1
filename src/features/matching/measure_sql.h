#ifndef FEATURES_MATCHING_MEASURE_SQL_H
#define FEATURES_MATCHING_MEASURE_SQL_H

/* A table like need_order, with one row for each request that was given to others: its order, or
 * else its latest job unless that came back. */
#define NEED_ASSIGNMENTS                                                                           \
    "(SELECT ticket, offer, partner, ordered_at FROM need_order UNION ALL"                         \
    " SELECT j.ticket, '', j.party, j.passed_at FROM job j"                                        \
    " WHERE j.state NOT IN('declined', 'stopped', 'recalled')"                                     \
    " AND NOT EXISTS (SELECT 1 FROM job l WHERE l.ticket = j.ticket AND l.op > j.op)"              \
    " AND NOT EXISTS (SELECT 1 FROM need_order n WHERE n.ticket = j.ticket))"

#endif
