/* 志愿者: who helps, and for how long, so that they can be given a certificate. There are no
 * points. Names open at the hub only, and without them a list is of no use: terminals keep nothing
 * of it.
 *
 *   volunteer        {"station", "student": true or false, "by"}, with {"name"} in its envelope;
 *                    with "op", the id of the op that put them on the list, it corrects that;
 *                    "from" is the ticket with which they applied
 *   volunteer_hours  {"op", "event" (features/teams/recap.h), "minutes": 0 takes them away, "by",
 *                    "alone": 1 changes no other entry}
 *   volunteer_end    {"op", "by"}: the name is erased at once; the hours stay, as nobody's */
#ifndef FEATURES_TEAMS_VOLUNTEER_H
#define FEATURES_TEAMS_VOLUNTEER_H

#include <stdint.h>

#include "core/store/store.h"

enum {
    /* A name is erased so long after its last hours were noted: students ask for their certificate
     * when they apply somewhere. */
    VOLUNTEER_KEPT_DAYS = 730,
    VOLUNTEER_NAME_MOST = 20, /* characters */
};

/* An event took another time than was noted: so did those who were there all of it. 0: it was
 * dropped, and nobody has hours of it; their names are then kept only as long as their other hours
 * require. */
struct application;
void volunteers_follow_event(struct application *a, const char *event, int64_t was,
                             int64_t minutes);

#endif
