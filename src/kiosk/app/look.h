/* The station's logo and posters, as far as their pictures have reached this kiosk. */
#ifndef KIOSK_APP_LOOK_H
#define KIOSK_APP_LOOK_H

#include "kiosk/app/app.h"

/* Sets the model's logo and poster. Posters rotate on the minute, when the clock is redrawn anyway,
 * so they need no timer. */
void look_load(struct app *app);
struct draw_image look_make_image(const struct photo *photo);

#endif
