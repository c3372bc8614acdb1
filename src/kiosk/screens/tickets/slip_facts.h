/* Puts a programme's facts, such as its place and cost, on a slip, with the labels given in
 * fact_table.h. */
#ifndef KIOSK_SCREENS_TICKETS_SLIP_FACTS_H
#define KIOSK_SCREENS_TICKETS_SLIP_FACTS_H

#include "core/content/catalogue/fact_table.h"
#include "kiosk/layout/canvas.h"
#include "lib/printer/slip.h"

/* Sets the slip's fields for place, cost, things to bring and notes from `facts`, replacing what
 * they held. */
void slip_facts_fill(const struct canvas *canvas, const struct listed_facts *facts,
                     struct slip_data *out);

#endif
