/* Tests that the kiosk announces every queue number that the desk calls, and promises no call while
 * the desk is not staffed. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/world.h"
#include "support/check.h"

#define CONTENT "tests/support/station"

static struct world world;

static bool shows(const char *words)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&world.app), &text);
    return strstr(text.data, words) != nullptr;
}

static struct op_id take_number(void)
{
    app_go(&world.app, SCREEN_QUEUES, "");
    world_wait(&world, 1000);
    CHECK(world_tap(&world, "#queue.counter"));
    return world.app.visit.submission.answer.op;
}

static void call_number(struct op_id number)
{
    char hex[2 * OP_ID_SIZE + 1], body[128];
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world.now, .by_staff = true};
    hex_encode(number.bytes, sizeof number.bytes, hex);
    (void)snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"li\"}", hex);
    CHECK_INT(store_submit(world.store, OP_QUEUE_CALL, body, nullptr, &context, nullptr, &verdict),
              OK);
}

static void test_two_calls_arrive_together(void)
{
    struct op_id first = take_number();
    CHECK(shows("下一个就是您") && world_end(&world));
    struct op_id second = take_number();
    CHECK(world_end(&world));
    call_number(first);
    call_number(second);
    world_event(&world, (struct event){.kind = EVENT_DATA});
    CHECK(shows("请 A2 A1 到服务窗口"));
    CHECK(world.heard.len > 0 && str_starts(world.heard.data, "请 A1 到"));
    world_end_speech(&world);
    CHECK(world.heard.len > 0 && str_starts(world.heard.data, "请 A2 到"));
    world_end_speech(&world);
    CHECK_INT(world.heard.len, 0);
}

static void test_a_call_replaces_the_idle_scene(void)
{
    app_wipe(&world.app, SCREEN_ATTRACT, &world.effects);
    world_event(&world, (struct event){.kind = EVENT_DATA});
    CHECK(shows("请 A2 A1 到服务窗口"));
    const struct draw_list *list = app_frame(&world.app);
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        CHECK(cmd->kind != DRAW_PICTURE || str_equal(cmd->picture.drawing, "scenes/logo") ||
              !str_starts(cmd->picture.drawing, "scenes/"));
    }
    CHECK(world_tap(&world, "#attract.start"));
}

static void test_a_number_in_the_break(void)
{
    SCOPED_ARENA arena = {};
    struct slip_data slip;
    world_publish_changed(&world, CONTENT, "station", "demo",
                          "{\"week\":{\"tue\":{\"open\":\"6-22\",\"staffed\":\"15-18\"}}}");
    (void)take_number();
    CHECK(shows("A3") && shows("15:00 起有人") && !shows("下一个就是您"));
    CHECK(submission_slip(&world.app, &arena, &slip) && strstr(slip.warning, "15:00") != nullptr);
}

int main(void)
{
    text_init();
    world_open(&world, CONTENT, &world_measure, 1080, 1920);
    test_two_calls_arrive_together();
    test_a_call_replaces_the_idle_scene();
    test_a_number_in_the_break();
    world_close(&world);
    return check_done();
}
