/* The pages about residents: one resident, and who comes to a session. */
#ifndef HUB_WEB_RESIDENTS_RESIDENTS_H
#define HUB_WEB_RESIDENTS_RESIDENTS_H

#include "hub/web/counter_private.h"

/* Shows the page of the resident whose id is turn->rest. */
turn_handler residents_show_one;
/* moved.c: these redirect the URLs of pages that the table of residents replaces in a browser. */
turn_handler residents_go_to_files, residents_go_to_place, residents_go_to_class,
    residents_go_to_search;
/* Shows the participants of the session whose id is turn->rest. */
turn_handler residents_show_participants;
/* The participant list as an Excel file. It has the answers to the event's questions only with the
 * parameter PARTICIPANTS_ANSWERS. */
#define PARTICIPANTS_EXPORT "/participants.xlsx"
#define PARTICIPANTS_ANSWERS "answers"
turn_handler residents_export_participants;
/* Names the kiosks that are out of touch and may hold bookings of the session, or returns NULL. */
struct session_plan;
const char *residents_say_silent_kiosks(struct turn *turn, const struct session_plan *plan,
                                        struct arena *arena);
/* Returns a text that says which children, or how many people, of a booking came. Returns NULL if
 * the booking's status already says so. */
struct participant;
struct series;
const char *residents_say_who_came(const struct series *series, const struct participant *one,
                                   enum lang lang, struct arena *arena);

#endif
