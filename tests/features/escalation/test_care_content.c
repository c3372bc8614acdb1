/* Tests that changing the station's care plan in the content never ends an open care alert. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/revision.h"
#include "features/care/standing.h"
#include "features/escalation/stage.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

struct scene {
    struct stage stage;
    char person[PERSON_ID_SIZE];
};

/* It is Wednesday at 09:00, and the elder's daily call is due by 10:00. */
static void start(struct scene *scene)
{
    stage_start(&scene->stage, ",'mute':['kiosk']");
    stage_add_channel(&scene->stage, "robot", MESSAGING_WECOM, "demo");
    stage_add_resident(&scene->stage, scene->person);
    stage_leap(&scene->stage, 1, 9);
}

/* Loads the content with the text `to` in place of `from` in the station's care plan. If those are
 * NULL, it loads the content without that plan. */
static enum status load(struct scene *scene, const char *from, const char *to)
{
    struct store *hub = scene->stage.world.hub.store;
    SCOPED_ARENA arena = {};
    struct content_row *rows = nullptr;
    size_t n = store_content(hub, "", &arena, &rows), kept = 0;
    for (size_t i = 0; i < n; i++) {
        struct content_row row = rows[i];
        bool is_care = str_equal(row.kind, "care");
        const char *at = is_care && from != nullptr ? strstr(row.json, from) : nullptr;
        if (at != nullptr) {
            row.json = arena_printf(&arena, "%.*s%s%s", (int)(at - row.json), row.json, to,
                                    at + strlen(from));
        }
        CHECK(!is_care || from == nullptr || at != nullptr);
        if (!is_care || from != nullptr) {
            rows[kept++] = row;
        }
    }
    int64_t revision = 0;
    enum status status = revision_publish(hub, rows, kept, nullptr, &revision);
    stage_sync(&scene->stage);
    return status;
}

/* Checks that hub and kiosk both have this alert open, and that its escalation has not ended. */
static void expect_open(struct scene *scene, enum care_alert alert)
{
    struct world *world = &scene->stage.world;
    struct store *stores[] = {world->hub.store, world->kiosks[0].store};
    for (size_t i = 0; i < 2; i++) {
        struct care_file file;
        struct care_standing standing;
        CHECK(care_file_find(stores[i], scene->person, &file));
        care_stand(stores[i], &file, world->clock.wall, &standing);
        CHECK_INT(standing.alert, alert);
    }
    stage_pass(&scene->stage, 4 * MINUTE_S);
    const char *routes = stage_take_routes(&scene->stage);
    CHECK(strstr(routes, "care.escalated") != nullptr && strstr(routes, "care.closed") == nullptr);
}

static void see_her(struct scene *scene)
{
    stage_enter_care(&scene->stage, scene->person, "visit", "seen");
    CHECK(strstr(stage_take_routes(&scene->stage), "care.closed") != nullptr);
}

static void test_an_unanswered_call_outlasts_its_kind(void)
{
    struct scene scene;
    SCOPED_ARENA arena = {};
    struct verdict verdict;
    start(&scene);
    stage_enter_care(&scene.stage, scene.person, "call", "unanswered");
    CHECK_INT(load(&scene, "\"way\":\"call\"", "\"way\":\"visit\""), ERR_CONFLICT);
    CHECK_INT(load(&scene, nullptr, nullptr), ERR_CONFLICT);
    CHECK_INT(load(&scene, "\"ring\"", "\"rung\""), OK);
    const char *body =
        arena_printf(&arena, "{\"by\":\"head\",\"person\":\"%s\",\"care\":\"ring\"}", scene.person);
    struct apply_context context = {.arrived_at = scene.stage.world.clock.wall, .by_staff = true};
    CHECK_INT(store_submit(scene.stage.world.hub.store, OP_CARE_STOP, body, nullptr, &context,
                           nullptr, &verdict),
              OK);
    CHECK_INT(verdict.reason, REASON_CARE_ALERT_OPEN);
    expect_open(&scene, CARE_NO_REPLY);
    see_her(&scene);
    CHECK_INT(load(&scene, nullptr, nullptr), OK);
    stage_stop(&scene.stage);
}

static void test_a_shut_curtain_outlasts_its_kind(void)
{
    struct scene scene;
    start(&scene);
    stage_enter_care(&scene.stage, scene.person, "call", "phoned");
    stage_enter_care(&scene.stage, scene.person, "curtain", "shut");
    stage_leap(&scene.stage, 2, 9);
    stage_enter_care(&scene.stage, scene.person, "curtain", "shut");
    CHECK_INT(load(&scene, "\"blue\"", "\"red\""), OK);
    expect_open(&scene, CARE_STILL_SHUT);
    see_her(&scene);
    stage_stop(&scene.stage);
}

