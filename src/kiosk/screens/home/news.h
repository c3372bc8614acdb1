/* Collects what the home screen shows besides its menu: events, notices and hours. today.c lays it
 * out. */
#ifndef KIOSK_SCREENS_HOME_NEWS_H
#define KIOSK_SCREENS_HOME_NEWS_H

#include "kiosk/layout/canvas.h"
#include "kiosk/screens/home/picture_card.h"
#include "kiosk/screens/home/side_card.h"

constexpr size_t NEWS_NOTICES_MAX = 2;

struct home_news {
    /* the running event, or else the next; its title is NULL if there is none */
    struct picture_card event;
    bool is_running;
    struct picture_card station; /* the station's hours and phone */
    struct button hours;         /* the hours and phone in one line */
    const char *when_alone; /* today's hours and the phone while no staff are there, else NULL */
    struct button alone;    /* both in one line, without the time at which staff return */
    struct side_card side;  /* the first notice, or else the hours */
    struct strip notices[NEWS_NOTICES_MAX];
    size_t notices_n;
    /* The notices are kept when room is short, and other content is dropped instead. */
    bool is_important;
    const char *count; /* the number of all notices, as text */
};
/* Collects the home screen's news. With `is_read`, its cards are only for reading and cannot be
 * tapped. */
struct home_news news_collect(const struct canvas *canvas, bool is_read);

#endif
