#include "features/emergency/life_scene.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/load/content.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/staff/envelope.h"
#include "core/store/internal.h"
#include "features/data_rights/fate.h"
#include "features/jobs/job.h"
#include "service/registry/features.h"
#include "support/check.h"

#define HUB(scene) ((scene)->stage.world.hub.store)
#define KIOSK(scene) ((scene)->stage.world.kiosks[0].store)
#define NOW(scene) ((scene)->stage.world.clock.wall)
#define TRAPPED ",\"fields\":{\"trapped\":\"somebody\"}"
#define BY_PHONE ",\"via\":\"phone\""
#define BY_SYSTEM ",\"by\":\"12345 (API)\",\"via\":\"api\",\"note\":\"N\""
#define BY_HEAD ",\"by\":\"head\",\"note\":\"N\""

/* ---- content ---- */

#define SOON                                                                                       \
    "'urgencies':[{'id':'now','name':'N','arrival':true,'within':{'unit':'minutes','n':10}},"      \
    "{'id':'usual','name':'U','within':{'unit':'hours','n':72}}]"
static const char more[] =
    ",['request','abuse',{'id':'abuse','station':'demo','name':'" MARKER "','confidential':true,"
    "'shown':'Meeting'," SOON "}],"
    "['request','twin',{'id':'twin','station':'demo','name':'Meeting'," SOON "}],"
    "['request','other',{'id':'other','station':'demo','name':'Other'," SOON "}],"
    "['partner','pumps',{'id':'pumps','station':'demo','icon':'wrench','name':'Pumps'}]";

static json_t *find_request(const json_t *objects, const char *id)
{
    for (size_t i = 0; i < json_array_size(objects); i++) {
        const json_t *row = json_array_get(objects, i);
        if (str_equal(json_string_value(json_array_get(row, 0)), "request") &&
            str_equal(json_string_value(json_array_get(row, 1)), id)) {
            return json_array_get(row, 2);
        }
    }
    return nullptr;
}

static struct verdict submit(struct store *store, instant now, enum op_kind kind, const char *body)
{
    struct verdict verdict = {.code = VERDICT_REFUSED};
    struct apply_context context = {.arrived_at = now, .proof = PROOF_GENUINE, .by_staff = true};
    CHECK_INT(store_submit(store, kind, body, nullptr, &context, nullptr, &verdict), OK);
    return verdict;
}

static bool publish(struct scene *scene, json_t *objects)
{
    json_auto_t *body =
        json_pack("{sI sO}", "revision", (json_int_t)++scene->revision, "objects", objects);
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    return submit(HUB(scene), NOW(scene), OP_PUBLISH, text).code == VERDICT_ACCEPTED;
}

/* Adds the forms that the test cases use to the scene's content, reading them from one release's
 * content directory `dir`. */
static void add_release(struct scene *scene, const char *dir)
{
    SCOPED_ARENA arena = {};
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    CHECK_INT(content_read(mechanisms, dir, day_of_instant(TEST_NOW), &arena, &report, &rows, &n),
              OK);
    for (const struct content_row *row = rows; row < rows + n; row++) {
        if (str_equal(row->kind, "request") &&
            (str_equal(row->id, "flood") || str_equal(row->id, "jot") ||
             str_equal(row->id, "fire-risk"))) {
            json_array_append_new(scene->objects, json_pack("[sso]", row->kind, row->id,
                                                            json_loads(row->json, 0, nullptr)));
        }
    }
}

/* Before release 110ee341 the example's flood form had no quicker urgency for somebody who is
 * trapped. This imitates a station of that time, which has shortened the time limit of the first
 * urgency and has none of the content keys that were added later. */
static void shorten_promise(struct scene *scene)
{
    json_t *first =
        json_array_get(json_object_get(find_request(scene->objects, "flood"), "urgencies"), 0);
    json_object_set_new(json_object_get(first, "within"), "n", json_integer(10));
    CHECK(str_copy(scene->rescue, sizeof scene->rescue, row_text(first, "id")));
}

