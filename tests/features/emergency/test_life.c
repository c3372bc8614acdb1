/* Tests every way to report a danger to life, combined with every action that can follow, against
 * the rules of an SOS. The SOS itself is the first way, which proves that these are its real
 * rules. */
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/inferred.h"
#include "core/migrations/migrations.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/alarm_chain/assumed.h"
#include "features/emergency/alarm_names.h"
#include "features/emergency/life.h"
#include "features/emergency/life_scene.h"
#include "features/emergency/open_alarms.h"
#include "features/notifications/notification.h"
#include "features/requests/matter.h"
#include "features/sensors/content.h"
#include "support/check.h"

#define HUB(scene) ((scene)->stage.world.hub.store)
#define KIOSK(scene) ((scene)->stage.world.kiosks[0].store)

struct play {
    struct scene *scene;
    const char *content;
    const struct way *way;
    const struct move *move;
    bool is_discreet;
};

#define HOLD(play, condition) hold((play), (condition), #condition, __LINE__)
static void hold(const struct play *play, bool is_so, const char *rule, int line)
{
    if (!is_so) {
        check_fail("%s: %s, then %s: line %d: %s\n%s", play->content, play->way->name,
                   play->move->name, line, rule, play->scene->stage.routes.data);
    }
}

static int count(const struct scene *scene, const char *route)
{
    int n = 0;
    for (const char *at = scene->stage.routes.data; (at = strstr(at, route)) != nullptr; at++) {
        n++;
    }
    return n;
}

static int count_sounding(struct store *kiosk)
{
    struct alarm open[4];
    int n = 0;
    for (size_t i = open_alarms_copy(kiosk, "demo", open, 4); i-- > 0;) {
        n += open[i].taken_at == 0;
    }
    return n;
}

static struct alarm read_alarm(const struct scene *scene)
{
    struct alarm alarm;
    CHECK(alarm_find(HUB(scene), scene->alarm, &alarm));
    return alarm;
}

static bool is_in_state(const struct scene *scene, const char *state)
{
    return db_int(store_db(HUB(scene)), 0,
                  "SELECT 1 FROM report_request WHERE ticket = ?1 AND state = ?2", "ss",
                  scene->lead, state) != 0;
}

static bool does_request_tell(struct scene *scene)
{
    SCOPED_BUF json = {};
    return matter_put(HUB(scene), &scene->stage.head.member, scene->lead, &json) &&
           strstr(json.data, "\"danger\":") != nullptr;
}

static void hold_report(struct play *play)
{
    struct scene *scene = play->scene;
    /* A kiosk must sound the alarm for its own report before it has synced, unless the report is
     * confidential. */
    if (play->way->is_at_kiosk) {
        HOLD(play, count_sounding(KIOSK(scene)) == !play->is_discreet);
    }
    stage_sync(&scene->stage);
    struct query *row =
        db_query(store_db(HUB(scene)), "SELECT id FROM alarm WHERE closed_at = 0", "");
    HOLD(play, query_next(row) && str_copy(scene->alarm, ALARM_ID_SIZE, query_text(row, 0)) &&
                   !query_next(row));
    query_end(row);
    CHECK(str_copy(scene->lead, sizeof scene->lead, scene->ticket));
    HOLD(play, count_sounding(KIOSK(scene)) == !play->is_discreet);
    struct alarm alarm = read_alarm(scene);
    if (play->way->is_request) { /* None of the test's forms asks for a place. */
        bool is_of_warden = str_equal(alarm.raised_by, "warden");
        HOLD(play, alarm_has_place(&alarm, store_catalogue(HUB(scene))) == is_of_warden);
        HOLD(play, !is_of_warden || stage_has_said(&scene->stage, alarm.where[LANG_ZH]));
        char name[MEMBER_NAME_SIZE];
        HOLD(play, !is_of_warden || (alarm_names_find(HUB(scene), "warden", name) &&
                                     alarm_names_find(KIOSK(scene), "warden", name)));
        SCOPED_BUF sent = {};
        alarm_names_put(HUB(scene), &alarm, "neighbour", &sent);
        HOLD(play, !is_of_warden || strstr(sent.data, "\"warden\":\"楼栋长或志愿者\"") != nullptr);
    }
    HOLD(play, count(scene, "call ") > 0);
    HOLD(play, count(scene, "robot ") == 1);
    HOLD(play,
         count(scene, play->way->is_request ? "hook request.raised" : "hook alarm.raised") == 1);
    HOLD(play, !play->way->is_request || is_in_state(scene, "filed"));
}

