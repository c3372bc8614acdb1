/* Who raises alarms, claims wishes, visits people and hands them over. Each acts on what the
 * terminal before them knows, which may be long out of date. */
#include <stdio.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/store/vault.h"
#include "lib/sqlite/db.h"

#include "actors.h"
#include "cases.h"
#include "community.h"
#include "hub_node.h"
#include "messages.h"
#include "sensors.h"

enum { WISHES_WANTED = 2, FILES_WANTED = 3, MEMBERS_SIZE = 256 };

struct scene {
    struct world *world;
    struct kiosk_node *kiosk; /* NULL: the counter's PC, which is the hub */
    struct rng *rng;
    const struct colleague *by;
    char found[2][CONTENT_ID_SIZE]; /* by pick */
};

static bool is_there(const struct scene *scene)
{
    return scene->kiosk != NULL ? scene->kiosk->is_up : scene->world->hub.is_up;
}

/* One of the rows, of two columns, by chance; returns how many there are. */
static int pick(struct scene *scene, const char *sql)
{
    int n = 0;
    if (!is_there(scene)) {
        return 0;
    }
    struct db *db = store_db(scene->kiosk != NULL ? scene->kiosk->app : scene->world->hub.ctl);
    if (scene->kiosk != NULL) {
        vault_open(scene->kiosk->app, &scene->by->keys);
    }
    /* Both engines must give the same order. Other runs keep the histories of their known seeds. */
    char ordered[256];
    snprintf(ordered, sizeof ordered, "%s ORDER BY 1, 2", sql);
    struct query *query = db_query(db, scene->world->options.hub_path != NULL ? ordered : sql, "");
    while (query_next(query)) {
        if (rng_range(scene->rng, 0, n++) == 0) {
            str_copy(scene->found[0], CONTENT_ID_SIZE, query_text(query, 0));
            str_copy(scene->found[1], CONTENT_ID_SIZE, query_text(query, 1));
        }
    }
    db_forget(db, ordered);
    db_clear(db);
    return n;
}

static const struct colleague *anybody(struct scene *scene)
{
    return &scene->world->staff[rng_range(scene->rng, 0, STAFF - 1)];
}

static const struct colleague *colleague_called(struct scene *scene, const char *id)
{
    for (int i = 0; i < STAFF; i++) {
        if (str_equal(scene->world->staff[i].member.id, id)) {
            return &scene->world->staff[i];
        }
    }
    return &scene->world->staff[0];
}

/* An op of scene->by. What is sealed is entered at terminals only. */
static void work(struct scene *scene, struct saying saying)
{
    char members[MEMBERS_SIZE + 2 * CONTENT_ID_SIZE];
    const char *by = scene->by->member.id;
    if (is_there(scene) && scene->kiosk != NULL) {
        snprintf(members, sizeof members, "\"by\":\"%s\",%s", by, saying.members);
        saying.members = members;
        saying.signer = scene->by;
        actors_say_as(scene->world, scene->kiosk, scene->rng, &saying);
    } else if (is_there(scene)) {
        snprintf(members, sizeof members, "{\"by\":\"%s\",%s}", by, saying.members);
        actors_say_at_hub(scene->world, saying.kind, members);
    }
}

/* ---- alarms ---- */

static void raise_alarm(struct scene *scene)
{
    if (scene->kiosk != NULL && rng_chance(scene->rng, 600)) {
        actors_say(scene->world, scene->kiosk, scene->rng, OP_SOS, "", false, false);
    } else {
        work(scene, (struct saying){.kind = OP_WHISTLE,
                                    .members = "\"station\":\"demo\",\"kind\":\"fire\","
                                               "\"minutes\":30,\"what_zh\":\"火\""});
    }
}

