/* The result of a booking or a request as one card: what, when, the short code and the QR code. */
#ifndef KIOSK_SCREENS_TICKETS_RESULT_CARD_H
#define KIOSK_SCREENS_TICKETS_RESULT_CARD_H

#include "kiosk/layout/chrome.h"
#include "kiosk/screens/tickets/result_facts.h"

/* Draws the title, the card and the body below it. `scan` says what the QR code is for. Returns
 * false and draws nothing if one page does not hold them. */
bool result_card_show(const struct canvas *canvas, struct box rest,
                      const struct result_outcome *outcome, const char *scan, column_body *body);

/* The strip that tells the printing state of the slip. Room for the button is reserved while it is
 * hidden, so that nothing moves when the slip has come out. */
struct result_strip {
    const char *title, *line;
    const struct button *button; /* NULL if no room has to be reserved for a button */
    bool has_button;
    bool is_alert; /* The slip might fail to print. */
};
int result_card_put_strip(const struct ui *ui, struct box box, const struct result_strip *strip);

#endif