static void hold_ringing(struct play *play)
{
    struct scene *scene = play->scene;
    struct alarm alarm = read_alarm(scene);
    HOLD(play, alarm.closed_at == 0 && alarm.taken_at == 0);
    HOLD(play, count_sounding(KIOSK(scene)) == !play->is_discreet);
    HOLD(play, count(scene, "robot request.closed") + count(scene, "_closed") +
                       count(scene, "alarm.closed") ==
                   0);
    stage_clear(&scene->stage);
    stage_pass(&scene->stage, 3 * MINUTE_S + 30);
    HOLD(play, count(scene, play->way->is_request ? "robot request.escalated"
                                                  : "robot alarm.escalated") == 1);
    HOLD(play, count(scene, "closed") + count(scene, "taken") + count(scene, "raised") == 0);
}

static void hold_taken(struct play *play, bool has_arrived)
{
    struct scene *scene = play->scene;
    struct alarm alarm = read_alarm(scene);
    HOLD(play, alarm.closed_at == 0 && str_equal(alarm.taken_by, "head"));
    HOLD(play, count_sounding(KIOSK(scene)) == 0 && count(scene, "robot ") == 1);
    HOLD(play,
         count(scene, play->way->is_request ? "hook request.taken" : "hook alarm.taken") == 1);
    HOLD(play, !play->way->is_request || is_in_state(scene, has_arrived ? "working" : "taken"));
    stage_clear(&scene->stage);
    stage_pass(&scene->stage, 14 * MINUTE_S);
    stage_sync(&scene->stage);
    HOLD(play, (count(scene, "escalated") == 0) == has_arrived);
    HOLD(play, count_sounding(KIOSK(scene)) == (!has_arrived && !play->is_discreet));
}

static void hold_over(struct play *play)
{
    struct scene *scene = play->scene;
    HOLD(play, read_alarm(scene).closed_at != 0 && count_sounding(KIOSK(scene)) == 0);
    HOLD(play, count(scene, "robot ") == 1);
    stage_clear(&scene->stage);
    stage_pass(&scene->stage, 4 * MINUTE_S);
    HOLD(play, count(scene, "robot ") + count(scene, "call ") == 0);
}

/* Plays one way of reporting a danger followed by one action, and checks the alarm. Returns false
 * if the content has no form for that way. */
static bool play_case(struct play *play)
{
    struct scene *scene = play->scene;
    enum outcome outcome = play->move->outcome;
    scene_reset(scene);
    if (!play->way->report(scene)) {
        return false;
    }
    hold_report(play);
    stage_clear(&scene->stage);
    /* The action may be refused only for a confidential request, which is never merged, passed on,
     * or moved to a form that reveals more. */
    bool is_made = play->move->make(scene);
    HOLD(play, is_made || (play->is_discreet && outcome <= HIDDEN));
    play->is_discreet = play->is_discreet || outcome == HIDDEN;
    stage_sync(&scene->stage);
    if (play->way->is_request) {
        HOLD(play, count(scene, "alarm.") == 0);
        HOLD(play, does_request_tell(scene) == (outcome != OVER && !play->is_discreet));
    }
    if (outcome == OVER) {
        hold_over(play);
    } else if (outcome == FOLLOWED || outcome == THERE) {
        hold_taken(play, outcome == THERE);
    } else {
        hold_ringing(play);
    }
    HOLD(play, !play->way->is_discreet ||
                   db_int(store_db(KIOSK(scene)), 0, "SELECT 1 FROM alarm WHERE id = ?1", "s",
                          scene->alarm) == 0);
    return true;
}

