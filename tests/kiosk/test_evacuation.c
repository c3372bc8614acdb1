/* Only a fire alarm inside the station makes the kiosk tell people to leave, until it is closed. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/kiosk.h"
#include "features/emergency/alarm_current.h"
#include "features/sensors/device.h"
#include "kiosk/app/screen.h"
#include "kiosk/layout/canvas.h"
#include "kiosk/screens/world.h"

static const char content_dir[] = "tests/support/station";
static const char detector[] =
    "{\"id\":\"detector\",\"name\":\"Detector\",\"events\":["
    "{\"id\":\"smoke\",\"name\":\"Smoke\",\"field\":\"s\",\"means\":\"alarm\"},"
    "{\"id\":\"pressed\",\"name\":\"Button\",\"field\":\"b\",\"means\":\"alarm\"}]}";

static struct op_id submit(struct world *world, enum op_kind kind, const char *body)
{
    struct apply_context context = {.arrived_at = world->now, .by_staff = true};
    struct op_id op = {};
    struct verdict verdict = {};
    CHECK_INT(store_submit(world->store, kind, body, nullptr, &context, &op, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    world_event(world, (struct event){.kind = EVENT_DATA});
    return op;
}

static const char *whistle(struct world *world, const char *what, const char *where,
                           struct arena *arena)
{
    const char *body = arena_printf(
        arena,
        "{\"by\":\"officer\",\"station\":\"demo\",\"kind\":\"detector\",\"minutes\":10,"
        "\"what_zh\":\"%s\",\"where_zh\":\"%s\"}",
        what, where);
    struct op_id op = submit(world, OP_WHISTLE, body);
    char *id = arena_alloc(arena, ALARM_ID_SIZE);
    hex_encode(op.bytes, sizeof op.bytes, id);
    return id;
}

/* Raises the alarm of a sensor in that housing estate, or in the station if `estate` is "". Returns
 * the alarm's id. */
static const char *set_off(struct world *world, const char *event, const char *estate,
                           struct arena *arena)
{
    struct sensor_device device = {.station = "demo", .building = 1};
    CHECK(str_copy(device.estate, sizeof device.estate, estate));
    return whistle(world, event,
                   sensor_device_place(world->app.setup.catalogue, &device, LANG_ZH, arena), arena);
}

static void close_alarm(struct world *world, const char *id, struct arena *arena)
{
    (void)submit(
        world, OP_ALARM_CLOSE,
        arena_printf(arena, "{\"op\":\"%s\",\"by\":\"officer\",\"result\":\"false\"}", id));
}

static bool shows_words(struct world *world, const char *words)
{
    const struct draw_list *list = app_frame(&world->app);
    const struct draw_cmd *cmd = nullptr;
    while ((cmd = draw_next_node(list, cmd)) != nullptr) {
        if (str_equal(cmd->node.name, words)) {
            return true;
        }
    }
    return false;
}

static bool shows(struct world *world, enum msg msg)
{
    return shows_words(world, text_get(LANG_ZH, msg));
}

static bool says_to_leave(const struct world *world)
{
    return world->heard.len > 0 &&
           strstr(world->heard.data, text_get(LANG_ZH, MSG_DANGER_LEAVE)) != nullptr;
}

static void test_other_alarms_only_ring(struct world *world, struct arena *arena)
{
    const struct catalogue *catalogue = world->app.setup.catalogue;
    const struct station *station = catalogue_find_station(catalogue, "demo");
    const char *own = arena_printf(arena, "%s\n%s", station->area.zh, station->address.zh);
    struct alarm smoke;

    /* The screen shows the address that a visitor should give when phoning for help. That is the
     * station's address only if the alarm is in the station. */
    const char *id = set_off(world, "Button", "", arena);
    CHECK(world_tap(world, "#nav.alert"));
    CHECK(shows_words(world, own));
    close_alarm(world, id, arena);
    id = whistle(world, "Fall", text_get(LANG_ZH, MSG_ALARM_HERE), arena);
    CHECK(shows_words(world, own));
    close_alarm(world, id, arena);
    id = set_off(world, "Smoke", catalogue->estates[0].id, arena);
    CHECK(alarm_find(world->store, id, &smoke));
    CHECK(
        shows_words(world, arena_printf(arena, "%s\n%s", station->area.zh, smoke.where[LANG_ZH])));
    CHECK(!shows_words(world, own));
    CHECK(world_tap(world, "#nav.back"));

    (void)set_off(world, "Button", "", arena);
    CHECK(shows(world, MSG_ALARM_BAR));
    CHECK(!shows(world, MSG_DANGER_LEAVE) && !says_to_leave(world));
}

static void test_smoke_inside(struct world *world, struct arena *arena)
{
    CHECK(world_tap(world, "#menu.report"));
    const char *before = app_screen_name(&world->app);
    const char *id = set_off(world, "Smoke", "", arena);
    CHECK_STR(app_screen_name(&world->app), "response");
    CHECK(shows(world, MSG_DANGER_LEAVE) && says_to_leave(world));
    CHECK(world_tap(world, "#nav.sos"));
    CHECK(shows(world, MSG_DANGER_LEAVE));
    CHECK(world_tap(world, "#nav.back"));
    CHECK(world_tap(world, "#nav.back"));
    CHECK_STR(app_screen_name(&world->app), before);
    CHECK(shows(world, MSG_DANGER_LEAVE));
    /* An unknown badge gives the message bar something else to show, which must not displace the
     * warning to leave. */
    world->app.visit.badge = BADGE_UNKNOWN;
    world->app.is_stale = true;
    CHECK(shows(world, MSG_HELP_UNKNOWN) && shows(world, MSG_DANGER_LEAVE));

    (void)submit(world, OP_ALARM_TAKE,
                 arena_printf(arena, "{\"op\":\"%s\",\"by\":\"officer\"}", id));
    world_end_speech(world);
    CHECK(world_end(world));
    world_wait(world, 61000);
    CHECK_STR(app_screen_name(&world->app), "attract");
    CHECK(shows(world, MSG_DANGER_LEAVE) && says_to_leave(world));

    close_alarm(world, id, arena);
    CHECK(shows(world, MSG_ALARM_BAR) && !shows(world, MSG_DANGER_LEAVE));
}

