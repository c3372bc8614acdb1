/* Absences and stays in hospital beside daily watches, late entries and many stewards. */
#include "features/escalation/care_alert.h"
#include "features/escalation/care_scene.h"

static void tell_register(struct scene *scene, const char *state)
{
    submit(scene, OP_RESIDENT_STATE, json_pack("{ss ss}", "person", scene->person, "state", state),
           NULL);
}

static void test_nothing_is_missed_in_hospital(const char *care, bool by_register)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, care);
    if (by_register) {
        tell_register(&scene, "in_hospital");
    } else {
        enter(&scene, "visit", "hospital");
    }
    CHECK_STR(leap(&scene, 7, 15), "robot bundle, text " LIU_MOBILE);
    CHECK(is_reminded(&scene, &scene.stage.liu, "care.hospital") && !stand(&scene).is_unseen);
    tell_register(&scene, "here");
    CHECK_STR(leap(&scene, 7, 18), "");
    CHECK(stand(&scene).alert == CARE_CALM && !stand(&scene).is_unseen);
    (void)leap(&scene, 8, 17);
    CHECK(stand(&scene).alert == CARE_NOT_CALLED || stand(&scene).is_unseen);
    stop(&scene);
}

static void enter_late(struct scene *scene, int days_ago, const char *button)
{
    const struct clerk *liu = &scene->stage.liu;
    const char *path =
        arena_printf(&scene->arena, "care/enter/%s/visit/%d", scene->person, days_ago);
    stage_pass(&scene->stage, 1);
    press(scene, liu, open_path(scene, &liu->member, path), button);
}

static void test_a_late_entry_does_not_overrule_the_register(void)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "ring");
    (void)leap(&scene, 4, 10);
    enter_late(&scene, 3, "result.hospital");
    CHECK(stand(&scene).stay.since != 0);
    enter_late(&scene, 2, "result.seen");
    CHECK_INT(stand(&scene).stay.since, 0);
    (void)leap(&scene, 4, 11);
    tell_register(&scene, "in_hospital");
    enter_late(&scene, 1, "result.seen");
    CHECK_INT(stand(&scene).stay.since, day_of_instant(now(&scene)));
    (void)leap(&scene, 6, 10);
    tell_register(&scene, "here");
    enter_late(&scene, 1, "result.hospital");
    CHECK_INT(stand(&scene).stay.since, 0);
    CHECK_INT(stand(&scene).dues[0].day, day_of_instant(now(&scene)) + 1);
    CHECK_INT(world_int(scene.hub, "SELECT count(*) FROM care_entry"), 4);
    stop(&scene);
}

static void test_pages_say_what_an_entry_would_end(void)
{
    struct scene scene;
    const struct clerk *liu = &scene.stage.liu;
    start(&scene);
    const char *moving = arena_printf(&scene.arena, "moves/out/%s", add_elder(&scene, "week"));
    enter(&scene, "visit", "no_answer");
    CHECK(says(open_path(&scene, &liu->member, moving), "no contact since"));
    CHECK(!says(open_page(&scene, liu, "enter"), "alarm is still open"));
    press(&scene, liu, open_page(&scene, liu, "enter"), "care.raise");
    CHECK(says(open_page(&scene, liu, "enter"), "alarm is still open"));
    enter(&scene, "visit", "away");
    CHECK(says(open_page(&scene, liu, "enter"), "Phoned, back home"));
    submit(&scene, OP_CARE_STOP, json_pack("{ss ss}", "person", scene.person, "care", "week"),
           NULL);
    CHECK(says(open_page(&scene, liu, "file"), "nobody is reminded"));
    stop(&scene);
}

static void test_every_steward_with_an_alert_is_called(void)
{
    enum { STEWARDS = 10 };
    struct scene scene;
    struct clerk officer;
    const char **called = NULL;
    start(&scene);
    for (int i = 0; i < STEWARDS; i++) {
        const char *id = arena_printf(&scene.arena, "officer%d", i);
        hire(&scene.stage.world, id, scene.stage.liu.member.role, "demo", &officer);
        add_elder(&scene, "ring");
        submit(&scene, OP_CARE_STEWARD, json_pack("{ss ss}", "person", scene.person, "to", id),
               NULL);
    }
    (void)leap(&scene, 1, 17);
    CHECK_INT((int)care_alert_list_stewards(scene.hub, "demo", &scene.arena, &called), STEWARDS);
    stop(&scene);
}

int main(void)
{
    test_nothing_is_missed_in_hospital("ring", false);
    test_nothing_is_missed_in_hospital("ring", true);
    test_nothing_is_missed_in_hospital("blue", false);
    test_a_late_entry_does_not_overrule_the_register();
    test_pages_say_what_an_entry_would_end();
    test_every_steward_with_an_alert_is_called();
    return check_done();
}
