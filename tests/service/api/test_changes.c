/* Tests that an API client that pages through the changed requests with the cursor misses no change
 * and gets none twice. */
#include <limits.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/store/journal/journal.h"
#include "features/jobs/job.h"
#include "features/requests/agreed.h"
#include "lib/sqlite/db.h"
#include "service/api/changes.h"
#include "support/hire.h"

#include "lib/postgres/postgres.h"
#include "scene.h"

/* The client's copy of the requests. */
struct mirror {
    const char *cursor;
    json_t *requests;
};

/* Reads one page of changes, and returns how many requests it had. Each must differ from the
 * mirror's copy. */
static size_t read_page(struct scene *s, struct mirror *mirror, int limit)
{
    size_t i = 0;
    json_t *request = nullptr;
    CHECK_INT(scene_get(s, "/requests?limit=%d%s%s", limit,
                        mirror->cursor != nullptr ? "&cursor=" : "",
                        mirror->cursor != nullptr ? mirror->cursor : ""),
              200);
    json_array_foreach(json_object_get(s->json, "requests"), i, request)
    {
        const char *number = json_string_value(json_object_get(request, "number"));
        CHECK(!json_equal(request, json_object_get(mirror->requests, number)));
        json_object_set(mirror->requests, number, request);
    }
    mirror->cursor = scene_find(s, "cursor");
    return i;
}

/* Reads all remaining pages of changes, and checks the mirror against the hub. Returns how many
 * changed requests were received. */
static size_t catch_up(struct scene *s, struct mirror *mirror)
{
    size_t n = read_page(s, mirror, 2);
    for (int i = 0; i < 100 && str_equal(scene_find(s, "has_more"), "true"); i++) {
        n += read_page(s, mirror, 2);
    }
    CHECK_INT(json_object_size(mirror->requests),
              world_int(s->world.hub.store, "SELECT count(*) FROM request"));
    const char *number = nullptr;
    json_t *request = nullptr;
    json_object_foreach(mirror->requests, number, request)
    {
        CHECK_INT(scene_get(s, "/requests/%s", number), 200);
        CHECK(json_equal(request, s->json));
    }
    return n;
}

static void test_changes_between_pages(struct scene *s, struct mirror *mirror)
{
    static const char *const moves[] = {"{'move':'take'}", "{'move':'reply','note':'稍等'}",
                                        "{'move':'give_back','note':'退'}"};
    constexpr int REQUESTS = 7;
    const char *tickets[REQUESTS];
    CHECK_INT(catch_up(s, mirror), 0);
    for (int i = 0; i < REQUESTS; i++) {
        tickets[i] = i % 2 == 0 ? scene_file(s, A_LAMP) : scene_file_at_kiosk(s, "property");
    }
    for (int i = 0; i < 3 * REQUESTS; i++) {
        CHECK_INT(scene_move(s, tickets[i * 3 % REQUESTS], moves[i / REQUESTS]), 200);
        if (i % 2 == 0) {
            read_page(s, mirror, 1 + i % 3);
        }
    }
    catch_up(s, mirror);
    CHECK_INT(catch_up(s, mirror), 0);

    /* Ending the officer's employment is one op that changes all five requests, so the pages of two
     * requests end in the middle of that op's changes. */
    struct clerk officer;
    hire(&s->world, "wang", MEMBER_OFFICER, "demo", &officer);
    for (int i = 0; i < 5; i++) {
        CHECK_INT(work(&s->world, &officer, OP_TAKE, tickets[i], "").code, VERDICT_ACCEPTED);
    }
    CHECK_INT(catch_up(s, mirror), 5);
    hire_end(&s->world, "wang");
    CHECK_INT(catch_up(s, mirror), 5);
}

/* ---- requests that are passed on, referred, merged or given another kind ---- */

static void submit(struct scene *s, enum op_kind kind, const char *body)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = ++s->world.clock.wall, .by_staff = true};
    CHECK_INT(store_submit(s->world.hub.store, kind, body, nullptr, &context, nullptr, &verdict),
              OK);
    CHECK_INT(verdict.reason, REASON_NONE);
}

