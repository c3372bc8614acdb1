/* The pages about residents: one resident, and who comes to a session. */
#ifndef HUB_WEB_RESIDENTS_RESIDENTS_H
#define HUB_WEB_RESIDENTS_RESIDENTS_H

#include "hub/web/counter_private.h"

/* turn->rest is the resident's id. */
turn_handler residents_show_one;
/* moved.c: the addresses of pages that the register's table has replaced. */
turn_handler residents_go_to_files, residents_go_to_place, residents_go_to_class,
    residents_go_to_search;
/* The participants of the session in turn->rest. */
turn_handler residents_show_participants;
/* The same as an Excel file. It has the answers to the event's question only with that field. */
#define PARTICIPANTS_EXPORT "/participants.xlsx"
#define PARTICIPANTS_ANSWERS "answers"
turn_handler residents_export_participants;
/* Names the kiosks that are out of touch and may hold bookings of the session, or returns NULL. */
struct session_plan;
const char *residents_say_silent_kiosks(struct turn *turn, const struct session_plan *plan,
                                        struct arena *arena);
/* Says which children or how many of a party came, or returns NULL if its status says it all. */
struct participant;
struct series;
const char *residents_say_who_came(const struct series *series, const struct participant *one,
                                   enum lang lang, struct arena *arena);

#endif
