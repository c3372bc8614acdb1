#include "system/recount/life.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/load/content.h"
#include "core/crypto/member.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/revision.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"
#include "system/recount/story.h"

/* ---- content ---- */

/* The other station gets the demo's rows of these kinds, or it could not do all that is counted. */
static const char *const shared_kinds[] = {"care",    "wall",     "matching", "help",
                                           "partner", "occasion", "roster"};

static bool copy_for_other(const struct content_row *row, struct arena *arena,
                           struct content_row *out)
{
    bool is_shared = false;
    for (size_t i = 0; i < sizeof shared_kinds / sizeof shared_kinds[0]; i++) {
        is_shared = is_shared || str_equal(row->kind, shared_kinds[i]);
    }
    if (is_shared) {
        json_t *object = json_loads(row->json, 0, NULL);
        *out = (struct content_row){row->kind, arena_printf(arena, "other-%s", row->id), NULL};
        json_object_set_new(object, "id", json_string(out->id));
        json_object_set_new(object, "station", json_string(LIFE_OTHER_STATION));
        (void)json_object_del(object, "series"); /* those are the demo's */
        char *text = json_dumps(object, JSON_COMPACT | JSON_SORT_KEYS);
        out->json = arena_strdup(arena, text);
        free(text);
        json_decref(object);
    }
    return is_shared;
}

static int compare_rows(const void *a, const void *b)
{
    const struct content_row *x = a, *y = b;
    int kinds = content_kind_parse(x->kind) - content_kind_parse(y->kind);
    return kinds != 0 ? kinds : strcmp(x->id, y->id);
}

static void publish(struct life *life)
{
    struct content_report report;
    const struct content_row *read;
    size_t read_n, n = 0;
    int64_t revision = 0;
    char why[256];
    enum status status = content_read(mechanisms, life->plan.content, day_of_instant(TEST_NOW),
                                      &life->arena, &report, &read, &read_n);
    assert(status == OK);
    struct content_row *rows = arena_array(&life->arena, 2 * read_n, sizeof *rows);
    for (size_t i = 0; i < read_n; i++) {
        rows[n++] = read[i];
        n += copy_for_other(&read[i], &life->arena, &rows[n]);
    }
    qsort(rows, n, sizeof *rows, compare_rows);
    status = revision_publish(life->hub.store, rows, n, NULL, &revision);
    assert(status == OK);
    struct catalogue *catalogue = arena_alloc(&life->arena, sizeof *catalogue);
    status =
        catalogue_load(mechanisms, rows, n, revision, &life->arena, catalogue, why, sizeof why);
    assert(status == OK);
    life->catalogue = catalogue;
    for (size_t i = 0; life->plan.diary != NULL && i < n; i++) {
        fprintf(life->plan.diary, "{\"kind\":\"%s\",\"id\":\"%s\",\"object\":%s}\n", rows[i].kind,
                rows[i].id, rows[i].json);
    }
}

/* ---- stations ---- */

static void hire(struct life *life, struct scene *scene)
{
    char code[BADGE_CODE_SIZE];
    struct buf body = {0};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = life->clock.wall, .by_staff = true};
    scene->head = (struct member){.role = MEMBER_HEAD, .is_active = true, .name = "李姐"};
    snprintf(scene->head.id, sizeof scene->head.id, "head-%s", scene->station);
    str_copy(scene->head.station, sizeof scene->head.station, scene->station);
    badge_make(&life->hub.env, code);
    enum status status =
        member_lock(&life->hub.env, code, "190283", &contact_cost_least, &scene->head);
    assert(status == OK);
    member_put_body(&scene->head, &body);
    status = store_submit(life->hub.store, OP_MEMBER, body.data, NULL, &context, NULL, &verdict);
    assert(status == OK && verdict.code == VERDICT_ACCEPTED);
    buf_fini(&body);
}

