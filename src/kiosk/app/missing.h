/* Leads a visitor who taps a disabled button to the missing input that the button names. The
 * button's action is ACT_MISSING, whose ref is the id of a control, or the part before the dot in
 * the ids of a group of controls. The button stays disabled for keys, switches and inspection. Main
 * thread. */
#ifndef KIOSK_APP_MISSING_H
#define KIOSK_APP_MISSING_H

#include "kiosk/app/app.h"
#include "lib/ui/widget.h"

/* Returns the button description `tap`, changed so that tapping the button while it is disabled
 * leads to the control `id`. If the button is enabled or `id` is NULL, `tap` is returned
 * unchanged. */
struct tap missing_lead(struct tap tap, const char *id);
/* Handles a touch that began on no enabled control. If it began and ended on a disabled button that
 * names a missing input, this turns to that input's page and highlights it, or opens its screen. */
void missing_tap(struct app *app, int from_x, int from_y, int x, int y, struct effects *effects);
/* Adds the highlight around the missing input to the screen's display list, for as long as the
 * tapped disabled button still lacks that input. */
void missing_mark(const struct app *app, struct draw_list *list);

#endif
