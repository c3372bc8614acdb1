/* Adds the hub's address to the description of an event's poster, and lays it out as a message for
 * chat groups. */
#ifndef SERVICE_PUBLIC_ANNOUNCEMENT_H
#define SERVICE_PUBLIC_ANNOUNCEMENT_H

#include "core/store/store.h"
#include "service/describe/event_poster.h"

struct announcer {
    struct store *store;
    const struct station *station;
    enum lang lang;
    instant now;
    struct arena *arena;
};

struct announcement {
    struct description event;
    const char *link; /* NULL: phones cannot book it. */
};

struct describer announcement_make_describer(const struct announcer *by);
/* Returns false if no session will be held within a year. */
bool announcement_make(const struct announcer *by, const struct series *event,
                       struct announcement *out);
/* `places` says how many are left, or is "". */
const char *announcement_write_message(const struct announcer *by, const struct announcement *told,
                                       const char *places);
/* Returns the address of the station's events, or NULL if phones cannot open it. */
const char *announcement_link_events(const struct announcer *by);

#endif
