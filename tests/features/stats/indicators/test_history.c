/* Tests that a station's statistics neither look better than the facts nor change afterwards. */
#include "base/scope.h"
#include "core/migrations/migrations.h"
#include "core/store/journal/journal.h"
#include "core/store/ops/submit.h"
#include "features/stats/indicators/count.h"
#include "features/stats/indicators/subjects.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/hire.h"

#define THING(kind, id, members)                                                                   \
    ",[\"" kind "\",\"" id "\",{\"id\":\"" id "\",\"name\":{\"zh\":\"" id "\"}," members "}]"
#define HERE "\"station\":\"demo\","
#define FORM(category, within)                                                                     \
    "\"category\":\"" category "\",\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\","              \
    "\"within\":" within "}],\"fields\":[],"                                                       \
    "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}"
#define REQUEST(kind, id, category, within) THING(kind, id, HERE FORM(category, within))
#define JOT THING("jot", "jot", HERE "\"for_staff\":true," FORM("report", WORKING))
#define HOURS "{\"unit\":\"hours\",\"n\":2}"
#define WORKING "{\"unit\":\"working-days\",\"n\":1}"
#define FIGURE(id, counts, more) THING("figure", id, "\"counts\":\"" counts "\"" more)
#define OF(ids) ",\"of\":[\"" ids "\"]"
#define SERIES(grid)                                                                               \
    THING("series", "choir",                                                                       \
          HERE "\"grid\":\"" grid "\",\"capacity\":0,\"repeat\":{\"every\":\"day\"},"              \
               "\"starts\":\"10:00\",\"ends\":\"11:00\","                                          \
               "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}")

/* clang-format off */
#define COMMON                                                                                     \
    THING("category", "report", "\"of\":\"requests\"")                                             \
    THING("category", "home", "\"of\":\"requests\"")                                               \
    THING("grid", "g1", HERE "\"plan\":{\"zh\":\"-\"}")                                            \
    THING("grid", "g2", HERE "\"plan\":{\"zh\":\"-\"}")                                            \
    JOT                                                                                            \
    REQUEST("request", "lamp", "report", WORKING)                                                  \
    FIGURE("settled", "settled", "")                                                               \
    FIGURE("in-time", "settled-in-time", ",\"share_of\":\"settled\"")                              \
    FIGURE("rated", "rated", "")                                                                   \
    FIGURE("satisfied", "satisfied", ",\"share_of\":\"rated\"")                                    \
    FIGURE("reported", "filed", OF("report"))
static const char first_content[] = COMMON SERIES("g1")
    REQUEST("request", "flood", "report", HOURS) REQUEST("request", "road", "report", HOURS)
    FIGURE("named", "filed", OF("flood\",\"lamp"));
static const char later_content[] = COMMON SERIES("g2")
    REQUEST("request", "road", "home", HOURS) FIGURE("named", "filed", OF("lamp"));
/* clang-format on */

struct scene {
    struct world world;
    struct clerk head;
    struct arena arena;
    struct months november;
};

