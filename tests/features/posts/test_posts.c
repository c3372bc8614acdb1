/* Tests that changing a staff member's post narrows that member's rights at once, sends no more
 * work or alarms for the old post, and is brought to a manager's attention. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/migrations/migrations.h"
#include "core/pages/ledger.h"
#include "core/staff/account.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/alarm_chain/chain.h"
#include "features/escalation/on_duty.h"
#include "features/escalation/stage.h"
#include "features/posts/review.h"
#include "features/residents/enter.h"
#include "support/check.h"

static const char content[] =
    ",['grid','g2',{'id':'g2','station':'demo','name':'South','steward':'Officer Sun',"
    "'steward_hours':'Always','steward_phone':'13800000009'}],"
    "['estate','s',{'id':'s','station':'demo','grid':'g2','name':'Oaks',"
    "'buildings':[{'first':1,'last':2,'units':1,'floors':1,'rooms':1}]}],"
    "['duty','wed',{'id':'wed','station':'demo','name':'Sun','phone':'13800000009',"
    "'weekdays':['wed'],'starts':'18:00','ends':'22:00'}],"
    "['roster','t',{'id':'t','station':'demo','name':'Team','backgrounds':[{'id':'b'}],"
    "'posts':[{'id':'rep','name':'Rep','level':'building'},"
    "{'id':'full','name':'Officer','level':'grid'}]}]";

struct scene {
    struct stage stage;
    struct store *hub;
    struct clerk sun; /* the community worker of the area g2 */
    struct arena arena;
};
#define TEXT(scene, ...) arena_printf(&(scene)->arena, __VA_ARGS__)

static void change(struct scene *scene, enum account_action action, const struct member *wanted)
{
    enum admin_refusal refusal;
    CHECK_INT(
        account_submit(scene->hub, &(struct account_change){action, nullptr, wanted}, &refusal),
        OK);
    CHECK_INT(refusal, ADMIN_ALLOWED);
    stage_sync(&scene->stage);
}

static void give_post(struct scene *scene, struct clerk *clerk, const char *station,
                      enum member_role role, const char *grids)
{
    (void)str_copy(clerk->member.station, sizeof clerk->member.station, station);
    (void)str_copy(clerk->member.grids, sizeof clerk->member.grids, grids);
    clerk->member.role = role;
    change(scene, ACCOUNT_CHANGE, &clerk->member);
}

static void begin(struct scene *scene)
{
    *scene = (struct scene){.hub = nullptr};
    stage_start_with(&scene->stage, nullptr, content);
    scene->hub = scene->stage.world.hub.store;
    hire_alone(&scene->stage.world, "sun", MEMBER_OFFICER, "demo", &scene->sun);
    (void)str_copy(scene->sun.member.name, sizeof scene->sun.member.name, "Sun");
    give_post(scene, &scene->sun, "demo", MEMBER_OFFICER, "g2");
}

/* Ends the test. stage_stop also checks that rebuilding the tables from the op log gives the same
 * rows. */
static void end(struct scene *scene)
{
    stage_stop(&scene->stage);
    arena_fini(&scene->arena);
}

static struct mention_search search_demo(struct scene *scene)
{
    return (struct mention_search){scene->hub, &scene->arena, LANG_EN,
                                   scene->stage.world.clock.wall, "demo"};
}

static struct review_counts count(struct scene *scene)
{
    struct mention_search search = search_demo(scene);
    return review_count(&search, mentions_read_accounts(search.store, search.arena));
}

static int count_stale(struct scene *scene, enum mention_kind kind)
{
    struct mention_search search = search_demo(scene);
    int n = 0;
    for (const struct mention *one = mentions_list_departed(&search); one != nullptr;
         one = one->next) {
        n += one->kind == kind;
    }
    return n;
}

/* Makes the op at the kiosk, syncs, and returns the reason in the hub's verdict. The op's id is
 * written to `id` unless that is NULL. */
static enum reason act(struct scene *scene, const struct clerk *by, enum op_kind kind,
                       const char *members, char id[ALARM_ID_SIZE])
{
    char made[ALARM_ID_SIZE];
    struct op_id op;
    id = id != nullptr ? id : made;
    stage_make(&scene->stage, by, kind, TEXT(scene, "{'by':'%s',%s}", by->member.id, members), id);
    stage_sync(&scene->stage);
    CHECK(hex_decode(id, op.bytes, sizeof op.bytes));
    return work_verdict(&scene->stage.world, &op).reason;
}