void scene_start(struct scene *scene, const char *content_dir)
{
    struct stage *stage = &scene->stage;
    *scene = (struct scene){.objects = json_array(), .revision = 2};
    stage_start_with(stage, ",'mute':['kiosk','filed','due_soon','overdue','passed']", more);
    struct query *row = db_query(store_db(HUB(scene)),
                                 "SELECT kind, id, body FROM content WHERE id <> 'flood'", "");
    while (query_next(row)) {
        json_array_append_new(scene->objects,
                              json_pack("[sso]", query_text(row, 0), query_text(row, 1),
                                        json_loads(query_text(row, 2), 0, nullptr)));
    }
    add_release(scene, content_dir);
    shorten_promise(scene);
    CHECK(publish(scene, scene->objects));
    hire_alone(&stage->world, "warden", MEMBER_WARDEN, "demo", &scene->warden);
    CHECK_INT(submit(HUB(scene), NOW(scene), OP_WARDEN_ASSIGN,
                     "{\"member\":\"warden\",\"estate\":\"e\",\"building\":77,\"people\":[]}")
                  .code,
              VERDICT_ACCEPTED);
    stage_add_channel(stage, "robot", MESSAGING_WECOM, "demo");
    stage_add_channel(stage, "hook", MESSAGING_WEBHOOK, "demo");
    /* Tencent allows one call to a phone each night, and only a new alarm may use it. */
    stage_add_channel(stage, "phones", MESSAGING_TENCENT, "demo");
    stage_set_phone(stage, "head", HEAD_MOBILE);
    stage_leap(stage, 0, 23);
}

void scene_stop(struct scene *scene)
{
    stage_stop(&scene->stage);
    json_decref(scene->objects);
}

/* ---- ops at the hub ---- */

static bool say(struct scene *scene, enum op_kind kind, const char *ticket, const char *members)
{
    struct world *world = &scene->stage.world;
    return world_do(HUB(scene), &world->hub.env, kind, ticket, members, PROOF_GENUINE).code ==
           VERDICT_ACCEPTED;
}

static bool answer(struct scene *scene, enum op_kind kind, const char *alarm)
{
    char body[200];
    snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"head\",\"result\":\"settled\"}", alarm);
    return submit(HUB(scene), NOW(scene), kind, body).code == VERDICT_ACCEPTED;
}

static bool read_first(struct store *store, const char *sql, char *out, size_t size)
{
    struct query *row = db_query(store_db(store), sql, "");
    bool is_found = query_next(row) && str_copy(out, size, query_text(row, 0));
    query_end(row);
    return is_found;
}

void scene_reset(struct scene *scene)
{
    char id[ALARM_ID_SIZE];
    struct stage *stage = &scene->stage;
    for (int i = 0;
         i < 9 && read_first(HUB(scene), "SELECT id FROM alarm WHERE closed_at = 0", id, sizeof id);
         i++) {
        CHECK(answer(scene, OP_ALARM_CLOSE, id));
    }
    for (int i = 0;
         i < 9 && read_first(HUB(scene), "SELECT ticket FROM request r WHERE " REQUEST_IS_OPEN, id,
                             sizeof id);
         i++) {
        CHECK(say(scene, OP_REFUSE, id, BY_HEAD));
    }
    if (scene->is_content_changed) {
        CHECK(publish(scene, scene->objects));
    }
    scene->is_content_changed = false;
    stage_sync(stage);
    /* Skip a whole day, because the provider limits its calls by the day and by the minute. */
    stage->world.clock.wall += DAY_S;
    stage->world.clock.mono_ms += DAY_S * 1000LL;
    stage_leap(stage, (int)(day_of_instant(NOW(scene)) - day_of_instant(TEST_NOW)) + 1, 23);
    stage_clear(stage);
    scene->ticket[0] = scene->lead[0] = scene->alarm[0] = '\0';
}

void scene_file(struct scene *scene, const char *kind, const char *urgency,
                const char *more_members, char ticket[TICKET_SIZE])
{
    char members[400];
    number_make(NUMBER_OF_HUB, ++scene->tickets, ticket);
    snprintf(members, sizeof members,
             ",\"request\":\"%s\",\"urgency\":\"%s\",\"grid\":\"g1\",\"kiosk\":\"demo-1\"%s", kind,
             urgency, more_members);
    CHECK(say(scene, OP_FILE, ticket, members));
}

/* ---- the ways ---- */

static bool press_sos(struct scene *scene)
{
    stage_make(&scene->stage, nullptr, OP_SOS, "{}", scene->alarm);
    return true;
}

static bool smoke(struct scene *scene)
{
    return submit(
               HUB(scene), NOW(scene), OP_WHISTLE,
               "{\"by\":\"vendor (IoT)\",\"station\":\"demo\",\"kind\":\"detector\",\"minutes\":10,"
               "\"what_zh\":\"烟感报警\",\"where_zh\":\"3 号楼\"}")
               .code == VERDICT_ACCEPTED;
}