static void act_on_alarms(struct scene *scene)
{
    char members[MEMBERS_SIZE];
    int64_t dice = rng_range(scene->rng, 0, 99);
    int open = pick(scene, "SELECT id, kind FROM alarm WHERE closed_at = 0 AND raised_at <> 0");
    if (!is_there(scene)) {
        return;
    }
    if (open == 0 || dice < 35) {
        raise_alarm(scene);
        return;
    }
    snprintf(members, sizeof members, "\"op\":\"%s\",\"result\":\"settled\"", scene->found[0]);
    if (dice < 45 && scene->kiosk != NULL) {
        actors_say(scene->world, scene->kiosk, scene->rng, OP_SOS_OFF, members, false, false);
    } else {
        work(scene, (struct saying){.kind = dice < 65   ? OP_ALARM_TAKE
                                            : dice < 75 ? OP_ALARM_ARRIVE
                                                        : OP_ALARM_CLOSE,
                                    .members = members});
    }
}

/* ---- wishes ---- */

static void post(struct scene *scene)
{
    char members[MEMBERS_SIZE];
    bool has_source = pick(scene, "SELECT ticket, '' FROM request WHERE kind = 'shopping'"
                                  " AND state IN('taken', 'working')") > 0 &&
                      rng_chance(scene->rng, 600);
    snprintf(members, sizeof members, "\"wall\":\"wishes\",\"zh\":\"台灯\",\"source\":\"%s\"",
             has_source ? scene->found[0] : "");
    work(scene, (struct saying){.kind = OP_POST, .members = members});
}

/* Often somebody at another terminal wants the same in the same moment. Claims are requests, with
 * which the other actors do what they do with any. */
static void claim(struct scene *scene)
{
    struct world *world = scene->world;
    char members[MEMBERS_SIZE];
    snprintf(members, sizeof members,
             "\"request\":\"claim\",\"urgency\":\"usual\",\"fields\":{},\"posting\":\"%s\"",
             scene->found[0]);
    actors_say(world, scene->kiosk, scene->rng, OP_FILE, members, false, true);
    struct kiosk_node *rival = &world->kiosks[rng_range(scene->rng, 0, world->kiosks_len - 2)];
    if (rival->is_up && rng_chance(scene->rng, 500)) {
        actors_say(world, rival, scene->rng, OP_FILE, members, false, true);
    }
}

static void act_on_wishes(struct scene *scene)
{
    char members[MEMBERS_SIZE];
    int open = pick(scene, "SELECT id, claim FROM posting WHERE ended_at = 0");
    int64_t dice = rng_range(scene->rng, 0, 99);
    bool is_free = scene->found[1][0] == '\0';
    if (open == 0 || (open < WISHES_WANTED && dice < 40)) {
        post(scene);
    } else if (scene->kiosk != NULL && (is_free || dice < 10)) {
        claim(scene);
    } else if (dice >= 50) {
        /* It is delivered; the claim is called off; it is taken off the wall. */
        snprintf(members, sizeof members, "\"posting\":\"%s\",%s", scene->found[0],
                 dice < 70   ? "\"step\":\"delivered\""
                 : dice < 95 ? "\"step\":\"claimed\",\"undo\":1"
                             : "\"zh\":\"不要了\"");
        work(scene, (struct saying){.kind = dice < 95 ? OP_POSTING_STEP : OP_POSTING_REMOVE,
                                    .members = members});
    }
}

/* ---- care ---- */

static void open_file(struct scene *scene)
{
    static const char without[] = "SELECT id, '' FROM resident WHERE id NOT IN"
                                  " (SELECT person FROM care_file WHERE closed_at = 0)";
    char members[MEMBERS_SIZE];
    scene->by = &scene->world->staff[rng_range(scene->rng, 0, 1)];
    if (pick(scene, without) == 0 && scene->kiosk != NULL) {
        work(scene,
             (struct saying){.kind = OP_RESIDENT,
                             .members = "\"station\":\"demo\",\"estate\":\"mill\",\"building\":1",
                             .is_named = true});
    }
    if (pick(scene, without) > 0) {
        snprintf(members, sizeof members, "\"person\":\"%s\"", scene->found[0]);
        work(scene, (struct saying){.kind = OP_CARE_OPEN, .members = members});
    }
}

