/* The cards of the idle screen: notices, the next event, a rest stop's amenities and the hours. */
#ifndef KIOSK_SCREENS_HOME_ATTRACT_NEWS_H
#define KIOSK_SCREENS_HOME_ATTRACT_NEWS_H

#include "kiosk/layout/canvas.h"

void attract_load_news(struct app *app);
/* Whether there is a warning, a change, a cancellation or an outage to tell. */
bool attract_has_warnings(const struct canvas *canvas);

/* Each of these functions draws at the foot of *box if there is room, and removes the height used
 * and a gap from *box. */
void attract_put_hours(const struct canvas *canvas, struct box *box);
void attract_put_amenities(const struct canvas *canvas, struct box *box);
/* Draws the notices and the next event. Warnings may use all of *box. The event and then the other
 * notices are drawn only as far as they leave keep_px free. */
void attract_put_news(const struct canvas *canvas, struct box *box, int keep_px);

/* Draws the warnings and a rest stop's amenities at the foot of `box`, and the next event beside
 * them if it fits. Returns false if they need more room than `box` has, so call it first with a
 * canvas that only measures. */
bool attract_put_band(const struct canvas *canvas, struct box box, int *height_px);

/* Draws only the titles of the warnings, at the top of *box, and takes their height off. */
void attract_put_warnings(const struct canvas *canvas, struct box *box);
/* Draws only the next event, at the foot of *box, if it fits. */
void attract_put_event(const struct canvas *canvas, struct box *box);

#endif
