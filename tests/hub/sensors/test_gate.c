/* Tests the limits that keep a sensor's alarm from waiting behind other messages that sensor
 * platforms push. */
#include "features/sensors/source.h"
#include "hub/sensors/gate.h"
#include "support/check.h"
#include "support/world.h"

static void spend_guesses(struct sensor_gate *gate, instant now)
{
    for (int i = 0; i < GATE_GUESSES_A_SECOND; i++) {
        CHECK(sensor_gate_admits(gate, "wrong", now));
    }
    CHECK(!sensor_gate_admits(gate, "wrong", now));
}

static void test_secrets(struct sensor_gate *gate, struct store *hub)
{
    struct sensor_source source = {.name = "aep", .format = SENSOR_AEP};
    char secret[SENSOR_SECRET_SIZE];
    CHECK_INT(sensor_source_add(hub, &source, secret), OK);
    sensor_gate_learn(gate, hub);
    spend_guesses(gate, TEST_NOW);
    CHECK(sensor_gate_admits(gate, secret, TEST_NOW));
    CHECK_INT(sensor_source_revoke(hub, "aep"), OK);
    sensor_gate_learn(gate, hub);
    spend_guesses(gate, TEST_NOW + 1);
    CHECK(!sensor_gate_admits(gate, secret, TEST_NOW + 1));
}

static void test_routine_reports(struct sensor_gate *gate)
{
    for (int i = 0; i < GATE_ROUTINE_WRITES_MAX; i++) {
        CHECK(sensor_gate_begin_routine(gate));
    }
    CHECK(!sensor_gate_begin_routine(gate));
    sensor_gate_end_routine(gate);
    CHECK(sensor_gate_begin_routine(gate));
    CHECK(!sensor_gate_begin_routine(gate));
}

int main(void)
{
    struct world world;
    world_start(&world, 0);
    struct sensor_gate *gate = sensor_gate_create(&world.hub.env);
    test_secrets(gate, world.hub.store);
    test_routine_reports(gate);
    sensor_gate_destroy(gate);
    world_stop(&world);
    return check_done();
}
