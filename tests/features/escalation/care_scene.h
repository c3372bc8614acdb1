/* The fixture of the elder care tests: a station with message channels, a manager and a community
 * worker. */
#ifndef FEATURES_ESCALATION_CARE_SCENE_H
#define FEATURES_ESCALATION_CARE_SCENE_H

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "features/care/concern.h"
#include "features/escalation/stage.h"
#include "features/residents/enter.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

#define TOLD "hook care.overdue, robot bundle, text " HEAD_MOBILE

struct scene {
    struct stage stage;
    struct store *hub;
    struct arena arena;
    const char *person;
};

static inline void start_with(struct scene *scene, const char *more)
{
    *scene = (struct scene){.hub = nullptr};
    stage_start_with(
        &scene->stage, ",'mute':['kiosk']",
        arena_printf(&scene->arena,
                     "%s,['care','n',{'id':'n','station':'next','erase_days':10,'kinds':[]}],"
                     "['estate','far',{'id':'far','station':'next','grid':'g2','name':'Far',"
                     "'buildings':[{'first':1,'last':1}]}]",
                     more));
    scene->hub = scene->stage.world.hub.store;
    stage_add_channel(&scene->stage, "robot", MESSAGING_WECOM, "demo");
    stage_add_channel(&scene->stage, "hook", MESSAGING_WEBHOOK, "demo");
    stage_add_channel(&scene->stage, "sms", MESSAGING_ALIYUN, "demo");
    stage_set_phone(&scene->stage, "head", HEAD_MOBILE);
    stage_set_phone(&scene->stage, "liu", LIU_MOBILE);
}

static inline void start(struct scene *scene)
{
    start_with(scene, "");
}

static inline void stop(struct scene *scene)
{
    stage_stop(&scene->stage);
    arena_fini(&scene->arena);
}

static inline instant now(const struct scene *scene)
{
    return scene->stage.world.clock.wall;
}

