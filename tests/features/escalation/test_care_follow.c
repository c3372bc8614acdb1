/* Tests that the manager is told of failed care visits, neglected daily checks and hospital stays,
 * and that none of these causes a phone call. */
#include "features/escalation/care_scene.h"

static void test_a_failed_visit_reaches_the_manager(bool knocks_daily)
{
    struct scene scene;
    const struct clerk *head = &scene.stage.head, *liu = &scene.stage.liu;
    start(&scene);
    add_elder(&scene, "week");
    enter(&scene, "visit", "no_answer");
    CHECK(says(open_page(&scene, liu, "enter"), "139 0000 4321"));
    CHECK(says(open_path(&scene, &liu->member, "care"), "139 0000 4321"));
    CHECK_STR(leap(&scene, 1, 10), "");
    enter(&scene, "visit", knocks_daily ? "no_answer" : "later");
    CHECK_STR(leap(&scene, 1, 23), "");
    CHECK(is_reminded(&scene, liu, "care.failed") && !is_reminded(&scene, head, "care.failed"));
    CHECK_STR(leap(&scene, 2, 0), "");
    CHECK(is_reminded(&scene, head, "care.failed"));
    for (int day = 2; day < 5; day++) {
        CHECK_STR(leap(&scene, day, 9), TOLD);
        if (knocks_daily) {
            enter(&scene, "visit", "no_answer");
        }
        CHECK_STR(leap(&scene, day, 15), "");
        CHECK_INT(stand(&scene).dues[0].day, day_of_instant(TEST_NOW));
    }
    CHECK(stage_has_said(&scene.stage, "Boss：1 位居民上门没见到"));
    enter(&scene, "visit", "phoned");
    CHECK_INT(care_find_last_contact(scene.hub, scene.person), day_of_instant(now(&scene)));
    CHECK_INT(list_concerns(&scene), 0);
    CHECK_STR(leap(&scene, 5, 9), "");
    stop(&scene);
}

static void test_one_press_raises_an_alarm(void)
{
    struct scene scene;
    struct clerk greeter;
    const struct clerk *liu = &scene.stage.liu;
    start(&scene);
    hire(&scene.stage.world, "greeter", MEMBER_GREETER, "demo", &greeter);
    add_elder(&scene, "week");
    enter(&scene, "visit", "no_answer");
    press(&scene, liu, open_page(&scene, liu, "enter"), "care.raise");
    const char *routes = stage_take_routes(&scene.stage);
    CHECK(strstr(routes, "call ") != nullptr && strstr(routes, "alarm.raised") != nullptr);
    struct ledger_page alarm =
        follow(&scene, &liu->member, open_page(&scene, liu, "enter"), "care.raise");
    CHECK(says(alarm, "Resident cannot be reached") && says(alarm, MARKER));
    alarm = open_path(&scene, &greeter.member, alarm.path);
    CHECK(says(alarm, "care.resident") && !says(alarm, MARKER));
    stop(&scene);
}

static void test_all_share_one_message(void)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "blue");
    add_elder(&scene, "week");
    CHECK_STR(leap(&scene, 0, 17), "");
    enter(&scene, "visit", "no_answer");
    CHECK_STR(leap(&scene, 1, 12), "");
    CHECK_INT(list_concerns(&scene), 0);
    CHECK_STR(leap(&scene, 2, 3), "");
    CHECK_INT(list_concerns(&scene), CARE_CONCERN_FAILED | CARE_CONCERN_UNKEPT);
    CHECK_STR(leap(&scene, 2, 11), TOLD);
    CHECK(stage_has_said(&scene.stage, "上门没见到") && stage_has_said(&scene.stage, "一直没人去"));
    CHECK(stage_has_said(&scene.stage, "\"count\":2"));
    /* A failed visit is not forgotten, however old it is. */
    (void)leap(&scene, 2 * CARE_REACH_DAYS, 3);
    CHECK_INT(stand(&scene).failed_on, day_of_instant(TEST_NOW));
    stop(&scene);
}