static bool file_at_kiosk(struct scene *scene, const char *kind, const char *urgency)
{
    scene->kind = kind;
    stage_file(&scene->stage, kind, urgency, "", scene->ticket);
    return true;
}

static bool at_kiosk(struct scene *scene)
{
    return file_at_kiosk(scene, "flood", scene->rescue);
}

/* Reports a danger as an older kiosk would: it sends the same op, but raises no alarm itself and
 * mentions none in its verdict. */
static bool at_older_kiosk(struct scene *scene)
{
    at_kiosk(scene);
    db_run(store_db(KIOSK(scene)), "DELETE FROM alarm WHERE ticket = ?1", "s", scene->ticket);
    db_run(store_db(KIOSK(scene)),
           "UPDATE op SET data = json_remove(data, '$.danger') WHERE ticket = ?1", "s",
           scene->ticket);
    return true;
}

static bool confidentially(struct scene *scene)
{
    return file_at_kiosk(scene, "abuse", "now");
}

static bool as_twin(struct scene *scene)
{
    return file_at_kiosk(scene, "twin", "now");
}

static bool file_flood(struct scene *scene, const char *members)
{
    scene->kind = "flood";
    scene_file(scene, "flood", scene->rescue, members, scene->ticket);
    return true;
}

static bool on_phone(struct scene *scene)
{
    return file_flood(scene, TRAPPED BY_PHONE);
}

static bool by_api(struct scene *scene)
{
    return file_flood(scene, TRAPPED ",\"via\":\"api\"");
}

static bool by_staff(struct scene *scene)
{
    return file_flood(scene, TRAPPED ",\"helper\":\"head\"");
}

static bool of_gas(struct scene *scene)
{
    const json_t *urgencies = json_object_get(find_request(scene->objects, "jot"), "urgencies");
    if (!json_is_true(json_object_get(json_array_get(urgencies, 0), "danger_to_life"))) {
        return false;
    }
    scene->kind = "jot";
    scene_file(scene, "jot", "danger",
               ",\"fields\":{\"how-urgent\":\"danger\"},\"helper\":\"head\"", scene->ticket);
    return true;
}