static void test_staff_are_told_at_once(struct world *world, struct arena *arena)
{
    world_type(world, world_badge, 5);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = '\n'});
    world_type(world, world_pin, 200);
    world_wait(world, 1000);
    CHECK_STR(app_screen_name(&world->app), "desk");
    const char *id = set_off(world, "Smoke", "", arena);
    world_wait(world, 200);
    CHECK(shows(world, MSG_DANGER_LEAVE));
    CHECK(world_tap(world, "#alarm.1"));
    CHECK(shows(world, MSG_DANGER_LEAVE));
    close_alarm(world, id, arena);
    CHECK(world_end(world));
    world_end_speech(world);
    buf_fini(&world->heard);
}

static void test_the_question_about_a_form_says_to_leave(struct world *world, struct arena *arena)
{
    const struct station *station = catalogue_find_station(world->app.setup.catalogue, "demo");
    app_home(&world->app);
    app_go(&world->app, SCREEN_FORM, "message");
    CHECK(world_tap(world, "#field.words.deaf"));
    const char *id = set_off(world, "Smoke", "", arena);
    CHECK(world_tap(world, "#nav.end"));
    CHECK(shows(world, MSG_SCAN_LEAVE_TITLE) && shows(world, MSG_DANGER_LEAVE));
    CHECK(world_tap(world, text_get(LANG_ZH, MSG_NAV_BACK)));

    app_go(&world->app, SCREEN_SOS, "");
    CHECK(world_tap(world, "#sos.call") && world_tap(world, "#nav.end"));
    CHECK(shows(world, MSG_SCAN_LEAVE_TITLE));
    const char *numbers = text_fmt(arena, LANG_ZH, MSG_SOS_BAR, desk_phone(&world->app).number);
    CHECK(shows_words(world, arena_printf(arena, "%s\n%s\n%s", text_get(LANG_ZH, MSG_DANGER_LEAVE),
                                          numbers, station->address.zh)));
    close_alarm(world, world->app.visit.sos.id, arena);
    close_alarm(world, id, arena);
    CHECK(world_tap(world, "#idle.end"));
}

static void test_a_forgotten_alarm(struct world *world, struct arena *arena)
{
    (void)set_off(world, "Smoke", "", arena);
    CHECK(shows(world, MSG_DANGER_LEAVE));
    world->now += DAY_S;
    world_wait(world, 61000);
    CHECK(shows(world, MSG_ALARM_BAR) && !shows(world, MSG_DANGER_LEAVE));
}

/* Of the alarms that staff have left open, only the newest are loaded, because every screen loads
 * them. */
static void test_many_forgotten_alarms(struct world *world, struct arena *arena)
{
    const char *newest = nullptr;
    for (int i = 0; i < 3; i++) {
        world->now += MINUTE_S;
        newest = set_off(world, "Button", "", arena);
    }
    CHECK_INT((int64_t)alarm_list_current(world->reader, "demo", world->now, arena).n, 3);
    world->now += DAY_S;
    world_wait(world, 61000);
    CHECK_INT((int64_t)alarm_list_current(world->reader, "demo", world->now, arena).n, 1);
    const struct alarm *ringing = world->app.model.alert.ringing;
    CHECK_STR(ringing != nullptr ? ringing->id : "", newest);
}

static void test_a_short_response_fills_a_tall_screen(struct world *world)
{
    world_open(world, "kiosk-config", &world_measure, 1080, 1920);
    (void)submit(world, OP_RESPOND,
                 "{\"by\":\"officer\",\"station\":\"demo\",\"ref\":\"\",\"word\":\"cold-snap\"}");
    world_wait(world, 1000L * 10 * MINUTE_S);
    const struct draw_list *list = app_frame(&world->app);
    int bottom = 0;
    for (const struct draw_cmd *cmd = draw_next_node(list, nullptr); cmd != nullptr;
         cmd = draw_next_node(list, cmd)) {
        if (strstr(cmd->node.name, text_get(LANG_ZH, MSG_CARE_RESPONSE_DANGER)) != nullptr) {
            bottom = cmd->box.y + cmd->box.h;
        }
    }
    CHECK(bottom > 1920 * 2 / 3);
    world_close(world);
}

int main(void)
{
    SCOPED_FREE struct world *world = xalloc(sizeof *world);
    SCOPED_ARENA arena = {};
    text_init();
    world_open(world, content_dir, &world_measure, 1080, 1920);
    world_hire(world, "officer", "Liu", MEMBER_OFFICER);
    world_publish_changed(world, content_dir, "sensor", "detector", detector);
    test_staff_are_told_at_once(world, &arena);
    test_other_alarms_only_ring(world, &arena);
    test_smoke_inside(world, &arena);
    test_the_question_about_a_form_says_to_leave(world, &arena);
    test_a_forgotten_alarm(world, &arena);
    test_many_forgotten_alarms(world, &arena);
    world_close(world);
    test_a_short_response_fills_a_tall_screen(world);
    return check_done();
}