/* ---- the rota ---- */

static enum chain_state judge_rota(struct scene *scene)
{
    struct chain_question question = {scene->hub, &scene->arena, store_catalogue(scene->hub),
                                      "demo",     LANG_EN,       scene->stage.world.clock.wall};
    return alarm_chain_judge(&question).links[CHAIN_ROTA].state;
}

/* Checks that hub and kiosk agree on which phone is on duty at that time. */
static void expect_on_duty(struct scene *scene, int days_on, int hour, const char *phone)
{
    struct store *const stores[] = {scene->hub, scene->stage.world.kiosks[0].store};
    instant at =
        instant_of_day(day_of_instant(scene->stage.world.clock.wall) + days_on, hour * HOUR_S);
    for (size_t i = 0; i < 2; i++) {
        CHECK_STR(on_duty_phone(store_catalogue(stores[i]), "demo", at), phone);
    }
}

static void test_an_alarm_passes_over_an_officer_who_has_moved(void)
{
    struct scene scene;
    struct stage *stage = &scene.stage;
    char id[ALARM_ID_SIZE];
    begin(&scene);
    stage_add_channel(stage, "phones", MESSAGING_ALIYUN, "demo");
    stage_set_phone(stage, "head", HEAD_MOBILE);
    stage_set_phone(stage, "liu", LIU_MOBILE);
    stage_leap(stage, 0, 23);
    stage_clear(stage);
    stage_make(stage, nullptr, OP_SOS, "{}", id);
    stage_sync(stage);
    CHECK_STR(stage_take_routes(stage), "call " LIU_MOBILE ", text " LIU_MOBILE);
    CHECK(judge_rota(&scene) != CHAIN_BROKEN);
    expect_on_duty(&scene, 0, 23, DUTY_MOBILE);

    give_post(&scene, &stage->liu, "next", MEMBER_OFFICER, "");
    /* The alarm that is ringing goes to the manager at once, and so does a new one. */
    CHECK_STR(stage_take_routes(stage), "call " HEAD_MOBILE ", text " HEAD_MOBILE);
    stage_move(stage, &stage->head, OP_ALARM_CLOSE, id);
    stage_sync(stage);
    stage_pass(stage, 30 * MINUTE_S);
    stage_clear(stage);
    stage_make(stage, nullptr, OP_SOS, "{}", id);
    stage_sync(stage);
    CHECK_STR(stage_take_routes(stage), "call " HEAD_MOBILE ", text " HEAD_MOBILE);
    CHECK_INT(judge_rota(&scene), CHAIN_BROKEN);
    CHECK_INT(count(&scene).places, 2); /* Liu is still named in two duties, Night and Noon */
    expect_on_duty(&scene, 0, 23, "");
    world_restart_kiosk(&stage->world, 0);
    expect_on_duty(&scene, 0, 23, "");

    give_post(&scene, &stage->liu, "demo", MEMBER_OFFICER, "g1");
    expect_on_duty(&scene, 0, 23, DUTY_MOBILE);
    CHECK_INT(review_sum(count(&scene)), 0);
    end(&scene);
}

static const char *name_officer(struct store *store)
{
    const struct catalogue *catalogue = store_catalogue(store);
    return catalogue->grids[catalogue->grids_len - 1].steward.zh;
}

static void test_content_that_has_only_her_name(void)
{
    struct scene scene;
    struct clerk namesake;
    begin(&scene);
    const char *station =
        TEXT(&scene, "%s", catalogue_find_station(store_catalogue(scene.hub), "demo")->name.zh);
    /* This account of another station has the same name as the duty "Evening". It has never worked
     * here, so changing its post must not affect this rota. */
    hire_alone(&scene.stage.world, "Evening", MEMBER_OFFICER, "next", &namesake);
    give_post(&scene, &namesake, "next", MEMBER_GREETER, "");
    expect_on_duty(&scene, 0, 19, "010-65529988");

    const struct {
        const char *station, *grids;
        enum member_role role;
        bool has_duty, has_grid;
    } posts[] = {{"demo", "g1", MEMBER_OFFICER, true, false},
                 {"demo", "g1 g2", MEMBER_OFFICER, true, true},
                 {"demo", "g2", MEMBER_GREETER, true, false},
                 {"", "g2", MEMBER_HEAD, true, true},
                 {"next", "g2", MEMBER_HEAD, false, false}};
    for (size_t i = 0; i < sizeof posts / sizeof posts[0]; i++) {
        give_post(&scene, &scene.sun, posts[i].station, posts[i].role, posts[i].grids);
        expect_on_duty(&scene, 1, 19, posts[i].has_duty ? "13800000009" : "");
        CHECK_STR(name_officer(scene.hub), posts[i].has_grid ? "Officer Sun" : station);
        CHECK_STR(name_officer(scene.stage.world.kiosks[0].store), name_officer(scene.hub));
        CHECK_INT(count(&scene).places, !posts[i].has_duty + !posts[i].has_grid);
    }
    end(&scene);
}

