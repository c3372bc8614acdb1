/* Posters on A4 paper. */
#ifndef HUB_WEB_POSTERS_POSTERS_H
#define HUB_WEB_POSTERS_POSTERS_H

#include "hub/web/counter_private.h"

/* The poster from which residents report a problem. Its other pages are in features/posters. */
turn_handler posters_show_sheet;
/* The poster of one event, and the sheet with the events of a week or month. */
turn_handler posters_show_event, posters_show_period;

#endif
