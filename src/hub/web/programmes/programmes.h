/* The content editor's pages of ready-made programmes: the list, and the promises of each. Their
 * addresses begin with SETUP_PROGRAMMES, and the rules are in service/setup. */
#ifndef HUB_WEB_PROGRAMMES_PROGRAMMES_H
#define HUB_WEB_PROGRAMMES_PROGRAMMES_H

#include "hub/web/setup/setup.h"

turn_handler programmes_show_list;
/* The programme whose key is turn->rest. */
turn_handler programmes_show_one, programmes_take_one;

#endif
