/* What the home screen has to tell besides its menu. today.c lays it out. */
#ifndef KIOSK_SCREENS_HOME_NEWS_H
#define KIOSK_SCREENS_HOME_NEWS_H

#include "kiosk/layout/canvas.h"
#include "kiosk/screens/home/picture_card.h"
#include "kiosk/screens/home/side_card.h"

constexpr size_t NEWS_NOTICES_MAX = 2;

struct home_news {
    struct picture_card event; /* the one that is running, or else the next; title NULL: none */
    bool is_running;
    struct picture_card station; /* its hours and phone */
    struct button hours;         /* the same in one line */
    const char *when_alone; /* today's hours and the phone while no staff are there, else NULL */
    struct button alone;    /* both in one line, without the time at which staff return */
    struct side_card side;  /* the first notice, or else the hours */
    struct strip notices[NEWS_NOTICES_MAX];
    size_t notices_n;
    bool is_important; /* The notices stay, whatever else has to give way. */
    const char *count; /* of all notices, in words */
};
/* With `is_read`, nothing of it can be touched. */
struct home_news news_collect(const struct canvas *canvas, bool is_read);

#endif