/* Combines the ways to report a danger with the actions (moves) that can follow. With a stride of
 * n, each way gets every n-th move, shifted by one from the way before. Stopping the scene checks
 * that rebuilding the tables from the op log gives the same rows. */
static void test_table(const char *content, size_t stride)
{
    static struct scene scene;
    int played = 0;
    scene_start(&scene, content);
    for (size_t w = 0; ways[w].name != nullptr; w++) {
        for (size_t m = 0; moves[m].name != nullptr; m++) {
            struct play play = {&scene, content, &ways[w], &moves[m], ways[w].is_discreet};
            if ((w + m) % stride == 0 && (ways[w].is_request || !moves[m].needs_request)) {
                played += play_case(&play);
            }
        }
    }
    CHECK((size_t)played * stride > 200);
    scene_stop(&scene);
}

/* ---- the reserve of calls ---- */

static bool is_pressing(struct scene *scene, const char *ticket)
{
    return db_int(store_db(HUB(scene)), 0,
                  "SELECT 1 FROM notification n JOIN alarm a ON a.id = n.ref WHERE a.ticket = ?1"
                  " AND n.way = 'call' AND n.priority = ?2",
                  "si", ticket, (int64_t)NOTIFICATION_ALARM) != 0;
}

static void test_only_further_public_reports_spare_the_reserve(struct scene *scene)
{
    char first[TICKET_SIZE], second[TICKET_SIZE], noted[TICKET_SIZE], other[TICKET_SIZE];
    scene_reset(scene);
    scene_file(scene, "flood", "now", ",\"via\":\"phone\"", other);
    stage_pass(&scene->stage, 17 * MINUTE_S);
    CHECK_INT(count(scene, "call "), 0);
    scene_file(scene, "flood", scene->rescue,
               ",\"via\":\"phone\",\"fields\":{\"trapped\":\"somebody\"}", first);
    scene_file(scene, "flood", scene->rescue, ",\"via\":\"phone\"", second);
    scene_file(scene, "flood", scene->rescue, ",\"helper\":\"head\"", noted);
    scene_file(scene, "other", "now", ",\"via\":\"phone\"", other);
    stage_clear(&scene->stage);
    stage_sync(&scene->stage);
    CHECK(count(scene, "call ") > 0 && stage_has_said(&scene->stage, "有人困住"));
    CHECK(is_pressing(scene, first) && is_pressing(scene, noted) && is_pressing(scene, other));
    CHECK(!is_pressing(scene, second));
    CHECK_INT(count(scene, "hook request.raised"), 4);
    CHECK_INT(count_sounding(KIOSK(scene)), 4);
    CHECK(stage_has_said(&scene->stage, "119"));
}

/* The hub is restored from a backup that is older than a report of danger, and the kiosk sends the
 * report again. */
static void test_a_report_after_the_copy(struct scene *scene)
{
    char ticket[TICKET_SIZE];
    scene_reset(scene);
    world_copy(&scene->stage.world, "hub");
    stage_file(&scene->stage, "flood", scene->rescue, "", ticket);
    stage_sync(&scene->stage);
    stage_restore(&scene->stage);
    stage_clear(&scene->stage);
    stage_sync(&scene->stage);
    stage_pass(&scene->stage, MINUTE_S);
    CHECK_INT(count_sounding(KIOSK(scene)), 1);
    CHECK_INT(count(scene, "robot request.raised"), 1);
}

/* ---- a request and its alarm go different ways ---- */

#define BY(member) ",\"by\":\"" member "\",\"note\":\"N\""
#define BY_SYSTEM BY("12345 (API)") ",\"via\":\"api\""

/* Makes an op on the ticket at the hub. Afterwards the test's record of sent messages holds only
 * those that this op has caused. */
static void move(struct scene *scene, enum op_kind kind, const char *ticket, const char *members)
{
    stage_sync(&scene->stage);
    stage_clear(&scene->stage);
    CHECK_INT(
        world_do(HUB(scene), &scene->stage.world.hub.env, kind, ticket, members, PROOF_GENUINE)
            .code,
        VERDICT_ACCEPTED);
    stage_sync(&scene->stage);
}

