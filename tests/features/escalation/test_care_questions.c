/* Tests news of an elder's whereabouts that arrives late or needs confirming, absences that are
 * announced in advance, and which staff member must follow up. */
#include "features/care/round.h"
#include "features/care/task.h"
#include "features/escalation/care_scene.h"
#include "features/sensors/receive.h"
#include "features/sensors/source.h"
#include "support/steps.h"

#define TEXT(...) arena_printf(&scene->arena, __VA_ARGS__)
#define LIU (&scene->stage.liu)
#define ASKED "robot bundle, text " LIU_MOBILE

static struct ledger_asker ask_offline(struct scene *scene, const struct clerk *by)
{
    return (struct ledger_asker){scene->stage.world.kiosks[0].store, nullptr, &by->member,
                                 now(scene), LANG_EN};
}

/* Builds the elder's care page at the kiosk and presses its button `id`. The resulting op is not
 * sent to the hub yet. */
static void press_offline(struct scene *scene, const char *rest, const char *const *steps,
                          const char *id)
{
    char op[ALARM_ID_SIZE];
    scene->stage.world.clock.wall++;
    struct ledger_asker asker = ask_offline(scene, LIU);
    struct ledger_page page =
        steps_walk(&asker, TEXT("care/enter/%s%s", scene->person, rest), steps, &scene->arena);
    const struct outline_part *part = ledger_page_part(&page, id);
    const struct ledger_deed *deed = part != nullptr ? part->deed : nullptr;
    CHECK(deed != nullptr);
    if (deed != nullptr) {
        stage_make(&scene->stage, LIU, deed->kind, deed->body, op);
    }
}

/* Moves the clock to this day and hour, without letting the kiosk sync. */
static void skip_to(struct scene *scene, int day, int hour)
{
    instant at = instant_of_day(day_of_instant(TEST_NOW) + day, hour * HOUR_S);
    scene->stage.world.clock.mono_ms += (at - now(scene)) * 1000;
    scene->stage.world.clock.wall = at;
}

static void expect_place(struct scene *scene, enum care_place place)
{
    struct care_file file;
    struct care_standing standing;
    struct store *kiosk = scene->stage.world.kiosks[0].store;
    world_settle(&scene->stage.world);
    CHECK_INT(stand(scene).place, place);
    CHECK(care_file_find(kiosk, scene->person, &file));
    care_stand(kiosk, &file, now(scene), &standing);
    CHECK_INT(standing.place, place);
    CHECK_INT(file.person.state, place == CARE_IN_HOSPITAL ? PERSON_IN_HOSPITAL : PERSON_HERE);
}

static void test_an_unconfirmed_stay_rings_on_its_eighth_day(struct scene *scene)
{
    click(scene, LIU, "care/enter", "result.hospital");
    CHECK_STR(leap(scene, 7, 8), "");
    CHECK_STR(leap(scene, 7, 9), ASKED);
    struct ledger_page day = browse(scene, LIU, "care/week");
    CHECK(ledger_page_part(&day, "care.week") != nullptr &&
          ledger_page_part(&day, "call.1") == nullptr);
    press(scene, LIU, open_path(scene, &LIU->member, TEXT("care/enter/%s/call", scene->person)),
          "result.unanswered");
    CHECK_STR(leap(scene, 7, 15), "");
    CHECK(strstr(leap(scene, 7, 16), "call " LIU_MOBILE) != nullptr);
    struct ledger_page page = open_page(scene, LIU, "enter");
    CHECK(says(page, "Whereabouts not confirmed") && says(page, "In hospital since"));
    click(scene, LIU, "care/enter", "result.hospital");
    CHECK_INT(stand(scene).alert, CARE_CALM);
    CHECK_INT(stand(scene).stay.since, day_of_instant(TEST_NOW));
}

static void test_an_earlier_releases_entries_keep_their_meaning(struct scene *scene)
{
    enter(scene, "visit", "hospital");
    go_away(scene, 2);
    expect_place(scene, CARE_IN_HOSPITAL);
    skip_to(scene, 8, 9);
    enter(scene, "call", "unanswered");
    CHECK_INT(stand(scene).alert, CARE_NO_REPLY);
    enter(scene, "visit", "seen");
    expect_place(scene, CARE_AT_HOME);
}

