/* The order in which an idle kiosk shows the station's posters. */
#ifndef HUB_WEB_EDITOR_POSTER_ORDER_H
#define HUB_WEB_EDITOR_POSTER_ORDER_H

#include "hub/web/editor/place.h"

/* The form field for reordering posters. Its value is two ids separated by a space, and the first
 * poster is to come before the second. */
#define POSTER_ORDER_FIELD "order"

/* Lists the draft's notices in the kiosk's order, and returns their number. */
size_t poster_order_list(const struct editor_place *place, struct object_entry **out);
/* Returns the buttons that move a poster past its neighbours, whose ids may be NULL. */
struct markup poster_order_format_moves(const struct editor_place *place, struct html *html,
                                        const char *before, const char *id, const char *after);
/* Applies the posted reordering of two posters (`ids`, as in POSTER_ORDER_FIELD) to the content
 * draft, and redirects to the posters' page. */
enum counter_next poster_order_take_move(const struct editor_place *place, const char *ids);

#endif
