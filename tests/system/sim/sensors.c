#include "sensors.h"

#include <stdio.h>
#include <string.h>

#include "features/sensors/receive.h"
#include "lib/sqlite/db.h"

#include "actors.h"
#include "base/scope.h"
#include "checker.h"
#include "hub_node.h"
#include "trace.h"

constexpr int DEVICES = 2;
constexpr int LATE_MAX_S = 600;
constexpr int TEXT_SIZE = 160;

static void check_delivery(struct world *world, const struct sensor_device *device, instant at)
{
    if (at >= device->attached_at &&
        db_int(store_db(world->hub.ctl), 0,
               "SELECT count(*) FROM sensor_alarm s JOIN alarm a ON a.id = s.alarm"
               " WHERE s.device = ?1 AND (a.closed_at = 0 OR a.closed_at >= ?2 OR s.at = ?2)",
               "si", device->id, at) == 0 &&
        hub_stands(world)) {
        violation(world, "H", "no alarm covers the smoke at %s", device->code);
    }
}

/* Delivers a sensor platform's report to the hub. Returns how many ops the hub then has, or -1 if
 * it could not store the report. */
static int64_t deliver(struct world *world, const char *body, instant now)
{
    struct store *store = world->hub.ctl;
    SCOPED_ARENA arena = {};
    struct sensor_push push;
    bool is_stored = sensor_push_parse(SENSOR_AEP, body, strlen(body), &arena, &push) == nullptr &&
                     store_begin(store) == OK;
    if (is_stored) {
        (void)sensor_receive(store, "aep", &push, now);
        is_stored = store_commit(store) == OK;
    }
    int64_t ops = is_stored ? db_int(store_db(store), -1, "SELECT count(*) FROM op", "") : -1;
    return hub_stands(world) ? ops : -1;
}

static void report(struct world *world, struct rng *rng, const struct sensor_device *device)
{
    char body[TEXT_SIZE];
    const struct env *env = &world->hub.env.env;
    instant now = env->wall(env->ctx);
    instant at = now - (rng_chance(rng, 400) ? rng_range(rng, 1, LATE_MAX_S) : 0);
    snprintf(body, sizeof body,
             "{\"deviceId\":\"%s\",\"timestamp\":%lld000,\"payload\":{\"smoke\":1}}", device->code,
             (long long)at);
    int64_t first = deliver(world, body, now);
    int64_t second = first >= 0 ? deliver(world, body, now) : -1;
    if (second < 0) {
        return;
    }
    trace(world, "H", "sensor %s reported smoke", device->code);
    if (second != first) {
        violation(world, "H", "a repeated push of %s made an op", device->code);
    }
    world->hub.has_changed = true;
    hub_step_at(world, world->now_ms + 1000);
    check_delivery(world, device, at);
}

void sensors_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 41000000 + (uint64_t)world->now_ms);
    struct sensor_device device;
    char code[SENSOR_CODE_SIZE], body[TEXT_SIZE];
    if (!world->hub.is_up || world->is_calm || !rng_chance(&rng, 200)) {
        return;
    }
    snprintf(code, sizeof code, "d%d", (int)rng_range(&rng, 1, DEVICES));
    bool is_attached = sensor_device_find_attached(world->hub.ctl, "aep", code, &device);
    if (!hub_stands(world)) {
        return;
    }
    if (is_attached) {
        report(world, &rng, &device);
        return;
    }
    snprintf(body, sizeof body,
             "{\"station\":\"demo\",\"source\":\"aep\",\"code\":\"%s\",\"type\":\"smoke\"}", code);
    actors_say_at_hub(world, OP_SENSOR_ATTACH, body);
}

void sensors_check(struct world *world, struct db *db)
{
    expect_no_rows(world, db,
                   "SELECT kind, reason FROM op WHERE body ->> 'sensor' IS NOT NULL"
                   " AND code <> 'accepted'",
                   "a sensor's report was refused");
    /* Finds a second alarm of one device that was raised while the first was open and less than an
     * hour old. */
    expect_no_rows(world, db,
                   "SELECT s.alarm, t.alarm FROM sensor_alarm s JOIN alarm a ON a.id = s.alarm"
                   " JOIN sensor_alarm t ON t.device = s.device AND t.alarm <> s.alarm"
                   " JOIN alarm b ON b.id = t.alarm WHERE b.raised_at >= a.raised_at"
                   " AND b.raised_at < a.raised_at + 3600 AND a.closed_at = 0"
                   " AND (a.arrived_at = 0 OR b.raised_at < a.arrived_at + 600)",
                   "one fire raised two alarms");
}