static void test_a_kiosk_that_has_not_heard_ends_no_absence(struct scene *scene, const char *button)
{
    enum care_place place = str_equal(button, "ward.moved") ? CARE_IS_EVACUATED : CARE_IN_HOSPITAL;
    respond(scene, "cold");
    stage_sync(&scene->stage);
    click(scene, LIU, place == CARE_IS_EVACUATED ? "response/one" : "care/enter", button);
    skip_to(scene, 1, 9);
    press_offline(scene, "", nullptr, "result.seen");
    expect_place(scene, place);
    CHECK(is_reminded(scene, LIU, place == CARE_IS_EVACUATED ? "care.returns" : "care.hospital"));
    CHECK(strstr(leap(scene, 1, 11), "text " LIU_MOBILE) != nullptr &&
          stage_has_said(&scene->stage, "有了消息"));
    /* In case the elder is at home after all, a missed daily call raises the alert as early as it
     * would without the recorded absence. */
    CHECK(strstr(leap(scene, 2, 9), "call ") == nullptr);
    CHECK(strstr(leap(scene, 2, 10), "call ") != nullptr);
    click(scene, LIU, "care/enter", "result.met");
    CHECK(stand(scene).alert == CARE_CALM && stand(scene).doubt_on == 0);
    expect_place(scene, place);
}

static void test_a_stale_kiosk_ends_no_stay(struct scene *scene)
{
    test_a_kiosk_that_has_not_heard_ends_no_absence(scene, "result.hospital");
}

static void test_a_stale_kiosk_ends_no_evacuation(struct scene *scene)
{
    test_a_kiosk_that_has_not_heard_ends_no_absence(scene, "ward.moved");
}

static void test_the_latest_moment_counts(struct scene *scene)
{
    stage_sync(&scene->stage);
    skip_to(scene, 2, 9);
    press_offline(scene, "/visit/0/0/away", STEPS("back.5"), "care.save");
    skip_to(scene, 3, 9);
    struct ledger_page page = browse(scene, LIU, TEXT("care/enter/%s/visit/2", scene->person));
    const struct outline_part *late = ledger_page_part(&page, "result.hospital");
    const struct ledger_deed *deed = late != nullptr ? late->deed : nullptr;
    CHECK(deed != nullptr && submit_as(scene, LIU, OP_CARE_ENTER, deed->body) == REASON_NONE);
    CHECK_INT(stand(scene).place, CARE_IN_HOSPITAL);
    expect_place(scene, CARE_IS_AWAY);
}

static void test_undoing_a_discharge_restores_the_stay(struct scene *scene)
{
    click(scene, LIU, "care/enter", "result.hospital");
    click(scene, LIU, "care/enter", "result.phoned");
    expect_place(scene, CARE_AT_HOME);
    click(scene, LIU, "care/enter", "undo.1");
    expect_place(scene, CARE_IN_HOSPITAL);
    click(scene, LIU, "response/one", "ward.moved");
    expect_place(scene, CARE_IS_EVACUATED);
    click(scene, LIU, "response/one", "ward.unreached");
    expect_place(scene, CARE_IN_HOSPITAL);
}

static void test_a_late_word_of_the_register_does_not_count(struct scene *scene)
{
    char op[ALARM_ID_SIZE];
    (void)leap(scene, 1, 8);
    stage_make(&scene->stage, LIU, OP_RESIDENT_STATE,
               TEXT("{'by':'liu','person':'%s','state':'in_hospital'}", scene->person), op);
    skip_to(scene, 1, 9);
    click(scene, LIU, "response/one", "ward.moved");
    expect_place(scene, CARE_IS_EVACUATED);
}

static void test_a_late_move_ends_no_care(struct scene *scene)
{
    stage_sync(&scene->stage);
    press_offline(scene, "/visit/0/0/moved", nullptr, "move.end");
    skip_to(scene, 1, 9);
    click(scene, LIU, "care/enter", "result.seen");
    expect_place(scene, CARE_AT_HOME);
    CHECK(strstr(leap(scene, 2, 10), "call ") != nullptr);
}

static void test_an_entry_that_waited_on_a_phone_counts_from_then(struct scene *scene)
{
    go_away(scene, 5);
    skip_to(scene, 1, 9);
    struct care_round_entry entry = {scene->person, "",           CARE_BY_VISIT,
                                     CARE_SEEN,     CARE_IS_AWAY, now(scene)};
    skip_to(scene, 1, 11);
    click(scene, LIU, "care/enter", "result.hospital");
    skip_to(scene, 1, 12);
    struct ledger_asker asker = ask_as(scene, &LIU->member);
    const struct ledger_deed *deed = care_round_enter(&asker, &entry, &scene->arena);
    CHECK(deed != nullptr && submit_as(scene, LIU, deed->kind, deed->body) == REASON_NONE);
    expect_place(scene, CARE_IN_HOSPITAL);
}