/* Loads the content at the time of the world's clock. */
static void publish(struct world *world, int revision, const char *rows)
{
    struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = true};
    struct verdict verdict;
    SCOPED_BUF body = {};
    buf_printf(
        &body,
        "{\"revision\":%d,\"objects\":[[\"station\",\"demo\",{\"id\":\"demo\",\"name\":\"S\","
        "\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}]%s]}",
        revision, rows);
    CHECK_INT(
        store_submit(world->hub.store, OP_PUBLISH, body.data, nullptr, &context, nullptr, &verdict),
        OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void begin(struct scene *scene)
{
    *scene = (struct scene){.november = months_around(day_of_instant(TEST_NOW), A_MONTH)};
    world_start(&scene->world, 1);
    publish(&scene->world, 2, first_content);
    hire(&scene->world, "li", MEMBER_HEAD, "demo", &scene->head);
}

/* Ends the test by dropping the tables for statistics and recreating them by their migration. That
 * must give what the hub recorded op by op, which world_stop checks by rebuilding from the op
 * log. */
static void end(struct scene *scene)
{
    struct db *db = store_db(scene->world.hub.store);
    db_script(db, "DROP TABLE request_promise; DROP TABLE content_version;"
                  "DROP TABLE reopened_completion; DROP TABLE counted_change;"
                  "DROP INDEX envelope_kept");
    db_script(db, format_12_figures);
    db_script(db, format_15_indexes);
    CHECK_INT(db_status(db), OK);
    arena_fini(&scene->arena);
    world_stop(&scene->world);
}

static void wait_for(struct scene *scene, int64_t seconds)
{
    scene->world.clock.wall += seconds;
    scene->world.clock.mono_ms += 1000 * seconds;
    world_settle(&scene->world);
}

static struct count *count_of(struct scene *scene)
{
    return count_begin(scene->world.hub.store, &scene->world.hub.keys, "demo",
                       scene->world.clock.wall, &scene->arena);
}

static int64_t amount_of(struct scene *scene, const char *id)
{
    struct count *count = count_of(scene);
    const struct figure *figure =
        catalogue_find_figure(store_catalogue(scene->world.hub.store), "demo", id);
    struct amount amount = count_amount(count, figure ? figure : count_find_on_time_part(count, id),
                                        scene->november, WHOLE_STATION);
    return amount.is_known ? amount.n : -1;
}

static struct verdict move(struct scene *scene, enum op_kind kind, const char *ticket,
                           instant until)
{
    struct verdict verdict = work_to(&scene->world, &scene->head, kind, ticket, "N", "", until);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    return verdict;
}

static void take_new(struct scene *scene, const char *kind, char ticket[TICKET_SIZE])
{
    CHECK_INT(file_as(&scene->world, kind, "g1", "li", ticket).code, VERDICT_ACCEPTED);
    move(scene, OP_TAKE, ticket, 0);
}

static void test_on_time_rate(void)
{
    struct scene scene;
    char kept[TICKET_SIZE], open[TICKET_SIZE], delayed[TICKET_SIZE], refused[TICKET_SIZE],
        refused_late[TICKET_SIZE];
    begin(&scene);
    take_new(&scene, "flood", kept);
    take_new(&scene, "flood", open);
    take_new(&scene, "flood", delayed);
    take_new(&scene, "flood", refused);
    take_new(&scene, "flood", refused_late);
    CHECK_INT(amount_of(&scene, "in-time"), -1);
    move(&scene, OP_DONE, kept, 0);
    move(&scene, OP_REFUSE, refused, 0);
    move(&scene, OP_DELAY, delayed, TEST_NOW + 13 * DAY_S);
    CHECK_INT(amount_of(&scene, "in-time"), 1000);

    wait_for(&scene, DAY_S);
    move(&scene, OP_DONE, delayed, 0);
    move(&scene, OP_REFUSE, refused_late, 0);
    CHECK_INT(amount_of(&scene, "in-time"), 250);
    CHECK_INT(amount_of(&scene, "in-time_due"), 4);
    CHECK_INT(amount_of(&scene, "in-time_late"), 3);
    CHECK_INT(amount_of(&scene, "in-time_delayed"), 1);

    struct store *hub = scene.world.hub.store;
    world_do(hub, &scene.world.hub.env, OP_RATE, kept, ",\"rating\":5", PROOF_GENUINE);
    world_do(hub, &scene.world.hub.env, OP_RATE, delayed, ",\"rating\":1", PROOF_GENUINE);
    CHECK_INT(world_do(hub, &scene.world.hub.env, OP_REOPEN, delayed, "", PROOF_GENUINE).code,
              VERDICT_ACCEPTED);
    CHECK_INT(amount_of(&scene, "satisfied"), 500);
    move(&scene, OP_DONE, open, 0);
    world_do(hub, &scene.world.hub.env, OP_REOPEN, open, ",\"rating\":2", PROOF_GENUINE);
    CHECK_INT(amount_of(&scene, "satisfied"), 333);
    end(&scene);
}

static void test_past_months_keep_their_content(void)
{
    static const char *const kinds[] = {"flood", "road", "lamp", "jot"};
    struct scene scene;
    char ticket[TICKET_SIZE];
    begin(&scene);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        take_new(&scene, kinds[i], ticket);
    }
    CHECK_INT(amount_of(&scene, "reported"), 3);
    CHECK_INT(amount_of(&scene, "named"), 2);

    wait_for(&scene, 10 * (int64_t)DAY_S);
    publish(&scene.world, 3, later_content);
    world_settle(&scene.world);
    take_new(&scene, "road", ticket);
    CHECK_INT(amount_of(&scene, "reported"), 3);
    CHECK_INT(amount_of(&scene, "named"), 2);
    struct count *count = count_of(&scene);
    day_number last = scene.november.last;
    CHECK_STR(subject_find(count_subjects(count), KIND(REQUEST), "flood", last)->name.zh, "flood");
    CHECK_STR(subject_find(count_subjects(count), KIND(REQUEST), "road", last + 1)->category,
              "home");
    CHECK_STR(subject_find(count_subjects(count), KIND(SERIES), "choir", last)->grid, "g1");
    CHECK_STR(subject_find(count_subjects(count), KIND(SERIES), "choir", last + 1)->grid, "g2");
    end(&scene);
}

/* Older kiosks count a postponement in calendar days, and so may ask for a Saturday. The hub must
 * move the due time to Monday. */
static void test_delay_to_a_day_off(void)
{
    struct scene scene;
    char ticket[TICKET_SIZE];
    instant saturday = TEST_NOW + 4 * (instant)DAY_S;
    begin(&scene);
    take_new(&scene, "lamp", ticket);
    CHECK_INT(move(&scene, OP_DELAY, ticket, saturday).due_at, saturday + 2 * (instant)DAY_S);
    CHECK_INT(world_int(scene.world.kiosks[0].store, "SELECT due_at FROM request"),
              saturday + 2 * (instant)DAY_S);
    take_new(&scene, "flood", ticket);
    CHECK_INT(move(&scene, OP_DELAY, ticket, saturday).due_at, saturday);
    end(&scene);
}

int main(void)
{
    ON_SQLITE(test_on_time_rate());
    ON_SQLITE(test_past_months_keep_their_content());
    ON_SQLITE(test_delay_to_a_day_off());
    return check_done();
}
