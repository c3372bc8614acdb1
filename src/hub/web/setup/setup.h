/* The wizard that starts a station. The rules are in service/setup. Each step has a draft of its
 * own, so the head can move between the steps in any way, and the last step reads them all. */
#ifndef HUB_WEB_SETUP_SETUP_H
#define HUB_WEB_SETUP_SETUP_H

#include "hub/web/counter_private.h"

#define SETUP_ROOT "/setup"

/* Leads to the first step, or says who can start a station. */
turn_handler setup_show_start;
/* The step whose name is turn->rest. */
turn_handler setup_show_step, setup_take_step;

/* The content editor's list of ready-made programmes (hub/web/programmes). */
#define SETUP_PROGRAMMES "/programmes"

/* In the query of the editor's start page: the wizard has just ended there. */
#define SETUP_STARTED "started"
/* Writes a card with what the station still lacks: a kiosk, colleagues, and a channel for alarms.
 * It leaves the card out if all of them exist, or if the member could not add them. The way to the
 * ready-made programmes follows. */
void setup_put_next_steps(const struct turn *turn, struct html *html, const char *station);

#endif