static void test_a_visit_is_put_off_only_once(void)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "week");
    for (int day = 0; day < 10; day += 3) {
        CHECK_STR(leap(&scene, day, 17), "");
        enter(&scene, "visit", "later");
        CHECK_INT(stand(&scene).dues[0].day, day_of_instant(TEST_NOW) + 3);
    }
    CHECK_STR(leap(&scene, 10, 9), "");
    CHECK_STR(leap(&scene, 11, 9), TOLD);
    stop(&scene);
}

static void test_a_missed_visit_reaches_the_manager(void)
{
    struct scene scene;
    const struct clerk *head = &scene.stage.head, *liu = &scene.stage.liu;
    start(&scene);
    add_elder(&scene, "week");
    CHECK(is_reminded(&scene, liu, "care.today") && !is_reminded(&scene, head, "care.missed"));
    CHECK_STR(leap(&scene, 1, 9), "");
    CHECK(is_reminded(&scene, head, "care.missed") && !is_reminded(&scene, liu, "care.missed"));
    CHECK(says(open_path(&scene, &head->member, "care/day/all"), MARKER));
    CHECK_STR(leap(&scene, 8, 9), TOLD);
    CHECK(is_reminded(&scene, head, "care.unkept") && !is_reminded(&scene, head, "care.missed"));
    stop(&scene);
}

static void test_an_absence_is_no_silence(void)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "week");
    enter(&scene, "visit", "no_answer");
    enter(&scene, "visit", "away");
    enter(&scene, "visit", "no_answer");
    add_elder(&scene, "blue");
    enter(&scene, "visit", "hospital");
    enter(&scene, "visit", "no_answer");
    add_elder(&scene, "week");
    CHECK_STR(leap(&scene, 2, 10), "robot bundle, text " LIU_MOBILE);
    CHECK(stage_has_said(&scene.stage, "要问问回家没有"));
    CHECK_INT(list_concerns(&scene), 0);
    struct ledger_page list = open_path(&scene, &scene.stage.head.member, "response/who");
    CHECK(says(list, "2 more in hospital or away") && says(list, "Recorded as in hospital"));
    CHECK(says(list, "In hospital since 24") && says(list, "Away since 24"));
    CHECK(says(follow(&scene, &scene.stage.head.member, list, "ward.3"), "In hospital since"));
    stop(&scene);
}

static void test_a_return_in_the_register_ends_an_absence(void)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "week");
    for (int hour = 15; hour < 17; hour++) {
        enter(&scene, "visit", "away");
        (void)leap(&scene, 0, hour);
        submit(&scene, OP_RESIDENT_STATE,
               json_pack("{ss ss}", "person", scene.person, "state",
                         hour == 15 ? "in_hospital" : "here"),
               nullptr);
    }
    enter(&scene, "visit", "no_answer");
    CHECK_STR(leap(&scene, 2, 9), TOLD);
    stop(&scene);
}

static void test_the_steward_is_asked_about_a_hospital(bool by_register)
{
    struct scene scene;
    const struct clerk *head = &scene.stage.head, *liu = &scene.stage.liu;
    start(&scene);
    add_elder(&scene, "week");
    if (by_register) {
        submit(&scene, OP_RESIDENT_STATE,
               json_pack("{ss ss}", "person", scene.person, "state", "in_hospital"), nullptr);
    } else {
        enter(&scene, "visit", "hospital");
    }
    CHECK_STR(leap(&scene, 6, 23), "");
    CHECK(!is_reminded(&scene, liu, "care.hospital"));
    CHECK_STR(leap(&scene, 8, 12), "robot bundle, text " LIU_MOBILE);
    CHECK(is_reminded(&scene, liu, "care.hospital") && !is_reminded(&scene, head, "care.hospital"));
    CHECK_STR(leap(&scene, 9, 9), TOLD);
    CHECK(is_reminded(&scene, head, "care.hospital"));
    press(&scene, liu, open_page(&scene, liu, "enter"), "result.hospital");
    CHECK(!is_reminded(&scene, liu, "care.hospital"));
    CHECK_INT(stand(&scene).stay.since, day_of_instant(TEST_NOW));
    /* A phone contact does not end the stay, because it may have reached the elder on the ward. */
    CHECK_STR(leap(&scene, 10, 12), "");
    enter(&scene, "visit", "phoned");
    CHECK(is_reminded(&scene, liu, "care.hospital") && stand(&scene).stay.since != 0);
    CHECK_STR(leap(&scene, 12, 11), "");
    CHECK_STR(leap(&scene, 12, 12), TOLD);
    press(&scene, liu, open_page(&scene, liu, "enter"), "result.home");
    CHECK_INT(world_int(scene.hub, "SELECT count(*) FROM resident WHERE state = 'here'"), 1);
    CHECK_INT(list_concerns(&scene), 0);
    CHECK_INT(stand(&scene).dues[0].day, day_of_instant(now(&scene)) + 1);
    stop(&scene);
}

