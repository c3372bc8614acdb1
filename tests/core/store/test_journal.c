/* The journal beside a hub's database: what was done after a copy comes back with it. */
#include <stdio.h>
#include <string.h>

#include "core/domain/number.h"
#include "core/store/journal/journal.h"
#include "core/store/ops/fleet.h"
#include "core/store/revision.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

struct paths {
    char db[PATH_MAX], journal[PATH_MAX];
};

static struct paths paths_of(const struct world *world)
{
    struct paths paths;
    snprintf(paths.db, sizeof paths.db, "%s/hub.db", world->folder);
    journal_path(paths.db, paths.journal);
    return paths;
}

static void write_journal(const struct world *world)
{
    struct paths paths = paths_of(world);
    char why[400] = "";
    CHECK_INT(journal_write(paths.journal, paths.db, world->clock.wall, why, sizeof why), OK);
    CHECK_STR(why, "");
}

/* The hub goes back to its copy as yizhanctl restore does it: its journal is replayed before it
 * runs again, and it gives no number that it may have given since. */
static struct journal_replayed go_back(struct world *world)
{
    struct paths paths = paths_of(world);
    struct journal_replayed replayed = {0};
    char why[400] = "";
    link_hub_stop(&world->hub);
    world_put_back(world, "hub");
    struct store *store = fixture_open(world->folder, "hub.db", STORE_HUB, &world->hub.env);
    CHECK_INT(journal_replay(store, paths.journal, &replayed, why, sizeof why), OK);
    CHECK_STR(why, "");
    CHECK_INT(fleet_begin_at(store, fleet_next_free(store)), OK);
    store_close(store);
    link_hub_start(&world->hub, world->folder, &world->clock);
    return replayed;
}

