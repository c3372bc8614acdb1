/* The question which children came, as visitors and staff see it on a ticket's page. */
#ifndef KIOSK_LAYOUT_WHO_CAME_H
#define KIOSK_LAYOUT_WHO_CAME_H

#include "features/booking/party.h"
#include "kiosk/layout/chrome.h"

/* Adds one row for each possible answer. A row's action is ACT_ARRIVED with the answer's value. */
void who_came_put_answers(const struct canvas *canvas, struct column *column,
                          const struct party *party, bool may_correct, bool is_busy);

#endif