static void test_a_manager_of_two_stations_finds_the_alert(void)
{
    struct scene scene;
    start(&scene);
    struct member both = scene.stage.head.member, stranger = both;
    both.station[0] = '\0';
    CHECK(str_copy(stranger.station, sizeof stranger.station, "next"));
    add_elder(&scene, "ring");
    enter(&scene, "call", "unanswered");
    struct ledger_page list = follow(&scene, &both, read_reminders(&scene, &both), "care.at.demo");
    CHECK_STR(list.station, "demo");
    struct ledger_page form = follow(&scene, &both, list, "sought.1");
    CHECK(str_equal(form.station, "demo") && says(form, MARKER));
    CHECK(!says(read_reminders(&scene, &stranger), "care."));
    CHECK(!says(open_path(&scene, &stranger, form.path), MARKER));
    list = open_path(&scene, &stranger, "at/demo/care/alerts");
    CHECK(str_equal(list.path, "care/alerts") && !says(list, MARKER));
    stop(&scene);
}

static void test_an_entry_is_taken_back_and_restored(void)
{
    struct scene scene;
    const struct clerk *head = &scene.stage.head;
    start(&scene);
    add_elder(&scene, "week");
    enter(&scene, "visit", "seen");
    (void)leap(&scene, 3, 10);
    press(&scene, head, open_page(&scene, head, "file"), "care.look");
    struct ledger_page question =
        follow(&scene, &head->member, open_page(&scene, head, "file"), "undo.1");
    CHECK(says(question, "Undo this entry?") && says(question, "Liu"));
    press(&scene, head, question, "care.undo");
    CHECK_INT(care_find_last_contact(scene.hub, scene.person), 0);
    (void)leap(&scene, 5, 10);
    press(&scene, head, open_page(&scene, head, "file"), "care.look");
    CHECK(says(open_page(&scene, head, "file"), "Undone by Boss"));
    press(&scene, head, open_page(&scene, head, "file"), "restore.1");
    CHECK_INT(care_find_last_contact(scene.hub, scene.person), day_of_instant(TEST_NOW));
    CHECK_INT(world_int(scene.stage.world.kiosks[0].store,
                        "SELECT count(*) FROM care_entry WHERE undone = ''"),
              1);
    struct ledger_page file = open_page(&scene, head, "file");
    CHECK(says(file, MARKER " words") && !says(file, "Undone"));
    struct ledger_page changes =
        follow(&scene, &head->member, open_page(&scene, head, "history"), "history.changes");
    CHECK(says(changes, "Undid an entry") && says(changes, "Restored an entry"));
    stop(&scene);
}

static void test_new_terms_are_not_shown_as_signed(void)
{
    struct scene scene;
    const struct clerk *head = &scene.stage.head;
    start(&scene);
    add_elder(&scene, "week");
    press(&scene, head, open_page(&scene, head, "agreement"), "care.sign");
    CHECK(!says(open_page(&scene, head, "agreement"), "has changed"));
    submit(&scene, OP_CARE_STEWARD, json_pack("{ss ss}", "person", scene.person, "to", "head"),
           nullptr);
    CHECK(says(open_page(&scene, head, "agreement"), "the key worker was: Liu"));
    press(&scene, head, open_page(&scene, head, "agreement"), "care.sign");
    CHECK(!says(open_page(&scene, head, "agreement"), "has changed"));
    stop(&scene);
}

