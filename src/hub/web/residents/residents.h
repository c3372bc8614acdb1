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

#endif
