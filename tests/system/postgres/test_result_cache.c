/* Tests that the cache of query results, which a hub's connections share, always gives what
 * PostgreSQL would, and saves round trips. */
#include <assert.h>

#include "core/content/catalogue/catalogue.h"
#include "core/store/disk/location.h"
#include "lib/db/rehearsal.h"
#include "lib/postgres/lease.h"
#include "lib/postgres/postgres.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/fixture.h"

/* `outsider` stands for another process's connection, which has no cache. */
struct scene {
    struct db *writer, *readers[2], *outsider;
};

static const char total_sql[] = "SELECT sum(n) FROM box WHERE shelf = ?1";

static int64_t read_total(struct db *db, int64_t shelf)
{
    return db_int(db, 0, total_sql, "i", shelf);
}

static void fill(const struct scene *scene)
{
    db_script(scene->writer, "DELETE FROM box; DELETE FROM shelf;"
                             "INSERT INTO shelf VALUES(1, 10, 0), (2, 20, 0);"
                             "INSERT INTO box VALUES(1, 1, 3), (2, 2, 4)");
}

/* Runs the query on this reader's connection, and checks the result against the uncached one.
 * Returns whether PostgreSQL was asked, rather than only the cache. */
static bool check_read(const struct scene *scene, int reader, const char *sql)
{
    struct db *db = scene->readers[reader];
    db_run(db, "BEGIN", "");
    int64_t before = postgres_round_trips(db), found = db_int(db, -1, sql, "");
    bool has_asked = postgres_round_trips(db) > before;
    CHECK_INT(db_status(db), OK);
    db_run(db, "ROLLBACK", "");
    CHECK_INT(found, db_int(scene->outsider, -1, sql, ""));
    return has_asked;
}

static void test_every_write_shows(const struct scene *scene)
{
    static const char *const reads[] = {
        "SELECT count(*) FROM shelf",
        "SELECT sum(WIDTH) from \"shelf\"",
        "SELECT sum(n * width) FROM box b CROSS JOIN shelf s ON s.id = b.shelf",
        "SELECT sum(width) FROM box a JOIN box b ON (a.id = b.id), yizhan.shelf",
        "SELECT sum(width) FROM (SELECT n FROM box ORDER BY n) AS boxes, shelf",
        "SELECT sum(width) FROM (shelf JOIN box USING(id))",
        "SELECT count(*) FROM shelf NATURAL JOIN box",
        "SELECT sum(n) FROM box WHERE EXISTS (SELECT 1 FROM shelf WHERE width = 10)",
        "WITH renamed(a, b, c) AS (SELECT * FROM shelf) SELECT sum(b) FROM renamed",
        "SELECT n FROM box UNION SELECT -width FROM shelf ORDER BY 1",
    };
    static const char *const writes[] = {
        "INSERT INTO shelf VALUES(3, 30, 0)",
        "INSERT INTO shelf VALUES(1, 0, 0) ON CONFLICT(id) DO UPDATE SET width = 50",
        "DELETE FROM shelf WHERE id = 1",
        "UPDATE shelf SET seen = (SELECT n FROM box WHERE id = 1), width = 7 WHERE id = 1",
        "UPDATE shelf SET (seen, width) = (1, 2)",
        "UPDATE box SET shelf = 2",
        "UPDATE box SET id = id + 5",
        "BEGIN IMMEDIATE; UPDATE box SET n = 1; SAVEPOINT s; DELETE FROM box; ROLLBACK TO s; COMMIT",
        "WITH one AS (SELECT 1) UPDATE shelf SET width = 1",
        "TRUNCATE shelf",
    };
    enum { READS = sizeof reads / sizeof reads[0], WRITES = sizeof writes / sizeof writes[0] };
    for (int i = 0; i < 2 * WRITES; i++) {
        fill(scene);
        for (int k = 0; k < READS; k++) {
            CHECK(check_read(scene, 0, reads[k]));
            CHECK(!check_read(scene, 1, reads[k]));
        }
        struct db *db = i < WRITES ? scene->writer : scene->outsider;
        db_script(db, writes[i % WRITES]);
        CHECK_INT(db_status(db), OK);
        /* A commit by the hub's writer must not make the cache miss an earlier commit by another
         * process. */
        if (i % 2 == 0) {
            db_run(scene->writer, "UPDATE box SET n = n WHERE id = 0", "");
        }
        for (int k = 0; k < READS; k++) {
            (void)check_read(scene, 1, reads[k]);
        }
    }
}