static void ask_for_transfer(struct scene *scene)
{
    submit(scene, OP_CARE_MOVE,
           json_pack("{ss ss ss ss}", "person", scene->person, "to", "next", "estate", "far",
                     "consent", "self"),
           nullptr);
}

/* Sets the hub's wall clock, but not its monotonic clock, to this day and hour. Returns the
 * channels and recipients of the messages that the hub then sends. */
static const char *set_hub_clock(struct scene *scene, int day, int hour)
{
    scene->stage.world.clock.wall = instant_of_day(day_of_instant(TEST_NOW) + day, hour * HOUR_S);
    stage_clear(&scene->stage);
    stage_pass(&scene->stage, 1);
    return stage_take_routes(&scene->stage);
}

static bool hears(struct scene *scene, int day, const char *words)
{
    (void)set_hub_clock(scene, day, 10);
    return stage_has_said(&scene->stage, words);
}

static void test_a_transfer_outlasts_a_wrong_clock(bool is_asked_ahead)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "week");
    if (!is_asked_ahead) {
        ask_for_transfer(&scene);
    }
    CHECK_INT(hears(&scene, 400, "转档"), !is_asked_ahead);
    if (is_asked_ahead) {
        ask_for_transfer(&scene);
    }
    CHECK_INT(hears(&scene, 1, "转档"), is_asked_ahead);
    CHECK(!hears(&scene, 6, "转档"));
    (void)set_hub_clock(&scene, 8, 3);
    CHECK(hears(&scene, 9, "转档"));
    stop(&scene);
}

static void test_follow_ups_outlast_a_wrong_clock(void)
{
    struct scene scene;
    start(&scene);
    const char *ill = add_elder(&scene, "week"), *silent = add_elder(&scene, "week");
    enter(&scene, "visit", "no_answer");
    CHECK(hears(&scene, 20, "上门没见到"));
    enter(&scene, "visit", "seen");
    scene.person = ill;
    enter(&scene, "visit", "hospital");
    CHECK_STR(set_hub_clock(&scene, 1, 10), "");
    scene.person = silent;
    enter(&scene, "visit", "no_answer");
    CHECK(hears(&scene, 3, "上门没见到"));
    CHECK_INT(list_concerns(&scene), CARE_CONCERN_FAILED);
    CHECK(hears(&scene, 10, "上门没见到"));
    CHECK_INT(list_concerns(&scene), CARE_CONCERN_FAILED | CARE_CONCERN_HOSPITAL);
    /* Day 20 must still get its message, although the hub's clock was wrongly set to that day
     * earlier. */
    add_elder(&scene, "week");
    enter(&scene, "visit", "no_answer");
    CHECK(hears(&scene, 20, "上门没见到"));
    stop(&scene);
}

static void merge(struct scene *scene, const char *duplicate, const char *kept)
{
    submit(scene, OP_RESIDENT,
           json_pack("{ss ss si ss si ss si}", "station", "demo", "estate", "e", "building", 77,
                     "person", kept, "version", 1, "merge", duplicate, "merge_version", 1),
           json_pack("{ss}", "name", MARKER));
    scene->person = kept;
}

static void test_a_merge_keeps_a_failed_visit(void)
{
    struct scene scene;
    start(&scene);
    const char *duplicate = add_elder(&scene, "week");
    enter(&scene, "visit", "no_answer");
    (void)leap(&scene, 1, 10);
    merge(&scene, duplicate, add_elder(&scene, "week"));
    CHECK_STR(leap(&scene, 2, 9), TOLD);
    CHECK_INT(list_concerns(&scene), CARE_CONCERN_FAILED);
    stop(&scene);
}

/* A duplicate record's hospital stay was ended in the register of residents. Merging drops that
 * register entry, which must not bring the stay back. */
static void test_a_merge_brings_back_no_stay(void)
{
    struct scene scene;
    start(&scene);
    const char *kept = add_elder(&scene, "week"), *duplicate = add_elder(&scene, "week");
    (void)leap(&scene, 1, 10);
    enter(&scene, "visit", "hospital");
    (void)leap(&scene, 2, 10);
    submit(&scene, OP_RESIDENT_STATE, json_pack("{ss ss}", "person", duplicate, "state", "here"),
           nullptr);
    merge(&scene, duplicate, kept);
    enter(&scene, "visit", "no_answer");
    CHECK_STR(leap(&scene, 4, 9), TOLD);
    CHECK_INT(list_concerns(&scene), CARE_CONCERN_FAILED);
    stop(&scene);
}