static void add_partner(struct scene *s)
{
    json_t *objects = json_pack("[[ss{sssss{ssss}}]]", "partner", "fixer", "id", "fixer", "station",
                                "demo", "name", "zh", "物业", "en", "Fixer");
    struct store *hub = s->world.hub.store;
    for (struct query *row = db_query(store_db(hub), "SELECT kind, id, body FROM content", "");
         query_next(row);) {
        json_array_append_new(objects, json_pack("[sso]", query_text(row, 0), query_text(row, 1),
                                                 json_loads(query_text(row, 2), 0, nullptr)));
    }
    json_auto_t *body = json_pack(
        "{sIso}", "revision", (json_int_t)store_catalogue(hub)->revision + 1, "objects", objects);
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    submit(s, OP_PUBLISH, text);
}

/* Submits one staff op on the ticket, and checks that the API client's mirror is right
 * afterwards. */
static void step(struct scene *s, struct mirror *mirror, enum op_kind kind, const char *ticket,
                 const char *more)
{
    struct job job = {.id = ""};
    bool has_job = job_find_current(s->world.hub.store, ticket, &s->arena, &job) &&
                   str_starts(op_kind_word(kind), "job_");
    submit(s, kind,
           arena_printf(&s->arena, "{\"ticket\":\"%s\",\"by\":\"li\"%s%s}", ticket, more,
                        has_job ? arena_printf(&s->arena, ",\"op\":\"%s\"", job.id) : ""));
    catch_up(s, mirror);
}

static void expect_course(struct scene *s, const char *ticket, const char *state,
                          const char *passed_on, const char *party)
{
    CHECK_INT(scene_get(s, "/requests/%s", ticket), 200);
    EXPECT(s, "state", state);
    EXPECT(s, "passed_on", passed_on);
    EXPECT(s, "party.en", party);
}

static const char *merge_another(struct scene *s, struct mirror *mirror, const char *lead)
{
    char number[NUMBER_SHOWN_SIZE];
    const char *other = scene_file_at_kiosk(s, "home-repair");
    step(s, mirror, OP_RECLASSIFY, other, ",\"request\":\"property\",\"urgency\":\"usual\"");
    step(s, mirror, OP_MERGE, other, arena_printf(&s->arena, ",\"into\":\"%s\"", lead));
    number_show(lead, number);
    expect_course(s, other, "filed", "-", "-");
    EXPECT(s, "kind", "property");
    EXPECT(s, "first_kind", "home-repair");
    EXPECT(s, "merged_into", number);
    expect_course(s, lead, "filed", "-", "-");
    EXPECT(s, "first_kind", "-");
    EXPECT(s, "merged_into", "-");
    return other;
}

#define TO_FIXER ",\"party\":\"fixer\",\"name\":\"物业\",\"name_en\":\"Fixer\""

static void test_a_job_of_merged_requests(struct scene *s, struct mirror *mirror)
{
    const char *lead = scene_file_at_kiosk(s, "property"), *other = merge_another(s, mirror, lead);
    step(s, mirror, OP_JOB_PASS, lead, ",\"desk\":\"Waterworks\"");
    expect_course(s, lead, "taken", "passed", "-");
    CHECK(strstr(s->text, "Waterworks") == nullptr);
    expect_course(s, other, "taken", "passed", "-");
    step(s, mirror, OP_JOB_DECLINE, lead, ",\"note\":\"Not ours\"");
    expect_course(s, lead, "taken", "-", "-");
    step(s, mirror, OP_JOB_RECALL, lead, "");
    step(s, mirror, OP_JOB_PASS, lead, TO_FIXER);
    expect_course(s, other, "taken", "passed", "Fixer");
    step(s, mirror, OP_JOB_FINISH, lead, "");
    expect_course(s, lead, "taken", "finished", "Fixer");
    expect_course(s, other, "taken", "accepted", "Fixer");
    step(s, mirror, OP_REDO, lead, ",\"note\":\"It still drips\"");
    expect_course(s, other, "taken", "passed", "Fixer");
    step(s, mirror, OP_JOB_ACCEPT, lead, "");
    step(s, mirror, OP_JOB_FINISH, lead, "");
    step(s, mirror, OP_DONE, lead, ",\"note\":\"Dry\"");
    expect_course(s, other, "done", "-", "-");
    EXPECT(s, "referred", "-");
}