static void test_other_writes_cost_nothing(const struct scene *scene)
{
    static const char boxes[] = "SELECT n, shelf FROM box ORDER BY n, shelf";
    static const char widths[] = "SELECT sum(width) * count(*) FROM shelf WHERE id > 0";
    fill(scene);
    CHECK(check_read(scene, 0, boxes));
    db_script(scene->writer, "INSERT INTO shelf VALUES(3, 30, 0)");
    CHECK(check_read(scene, 0, widths));
    db_script(scene->writer, "UPDATE shelf SET seen = 1 WHERE id = 1; DELETE FROM box WHERE n < 0");
    CHECK(!check_read(scene, 1, boxes));
    CHECK(!check_read(scene, 1, widths));
}

static void test_snapshots_stay_apart(const struct scene *scene)
{
    struct db *early = scene->readers[0], *late = scene->readers[1];
    fill(scene);
    db_script(scene->writer, "BEGIN IMMEDIATE; UPDATE box SET n = 2 * n");
    db_run(early, "BEGIN", "");
    struct query *open = db_query(early, total_sql, "i", INT64_C(1));
    db_script(scene->writer, "COMMIT");
    db_run(late, "BEGIN", "");
    CHECK_INT(read_total(late, 1), 6);
    CHECK_INT(read_total(late, 2), 8);
    CHECK(query_next(open) && query_int(open, 0) == 3);
    query_end(open);
    CHECK_INT(read_total(early, 2), 4);
    CHECK_INT(read_total(late, 2), 8);
    db_run(early, "ROLLBACK", "");
    db_run(late, "ROLLBACK", "");
}

static void test_uncommitted_rows_stay_with_the_writer(const struct scene *scene)
{
    static const char sum[] = "SELECT sum(n) FROM box";
    struct db *db = scene->writer;
    fill(scene);
    CHECK(check_read(scene, 0, sum));
    db_run(db, "BEGIN IMMEDIATE", "");
    int64_t before = postgres_round_trips(db);
    CHECK_INT(db_int(db, -1, sum, ""), 7);
    CHECK_INT(postgres_round_trips(db), before);
    db_set_batch(db, true);
    db_run(db, "UPDATE box SET n = 50", "");
    CHECK_INT(db_int(db, -1, sum, ""), 100);
    CHECK_INT(read_total(db, 1), 50);
    db_set_batch(db, false);
    CHECK(!check_read(scene, 0, sum));
    db_script(db, "ROLLBACK; BEGIN IMMEDIATE");
    CHECK_INT(read_total(db, 1), 3);
    db_run(db, "COMMIT", "");
    db_run(scene->outsider, "UPDATE box SET n = 9", "");
    db_run(db, "BEGIN IMMEDIATE", "");
    CHECK_INT(read_total(db, 1), 9);
    db_run(db, "COMMIT", "");
}

static void test_memory_is_bounded(const struct scene *scene)
{
    static const char small[] = "SELECT max(n) FROM box";
    struct db *db = scene->readers[0];
    CHECK(check_read(scene, 0, small));
    db_run(db, "BEGIN", "");
    for (int64_t i = 0; i < 40; i++) {
        CHECK_INT(db_int(db, -1, "SELECT ?1, repeat('x', 900000) FROM box LIMIT 1", "i", i), i);
    }
    db_run(db, "ROLLBACK", "");
    CHECK(check_read(scene, 0, small));
}

static void test_never_kept(const struct scene *scene)
{
    static const char *const reads[] = {
        "SELECT count(*) FROM alarm", "SELECT count(*) FROM kiosk k JOIN call c ON c.kiosk = k.id",
        "SELECT count(*) FROM report_loan", "SELECT count(*) FROM pg_stat_replication"};
    for (size_t i = 0; i < 2 * sizeof reads / sizeof reads[0]; i++) {
        CHECK(check_read(scene, 0, reads[i / 2]));
    }
}

