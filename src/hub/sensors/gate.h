/* Keeps wrong secrets and routine sensor reports from filling the queues that an alarm needs. No
 * limit here depends on a client's address, and none applies to a report of an event. Any thread
 * may call these functions. */
#ifndef HUB_SENSORS_GATE_H
#define HUB_SENSORS_GATE_H

#include "core/store/store.h"

enum { GATE_GUESSES_A_SECOND = 8, GATE_ROUTINE_WRITES_MAX = 8 };

struct sensor_gate;
struct sensor_gate *sensor_gate_create(const struct env *env);
void sensor_gate_destroy(struct sensor_gate *gate);

/* Returns whether a request with this secret may go on to the database. A secret that the gate
 * knows always may. A few unknown ones pass each second, so that a new source can be learnt even
 * during a flood. */
bool sensor_gate_admits(struct sensor_gate *gate, const char *secret, instant now);
/* Reloads the list of valid secrets from the database. */
void sensor_gate_learn(struct sensor_gate *gate, struct store *reader);

/* Reserves a place in the writer's queue for a routine sensor report, which has no event such as an
 * alarm. Returns false if no place is free. */
bool sensor_gate_begin_routine(struct sensor_gate *gate);
void sensor_gate_end_routine(struct sensor_gate *gate);

#endif
