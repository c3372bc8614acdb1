/* Tests where a resident is and whether the resident was reached, during emergency responses,
 * absences and alarms. */
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "features/escalation/care_scene.h"
#include "features/sensors/receive.h"
#include "features/sensors/source.h"
#include "support/steps.h"

#define TEXT(...) arena_printf(&scene->arena, __VA_ARGS__)
#define LIU (&scene->stage.liu)

static bool sends(struct scene *scene, int minutes, const char *route)
{
    stage_pass(&scene->stage, minutes * MINUTE_S + 1);
    return strstr(stage_take_routes(&scene->stage), route) != nullptr;
}

/* Lets time pass hour by hour until this day and hour, and checks each time that the elder has no
 * alert and that no phone is called. */
static void stay_calm_until(struct scene *scene, int day, int hour)
{
    int next = (int)((now(scene) - instant_of_day(day_of_instant(TEST_NOW), 0)) / HOUR_S) + 1;
    for (; next < day * 24 + hour; next++) {
        CHECK(strstr(leap(scene, next / 24, next % 24), "call ") == nullptr);
        CHECK_INT(stand(scene).alert, CARE_CALM);
    }
}

static void add_sensor(struct scene *scene)
{
    char secret[SENSOR_SECRET_SIZE];
    CHECK_INT(sensor_source_add(
                  scene->hub, &(struct sensor_source){.name = "aep", .format = SENSOR_AEP}, secret),
              OK);
    submit(scene, OP_SENSOR_ATTACH,
           json_pack("{ss ss ss ss ss}", "person", scene->person, "station", "demo", "source",
                     "aep", "code", "d", "type", "s"),
           nullptr);
}

static const char *read_tag(struct scene *scene)
{
    struct ledger_page page = open_path(scene, &LIU->member, "response/who");
    const struct outline_part *row = ledger_page_part(&page, "ward.1");
    if (row == nullptr) {
        return "no row";
    }
    return row->tag != nullptr ? row->tag : "";
}

static void test_a_response_tells_the_staff_even_at_night(struct scene *scene)
{
    (void)leap(scene, 1, 2);
    respond(scene, "cold");
    stage_pass(&scene->stage, 1);
    CHECK_STR(stage_take_routes(&scene->stage),
              "hook response.started, robot bundle, text " HEAD_MOBILE ", text " LIU_MOBILE);
    CHECK(stage_has_said(&scene->stage, "“Cold”应急响应已启动"));
    respond(scene, "");
    stage_pass(&scene->stage, 1);
    CHECK_STR(stage_take_routes(&scene->stage), "hook response.ended, robot bundle");
}

static void test_the_list_shows_the_latest_entry(struct scene *scene)
{
    enter(scene, "call", "phoned");
    respond(scene, "cold");
    CHECK_STR(read_tag(scene), "");
    click(scene, LIU, "response/one", "ward.reached");
    CHECK_STR(read_tag(scene), "Reached");
    CHECK_INT(world_int(scene->hub, "SELECT count(*) FROM response_word WHERE topic = 'reach'"), 0);
    click(scene, LIU, "response/one", "undo.1");
    CHECK_STR(read_tag(scene), "");
    click(scene, LIU, "care/enter", "result.no_answer");
    enter(scene, "call", "phoned");
    CHECK_STR(read_tag(scene), "Reached");
    CHECK(says(open_path(scene, &LIU->member, "care/day"), text_get(LANG_EN, MSG_CARE_SAFE)));
}

static void test_an_earlier_releases_move_stays_until_it_is_undone(struct scene *scene)
{
    respond(scene, "cold");
    submit(scene, OP_REACH,
           json_pack("{ss ss ss si}", "station", "demo", "ref", scene->person, "word", "moved",
                     "case", 1),
           nullptr);
    CHECK_STR(read_tag(scene), text_get(LANG_EN, MSG_RESPONSE_WORD_MOVED));
    CHECK_INT(stand(scene).away_on, 0);
    click(scene, LIU, "response/one", "undo.1");
    CHECK_STR(read_tag(scene), "");
}

static void test_only_word_of_her_return_ends_an_absence(struct scene *scene)
{
    go_away(scene, 5);
    click(scene, LIU, "response/one", "ward.reached");
    press(scene, LIU, open_page(scene, LIU, "enter"), "result.elsewhere");
    CHECK_INT(stand(scene).back_on, day_of_instant(now(scene)) + 5);
    click(scene, LIU, "response/one", "ward.home");
    CHECK_INT(stand(scene).away_on, 0);
}

static void test_an_absence_ends_with_a_question_and_then_an_alert(struct scene *scene)
{
    add_sensor(scene);
    go_away(scene, 2);
    stay_calm_until(scene, 2, 9);
    CHECK_STR(leap(scene, 2, 9), "robot bundle, text " LIU_MOBILE);
    CHECK(is_reminded(scene, LIU, "care.returns"));
    stay_calm_until(scene, 3, 8);
    CHECK(strstr(leap(scene, 3, 8), "care.raised") != nullptr);
    CHECK_INT(stand(scene).alert, CARE_NO_SIGN);
}

