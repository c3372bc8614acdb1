/* Tests parsing the messages that the sensor platforms push. */
#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "features/sensors/push.h"
#include "support/check.h"

/* Tests the three kinds of message in OneNET's 消息源格式 (message source format), pushed at the
 * Unix time 1800000000. */
static void test_onenet(void)
{
    static const struct {
        const char *kind, *data;
        bool is_smoke, is_offline;
        instant at;
    } cases[] = {
        {"notify", "{\"id\":\"1\",\"params\":{\"smoke\":{\"time\":1799999000000,\"value\":1}}}",
         true, false, 1799999000},
        {"notify",
         "{\"params\":{\"fire\":{\"eventType\":\"alert\",\"time\":1799999000000,\"value\":{\"smoke\":1}}}}",
         true, false, 1799999000},
        {"lifeCycle", "{\"status\":\"offline\",\"time\":1799999000000}", false, true, 1799999000},
        {"notify",
         "{\"params\":{\"iccid\":89860012345678901234,\"model\":\"S1\\u0000\","
         "\"smoke\":{\"time\":1799999001000,\"value\":1}}}",
         true, false, 1799999001},
        /* The device's clock was never set, so the time of the push is used. */
        {"notify", "{\"params\":{\"smoke\":{\"time\":946684800000,\"value\":1}}}", true, false,
         1800000000},
    };
    const struct sensor_event smoke = {.field = "smoke", .is = "1"};
    SCOPED_ARENA arena = {};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct sensor_push parsed;
        SCOPED_BUF body = {};
        buf_puts(&body, "{\"time\":1800000000000,\"msg\":");
        buf_put_json(
            &body,
            arena_printf(
                &arena, "{\"deviceId\":7,\"deviceName\":\"d1\",\"messageType\":\"%s\",\"data\":%s}",
                cases[i].kind, cases[i].data));
        buf_putc(&body, '}');
        CHECK(sensor_push_parse(SENSOR_ONENET, body.data, body.len, &arena, &parsed) == nullptr);
        CHECK(str_equal(parsed.device, "d1") && parsed.is_offline == cases[i].is_offline);
        CHECK(sensor_push_matches(&parsed, &smoke) == cases[i].is_smoke);
        CHECK_INT(parsed.at, cases[i].at);
    }
}

static void test_odd_values_do_not_hide_an_alarm(void)
{
    static const char body[] =
        "{\"deviceId\":861234567890123,\"timestamp\":1799999001234,\"payload\":"
        "{\"iccid\":89860012345678901234,\"state\":\"fire\\u0000\\u0000\"}}";
    const struct sensor_event fire = {.field = "state", .is = "fire"};
    SCOPED_ARENA arena = {};
    struct sensor_push parsed;
    CHECK(sensor_push_parse(SENSOR_AEP, body, sizeof body - 1, &arena, &parsed) == nullptr);
    CHECK_STR(parsed.device, "861234567890123");
    CHECK_INT(parsed.at, 1799999001);
    CHECK(sensor_push_matches(&parsed, &fire));
}

int main(void)
{
    test_onenet();
    test_odd_values_do_not_hide_an_alarm();
    return check_done();
}