/* The migration to format 41 must find the same former posts of staff in the op log as today's code
 * records, and send them to the kiosks. */
static void test_a_move_before_the_upgrade(void)
{
    struct scene scene;
    begin(&scene);
    give_post(&scene, &scene.stage.liu, "next", MEMBER_OFFICER, "");
    int64_t n = world_int(scene.hub, "SELECT count(*) FROM former_post");
    db_script(scene.hub->db, "DROP TABLE former_post; DROP TABLE warden_card;"
                             "DROP INDEX roster_card_ended;"
                             "DELETE FROM feed WHERE tbl = 'former_post'");
    db_script(scene.hub->db, format_41_posts);
    CHECK_INT(db_status(scene.hub->db), OK);
    stage_sync(&scene.stage);
    CHECK_INT(world_int(scene.hub, "SELECT count(*) FROM former_post"), n);
    CHECK_INT(world_int(scene.hub, "SELECT count(*) FROM feed WHERE tbl = 'former_post'"), n);
    CHECK(n > 0 && world_holds(&scene.stage.world));
    end(&scene);
}

/* ---- care files ---- */

static const char *add_elder(struct scene *scene, const struct clerk *by, const char *estate,
                             int building)
{
    struct verdict verdict;
    struct op_id id;
    char *person = arena_alloc(&scene->arena, PERSON_ID_SIZE);
    CHECK_INT(people_enter(
                  scene->hub, nullptr, OP_RESIDENT,
                  json_pack("{sssssi}", "station", "demo", "estate", estate, "building", building),
                  json_pack("{ss}", "name", MARKER), &id, &verdict),
              OK);
    hex_encode(id.bytes, sizeof id.bytes, person);
    stage_sync(&scene->stage);
    CHECK_INT(act(scene, by, OP_CARE_OPEN, TEXT(scene, "'person':'%s'", person), nullptr),
              REASON_NONE);
    return person;
}

static const char *steward_of(struct scene *scene, const char *person)
{
    struct care_file file;
    CHECK(care_file_find(scene->hub, person, &file));
    return TEXT(scene, "%s", file.steward);
}

static void test_files_leave_with_the_grid(void)
{
    struct scene scene;
    struct stage *stage = &scene.stage;
    begin(&scene);
    const char *north = add_elder(&scene, &stage->liu, "e", 77),
               *south = add_elder(&scene, &scene.sun, "s", 1);
    const char *lent = add_elder(&scene, &scene.sun, "s", 2);
    const char *own = add_elder(&scene, &stage->head, "e", 77),
               *other = add_elder(&scene, &stage->head, "s", 1);
    CHECK_INT(act(&scene, &scene.sun, OP_CARE_STEWARD,
                  TEXT(&scene, "'person':'%s','to':'liu'", lent), nullptr),
              REASON_NONE);
    CHECK_INT(count(&scene).other_grid, 1);

    give_post(&scene, &stage->liu, "demo", MEMBER_OFFICER, "");
    CHECK_STR(steward_of(&scene, north), "");
    /* Liu keeps this care file, which she holds as Sun's stand-in. */
    CHECK_STR(steward_of(&scene, lent), "liu");
    struct care_file file;
    CHECK(care_file_find(scene.hub, north, &file) && !care_may(&stage->liu.member, &file));
    CHECK_INT(count(&scene).uncovered, 1);
    CHECK_INT(count_stale(&scene, MENTION_FILES), 1);

    give_post(&scene, &stage->head, "demo", MEMBER_OFFICER, "g1");
    CHECK_STR(steward_of(&scene, own), "head");
    CHECK_STR(steward_of(&scene, other), "");

    /* An earlier release's change of post had no `narrows`, and left the care files with the worker
     * who no longer covers them. They must still be listed for the manager. */
    SCOPED_BUF body = {};
    struct verdict verdict;
    (void)str_copy(scene.sun.member.grids, sizeof scene.sun.member.grids, "g1");
    member_put_body(&scene.sun.member, &body);
    memcpy(strstr(body.data, ",\"narrows\""), "}", 2);
    CHECK_INT(store_submit(
                  scene.hub, OP_MEMBER, body.data, nullptr,
                  &(struct apply_context){.arrived_at = stage->world.clock.wall, .by_staff = true},
                  nullptr, &verdict),
              OK);
    CHECK_STR(steward_of(&scene, south), "sun");
    CHECK_INT(count(&scene).other_grid, 2);
    end(&scene);
}

