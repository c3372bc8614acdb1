/* Decides which care files are on a manager's list, and why. The page 今天 (today), the list of
 * residents to look in on and the daily message all use this. */
#ifndef FEATURES_CARE_CONCERN_H
#define FEATURES_CARE_CONCERN_H

#include "features/care/standing.h"

/* The reasons why a resident's care file needs attention, as bits, the most pressing first. A file
 * with CARE_CONCERN_ALERT gets none of the next five. */
enum care_concern {
    CARE_CONCERN_ALERT = 1,
    CARE_CONCERN_FAILED = 2,   /* No contact followed a failed visit by the end of the next day. */
    CARE_CONCERN_HOSPITAL = 4, /* Nobody has said for two days whether the resident is home. */
    /* For too long, nobody has checked whether the resident's curtain was opened (a sign of life),
     * or tried the regular visit. */
    CARE_CONCERN_UNKEPT = 8,
    /* Staff should ask whether the resident is back from a trip. This is never overdue, because
     * care resumes anyway. */
    CARE_CONCERN_RETURN = 16,
    /* Staff should ask whether the resident has left on an announced trip. Care goes on until that
     * is confirmed. */
    CARE_CONCERN_TRIP = 32,
    CARE_CONCERN_NO_STEWARD = 64,
    CARE_CONCERN_LOST_KIND = 128,
    CARE_FOLLOW_UPS = CARE_CONCERN_FAILED | CARE_CONCERN_HOSPITAL | CARE_CONCERN_UNKEPT,
};

/* Returns the CARE_CONCERN_ bits that put the file on its manager's list, or 0 if it is not on
 * it. */
unsigned care_find_concerns(const struct care_file *file, const struct care_standing *standing,
                            instant now);
/* Returns the CARE_CONCERN_ bits that the resident's community worker is asked to follow up,
 * including those that are not overdue yet. */
unsigned care_find_follow_ups(const struct care_standing *standing, instant now);

struct care_concerns {
    struct care_listed {
        const struct care_file *file;
        unsigned concerns;
    } *all;
    size_t n;
};
/* Returns the station's open care files that need attention (see enum care_concern), sorted by
 * estate, building and number. */
struct care_concerns care_list_concerns(struct store *store, const char *station, instant now,
                                        struct arena *arena);

#endif
