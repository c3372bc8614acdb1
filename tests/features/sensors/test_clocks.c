/* Tests that late deliveries of a sensor's report raise only one alarm, and that no wrong clock
 * keeps a new report from staff. */
#include <string.h>

#include "features/sensors/stage.h"
#include "support/check.h"

typedef int64_t push_function(struct stage *stage, instant ago);

static void close_alarm(struct stage *stage)
{
    const char *body = select_text(stage, "SELECT ',\"result\":\"settled\",\"op\":\"' || id || '\"'"
                                          " FROM alarm WHERE closed_at = 0");
    CHECK_INT(act(stage, &stage->greeter, OP_ALARM_CLOSE, body), REASON_NONE);
}

/* Staff close the alarm after five minutes, and another minute passes. */
static void settle_alarm(struct stage *stage)
{
    pass(stage, 300);
    close_alarm(stage);
    pass(stage, 60);
}

static int64_t count_tasks(struct stage *stage)
{
    return world_int(stage->hub, "SELECT count(*) FROM request WHERE urgency = 'now'");
}

static int64_t push_aep(struct stage *stage, instant ago)
{
    (void)push(stage, "\"smoke\":1", ago);
    return count_alarms(stage);
}

static int64_t push_json(struct stage *stage, instant ago)
{
    (void)deliver(stage, SENSOR_JSON,
                  arena_printf(&stage->arena,
                               "{\"device\":\"d1\",\"time\":%lld,\"values\":{\"smoke\":1}}",
                               (long long)(stage->world.clock.wall - ago)));
    return count_alarms(stage);
}

/* Pushes a smoke report now from the OneNET platform, which the device has dated `ago` seconds
 * earlier. Returns the total number of alarms. */
static int64_t push_onenet(struct stage *stage, instant ago)
{
    long long now = stage->world.clock.wall;
    (void)deliver(
        stage, SENSOR_ONENET,
        arena_printf(&stage->arena,
                     "{\"time\":%lld000,\"msg\":\"{\\\"deviceName\\\":\\\"%s\\\","
                     "\\\"data\\\":{\\\"time\\\":%lld000,\\\"params\\\":{\\\"smoke\\\":1}}}\"}",
                     now, stage->code, now - ago));
    return count_alarms(stage);
}

static void test_a_device_clock(instant slow_s)
{
    struct stage stage;
    start(&stage);
    /* The device has just been attached, so its slow clock dates the report before that. */
    CHECK_INT(push_onenet(&stage, slow_s), 1);
    pass(&stage, 300);
    CHECK_INT(push_onenet(&stage, slow_s), 1);
    pass(&stage, 300);
    close_alarm(&stage);
    pass(&stage, 60);
    for (instant ago = 960; ago > 60; ago -= 150) { /* These are repeats and late deliveries. */
        CHECK_INT(push_onenet(&stage, slow_s + ago), 1);
    }
    CHECK_INT(push_onenet(&stage, slow_s), 2);
    pass(&stage, HOUR + 60);
    CHECK_INT(push_onenet(&stage, slow_s), 3);

    stage.code = "d2";
    CHECK_INT(push_onenet(&stage, slow_s), 4);
    pass(&stage, 300);
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_ATTACH,
                  ",\"station\":\"demo\",\"source\":\"aep\",\"code\":\"d2\",\"type\":\"t\""),
              REASON_NONE);
    CHECK_INT(push_onenet(&stage, slow_s + 300), 4);
    CHECK_INT(push_onenet(&stage, slow_s), 5);
    stop(&stage);
}

/* The first smoke report is dated so far back that the hub uses the time of its push instead. It
 * therefore says nothing about the device's clock, and the second report must raise a new alarm. */
static void test_a_slow_clock_and_a_late_delivery(instant pause_s)
{
    struct stage stage;
    start(&stage);
    CHECK_INT(push_onenet(&stage, 4 * (instant)HOUR), 1);
    settle_alarm(&stage);
    pass(&stage, pause_s);
    CHECK_INT(push_onenet(&stage, 2 * (instant)HOUR), 2);
    stop(&stage);
}

/* The device's clock is slow by a constant amount. A hub whose own clock is fast sees the same
 * effect. */
