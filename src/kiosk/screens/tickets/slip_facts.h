/* Puts a programme's facts on a slip, as the table of facts says (fact_table.h). */
#ifndef KIOSK_SCREENS_TICKETS_SLIP_FACTS_H
#define KIOSK_SCREENS_TICKETS_SLIP_FACTS_H

#include "core/content/catalogue/fact_table.h"
#include "kiosk/layout/canvas.h"
#include "lib/printer/slip.h"

/* Replaces the facts that the slip has. */
void slip_facts_fill(const struct canvas *canvas, const struct listed_facts *facts,
                     struct slip_data *out);

#endif
