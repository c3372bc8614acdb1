/* Tests wardens (building heads and volunteers): their accounts, their pages, and that they are
 * refused everything else. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/mechanism.h"
#include "core/domain/number.h"
#include "core/pages/ledger.h"
#include "core/staff/account.h"
#include "core/staff/member.h"
#include "features/escalation/incident.h"
#include "features/escalation/reach.h"
#include "features/residents/enter.h"
#include "features/wardens/warden.h"
#include "hub/web/browser.h"
#include "hub/web/routes/routes.h"
#include "lib/db/db.h"
#include "service/registry/features.h"
#include "service/staff_api/desk.h"
#include "support/check.h"

#define URGENCY                                                                                    \
    "\"urgencies\":[{\"id\":\"u\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":40}}]"
#define PLACED(id, class, more)                                                                    \
    ",[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"Kind-" id         \
    "\"," more URGENCY                                                                             \
    ",\"fields\":[{\"id\":\"at\",\"kind\":\"place\",\"place\":\"building\",\"class\":\"" class     \
    "\",\"label\":\"Q\"}]}]"
#define WITHOUT_JOT                                                                                \
    ",[\"estate\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"grid\":\"g1\",\"name\":\"E\","        \
    "\"buildings\":[{\"first\":1,\"last\":2,\"units\":1,\"floors\":1,\"rooms\":1}]}]"              \
    ",[\"care\",\"c\",{\"id\":\"c\",\"station\":\"demo\",\"erase_days\":10,\"kinds\":["            \
    "{\"id\":\"week\",\"name\":\"Weekly\",\"way\":\"visit\",\"every_days\":7}]}]" PLACED(          \
        "stairs", "open", "") PLACED("lunch", "staff", "")                                         \
        PLACED("quarrel", "open", "\"confidential\":true,")

static const char content[] = WITHOUT_JOT
    ",[\"request\",\"jot\",{\"id\":\"jot\",\"name\":\"JOT\",\"for_staff\":true," URGENCY
    ",\"fields\":[{\"id\":\"what\",\"kind\":\"text\",\"max\":40,\"required\":true,\"label\":\"Q\"}]}]";

/* Wang is the manager, and Liu the worker responsible for both elders. Zhou, the building rep,
 * looks after only the elder `mine`. */
struct stage {
    struct counter_world home;
    struct store *hub;
    struct browser wang, zhou;
    char liu_badge[BADGE_CODE_SIZE];
    char id[CONTENT_ID_SIZE], pin[PIN_SIZE], link[128];
    char mine[PERSON_ID_SIZE], other[PERSON_ID_SIZE];
    struct arena arena;
};
#define TEXT(stage, ...) arena_printf(&(stage)->arena, __VA_ARGS__)

static bool lacks(const struct browser *browser, const char *text)
{
    return strstr(browser->html, text) == nullptr;
}

static void read_after(const char *text, const char *mark, char *out, size_t size)
{
    const char *at = strstr(text, mark);
    at = at != nullptr ? at + strlen(mark) : "";
    (void)snprintf(out, size, "%.*s", (int)strcspn(at, "<\""), at);
}

