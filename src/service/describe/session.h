/* Describes one session of an event, or one slot of a room. */
#ifndef SERVICE_DESCRIBE_SESSION_H
#define SERVICE_DESCRIBE_SESSION_H

#include "service/describe/description.h"
#include "service/staff_api/agenda.h"

/* What the visitor has chosen on the page so far. It may be zeroed. */
struct session_choice {
    int32_t seats;    /* 0 if the form that follows asks how many people come */
    int32_t slots;    /* the number of time slots chosen, for a room */
    bool is_personal; /* The page is about one person's booking, so its title is the neutral one. */
    bool is_brief;    /* The event's usual days and hours are left out. */
};
/* Describes a session. If the reader can book it from here, it has an action of the kind
 * LEADS_ON. */
struct description describe_session(const struct describer *by, const struct session_info *info,
                                    struct session_choice choice);

/* How many places are left, or why there are none: as a sentence, and as a tag. */
const char *describe_places(const struct describer *by, const struct session_info *info);
struct description_tag describe_places_briefly(const struct describer *by,
                                               const struct session_info *info);

/* Returns the day and the time at which booking ends, so that the reader need not count back from
 * the start. The text is empty if booking goes on until the start. */
struct text describe_deadline(const struct describer *by, const struct bookable *rules,
                              instant starts_at);

enum session_listing {
    LISTED_IN_BRIEF, /* the time, the event and its place, with a short tag and no button */
    /* the time, the event and its place, with its audience, its free places in full and a button */
    LISTED_BY_DAY,
    LISTED_BY_EVENT, /* the date and the hours, because the list is about one event */
};
struct description_line describe_session_entry(const struct describer *by,
                                               const struct session_info *info,
                                               enum session_listing listing);

#endif