static void open_scene(struct life *life, struct scene *scene)
{
    hire(life, scene);
    for (size_t i = 0; i < STORY_KIOSKS; i++) {
        unsigned char key[HASH_SIZE];
        life->hub.env.random(&life->clock, key, sizeof key);
        enum status status =
            sender_enrol(&scene->kiosks[i], life->hub.store, scene->station, key, life->clock.wall);
        assert(status == OK);
    }
    struct story first = {.scene = scene};
    enum status status = store_begin(life->hub.store);
    while (status == OK && scene->people_n < (size_t)scene->size.residents) {
        story_household(life, &first);
    }
    status = status == OK ? store_commit(life->hub.store) : status;
    assert(status == OK);
}

static void start_hub(struct life *life)
{
    link_hub_start(&life->hub, life->plan.folder, &life->clock);
    db_script(store_db(life->hub.store), "PRAGMA synchronous=OFF");
}

struct life *life_begin(const struct life_plan *plan)
{
    char key_path[600];
    struct buf name = {0};
    struct life *life = calloc(1, sizeof *life);
    assert(life != NULL);
    day_number first = day_of_date(plan->first);
    *life = (struct life){.plan = *plan,
                          .clock = {.wall = instant_of_day(first, 0), .random = plan->seed},
                          .scenes = {{.station = LIFE_STATION, .size = plan->own},
                                     {.station = LIFE_OTHER_STATION, .size = plan->other}},
                          .stories = {.item_size = sizeof(struct story)},
                          .planned = first - 1,
                          .random = plan->seed};
    start_hub(life);
    db_script(store_db(life->hub.store), "PRAGMA cache_size=-1000000");
    snprintf(key_path, sizeof key_path, "%s/hub.db.key", plan->folder);
    enum status status = hub_keys_save(key_path, &life->hub.keys);
    assert(status == OK);
    publish(life);
    buf_puts(&name, "{\"name\":\"张\",\"phone\":\"13800005678\"}");
    status = envelope_seal(life->hub.store, &life->hub.env, NULL, &name, "", &life->stranger_box,
                           &life->stranger);
    assert(status == OK);
    buf_fini(&name);
    open_scene(life, &life->scenes[0]);
    open_scene(life, &life->scenes[1]);
    story_add(life, &(struct story){.at = instant_of_day(first + 3, 10 * HOUR_S),
                                    .step = story_imports,
                                    .scene = life->scenes});
    return life;
}

struct life *life_reopen(const char *folder, instant now)
{
    char key_path[600];
    struct life *life = calloc(1, sizeof *life);
    assert(life != NULL);
    /* Each start of the hub stores a random id, so the seed must be a new one. */
    *life = (struct life){.plan.folder = folder,
                          .clock = {.wall = now, .random = (uint64_t)time(NULL)}};
    snprintf(key_path, sizeof key_path, "%s/hub.db.key", folder);
    enum status status = hub_keys_load(key_path, &life->hub.keys);
    assert(status == OK);
    start_hub(life);
    bool has_head = member_find(life->hub.store, "head-" LIFE_STATION, &life->scenes[0].head);
    assert(has_head);
    return life;
}

void life_restart(struct life *life)
{
    link_hub_stop(&life->hub);
    start_hub(life);
    const struct catalogue *catalogue = store_catalogue(life->hub.store);
    assert(catalogue != NULL);
}

void life_end(struct life *life)
{
    link_hub_stop(&life->hub);
    free(life->scenes[0].people);
    free(life->scenes[1].people);
    timeline_fini(&life->stories);
    free(life->stranger_box);
    arena_fini(&life->arena);
    free(life);
}

/* ---- the order of stories ---- */

void story_add(struct life *life, const struct story *story)
{
    timeline_add(&life->stories, story);
}

/* How many begin on a day at a pace of ten thousand. A station has only so many events, volunteers
 * and posts: `most` in a hundred days. Beyond BUSY_PACE it stands for several. */
