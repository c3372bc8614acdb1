/* The head of an event's page: its cover, its title and its main facts. Upright it is above the
 * page's column. In a wide window it is at its left, or only the cover is if the column is short.
 */
#ifndef KIOSK_LAYOUT_EVENT_HEAD_H
#define KIOSK_LAYOUT_EVENT_HEAD_H

#include "kiosk/layout/chrome.h"
#include "service/describe/description.h"

struct event_head {
    const struct description *event;
    struct tag tag;
    column_body *body; /* The cover gives up the room that this needs. */
    struct box *spare; /* It gets the free room below a wide window's head, unless it is NULL. */
    int air_px;        /* more room above the facts; callers leave it 0 */
};

/* Returns the roles of the facts that the head shows besides the description's `when`. */
unsigned event_head_find_roles(const struct canvas *canvas, struct box rest,
                               const struct description *event);
/* Takes the head off *rest. Returns false and draws nothing where there is no room for it. */
bool event_head_put(const struct canvas *canvas, struct box *rest, const struct event_head *head);
/* Returns the facts with these roles, in the canvas's arena. */
struct fact *event_head_list_facts(const struct canvas *canvas, const struct description *event,
                                   unsigned roles, size_t *n);

#endif
