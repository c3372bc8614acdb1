/* Tests every way in which concern for a resident opens a care case, with every staff role and
 * every way of taking and ending the case. Without --all, each pair of an opening and a role gets
 * only one of the endings. */
#include <stdlib.h>

#include "base/scope.h"
#include "core/i18n/msg/care.h"
#include "core/staff/envelope.h"
#include "features/data_rights/fate.h"
#include "features/escalation/care_scene.h"
#include "features/sensors/danger.h"
#include "features/sensors/receive.h"
#include "features/sensors/source.h"

#define TEXT(...) arena_printf(&play->scene.arena, __VA_ARGS__)
#define LEN(array) (sizeof(array) / sizeof(array)[0])

enum role { STEWARD, MANAGER, OTHER_GRID, ON_DUTY, GREETER, STRANGER, ROLES };
enum opening {
    DOOR,
    WARDEN,
    WHISTLE,
    NO_REPLY,
    NOT_CALLED,
    CURTAIN,
    SENSOR,
    RESPONSE,
    WHISTLE_AND_CALL,
    OPENINGS
};
enum state { ENDED, FOLLOWED, RINGING, TAKEN };

static const struct {
    const char *care, *cause;
    enum state state;
} openings[OPENINGS] = {
    [DOOR] = {"week", "no contact since", FOLLOWED},
    [WARDEN] = {"week", "no contact since", FOLLOWED},
    [WHISTLE] = {"week", "no contact since", FOLLOWED},
    [NO_REPLY] = {"ring", "Call not answered", RINGING},
    [NOT_CALLED] = {"ring", "No call yet", RINGING},
    [CURTAIN] = {"blue", "Shut for two days", RINGING},
    [SENSOR] = {"week", "No sign of life from the sensors", RINGING},
    [RESPONSE] = {"week", "Not reached in an emergency", RINGING},
    [WHISTLE_AND_CALL] = {"ring", "Call not answered", RINGING},
};
static const char *const endings[] = {"result.seen", "result.phoned", "result.hospital",
                                      "away",        "ward.reached",  "ward.moved"};

struct play {
    struct scene scene;
    struct clerk staff[ROLES], warden;
    enum opening opening;
    enum role taker; /* who has taken the case; ROLES if nobody has */
    int day;
};

static void begin(struct play *play)
{
    struct scene *scene = &play->scene;
    char secret[SENSOR_SECRET_SIZE];
    start_with(scene, ",['duty','day',{'id':'day','station':'demo','name':'Day','member':'gao',"
                      "'phone':'" DUTY_MOBILE "','starts':'08:00','ends':'18:00',"
                      "'weekdays':['mon','tue','wed','thu','fri','sat','sun']}],"
                      "['request','jot',{'id':'jot','station':'demo','name':'J','for_staff':true,"
                      "'urgencies':[{'id':'now','name':'N','within':{'unit':'minutes','n':30}}]}],"
                      "['sensor','s',{'id':'s','station':'','name':'S','life_hours':36,"
                      "'events':[{'id':'d','name':'Door','field':'door','means':'life'},"
                      "{'id':'f','name':'Smoke','field':'smoke','means':'alarm'}]}]");
    CHECK_INT(sensor_source_add(
                  scene->hub, &(struct sensor_source){.name = "aep", .format = SENSOR_AEP}, secret),
              OK);
    play->staff[STEWARD] = scene->stage.liu;
    play->staff[MANAGER] = scene->stage.head;
    hire(&scene->stage.world, "sun", MEMBER_OFFICER, "demo", &play->staff[OTHER_GRID]);
    hire(&scene->stage.world, "gao", MEMBER_GREETER, "demo", &play->staff[ON_DUTY]);
    hire(&scene->stage.world, "he", MEMBER_GREETER, "demo", &play->staff[GREETER]);
    hire(&scene->stage.world, "far", MEMBER_HEAD, "next", &play->staff[STRANGER]);
    hire_alone(&scene->stage.world, "warden", MEMBER_WARDEN, "demo", &play->warden);
    struct member *other = &play->staff[OTHER_GRID].member;
    CHECK(str_copy(other->grids, sizeof other->grids, "g2"));
    play->day = 0;
}

