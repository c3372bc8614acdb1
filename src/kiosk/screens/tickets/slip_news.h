/* What became of the slip that a visitor waits for, in words. */
#ifndef KIOSK_SCREENS_TICKETS_SLIP_NEWS_H
#define KIOSK_SCREENS_TICKETS_SLIP_NEWS_H

#include "kiosk/layout/canvas.h"

struct slip_news {
    enum msg title, line; /* The line is MSG_COUNT where the title is enough. */
    enum tone tone;
};
struct slip_news slip_news_of(const struct app *app);
/* Returns the line, or NULL. */
const char *slip_news_line(const struct canvas *canvas, struct slip_news news);
/* There is one, and what it says has been overtaken. */
bool slip_is_old(const struct app *app);

#endif
