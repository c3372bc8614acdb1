/* Which care files are on a manager's list, and why. 今天, the list of residents to look in on and
 * the daily message all ask here. */
#ifndef FEATURES_CARE_CONCERN_H
#define FEATURES_CARE_CONCERN_H

#include "features/care/standing.h"

/* The bits of a set, the most pressing first. An alert takes the place of the next five. */
enum care_concern {
    CARE_CONCERN_ALERT = 1,
    CARE_CONCERN_FAILED = 2,   /* No contact followed a failed visit by the end of the next day. */
    CARE_CONCERN_HOSPITAL = 4, /* Nobody has said for two days whether the resident is home. */
    CARE_CONCERN_UNKEPT = 8,   /* Nobody has checked the curtain or tried the visit for too long. */
    CARE_CONCERN_RETURN = 16,  /* Is she back? It is never overdue, because her care resumes. */
    CARE_CONCERN_TRIP = 32, /* Has she left as announced? Until somebody says so, care goes on. */
    CARE_CONCERN_NO_STEWARD = 64,
    CARE_CONCERN_LOST_KIND = 128,
    CARE_FOLLOW_UPS = CARE_CONCERN_FAILED | CARE_CONCERN_HOSPITAL | CARE_CONCERN_UNKEPT,
};

/* Why the file is on its manager's list; 0: it is not. */
unsigned care_find_concerns(const struct care_file *file, const struct care_standing *standing,
                            instant now);
/* The follow-ups that the steward is asked for, which includes those that still have time. */
unsigned care_find_follow_ups(const struct care_standing *standing, instant now);

struct care_concerns {
    struct care_listed {
        const struct care_file *file;
        unsigned concerns;
    } *all;
    size_t n;
};
/* The station's open files that have a concern, by estate, building and number. */
struct care_concerns care_list_concerns(struct store *store, const char *station, instant now,
                                        struct arena *arena);

#endif