static void test_kiosks_get_the_true_results(struct scene *scene)
{
#define SENT(condition)                                                                            \
    world_int(scene->hub, "SELECT count(*) FROM feed WHERE tbl = 'care_entry' AND " condition)
    go_away(scene, 5);
    click(scene, LIU, "care/enter", "result.met");
    CHECK_INT(SENT("body ->> 'result' = 'seen' AND body ->> 'says' <> ''"), 1);
    click(scene, LIU, "care/enter", "result.hospital");
    click(scene, LIU, "care/enter", "result.met");
    CHECK_INT(SENT("body ->> 'result' = 'hospital'"), 1);
    CHECK_INT(world_int(scene->hub, "SELECT count(*) FROM report_presence WHERE kind = 'visit'"),
              2);
}

/* Announces that the elder will leave on 27 November, which is day 3, and return on day 9. */
static void announce(struct scene *scene)
{
    stage_sync(&scene->stage);
    press_offline(scene, "/call/0/0/planned", STEPS("1127", "1203"), "care.save");
    for (int day = 1; day <= 2; day++) {
        (void)leap(scene, day, 9);
        expect_place(scene, CARE_AT_HOME);
        CHECK(stand(scene).dues[0].day <= day_of_instant(now(scene)) &&
              !is_reminded(scene, LIU, "care.trips"));
        click(scene, LIU, "care/enter", "result.seen");
    }
    CHECK_STR(leap(scene, 3, 9), ASKED);
    CHECK(is_reminded(scene, LIU, "care.trips"));
    expect_place(scene, CARE_AT_HOME);
}

static void test_an_announced_absence_begins_when_it_is_confirmed(struct scene *scene)
{
    announce(scene);
    press_offline(scene, "", nullptr, "trip.left");
    expect_place(scene, CARE_IS_AWAY);
    CHECK(strstr(leap(scene, 3, 17), "call ") == nullptr && !is_reminded(scene, LIU, "care.trips"));
    CHECK_INT(stand(scene).back_on, day_of_instant(TEST_NOW) + 9);
}

static void test_an_unconfirmed_absence_pauses_nothing(struct scene *scene)
{
    announce(scene);
    CHECK(strstr(leap(scene, 3, 10), "call ") != nullptr);
    CHECK(says(open_page(scene, LIU, "enter"), "which nobody has confirmed"));
    click(scene, LIU, "care/enter", "trip.stays");
    CHECK(stand(scene).alert == CARE_NOT_CALLED && stand(scene).trip.leaves_on == 0);
}

static void test_an_early_return_does_not_announce_the_absence_again(struct scene *scene)
{
    announce(scene);
    click(scene, LIU, "care/enter", "trip.left");
    skip_to(scene, 5, 9);
    click(scene, LIU, "care/enter", "result.seen");
    expect_place(scene, CARE_AT_HOME);
    CHECK_INT(stand(scene).trip.leaves_on, 0);
    CHECK(strstr(leap(scene, 6, 10), "call ") != nullptr);
    struct ledger_page page = open_page(scene, LIU, "enter");
    CHECK(ledger_page_part(&page, "case.take") != nullptr);
    CHECK(ledger_page_part(&page, "trip.left") == nullptr && !says(page, "nobody has confirmed"));
}

static void test_an_earlier_departure_settles_the_announcement(struct scene *scene)
{
    stage_sync(&scene->stage);
    press_offline(scene, "/call/0/0/planned", STEPS("1127", "1203"), "care.save");
    stage_sync(&scene->stage);
    skip_to(scene, 1, 9);
    go_away(scene, 1);
    CHECK_INT(stand(scene).trip.leaves_on, day_of_instant(TEST_NOW) + 3);
    skip_to(scene, 2, 9);
    go_away(scene, 4);
    CHECK_INT(stand(scene).trip.leaves_on, 0);
}

static void test_a_trip_must_begin_before_it_ends(struct scene *scene)
{
    const char *start =
        TEXT("{\"by\":\"liu\",\"person\":\"%s\",\"way\":\"visit\",\"result\":\"later\","
             "\"exact\":\"planned\",\"exact_way\":\"call\",\"day\":%d",
             scene->person, (int)day_of_instant(now(scene)));
    static const int days[][3] = {{3, 2, REASON_BAD_BODY},
                                  {0, 2, REASON_BAD_BODY},
                                  {2, 200, REASON_BAD_BODY},
                                  {2, 2, REASON_NONE}};
    for (size_t i = 0; i < sizeof days / sizeof days[0]; i++) {
        CHECK_INT(submit_as(scene, LIU, OP_CARE_ENTER,
                            TEXT("%s,\"leaves\":%d,\"returns\":%d}", start,
                                 (int)day_of_instant(now(scene)) + days[i][0],
                                 (int)day_of_instant(now(scene)) + days[i][1])),
                  days[i][2]);
    }
}