enum { BUSY_PACE = 250 };
static const struct beginning {
    story_step *step;
    int often, most;
} beginnings[] = {
    {story_request, 650, 0},     {story_booking, 500, 0},   {story_check_in, 500, 0},
    {story_loan, 200, 0},        {story_hand_out, 250, 0},  {story_care, 60, 0},
    {story_event, 200, 130},     {story_alarm, 80, 0},      {story_posting, 90, 0},
    {story_offer, 60, 0},        {story_household, 50, 0},  {story_resident, 120, 0},
    {story_lift, 40, 20},        {story_volunteer, 40, 30}, {story_post, 50, 30},
    {story_supplement, 200, 50},
};

static void plan_day(struct life *life, struct scene *scene, day_number day)
{
    bool is_first = date_of_day(day).day == 1, is_last = date_of_day(day + 1).day == 1;
    for (size_t i = 0; i < sizeof beginnings / sizeof beginnings[0]; i++) {
        struct story story = {.step = beginnings[i].step, .scene = scene};
        int often = beginnings[i].often * scene->size.pace,
            most = 100 * beginnings[i].most * (1 + scene->size.pace / BUSY_PACE);
        often = most > 0 && often > most ? most : often;
        for (int n = (often + story_roll(life, 10000)) / 10000; n > 0; n--) {
            story.at = instant_of_day(day, 7 * HOUR_S + story_roll(life, 14 * HOUR_S));
            story_add(life, &story);
        }
        if ((is_first || is_last) && story_chance(life, scene == life->scenes ? 50 : 10)) {
            story.at = instant_of_day(day, is_first ? 0 : DAY_S - 1);
            story_add(life, &story);
        }
    }
}

/* ---- time ---- */

static void step_hub(struct life *life)
{
    struct arena arena = {0};
    bool has_changed;
    hub_step(life->hub.hub, &arena, NULL, 0, NULL, &has_changed, &life->hub_due);
    arena_fini(&arena);
}

/* What the hub does in rounds goes on at once, and takes no time here. */
static void catch_up(struct life *life)
{
    do {
        step_hub(life);
    } while (life->hub_due != 0 && life->hub_due <= life->clock.wall);
}

/* All that is done before then. A transaction's cost grows faster than its ops. */
static void live_until(struct life *life, instant end)
{
    enum { STEPS_A_COMMIT = 1000 };
    while (timeline_has_before(&life->stories, end)) {
        enum status status = store_begin(life->hub.store);
        assert(status == OK);
        for (int n = 0; n < STEPS_A_COMMIT && timeline_has_before(&life->stories, end); n++) {
            struct story story;
            timeline_take(&life->stories, &story);
            life->clock.wall = story.at;
            story.at = story.step(life, &story);
            if (story.at != 0) {
                assert(story.at >= life->clock.wall);
                story_add(life, &story);
            }
        }
        status = store_commit(life->hub.store);
        assert(status == OK);
    }
    life->clock.wall = end;
}

/* The hub looks at its clock at the midnights that begin the 1st, 11th and 21st, before anything
 * else happens: more often would take most of the time. */
void life_live(struct life *life, instant until)
{
    while (life->clock.wall < until) {
        day_number day = day_of_instant(life->clock.wall);
        do {
            for (size_t i = 0; day > life->planned && i < 2; i++) {
                plan_day(life, &life->scenes[i], day);
            }
            day++;
        } while (date_of_day(day).day % 10 != 1 || date_of_day(day).day == 31);
        life->planned = day - 1;
        instant end = instant_of_day(day, 0);
        live_until(life, end < until ? end : until);
        catch_up(life);
    }
}

void life_end_alerts(struct life *life)
{
    for (size_t i = 0; i < 2; i++) {
        story_look_in(life, &(struct story){.scene = &life->scenes[i]});
    }
}

struct test_hub *life_hub(struct life *life)
{
    return &life->hub;
}

instant life_now(const struct life *life)
{
    return life->clock.wall;
}

const struct member *life_head(const struct life *life)
{
    return &life->scenes[0].head;
}

int64_t life_own_ops(const struct life *life)
{
    return life->scenes[0].ops;
}
