/* A test hub and kiosk with one resident's care file, to which the sensor d1 is attached. */
#ifndef FEATURES_SENSORS_STAGE_H
#define FEATURES_SENSORS_STAGE_H

#include "features/residents/enter.h"
#include "features/sensors/receive.h"
#include "features/sensors/source.h"
#include "support/hire.h"

enum { HOUR = 60 * MINUTE_S };

#define DEVICE ",\"station\":\"demo\",\"source\":\"aep\",\"code\":\"d1\",\"type\":\"t\""

struct stage {
    struct world world;
    struct store *hub;
    struct clerk manager, greeter;
    struct arena arena;
    char person[PERSON_ID_SIZE], secret[SENSOR_SECRET_SIZE];
    const char *code; /* the device id under which the sensor reports are pushed */
};

struct op_id act_offline(struct stage *stage, const struct clerk *by, enum op_kind kind,
                         const char *more);
/* Makes the op at the kiosk, syncs, and returns the reason in the hub's verdict, which is
 * REASON_NONE if it was accepted. */
enum reason act(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *more);
const char *select_text(struct stage *stage, const char *sql);
void start(struct stage *stage);
void stop(struct stage *stage);
/* Moves the clock forward in one jump, during which the hub does nothing, as in an outage. */
void leap(struct stage *stage, instant seconds);
void pass_offline(struct stage *stage, instant seconds);
void pass(struct stage *stage, instant seconds);
bool deliver(struct stage *stage, enum sensor_format format, const char *body);
bool push(struct stage *stage, const char *values, instant ago);
bool shows(struct stage *stage, const struct clerk *clerk, const char *path, const char *text);
/* Returns the number of alarms, and checks that the kiosk knows as many as the hub. */
int64_t count_alarms(struct stage *stage);

#endif
