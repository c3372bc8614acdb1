/* Lets pages outside the studio (the content editor) work on a staff member's draft of the content
 * (editing.c). */
#ifndef HUB_WEB_STUDIO_EDITING_H
#define HUB_WEB_STUDIO_EDITING_H

#include "hub/web/counter_private.h"
#include "hub/web/sessions/sitting.h"

/* Opens the signed-in staff member's editing session for this station, and brings it up to date. If
 * the member may not edit there, sets a refusal as the HTTP response and returns NULL. */
struct sitting *editing_enter(struct turn *turn, const char *station);
/* Responds with a redirect to `link`, which begins with COUNTER_ROOT. The hub's writer thread first
 * saves the content draft if it has changed, and applies the op of the request's job if there is
 * one. */
enum counter_next editing_go_to(struct turn *turn, struct sitting *sitting, const char *link);

/* The path, after COUNTER_ROOT, of the page for a station's weekly opening hours
 * (hub/web/hours). */
#define HOURS_PAGE "/hours"

#endif
