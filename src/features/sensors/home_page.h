/* Asks staff what became of a device after its resident's address changed (home.h). */
#ifndef FEATURES_SENSORS_HOME_PAGE_H
#define FEATURES_SENSORS_HOME_PAGE_H

#include "features/sensors/device.h"

/* If it is unclear whether the device moved with its resident, adds that question to the page, with
 * a button for each answer. The caller checks the staff member's right. */
void sensor_home_ask(struct ledger_call *call, const struct sensor_device *device);
/* Adds a row to the staff page 今天 (Today) if the member has devices whose place is in doubt. */
void sensor_home_remind(struct ledger_call *call);

#endif
