/* The idle screen while it shows one of the station's posters. */
#ifndef KIOSK_SCREENS_HOME_ATTRACT_POSTER_H
#define KIOSK_SCREENS_HOME_ATTRACT_POSTER_H

#include "kiosk/layout/canvas.h"
#include "service/describe/scene.h"

/* Draws the idle screen with a poster, which may open its event when tapped. `plain` supplies the
 * colours of a page without a background picture. */
void attract_view_poster(const struct canvas *canvas, struct box window,
                         const struct described_scene *plain);

#endif