static bool by_building_head(struct scene *scene)
{
    const json_t *urgencies = json_object_get(find_request(scene->objects, "jot"), "urgencies");
    char body[300];
    SCOPED_BUF personal = {};
    struct envelope envelope;
    struct verdict verdict;
    SCOPED_FREE unsigned char *box = nullptr;
    struct apply_context context = {.arrived_at = NOW(scene), .by_staff = true, .member = "warden"};
    if (urgencies == nullptr) {
        return false;
    }
    snprintf(body, sizeof body,
             "{\"by\":\"warden\",\"request\":\"jot\",\"urgency\":\"%s\",\"kiosk\":\"demo-1\","
             "\"soon\":1,\"danger\":1}",
             row_text(json_array_get(urgencies, 0), "id"));
    buf_puts(&personal, "{\"name\":\"" MARKER "\"}");
    CHECK_INT(envelope_seal(HUB(scene), &scene->stage.world.hub.env, nullptr, &personal, "", &box,
                            &envelope),
              OK);
    envelope.erase_days = 30;
    CHECK_INT(
        store_submit(HUB(scene), OP_WARDEN_REPORT, body, &envelope, &context, nullptr, &verdict),
        OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    scene->kind = "jot";
    return read_first(HUB(scene), "SELECT ticket FROM request ORDER BY op DESC", scene->ticket,
                      TICKET_SIZE);
}

static bool by_new_kind(struct scene *scene)
{
    char members[200];
    scene->kind = "flood";
    scene_file(scene, "other", "usual", BY_PHONE, scene->ticket);
    snprintf(members, sizeof members, ",\"by\":\"head\",\"request\":\"flood\",\"urgency\":\"%s\"",
             scene->rescue);
    return say(scene, OP_RECLASSIFY, scene->ticket, members);
}

static bool by_reopening(struct scene *scene)
{
    on_phone(scene);
    CHECK(say(scene, OP_TAKE, scene->ticket, BY_HEAD) &&
          say(scene, OP_DONE, scene->ticket, BY_HEAD));
    stage_sync(&scene->stage);
    stage_clear(&scene->stage);
    return say(scene, OP_REOPEN, scene->ticket, ",\"note\":\"N\"");
}

const struct way ways[] = {
    {"the SOS button", press_sos, .is_at_kiosk = true},
    {"a sensor", smoke, .is_request = false},
    {"a form at the kiosk", at_kiosk, .is_request = true, .is_at_kiosk = true},
    {"a form at an older kiosk", at_older_kiosk, .is_request = true},
    {"a phone", on_phone, .is_request = true},
    {"the API", by_api, .is_request = true},
    {"staff", by_staff, .is_request = true},
    {"staff who note gas", of_gas, .is_request = true},
    {"a building head", by_building_head, .is_request = true},
    {"a new kind", by_new_kind, .is_request = true},
    {"a reopening", by_reopening, .is_request = true},
    {"a confidential form", confidentially, true, true, .is_discreet = true},
    {"its twin", as_twin, true, true, .is_discreet = true},
    {0},
};

/* ---- the moves ---- */

static bool wait(struct scene *scene)
{
    return scene->alarm[0] != '\0';
}

static bool take_alarm(struct scene *scene)
{
    return answer(scene, OP_ALARM_TAKE, scene->alarm);
}

static bool arrive(struct scene *scene)
{
    return take_alarm(scene) && answer(scene, OP_ALARM_ARRIVE, scene->alarm);
}

static bool close_alarm(struct scene *scene)
{
    return answer(scene, OP_ALARM_CLOSE, scene->alarm);
}

static bool take(struct scene *scene)
{
    return say(scene, OP_TAKE, scene->lead, BY_HEAD);
}

static bool begin_work(struct scene *scene)
{
    return take(scene) && say(scene, OP_WORK, scene->lead, BY_HEAD);
}

static bool finish(struct scene *scene)
{
    return take(scene) && say(scene, OP_DONE, scene->lead, BY_HEAD);
}

static bool merge(struct scene *scene, bool is_duplicate)
{
    char plain[TICKET_SIZE], members[100];
    const json_t *urgencies =
        json_object_get(find_request(scene->objects, scene->kind), "urgencies");
    const json_t *last = json_array_get(urgencies, json_array_size(urgencies) - 1);
    /* File a second request that reports no danger, to merge with. It is marked as coming from a
     * sensor, so that it counts as such even if the form has only one urgency. */
    scene_file(scene, scene->kind, row_text(last, "id"), ",\"via\":\"sensor\"", plain);
    snprintf(members, sizeof members, ",\"by\":\"head\",\"into\":\"%s\"",
             is_duplicate ? plain : scene->ticket);
    bool is_merged = say(scene, OP_MERGE, is_duplicate ? scene->ticket : plain, members);
    if (is_merged && is_duplicate) {
        CHECK(str_copy(scene->lead, sizeof scene->lead, plain));
    }
    if (!is_merged) {
        CHECK(say(scene, OP_REFUSE, plain, BY_HEAD));
    }
    return is_merged;
}

static bool merge_into_other(struct scene *scene)
{
    return merge(scene, true);
}

static bool merge_other(struct scene *scene)
{
    return merge(scene, false);
}

static bool merge_and_finish(struct scene *scene)
{
    (void)merge_into_other(scene);
    return finish(scene);
}

static bool reclassify(struct scene *scene)
{
    return say(scene, OP_RECLASSIFY, scene->lead,
               ",\"by\":\"head\",\"request\":\"other\",\"urgency\":\"usual\"");
}

static bool make_confidential(struct scene *scene)
{
    return say(scene, OP_RECLASSIFY, scene->lead,
               ",\"by\":\"head\",\"request\":\"talk\",\"urgency\":\"usual\"");
}

static bool pass_to_partner(struct scene *scene)
{
    char members[100];
    SCOPED_ARENA arena = {};
    struct job job = {.id = ""};
    bool is_passed = say(scene, OP_JOB_PASS, scene->lead,
                         ",\"by\":\"head\",\"party\":\"pumps\",\"name\":\"Pumps\"") &&
                     job_find_current(HUB(scene), scene->lead, &arena, &job);
    snprintf(members, sizeof members, ",\"op\":\"%s\"", job.id);
    return is_passed && say(scene, OP_JOB_ACCEPT, scene->lead, members) &&
           say(scene, OP_JOB_FINISH, scene->lead, members);
}

static bool pass_to_office(struct scene *scene)
{
    return say(scene, OP_TRANSFER, scene->lead, BY_HEAD ",\"to\":\"街道\"");
}

static bool take_and_pass_on(struct scene *scene)
{
    return take(scene) && pass_to_office(scene);
}

static bool take_and_lose(struct scene *scene)
{
    return take(scene) &&
           say(scene, OP_TRANSFER, scene->lead, ",\"by\":\"boss\",\"note\":\"N\",\"to\":\"liu\"");
}

/* Takes the request and then hands it over. The sync in between lets the escalation react to the
 * taking. */
static bool take_and_hand_over(struct scene *scene)
{
    CHECK(take(scene));
    stage_sync(&scene->stage);
    stage_clear(&scene->stage);
    return submit(HUB(scene), NOW(scene), OP_HAND_OVER, "{\"by\":\"head\",\"to\":\"liu\"}").code ==
           VERDICT_ACCEPTED;
}

static bool take_by_system(struct scene *scene)
{
    return say(scene, OP_TAKE, scene->lead, BY_SYSTEM) &&
           say(scene, OP_WORK, scene->lead, BY_SYSTEM);
}

static bool finish_by_system(struct scene *scene)
{
    return take_by_system(scene) && say(scene, OP_DONE, scene->lead, BY_SYSTEM);
}

static bool refer(struct scene *scene)
{
    return say(scene, OP_REFUSE, scene->lead, BY_HEAD ",\"referred\":1");
}

static bool refuse(struct scene *scene)
{
    return say(scene, OP_REFUSE, scene->lead, BY_HEAD);
}

static bool withdraw(struct scene *scene)
{
    return say(scene, OP_WITHDRAW, scene->ticket, "");
}

/* Returns whether erasing the request is blocked by its open alarm. The page for erasure makes the
 * same check before it erases anything. */
static bool try_to_erase(struct scene *scene)
{
    int64_t op = db_int(store_db(HUB(scene)), 0, "SELECT op FROM request WHERE ticket = ?1", "s",
                        scene->ticket);
    return rights_fate_find(HUB(scene), op, "", NOW(scene), nullptr) == FATE_ALERT;
}

/* Publishes a changed version of the request's form: the members of the JSON object `changes`
 * replace its own. Returns whether the hub accepted it. */
static bool change_kind(struct scene *scene, const char *changes)
{
    json_auto_t *objects = json_deep_copy(scene->objects);
    json_object_update_new(find_request(objects, scene->kind), json_loads(changes, 0, nullptr));
    bool is_published = publish(scene, objects);
    scene->is_content_changed = true;
    return is_published;
}

static bool publish_without_danger(struct scene *scene)
{
    return change_kind(scene, "{\"fields\":[],\"urgencies\":[{\"id\":\"later\",\"name\":\"L\","
                              "\"within\":{\"unit\":\"hours\",\"n\":72}}]}");
}

static bool publish_as_confidential(struct scene *scene)
{
    return change_kind(scene, "{\"confidential\":true,\"shown\":\"Meeting\"}");
}

static bool restore(struct scene *scene)
{
    world_copy(&scene->stage.world, "hub");
    stage_restore(&scene->stage);
    return true;
}

const struct move moves[] = {
    {"nothing", wait, RINGS, false},
    {"the hub is restored", restore, RINGS, false},
    {"the alarm is taken", take_alarm, FOLLOWED, false},
    {"somebody arrives", arrive, THERE, false},
    {"the alarm is closed", close_alarm, OVER, false},
    {"the request is taken", take, FOLLOWED, true},
    {"work begins", begin_work, THERE, true},
    {"staff say that it is done", finish, OVER, true},
    {"it is merged into another", merge_into_other, RINGS, true},
    {"another is merged into it", merge_other, RINGS, true},
    {"it is merged and done", merge_and_finish, OVER, true},
    {"it gets another kind", reclassify, RINGS, true},
    {"it gets a confidential kind", make_confidential, HIDDEN, true},
    {"a partner takes and finishes it", pass_to_partner, RINGS, true},
    {"it is passed to an office", pass_to_office, RINGS, true},
    {"its taker passes it on", take_and_pass_on, RINGS, true},
    {"a manager takes it from its taker", take_and_lose, RINGS, true},
    {"its taker hands over her shift", take_and_hand_over, RINGS, true},
    {"a system takes it", take_by_system, RINGS, true},
    {"a system says that it is done", finish_by_system, RINGS, true},
    {"it is referred", refer, RINGS, true},
    {"it is refused", refuse, RINGS, true},
    {"it is withdrawn", withdraw, RINGS, true},
    {"it is to be erased", try_to_erase, RINGS, true},
    {"its form loses the danger", publish_without_danger, RINGS, true},
    {"its form becomes confidential", publish_as_confidential, HIDDEN, true},
    {0},
};