static void test_an_alarm_says_where_she_is(struct scene *scene)
{
    char secret[SENSOR_SECRET_SIZE];
    struct sensor_push push;
    struct clerk greeter;
    hire(&scene->stage.world, "he", MEMBER_GREETER, "demo", &greeter);
    CHECK_INT(sensor_source_add(
                  scene->hub, &(struct sensor_source){.name = "aep", .format = SENSOR_AEP}, secret),
              OK);
    submit(scene, OP_SENSOR_ATTACH,
           json_pack("{ss ss ss ss ss}", "person", scene->person, "station", "demo", "source",
                     "aep", "code", "d", "type", "s"),
           nullptr);
    respond(scene, "cold");
    click(scene, LIU, "response/one", "ward.moved");
    const char *body = TEXT("{\"deviceId\":\"d\",\"timestamp\":%lld000,\"payload\":{\"sos\":1}}",
                            (long long)now(scene));
    CHECK(sensor_push_parse(SENSOR_AEP, body, strlen(body), &scene->arena, &push) == nullptr);
    CHECK_INT(store_begin(scene->hub), OK);
    CHECK(sensor_receive(scene->hub, "aep", &push, now(scene)));
    CHECK_INT(store_commit(scene->hub), OK);
    stage_pass(&scene->stage, 1);
    CHECK(strstr(stage_take_routes(&scene->stage), "alarm.raised") != nullptr);
    const char *alarm = "";
    struct query *query = db_query(store_db(scene->hub), "SELECT id FROM alarm", "");
    while (query_next(query)) {
        alarm = TEXT("%s", query_text(query, 0));
    }
    const char *path = TEXT("alarm/one/%s", alarm);
    struct ledger_page page = browse(scene, &greeter, path);
    CHECK(says(page, "Elms") && says(page, "Evacuated on") && says(page, "Go there as usual") &&
          page.has_opened);
    go_away(scene, 9);
    page = browse(scene, &greeter, path);
    CHECK(says(page, "Away since") && !says(page, "Dec"));
    CHECK_INT(submit_as(scene, LIU, OP_ALARM_CLOSE,
                        TEXT("{\"by\":\"liu\",\"op\":\"%s\",\"result\":\"settled\"}", alarm)),
              REASON_NONE);
    page = browse(scene, &greeter, path);
    CHECK(says(page, "Button") && !says(page, "Away since"));
}

static void test_the_greeter_on_duty_gets_the_curtains_door(struct scene *scene)
{
    struct clerk on_duty, other;
    hire(&scene->stage.world, "gao", MEMBER_GREETER, "demo", &on_duty);
    hire(&scene->stage.world, "he", MEMBER_GREETER, "demo", &other);
    enter(scene, "visit", "hospital");
    const char *path = TEXT("care/enter/%s/curtain", add_elder(scene, "blue"));
    (void)leap(scene, 1, 9);
    CHECK(!says(browse(scene, &on_duty, "care/alerts"), MARKER));
    (void)leap(scene, 1, 11);
    CHECK(says(read_reminders(scene, &other.member), "For Morning, who is on duty"));
    struct ledger_page page = browse(scene, &on_duty, path);
    CHECK(strstr(page.outline.title, MARKER) != nullptr && !says(page, "139 0000"));
    CHECK(open_path(scene, &on_duty.member, path).has_opened);
    page = browse(scene, &other, path);
    CHECK(ledger_page_part(&page, "result.open") != nullptr && !page.has_opened);
    (void)leap(scene, 1, 13);
    CHECK(says(read_reminders(scene, &other.member), "For the key worker"));
    CHECK(!browse(scene, &on_duty, path).has_opened);
    click(scene, &on_duty, "care/alerts", "sought.2.open");
}

