/* The head of an event's page: its cover picture, title and main facts. In portrait the head is
 * above the page's content. In landscape it is to the left of the content, or only the cover is if
 * the content is short. */
#ifndef KIOSK_LAYOUT_EVENT_HEAD_H
#define KIOSK_LAYOUT_EVENT_HEAD_H

#include "kiosk/layout/chrome.h"
#include "service/describe/description.h"

struct event_head {
    const struct description *event;
    struct tag tag;
    column_body *body; /* The page's content. The cover shrinks to leave room for it. */
    /* If not NULL, this receives the free area below the head in a wide window. */
    struct box *spare;
    int air_px; /* more room above the facts; callers leave it 0 */
};

/* Returns the roles of the facts that the head shows besides the description's `when`. */
unsigned event_head_find_roles(const struct canvas *canvas, struct box rest,
                               const struct description *event);
/* Draws the head and removes its area from *rest. Returns false and draws nothing if there is no
 * room for it. */
bool event_head_put(const struct canvas *canvas, struct box *rest, const struct event_head *head);
/* Returns the facts with these roles, in the canvas's arena. */
struct fact *event_head_list_facts(const struct canvas *canvas, const struct description *event,
                                   unsigned roles, size_t *n);

#endif