static struct ledger_page open_as(struct play *play, enum role role, const char *page)
{
    return open_path(&play->scene, &play->staff[role].member,
                     TEXT("%s/%s", page, play->scene.person));
}

static void press_as(struct play *play, enum role role, const char *id)
{
    stage_pass(&play->scene.stage, 1);
    press(&play->scene, &play->staff[role],
          open_as(play, role, str_starts(id, "ward.") ? "response/one" : "care/enter"), id);
}

static bool has_whistle(const struct play *play)
{
    return play->opening == WHISTLE || play->opening == WHISTLE_AND_CALL;
}

/* Lets the minutes pass and checks that a notification of type `event` was sent. If `event` is "",
 * the care escalation must have sent nothing. */
static void expect_event(struct play *play, int minutes, const char *event)
{
    stage_pass(&play->scene.stage, minutes * MINUTE_S + 1);
    const char *routes = stage_take_routes(&play->scene.stage);
    bool has_rung = strstr(routes, "care.raised") != nullptr ||
                    strstr(routes, "care.escalated") != nullptr ||
                    (!has_whistle(play) && strstr(routes, "call ") != nullptr);
    if (event[0] == '\0' ? has_rung : strstr(routes, event) == nullptr) {
        check_fail("opening %d, taker %d: expected \"%s\", got %s", play->opening, play->taker,
                   event, routes);
    }
}

static void compare(struct play *play, enum state state)
{
    struct scene *scene = &play->scene;
    const char *cause = openings[play->opening].cause;
    for (enum role role = 0; role < ROLES; role++) {
        const struct clerk *clerk = &play->staff[role];
        bool is_alert = state >= RINGING && role != STRANGER, may = role <= MANAGER;
        bool follows = state == FOLLOWED && (role == STEWARD || (may && play->opening == RESPONSE));
        bool has_phones = is_alert ? role <= OTHER_GRID || role == play->taker ||
                                         (role == ON_DUTY && state == RINGING)
                                   : may && state == FOLLOWED;
        struct ledger_page page = open_as(play, role, "care/enter"),
                           today = read_reminders(scene, &clerk->member);
        struct ledger_page list = open_path(scene, &clerk->member, "care/alerts");
        const bool holds[] = {
            says(today, "\"care.alerts\"") == is_alert,
            says(today, text_get(LANG_EN, MSG_CARE_ALERTS_LINE)) == (is_alert && state == RINGING),
            says(today, "care.failed") == follows,
            says(list, TEXT("care/enter/%s", scene->person)) == (is_alert || follows),
            says(list, "a result is due") == (is_alert && state == TAKEN),
            says(page, "a result is due") == (is_alert && state == TAKEN),
            says(page, "case.take") == is_alert,
            state == ENDED || says(page, cause) == (is_alert || may),
            says(page, "139 0000 4321") == has_phones,
            !has_phones || page.has_opened,
            says(page, MARKER) == (may || (is_alert && role == OTHER_GRID)),
            !may || says(open_as(play, role, "response/one"), cause) == (state != ENDED),
        };
        for (size_t i = 0; i < LEN(holds); i++) {
            if (!holds[i]) {
                check_fail("opening %d, taker %d, state %d, role %d: check %zu", play->opening,
                           play->taker, state, role, i);
            }
        }
    }
}

