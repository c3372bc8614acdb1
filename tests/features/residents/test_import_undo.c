/* Tests imports of residents that are written in several transactions (slices), interrupted,
 * finished and undone. */
#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "features/residents/details.h"
#include "features/residents/enter.h"
#include "features/residents/import_runs/import_pages.h"
#include "features/residents/import_runs/import_writer.h"
#include "features/residents/quick_copy.h"
#include "support/check.h"
#include "support/hire.h"

#define ESTATE(id, grid)                                                                           \
    "[\"estate\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"grid\":\"" grid "\","        \
    "\"name\":{\"zh\":\"" id "\"},\"buildings\":[{\"first\":1,\"last\":3,\"floors\":6}]}]"
#define HEADER "name,address,phone\n"
#define RESIDENTS "SELECT count(*) FROM resident"
#define SEALED "SELECT count(*) FROM envelope WHERE box IS NOT NULL"
#define COPIES "SELECT count(*) FROM resident_copy WHERE box IS NOT NULL"

struct scene {
    struct world world;
    struct store *hub;
    struct arena arena;
    struct import_request request;
    struct import_plan plan;
    struct import_writer writer;
};

static void begin(struct scene *s)
{
    world_start_with(&s->world, 1, ESTATE("east", "g1"));
    s->hub = s->world.hub.store;
}

/* Ends the test. world_stop checks that rebuilding the tables from the op log gives the same
 * rows. */
static void end(struct scene *s)
{
    world_stop(&s->world);
    arena_fini(&s->arena);
}

static void plan(struct scene *s, const char *table)
{
    s->request =
        (struct import_request){s->hub, &s->world.hub.keys, nullptr,        "demo", LANG_EN,
                                table,  strlen(table),      IMPORT_TAKE_ALL};
    s->plan = import_plan(&s->request, &s->arena);
    CHECK_INT(s->plan.lines[IMPORT_MISTAKE].n, 0);
}

/* Writes the planned import, in at most `slices` transactions. */
static enum status write_plan(struct scene *s, int slices)
{
    enum status status = OK;
    import_writer_init(&s->writer, &s->request, &s->plan);
    for (int i = 0; i < slices && status == OK && !s->writer.is_finished; i++) {
        import_writer_prepare(&s->writer);
        CHECK_INT(store_begin(s->hub), OK);
        status = import_writer_write(&s->writer, s->hub);
        CHECK_INT(store_commit(s->hub), OK);
    }
    import_writer_fini(&s->writer);
    return status;
}

static void import(struct scene *s, const char *table)
{
    plan(s, table);
    CHECK_INT(write_plan(s, 99), OK);
}

static enum reason enter(struct scene *s, const char *by, enum op_kind kind, json_t *body,
                         json_t *personal)
{
    struct verdict verdict = {};
    CHECK_INT(people_enter(s->hub, by, kind, body, personal, nullptr, &verdict), OK);
    return verdict.reason;
}

static void pass(struct scene *s, instant seconds)
{
    s->world.clock.wall += seconds;
    s->world.clock.mono_ms += seconds * 1000;
    world_hub_time(&s->world);
}

static enum reason undo(struct scene *s, const char *by)
{
    enum reason reason =
        enter(s, by, OP_IMPORT_UNDO, json_pack("{ss ss}", "station", "demo", "undo", s->writer.id),
              nullptr);
    for (int i = 0; i < 3; i++) {
        pass(s, 1);
    }
    return reason;
}

static const struct person *resident(struct scene *s, size_t i)
{
    return &people_list(s->hub, &(struct people_filter){.station = "demo", .has_ended = true},
                        &s->arena)
                .all[i];
}

static void by_hand(struct scene *s, const struct person *was, const char *name)
{
    const struct estate *estate = catalogue_find_estate(store_catalogue(s->hub), "east");
    CHECK_INT(enter(s, nullptr, OP_RESIDENT, resident_body(estate, 1, "", was),
                    person_details_json(&(struct person_details){.name = name})),
              REASON_NONE);
}

static void set_state(struct scene *s, const struct person *person, const char *state)
{
    CHECK_INT(enter(s, nullptr, OP_RESIDENT_STATE,
                    json_pack("{ss ss}", "person", person->id, "state", state), nullptr),
              REASON_NONE);
}

