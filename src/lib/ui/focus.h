/* Moving about what is shown without a finger: which touchable node lies above or below, and the
 * ring around the one that has the focus. Pure functions of a display list; who has the focus is
 * the caller's. Below a dialog nothing can be reached, as for a finger. Nodes handed out live as
 * long as the list. */
#ifndef LIB_UI_FOCUS_H
#define LIB_UI_FOCUS_H

#include "lib/ui/draw.h"
#include "lib/ui/style.h"

enum focus_toward { FOCUS_UP, FOCUS_DOWN };

/* Whether a node can have the focus: it does something now and has a name to be found by. */
bool focus_can(const struct draw_cmd *cmd);

/* The nearest in a direction, those straight ahead before those aside; from itself when there is
 * none. */
const struct draw_cmd *focus_go(const struct draw_list *list, const struct draw_cmd *from,
                                enum focus_toward toward);

/* The ring: 6 px of a panel 1080 wide, 5 px away, with the gap in the surface's colour so that it
 * shows on any ground. Drawn last, over everything. */
void focus_draw(struct draw_list *list, const struct style *style, const struct draw_cmd *cmd);
void focus_draw_around(struct draw_list *list, const struct style *style, struct box box,
                       int radius);
/* Puts a bright band around the ring that was drawn last. */
void focus_draw_halo(struct draw_list *list, const struct style *style);

#endif
