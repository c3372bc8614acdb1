/* Builds the announcement of an event for residents, which the event's poster and its message for
 * chat groups both show. */
#ifndef SERVICE_PUBLIC_ANNOUNCEMENT_H
#define SERVICE_PUBLIC_ANNOUNCEMENT_H

#include "core/content/catalogue/fact_table.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

enum { ANNOUNCEMENT_FACTS_MAX = FACT_ROWS_MAX + 1 };

struct announcer {
    struct store *store;
    const struct station *station;
    enum lang lang;
    instant now;
    struct arena *arena;
};

struct announcement {
    const char *name, *line;
    struct announced_fact {
        const char *label, *value; /* The value may have several lines. */
        bool is_main;
    } facts[ANNOUNCEMENT_FACTS_MAX]; /* The first says when. */
    size_t n;
    bool needs_booking;
    const char *how;  /* to book, in several lines */
    const char *link; /* NULL: phones cannot book it. */
};

/* Returns false if no session will be held within a year. */
bool announcement_make(const struct announcer *by, const struct series *event,
                       struct announcement *out);
const char *announcement_write_message(const struct announcer *by, const struct announcement *told);
/* Returns the address of the station's events, or NULL if phones cannot open it. */
const char *announcement_link_events(const struct announcer *by);
/* Says where to book without the phone pages. */
const char *announcement_say_ways(const struct announcer *by);

#endif
