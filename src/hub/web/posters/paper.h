/* The frame of the pages that announce events, and the sheet of a week or month. */
#ifndef HUB_WEB_POSTERS_PAPER_H
#define HUB_WEB_POSTERS_PAPER_H

#include "hub/web/counter_private.h"
#include "service/public/announcement.h"

/* Fills `out` with the station whose events are announced. If the staff member has no station, sets
 * an error response and returns false. */
bool poster_find_announcer(struct turn *turn, struct announcer *out);
/* Writes the frame, and the heading with its buttons. */
void poster_begin_page(struct turn *turn, struct html *html, enum msg title, bool can_print);

struct poster_paper {
    const char *classes, *title, *line;
    struct markup body;
    const char *how;
    const char *link; /* the URL in the QR code, or NULL */
    enum msg scan;    /* the caption below the QR code */
};
void poster_put_paper(struct html *html, const struct station *station,
                      const struct poster_paper *paper);

#endif