static inline void submit(struct scene *scene, enum op_kind kind, json_t *body, json_t *personal)
{
    struct verdict verdict;
    CHECK_INT(people_enter(scene->hub, "liu", kind, body, personal, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

/* Adds an elder with this kind of care, for whom the staff member Liu is responsible. */
static inline const char *add_elder(struct scene *scene, const char *care)
{
    submit(scene, OP_RESIDENT,
           json_pack("{ss ss si}", "station", "demo", "estate", "e", "building", 77),
           json_pack("{ss ss ss}", "name", MARKER, "phone", "13900005678", "contact_phone",
                     "13900004321"));
    struct query *query =
        db_query(store_db(scene->hub), "SELECT id FROM resident ORDER BY number DESC LIMIT 1", "");
    while (query_next(query)) {
        scene->person = arena_strdup(&scene->arena, query_text(query, 0));
    }
    submit(scene, OP_CARE_OPEN, json_pack("{ss}", "person", scene->person), nullptr);
    submit(scene, OP_CARE_BEGIN,
           json_pack("{ss ss ss}", "person", scene->person, "care", care, "consent", "self"),
           nullptr);
    return scene->person;
}

static inline void enter(struct scene *scene, const char *way, const char *result)
{
    submit(scene, OP_CARE_ENTER,
           json_pack("{ss ss ss si}", "person", scene->person, "way", way, "result", result, "day",
                     (int)day_of_instant(now(scene))),
           json_pack("{ss}", "words", MARKER " words"));
}

static inline struct care_standing stand(struct scene *scene)
{
    struct care_file file;
    struct care_standing standing;
    CHECK(care_file_find(scene->hub, scene->person, &file));
    care_stand(scene->hub, &file, now(scene), &standing);
    return standing;
}

/* Returns the union of the CARE_CONCERN_… flags of all the station's care files. */
static inline unsigned list_concerns(struct scene *scene)
{
    struct care_concerns list = care_list_concerns(scene->hub, "demo", now(scene), &scene->arena);
    unsigned all = 0;
    for (size_t i = 0; i < list.n; i++) {
        all |= list.all[i].concerns;
    }
    return all;
}

static inline const char *leap(struct scene *scene, int day, int hour)
{
    stage_leap(&scene->stage, day, hour);
    return stage_take_routes(&scene->stage);
}

static inline struct ledger_asker ask_as(struct scene *scene, const struct member *member)
{
    return (struct ledger_asker){scene->hub, &scene->stage.world.hub.keys, member, now(scene),
                                 LANG_EN};
}

/* Builds the staff page at `path` for this member. The station "next" is selected in the page's
 * request, which matters only for a member who works at several stations. */
static inline struct ledger_page open_path(struct scene *scene, const struct member *member,
                                           const char *path)
{
    struct ledger_asker asker = ask_as(scene, member);
    struct ledger_place *place = arena_alloc(&scene->arena, sizeof *place);
    CHECK(str_copy(place->station, sizeof place->station, "next") &&
          str_copy(place->path, sizeof place->path, path));
    return ledger_make(&asker, place, &scene->arena);
}

static inline struct ledger_page open_page(struct scene *scene, const struct clerk *by,
                                           const char *word)
{
    return open_path(scene, &by->member,
                     arena_printf(&scene->arena, "care/%s/%s", word, scene->person));
}

static inline struct ledger_page read_reminders(struct scene *scene, const struct member *member)
{
    struct ledger_asker asker = ask_as(scene, member);
    SCOPED_BUF out = {};
    buf_puts(&out, "{\"matters\":null");
    ledger_put_reminders(&asker, "next", &out);
    buf_putc(&out, '}');
    json_auto_t *answer = json_loads(out.data, 0, nullptr);
    return ledger_page_take(json_object_get(answer, "reminders"), &scene->arena);
}

static inline bool is_reminded(struct scene *scene, const struct clerk *clerk, const char *id)
{
    struct ledger_page page = read_reminders(scene, &clerk->member);
    return ledger_page_part(&page, id) != nullptr;
}

static inline bool says(struct ledger_page page, const char *text)
{
    SCOPED_BUF out = {};
    return ledger_page_put(&page, &out) && strstr(out.data, text) != nullptr;
}

/* Presses a button of a page that the hub has made. The kiosk signs and sends the op. */
static inline void press(struct scene *scene, const struct clerk *by, struct ledger_page page,
                         const char *id)
{
    char op[ALARM_ID_SIZE];
    const struct outline_part *part = ledger_page_part(&page, id);
    if (part == nullptr || part->deed == nullptr) {
        check_fail("%s has no button %s that does something", page.path, id);
        return;
    }
    const struct ledger_deed *deed = part->deed;
    stage_sync(&scene->stage);
    stage_make(&scene->stage, by, deed->kind, deed->body, op);
    stage_sync(&scene->stage);
}

static inline struct ledger_page follow(struct scene *scene, const struct member *member,
                                        struct ledger_page page, const char *id)
{
    const struct outline_part *part = ledger_page_part(&page, id);
    CHECK(part != nullptr && part->go != nullptr && part->deed == nullptr);
    return open_path(scene, member, part != nullptr && part->go != nullptr ? part->go : "");
}

static inline const char *recall_nothing([[maybe_unused]] void *ctx,
                                         [[maybe_unused]] const char *subject,
                                         [[maybe_unused]] const char *name)
{
    return "";
}

static inline struct ledger_page browse(struct scene *scene, const struct clerk *by,
                                        const char *path)
{
    static const struct ledger_memory memory = {.recall = recall_nothing};
    struct ledger_asker asker = ask_as(scene, &by->member);
    struct ledger_place *place = arena_alloc(&scene->arena, sizeof *place);
    CHECK(str_copy(place->station, sizeof place->station, "demo") &&
          str_copy(place->path, sizeof place->path, path));
    return ledger_make_with(&asker, place, &memory, &scene->arena);
}

/* Advances the clock by a second, and submits the op at the hub with this staff member's rights.
 * Returns the reason in the verdict. */
static inline enum reason submit_as(struct scene *scene, const struct clerk *by, enum op_kind kind,
                                    const char *body)
{
    struct verdict verdict;
    struct apply_context context = {
        .arrived_at = ++scene->stage.world.clock.wall, .by_staff = true, .member = by->member.id};
    CHECK_INT(store_submit(scene->hub, kind, body, nullptr, &context, nullptr, &verdict), OK);
    return verdict.reason;
}

/* Presses the button `id` on the staff web page `path` about the scene's resident. Returns the path
 * of the page that the button leads to. */
static inline const char *click(struct scene *scene, const struct clerk *by, const char *path,
                                const char *id)
{
    struct ledger_page page =
        browse(scene, by, arena_printf(&scene->arena, "%s/%s", path, scene->person));
    const struct outline_part *part = ledger_page_part(&page, id);
    if (part == nullptr || part->deed == nullptr) {
        check_fail("%s has no button %s for %s", page.path, id, by->member.id);
        return "";
    }
    const struct ledger_deed *deed = part->deed;
    CHECK_INT(submit_as(scene, by, deed->kind, deed->body), REASON_NONE);
    return deed->then;
}

/* Starts an emergency response, such as "cold", or ends it if `id` is "". */
static inline void respond(struct scene *scene, const char *id)
{
    scene->stage.world.clock.wall++;
    submit(scene, OP_RESPOND, json_pack("{ss ss ss}", "station", "demo", "ref", "", "word", id),
           nullptr);
}

static inline void go_away(struct scene *scene, int days)
{
    int today = (int)day_of_instant(now(scene));
    submit(scene, OP_CARE_ENTER,
           json_pack("{ss ss ss si si}", "person", scene->person, "way", "visit", "result", "away",
                     "day", today, "back", today + days),
           nullptr);
}

#endif
