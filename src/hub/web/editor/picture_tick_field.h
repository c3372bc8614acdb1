/* Writes the checkbox that allows a notice's pictures to be shown on residents' phones
 * (core/content/catalogue/picture_tick.h). */
#ifndef HUB_WEB_EDITOR_PICTURE_TICK_FIELD_H
#define HUB_WEB_EDITOR_PICTURE_TICK_FIELD_H

#include "hub/web/editor/sheet.h"

void picture_tick_put_field(const struct sheet *sheet, struct html *html, const char *label,
                            const char *hint);
/* Adds a warning if the "show on phones" box is ticked, but merging a colleague's changes has added
 * a picture that the editor did not see when ticking it. */
void picture_tick_warn(struct sheet *sheet);

#endif
