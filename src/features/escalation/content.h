/* The settings for how a station's staff are notified of alarms and routine news. Every key has a
 * default, so a station's content may omit them. Part of catalogue.h, whose rules apply. */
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
    /* A request that was passed to an outside party is back with staff. The settings cannot name
     * this kind, so it is never muted. It is sent by SMS if the kind `passed` is. */
    NEWS_JOB_BACK = 24,
    NEWS_CARE, /* News about residents in care. It is never muted, and always sent by SMS. */
    /* A resident has added text to a request. Like NEWS_JOB_BACK, this kind is never muted, and is
     * sent by SMS if the kind `passed` is. */
    NEWS_WORDS,
};
#undef NEWS_KIND_ENUM

enum { ESCALATION_MINUTES_MAX = 60, ESCALATION_URGENT_MINUTES_MAX = 24 * 60 };

struct escalation {
    const char *id, *station;
    enum lang lang; /* the language of the messages to group chat robots */
    /* The minutes to wait before calling the manager, before calling the neighbouring stations, and
     * between later rounds. */
    int32_t head_minutes, neighbours_minutes, repeat_minutes;
    int32_t urgent_minutes; /* A request with at most this time limit is treated as an alarm. */
    int32_t bundle_minutes;
    int32_t quiet_from_s, quiet_until_s; /* seconds of the day; equal if there are no quiet hours */
    /* When visitors can get to a kiosk, if the content says so. Equal times mean always. */
    bool has_open_hours;
    int32_t open_from_s, open_until_s;
    /* bit sets of enum news_kind: the kinds that are muted, and those also sent by text message */
    uint32_t muted, texted;
};

/* Returns the station's escalation settings, or the defaults if it has none. The catalogue may be
 * NULL. */
const struct escalation *catalogue_find_escalation(const struct catalogue *catalogue,
                                                   const char *station);
/* Returns `at`, or the end of the quiet hours if it lies within them. */
instant escalation_after_quiet(const struct escalation *escalation, instant at);
/* Like escalation_after_quiet, but uses the default quiet hours for a station that has none. */
instant escalation_after_night(const struct escalation *escalation, instant at);
/* Returns whether `at` is within the opening hours in these settings, or false if they have
 * none. */
bool escalation_is_open(const struct escalation *escalation, instant at);
/* Returns whether `at` is in the quiet hours and telling staff only after them would leave too
 * little time before `due_at`. Returns false if `due_at` had passed before the quiet hours
 * began. */
bool escalation_is_morning_late(const struct escalation *escalation, instant at, instant due_at);
/* Returns whether staff must be alerted at once to a request filed at `at`, because the quiet hours
 * would use up its time limit. */
bool escalation_is_due_early(const struct escalation *escalation, const struct urgency *urgency,
                             instant at, instant due_at);
/* Returns whether requests with this urgency are escalated like alarms (ladder.h). */
bool escalation_is_urgent(const struct escalation *escalation, const struct urgency *urgency);

CATALOGUE_LIST(catalogue_escalations, struct escalation, CONTENT_ESCALATION)

extern const struct schema escalation_schema;
extern const struct catalogue_part escalation_catalogue;

#endif
