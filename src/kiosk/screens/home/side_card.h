/* The narrow card beside the next event on an upright home screen: a notice, or else the hours. */
#ifndef KIOSK_SCREENS_HOME_SIDE_CARD_H
#define KIOSK_SCREENS_HOME_SIDE_CARD_H

#include "lib/ui/widget.h"

struct side_card {
    struct tap tap;
    enum tint tint; /* the colour of its heading, foot and edge */
    const char *icon, *heading;
    const char *title;
    const char *body;  /* It is left out unless it fits whole; may be NULL. */
    const char *foot;  /* says where a touch leads */
    const char *scene; /* a drawing for the room that the words leave; may be NULL */
};
/* Whether box holds the card's title. */
bool side_card_fits(const struct ui *ui, struct box box, const struct side_card *card);
void side_card_put(const struct ui *ui, struct box box, const struct side_card *card);

#endif