/* A request that is passed automatically to a partner organisation still counts as not taken. An
 * API client may take it only by the ticket into which its duplicates were merged (`lead`), and
 * that must end the partner's job. */
static void test_a_system_takes_a_job_only_by_the_lead(struct scene *s, struct mirror *mirror)
{
    const char *lead = scene_file_at_kiosk(s, "property"), *other = merge_another(s, mirror, lead);
    submit(s, OP_JOB_PASS, arena_printf(&s->arena, "{\"ticket\":\"%s\"" TO_FIXER "}", lead));
    CHECK_INT(scene_move(s, other, "{'move':'take'}"), 409);
    expect_course(s, other, "filed", "passed", "Fixer");
    CHECK_INT(scene_move(s, lead, "{'move':'take'}"), 200);
    expect_course(s, other, "taken", "accepted", "城运");
    catch_up(s, mirror);
}

static void test_only_the_system_that_comes_gets_the_words(struct scene *s, struct mirror *mirror)
{
    const char *ticket = scene_file_at_kiosk(s, "property");
    long long now = (long long)s->world.clock.wall;
    step(s, mirror, OP_TAKE, ticket, "");
    step(s, mirror, OP_AGREE, ticket,
         arena_printf(&s->arena, ",\"number\":%lld,\"until\":%lld,\"word\":\"A B\"", now,
                      now + HOUR_S));
    expect_course(s, ticket, "taken", "-", "-");
    CHECK(strcmp(scene_find(s, "visit_from"), scene_find(s, "visit_until")) < 0);
    EXPECT(s, "door_words", "-");
    step(s, mirror, OP_TRANSFER, ticket, ",\"to\":\"城运 (API)\",\"note\":\"Yours\"");
    expect_course(s, ticket, "filed", "passed", "城运");
    EXPECT(s, "door_words", "A B");
    CHECK_INT(scene_move(s, ticket, "{'move':'take'}"), 200);
    CHECK_INT(agreed_find_leak(s->world.hub.store, ticket), 0);
    CHECK_INT(scene_move(s, ticket, "{'move':'give_back','note':'No'}"), 200);
    CHECK(agreed_find_leak(s->world.hub.store, ticket) != 0);
    catch_up(s, mirror);
}

static void test_merged_requests_end(struct scene *s, struct mirror *mirror)
{
    const char *lead = scene_file_at_kiosk(s, "property"), *other = merge_another(s, mirror, lead);
    const char *last = merge_another(s, mirror, lead);
    CHECK_INT(
        world_do(s->world.hub.store, &s->world.hub.env, OP_WITHDRAW, lead, "", PROOF_GENUINE).code,
        VERDICT_ACCEPTED);
    catch_up(s, mirror);
    expect_course(s, lead, "withdrawn", "-", "-");
    EXPECT(s, "merged_into", "-");
    step(s, mirror, OP_REFUSE, other, ",\"note\":\"Ask the waterworks\",\"referred\":1");
    expect_course(s, last, "refused", "-", "-");
    EXPECT(s, "referred", "true");
}

/* ---- restoring ---- */

static void put_back(struct scene *s)
{
    link_hub_stop(&s->world.hub);
    world_put_back(&s->world, "hub");
    link_hub_start(&s->world.hub, s->world.folder, &s->world.clock);
}

static void test_a_restore_with_the_journal(struct scene *s, struct mirror *mirror)
{
    char journal[PATH_MAX], why[256];
    struct journal_replayed replayed;
    journal_path(store_path(s->world.hub.store), journal);
    world_copy(&s->world, "hub");
    scene_file_at_kiosk(s, "property");
    CHECK_INT(catch_up(s, mirror), 1);
    s->idempotency_key = "kept";
    const char *ticket = scene_file(s, A_LAMP);
    CHECK_INT(journal_write(journal, store_path(s->world.hub.store), s->world.clock.wall, why,
                            sizeof why),
              OK);
    put_back(s);
    CHECK_INT(journal_replay(s->world.hub.store, journal, &replayed, why, sizeof why), OK);
    CHECK_STR(scene_file(s, A_LAMP), ticket);
    s->idempotency_key = nullptr;
    CHECK_INT(catch_up(s, mirror), 1);
    CHECK(world_holds(&s->world)); /* world_holds also rebuilds the tables from the ops. */
    CHECK_INT(catch_up(s, mirror), 0);
}