/* ---- the team ---- */

static size_t count_elders(struct scene *scene, const struct clerk *warden)
{
    struct warden_charge charge;
    warden_find_charge(scene->hub, &warden->member, &charge);
    return charge.elders_len;
}

static void add_warden(struct scene *scene, const char *id, int building, const char *elders,
                       struct clerk *out)
{
    enum admin_refusal refusal;
    hire_alone(&scene->stage.world, id, MEMBER_WARDEN, "demo", out);
    CHECK_INT(warden_assign(scene->hub, nullptr, id,
                            TEXT(scene, "{\"estate\":\"s\",\"building\":%d,\"people\":[%s]}",
                                 building, elders),
                            &refusal),
              OK);
    CHECK_INT(refusal, ADMIN_ALLOWED);
}

static const char *add_card(struct scene *scene, json_t *body)
{
    struct verdict verdict;
    struct op_id op;
    char *id = arena_alloc(&scene->arena, ALARM_ID_SIZE);
    json_object_update_new(body, json_pack("{ss ss ss ss ss}", "station", "demo", "by", "head",
                                           "grid", "g2", "background", "b", "way", "self"));
    CHECK_INT(people_enter(scene->hub, nullptr, OP_ROSTER_ADD, body,
                           json_pack("{ss}", "name", "zhou"), &op, &verdict),
              OK);
    CHECK_INT(verdict.reason, REASON_NONE);
    hex_encode(op.bytes, sizeof op.bytes, id);
    stage_sync(&scene->stage);
    return id;
}

#define AT_DEMO(scene, by, kind, ...)                                                              \
    act((scene), (by), (kind), TEXT((scene), "'station':'demo'," __VA_ARGS__), nullptr)