static void evacuate(struct scene *scene)
{
    add_sensor(scene);
    respond(scene, "cold");
    press(scene, LIU, open_path(scene, &LIU->member, TEXT("response/one/%s", scene->person)),
          "ward.moved");
    CHECK(stand(scene).is_evacuated);
}

static void test_care_resumes_after_an_evacuation(struct scene *scene)
{
    evacuate(scene);
    stay_calm_until(scene, 2, 15);
    CHECK(!is_reminded(scene, LIU, "care.returns"));
    respond(scene, "");
    CHECK(sends(scene, 0, "text " LIU_MOBILE) && is_reminded(scene, LIU, "care.returns"));
    stay_calm_until(scene, 3, 8);
    CHECK(strstr(leap(scene, 3, 8), "care.raised") != nullptr);
    respond(scene, "cold");
    CHECK_INT(stand(scene).alert, CARE_NO_SIGN);
    CHECK(says(browse(scene, LIU, "response/who"), text_get(LANG_EN, MSG_CARE_WAS_EVACUATED)));
}

static void test_a_forgotten_response_pauses_care_for_a_week(struct scene *scene)
{
    evacuate(scene);
    (void)leap(scene, CARE_EVACUATED_DAYS, 12);
    CHECK(stand(scene).away_on != 0 && is_reminded(scene, LIU, "care.returns"));
    (void)leap(scene, CARE_EVACUATED_DAYS + 1, 1);
    CHECK_INT(stand(scene).away_on, 0);
}

static void test_dangers_still_ring_during_an_evacuation(struct scene *scene)
{
    struct sensor_push push;
    evacuate(scene);
    (void)leap(scene, 0, 12);
    click(scene, LIU, "response/one", "ward.unreached");
    CHECK(sends(scene, CARE_UNREACHED_MINUTES, "care.raised"));
    const char *body = TEXT("{\"deviceId\":\"d\",\"timestamp\":%lld000,\"payload\":{\"smoke\":1}}",
                            (long long)now(scene));
    CHECK(sensor_push_parse(SENSOR_AEP, body, strlen(body), &scene->arena, &push) == nullptr);
    CHECK_INT(store_begin(scene->hub), OK);
    CHECK(sensor_receive(scene->hub, "aep", &push, now(scene)));
    CHECK_INT(store_commit(scene->hub), OK);
    CHECK(sends(scene, 0, "alarm.raised"));
    click(scene, LIU, "care/enter", "result.seen");
    CHECK(sends(scene, 5, "alarm.escalated"));
}

static void take_whistle(struct scene *scene, const struct clerk *by)
{
    click(scene, LIU, "care/enter", "result.no_answer");
    click(scene, LIU, "care/enter", "care.raise");
    press(scene, by, follow(scene, &by->member, open_page(scene, LIU, "enter"), "care.raise"),
          "alarm.take");
    stage_clear(&scene->stage);
}

static void test_seeing_her_is_the_arrival_at_a_whistle(struct scene *scene)
{
    take_whistle(scene, LIU);
    CHECK(str_starts(click(scene, LIU, "care/enter", "result.seen"), "care/help/"));
    CHECK(!sends(scene, 45, "call ") && is_reminded(scene, LIU, "care.help.1"));
    click(scene, LIU, "care/enter", "undo.1");
    CHECK(sends(scene, 0, "call " LIU_MOBILE) && sends(scene, 5, "call " HEAD_MOBILE));
    click(scene, LIU, "care/enter", "result.seen");
    click(scene, LIU, "care/help", "help.end");
    CHECK(sends(scene, 0, "alarm.closed"));
}

static void test_a_greeter_may_record_only_her_own_task(struct scene *scene)
{
    struct clerk taker, other;
    hire(&scene->stage.world, "gao", MEMBER_GREETER, "demo", &taker);
    hire(&scene->stage.world, "he", MEMBER_GREETER, "demo", &other);
    take_whistle(scene, &taker);
    CHECK_INT(
        submit_as(
            scene, &other, OP_CARE_ENTER,
            TEXT(
                "{\"by\":\"he\",\"person\":\"%s\",\"way\":\"visit\",\"result\":\"seen\",\"day\":%d}",
                scene->person, (int)day_of_instant(now(scene)))),
        REASON_NO_RIGHT);
    const char *path = TEXT("care/enter/%s", scene->person);
    CHECK(says(browse(scene, &taker, path), MARKER) &&
          !says(open_path(scene, &taker.member, path), MARKER));
    scene->stage.world.clock.wall += DAY_S;
    CHECK(!says(browse(scene, &taker, path), MARKER));
}