static void test_a_missed_call_keeps_its_kind(void)
{
    static const char hour[] = "\"until\":\"10:00\",\"way\":\"call\"";
    struct scene scene;
    start(&scene);
    stage_leap(&scene.stage, 1, 10);
    CHECK_INT(load(&scene, "\"ring\"", "\"rung\""), ERR_CONFLICT);
    CHECK_INT(load(&scene, hour, "\"until\":\"20:00\",\"way\":\"call\""), ERR_CONFLICT);
    CHECK_INT(load(&scene, "\"name\":\"C\"", "\"name\":\"Call\""), OK);
    expect_open(&scene, CARE_NOT_CALLED);
    see_her(&scene);
    CHECK_INT(load(&scene, "\"ring\"", "\"rung\""), OK);
    stage_stop(&scene.stage);
}

static struct verdict submit(struct scene *scene, enum op_kind kind, const char *body,
                             struct op_id *op)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = scene->stage.world.clock.wall, .by_staff = true};
    CHECK_INT(
        store_submit(scene->stage.world.hub.store, kind, body, nullptr, &context, op, &verdict),
        OK);
    return verdict;
}

/* Publishes an edit that replaces the text `from` with `to` in the `kinds` of the station's care
 * plan. Returns the reason in the verdict. */
static enum reason publish(struct scene *scene, const char *from, const char *to, instant starts_at,
                           struct op_id *op)
{
    SCOPED_ARENA arena = {};
    struct query *query = db_query(store_db(scene->stage.world.hub.store),
                                   "SELECT id, body FROM content WHERE kind = 'care'", "");
    CHECK(query_next(query));
    json_auto_t *care = json_loads(query_text(query, 1), 0, nullptr);
    SCOPED_FREE char *was = json_dumps(json_object_get(care, "kinds"), JSON_COMPACT);
    const char *at = strstr(was, from);
    const char *body = arena_printf(
        &arena,
        "{\"station\":\"demo\",\"by\":\"head\",\"starts_at\":%lld,\"edits\":[{\"kind\":\"care\","
        "\"id\":\"%s\",\"key\":\"kinds\",\"was\":%s,\"now\":%.*s%s%s}]}",
        (long long)starts_at, query_text(query, 0), was, (int)(at - was), was, to,
        at + strlen(from));
    query_end(query);
    return submit(scene, OP_EDIT, body, op).reason;
}

static bool has_kind(struct scene *scene, const char *id)
{
    return db_int(store_db(scene->stage.world.hub.store), 0,
                  "SELECT 1 FROM content WHERE kind = 'care' AND instr(body, ?1) > 0", "s",
                  id) != 0;
}

static void test_publications_are_guarded_like_loads(void)
{
    struct scene scene;
    struct op_id op;
    char id[2 * OP_ID_SIZE + 1], back[200];
    start(&scene);
    /* Complete the care plan first, because the editor checks the whole object. */
    CHECK_INT(load(&scene, "\"erase_days\"",
                   "\"abilities\":[{\"id\":\"a\",\"name\":\"A\"}],\"agreement\":\"A\","
                   "\"needs\":[{\"id\":\"n\",\"name\":\"N\"}],\"erase_days\""),
              OK);
    CHECK_INT(publish(&scene, "10:00\",\"way\":\"call", "20:00\",\"way\":\"call", 0, &op),
              REASON_NONE);
    CHECK_INT(publish(&scene, "20:00", "10:00", 0, &op), REASON_NONE);
    stage_leap(&scene.stage, 1, 10);
    CHECK_INT(publish(&scene, "\"ring\"", "\"rung\"", 0, nullptr), REASON_CARE_ALERT_OPEN);
    hex_encode(op.bytes, OP_ID_SIZE, id);
    (void)snprintf(back, sizeof back, "{\"op\":\"%s\",\"station\":\"demo\",\"by\":\"head\"}", id);
    CHECK_INT(submit(&scene, OP_EDIT_BACK, back, nullptr).reason, REASON_CARE_ALERT_OPEN);

    /* A scheduled change of the care plan is put off until the elder has been seen, which ends the
     * alert. */
    CHECK_INT(
        publish(&scene, "\"ring\"", "\"rung\"", scene.stage.world.clock.wall + MINUTE_S, nullptr),
        REASON_NONE);
    expect_open(&scene, CARE_NOT_CALLED);
    CHECK(!has_kind(&scene, "rung"));
    see_her(&scene);
    stage_pass(&scene.stage, 6 * MINUTE_S);
    CHECK(has_kind(&scene, "rung"));
    stage_stop(&scene.stage);
}

int main(void)
{
    test_an_unanswered_call_outlasts_its_kind();
    test_a_shut_curtain_outlasts_its_kind();
    test_a_missed_call_keeps_its_kind();
    test_publications_are_guarded_like_loads();
    return check_done();
}