static void merge(struct scene *scene, const char *ticket, const char *lead)
{
    char members[100];
    snprintf(members, sizeof members, ",\"by\":\"head\",\"into\":\"%s\"", lead);
    move(scene, OP_MERGE, ticket, members);
}

static void answer(struct scene *scene, enum op_kind kind, const char *ticket, const char *by)
{
    char body[200];
    SCOPED_ARENA arena = {};
    struct alarm *alarms = nullptr;
    struct verdict verdict;
    struct apply_context context = {.arrived_at = scene->stage.world.clock.wall, .by_staff = true};
    for (size_t i = life_list(HUB(scene), ticket, &arena, &alarms); i-- > 0;) {
        snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"%s\",\"result\":\"false\"}",
                 alarms[i].id, by);
        CHECK_INT(store_submit(HUB(scene), kind, body, nullptr, &context, nullptr, &verdict), OK);
        CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    }
    stage_sync(&scene->stage);
}

static bool may_read(struct scene *scene, const struct member *member, const char *ticket)
{
    struct right_matter matter;
    return member_matter(HUB(scene), member, ticket, &matter) &&
           member_may(member->role, RIGHT_OPEN_REQUEST, &matter);
}

static void test_the_taker_reads_the_contact(struct scene *scene)
{
    char ticket[TICKET_SIZE];
    struct clerk li;
    scene_reset(scene);
    hire_alone(&scene->stage.world, "li", MEMBER_GREETER, "demo", &li);
    scene_file(scene, "flood", scene->rescue, "", ticket);
    move(scene, OP_TAKE, ticket, BY_SYSTEM);
    CHECK_INT(count(scene, "hook request.taken"), 1);
    CHECK_INT(count(scene, "robot "), 0);
    CHECK(!may_read(scene, &li.member, ticket));
    answer(scene, OP_ALARM_TAKE, ticket, "li");
    CHECK(may_read(scene, &li.member, ticket));
    /* Li took only the alarm and never the request, so transferring the request does not make the
     * alarm ring again. */
    move(scene, OP_TRANSFER, ticket, BY("head") ",\"to\":\"liu\"");
    CHECK_INT(count_sounding(KIOSK(scene)), 0);
    move(scene, OP_TAKE, ticket, BY("liu"));
    answer(scene, OP_ALARM_CLOSE, ticket, "li");
    CHECK(!may_read(scene, &li.member, ticket));
}

static void test_systems_hear_of_a_group(struct scene *scene)
{
    char lead[TICKET_SIZE], trapped[TICKET_SIZE];
    scene_reset(scene);
    scene_file(scene, "flood", "now", "", lead);
    scene_file(scene, "flood", scene->rescue, "", trapped);
    merge(scene, trapped, lead);
    CHECK_STR(stage_take_routes(&scene->stage), "hook request.closed");
    CHECK_INT(count_sounding(KIOSK(scene)), 1);
    move(scene, OP_TAKE, lead, BY("head"));
    CHECK_INT(count(scene, "hook request.taken"), 2);
    CHECK_INT(count(scene, "robot "), 1);
    move(scene, OP_DONE, lead, BY("head"));
    CHECK_INT(count(scene, "hook request.closed"), 1);
    CHECK_INT(count(scene, "danger_closed"), 0);
}

static void test_a_false_alarm_is_not_reopened(struct scene *scene)
{
    char lead[TICKET_SIZE], trapped[TICKET_SIZE];
    scene_reset(scene);
    scene_file(scene, "flood", "now", "", lead);
    scene_file(scene, "flood", scene->rescue, "", trapped);
    merge(scene, trapped, lead);
    move(scene, OP_TAKE, lead, BY("head"));
    answer(scene, OP_ALARM_CLOSE, trapped, "head");
    for (int is_own = 0; is_own <= 1; is_own++) {
        move(scene, OP_DONE, lead, BY("head"));
        move(scene, OP_REOPEN, is_own ? trapped : lead, ",\"note\":\"N\"");
        CHECK_INT(count_sounding(KIOSK(scene)), is_own);
        if (!is_own) {
            move(scene, OP_TAKE, lead, BY("head"));
        }
    }
}