static void test_a_hand_over_passes_on_the_calls_for_a_colleague(struct scene *scene)
{
    struct clerk deputy;
    hire(&scene->stage.world, "sun", MEMBER_HEAD, "demo", &deputy);
    add_elder(scene, "ring");
    click(scene, LIU, "care/kinds", "caller.head");
    CHECK_INT(
        submit_as(scene, &scene->stage.head, OP_HAND_OVER, "{\"by\":\"head\",\"to\":\"sun\"}"),
        REASON_NONE);
    CHECK(is_reminded(scene, &deputy, "care.off") &&
          !is_reminded(scene, &scene->stage.head, "care.off"));
}

static void test_later_knocks_do_not_prolong_a_greeters_task(struct scene *scene)
{
    struct clerk taker;
    hire(&scene->stage.world, "gao", MEMBER_GREETER, "demo", &taker);
    const char *path = TEXT("care/enter/%s", add_elder(scene, "ring"));
    (void)leap(scene, 1, 11);
    click(scene, &taker, "care/enter", "case.take");
    click(scene, &taker, "care/enter", "result.no_answer");
    (void)leap(scene, 2, 10);
    click(scene, LIU, "care/enter", "result.no_answer");
    CHECK(says(browse(scene, &taker, path), "139 0000 4321"));
    (void)leap(scene, 2, 12);
    struct ledger_page page = browse(scene, &taker, path);
    CHECK(ledger_page_part(&page, "case.take") != nullptr && !says(page, "139 0000 4321"));
}

/* When an emergency response ends at night, the worker responsible for an evacuated elder must be
 * asked at once whether she is back. Her sensor would otherwise raise an alert at 08:00, before the
 * morning's reminders go out. */
static void test_a_response_that_ends_at_night_asks_at_once(struct scene *scene)
{
    evacuate(scene);
    (void)leap(scene, 1, 23);
    respond(scene, "");
    CHECK(sends(scene, 0, "text " LIU_MOBILE));
}

static void test_an_earlier_question_does_not_replace_that_about_evacuees(struct scene *scene)
{
    evacuate(scene);
    add_elder(scene, "week");
    go_away(scene, 1);
    (void)leap(scene, 1, 8);
    CHECK_STR(leap(scene, 1, 10), "robot bundle, text " LIU_MOBILE);
    respond(scene, "");
    CHECK(sends(scene, 0, "text " LIU_MOBILE));
    CHECK_STR(leap(scene, 1, 12), "");
}

static void test_a_knock_is_not_shown_as_the_evacuation(struct scene *scene)
{
    const char *path = TEXT("response/one/%s", scene->person);
    evacuate(scene);
    CHECK(says(browse(scene, LIU, path), "Liu · "));
    click(scene, &scene->stage.head, "care/enter", "result.no_answer");
    struct ledger_page page = browse(scene, LIU, path);
    const struct outline_part *moved = ledger_page_part(&page, "ward.moved");
    CHECK(moved != nullptr && moved->state == OUTLINE_CHOSEN && moved->line == nullptr);
}

static void test_an_offline_kiosk_takes_any_day_of_return(struct scene *scene)
{
    stage_sync(&scene->stage);
    struct ledger_asker asker = {scene->stage.world.kiosks[0].store, nullptr, &LIU->member,
                                 now(scene), LANG_EN};
    const char *path = TEXT("care/enter/%s/visit/0/0/away", scene->person);
    struct ledger_page page =
        steps_walk(&asker, path, STEPS("back.other", "20270820"), &scene->arena);
    CHECK(says(page, "Feb") && ledger_page_part(&page, "care.save") == nullptr);
    press(scene, LIU, steps_walk(&asker, path, STEPS("back.other", "1203"), &scene->arena),
          "care.save");
    CHECK_INT(stand(scene).back_on, day_of_instant(now(scene)) + 9);
}

int main(void)
{
    static void (*const tests[])(struct scene *scene) = {
        test_a_response_tells_the_staff_even_at_night,
        test_the_list_shows_the_latest_entry,
        test_an_earlier_releases_move_stays_until_it_is_undone,
        test_only_word_of_her_return_ends_an_absence,
        test_an_absence_ends_with_a_question_and_then_an_alert,
        test_care_resumes_after_an_evacuation,
        test_a_forgotten_response_pauses_care_for_a_week,
        test_dangers_still_ring_during_an_evacuation,
        test_seeing_her_is_the_arrival_at_a_whistle,
        test_a_greeter_may_record_only_her_own_task,
        test_a_hand_over_passes_on_the_calls_for_a_colleague,
        test_later_knocks_do_not_prolong_a_greeters_task,
        test_a_response_that_ends_at_night_asks_at_once,
        test_an_earlier_question_does_not_replace_that_about_evacuees,
        test_a_knock_is_not_shown_as_the_evacuation,
        test_an_offline_kiosk_takes_any_day_of_return,
    };
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct scene scene;
        start_with(&scene, ",['sensor','s',{'id':'s','station':'','name':'S','life_hours':24,"
                           "'events':[{'id':'d','name':'Door','field':'door','means':'life'},"
                           "{'id':'f','name':'Smoke','field':'smoke','means':'alarm'}]}]");
        add_elder(&scene, "week");
        tests[i](&scene);
        stop(&scene);
    }
    return check_done();
}