static void retire(struct world *world, const char *body)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = true};
    CHECK_INT(store_submit(world->hub.store, OP_RETIRE, body, NULL, &context, NULL, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

/* All but demo-2, which is retired. */
static void settle_the_active(struct world *world)
{
    for (int round = 0; round < 3; round++) {
        CHECK(link_settle(&world->kiosks[0], &world->hub));
        CHECK(link_settle(&world->kiosks[2], &world->hub));
    }
}

/* Which op stands where, in one number. */
static int64_t ops_of(struct world *world)
{
    return world_int(world->hub.store,
                     "SELECT sum(n * unicode(substr(hex(id), 1 + n % 32, 1))) FROM op");
}

static void test_nothing_is_lost(void)
{
    struct world world;
    char token[96], booked[TICKET_SIZE], full[TICKET_SIZE], filed[TICKET_SIZE], late[TICKET_SIZE];
    world_start(&world, 2);
    world_copy(&world, "hub");
    write_journal(&world);

    world.clock.wall += DAY_S;
    link_token(&world.hub, token);
    link_kiosk_start(&world.kiosks[2], world.folder, "k2.db", &world.clock, token);
    world.kiosks_len = 3;
    world_settle(&world);
    link_book(&world.kiosks[0], small, 2, "hub", 1, booked);
    world_settle(&world);
    link_book(&world.kiosks[2], small, 1, "hub", 2, full);
    world_file(&world.kiosks[2], filed);
    world_settle(&world);
    world_do(world.hub.store, &world.hub.env, OP_TAKE, filed, ",\"by\":\"g1-officer\"", PROOF_NONE);
    retire(&world, "{\"kiosk\":\"demo-2\"}");
    settle_the_active(&world);
    int64_t ops = ops_of(&world), len = world_int(world.hub.store, "SELECT count(*) FROM op");
    int64_t envelopes = world_int(world.hub.store, "SELECT count(*) FROM envelope");
    int64_t life = world_int(world.kiosks[0].store, "SELECT sum(incarnation % 1000003) FROM kiosk");
    write_journal(&world);
    write_journal(&world); /* nothing new */

    struct journal_replayed replayed = go_back(&world);
    CHECK(replayed.added > 0);
    CHECK_INT((int64_t)replayed.parked, 0);
    CHECK(!replayed.has_gap);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op"), len);
    CHECK_INT(ops_of(&world), ops);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM envelope"), envelopes);
    CHECK_STR(world_state(world.hub.store, booked), "booked");
    CHECK_STR(world_state(world.hub.store, filed), "taken");
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM kiosk WHERE state = 'retired'"), 1);

    /* Terminals go on where they were, and what comes now is written after it. */
    link_book(&world.kiosks[0], large, 1, "hub", 3, late);
    settle_the_active(&world);
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT sum(incarnation % 1000003) FROM kiosk"),
              life);
    CHECK(world_agrees(&world, 0) && world_agrees(&world, 2));
    write_journal(&world);
    replayed = go_back(&world);
    CHECK_STR(world_state(world.hub.store, late), "booked");
    CHECK_STR(world_state(world.hub.store, filed), "taken");
    world_stop(&world);
}

static struct test_kiosk *enrol(struct world *world, const char *name)
{
    struct test_kiosk *kiosk = &world->kiosks[world->kiosks_len++];
    char token[96];
    link_token(&world->hub, token);
    link_kiosk_start(kiosk, world->folder, name, &world->clock, token);
    CHECK(link_settle(kiosk, &world->hub));
    return kiosk;
}

/* A terminal that was enrolled after the journal was written for the last time: it comes back as
 * who it was, and who comes before it is somebody else. */
static void test_who_is_in_no_journal(void)
{
    struct world world;
    char kiosk[META_VALUE_MAX] = "";
    world_start(&world, 1);
    world_copy(&world, "hub");
    write_journal(&world);
    enrol(&world, "k1.db");
    go_back(&world);
    CHECK(store_meta_get(enrol(&world, "k2.db")->store, "kiosk", kiosk, sizeof kiosk));
    CHECK_STR(kiosk, "demo-102");
    world_settle(&world);
    CHECK(store_meta_get(world.kiosks[1].store, "kiosk", kiosk, sizeof kiosk));
    CHECK_STR(kiosk, "demo-2");
    CHECK_INT(world_int(world.hub.store, "SELECT sum(number) FROM kiosk"), 1 + 2 + 102);
    for (int i = 0; i < 3; i++) {
        CHECK(world_agrees(&world, i));
    }
    world_stop(&world);
}

/* Leaves in the journal what came after this booking. */
static void forget_until(const struct world *world, const char *ticket)
{
    struct paths paths = paths_of(world);
    struct db_options options = {.path = paths.journal, .synchronous = 2};
    struct db *journal = NULL;
    char why[200];
    CHECK_INT(db_open(&options, &journal, why, sizeof why), OK);
    db_run(journal, "DELETE FROM op WHERE n <= (SELECT n FROM op WHERE instr(body, ?1) > 0)", "s",
           ticket);
    CHECK_INT(db_status(journal), OK);
    db_close(journal);
}

/* The journal does not reach back to the copy: what lies between comes from the terminal, also from
 * one that was set back as well and has made others under the same numbers. */
static void check_gap(bool was_heard, bool is_kiosk_set_back)
{
    struct world world;
    char first[TICKET_SIZE], second[TICKET_SIZE], third[TICKET_SIZE];
    world_start(&world, 2);
    if (was_heard) {
        link_book(&world.kiosks[0], large, 1, "hub", 4, first);
        world_settle(&world);
    }
    world_copy(&world, "hub");
    link_book(&world.kiosks[0], large, 1, "hub", 1, first);
    world_settle(&world);
    world_copy(&world, "k0");
    link_book(&world.kiosks[0], large, 1, "hub", 2, second);
    world_settle(&world);
    write_journal(&world);
    forget_until(&world, first);
    CHECK(go_back(&world).has_gap);
    CHECK_STR(world_state(world.hub.store, first), "");
    CHECK_STR(world_state(world.hub.store, second), "booked");

    if (is_kiosk_set_back) {
        link_kiosk_stop(&world.kiosks[0]);
        world_put_back(&world, "k0");
        link_kiosk_start(&world.kiosks[0], world.folder, "k0.db", &world.clock, NULL);
    }
    link_book(&world.kiosks[0], large, 1, "hub", 3, third);
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, first), "booked");
    CHECK_STR(world_state(world.hub.store, second), "booked");
    CHECK_STR(world_state(world.hub.store, third), "booked");
    CHECK_INT(world_staff(&world, "parked", NULL), 0);
    CHECK_INT(world_staff(&world, "alarm", "demo-1"), is_kiosk_set_back);
    CHECK(is_kiosk_set_back || world_agrees(&world, 0));
    CHECK(world_agrees(&world, 1));
    world_stop(&world);
}

/* A terminal that was away since the middle gets what came after it, although its place in the feed
 * is behind that of the copy. */