static void care(struct stage *stage, enum op_kind kind, const char *person, json_t *body)
{
    struct verdict verdict;
    json_object_set_new(body, "person", json_string(person));
    json_object_set_new(body, "by", json_string("liu"));
    CHECK_INT(people_enter(stage->hub, nullptr, kind, body, nullptr, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void add_elder(struct stage *stage, const char *name, char out[PERSON_ID_SIZE])
{
    struct verdict verdict;
    struct op_id id;
    CHECK_INT(
        people_enter(stage->hub, nullptr, OP_RESIDENT,
                     json_pack("{sssssi}", "station", "demo", "estate", "e", "building", 1),
                     json_pack("{ssssss}", "name", name, "phone", "13800000021", "room", "501"),
                     &id, &verdict),
        OK);
    hex_encode(id.bytes, sizeof id.bytes, out);
    care(stage, OP_CARE_OPEN, out, json_object());
    care(stage, OP_CARE_BEGIN, out, json_pack("{ss}", "care", "week"));
}

/* Links the building rep's phone, with the link and the PIN that the manager's current page
 * shows. */
static void link_phone(struct stage *stage, struct browser *phone)
{
    read_after(stage->wang.html, "id=\"badge-pin\" class=\"number\">", stage->pin,
               sizeof stage->pin);
    read_after(stage->wang.html, "data-address=\"https:///counter", stage->link,
               sizeof stage->link);
    *phone = (struct browser){.home = &stage->home, .is_english = true};
    look(phone, stage->link);
    submit(phone, "name=\"pin\"", TEXT(stage, "pin=%s", stage->pin));
    CHECK_STR(phone->location, "/counter");
    follow(phone);
}

static void assign(struct stage *stage, const char *fields)
{
    look(&stage->wang, TEXT(stage, "/admin/warden/%s", stage->id));
    submit(&stage->wang, "name=\"place\"", fields);
    follow(&stage->wang);
}

static void begin(struct stage *stage)
{
    char badge[BADGE_CODE_SIZE];
    start(&stage->home);
    stage->hub = stage->home.world.hub.store;
    fixture_publish_changed(stage->hub, 2, nullptr, nullptr, content);
    hire(&stage->home, "liu", MEMBER_OFFICER, stage->liu_badge);
    hire(&stage->home, "wang", MEMBER_HEAD, badge);
    add_elder(stage, "Mine", stage->mine);
    add_elder(stage, "Stranger", stage->other);
    stage->wang = (struct browser){.home = &stage->home};
    sign_in(&stage->wang, badge, pin);
    look(&stage->wang, "/admin/add");
    submit(&stage->wang, "name=\"role\"", "name=Zhou&role=warden");
    read_after(stage->wang.location, "/admin/badge/", stage->id, sizeof stage->id);
    follow(&stage->wang);
    link_phone(stage, &stage->zhou);
    CHECK(says(&stage->zhou, "assigned you a building"));
    assign(stage, "place=e%2F1");
    CHECK(says(&stage->wang, "Stranger"));
    assign(stage, TEXT(stage, "place=e%%2F1&elder.%s=on", stage->mine));
    look(&stage->zhou, "");
}

/* Ends the test. stop() also checks that rebuilding the tables from the op log gives the same
 * rows. */
static void end(struct stage *stage)
{
    close_browser(&stage->wang);
    close_browser(&stage->zhou);
    stop(&stage->home);
    arena_fini(&stage->arena);
}

/* Counts the rows of `from`, a table with an optional WHERE clause. The SQL is copied each time,
 * because prepared statements are cached by the address of their text. */
static int64_t count(struct stage *stage, const char *from)
{
    return world_int(stage->hub, TEXT(stage, "SELECT count(*) FROM %s", from));
}

static void tap(struct stage *stage, const char *mark, const char *fields)
{
    submit(&stage->zhou, mark, fields);
    follow(&stage->zhou);
}

static void file_at(struct stage *stage, const char *kind, int building)
{
    struct test_kiosk *kiosk = &stage->home.world.kiosks[0];
    char ticket[TICKET_SIZE];
    number_make(1, (uint32_t)count(stage, "op"), ticket);
    world_settle(&stage->home.world);
    const char *more = TEXT(stage,
                            ",\"request\":\"%s\",\"grid\":\"g1\",\"urgency\":\"u\","
                            "\"fields\":{\"at\":{\"estate\":\"e\",\"building\":%d}}",
                            kind, building);
    CHECK_INT(world_do(kiosk->store, &kiosk->env, OP_FILE, ticket, more, PROOF_NONE).code,
              VERDICT_ACCEPTED);
    world_settle(&stage->home.world);
}

/* ---- the warden's pages ---- */

static void test_she_sees_her_elders_and_public_requests(void)
{
    static struct stage stage;
    begin(&stage);
    CHECK(says(&stage.zhou, "<b>Mine</b>") && says(&stage.zhou, "501") &&
          says(&stage.zhou, "1 to visit today"));
    CHECK(lacks(&stage.zhou, "Stranger") && lacks(&stage.zhou, "13800000021") &&
          lacks(&stage.zhou, "<script"));
    CHECK_INT(count(&stage, TEXT(&stage, "audit WHERE member = '%s'", stage.id)), 1);
    file_at(&stage, "stairs", 2);
    file_at(&stage, "lunch", 1);
    file_at(&stage, "quarrel", 1);
    look(&stage.zhou, "");
    CHECK(lacks(&stage.zhou, "Kind-"));
    file_at(&stage, "stairs", 1);
    look(&stage.zhou, "");
    CHECK(says(&stage.zhou, "Kind-stairs") && says(&stage.zhou, "Not accepted yet"));

    care(&stage, OP_CARE_CLOSE, stage.mine, json_object());
    tap(&stage, "value=\"seen\"", "result=seen");
    CHECK(says(&stage.zhou, "That was not saved") && lacks(&stage.zhou, "Mine"));
    CHECK_INT(count(&stage, "care_entry"), 0);
    end(&stage);
}

static void test_a_visit_is_noted_once_and_undone(void)
{
    static struct stage stage;
    struct member member;
    begin(&stage);
    struct store *kiosk = stage.home.world.kiosks[0].store;
    for (int i = 0; i < 2; i++) {
        post(&stage.zhou, "/building/visit",
             TEXT(&stage, "turn=1&person=%s&result=seen", stage.mine));
    }
    follow(&stage.zhou);
    CHECK(says(&stage.zhou, "Seen at") && lacks(&stage.zhou, "to visit today"));
    CHECK_INT(count(&stage, TEXT(&stage, "care_entry WHERE member = '%s'", stage.id)), 1);
    world_settle(&stage.home.world);
    CHECK(world_agrees(&stage.home.world, 0));
    CHECK(member_find_any(kiosk, "liu", &member) && !member_find_any(kiosk, stage.id, &member));
    CHECK_INT(count(&stage, TEXT(&stage, "feed WHERE key = '%s'", stage.id)), 0);
    look(&stage.wang, TEXT(&stage, "/ledger/care/enter/%s/visit", stage.mine));
    CHECK(says(&stage.wang, "Zhou"));

    tap(&stage, "name=\"undo\"", "");
    CHECK(says(&stage.zhou, "Undone.") && says(&stage.zhou, "1 to visit today"));
    post(&stage.zhou, "/building/visit", TEXT(&stage, "person=%s&result=seen", stage.other));
    post(&stage.zhou, "/building/visit", TEXT(&stage, "person=%s&result=moved", stage.mine));
    stage.zhou.is_writer_busy = true;
    post(&stage.zhou, "/building/visit", TEXT(&stage, "person=%s&result=seen", stage.mine));
    CHECK_STR(stage.zhou.location, "/counter?why=failed");
    stage.zhou.is_writer_busy = false;
    CHECK_INT(count(&stage, "care_entry WHERE undone = ''"), 0);

    look(&stage.zhou, "");
    pass(&stage.home, 60 * (int64_t)MINUTE_MS);
    tap(&stage, "value=\"seen\"", "result=seen");
    CHECK(says(&stage.zhou, "That was not saved. Enter your PIN"));
    tap(&stage, "name=\"pin\"", TEXT(&stage, "pin=%s", stage.pin));
    CHECK(says(&stage.zhou, "<b>Mine</b>"));
    end(&stage);
}

static void read_last_ticket(struct stage *stage)
{
    struct query *query =
        db_query(store_db(stage->hub), "SELECT ticket FROM request ORDER BY op DESC", "");
    CHECK(query_next(query));
    str_copy(stage->home.ticket, TICKET_SIZE, query_text(query, 0));
    query_end(query);
}

static const char *read_announcement(struct stage *stage)
{
    struct incident incident;
    read_last_ticket(stage);
    return incident_read(stage->hub, REACH_REQUEST, stage->home.ticket, &stage->arena, &incident)
               ? incident.title.zh
               : "";
}

/* Tests the time that the building rep's page shows for an unanswered door. Staff may record
 * yesterday's visit, whose hour is then unknown. */
static void test_a_door_has_its_time(void)
{
    static struct stage stage;
    begin(&stage);
    instant now = stage.home.world.clock.wall;
    care(&stage, OP_CARE_ENTER, stage.mine,
         json_pack("{sssssi}", "way", "visit", "result", "no_answer", "day",
                   (int)day_of_instant(now) - 1));
    look(&stage.zhou, "");
    CHECK(says(&stage.zhou,
               TEXT(&stage, "%s: no answer", text_day(&stage.arena, LANG_EN, now - DAY_S))));
    tap(&stage, "value=\"seen\"", "result=no_answer");
    CHECK(says(&stage.zhou, TEXT(&stage, "oday %s: no answer", text_clock(&stage.arena, now))));
    CHECK_STR(read_announcement(&stage), "老人没开门");
    look(&stage.zhou, "/building/report");
    submit(&stage.zhou, "name=\"about\"",
           TEXT(&stage, "about=%s&finding=pills&when=soon", stage.mine));
    CHECK_STR(read_announcement(&stage), "楼栋长报的情况");
    end(&stage);
}

static void test_an_unanswered_door_reaches_the_steward(void)
{
    static struct stage stage;
    begin(&stage);
    tap(&stage, "value=\"seen\"", "result=no_answer");
    tap(&stage, "value=\"seen\"", "result=no_answer");
    CHECK(says(&stage.zhou, "Mine · No answer at the door") &&
          says(&stage.zhou, "Not accepted yet") && says(&stage.zhou, "Please go again"));
    CHECK_INT(count(&stage, "care_entry WHERE result = 'no_answer'"), 2);
    CHECK_INT(count(&stage, "request WHERE kind = 'jot'"), 1);
    CHECK_INT(
        count(
            &stage,
            "request r JOIN request_promise p ON p.op = r.op WHERE owner = 'liu' AND grid = 'g1' AND p.due_at = filed_at + 7200"),
        1);
    read_last_ticket(&stage);
    pass(&stage.home, 121 * (int64_t)MINUTE_MS);
    look(&stage.zhou, "");
    tap(&stage, "name=\"pin\"", TEXT(&stage, "pin=%s", stage.pin));
    CHECK(says(&stage.zhou, "Overdue"));

    struct browser liu = {.home = &stage.home};
    sign_in(&liu, stage.liu_badge, pin);
    look(&liu, "");
    CHECK(says(&liu, stage.home.ticket) && says(&liu, "没开门"));
    move(&liu, "transfer", TEXT(&stage, "&note=n&to=%s", stage.id));
    CHECK_INT(count(&stage, "request WHERE owner = 'liu'"), 1);
    move(&liu, "take", "");
    look(&liu, TEXT(&stage, "/matter/%s", stage.home.ticket));
    CHECK(says(&liu, "没开门") && says(&liu, "Zhou"));
    look(&stage.zhou, "");
    CHECK(says(&stage.zhou, "In progress"));
    move(&liu, "done", "&note=Private");
    look(&stage.zhou, "");
    CHECK(says(&stage.zhou, ">Done<") && lacks(&stage.zhou, "Private"));

    CHECK_INT(count(&stage, "warden_report"), 1);
    care(&stage, OP_RESIDENT_STATE, stage.mine, json_pack("{ss}", "state", "moved"));
    for (int day = 0; day <= PEOPLE_ERASE_DAYS; day++) {
        pass(&stage.home, (int64_t)DAY_S * 1000);
        world_hub_time(&stage.home.world);
    }
    CHECK_INT(count(&stage, "warden_report") + count(&stage, "warden_elder"), 0);
    close_browser(&liu);
    end(&stage);
}

static void test_findings(void)
{
    static struct stage stage;
    begin(&stage);
    look(&stage.zhou, "/building/report");
    CHECK(lacks(&stage.zhou, "checked") && lacks(&stage.zhou, "Stranger"));
    submit(&stage.zhou, "name=\"about\"",
           TEXT(&stage, "about=%s&finding=pills&when=later&words=Tablets", stage.other));
    CHECK(says(&stage.zhou, "Choose who it is about") && says(&stage.zhou, "Tablets"));
    tap(&stage, "name=\"about\"",
        TEXT(&stage, "about=%s&finding=pills&when=later&words=Tablets", stage.mine));
    CHECK(says(&stage.zhou, "Mine · Low on pills"));
    CHECK_INT(count(&stage, "request WHERE owner = 'liu' AND due_at > filed_at + 7200"), 1);
    CHECK_INT(count(&stage, "op WHERE body LIKE '%Tablets%' OR body LIKE '%pills%'"), 0);
    CHECK_INT(count(&stage, "care_entry"), 0);
    post(&stage.zhou, "/building/report",
         TEXT(&stage, "about=%s&finding=meals&when=soon&met=1", stage.mine));
    CHECK_INT(count(&stage, "care_entry WHERE result = 'seen'"), 1);
    post(&stage.zhou, "/building/report", "about=building&finding=unsafe&when=soon");
    CHECK_INT(count(&stage, "request WHERE kind = 'jot' AND grid = 'g1'"), 3);
    CHECK_INT(count(&stage, "alarm"), 0);
    post(&stage.zhou, "/building/report", "about=building&finding=other&when=danger");
    CHECK_STR(stage.zhou.location, "/counter?done=alarmed");
    CHECK_INT(count(&stage, "alarm JOIN request USING(ticket)"), 1);
    CHECK_INT(count(&stage, "alarm WHERE where_zh LIKE '%号楼'"), 1);

    assign(&stage, "place=e%2F1");
    look(&stage.zhou, "");
    CHECK(says(&stage.zhou, "Low on pills") && lacks(&stage.zhou, "Mine"));
    assign(&stage, TEXT(&stage, "place=e%%2F1&elder.%s=on", stage.mine));
    fixture_publish_changed(stage.hub, 3, nullptr, nullptr, WITHOUT_JOT);
    look(&stage.zhou, "/building/report");
    CHECK(says(&stage.zhou, "cannot be sent from here"));
    post(&stage.zhou, "/building/report", "about=building&finding=unsafe&when=soon");
    CHECK(says(&stage.zhou, "Please call the station"));
    post(&stage.zhou, "/building/visit", TEXT(&stage, "person=%s&result=no_answer", stage.mine));
    CHECK_STR(stage.zhou.location, "/counter?why=untold");
    end(&stage);
}

/* ---- everything else ---- */

static void check_refused(struct stage *stage, const char *path)
{
    const char *fields =
        TEXT(stage, "ticket=%s&move=take&find=Stranger&at=care", stage->home.ticket);
    look(&stage->zhou, path);
    int shown = stage->zhou.status;
    post(&stage->zhou, path, fields);
    if (shown != 403 || stage->zhou.status != 403 || lacks(&stage->zhou, "only for the station")) {
        check_fail("%s answers a warden with %d and %d", path, shown, stage->zhou.status);
    }
}

static void check_questions(struct stage *stage)
{
    static const char *const questions[] = {
        "list",      "overview", "matter", "guests", "guest",    "day",    "slip", "held",
        "concerned", "sessions", "there",  "shelf",  "receipts", "ledger", "copy", "open"};
    struct desk desk = {.store = stage->hub,
                        .env = &stage->home.world.hub.env,
                        .now = stage->home.world.clock.wall,
                        .keys = &stage->home.world.hub.keys};
    CHECK(member_find_any(stage->hub, stage->id, &desk.member));
    for (size_t i = 0; i < sizeof questions / sizeof questions[0]; i++) {
        SCOPED_BUF answer = {};
        json_auto_t *question = json_pack("{ssssss}", "what", questions[i], "ticket",
                                          stage->home.ticket, "path", "care");
        desk_answer(&desk, question, &answer);
        CHECK_STR(answer.data, "{\"refused\":\"no_right\"}");
    }
}

static void test_everything_else_is_refused(void)
{
    static struct stage stage;
    size_t n = 0;
    begin(&stage);
    int64_t ops = count(&stage, "op");
    for (const char *path; (path = routes_find_path(n)) != nullptr; n++) {
        if (strlen(path) > 1 && !str_equal(path, "/in") && !str_equal(path, "/out") &&
            !str_equal(path, "/link/*") && !str_equal(path, "/retry") &&
            !str_equal(path, "/scan/*")) {
            int len = (int)strcspn(path, "*");
            check_refused(&stage, TEXT(&stage, "%.*s%s", len, path,
                                       path[len] == '*' ? stage.home.ticket : ""));
        }
    }
    CHECK(n > 60);
    /* A slip that the warden scans opens the resident's own page, as on any other phone. */
    look(&stage.zhou, TEXT(&stage, "/scan/%s.TOKEN", stage.home.ticket));
    CHECK_INT(stage.zhou.status, 303);
    CHECK(strncmp(stage.zhou.location, "/T/", 3) == 0);
    check_refused(&stage, TEXT(&stage, "/photos/matter/%s", stage.home.ticket));
    check_refused(&stage, TEXT(&stage, "/resident/%s", stage.mine));
    for (const struct mechanism *const *one = mechanisms; *one != nullptr; one++) {
        if ((*one)->ledger != nullptr) {
            check_refused(&stage, TEXT(&stage, "/ledger/%s", (*one)->ledger->word));
        }
    }
    check_questions(&stage);
    /* The only new ops are the records of the refused attempts. */
    int64_t logged = count(&stage, "op WHERE kind = 'read' AND code = 'refused'");
    CHECK(logged > 0);
    CHECK_INT(count(&stage, "op"), ops + logged);
    look(&stage.zhou, "");
    CHECK(says(&stage.zhou, "<b>Mine</b>"));
    end(&stage);
}

/* ---- the account ---- */

static void test_she_is_no_colleague(void)
{
    static struct stage stage;
    struct member wanted;
    begin(&stage);
    CHECK_INT((int64_t)member_list(stage.hub, "", nullptr, 0), 3);
    look(&stage.wang, "/requests");
    CHECK(says(&stage.wang, "liu") && lacks(&stage.wang, "Zhou"));
    look(&stage.wang, "/admin");
    CHECK(says(&stage.wang, TEXT(&stage, "data-warden=\"%s\"", stage.id)) &&
          lacks(&stage.wang, TEXT(&stage, "data-account=\"%s\"", stage.id)));
    struct account_change change = {ACCOUNT_CHANGE, nullptr, &wanted};
    CHECK(member_find_any(stage.hub, stage.id, &wanted));
    wanted.station[0] = '\0';
    CHECK_INT(account_check(stage.hub, &change), ADMIN_WARDEN_STATION);
    wanted.role = MEMBER_OFFICER;
    CHECK_INT(account_check(stage.hub, &change), ADMIN_WARDEN_APART);
    CHECK(member_find(stage.hub, "liu", &wanted));
    wanted.role = MEMBER_WARDEN;
    CHECK_INT(account_check(stage.hub, &change), ADMIN_WARDEN_APART);

    struct browser liu = {.home = &stage.home};
    sign_in(&liu, stage.liu_badge, pin);
    look(&liu, "");
    post(&liu, TEXT(&stage, "/admin/warden/%s", stage.id), "place=e%2F2");
    CHECK_INT(liu.status, 403);
    post(&liu, "/building/visit", TEXT(&stage, "person=%s&result=seen", stage.mine));
    CHECK_INT(count(&stage, "care_entry"), 0);
    assign(&stage, "place=e%2F9");
    CHECK_INT(count(&stage, "warden WHERE building = 1"), 1);
    close_browser(&liu);
    end(&stage);
}

static void test_a_new_phone_and_the_end(void)
{
    static struct stage stage;
    struct browser second = {.home = &stage.home};
    begin(&stage);
    look(&second, stage.link);
    CHECK_STR(second.location, "/counter?why=link_over");
    close_browser(&second);
    look(&stage.wang, TEXT(&stage, "/admin/renew/%s", stage.id));
    submit(&stage.wang, "name=\"version\"", "");
    follow(&stage.wang);
    link_phone(&stage, &second);
    CHECK(says(&second, "<b>Mine</b>"));
    look(&stage.zhou, "");
    CHECK(lacks(&stage.zhou, "Mine"));
    post(&second, "/building/report", "about=building&finding=broken&when=later");
    look(&stage.wang, TEXT(&stage, "/admin/end/%s", stage.id));
    submit(&stage.wang, "/admin/end/", "");
    look(&second, "");
    CHECK(lacks(&second, "Mine"));
    CHECK_INT(count(&stage, "warden_elder"), 0);
    CHECK_INT(count(&stage, "request WHERE kind = 'jot' AND closed_at IS NULL"), 1);
    world_hub_time(&stage.home.world);
    close_browser(&second);
    end(&stage);
}

static void test_a_report_needs_no_active_kiosk(void)
{
    static struct stage stage;
    begin(&stage);
    post(&stage.wang, "/admin/retire/demo-1", "");
    post(&stage.wang, "/admin/retire/demo-2", "");
    CHECK_INT(count(&stage, "kiosk WHERE state = 'active'"), 0);
    post(&stage.zhou, "/building/report", "about=building&finding=other&when=danger");
    CHECK_STR(stage.zhou.location, "/counter?done=alarmed");
    CHECK_INT(count(&stage, "alarm JOIN request USING(ticket) WHERE station = 'demo'"), 1);
    end(&stage);
}

static void test_only_her_words_end_an_absence(void)
{
    static struct stage stage;
    begin(&stage);
    care(&stage, OP_CARE_ENTER, stage.mine,
         json_pack("{ss ss si}", "way", "visit", "result", "hospital", "day",
                   (int)day_of_instant(stage.home.world.clock.wall)));
    tap(&stage, "value=\"seen\"", "result=no_answer");
    CHECK(says(&stage.zhou, "In hospital") && count(&stage, "warden_report") == 0);
    CHECK(says(&stage.zhou, "Seen, still in hospital") && lacks(&stage.zhou, "all is well"));
    stage.home.world.clock.wall++;
    tap(&stage, "value=\"met\"", "result=met");
    CHECK(says(&stage.zhou, "Seen at") && says(&stage.zhou, "In hospital"));
    tap(&stage, "name=\"undo\"", "");
    post(&stage.zhou, "/building/visit", TEXT(&stage, "person=%s&result=seen", stage.mine));
    CHECK_INT(count(&stage, "care_entry WHERE result = 'seen' AND undone = ''"), 1);
    CHECK_INT(count(&stage, "resident WHERE state = 'in_hospital'"), 1);
    look(&stage.zhou, "");
    tap(&stage, "name=\"undo\"", "");
    tap(&stage, "value=\"met\"", "result=seen");
    CHECK(says(&stage.zhou, "Seen at") && lacks(&stage.zhou, "In hospital"));
    end(&stage);
}

int main(void)
{
    test_only_her_words_end_an_absence();
    test_she_sees_her_elders_and_public_requests();
    test_a_visit_is_noted_once_and_undone();
    test_an_unanswered_door_reaches_the_steward();
    test_a_door_has_its_time();
    test_findings();
    test_a_report_needs_no_active_kiosk();
    test_everything_else_is_refused();
    test_she_is_no_colleague();
    test_a_new_phone_and_the_end();
    return check_done();
}