static void visit(struct scene *scene)
{
    static const char *const results[] = {"seen",     "seen",       "no_answer",  "phoned",
                                          "hospital", "unanswered", "unanswered", "unanswered",
                                          "going",    "going",      "going"};
    const char *result = results[rng_range(scene->rng, 0, sizeof results / sizeof results[0] - 1)];
    char members[MEMBERS_SIZE];
    day_number today = day_of_instant(WORLD_START_S + scene->world->now_ms / 1000);
    struct rng rng = rng_fork(scene->rng, 2);
    bool is_away = rng_chance(&rng, 500);
    snprintf(members, sizeof members,
             "\"person\":\"%s\",\"way\":\"%s\",\"result\":\"%s\",\"day\":%d%s", scene->found[0],
             str_equal(result, "unanswered") ? "call" : "visit",
             is_away && str_equal(result, "hospital") ? "away" : result,
             today - (int)rng_chance(scene->rng, 250),
             is_away && str_equal(result, "phoned") ? ",\"exact\":\"elsewhere\"" : "");
    work(scene, (struct saying){.kind = OP_CARE_ENTER,
                                .members = members,
                                .is_named = rng_chance(scene->rng, 500)});
}

/* Kiosks up to version 0.6 send no `exact`. The switch decides how long an evacuation lasts. */
static void check_in_response(struct scene scene)
{
    static const char *const words[][2] = {{"unreached", "unreached"}, {"unreached", "unreached"},
                                           {"reached", "reached"},     {"reached", "elsewhere"},
                                           {"moved", "evacuated"},     {"moved", "evacuated"}};
    const char *const *word = words[rng_range(scene.rng, 0, sizeof words / sizeof words[0] - 1)];
    struct rng rng = rng_fork(scene.rng, 2);
    char members[MEMBERS_SIZE], exact[32] = "";
    if (rng_chance(&rng, 750)) {
        snprintf(exact, sizeof exact, ",\"exact\":\"%s\"", word[1]);
    }
    snprintf(members, sizeof members,
             "\"station\":\"demo\",\"ref\":\"%s\",\"word\":\"%s\",\"case\":1%s", scene.found[0],
             word[0], exact);
    work(&scene, (struct saying){.kind = OP_REACH, .members = members});
    scene.rng = &rng;
    if (rng_chance(&rng, 500)) {
        snprintf(members, sizeof members, "\"station\":\"demo\",\"ref\":\"\",\"word\":\"%s\"",
                 rng_chance(&rng, 600) ? "cold" : "");
        work(&scene, (struct saying){.kind = OP_RESPOND, .members = members});
    }
}

static void act_on_files(struct scene *scene)
{
    char members[MEMBERS_SIZE];
    int open = pick(scene, "SELECT person, steward FROM care_file WHERE closed_at = 0");
    int64_t dice = rng_range(scene->rng, 0, 99);
    const struct colleague *to = anybody(scene);
    if (open == 0 || (open < FILES_WANTED && rng_chance(scene->rng, 300))) {
        open_file(scene);
        return;
    }
    scene->by = rng_chance(scene->rng, 900) ? colleague_called(scene, scene->found[1]) : scene->by;
    if (dice >= 60 && dice < 70) {
        snprintf(members, sizeof members, "\"person\":\"%s\",\"care\":\"ring\"", scene->found[0]);
        work(scene, (struct saying){.kind = OP_CARE_BEGIN, .members = members});
    } else if (dice < 12) {
        check_in_response(*scene);
    } else if (dice < 60) {
        visit(scene);
    } else if (dice < 80) {
        snprintf(members, sizeof members, "\"to\":\"%s\"", to->member.id);
        work(scene, (struct saying){.kind = OP_HAND_OVER, .members = members, .receiver = to});
    } else if (dice < 92) {
        snprintf(members, sizeof members, "\"person\":\"%s\",\"to\":\"%s\"", scene->found[0],
                 to->member.id);
        work(scene, (struct saying){.kind = dice < 88 ? OP_CARE_STEWARD : OP_CARE_CLOSE,
                                    .members = members});
    } else if (pick(scene, "SELECT person, id FROM care_entry WHERE undone = ''") > 0) {
        snprintf(members, sizeof members, "\"person\":\"%s\",\"op\":\"%s\"", scene->found[0],
                 scene->found[1]);
        work(scene, (struct saying){.kind = OP_CARE_UNDO, .members = members});
    }
}