/* Files a report, and leaves only the rows that an earlier release would have made for it. */
static void file_before_upgrade(struct scene *scene, const char *kind, const char *urgency,
                                char ticket[TICKET_SIZE])
{
    struct db *db = store_db(HUB(scene));
    scene_file(scene, kind, urgency, "", ticket);
    db_run(db,
           "DELETE FROM feed WHERE tbl = 'alarm' AND substr(key, 1, 32) IN"
           " (SELECT id FROM alarm WHERE ticket = ?1)",
           "s", ticket);
    db_run(db, "DELETE FROM alarm WHERE ticket = ?1", "s", ticket);
    db_run(db, "UPDATE op SET data = json_remove(data, '$.danger') WHERE ticket = ?1", "s", ticket);
}

static void test_dangers_of_an_earlier_release(struct scene *scene)
{
    char held[TICKET_SIZE], waiting[TICKET_SIZE], secret[TICKET_SIZE], lead[TICKET_SIZE];
    scene_reset(scene);
    file_before_upgrade(scene, "flood", scene->rescue, held);
    file_before_upgrade(scene, "flood", scene->rescue, waiting);
    file_before_upgrade(scene, "abuse", "now", secret);
    scene_file(scene, "flood", "now", "", lead);
    move(scene, OP_TAKE, held, BY("head"));
    move(scene, OP_TAKE, lead, BY("liu"));
    db_script(store_db(HUB(scene)), strstr(format_36_danger, "INSERT"));
    stage_sync(&scene->stage);
    CHECK(is_pressing(scene, waiting) && is_pressing(scene, secret) && !is_pressing(scene, held));
    CHECK_INT(count_sounding(KIOSK(scene)), 1);
    merge(scene, held, lead);
    CHECK_INT(count_sounding(KIOSK(scene)), 2);
    CHECK_INT(count(scene, "robot request.raised"), 1);
    CHECK_INT(count(scene, "robot request.closed"), 0);
}

/* ---- content without the keys ---- */

/* A request whose time limit is two hours must call staff at night, even if its form has neither a
 * warning nor the key `arrival`. */
static void test_a_promise_at_night_calls_staff(const char *content)
{
    static struct scene scene;
    char ticket[TICKET_SIZE];
    scene_start(&scene, content);
    stage_add_channel(&scene.stage, "more-calls", MESSAGING_ALIYUN, "demo");
    struct verdict verdict;
    CHECK_INT(channel_remove(HUB(&scene), "phones", &verdict), OK);
    stage_clear(&scene.stage);
    scene_file(&scene, "fire-risk", "now", ",\"fields\":{\"what\":\"blocked\"}", ticket);
    stage_sync(&scene.stage);
    CHECK(count(&scene, "call ") > 0);
    CHECK_INT(world_int(HUB(&scene), "SELECT count(*) FROM alarm"), 0);
    const struct assumption *one = nullptr;
    SCOPED_ARENA arena = {};
    bool has_flood = false;
    for (one = assumed_list(store_catalogue(HUB(&scene)), "demo", LANG_EN, &arena); one != nullptr;
         one = one->next) {
        has_flood =
            has_flood || (str_starts(one->key, "flood.") && strstr(one->key, "true") != nullptr);
    }
    bool has_keys =
        str_equal(content, "kiosk-config") || strstr(content, "/8f451ba1/") != nullptr ||
        strstr(content, "/980583e1/") != nullptr || strstr(content, "/bcb53ca8/") != nullptr ||
        strstr(content, "/e2723c1e/") != nullptr || strstr(content, "/eb97a5e2/") != nullptr;
    CHECK(has_flood == !has_keys);
    scene_stop(&scene);
}

