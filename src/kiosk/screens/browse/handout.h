/* The copy of an information page or a notice that a visitor takes away, on paper or on a phone. */
#ifndef KIOSK_SCREENS_BROWSE_HANDOUT_H
#define KIOSK_SCREENS_BROWSE_HANDOUT_H

#include "kiosk/layout/chrome.h"

struct handout {
    struct text name; /* printed in both languages for a visitor who reads English */
    const char *title;
    struct slip_field parts[SLIP_ASKED_MAX];
    size_t n;
    /* For an entry of the guide to official errands, how many of the first `parts` are short
     * facts. */
    size_t facts_len;
    const char *caveat; /* the caveat of an entry of the errand guide, or NULL */
    /* The handout names the opening hours of another office, as an entry of the guide to official
     * errands does. */
    bool has_hours;
    bool is_notice;
    const char *link; /* the link to the page for phones, or NULL */
};

/* Returns the handout for one section of an information page, or NULL if there is no such page.
 * `section` counts from 1, and 0 means the whole page. */
const struct handout *handout_of_page(const struct canvas *canvas, const char *id, int section);
/* Returns the handout for a notice, or NULL if the notice is not shown today. */
const struct handout *handout_of_notice(const struct canvas *canvas, const char *id);
/* Fills *out with the slip that prints the handout. Returns false if `handout` is NULL. */
bool handout_fill_slip(const struct canvas *canvas, const struct handout *handout,
                       struct slip_data *out);
/* Opens the screen with the QR code that passes an information page, or one section of it, to a
 * phone. */
void handout_share_page(struct app *app, const char *id, int section);

#endif
