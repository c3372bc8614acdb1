/* Lets other pages than the studio's own work on a member's draft of the content (editing.c). */
#ifndef HUB_WEB_STUDIO_EDITING_H
#define HUB_WEB_STUDIO_EDITING_H

#include "hub/web/counter_private.h"
#include "hub/web/sessions/sitting.h"

/* Opens the member's studio for this station, and brings it up to date. If the member may not edit
 * there, this makes a refusal the answer and returns NULL. */
struct sitting *editing_enter(struct turn *turn, const char *station);
/* Answers with a redirect to the link, which begins with COUNTER_ROOT. The hub's writer first keeps
 * the draft if it has changed, and applies the job's op if there is one. */
enum counter_next editing_go_to(struct turn *turn, struct sitting *sitting, const char *link);

/* After COUNTER_ROOT: the page for a station's week (hub/web/hours). */
#define HOURS_PAGE "/hours"

#endif
