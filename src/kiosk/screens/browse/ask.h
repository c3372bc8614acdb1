/* Lets a visitor call staff or leave them a message when the kiosk's pages do not answer the
 * question. */
#ifndef KIOSK_SCREENS_BROWSE_ASK_H
#define KIOSK_SCREENS_BROWSE_ASK_H

#include "kiosk/layout/chrome.h"

/* Makes a chip for the quickest way to ask staff: a call while they are present, or else a message.
 * Returns false if neither is possible. */
bool ask_chip(const struct canvas *canvas, struct chip *out);
/* Opens the station's form for messages to staff, filled in with the visitor's search text. */
void ask_send_words(struct app *app);

#endif