static void test_who_was_away(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start(&world, 2);
    world_copy(&world, "hub");
    for (int phone = 1; phone <= 5; phone++) {
        link_book(&world.kiosks[0], large, 1, "hub", phone, ticket);
        world_settle(&world);
    }
    fixture_publish(world.hub.store, 2, 30);
    CHECK(link_settle(&world.kiosks[0], &world.hub));
    write_journal(&world);
    go_back(&world);
    world_settle(&world);
    CHECK(world_agrees(&world, 0) && world_agrees(&world, 1));
    world_stop(&world);
}

static int64_t arriving(struct world *world, int64_t *box_len)
{
    *box_len = world_int(world->hub.store, "SELECT max(length(box)) FROM envelope");
    return world_staff(world, "arriving", NULL);
}

/* A spoken note of which the hub had only a part when the journal was written: the terminal is
 * asked again, and once it is whole it is in the journal. */
static void test_a_note_in_parts(void)
{
    enum { NOTE_LEN = 20 * 1000 };
    static const unsigned char note[NOTE_LEN] = {1};
    struct world world;
    struct verdict verdict;
    int64_t len = 0;
    struct envelope envelope = {.key_id = "0123456789abcdef",
                                .box = note,
                                .box_len = NOTE_LEN,
                                .has_contact = true,
                                .erase_days = 90};
    world_start(&world, 1);
    struct apply_context context = {.arrived_at = world.clock.wall};
    world_copy(&world, "hub");
    CHECK_INT(store_submit(world.kiosks[0].store, OP_CALL, "{\"screen\":\"home\"}", &envelope,
                           &context, NULL, &verdict),
              OK);
    CHECK(link_exchange(&world.kiosks[0], &world.hub, false));
    CHECK(link_exchange(&world.kiosks[0], &world.hub, false));
    CHECK_INT(arriving(&world, &len), 1);
    CHECK(len < NOTE_LEN);
    write_journal(&world);
    world_settle(&world);
    CHECK_INT(arriving(&world, &len), 0);

    go_back(&world);
    CHECK_INT(arriving(&world, &len), 1);
    world_settle(&world);
    CHECK_INT(arriving(&world, &len), 0);
    CHECK_INT(len, NOTE_LEN);
    write_journal(&world);
    go_back(&world);
    CHECK_INT(arriving(&world, &len), 0);
    CHECK_INT(len, NOTE_LEN);
    world_stop(&world);
}

/* More than goes into one batch. */
static void test_many(void)
{
    enum { MANY = 2500 };
    struct world world;
    struct verdict verdict;
    world_start(&world, 1);
    struct apply_context context = {.arrived_at = world.clock.wall, .by_staff = true};
    world_copy(&world, "hub");
    CHECK_INT(store_begin(world.hub.store), OK);
    for (int i = 0; i < MANY; i++) {
        CHECK_INT(store_submit(world.hub.store, OP_RETIRE, "{\"kiosk\":\"demo-9\"}", NULL, &context,
                               NULL, &verdict),
                  OK);
    }
    CHECK_INT(store_commit(world.hub.store), OK);
    int64_t ops = ops_of(&world);
    write_journal(&world);
    CHECK_INT((int64_t)go_back(&world).added, MANY);
    CHECK_INT(ops_of(&world), ops);
    world_stop(&world);
}

/* The rows in force, but for one of the staff. */
static size_t content_with(struct store *store, const char *old, struct arena *arena,
                           struct content_row rows[16])
{
    size_t n = 0;
    struct query *query =
        db_query(store_db(store), "SELECT kind, id, body FROM content ORDER BY kind, id", "");
    while (n < 16 && query_next(query)) {
        bool is_old = strcmp(query_text(query, 1), "old") == 0;
        rows[n++] =
            (struct content_row){.kind = arena_strdup(arena, query_text(query, 0)),
                                 .id = arena_strdup(arena, query_text(query, 1)),
                                 .json = is_old ? old : arena_strdup(arena, query_text(query, 2))};
    }
    return n;
}

/* What was loaded last is known after a restore, too. */
static void test_content(void)
{
    static const char before[] =
        "{\"badge\":\"01\",\"id\":\"old\",\"name\":\"B\",\"retired\":true}";
    static const char after[] = "{\"badge\":\"01\",\"id\":\"old\",\"name\":\"A\",\"retired\":true}";
    struct world world;
    struct arena arena = {0};
    struct content_row first[16], second[16];
    int64_t revision = 0, last = 0;
    world_start(&world, 1);
    size_t n = content_with(world.hub.store, before, &arena, first);
    content_with(world.hub.store, after, &arena, second);
    CHECK_INT(revision_publish(world.hub.store, first, n, NULL, &revision), OK);
    world_copy(&world, "hub");
    CHECK_INT(revision_publish(world.hub.store, second, n, NULL, &last), OK);
    CHECK(last > revision);
    write_journal(&world);
    go_back(&world);
    CHECK_INT(revision_compare(world.hub.store, second, n, &revision), REVISION_SAME);
    CHECK_INT(revision, last);
    CHECK_INT(revision_compare(world.hub.store, first, n, &revision), REVISION_OTHER);
    arena_fini(&arena);
    world_stop(&world);
}

