/* Adds a link to the hub's phone pages to the description of an event's poster, and lays it out as
 * a message for chat groups. */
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
    const char *link; /* NULL if the event cannot be booked from a phone */
};

struct describer announcement_make_describer(const struct announcer *by);
/* Builds the announcement of an event. Returns false if no session will be held within a year. */
bool announcement_make(const struct announcer *by, const struct series *event,
                       struct announcement *out);
/* Returns the announcement as a chat message. `places` is a text that says how many places are
 * left, or "". */
const char *announcement_write_message(const struct announcer *by, const struct announcement *told,
                                       const char *places);
/* Returns the URL of the station's page of events, or NULL if phones cannot open it. */
const char *announcement_link_events(const struct announcer *by);

#endif
