/* Tests the escalation of alarms when the hub's clock jumps. */
#include "features/escalation/stage.h"
#include "support/check.h"

static void start_with_sos(struct stage *stage, bool is_unreachable)
{
    char id[ALARM_ID_SIZE];
    stage_start(stage, ",'mute':['kiosk']");
    stage_leap(stage, 0, 21);
    stage_add_channel(stage, "robot", MESSAGING_WECOM, "demo");
    stage_pass(stage, 40 * MINUTE_S);
    stage->failing = is_unreachable ? "" : nullptr;
    stage->is_unreachable = is_unreachable;
    stage_make(stage, nullptr, OP_SOS, "{}", id);
    stage_sync(stage);
    stage->failing = nullptr;
    stage_clear(stage);
}

static void test_it_is_set_back(int seconds)
{
    struct stage stage;
    start_with_sos(&stage, false);
    stage.world.clock.wall -= seconds;
    stage_pass(&stage, MINUTE_S);
    CHECK_STR(stage_take_routes(&stage), "robot alarm.escalated");
    stage_stop(&stage);
}

static void test_it_was_so_far_behind_that_nothing_could_be_sent(void)
{
    struct stage stage;
    start_with_sos(&stage, true);
    stage.world.clock.wall += 3 * (instant)DAY_S;
    stage_pass(&stage, 1);
    CHECK_STR(stage_take_routes(&stage), "robot alarm.escalated, robot alarm.reminder");
    stage_pass(&stage, 10 * MINUTE_S);
    CHECK_STR(stage_take_routes(&stage), "");
    stage_stop(&stage);
}

static void test_it_leaps_ahead_and_comes_back(void)
{
    struct stage stage;
    start_with_sos(&stage, false);
    stage.world.clock.wall += 3 * (instant)DAY_S;
    stage_pass(&stage, 1);
    CHECK_STR(stage_take_routes(&stage), "robot alarm.reminder");
    stage.world.clock.wall -= 3 * (instant)DAY_S;
    stage_pass(&stage, MINUTE_S);
    CHECK_STR(stage_take_routes(&stage), "robot alarm.escalated");
    stage_stop(&stage);
}

int main(void)
{
    test_it_is_set_back(2 * HOUR_S);
    test_it_is_set_back(30 * MINUTE_S);
    test_it_was_so_far_behind_that_nothing_could_be_sent();
    test_it_leaps_ahead_and_comes_back();
    return check_done();
}