static void test_the_greeter_who_owes_a_curtain_reads_of_an_absence(struct scene *scene)
{
    struct clerk on_duty, other;
    hire(&scene->stage.world, "gao", MEMBER_GREETER, "demo", &on_duty);
    hire(&scene->stage.world, "he", MEMBER_GREETER, "demo", &other);
    enter(scene, "visit", "hospital");
    const char *paths[] = {"care/alerts", TEXT("care/enter/%s/curtain", add_elder(scene, "blue"))};
    stage_sync(&scene->stage);
    press_offline(scene, "/visit/0/0/planned", STEPS("1125", "1203"), "care.save");
    stage_sync(&scene->stage);
    (void)leap(scene, 1, 11);
    for (size_t i = 0; i < 2; i++) {
        CHECK(says(browse(scene, &on_duty, paths[i]), "which nobody has confirmed"));
        CHECK(!says(browse(scene, &on_duty, paths[i]), "Dec"));
        CHECK(!says(browse(scene, &other, paths[i]), "which nobody has confirmed"));
    }
}

/* Tests that a gap between two duties of one member does not pass the daily calls to somebody else.
 * On 28 November Gao is on duty until noon and again from 14:00. On the next day the colleague
 * named He takes over from Gao. */
static void test_a_lunch_break_passes_no_call_on(void)
{
#define DUTY(id, member, starts, ends, day)                                                        \
    ",['duty','" id "',{'id':'" id "','station':'demo','name':'D','member':'" member               \
    "','phone':'" DUTY_LANDLINE "','starts':'" starts "','ends':'" ends "','dates':['" day "']}]"
    struct scene scene;
    struct clerk gao, he;
    struct care_file file;
    start_with(&scene,
               ",['care','c',{'id':'c','station':'demo','erase_days':10,'duty_calls':true,'kinds':["
               "{'id':'ring','name':'C','way':'call','every_days':1,'until':'16:00'}]}]" DUTY(
                   "a", "gao", "08:30", "12:00", "2026-11-28")
                   DUTY("b", "gao", "14:00", "17:30", "2026-11-28")
                       DUTY("c", "gao", "08:30", "12:00", "2026-11-29")
                           DUTY("d", "he", "14:00", "17:30", "2026-11-29"));
    hire(&scene.stage.world, "gao", MEMBER_GREETER, "demo", &gao);
    hire(&scene.stage.world, "he", MEMBER_GREETER, "demo", &he);
    CHECK(care_file_find(scene.hub, add_elder(&scene, "ring"), &file));
    static const struct {
        int day, hour;
        const char *member;
        int due_hour;
        bool is_passed_on;
    } cases[] = {{4, 10, "gao", 16, false},
                 {4, 13, "gao", 16, false},
                 {5, 10, "gao", 12, false},
                 {5, 13, "he", 16, true}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        skip_to(&scene, cases[i].day, cases[i].hour);
        struct care_standing standing = stand(&scene);
        struct care_owed owed =
            care_find_owed_today(scene.hub, &file, &standing, CARE_BY_CALL, now(&scene));
        CHECK_STR(owed.member, cases[i].member);
        CHECK_INT(second_of_instant(owed.due_at), cases[i].due_hour * (int64_t)HOUR_S);
        CHECK_INT(owed.is_passed_on, cases[i].is_passed_on);
    }
    stop(&scene);
}

int main(void)
{
    static void (*const tests[])(struct scene *scene) = {
        test_an_unconfirmed_stay_rings_on_its_eighth_day,
        test_an_earlier_releases_entries_keep_their_meaning,
        test_a_stale_kiosk_ends_no_stay,
        test_a_stale_kiosk_ends_no_evacuation,
        test_the_latest_moment_counts,
        test_undoing_a_discharge_restores_the_stay,
        test_a_late_word_of_the_register_does_not_count,
        test_a_late_move_ends_no_care,
        test_an_entry_that_waited_on_a_phone_counts_from_then,
        test_kiosks_get_the_true_results,
        test_an_announced_absence_begins_when_it_is_confirmed,
        test_an_unconfirmed_absence_pauses_nothing,
        test_an_early_return_does_not_announce_the_absence_again,
        test_an_earlier_departure_settles_the_announcement,
        test_a_trip_must_begin_before_it_ends,
        test_an_alarm_says_where_she_is,
        test_the_greeter_on_duty_gets_the_curtains_door,
        test_the_greeter_who_owes_a_curtain_reads_of_an_absence,
    };
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct scene scene;
        start_with(&scene,
                   ",['sensor','s',{'id':'s','station':'','name':'S',"
                   "'events':[{'id':'b','name':'Button','field':'sos','means':'alarm'}]}],"
                   "['duty','am',{'id':'am','station':'demo','name':'Morning','member':'gao',"
                   "'phone':'" DUTY_LANDLINE
                   "','weekdays':['wed'],'starts':'08:30','ends':'12:00'}]");
        add_elder(&scene, "ring");
        tests[i](&scene);
        stop(&scene);
    }
    test_a_lunch_break_passes_no_call_on();
    return check_done();
}