/* An envelope is no longer in the journal than in the database, and nothing longer than 8
 * days on which it was written, whatever the clock says. */
static void test_what_is_kept(void)
{
    struct world world;
    char ticket[TICKET_SIZE], why[200], body[80] = "";
    struct verdict verdict;
    struct db *journal = NULL;
    world_start(&world, 1);
    struct paths paths = paths_of(&world);
    struct apply_context context = {.arrived_at = world.clock.wall, .by_staff = true};
    struct db_options options = {.path = paths.journal, .is_read_only = true, .synchronous = 2};
    link_book(&world.kiosks[0], small, 1, "hub", 1, ticket);
    world_settle(&world);
    write_journal(&world);
    CHECK_INT(db_open(&options, &journal, why, sizeof why), OK);
    CHECK_INT(db_int(journal, 0, "SELECT count(*) FROM op WHERE box IS NOT NULL", ""), 1);

    struct query *query =
        db_query(store_db(world.hub.store),
                 "SELECT lower(hex(o.id)) FROM op o JOIN envelope e ON e.op = o.n", "");
    CHECK(query_next(query));
    snprintf(body, sizeof body, "{\"op\":\"%s\"}", query_text(query, 0));
    query_end(query);
    CHECK_INT(store_submit(world.hub.store, OP_ERASE, body, NULL, &context, NULL, &verdict), OK);
    write_journal(&world);
    CHECK_INT(db_int(journal, 0,
                     "SELECT count(*) FROM op WHERE box IS NOT NULL OR contact IS NOT NULL", ""),
              0);
    int64_t len = db_int(journal, 0, "SELECT count(*) FROM op", "");
    CHECK(len > 1);

    world.clock.wall += 400 * DAY_S;
    write_journal(&world);
    world.clock.wall -= 400 * DAY_S;
    for (int day = 1; day < JOURNAL_KEPT_DAYS; day++) {
        write_journal(&world);
        world.clock.wall += DAY_S;
    }
    write_journal(&world);
    CHECK_INT(db_int(journal, 0, "SELECT count(*) FROM op", ""), len);
    world.clock.wall += DAY_S;
    write_journal(&world);
    CHECK_INT(db_int(journal, 0, "SELECT count(*) FROM op", ""), 1);
    db_close(journal);
    world_stop(&world);
}

/* A request that staff filed at the hub itself belongs to the station of the terminal it names,
 * also after a restore. */
static void test_noted_at_the_hub(void)
{
    static const char of_station[] = "SELECT count(*) FROM request r JOIN ticket t ON t.op = r.op"
                                     " JOIN kiosk k ON k.id = r.kiosk AND k.id = t.kiosk"
                                     " WHERE k.station = 'demo'";
    struct world world;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    world_copy(&world, "hub");
    write_journal(&world);
    number_make(NUMBER_OF_HUB, 7, ticket);
    struct verdict verdict =
        world_do(world.hub.store, &world.hub.env, OP_FILE, ticket,
                 ",\"request\":\"hazard\",\"urgency\":\"urgent\",\"kiosk\":\"demo-1\"", PROOF_NONE);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    CHECK_INT(world_int(world.hub.store, of_station), 1);
    write_journal(&world);
    struct journal_replayed replayed = go_back(&world);
    CHECK_INT((int64_t)replayed.parked, 0);
    CHECK_INT(world_int(world.hub.store, of_station), 1);
    CHECK_STR(world_state(world.hub.store, ticket), "filed");
    world_settle(&world);
    world_stop(&world);
}

int main(void)
{
    fixture_insist_on_sqlite(true);
    test_noted_at_the_hub();
    test_nothing_is_lost();
    test_who_is_in_no_journal();
    check_gap(true, false);
    check_gap(false, false);
    check_gap(true, true);
    test_who_was_away();
    test_a_note_in_parts();
    test_content();
    test_many();
    test_what_is_kept();
    return check_done();
}
