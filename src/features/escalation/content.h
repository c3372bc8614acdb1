/* How a station's staff are told of alarms and of routine news. Every key has a default, so a
 * station needs no such object. Part of catalogue.h, whose rules hold. */
#ifndef FEATURES_ESCALATION_CONTENT_H
#define FEATURES_ESCALATION_CONTENT_H

#include "core/content/catalogue/catalogue.h"

/* The kinds of routine news, the most pressing first. */
#define NEWS_KIND_LIST(X)                                                                          \
    X(OVERDUE, "overdue")                                                                          \
    X(DUE_SOON, "due_soon")                                                                        \
    X(KIOSK, "kiosk")                                                                              \
    X(PASSED, "passed")                                                                            \
    X(FILED, "filed")                                                                              \
    X(BAD_RATING, "bad_rating")                                                                    \
    X(PHOTO, "photo")                                                                              \
    X(CLAIM_LAPSED, "claim_lapsed")

#define NEWS_KIND_ENUM(name, word) NEWS_##name,
enum news_kind {
    NEWS_KIND_LIST(NEWS_KIND_ENUM) NEWS_KIND_COUNT,
    /* The content cannot name it, so it is never muted. It is texted if `passed` is. */
    NEWS_JOB_BACK = 24,
    NEWS_CARE,  /* It is never muted either, and always texted. */
    NEWS_WORDS, /* A resident has added words. It is treated as NEWS_JOB_BACK is. */
};
#undef NEWS_KIND_ENUM

enum { ESCALATION_MINUTES_MAX = 60, ESCALATION_URGENT_MINUTES_MAX = 24 * 60 };

struct escalation {
    const char *id, *station;
    enum lang lang; /* of the robots' messages */
    /* The waits between the rounds of the ladder. */
    int32_t head_minutes, neighbours_minutes, repeat_minutes;
    int32_t urgent_minutes; /* A request with at most this time limit is treated as an alarm. */
    int32_t bundle_minutes;
    int32_t quiet_from_s, quiet_until_s; /* seconds of the day; equal if there are no quiet hours */
    /* When visitors can get to a kiosk, if the content says so. Equal times mean always. */
    bool has_open_hours;
    int32_t open_from_s, open_until_s;
    uint32_t muted, texted; /* sets of enum news_kind */
};

/* Returns the defaults if the station has no such object. The catalogue may be NULL. */
const struct escalation *catalogue_find_escalation(const struct catalogue *catalogue,
                                                   const char *station);
/* Returns `at`, or the end of the quiet hours if it lies within them. */
instant escalation_after_quiet(const struct escalation *escalation, instant at);
/* The same, but with the default quiet hours at a station that has none. */
instant escalation_after_night(const struct escalation *escalation, instant at);
/* False if the station has no opening hours. */
bool escalation_is_open(const struct escalation *escalation, instant at);
/* Whether `at` is in the quiet hours, and staff who are told after them would have too little time
 * for what is due then. It is not so if the time was up before those hours began. */
bool escalation_is_morning_late(const struct escalation *escalation, instant at, instant due_at);
/* Whether a request that is filed at that time rings because the night would use up its limit. */
bool escalation_is_due_early(const struct escalation *escalation, const struct urgency *urgency,
                             instant at, instant due_at);
/* Whether requests with this urgency climb the ladder. */
bool escalation_is_urgent(const struct escalation *escalation, const struct urgency *urgency);

CATALOGUE_LIST(catalogue_escalations, struct escalation, CONTENT_ESCALATION)

extern const struct schema escalation_schema;
extern const struct catalogue_part escalation_catalogue;

#endif
