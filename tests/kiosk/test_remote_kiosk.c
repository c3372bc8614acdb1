/* The kiosk's part of remote help: when it counts as in use, what still works while it is out of
 * service, and the log that it keeps. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/number.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/use.h"
#include "kiosk/recent_log.h"
#include "kiosk/screens/world.h"
#include "support/check.h"

#define LOG_MODULE "test"
#include "base/log.h"

constexpr int MINUTE_MS = 60 * 1000;
constexpr int KEY_GAP_MS = 300;

static struct world *begin(void)
{
    struct world *world = xalloc(sizeof *world);
    world_open(world, "tests/support/station", &world_measure, 1080, 1920);
    world_hire(world, "officer", "Liu", MEMBER_OFFICER);
    return world;
}

static void finish(struct world *world)
{
    world_close(world);
    free(world);
}

static enum remote_use use_of(const struct world *world)
{
    return app_find_use(&world->app, 0, world->mono_ms);
}

static void scan(struct world *world, const char *code)
{
    world_wait(world, 1000);
    world_type(world, code, 1);
    world_type(world, "\n", 1);
    world_wait(world, 1000);
}

static void sign_in(struct world *world)
{
    scan(world, world_badge);
    world_type(world, world_pin, KEY_GAP_MS);
    world_wait(world, 1000);
}

static void test_use(void)
{
    struct world *world = begin();
    CHECK_INT(use_of(world), REMOTE_USE_NONE);
    CHECK_INT(app_find_use(&world->app, world->mono_ms + 1, world->mono_ms), REMOTE_USE_VISIT);
    CHECK(world_tap(world, "#nav.large"));
    CHECK_INT(use_of(world), REMOTE_USE_VISIT);
    CHECK(world_end(world));
    sign_in(world);
    CHECK_INT(use_of(world), REMOTE_USE_STAFF);
    CHECK(world_end(world));
    CHECK(world_tap(world, "#nav.sos") && world_tap(world, "#sos.call"));
    world_wait(world, 20 * (int64_t)MINUTE_MS);
    CHECK_INT(use_of(world), REMOTE_USE_ALARM);
    CHECK(world_escalate(world, "take") && world_escalate(world, "close"));
    world_wait(world, 10 * (int64_t)MINUTE_MS);
    CHECK_INT(use_of(world), REMOTE_USE_NONE);
    finish(world);
}

static void test_help_works_out_of_service(void)
{
    struct world *world = begin();
    struct app *app = &world->app;
    world_event(world,
                (struct event){.kind = EVENT_PAUSE, .pause = &(struct pause){.is_on = true}});
    CHECK(world_tap(world, "#nav.call"));
    CHECK(app->visit.call.has_last);
    CHECK_INT(use_of(world), REMOTE_USE_VISIT);
    CHECK(draw_find_id(app_frame(app), "desk.write") == nullptr);
    scan(world, "YZC-A2D8-5TQD-FJX7-RZY6-W");
    CHECK_STR(app_screen_name(app), "call");
    CHECK(world_tap(world, "#nav.home"));
    CHECK_STR(app_screen_name(app), "enroll");

    CHECK(world_tap(world, "#nav.sos") && world_tap(world, "#sos.call"));
    CHECK(app->model.alert.ringing != nullptr && app->lasting.rings_ms != 0);
    CHECK(world_tap(world, "#nav.back"));
    CHECK_STR(app_screen_name(app), "enroll");
    CHECK(world_tap(world, "#nav.alert"));
    CHECK_STR(app_screen_name(app), "sos");
    sign_in(world);
    CHECK_STR(app_screen_name(app), "desk"); /* Staff can take the alarm on the desk screen. */
    CHECK(world_end(world));
    CHECK(world_escalate(world, "take") && world_escalate(world, "close"));
    sign_in(world);
    CHECK(world_tap(world, "#machine.resume"));
    CHECK_STR(app_screen_name(app), "home");
    finish(world);
}

static void test_recent_log(void)
{
    char dir[FOLDER_SIZE], path[FOLDER_SIZE + 16], ticket[TICKET_SIZE], shown[NUMBER_SHOWN_SIZE];
    SCOPED_BUF text = {};
    folder_make(dir);
    number_make(1, 0x2BCDEF12, ticket);
    number_show(ticket, shown);
    struct recent_log *log = recent_log_start();
    recent_log_use_file(log, dir);
    LOG_WARN("the oldest line");
    for (int i = 0; i < 40; i++) {
        LOG_WARN("%*s", 900 + i, "\xFF");
    }
    LOG_WARN("slip %s: %s, 13800138000, port 9100", ticket, shown);
    LOG_WARN("0.1.0+20261228.155658, +8613800138000, 20261228, 1+65529988.123456");
    recent_log_end(log);

    log = recent_log_start();
    LOG_WARN("the next run");
    recent_log_use_file(log, dir);
    recent_log_read(log, &text);
    recent_log_end(log);
    CHECK(text.len <= REMOTE_LOG_MAX && text.len > REMOTE_LOG_MAX - 1024);
    CHECK(utf8_is_valid(text.data, text.len) && str_starts(text.data, "20"));
    CHECK(strstr(text.data, "the oldest line") == nullptr);
    CHECK(strstr(text.data, "0.1.0+20261228.155658, +*************, ********, 1+********.") !=
          nullptr);
    const char *masked = strstr(text.data, "slip **********: ************, ***********, port 9100");
    CHECK(masked != nullptr && strstr(masked, "the next run\n") != nullptr);
    (void)snprintf(path, sizeof path, "%s/recent.log", dir);
    CHECK(remove(path) == 0 && remove(dir) == 0);
}

int main(void)
{
    text_init();
    test_use();
    test_help_works_out_of_service();
    test_recent_log();
    return check_done();
}
