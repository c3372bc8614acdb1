/* Tests the daily calls to elders, due by 10:00, on days when nobody is at the station. Day 2 of
 * the test is a holiday. */
#include "features/escalation/care_scene.h"

static void test_the_caller_is_reminded(bool is_chosen)
{
    struct scene scene;
    start(&scene);
    const struct clerk *liu = &scene.stage.liu, *head = &scene.stage.head;
    add_elder(&scene, "ring");
    CHECK(says(open_page(&scene, liu, "kinds"), "Who calls on days"));
    if (is_chosen) {
        press(&scene, liu, open_page(&scene, liu, "kinds"), "caller.head");
    }
    CHECK_STR(leap(&scene, 1, 9), "");
    enter(&scene, "call", "phoned");
    CHECK(is_reminded(&scene, head, "care.off_open") == !is_chosen);
    CHECK(is_reminded(&scene, head, "care.off") == is_chosen);
    CHECK(is_reminded(&scene, liu, "care.off") == !is_chosen);
    CHECK(says(follow(&scene, &head->member, open_path(&scene, &head->member, "care/off"), "off.1"),
               "result.unanswered"));
    CHECK_STR(leap(&scene, 2, 6), "");
    CHECK_STR(leap(&scene, 2, 8),
              is_chosen ? "robot bundle, text " HEAD_MOBILE : "robot bundle, text " LIU_MOBILE);
    CHECK_STR(leap(&scene, 2, 9), "");
    CHECK(!stage_has_said(&scene.stage, MARKER));
    CHECK(strstr(leap(&scene, 2, 10), "call ") != nullptr);
    stop(&scene);
}

static void test_a_call_that_is_not_due_needs_no_reminder(void)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "ring");
    enter(&scene, "call", "hospital");
    add_elder(&scene, "ring");
    go_away(&scene, 3);
    CHECK_STR(leap(&scene, 2, 9), "");
    stop(&scene);
}

static void test_calls_that_are_made_ring_nobody(int elders, int days)
{
    struct scene scene;
    start(&scene);
    const char **all = arena_array(&scene.arena, (size_t)elders, sizeof *all);
    for (int i = 0; i < elders; i++) {
        all[i] = add_elder(&scene, "ring");
    }
    for (int day = 1; day <= days; day++) {
        bool is_off = day == 2 || day % 7 == 4 || day % 7 == 5;
        CHECK_STR(leap(&scene, day, 9), is_off ? "robot bundle, text " LIU_MOBILE : "");
        CHECK(!is_off || says(read_reminders(&scene, &scene.stage.liu.member),
                              arena_printf(&scene.arena, "call %d residents", elders)));
        for (int i = 0; i < elders; i++) {
            scene.person = all[i];
            enter(&scene, "call", "phoned");
        }
    }
    stop(&scene);
}

/* The list of elders to call is paged, because one entry of the log of staff's access to personal
 * data names at most 64 people. */
static void test_many_calls_come_in_pages(void)
{
    struct scene scene;
    start(&scene);
    for (int i = 0; i < 65; i++) {
        add_elder(&scene, "ring");
    }
    struct ledger_page first = browse(&scene, &scene.stage.liu, "care/off");
    struct ledger_page last = browse(&scene, &scene.stage.liu, "care/off/65");
    CHECK(ledger_page_part(&first, "call.1") != nullptr &&
          ledger_page_part(&first, "call.65") == nullptr);
    CHECK(ledger_page_part(&last, "call.65") != nullptr);
    stop(&scene);
}

int main(int argc, char **argv)
{
    bool is_month = argc > 1 && str_equal(argv[1], "--month");
    test_the_caller_is_reminded(false);
    test_the_caller_is_reminded(true);
    test_a_call_that_is_not_due_needs_no_reminder();
    test_calls_that_are_made_ring_nobody(is_month ? 200 : 2, is_month ? 31 : 7);
    test_many_calls_come_in_pages();
    return check_done();
}
