/* The measures that content can ask for, and the limits of tables and reports. */
#ifndef FEATURES_STATS_INDICATORS_MEASURE_LIST_H
#define FEATURES_STATS_INDICATORS_MEASURE_LIST_H

#include "core/domain/content.h"

/* What a statistical figure can count; features/stats/indicators/measure.c says how. A "stock"
 * measure is a state on one day, and a "flow" measure counts what happened in a period. */
#define MEASURE_LIST(X)                                                                            \
    X(RESIDENTS, "residents")                                                                      \
    X(IN_NEED, "in-need")                                                                          \
    X(HOUSEHOLDS, "households")                                                                    \
    X(LIVING_ALONE, "living-alone")                                                                \
    X(BUILDINGS, "buildings")                                                                      \
    X(WITHOUT_LIFT, "without-lift")                                                                \
    X(CARE_FILES, "care-files")                                                                    \
    X(CARE_LATE, "care-late")                                                                      \
    X(OPEN, "open")                                                                                \
    X(OVERDUE, "overdue")                                                                          \
    X(UNANSWERED, "unanswered")                                                                    \
    X(OFFERS, "offers")                                                                            \
    X(JOBS, "jobs")                                                                                \
    X(PARTNERS, "partners")                                                                        \
    X(SERVICES, "services")                                                                        \
    X(SPECIAL_SERVICES, "special-services")                                                        \
    X(POSTS, "posts")                                                                              \
    X(VOLUNTEERS, "volunteers")                                                                    \
    X(FILED, "filed") /* the first flow */                                                         \
    X(SETTLED, "settled")                                                                          \
    X(SETTLED_IN_TIME, "settled-in-time")                                                          \
    X(REFERRED, "referred")                                                                        \
    X(REFUSED, "refused")                                                                          \
    X(DUE, "due")                                                                                  \
    X(LATE, "late")                                                                                \
    X(DELAYED, "delayed")                                                                          \
    X(RATED, "rated")                                                                              \
    X(SATISFIED, "satisfied")                                                                      \
    X(ORDERED, "ordered")                                                                          \
    X(VISITS, "visits")                                                                            \
    X(CALLS, "calls")                                                                              \
    X(BOOKED, "booked")                                                                            \
    X(ARRIVED, "arrived")                                                                          \
    X(EVENTS, "events")                                                                            \
    X(ATTENDANCE, "attendance")                                                                    \
    X(VOLUNTEER_HOURS, "volunteer-hours")                                                          \
    X(CHECK_INS, "check-ins")                                                                      \
    X(LOANS, "loans")                                                                              \
    X(HAND_OUTS, "hand-outs")                                                                      \
    X(ALARMS, "alarms")                                                                            \
    X(ALARMS_IN_TIME, "alarms-in-time")                                                            \
    X(POSTED, "posted")                                                                            \
    X(FULFILLED, "fulfilled")                                                                      \
    X(ENTERED, "entered") /* only the amounts that staff enter */

#define MEASURE_ENUM(name, word) MEASURE_##name,
enum measure { MEASURE_LIST(MEASURE_ENUM) MEASURE_COUNT };
#undef MEASURE_ENUM

static inline bool measure_is_stock(enum measure measure)
{
    return measure < MEASURE_FILED;
}

/* Returns the kinds of content that the measure's rows belong to, and by which a figure can filter
 * them. */
static inline uint64_t measure_kinds(enum measure measure)
{
    switch (measure) {
    case MEASURE_RESIDENTS:
    case MEASURE_IN_NEED:
    case MEASURE_HOUSEHOLDS:
    case MEASURE_LIVING_ALONE:
        return KIND(HARDSHIP);
    case MEASURE_OPEN:
    case MEASURE_OVERDUE:
    case MEASURE_UNANSWERED:
    case MEASURE_FILED:
    case MEASURE_SETTLED:
    case MEASURE_SETTLED_IN_TIME:
    case MEASURE_REFERRED:
    case MEASURE_REFUSED:
    case MEASURE_DUE:
    case MEASURE_LATE:
    case MEASURE_DELAYED:
    case MEASURE_RATED:
    case MEASURE_SATISFIED:
    case MEASURE_ORDERED:
        return KIND(REQUEST) | KIND(JOT) | KIND(CATEGORY);
    case MEASURE_BOOKED:
    case MEASURE_ARRIVED:
    case MEASURE_EVENTS:
    case MEASURE_ATTENDANCE:
    case MEASURE_VOLUNTEER_HOURS:
        return KIND(SERIES) | KIND(ROOM) | KIND(OCCASION) | KIND(CATEGORY);
    case MEASURE_SERVICES:
    case MEASURE_SPECIAL_SERVICES:
        return KIND(SERVICE) | KIND(CATEGORY);
    case MEASURE_OFFERS:
    case MEASURE_PARTNERS:
        return KIND(PARTNER);
    case MEASURE_LOANS:
        return KIND(LENDABLE);
    case MEASURE_HAND_OUTS:
        return KIND(SUPPLY);
    case MEASURE_POSTED:
    case MEASURE_FULFILLED:
        return KIND(WALL);
    default:
        return 0;
    }
}

/* Which days a column of a report covers, relative to the period that is asked for. */
#define REPORT_SPAN_LIST(X)                                                                        \
    X(PERIOD, "period")                                                                            \
    X(BEFORE, "before")           /* 上月, 上季度 */                                               \
    X(YEAR_SO_FAR, "year-so-far") /* 本年累计 */                                                   \
    X(YEAR_BEFORE, "year-before") /* the same period of the year before (上年同期) */

enum {
    TABLE_FIGURES_MAX = 12,
    OVERVIEW_TABLES_MAX = 12,
    REPORT_COLUMNS_MAX = 14,
    REPORT_ROWS_MAX = 120
};

#endif
