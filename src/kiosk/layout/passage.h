/* Adds a text of any length below its heading, on a card that continues over as many pages as it
 * needs. */
#ifndef KIOSK_LAYOUT_PASSAGE_H
#define KIOSK_LAYOUT_PASSAGE_H

#include "kiosk/layout/chrome.h"

void column_card(const struct canvas *canvas, struct column *column, const char *heading,
                 const char *text);
/* Adds a long text below its heading in larger type, for the answer that the visitor came for. */
void column_lead_card(const struct canvas *canvas, struct column *column, const char *heading,
                      const char *text);

#endif
