/* The top of the idle screen: the station, the time, the day and the greeting. */
#ifndef KIOSK_SCREENS_HOME_ATTRACT_HEAD_H
#define KIOSK_SCREENS_HOME_ATTRACT_HEAD_H

#include "kiosk/layout/canvas.h"
#include "service/describe/scene.h"

/* Each of these functions draws a version of the idle screen's head over the sky of the background
 * picture, from box.y down, and returns the height used. */
int attract_put_head(const struct canvas *canvas, struct box box,
                     const struct described_scene *scene);
/* Draws the head for a wide window. With `with_hours` it also shows today's hours, so check first
 * that there is room for them. */
int attract_put_wide_head(const struct canvas *canvas, struct box box,
                          const struct described_scene *scene, bool with_hours);
bool attract_head_has_room_for_hours(const struct canvas *canvas, struct box box,
                                     const struct described_scene *scene);
/* Draws a short head without the greeting, for use beside or above a poster. */
int attract_put_brief_head(const struct canvas *canvas, struct box box,
                           const struct described_scene *scene, bool is_narrow);

/* Draws the queue number that has just been called, centred in `box`. Returns the least height that
 * it needs. */
int attract_put_call(const struct canvas *canvas, const struct ui *ui, struct box box,
                     const struct described_scene *scene);

#endif