static void test_a_building_head_leaves_the_team(void)
{
    struct scene scene;
    struct clerk zhou, wu;
    const struct clerk *head = &scene.stage.head;
    begin(&scene);
    const char *elder = add_elder(&scene, &scene.sun, "s", 1);
    add_warden(&scene, "zhou", 1, TEXT(&scene, "\"%s\"", elder), &zhou);
    add_warden(&scene, "wu", 2, "", &wu);
    const char *card =
        add_card(&scene, json_pack("{ss ss si}", "post", "rep", "estate", "s", "building", 1));
    const char *namesake =
        add_card(&scene, json_pack("{ss ss si}", "post", "rep", "estate", "s", "building", 1));
    CHECK_INT(count(&scene).unlinked, 2);
    CHECK_INT(AT_DEMO(&scene, head, OP_WARDEN_LINK, "'member':'zhou','card':'%s'", "00"),
              REASON_NOT_ON_ROSTER);
    CHECK_INT(AT_DEMO(&scene, head, OP_WARDEN_LINK, "'member':'wu','card':'%s'", card),
              REASON_NONE);
    CHECK_INT(count_stale(&scene, MENTION_BUILDING), 1);
    CHECK_INT(AT_DEMO(&scene, head, OP_WARDEN_LINK, "'member':'zhou','card':'%s'", card),
              REASON_NONE);
    /* The roster card has moved from Wu's account to Zhou's, so Wu's counts as unlinked again. */
    CHECK_INT(count(&scene).unlinked, 1);
    CHECK_INT(AT_DEMO(&scene, head, OP_WARDEN_LINK, "'member':'%s'", "wu"), REASON_NONE);
    CHECK_INT(review_sum(count(&scene)), 0);

    CHECK_INT(AT_DEMO(&scene, &scene.sun, OP_ROSTER_END, "'person':'%s','warden':'zhou'", namesake),
              REASON_NOT_ALLOWED_NOW);
    CHECK_INT(AT_DEMO(&scene, &scene.sun, OP_ROSTER_END, "'person':'%s'", namesake), REASON_NONE);
    CHECK_INT(count_elders(&scene, &zhou), 1);
    CHECK_INT(AT_DEMO(&scene, &scene.sun, OP_ROSTER_END, "'person':'%s'", card), REASON_NONE);
    CHECK_INT(count_elders(&scene, &zhou), 0);
    /* two things still name Zhou: the assigned building, and the open account */
    CHECK_INT(count(&scene).places, 2);

    /* Zhou's building cannot be passed to Wu, who already has one. */
    CHECK_INT(AT_DEMO(&scene, head, OP_WARDEN_PASS, "'member':'zhou','to':'%s'", "wu"),
              REASON_NOT_ALLOWED_NOW);
    CHECK_INT(
        AT_DEMO(&scene, head, OP_WARDEN_PASS, "'member':'zhou','to':'wu','person':'%s'", elder),
        REASON_NONE);
    CHECK_INT(count_elders(&scene, &wu), 1);
    CHECK_INT(
        AT_DEMO(&scene, head, OP_WARDEN_PASS, "'member':'wu','to':'zhou','person':'%s'", elder),
        REASON_NOT_ALLOWED_NOW);
    CHECK_INT(AT_DEMO(&scene, head, OP_WARDEN_PASS, "'member':'%s'", "zhou"), REASON_NONE);
    CHECK_INT(count(&scene).places, 1);
    change(&scene, ACCOUNT_END, &zhou.member);
    CHECK_INT(review_sum(count(&scene)), 0);

    give_post(&scene, &wu, "next", MEMBER_WARDEN, "");
    CHECK_INT(count_elders(&scene, &wu), 0);
    CHECK_INT(count_stale(&scene, MENTION_WARDEN), 1);
    end(&scene);
}

static bool shows(struct scene *scene, const struct clerk *to, const char *path, const char *text)
{
    struct world *world = &scene->stage.world;
    struct ledger_asker asker = {scene->hub, &world->hub.keys, &to->member, world->clock.wall,
                                 LANG_EN};
    struct ledger_place *place = arena_alloc(&scene->arena, sizeof *place);
    SCOPED_BUF json = {};
    (void)str_copy(place->path, sizeof place->path, path);
    struct ledger_page page = ledger_make(&asker, place, &scene->arena);
    return ledger_page_put(&page, &json) && strstr(json.data, text) != nullptr;
}

static void test_an_officer_leaves_the_team(void)
{
    struct scene scene;
    begin(&scene);
    const char *card = add_card(&scene, json_pack("{ss ss}", "post", "full", "member", "sun"));
    CHECK_INT(AT_DEMO(&scene, &scene.stage.liu, OP_ROSTER_END, "'person':'%s'", card), REASON_NONE);
    CHECK_INT(count_stale(&scene, MENTION_RIGHTS), 1);
    CHECK_INT(count(&scene).places, 1);
    give_post(&scene, &scene.stage.liu, "demo", MEMBER_HEAD, "");
    CHECK(shows(&scene, &scene.stage.liu, "posts", "Sun"));
    CHECK(shows(&scene, &scene.stage.liu, "posts/of/sun", "Sun"));
    CHECK(shows(&scene, &scene.stage.liu, "posts/staff", "posts/of/sun"));
    CHECK(!shows(&scene, &scene.sun, "posts/staff", "posts/of/sun"));
    give_post(&scene, &scene.sun, "demo", MEMBER_OFFICER, "g1");
    CHECK_INT(count_stale(&scene, MENTION_RIGHTS), 0);
    end(&scene);
}

int main(void)
{
    test_an_alarm_passes_over_an_officer_who_has_moved();
    test_content_that_has_only_her_name();
    test_a_move_before_the_upgrade();
    test_files_leave_with_the_grid();
    test_a_building_head_leaves_the_team();
    test_an_officer_leaves_the_team();
    return check_done();
}
