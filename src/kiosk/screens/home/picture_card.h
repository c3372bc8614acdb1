/* The card with a picture on the home screen: the next event, or else the station itself. */
#ifndef KIOSK_SCREENS_HOME_PICTURE_CARD_H
#define KIOSK_SCREENS_HOME_PICTURE_CARD_H

#include "core/content/catalogue/event_cover.h"
#include "lib/ui/widget.h"

struct picture_card {
    struct tap tap;
    struct event_cover cover;
    /* the name of a built-in drawing (as in struct draw_art) to show instead of the cover; may be
     * NULL */
    const char *scene;
    const char *eyebrow, *title, *line;
    /* shown beside the small heading (`eyebrow`) if it fits; may be NULL */
    const struct button *link;
};
/* Returns the least height that holds the small heading (`eyebrow`) and the title. */
int picture_card_least_px(const struct ui *ui, int width_px, const struct picture_card *card);
/* Returns the height that the card needs to show all its text with the picture beside it. */
int picture_card_row_px(const struct ui *ui, int width_px, const struct picture_card *card);
/* Fills box. The picture is above the words or at their left, and takes the room that they leave.
 */
void picture_card_put(const struct ui *ui, struct box box, const struct picture_card *card);
bool picture_card_has_picture_above(const struct ui *ui, struct box box,
                                    const struct picture_card *card);

#endif
