/* What the two screens of walls (features/wall/posting.h) share. */
#ifndef KIOSK_SCREENS_WALL_WALL_H
#define KIOSK_SCREENS_WALL_WALL_H

#include "features/wall/posting.h"
#include "kiosk/layout/chrome.h"

/* The row that leads to the wall's next meeting; nothing where it has none. It is in model.agenda.
 */
void wall_load_meeting(struct app *app, const struct wall *wall);
void wall_put_meeting(const struct canvas *canvas, struct column *column);

#endif