static void test_danger_is_inferred(void)
{
    static const struct {
        int minutes;
        const char *promise, *key;
        bool value, is_danger;
    } rows[] = {{15, "-", "arrival", true, true},
                {16, "16 分钟内有人来", "arrival", true, false},
                {10, "10 分钟内到场", "x", true, true},
                {10, "On site in 10 minutes", "x", true, true},
                {10, "10 分钟内回电", "x", true, false},
                {10, "10 分钟内到场", "danger_to_life", false, false},
                {600, "-", "danger_to_life", true, true}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        json_auto_t *urgency =
            json_pack("{s{sssi} s{ss} sb}", "within", "unit", "minutes", "n", rows[i].minutes,
                      "promise", "zh", rows[i].promise, rows[i].key, rows[i].value);
        CHECK_INT(inferred_is_danger(urgency), rows[i].is_danger);
    }
}

static void test_fire_is_inferred(void)
{
    static const struct {
        const char *type, *id, *name;
        int key; /* -1: the event has none */
        bool is_fire;
    } rows[] = {{"设备", "smoke", "报警", -1, true},
                {"设备", "yangan", "报警", -1, true},
                {"设备", "e1", "燃气泄漏", -1, true},
                {"烟感", "e1", "报警", -1, true},
                {"Smoke Detector", "e1", "Alarm", -1, true},
                {"充电棚", "e1", "电池起火", -1, true},
                {"充电棚", "e1", "Battery fire", -1, true},
                {"设备", "yangan-smoking", "烟雾报警", -1, true},
                {"独立烟感（电池款）", "e1", "报警", -1, true},
                {"烟感", "e1", "欠压报警", -1, false},
                {"烟感", "e1", "失联", -1, false},
                {"烟感", "e1", "信号弱", -1, false},
                {"烟感", "e1", "烟雾报警器电量低", -1, false},
                {"烟感", "e1", "设备被拆下", -1, false},
                {"烟感", "e1", "有人按铃求助", -1, false},
                {"灭火器箱", "e1", "报警", -1, false},
                {"水浸", "e1", "报警", -1, false},
                {"烟感", "no-smoke", "烟感报警", -1, false},
                {"水浸", "e1", "报警", 1, true},
                {"烟感", "smoke", "烟感报警", 0, false}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        json_auto_t *type = json_pack("{ss s{ss}}", "id", "t1", "name", "zh", rows[i].type);
        json_auto_t *event =
            json_pack("{ss s{ss} so*}", "id", rows[i].id, "name", "zh", rows[i].name, "fire",
                      rows[i].key >= 0 ? json_boolean(rows[i].key) : nullptr);
        if (sensor_event_is_fire(type, event) != rows[i].is_fire) {
            check_fail("row %zu of the fires is wrong", i);
        }
    }
}

static void test_a_message_names_a_public_building(struct scene *scene)
{
    scene_reset(scene);
    scene_file(scene, "flood", scene->rescue,
               ",\"fields\":{\"place\":{\"estate\":\"e\",\"building\":77}}", scene->ticket);
    stage_sync(&scene->stage);
    struct alarm alarm = {};
    CHECK_INT(open_alarms_copy(KIOSK(scene), "demo", &alarm, 1), 1);
    CHECK(strstr(alarm.where[LANG_ZH], "77") != nullptr);
    CHECK(stage_has_said(&scene->stage, alarm.where[LANG_ZH]));
}

/* The optional arguments are a content directory and a stride for test_table. */
int main(int argc, char **argv)
{
    static struct scene scene;
    int64_t stride = 1;
    if (argc == 3 && str_to_int(argv[2], 1, 99, &stride)) {
        test_table(argv[1], (size_t)stride);
        test_a_promise_at_night_calls_staff(argv[1]);
        return check_done();
    }
    test_danger_is_inferred();
    test_fire_is_inferred();
    scene_start(&scene, "kiosk-config");
    test_only_further_public_reports_spare_the_reserve(&scene);
    test_a_message_names_a_public_building(&scene);
    test_the_taker_reads_the_contact(&scene);
    test_systems_hear_of_a_group(&scene);
    test_a_false_alarm_is_not_reopened(&scene);
    test_dangers_of_an_earlier_release(&scene);
    test_a_report_after_the_copy(&scene);
    scene_stop(&scene);
    return check_done();
}