/* The ways of opening a case that need the files of cases.h. */
static void act_on_cases(struct scene scene)
{
    static const struct colleague warden = {.member = {.id = CASES_WARDEN}};
    struct rng rng = rng_fork(scene.rng, 1);
    char members[MEMBERS_SIZE];
    int64_t dice = rng_range(&rng, 0, 99);
    bool is_look = dice < 30, is_knock = dice >= 30 && dice < 50;
    scene.rng = &rng;
    scene.kiosk = is_knock ? NULL : scene.kiosk;
    scene.by = is_knock ? &warden : scene.by;
    if (pick(&scene, is_look ? "SELECT person, '' FROM care_rhythm WHERE kind = 'blue'"
                             : "SELECT person, '' FROM care_file WHERE closed_at = 0") == 0) {
        return;
    }
    if (is_look || is_knock) {
        bool is_well = rng_chance(&rng, 150);
        snprintf(members, sizeof members,
                 "\"person\":\"%s\",\"way\":\"%s\",\"result\":\"%s\",\"day\":%d", scene.found[0],
                 is_look ? "curtain" : "visit",
                 is_look ? (is_well ? "open" : "shut") : (is_well ? "seen" : "no_answer"),
                 day_of_instant(WORLD_START_S + scene.world->now_ms / 1000));
        work(&scene, (struct saying){.kind = OP_CARE_ENTER, .members = members});
    } else if (dice < 60) {
        snprintf(members, sizeof members,
                 "\"station\":\"demo\",\"resident\":\"%s\",\"kind\":\"care\",\"minutes\":30",
                 scene.found[0]);
        work(&scene, (struct saying){.kind = OP_WHISTLE, .members = members});
    } else if (dice < 80) {
        act_on_alarms(&scene);
    } else {
        check_in_response(scene);
    }
}

void community_act(struct world *world)
{
    static void (*const subjects[])(struct scene * scene) = {act_on_alarms, act_on_wishes,
                                                             act_on_files};
    struct rng rng = rng_fork(&world->rng, 6000000 + (uint64_t)world->now_ms);
    struct scene scene = {.world = world, .rng = &rng};
    size_t subject = (size_t)(world->options.seed % (sizeof subjects / sizeof subjects[0]));
    /* Wall and files are the first station's; the last terminal stands at its neighbour. */
    int last = world->kiosks_len - (subjects[subject] == act_on_alarms ? 1 : 2);
    scene.kiosk = rng_chance(&rng, 850) ? &world->kiosks[rng_range(&rng, 0, last)] : NULL;
    scene.by = anybody(&scene);
    if (is_there(&scene)) {
        subjects[subject](&scene);
        hub_stands(world);
    }
    if (cases_are_played(world) && !world->is_calm) {
        act_on_cases(scene);
        if (world->hub.is_up && hub_stands(world)) {
            cases_look(world, false);
            hub_stands(world);
        }
    }
    if (subjects[subject] == act_on_alarms) {
        sensors_act(world);
    } else if (messages_has_channels(world) && !world->is_calm && rng_chance(&rng, 80) &&
               is_there(&scene)) {
        /* A rare alarm meets phones that urgent requests have been ringing. */
        raise_alarm(&scene);
        hub_stands(world);
    }
    if (!world->is_calm) {
        queue_push(&world->queue,
                   (struct event){.at_ms = world->now_ms + rng_range(&rng, 500, 120000),
                                  .kind = EVENT_COMMUNITY});
    }
}