static void test_schema_has_no_hidden_changes(struct db *db)
{
    static const char *const counts[] = {
        "SELECT count(*) FROM pg_trigger WHERE NOT tgisinternal",
        "SELECT count(*) FROM pg_attribute WHERE attgenerated <> ''",
        "SELECT count(*) FROM pg_constraint WHERE contype = 'f' AND confdeltype <> 'a'",
        "SELECT count(*) FROM pg_constraint WHERE contype = 'f' AND confupdtype <> 'a'",
        "SELECT count(*) FROM pg_views WHERE schemaname = 'yizhan' AND viewname !~ '^report_'"};
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        CHECK_INT(db_int(db, -1, counts[i], ""), 0);
    }
}

/* The store caches the content, so it must load all of it even if it is first needed inside
 * db_rehearse's trial run of queries. */
static void test_a_rehearsal_loads_the_whole_content(const struct scene *scene, struct store *store)
{
    struct db *db = store_db(store);
    db_script(scene->writer,
              "INSERT INTO content(kind, id, body) VALUES('page', 'p',"
              " '{\"id\":\"p\",\"station\":\"demo\",\"name\":\"P\",\"icon\":\"board\"}')");
    CHECK_INT(db_status(scene->writer), OK);
    store_hold(store);
    for (struct rehearsal r = db_rehearse(db, 2); rehearsal_next(&r);) {
        (void)read_total(db, 100 + (int64_t)r.i);
        (void)store_catalogue(store);
        CHECK(db_is_rehearsing(db));
    }
    CHECK_INT(store_catalogue(store)->pages_len, 1);
    store_let_go(store);
}

int main(void)
{
    enum { WRITER, READER, OTHER_READER, OUTSIDER, STORES };
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 16], url[LOCATION_URL_SIZE] = "", why[512];
    struct test_clock clock = {.wall = TEST_NOW, .random = 1};
    struct env env = fixture_env(&clock);
    struct store *stores[STORES] = {nullptr};
    folder_make(folder);
    snprintf(path, sizeof path, "%s/hub.db", folder);
    fixture_choose_engine(path);
    CHECK(location_find_url(path, url));
    struct lease *lease = lease_create(url);
    CHECK_INT(lease_take(lease, why, sizeof why), OK);
    for (int i = 0; i < STORES; i++) {
        struct store_options options = {.mechanisms = mechanisms,
                                        .path = path,
                                        .role = STORE_HUB,
                                        .env = &env,
                                        .access = i == WRITER || i == OUTSIDER ? STORE_READ_WRITE
                                                                               : STORE_READ_ONLY,
                                        .lease = i == OUTSIDER ? nullptr : lease};
        enum status status = store_open(&options, &stores[i], why, sizeof why);
        assert(status == OK);
    }
    struct scene scene = {store_db(stores[WRITER]),
                          {store_db(stores[READER]), store_db(stores[OTHER_READER])},
                          store_db(stores[OUTSIDER])};
    db_script(scene.writer,
              "CREATE TABLE shelf(id INTEGER PRIMARY KEY, width INTEGER, seen INTEGER);"
              "CREATE TABLE box(id INTEGER PRIMARY KEY, shelf INTEGER, n INTEGER)");
    CHECK_INT(db_status(scene.writer), OK);
    test_every_write_shows(&scene);
    test_other_writes_cost_nothing(&scene);
    test_snapshots_stay_apart(&scene);
    test_uncommitted_rows_stay_with_the_writer(&scene);
    test_memory_is_bounded(&scene);
    test_never_kept(&scene);
    test_a_rehearsal_loads_the_whole_content(&scene, stores[READER]);
    test_schema_has_no_hidden_changes(scene.outsider);
    for (int i = 0; i < STORES; i++) {
        store_close(stores[i]);
    }
    lease_destroy(lease);
    fixture_remove(folder);
    return check_done();
}