static void test_a_steady_error(push_function *push_smoke, instant slow_s)
{
    struct stage stage;
    start(&stage);
    CHECK_INT(push_smoke(&stage, slow_s), 1);
    pass(&stage, 60);
    CHECK_INT(push_smoke(&stage, slow_s), 1);
    settle_alarm(&stage);
    CHECK_INT(push_smoke(&stage, slow_s), 2);
    pass(&stage, HOUR);
    CHECK_INT(push_smoke(&stage, slow_s), 3);
    CHECK_INT(count_tasks(&stage), 0);
    stop(&stage);
}

static void test_a_clock_that_is_set_back(void)
{
    struct stage stage;
    start(&stage);
    CHECK_INT(push_onenet(&stage, 0), 1);
    settle_alarm(&stage);
    CHECK_INT(push_onenet(&stage, HOUR), 2);
    stop(&stage);
}

/* Tests new smoke reports that look like late deliveries. The staff task from the first alarm is
 * still open when the second alarm gets its own. */
static void test_a_report_that_seems_late(push_function *push_smoke)
{
    struct stage stage;
    start(&stage);
    for (int64_t n = 1; n <= 2; n++) {
        pass(&stage, HOUR);
        CHECK_INT(push_smoke(&stage, 0), n);
        pass(&stage, 60);
        CHECK_INT(push_smoke(&stage, 0), n);
        settle_alarm(&stage);
        /* The platform delivers both earlier reports again. */
        CHECK_INT(push_smoke(&stage, 420), n);
        CHECK_INT(push_smoke(&stage, 360), n);
        CHECK_INT(count_tasks(&stage), n - 1);
        CHECK_INT(push_smoke(&stage, 200), n);
        CHECK_INT(push_smoke(&stage, 100), n);
        CHECK_INT(count_tasks(&stage), n);
    }
    const char *body = select_text(&stage, "SELECT body FROM op WHERE kind = 'file'");
    CHECK(strstr(body, "Smoke") != nullptr && strstr(body, "Secret") == nullptr);
    pass(&stage, HOUR);
    CHECK_INT(push_smoke(&stage, HOUR + 150), 2);
    CHECK_INT(count_tasks(&stage), 3);
    /* No real delivery is this late, so the report counts as new. */
    pass(&stage, 2 * (instant)HOUR);
    CHECK_INT(push_smoke(&stage, 3 * (instant)HOUR + 160), 3);
    stop(&stage);
}

/* If the device's clock has stopped, only the platform's message id distinguishes a retry from a
 * new report. */
static void test_a_stopped_clock(void)
{
    static const int ids[] = {1, 1, 2};
    struct stage stage;
    start(&stage);
    for (size_t i = 0; i < 3; i++) {
        (void)deliver(
            &stage, SENSOR_ONENET,
            arena_printf(&stage.arena,
                         "{\"id\":%d,\"time\":%lld000,\"msg\":\"{\\\"deviceName\\\":\\\"d1\\\","
                         "\\\"data\\\":{\\\"time\\\":9000,\\\"params\\\":{\\\"smoke\\\":1}}}\"}",
                         ids[i], (long long)stage.world.clock.wall));
        CHECK_INT(count_alarms(&stage), ids[i]);
        if (i == 0) {
            settle_alarm(&stage);
        }
    }
    stop(&stage);
}

static void test_a_stray_rings_in_doubt(void)
{
    struct stage stage;
    start(&stage);
    stage.code = "d2";
    CHECK_INT(push_aep(&stage, 0), 1);
    settle_alarm(&stage);
    CHECK_INT(push_aep(&stage, 360), 1);
    CHECK_INT(push_aep(&stage, 200), 2);
    stop(&stage);
}

int main(void)
{
    push_function *const formats[] = {push_onenet, push_aep, push_json};
    test_a_device_clock(0);
    test_a_device_clock(2 * (instant)HOUR);
    test_a_slow_clock_and_a_late_delivery(0);
    test_a_slow_clock_and_a_late_delivery(2 * (instant)HOUR - 200);
    test_a_clock_that_is_set_back();
    test_a_stopped_clock();
    test_a_stray_rings_in_doubt();
    for (size_t i = 0; i < sizeof formats / sizeof formats[0]; i++) {
        test_a_steady_error(formats[i], -600);
        test_a_steady_error(formats[i], 240);
        test_a_steady_error(formats[i], 8 * (instant)HOUR);
        test_a_report_that_seems_late(formats[i]);
    }
    return check_done();
}
