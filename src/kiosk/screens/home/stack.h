/* Shows the home screen's news as a stack of cards. The first card has the visitor's open bookings
 * and requests, the facilities for riders, the next event or the station's details. One-line strips
 * for notices follow. */
#ifndef KIOSK_SCREENS_HOME_STACK_H
#define KIOSK_SCREENS_HOME_STACK_H

#include "kiosk/screens/home/news.h"

enum stack_lead { STACK_NOTHING, STACK_ERRANDS, STACK_THINGS, STACK_EVENT, STACK_STATION };

struct stack {
    const struct home_news *news;
    bool is_read; /* nothing can be touched */
    enum stack_lead lead;
    struct strip strips[NEWS_NOTICES_MAX + 2];
    size_t strips_n;
    int least_px; /* the least height of the whole stack */
    int good_px;  /* At this height the first card can show all its content. */
};
/* Returns the fullest stack of news cards that fits in `box`. An important notice is dropped last,
 * and just before it a running event and the visitor's open bookings and requests. An ordinary
 * event is dropped before an ordinary notice, because a tile leads to events anyway. */
struct stack stack_choose(const struct canvas *canvas, const struct home_news *news, struct box box,
                          bool is_read);
/* Draws the stack and returns the height used. The first card grows into the height that the strips
 * leave, as far as it can. */
int stack_put(const struct canvas *canvas, struct box box, const struct stack *stack);

#endif
