/* Tests elders' absences and hospital stays in combination with daily checks, records that are
 * entered late, and several responsible workers. */
#include "features/care/round.h"
#include "features/escalation/care_alert.h"
#include "features/escalation/care_scene.h"

static void tell_register(struct scene *scene, const char *state)
{
    submit(scene, OP_RESIDENT_STATE, json_pack("{ss ss}", "person", scene->person, "state", state),
           nullptr);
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

/* The daily calls are due by 10:00. On day 3 staff learn that the elder came home on day 1. */
static void test_a_late_return_makes_todays_call_due(const char *left, const char *button, int hour)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "ring");
    if (str_equal(left, "away")) {
        go_away(&scene, 5);
    } else if (str_equal(left, "hospital")) {
        enter(&scene, "visit", "hospital");
    } else {
        tell_register(&scene, left);
    }
    (void)leap(&scene, 3, hour);
    enter_late(&scene, 2, button);
    struct care_standing standing = stand(&scene);
    CHECK_INT(standing.place, CARE_AT_HOME);
    CHECK_INT(standing.alert, CARE_CALM);
    CHECK(standing.dues[0].day <= day_of_instant(now(&scene)));
    CHECK(says(browse(&scene, &scene.stage.liu, "care/day/mine"), "call.1.phoned"));
    int rings_on = hour < 10 ? 3 : 4;
    CHECK(strstr(leap(&scene, rings_on, 9), "care.raised") == nullptr);
    CHECK(strstr(leap(&scene, rings_on, 11), "care.raised") != nullptr);
    stop(&scene);
}

/* The elder's daily calls resumed on day 3, so staff knew of the call that they then missed.
 * Recording an earlier return afterwards must not end the alert about it. */
static void test_a_late_return_ends_no_alert_of_a_call_that_was_listed(void)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "ring");
    go_away(&scene, 2);
    (void)leap(&scene, 3, 11);
    CHECK_INT(stand(&scene).alert, CARE_NOT_CALLED);
    enter_late(&scene, 2, "result.seen");
    CHECK_INT(stand(&scene).alert, CARE_NOT_CALLED);
    stop(&scene);
}

/* Counts the page's rows about the resident. Checks that a page with such rows says `where` the
 * resident is, and that it never says "No answer" or "Not in". */
static int count_rows(struct ledger_page page, const char *where)
{
    int n = 0;
    for (size_t i = 0; i < page.outline.n; i++) {
        const struct outline_part *part = &page.outline.parts[i];
        n += part->kind == OUTLINE_ROW && part->is_personal;
    }
    CHECK(n == 0 || says(page, where));
    CHECK(!says(page, "No answer") && !says(page, "Not in"));
    return n;
}

enum word { BY_CALL, BY_VISIT, OF_YESTERDAY, BY_REGISTER, AS_AWAY, WORDS };

/* Today the elder has not answered the daily call, and perhaps not the door either. Staff then
 * learn that she is away or in hospital, and the care lists must say so once. */
static void test_the_lists_say_once_where_she_is(enum word word, bool has_knocked)
{
    struct scene scene;
    const struct clerk *liu = &scene.stage.liu;
    const char *where = word == AS_AWAY ? "Away" : "In hospital";
    start(&scene);
    add_elder(&scene, "ring");
    submit(&scene, OP_CARE_BEGIN, json_pack("{ss ss}", "person", scene.person, "care", "week"),
           nullptr);
    (void)leap(&scene, 1, 9);
    enter(&scene, "call", "unanswered");
    if (has_knocked) {
        enter(&scene, "visit", "no_answer");
    }
    stage_pass(&scene.stage, MINUTE_S);
    if (word == BY_REGISTER) {
        tell_register(&scene, "in_hospital");
    } else if (word == AS_AWAY) {
        go_away(&scene, 3);
    } else if (word == BY_CALL) {
        enter(&scene, "call", "hospital");
    } else {
        enter_late(&scene, word == OF_YESTERDAY, "result.hospital");
    }
    CHECK_INT(stand(&scene).alert, CARE_CALM);
    CHECK_INT(count_rows(browse(&scene, liu, "care/day/mine"), where), 1);
    CHECK_INT(count_rows(open_path(&scene, &liu->member, "care/day/mine/call"), where), 1);
    CHECK_INT(count_rows(open_path(&scene, &liu->member, "care/day/mine/visit"), where), 0);
    struct ledger_asker asker = ask_as(&scene, &liu->member);
    struct access_shown shown = {};
    struct care_round round = care_round_list(&asker, 5, &shown, &scene.arena);
    CHECK_INT((int)round.n, 1);
    CHECK_STR(round.n > 0 ? round.stops[0].what : "", where);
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
           nullptr);
    CHECK(says(open_page(&scene, liu, "file"), "nobody is reminded"));
    stop(&scene);
}

static void test_every_steward_with_an_alert_is_called(void)
{
    constexpr int STEWARDS = 10;
    struct scene scene;
    struct clerk officer;
    const char **called = nullptr;
    start(&scene);
    for (int i = 0; i < STEWARDS; i++) {
        const char *id = arena_printf(&scene.arena, "officer%d", i);
        hire(&scene.stage.world, id, scene.stage.liu.member.role, "demo", &officer);
        add_elder(&scene, "ring");
        submit(&scene, OP_CARE_STEWARD, json_pack("{ss ss}", "person", scene.person, "to", id),
               nullptr);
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
    for (int hour = 8; hour <= 15; hour += 7) {
        test_a_late_return_makes_todays_call_due("hospital", "result.home", hour);
        test_a_late_return_makes_todays_call_due("hospital", "result.seen", hour);
        test_a_late_return_makes_todays_call_due("in_hospital", "result.phoned", hour);
        test_a_late_return_makes_todays_call_due("away", "result.seen", hour);
    }
    test_a_late_return_ends_no_alert_of_a_call_that_was_listed();
    for (enum word word = 0; word < WORDS; word++) {
        test_the_lists_say_once_where_she_is(word, false);
        test_the_lists_say_once_where_she_is(word, true);
    }
    test_pages_say_what_an_entry_would_end();
    test_every_steward_with_an_alert_is_called();
    return check_done();
}
