/* The acceptance test leads a technician through a new kiosk's hardware, one step a screen. It
 * always shows the first step without a result, and the summary when all have one. */
#ifndef KIOSK_SCREENS_MAINTENANCE_ACCEPTANCE_H
#define KIOSK_SCREENS_MAINTENANCE_ACCEPTANCE_H

#include "kiosk/layout/canvas.h"

/* Makes the row that leads from the screen `machine` to the acceptance test. */
struct row acceptance_row(const struct canvas *canvas);

#endif
