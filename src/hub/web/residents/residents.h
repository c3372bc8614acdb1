/* The pages about residents: one resident, care files for many, and who comes to a session. */
#ifndef HUB_WEB_RESIDENTS_RESIDENTS_H
#define HUB_WEB_RESIDENTS_RESIDENTS_H

#include "hub/web/counter_private.h"

/* turn->rest is the resident's id. */
turn_handler residents_show_one;
turn_handler residents_show_new_files, residents_take_new_files;
/* The participants of the session in turn->rest. */
turn_handler residents_show_participants;

#endif
