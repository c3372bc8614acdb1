/* The button 补一句 (add a remark) on a ticket's page. kiosk/screens/forms/addition.c has the
 * screen that the button opens. */
#ifndef KIOSK_SCREENS_TICKETS_TICKET_WORDS_H
#define KIOSK_SCREENS_TICKETS_TICKET_WORDS_H

#include "kiosk/layout/chrome.h"

/* Makes the button for adding a remark. Its action is ACT_WRITE, which ticket_words_begin carries
 * out. */
struct button ticket_words_button(const struct canvas *canvas, enum button_kind kind);
void ticket_words_put_button(const struct canvas *canvas, struct column *column);

/* Returns whether the visitor's last action added a remark to this ticket. */
bool ticket_words_were_stored(const struct app *app);
/* Shows the verdict on the remark that was just sent. */
void ticket_words_put_outcome(const struct canvas *canvas, struct column *column);

#endif
