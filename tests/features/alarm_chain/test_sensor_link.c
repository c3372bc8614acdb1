/* Tests the part of the alarm check (the alarm chain) that says whether the sensors would raise an
 * alarm. */
#include <string.h>

#include "base/str.h"
#include "features/alarm_chain/chain.h"
#include "features/emergency/alarm.h"
#include "features/emergency/open_alarms.h"
#include "features/sensors/stage.h"
#include "support/check.h"

static struct chain_link judge(struct stage *stage)
{
    struct chain_question question = {stage->hub, &stage->arena, store_catalogue(stage->hub),
                                      "demo",     LANG_EN,       stage->world.clock.wall};
    return alarm_chain_judge(&question).links[CHAIN_SENSORS];
}

int main(void)
{
    struct stage stage;
    start(&stage);
    CHECK_INT(judge(&stage).state, CHAIN_UNTRIED);
    CHECK(push(&stage, "\"other\":1", 0));
    CHECK_INT(judge(&stage).state, CHAIN_GOOD);

    pass(&stage, 4 * (instant)DAY_S);
    struct chain_link link = judge(&stage);
    CHECK_INT(link.state, CHAIN_BROKEN);
    CHECK_STR(link.ref, select_text(&stage, "SELECT id FROM sensor_device"));
    CHECK(strstr(link.finding, "Secret") == nullptr && strstr(link.finding, "9Z9") == nullptr);
    CHECK(push(&stage, "\"other\":2", 0));
    CHECK_INT(judge(&stage).state, CHAIN_GOOD);

    /* The hub was off for four days, so it is unknown whether the sensor still reports. */
    leap(&stage, 4 * (instant)DAY_S);
    CHECK_INT(judge(&stage).state, CHAIN_UNTRIED);

    /* A device that is not attached to a resident still counts as a sensor, but its alarm has no
     * home address until it is attached. */
    const char *id = select_text(&stage, "SELECT id FROM sensor_device");
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_DETACH,
                  arena_printf(&stage.arena, ",\"op\":\"%s\"", id)),
              REASON_NONE);
    CHECK_INT(judge(&stage).state, CHAIN_UNUSED);
    CHECK(!push(&stage, "\"smoke\":1", 0));
    CHECK_INT(judge(&stage).state, CHAIN_WEAK);
    struct alarm alarm = {};
    CHECK_INT(open_alarms_copy(stage.hub, "demo", &alarm, 1), 1);
    CHECK(!alarm_has_place(&alarm, store_catalogue(stage.hub)));
    const char *page = select_text(&stage, "SELECT 'alarm/one/' || id FROM alarm");
    CHECK(!shows(&stage, &stage.greeter, page, "9Z9"));
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_ATTACH, DEVICE), REASON_NONE);
    CHECK(shows(&stage, &stage.greeter, page, "9Z9"));
    CHECK(shows(&stage, &stage.greeter, page, "unknown when the alarm began"));
    CHECK(str_starts(alarm.where[LANG_ZH], "报警时"));
    const struct alarm older = {.where = {[LANG_ZH] = "位置不明，设备还没绑定（aep）"}};
    CHECK(!alarm_has_place(&older, store_catalogue(stage.hub)));

    CHECK_INT(sensor_source_revoke(stage.hub, "aep"), OK);
    CHECK_INT(judge(&stage).state, CHAIN_BROKEN);
    stop(&stage);
    return check_done();
}
