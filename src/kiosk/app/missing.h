/* Leads a visitor who taps a disabled button to the missing input that the button names. The
 * button's action is ACT_MISSING, whose ref is the id of a control, or the part before the dot in
 * the ids of a group of controls. The button stays disabled for keys, switches and inspection. Main
 * thread. */
#ifndef KIOSK_APP_MISSING_H
#define KIOSK_APP_MISSING_H

#include "kiosk/app/app.h"
#include "lib/ui/widget.h"

/* Makes a disabled tap lead to this id. Any other tap is returned as it is, as is one with NULL. */
struct tap missing_lead(struct tap tap, const char *id);
/* A finger was lifted that had come down on nothing enabled. If both spots are on such a button,
 * this turns to the page with what is missing and marks it, or opens the screen for it. */
void missing_tap(struct app *app, int from_x, int from_y, int x, int y, struct effects *effects);
/* Draws the mark into the screen's list, for as long as the button asks for the same. */
void missing_mark(const struct app *app, struct draw_list *list);

#endif