static void knock_as_warden(struct play *play)
{
    struct scene *scene = &play->scene;
    struct verdict verdict;
    struct apply_context context = {.arrived_at = now(scene), .by_staff = true, .member = "warden"};
    submit(scene, OP_WARDEN_ASSIGN,
           json_pack("{ss ss si s[s]}", "member", "warden", "estate", "e", "building", 77, "people",
                     scene->person),
           nullptr);
    const char *body = TEXT("{\"by\":\"warden\",\"person\":\"%s\",\"way\":\"visit\","
                            "\"result\":\"no_answer\",\"day\":%d}",
                            scene->person, (int)day_of_instant(now(scene)));
    CHECK_INT(store_submit(scene->hub, OP_CARE_ENTER, body, nullptr, &context, nullptr, &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void open_case(struct play *play, enum opening opening)
{
    struct scene *scene = &play->scene;
    play->opening = opening;
    play->taker = ROLES;
    (void)leap(scene, ++play->day, 9);
    add_elder(scene, openings[opening].care);
    if (opening == NO_REPLY) {
        enter(scene, "call", "unanswered");
    } else if (opening == NOT_CALLED) {
        stage_leap(&scene->stage, ++play->day, 10);
    } else if (opening == CURTAIN) {
        enter(scene, "curtain", "shut");
        (void)leap(scene, ++play->day, 9);
        enter(scene, "curtain", "shut");
    } else if (opening == SENSOR) {
        submit(scene, OP_SENSOR_ATTACH,
               json_pack("{ss ss ss ss ss}", "person", scene->person, "station", "demo", "source",
                         "aep", "code", TEXT("d%d", play->day), "type", "s"),
               nullptr);
        for (int hours = 0; hours < 48; hours += 12) {
            stage_leap(&scene->stage, play->day, 21 + hours);
        }
        play->day += 2;
    } else if (opening == WARDEN) {
        knock_as_warden(play);
    } else if (opening == RESPONSE) {
        press_as(play, STEWARD, "ward.unreached");
        CHECK(strstr(leap(scene, play->day, 11), "care.") == nullptr);
        compare(play, FOLLOWED);
    } else {
        press_as(play, STEWARD, "result.no_answer");
    }
    if (opening == WHISTLE) {
        press_as(play, STEWARD, "care.raise");
        CHECK(says(follow(scene, &scene->stage.liu.member, open_as(play, STEWARD, "care/enter"),
                          "care.raise"),
                   openings[opening].cause));
    } else if (opening == WHISTLE_AND_CALL) {
        press_as(play, STEWARD, "care.raise");
        enter(scene, "call", "unanswered");
    }
    expect_event(play, 1, openings[opening].state == RINGING ? "care.raised" : "");
}

static void take(struct play *play, enum role role)
{
    press_as(play, role, "case.take");
    play->taker = role;
    expect_event(play, 0, "care.paused");
}

static const char *read_about_person(struct play *play, const char *sql)
{
    struct query *query = db_query(store_db(play->scene.hub), sql, "s", play->scene.person);
    const char *text = query_next(query) ? TEXT("%s", query_text(query, 0)) : "no row";
    query_end(query);
    return text;
}

static const char *find_whistle_taker(struct play *play)
{
    return read_about_person(
        play,
        "SELECT a.taken_by FROM alarm a JOIN care_event e ON e.ref = a.id WHERE e.person = ?1");
}

/* Checks which staff role has taken the care case and its alarm. If `taker` is ROLES, nobody has,
 * and the phone calls to staff about both must have just resumed. */
static void expect_taker(struct play *play, enum role taker)
{
    stage_pass(&play->scene.stage, 1);
    const char *routes = stage_take_routes(&play->scene.stage);
    CHECK_STR(find_whistle_taker(play), taker == ROLES ? "" : play->staff[taker].member.id);
    CHECK_INT(stand(&play->scene).taken_until != 0, taker != ROLES);
    if (taker == ROLES &&
        (strstr(routes, "care.raised") == nullptr || strstr(routes, "alarm.") == nullptr)) {
        check_fail("the calls did not resume for both the case and the whistle: %s", routes);
    }
}

static void play_case(struct play *play, enum opening opening, enum role role, const char *ending)
{
    struct scene *scene = &play->scene;
    bool rings = openings[opening].state == RINGING;
    open_case(play, opening);
    compare(play, openings[opening].state);
    if (opening == WHISTLE_AND_CALL) {
        take(play, role);
        expect_taker(play, role);
        press_as(play, role, "undo.1");
        play->taker = ROLES;
        expect_taker(play, ROLES);
        compare(play, RINGING);
    }
    if (rings) {
        take(play, role);
        expect_event(play, CARE_TAKEN_MINUTES - 1, "");
        compare(play, TAKEN);
        expect_event(play, 1, "care.escalated");
        compare(play, RINGING);
    }
    if (str_equal(ending, "ward.moved")) {
        /* Without an emergency response in force, staff would be asked at once whether the elder is
         * back. */
        respond(scene, "cold");
    }
    if (str_equal(ending, "away")) {
        enter(scene, "visit", "away");
    } else {
        press_as(play, role == MANAGER || (rings && str_starts(ending, "result.")) ? role : STEWARD,
                 ending);
    }
    expect_event(play, 0, rings ? "care.closed" : "");
    compare(play, ENDED);
    CHECK_INT(world_int(scene->hub, "SELECT count(*) FROM alarm WHERE closed_at <> 0"), 0);
    submit(scene, OP_CARE_CLOSE, json_pack("{ss}", "person", scene->person), nullptr);
    arena_reset(&scene->arena);
}

static void test_the_ladder_pauses_only_when_all_are_taken(struct play *play)
{
    open_case(play, NO_REPLY);
    const char *first = play->scene.person;
    take(play, GREETER);
    add_elder(&play->scene, "ring");
    enter(&play->scene, "call", "unanswered");
    expect_event(play, 0, "care.raised");
    expect_event(play, 3, "care.escalated");
    take(play, STEWARD);
    press_as(play, STEWARD, "undo.1");
    expect_event(play, 0, "care.raised");
    press_as(play, STEWARD, "result.seen");
    expect_event(play, 0, "care.paused");
    play->scene.person = first;
    /* After a knock that nobody answers, the hub calls the manager at once. Taking the case does
     * not delay its advice to call the police. */
    press_as(play, GREETER, "result.no_answer");
    expect_event(play, 20, "care.escalated");
    CHECK(says(open_as(play, GREETER, "care/enter"), "139 0000 4321"));
    take(play, MANAGER);
    expect_event(play, 9, "");
    expect_event(play, 1, "care.escalated");
    CHECK(stage_has_said(&play->scene.stage, "请马上打 110"));
    CHECK(says(open_as(play, GREETER, "care/enter"), "Take the case to see"));
    press_as(play, MANAGER, "result.no_answer");
    CHECK(says(open_as(play, MANAGER, "care/enter"), "Call 110 now"));
    /* The elder's responsible worker records "reached" by mistake, and then corrects it to "not
     * reached". */
    press_as(play, STEWARD, "ward.reached");
    expect_event(play, 0, "care.closed");
    press_as(play, STEWARD, "ward.unreached");
    expect_event(play, 0, "care.escalated");
}

static void test_a_check_counts_offline_and_when_it_arrives_late(struct play *play)
{
    struct scene *scene = &play->scene;
    struct store *kiosk = scene->stage.world.kiosks[0].store;
    struct care_file file;
    struct care_standing standing;
    char op[ALARM_ID_SIZE];
    add_elder(scene, "week");
    stage_sync(&scene->stage);
    stage_make(
        &scene->stage, &scene->stage.liu, OP_REACH,
        TEXT("{'by':'liu','station':'demo','ref':'%s','word':'unreached','case':1}", scene->person),
        op);
    expect_event(play, CARE_UNREACHED_MINUTES, "");
    CHECK(care_file_find(kiosk, scene->person, &file));
    care_stand(kiosk, &file, now(scene), &standing);
    CHECK_INT(standing.alert, CARE_NOT_REACHED);
    stage_sync(&scene->stage);
    expect_event(play, 0, "care.raised");
}

static bool does_report_ring(struct play *play, int minutes)
{
    stage_pass(&play->scene.stage, minutes * MINUTE_S + 1);
    return strstr(stage_take_routes(&play->scene.stage), "request.escalated") != nullptr;
}

static void report_door(struct play *play)
{
    struct scene *scene = &play->scene;
    SCOPED_BUF personal = {};
    struct envelope envelope;
    struct verdict verdict;
    SCOPED_FREE unsigned char *box = nullptr;
    knock_as_warden(play);
    buf_puts(&personal, "{}");
    CHECK_INT(envelope_seal(scene->hub, &scene->stage.world.hub.env, nullptr, &personal, "", &box,
                            &envelope),
              OK);
    envelope.erase_days = 30;
    struct apply_context context = {.arrived_at = now(scene), .by_staff = true, .member = "warden"};
    const char *body = TEXT("{\"by\":\"warden\",\"request\":\"jot\",\"urgency\":\"now\","
                            "\"kiosk\":\"demo-1\",\"person\":\"%s\",\"door\":1}",
                            scene->person);
    CHECK_INT(
        store_submit(scene->hub, OP_WARDEN_REPORT, body, &envelope, &context, nullptr, &verdict),
        OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void test_a_door_report_rings_only_while_nobody_acts(struct play *play)
{
    open_case(play, NO_REPLY);
    report_door(play);
    CHECK(does_report_ring(play, 4));
    take(play, STEWARD);
    CHECK(!does_report_ring(play, 25));
    CHECK(does_report_ring(play, 2));
    press_as(play, STEWARD, "result.seen");
    CHECK(!does_report_ring(play, 20));
    press_as(play, STEWARD, "undo.1");
    CHECK(does_report_ring(play, 1));
}

static void test_many_doors_leave_texts_for_the_rest_of_the_day(struct play *play)
{
    struct scene *scene = &play->scene;
    open_case(play, NO_REPLY);
    for (int door = 0; door < 8; door++) {
        add_elder(scene, "ring");
        enter(scene, "call", "unanswered");
        enter(scene, "visit", "no_answer");
        expect_event(play, 15, "care.escalated");
    }
    int64_t texts =
        world_int(scene->hub, "SELECT count(*) FROM notification WHERE topic = 'care'"
                              " AND way = 'text' AND member = 'head' AND state = 'sent'");
    if (texts < 6 || texts > 12) {
        check_fail("the manager got %d texts in two hours", (int)texts);
    }
}

static void test_a_taking_outlasts_a_building_heads_knock(struct play *play)
{
    open_case(play, NO_REPLY);
    take(play, STEWARD);
    stage_pass(&play->scene.stage, MINUTE_S);
    report_door(play);
    expect_event(play, 0, "request.raised");
    expect_event(play, 28, "");
    CHECK(stand(&play->scene).taken_until != 0);
    expect_event(play, 1, "care.escalated");
    CHECK(stage_has_said(&play->scene.stage, "已经等了 31 分钟"));
}

static void test_a_greeter_undoes_her_result(struct play *play)
{
    struct scene *scene = &play->scene;
    const struct clerk *greeter = &play->staff[GREETER];
    open_case(play, NO_REPLY);
    press_as(play, GREETER, "result.seen");
    expect_event(play, 0, "care.closed");
    struct ledger_page list = open_path(scene, &greeter->member, "care/alerts");
    CHECK(!says(list, MARKER));
    press(scene, greeter, list, "undo.1");
    expect_event(play, 0, "care.raised");
}

static void test_a_withdrawn_mistake_is_no_news(struct play *play)
{
    struct stage *stage = &play->scene.stage;
    static const enum opening mistakes[] = {NO_REPLY, CURTAIN, RESPONSE};
    for (size_t i = 0; i < LEN(mistakes); i++) {
        open_case(play, mistakes[i]);
        stage_clear(stage);
        press_as(play, STEWARD, "undo.1");
        expect_event(play, 0, "care.closed");
        CHECK(stage_has_said(stage, "有 1 位居民的情况记错了") &&
              !stage_has_said(stage, "都有消息了"));

        /* Once this elder has been reached, the closing message of another elder's alert must not
         * mention her. */
        press_as(play, STEWARD, "result.seen");
        const char *reached = play->scene.person;
        add_elder(&play->scene, "ring");
        enter(&play->scene, "call", "unanswered");
        expect_event(play, 0, "care.raised");
        stage_clear(stage);
        press_as(play, STEWARD, "result.seen");
        expect_event(play, 0, "care.closed");
        CHECK(stage_has_said(stage, "都有消息了") && !stage_has_said(stage, "记错了"));
        submit(&play->scene, OP_CARE_CLOSE, json_pack("{ss}", "person", reached), nullptr);
        submit(&play->scene, OP_CARE_CLOSE, json_pack("{ss}", "person", play->scene.person),
               nullptr);
    }
}

#define GREETER_MOBILE "13800000005"

static void test_a_taker_is_rung_when_his_time_runs_out(struct play *play)
{
    stage_set_phone(&play->scene.stage, "he", GREETER_MOBILE);
    open_case(play, NO_REPLY);
    take(play, GREETER);
    expect_event(play, CARE_TAKEN_MINUTES - 1, "");
    expect_event(play, 1, "call " GREETER_MOBILE);

    /* After knocking, the greeter needs her phone to reach the elder's family, so the hub does not
     * ring her until it is time to call the police. */
    take(play, GREETER);
    press_as(play, GREETER, "result.no_answer");
    stage_pass(&play->scene.stage, (CARE_DOOR_MINUTES - 1) * MINUTE_S);
    CHECK(strstr(stage_take_routes(&play->scene.stage), "call " GREETER_MOBILE) == nullptr);
    expect_event(play, 1, "call " GREETER_MOBILE);
}

static void test_a_whistle_and_its_case_are_taken_together(struct play *play)
{
    struct scene *scene = &play->scene;
    const struct clerk *head = &play->staff[MANAGER];
    for (int by_alarm = 0; by_alarm < 2; by_alarm++) {
        add_elder(scene, "ring");
        press_as(play, STEWARD, "result.no_answer");
        press_as(play, STEWARD, "care.raise");
        enter(scene, "call", "unanswered");
        expect_event(play, 1, "care.raised");
        struct ledger_page page = open_as(play, MANAGER, "care/enter");
        press(scene, head, by_alarm ? follow(scene, &head->member, page, "care.raise") : page,
              by_alarm ? "alarm.take" : "case.take");
        expect_event(play, 0, "care.paused");
        press_as(play, MANAGER, "result.seen");
        CHECK_INT(world_int(scene->hub,
                            "SELECT count(*) FROM alarm WHERE taken_by = 'head' AND closed_at = 0"),
                  by_alarm + 1);
    }
}

static void test_a_whistle_follows_undone_and_restored_takings(struct play *play)
{
    struct scene *scene = &play->scene;
    const struct clerk *head = &play->staff[MANAGER];
    open_case(play, WHISTLE_AND_CALL);
    press(scene, head,
          follow(scene, &head->member, open_as(play, MANAGER, "care/enter"), "care.raise"),
          "alarm.take");
    expect_taker(play, MANAGER);
    stage_pass(&scene->stage, 3 * MINUTE_S);
    press_as(play, MANAGER, "case.take");
    press_as(play, MANAGER, "undo.1");
    expect_taker(play, MANAGER);
    press_as(play, MANAGER, "undo.1");
    expect_taker(play, ROLES);

    take(play, GREETER);
    press_as(play, STEWARD, "case.take");
    press_as(play, GREETER, "undo.1");
    expect_taker(play, STEWARD);
    const char *entry = read_about_person(
        play, "SELECT id FROM care_entry WHERE person = ?1 ORDER BY turn DESC LIMIT 1");
    press_as(play, STEWARD, "undo.1");
    expect_taker(play, ROLES);
    stage_pass(&scene->stage, 3 * MINUTE_S);
    submit(scene, OP_CARE_RESTORE, json_pack("{ss ss}", "person", scene->person, "op", entry),
           nullptr);
    expect_taker(play, STEWARD);

    /* The undo was made at a kiosk without a network. */
    char op[ALARM_ID_SIZE];
    stage_sync(&scene->stage);
    stage_make(&scene->stage, &scene->stage.liu, OP_CARE_UNDO,
               TEXT("{'by':'liu','person':'%s','op':'%s'}", scene->person, entry), op);
    stage_pass(&scene->stage, 3 * MINUTE_S);
    expect_taker(play, STEWARD);
    stage_sync(&scene->stage);
    expect_taker(play, ROLES);
}

static void test_an_undo_leaves_a_whistle_that_was_taken_before(struct play *play)
{
    struct scene *scene = &play->scene;
    const struct clerk *head = &play->staff[MANAGER];
    add_elder(scene, "ring");
    press_as(play, STEWARD, "result.no_answer");
    press_as(play, STEWARD, "care.raise");
    press(scene, head,
          follow(scene, &head->member, open_as(play, MANAGER, "care/enter"), "care.raise"),
          "alarm.take");
    stage_pass(&scene->stage, 3 * MINUTE_S);
    enter(scene, "call", "unanswered");
    take(play, MANAGER);
    press_as(play, MANAGER, "undo.1");
    expect_event(play, 0, "care.");
    CHECK_INT(stand(scene).taken_until, 0);
    CHECK_STR(find_whistle_taker(play), "head");
}

static enum reason accept_transfer(struct play *play)
{
    struct verdict verdict;
    CHECK_INT(people_enter(
                  play->scene.hub, "far", OP_RESIDENT,
                  json_pack("{ss ss si ss ss s{}}", "station", "next", "estate", "far", "building",
                            1, "arrives", play->scene.person, "steward", "far", "cares"),
                  json_pack("{ss ss ss}", "name", MARKER, "room", "9Z9", "phone", "13900001111"),
                  nullptr, &verdict),
              OK);
    return verdict.reason;
}

static void ask_for_transfer(struct scene *scene)
{
    submit(scene, OP_CARE_MOVE,
           json_pack("{ss ss ss ss}", "person", scene->person, "to", "next", "estate", "far",
                     "consent", "self"),
           nullptr);
}

static void test_a_file_stays_until_she_is_reached(struct play *play)
{
    struct scene *scene = &play->scene;
    struct verdict verdict;
    add_elder(scene, "week");
    press_as(play, STEWARD, "ward.unreached");
    CHECK(says(open_as(play, STEWARD, "care/close"), "care.alert_first"));
    CHECK_INT(people_enter(scene->hub, "liu", OP_CARE_CLOSE,
                           json_pack("{ss}", "person", scene->person), nullptr, nullptr, &verdict),
              OK);
    CHECK_INT(verdict.reason, REASON_CARE_ALERT_OPEN);
    CHECK_INT(rights_fate_find(scene->hub, 0, scene->person, now(scene), nullptr), FATE_ALERT);
    ask_for_transfer(scene);
    CHECK_INT(accept_transfer(play), REASON_CARE_ALERT_OPEN);
    press_as(play, STEWARD, "ward.reached");
    CHECK_INT(accept_transfer(play), REASON_NONE);
}

/* Tests that an emergency check which found an elder unreached opens a care case even if it left no
 * entry in the care file. That happens if an earlier release made the op without `case`, or if a
 * restored hub lacked the file. */
static void test_a_check_without_an_entry_opens_the_case(struct play *play)
{
    struct scene *scene = &play->scene;
    enum { RELEASED, BEFORE_FILE, SEEN_SINCE, WAYS };
    for (int way = 0; way < WAYS; way++) {
        const char *person = add_elder(scene, "week");
        instant rings_at = now(scene) + CARE_UNREACHED_MINUTES * (instant)MINUTE_S;
        if (way == BEFORE_FILE) {
            submit(scene, OP_CARE_CLOSE, json_pack("{ss}", "person", person), nullptr);
        }
        submit(scene, OP_REACH,
               json_pack("{ss ss ss si}", "station", "demo", "ref", person, "word", "unreached",
                         "case", way == BEFORE_FILE),
               nullptr);
        scene->stage.world.clock.wall++;
        if (way == BEFORE_FILE) {
            submit(scene, OP_CARE_OPEN, json_pack("{ss}", "person", person), nullptr);
        } else if (way == SEEN_SINCE) {
            enter(scene, "visit", "seen");
        }
        expect_event(play, 15, "");
        CHECK_INT(stand(scene).rings_at, way == SEEN_SINCE ? 0 : rings_at);
    }
    expect_event(play, CARE_UNREACHED_MINUTES - 45, "care.raised");
    CHECK_INT(world_int(scene->hub, "SELECT count(*) FROM care_entry WHERE result = 'unreached'"),
              WAYS);
}

static void test_a_sensor_rings_at_both_stations_after_a_transfer(struct play *play)
{
    struct scene *scene = &play->scene;
    add_elder(scene, "week");
    submit(scene, OP_SENSOR_ATTACH,
           json_pack("{ss ss ss ss ss}", "person", scene->person, "station", "demo", "source",
                     "aep", "code", "d", "type", "s"),
           nullptr);
    ask_for_transfer(scene);
    CHECK_INT(accept_transfer(play), REASON_NONE);
    stage_add_channel(&scene->stage, "there", MESSAGING_WEBHOOK, "next");
    for (int i = 0; i < 2; i++) {
        struct sensor_push push;
        const char *body =
            TEXT("{\"deviceId\":\"d\",\"timestamp\":%lld000,\"payload\":{\"smoke\":1}}",
                 (long long)now(scene));
        CHECK(sensor_push_parse(SENSOR_AEP, body, strlen(body), &scene->arena, &push) == nullptr);
        CHECK_INT(store_begin(scene->hub), OK);
        CHECK(sensor_receive(scene->hub, "aep", &push, now(scene)));
        CHECK_INT(store_commit(scene->hub), OK);
        stage_pass(&scene->stage, 5);
    }
    expect_event(play, 0, "there alarm.raised");
    CHECK(!stage_has_said(&scene->stage, "9Z9"));
    CHECK_INT(world_int(scene->hub, "SELECT count(*) FROM alarm"), 2);
    struct query *alarms = db_query(store_db(scene->hub), "SELECT id, station FROM alarm", "");
    while (query_next(alarms)) {
        bool is_new = str_equal(query_text(alarms, 1), "next");
        struct ledger_asker asker = ask_as(scene, &play->staff[is_new ? STRANGER : MANAGER].member);
        struct ledger_page page =
            open_path(scene, asker.member, TEXT("alarm/one/%s", query_text(alarms, 0)));
        struct sensor_door door = {"", "", ""};
        CHECK(says(page, "The other home is covered by") && page.has_opened);
        CHECK_INT(says(page, "9Z9"), is_new);
        CHECK(sensor_alarm_find_door(&asker, query_text(alarms, 0), &scene->arena, &door));
        CHECK_STR(door.phone, is_new ? "13900001111" : "13900005678");
    }
}

int main(int argc, char **argv)
{
    struct play play = {.day = 0};
    bool is_all = argc > 1 && str_equal(argv[1], "--all");
    for (enum opening opening = 0; opening < OPENINGS; opening++) {
        begin(&play);
        for (enum role role = 0; role <= (openings[opening].state == RINGING ? GREETER : MANAGER);
             role++) {
            for (size_t i = 0; i < (is_all ? LEN(endings) : 1); i++) {
                play_case(&play, opening, role, endings[(i + opening + role) % LEN(endings)]);
            }
        }
        stop(&play.scene);
    }
    static void (*const tests[])(struct play *play) = {
        test_the_ladder_pauses_only_when_all_are_taken,
        test_a_check_counts_offline_and_when_it_arrives_late,
        test_a_door_report_rings_only_while_nobody_acts,
        test_many_doors_leave_texts_for_the_rest_of_the_day,
        test_a_taking_outlasts_a_building_heads_knock,
        test_a_greeter_undoes_her_result,
        test_a_withdrawn_mistake_is_no_news,
        test_a_taker_is_rung_when_his_time_runs_out,
        test_a_whistle_and_its_case_are_taken_together,
        test_a_whistle_follows_undone_and_restored_takings,
        test_an_undo_leaves_a_whistle_that_was_taken_before,
        test_a_file_stays_until_she_is_reached,
        test_a_check_without_an_entry_opens_the_case,
        test_a_sensor_rings_at_both_stations_after_a_transfer,
    };
    for (size_t i = 0; i < LEN(tests); i++) {
        begin(&play);
        tests[i](&play);
        stop(&play.scene);
    }
    return check_done();
}