/* A care file whose responsible worker is now at another station counts as having none. No op
 * leaves a file in this state, so the test changes the table itself. */
static void test_a_steward_out_of_post_counts_as_none(void)
{
    struct scene scene;
    start(&scene);
    add_elder(&scene, "week");
    CHECK_INT(list_concerns(&scene), 0);
    db_script(store_db(scene.hub), "UPDATE member SET station = 'next' WHERE id = 'liu'");
    CHECK_INT(list_concerns(&scene), CARE_CONCERN_NO_STEWARD);
    CHECK(is_reminded(&scene, &scene.stage.head, "care.without"));
    CHECK(says(open_path(&scene, &scene.stage.head.member, "care/files/without"), MARKER));
    db_script(store_db(scene.hub), "UPDATE member SET station = 'demo' WHERE id = 'liu'");
    stop(&scene);
}

/* Simulates a month of visits in which one knock in ten is unanswered. Those elders are phoned or
 * seen late on the next day, so the hub must send no message. */
static void test_an_ordinary_month_disturbs_nobody(void)
{
    constexpr int ELDERS = 200;
    constexpr int DAYS = 31;
    struct scene scene;
    const char *elders[ELDERS];
    int missed_on[ELDERS], knocks = 0, failures = 0;
    start(&scene);
    for (int i = 0; i < ELDERS; i++) {
        elders[i] = add_elder(&scene, "week");
        missed_on[i] = -2;
    }
    for (int day = 0; day < DAYS; day++) {
        stage_leap(&scene.stage, day, 11);
        for (int i = day % 7; i < ELDERS; i += 7) {
            scene.person = elders[i];
            missed_on[i] = ++knocks % 10 == 0 ? day : -2;
            enter(&scene, "visit", missed_on[i] == day ? "no_answer" : "seen");
        }
        stage_leap(&scene.stage, day, 19);
        for (int i = 0; i < ELDERS; i++) {
            scene.person = elders[i];
            if (missed_on[i] == day - 1) {
                CHECK(stand(&scene).failed_on != 0);
                enter(&scene, "visit", ++failures % 2 == 0 ? "phoned" : "seen");
            }
        }
        CHECK_INT(list_concerns(&scene), 0);
    }
    CHECK(failures > ELDERS * 4 / 10);
    CHECK_STR(stage_take_routes(&scene.stage), "");
    /* The last day's failed visits get no follow-up and cause a message, which proves that the
     * channels work. */
    CHECK_STR(leap(&scene, DAYS + 1, 9), TOLD);
    stop(&scene);
}

int main(int argc, char **argv)
{
    if (argc > 1 && str_equal(argv[1], "--month")) {
        test_an_ordinary_month_disturbs_nobody();
        return check_done();
    }
    test_a_failed_visit_reaches_the_manager(false);
    test_a_failed_visit_reaches_the_manager(true);
    test_one_press_raises_an_alarm();
    test_all_share_one_message();
    test_a_visit_is_put_off_only_once();
    test_a_missed_visit_reaches_the_manager();
    test_an_absence_is_no_silence();
    test_a_return_in_the_register_ends_an_absence();
    test_the_steward_is_asked_about_a_hospital(false);
    test_the_steward_is_asked_about_a_hospital(true);
    test_a_manager_of_two_stations_finds_the_alert();
    test_an_entry_is_taken_back_and_restored();
    test_new_terms_are_not_shown_as_signed();
    test_a_transfer_outlasts_a_wrong_clock(false);
    test_a_transfer_outlasts_a_wrong_clock(true);
    test_follow_ups_outlast_a_wrong_clock();
    test_a_merge_keeps_a_failed_visit();
    test_a_merge_brings_back_no_stay();
    test_a_steward_out_of_post_counts_as_none();
    return check_done();
}