static void test_undo_keeps_the_work_of_staff(void)
{
    static const char before[] = HEADER "Ann,east 1,13800000001\n";
    struct scene s = {};
    struct clerk officer, head;
    struct import_run run;
    begin(&s);
    hire(&s.world, "li", MEMBER_OFFICER, "demo", &officer);
    hire(&s.world, "wang", MEMBER_HEAD, "demo", &head);
    import(&s, before);
    import(&s, HEADER "Ann,east 1,13800000002\nBo,east 1\nCy,east 1\nDi,east 1\n");
    CHECK_STR(import_outline(&s.plan, LANG_EN, 1, &s.arena).parts[2].label, "Ann");
    by_hand(&s, resident(&s, 1), "Bob");
    set_state(&s, resident(&s, 2), "in_hospital");
    pass(&s, 7 * DAY_S);
    world_settle(&s.world);
    CHECK_INT(undo(&s, "li"), REASON_NO_RIGHT);
    CHECK_INT(undo(&s, "wang"), REASON_NONE);
    CHECK_INT(undo(&s, "wang"), REASON_NOT_ALLOWED_NOW);
    CHECK(import_run_find(s.hub, s.writer.id, &run) && run.state == IMPORT_UNDONE);
    struct outline_part *kept = nullptr;
    struct ledger_call call = {
        .store = s.hub, .catalogue = store_catalogue(s.hub), .lang = LANG_EN, .arena = &s.arena};
    CHECK_INT(import_words_kept(&call, &run, 0, 9, &kept), 2);
    CHECK_STR(kept[0].line, "Changed after the import");
    CHECK_INT(world_int(s.hub, SEALED), 3);
    CHECK_INT(world_int(s.hub, COPIES), 3);
    world_settle(&s.world);
    CHECK_INT(world_int(s.world.kiosks[0].store, RESIDENTS), 3);
    pass(&s, 28 * DAY_S);
    plan(&s, before);
    CHECK_INT(s.plan.same, 1);
    by_hand(&s, nullptr, "Ed");
    CHECK_INT(resident(&s, 3)->number, 5);
    end(&s);
}

static void test_interrupted_import(void)
{
    struct scene s = {};
    SCOPED_BUF table = {};
    struct import_run run;
    begin(&s);
    buf_puts(&table, HEADER);
    for (int i = 0; i < 450; i++) {
        buf_printf(&table, "A%c%c,east 1\n", 'a' + i / 26, 'a' + i % 26);
    }
    plan(&s, table.data);
    by_hand(&s, nullptr, "Aab");
    CHECK_INT(write_plan(&s, 2), OK);
    CHECK_INT(s.writer.skipped, 1);
    pass(&s, MINUTE_S);
    CHECK(import_run_find(s.hub, s.writer.id, &run) && run.done == 2 * IMPORT_SLICE_ROWS - 1 &&
          import_run_is_unfinished(&run, s.world.clock.wall));
    /* A second browser tab still has the import's earlier plan, which must be refused. */
    CHECK_INT(write_plan(&s, 99), ERR_CONFLICT);
    import(&s, table.data);
    CHECK_STR(s.writer.id, run.id);
    CHECK_INT(world_int(s.hub, RESIDENTS), 450);
    CHECK_INT(undo(&s, nullptr), REASON_NONE);
    CHECK_INT(world_int(s.hub, RESIDENTS), 1);
    CHECK_INT(world_int(s.hub, SEALED), 1);
    end(&s);
}

static void test_the_dead_do_not_come_back(void)
{
    static const char table[] = HEADER "Ann,east 1\nBo,east 1\n";
    struct scene s = {};
    begin(&s);
    by_hand(&s, nullptr, "Ann");
    import(&s, table);
    set_state(&s, resident(&s, 0), "died");
    pass(&s, 20 * DAY_S);
    pass(&s, 20 * DAY_S);
    CHECK_INT(world_int(s.hub, SEALED), 1);
    CHECK_INT(world_int(s.hub, COPIES), 1);
    CHECK_INT(undo(&s, nullptr), REASON_NOT_ALLOWED_NOW);
    plan(&s, table);
    CHECK(!import_is_due(&s.plan) && s.plan.lines[IMPORT_REMARK].n == 1);
    /* An earlier release erased residents without keeping the hashes by which an import recognises
     * them. */
    world_int(s.hub, "DELETE FROM resident_copy");
    plan(&s, table);
    CHECK(s.plan.same == 1 && s.plan.lines[IMPORT_NEW].first->doubt != nullptr);
    end(&s);
}

static int64_t count_idle_steps(struct scene *s)
{
    static const char sql[] = "SELECT sum(nstep) FROM sqlite_stmt WHERE busy = 0";
    while (quick_copy_catch_up(s->hub, &s->world.hub.keys)) {
    }
    int64_t before = world_int(s->hub, sql);
    CHECK(!quick_copy_catch_up(s->hub, &s->world.hub.keys));
    return world_int(s->hub, sql) - before;
}

/* In every pass of its main loop, and so before it answers any sync, the hub looks for residents
 * whose cached copy is missing. That must not read the whole register. */
static void test_a_step_does_not_read_the_register(void)
{
    constexpr int ROWS = 200;
    struct scene s = {};
    SCOPED_BUF table = {};
    begin(&s);
    import(&s, HEADER "Ann,east 1\n");
    int64_t few = count_idle_steps(&s);
    buf_puts(&table, HEADER);
    for (int i = 0; i < ROWS; i++) {
        buf_printf(&table, "Bo%c%c,east 2\n", 'a' + i / 26, 'a' + i % 26);
    }
    import(&s, table.data);
    CHECK_INT(world_int(s.hub, RESIDENTS), ROWS + 1);
    CHECK(few > 0 && count_idle_steps(&s) < few + ROWS);
    end(&s);
}

int main(void)
{
    ON_SQLITE(test_a_step_does_not_read_the_register());
    test_undo_keeps_the_work_of_staff();
    test_interrupted_import();
    test_the_dead_do_not_come_back();
    return check_done();
}
