/* Asks staff what became of a device after its resident's address changed (home.h). */
#ifndef FEATURES_SENSORS_HOME_PAGE_H
#define FEATURES_SENSORS_HOME_PAGE_H

#include "features/sensors/device.h"

/* Adds the question and its answers, if the place is in doubt. The caller checks the right. */
void sensor_home_ask(struct ledger_call *call, const struct sensor_device *device);
/* Adds a row to 今天 if the member has such questions to answer. */
void sensor_home_remind(struct ledger_call *call);

#endif
