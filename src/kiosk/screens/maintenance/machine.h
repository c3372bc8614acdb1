/* The parts of the screen `machine` that the acceptance test shows too. */
#ifndef KIOSK_SCREENS_MAINTENANCE_MACHINE_H
#define KIOSK_SCREENS_MAINTENANCE_MACHINE_H

#include "kiosk/layout/canvas.h"
#include "kiosk/screens/maintenance/finding.h"

/* Returns the row that shows a hardware part's state, with the button that tests it (ACT_TRY). */
struct row machine_row(const struct canvas *canvas, enum machine_part part);
/* Returns the name by which fault reports to staff identify this kiosk, or NULL if the kiosk is not
 * yet enrolled with the hub. */
const char *machine_name(const struct canvas *canvas);

#endif
