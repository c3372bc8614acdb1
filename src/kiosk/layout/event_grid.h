/* Lays out a list of events as pages of cards with covers. */
#ifndef KIOSK_LAYOUT_EVENT_GRID_H
#define KIOSK_LAYOUT_EVENT_GRID_H

#include "core/content/catalogue/event_cover.h"
#include "kiosk/layout/canvas.h"
#include "lib/ui/event_card.h"

struct event_grid_item {
    struct event_card card;
    struct event_cover cover;
    /* the heading of the week that the card is listed under, and that week's dates; both may be
     * NULL */
    const char *week, *week_days;
};

/* The content of a list of events: banners, which are drawn first, and then the cards. */
struct event_grid {
    const struct banner *banners;
    size_t banners_n;
    const struct event_grid_item *items;
    size_t n;
};

int event_grid_count_pages(const struct canvas *canvas, struct box box,
                           const struct event_grid *grid);
/* Whether the whole list fits on one page in the shorter box `lower`, with the same rows and card
 * forms as it has in `box`. */
bool event_grid_keeps_cards(const struct canvas *canvas, struct box box, struct box lower,
                            const struct event_grid *grid);
/* Draws this page, which is counted from 0. */
void event_grid_put(const struct canvas *canvas, struct box box, const struct event_grid *grid,
                    int page);
/* Fills the box of an empty list with a picture and these words. */
void event_grid_put_empty(const struct canvas *canvas, struct box box, const char *title,
                          const char *line);

#endif