/* After the hub is restored from a backup, a newer API cursor must be reported as lost. That must
 * hold even once the kiosk has sent its op again, and the op has its old position in the log but
 * follows a different op. */
static void test_a_restore_that_loses_changes(struct scene *s, struct mirror *mirror)
{
    world_settle(&s->world);
    world_copy(&s->world, "hub");
    struct mirror earlier = {mirror->cursor, json_deep_copy(mirror->requests)};
    scene_file(s, A_LAMP);
    scene_file_at_kiosk(s, "property");
    CHECK_INT(catch_up(s, mirror), 2);
    const char *last = "SELECT max(op) FROM request WHERE kind = 'property'";
    int64_t place = world_int(s->world.hub.store, last);
    s->world.clock.wall += 5;
    put_back(s);
    EXPECT_ERROR(s, scene_get(s, "/requests?cursor=%s", mirror->cursor), "cursor_lost");
    scene_file(s, A_LAMP);
    world_settle(&s->world);
    CHECK_INT(world_int(s->world.hub.store, last), place);
    EXPECT_ERROR(s, scene_get(s, "/requests?cursor=%s", mirror->cursor), "cursor_lost");
    CHECK_INT(catch_up(s, &earlier), 2);
    json_decref(mirror->requests);
    *mirror = earlier;
}

/* A client must get past API_WINDOW_OPS ops that change no request. Storing that many ops would
 * take long, so the test only raises the last op's number. */
static void test_a_long_stretch_without_changes(struct scene *s, struct mirror *mirror)
{
    scene_add_key(s, "城运", "demo", ALL_RIGHTS);
    db_run(store_db(s->world.hub.store),
           "UPDATE op SET n = n + ?1, turn = turn + ?1 * 1024 WHERE n = (SELECT max(n) FROM op)",
           "i", (int64_t)API_WINDOW_OPS);
    scene_file(s, A_LAMP);
    CHECK_INT(read_page(s, mirror, 2), 0);
    EXPECT(s, "has_more", "true");
    CHECK_INT(catch_up(s, mirror), 1);
}

/* Returns how many SQLite virtual machine steps are taken by an API call that finds no changed
 * request. */
static int64_t count_idle_steps(struct scene *s, struct mirror *mirror)
{
    const char *sql = "SELECT sum(nstep) FROM sqlite_stmt WHERE busy = 0";
    int64_t before = world_int(s->world.hub.store, sql);
    CHECK_INT(read_page(s, mirror, 2), 0);
    return world_int(s->world.hub.store, sql) - before;
}

static void test_polling_does_not_grow_with_the_requests(struct scene *s, struct mirror *mirror)
{
    constexpr int MORE = 60;
    int64_t before = count_idle_steps(s, mirror);
    for (int i = 0; i < MORE; i++) {
        const char *ticket = scene_file(s, A_LAMP);
        CHECK(i % 2 == 0 || scene_move(s, ticket, "{'move':'take'}") == 200);
    }
    CHECK_INT(catch_up(s, mirror), MORE);
    int64_t after = count_idle_steps(s, mirror);
    CHECK(after > 0 && after < before + MORE);
}

int main(void)
{
    struct scene scene;
    struct mirror mirror = {nullptr, json_object()};
    scene_begin(&scene);
    test_changes_between_pages(&scene, &mirror);
    hire(&scene.world, "li", MEMBER_HEAD, "demo", &(struct clerk){});
    add_partner(&scene);
    test_a_job_of_merged_requests(&scene, &mirror);
    test_a_system_takes_a_job_only_by_the_lead(&scene, &mirror);
    test_only_the_system_that_comes_gets_the_words(&scene, &mirror);
    test_merged_requests_end(&scene, &mirror);
    if (!postgres_is_engine_of(store_db(scene.world.hub.store))) {
        test_a_restore_with_the_journal(&scene, &mirror);
    }
    test_a_restore_that_loses_changes(&scene, &mirror);
    if (!postgres_is_engine_of(store_db(scene.world.hub.store))) {
        test_polling_does_not_grow_with_the_requests(&scene, &mirror);
    }
    test_a_long_stretch_without_changes(&scene, &mirror);
    json_decref(mirror.requests);
    scene_end(&scene);
    return check_done();
}
