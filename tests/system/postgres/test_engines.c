/* Tests that the same statements give the same results on SQLite and on PostgreSQL. It also tests
 * what only PostgreSQL has: round trips, lost connections and the lease that makes one hub the
 * leader. */
#include <assert.h>

#include "base/buf.h"
#include "base/scope.h"
#include "core/store/disk/location.h"
#include "lib/db/read_ahead.h"
#include "lib/db/rehearsal.h"
#include "lib/postgres/lease.h"
#include "lib/postgres/postgres.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/fixture.h"

static struct db *open_at(const char *path, const struct lease *lease)
{
    char url[LOCATION_URL_SIZE], why[512];
    struct db *db = nullptr;
    struct postgres_options server = {.url = url, .lease_token = lease_token(lease)};
    enum status status = location_find_url(path, url)
                             ? postgres_open(&server, &db, why, sizeof why)
                             : db_open(&(struct db_options){.path = path}, &db, why, sizeof why);
    assert(status == OK);
    return db;
}

static void begin(struct db *db)
{
    db_clear(db);
    db_set_batch(db, true);
    db_run(db, "BEGIN IMMEDIATE", "");
}

static enum status end(struct db *db)
{
    db_run(db, "COMMIT", "");
    enum status status = db_status(db);
    db_set_batch(db, false);
    if (db_in_transaction(db)) {
        db_run(db, "ROLLBACK", "");
    }
    return status;
}

static void add(struct db *db, int64_t n, const char *word)
{
    db_run(db, "INSERT INTO sample(n, word) VALUES(?1, ?2)", "is", n, word);
}

static int64_t count(struct db *db)
{
    return db_int(db, -1, "SELECT count(*) FROM sample", "");
}

static void test_results(struct db *db)
{
    static const char *const cases[][2] = {
        {"SELECT word FROM sample ORDER BY word NULLS FIRST", "NULL,B,a-2,a1,张,阿,"},
        {"SELECT max(word) FROM sample WHERE word < 'a1'", "a-2,"},
        {"SELECT sum(n) / 2 FROM sample", "10,"},
        {"SELECT sum(n) FROM sample WHERE n < 0", "NULL,"},
        {"SELECT -7 / n FROM sample WHERE n = 2", "-3,"},
        {"SELECT n * 4294967296 FROM sample WHERE n = 3", "12884901888,"},
        {"SELECT n > 5 FROM sample WHERE n > 4 ORDER BY +n", "0,1,"},
        {"SELECT CAST('12-3' AS INTEGER) + CAST(lower('X') AS INTEGER) + CAST(1 < 2 AS INTEGER)",
         "13,"},
        {"SELECT CAST('99999999999999999999' AS INTEGER)", "9223372036854775807,"},
        {"SELECT instr('驿站;?1', '?') || 'TEXT sum( ''?2'", "4TEXT sum( '?2,"},
        {"SELECT hex(bytes) FROM sample WHERE n = 1", ","},
        {"SELECT datetime(1795482000, 'unixepoch')", "2026-11-24 01:00:00,"},
        {"SELECT lower('{\"a\":{\"b\":true}}') ->> '$.a.b'", "1,"},
        {"SELECT lower('{\"a\":null}') ->> 'a'", "NULL,"},
        {"SELECT json_object('z', '张 \"', 'n', NULL, 'a', lower('{\"a\":[1,2]}') -> 'a')",
         "{\"z\":\"张 \\\"\",\"n\":null,\"a\":[1,2]},"},
    };
    static const char *const words[] = {"a1", "阿", nullptr, "B", "张", "a-2"};
    for (int i = 0; i < 6; i++) {
        add(db, i + 1, words[i]);
    }
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        SCOPED_BUF rows = {};
        for (struct query *query = db_query(db, cases[i][0], ""); query_next(query);) {
            buf_printf(&rows, "%s,", query_is_null(query, 0) ? "NULL" : query_text(query, 0));
        }
        CHECK_STR(rows.data, cases[i][1]);
    }
    CHECK_INT(db_int(db, 0,
                     "WITH kiosk AS (SELECT n AS id, n + 1 AS kiosk FROM sample)"
                     " SELECT sum(id) FROM kiosk k WHERE k.kiosk IN (SELECT id FROM kiosk"
                     " WHERE ?1 = '' OR id IN(2, 4) UNION ALL SELECT 7) AND id <> 3",
                     "s", "one"),
              7);
    CHECK_INT(db_int(db, 0, "SELECT ?1", "i", INT64_MIN), INT64_MIN);
    CHECK_INT(db_int(db, -1, "SELECT length(?1)", "b", "a\0b", (size_t)3), 3);
    CHECK_INT(db_int(db, -1, "SELECT length(?1)", "b", "", (size_t)0), 0);
    CHECK_INT(db_int(db, -1, "SELECT count(*) FROM sample WHERE word = ?1", "s", "\xe5\xbc"), 0);
    db_run(db, "DELETE FROM sample", "");
    CHECK_INT(db_changes(db), 6);
}

static void test_error_in_savepoint(struct db *db)
{
    begin(db);
    add(db, 1, "kept");
    db_run(db, "SAVEPOINT one", "");
    add(db, 2, "undone");
    CHECK_INT(count(db), 2);
    add(db, 1, "refused");
    db_run(db, "INSERT INTO sample(n) VALUES(3)", "");
    CHECK_INT(db_status(db), ERR_DB);
    db_clear(db);
    db_run(db, "ROLLBACK TO one", "");
    CHECK_INT(count(db), 1);
    db_run(db, "INSERT INTO sample(n) VALUES(3)", "");
    CHECK_INT(count(db), 2);
    CHECK_INT(end(db), OK);

    begin(db);
    add(db, 4, "undone");
    add(db, 1, "refused");
    CHECK_INT(end(db), ERR_DB);
    CHECK_INT(count(db), 2);
    CHECK_INT(db_failures(db), 0);
}

static void test_two_connections(struct db *db, struct db *other)
{
    int64_t own = db_data_version(db), others = db_data_version(other), sum = 0;
    db_run(other, "BEGIN", "");
    CHECK_INT(count(other), 2);
    begin(db);
    db_run(db, "DELETE FROM sample", "");
    for (int n = 1; n <= 1024; n++) {
        add(db, n, "");
    }
    CHECK_INT(end(db), OK);
    CHECK_INT(db_int(other, 0, "SELECT max(n) FROM sample", ""), 3);
    db_run(other, "ROLLBACK", "");
    CHECK_INT(db_data_version(db), own);
    CHECK(db_data_version(other) > others);
    for (struct query *query = db_scan(other, "SELECT n FROM sample", ""); query_next(query);) {
        sum += query_int(query, 0);
    }
    CHECK_INT(sum, 1024 * 1025 / 2);
    db_run(db, "DELETE FROM sample", "");
}

static void test_round_trips(struct db *db)
{
    int64_t before = postgres_round_trips(db);
    begin(db);
    for (int n = 1; n <= 50; n++) {
        add(db, n, "");
        CHECK_INT(db_int(db, -1, "SELECT count(*) FROM setting", ""), 0);
    }
    CHECK_INT(end(db), OK);
    CHECK_INT(postgres_round_trips(db) - before, 3);
}

static int64_t count_words(struct db *db, int64_t last)
{
    return db_int(db, -1, "SELECT count(word) FROM sample WHERE n <= ?1", "i", last);
}

static void read_counts_ahead(struct db *db)
{
    CHECK(db_read_ahead_begin(db));
    for (int n = 1; n <= 50; n++) {
        CHECK_INT(count_words(db, n), -1);
    }
    db_read_ahead_end(db);
}

static void test_reading_ahead(struct db *db)
{
    begin(db);
    int64_t before = postgres_round_trips(db);
    read_counts_ahead(db);
    for (int n = 1; n <= 50; n++) {
        CHECK_INT(count_words(db, n), n);
    }
    CHECK_INT(postgres_round_trips(db) - before, 1);
    for (int64_t n = 1; n <= 3; n++) {
        read_counts_ahead(db);
        db_run(db, "UPDATE sample SET word = NULL WHERE n = ?1", "i", n);
    }
    CHECK_INT(count_words(db, 50), 47);
    add(db, 1, "refused");
    read_counts_ahead(db);
    CHECK_INT(count_words(db, 50), -1);
    CHECK_INT(end(db), ERR_DB);
}

/* Runs two queries for the value `n`, and appends their results to `out`. The second query depends
 * on the first. Some values of `n` get no rows, and some a NULL. */
static void describe_sample(struct db *db, int64_t n, struct buf *out)
{
    int64_t half = db_int(db, 77, "SELECT n / 2 FROM sample WHERE n = ?1", "i", n);
    struct query *query =
        db_query(db,
                 "SELECT n, ?2 || '$1', ?3 FROM sample WHERE n <= ?1"
                 " ORDER BY n DESC LIMIT ?4",
                 "isbi", half, n % 3 == 0 ? nullptr : "站", "a\0b", (size_t)(n % 4), n % 5);
    while (query_next(query)) {
        size_t len = 0;
        const void *bytes = query_blob(query, 2, &len);
        buf_printf(out, "%s %s %d ", query_text(query, 0), query_text(query, 1),
                   query_is_null(query, 1));
        buf_put_json_hex(out, len > 0 ? bytes : "", len);
    }
}

static void test_rehearsal(struct db *db)
{
    struct buf expected = {}, found = {};
    for (int64_t n = 0; n < 60; n++) {
        describe_sample(db, n, &expected);
    }
    db_run(db, "BEGIN", "");
    struct query *tens = db_query(db, "SELECT 10 * (n - 1) FROM sample ORDER BY n LIMIT 6", "");
    int64_t before = postgres_round_trips(db);
    for (struct rehearsal outer = query_rehearse(tens); rehearsal_next(&outer);) {
        for (struct rehearsal r = db_rehearse(db, 10); rehearsal_next(&r);) {
            describe_sample(db, query_int(tens, 0) + (int64_t)r.i, &found);
        }
    }
    buf_clear(&found);
    while (query_next(tens)) {
        for (int64_t n = 0; n < 10; n++) {
            describe_sample(db, query_int(tens, 0) + n, &found);
        }
    }
    CHECK_STR(found.data, expected.data);
    CHECK_INT(postgres_round_trips(db) - before, 2);
    db_run(db, "DELETE FROM sample", "");
    buf_clear(&found);
    describe_sample(db, 44, &found);
    CHECK_STR(found.data, "");
    db_run(db, "ROLLBACK", "");
    buf_fini(&expected);
    buf_fini(&found);
}

static void test_failed_rehearsal(struct db *db)
{
    static const char sql[] = "SELECT 1 / ?1";
    db_run(db, "BEGIN", "");
    for (struct rehearsal r = db_rehearse(db, 2); rehearsal_next(&r);) {
        CHECK_INT(db_int(db, -1, sql, "i", (int64_t)r.i), -1);
    }
    CHECK_INT(db_status(db), ERR_DB);
    CHECK_INT(db_int(db, -1, sql, "i", (int64_t)1), -1);
    CHECK(db_status(db) != OK);
    db_run(db, "ROLLBACK", "");
    CHECK_INT(db_int(db, -1, sql, "i", (int64_t)1), 1);
}

/* If the connection is lost during a transaction, the remaining statements must not run outside it
 * on a new connection. */
static void test_lost_connection(struct db *db, struct db *other)
{
    static const char end_sql[] = "SELECT pg_terminate_backend(?1::int, 100000)";
    begin(db);
    add(db, 51, "");
    db_run(other, end_sql, "i", db_int(db, 0, "SELECT pg_backend_pid()", ""));
    for (int n = 52; n <= 53; n++) {
        db_clear(db);
        add(db, n, "");
        CHECK_INT(db_status(db), ERR_IO);
    }
    db_clear(db);
    CHECK_INT(end(db), ERR_IO);
    CHECK_INT(count(db), 50);
    db_run(other, end_sql, "i", db_int(db, 0, "SELECT pg_backend_pid()", ""));
    CHECK_INT(count(db), 50);
}

static void test_lease(const char *path, struct db *other)
{
    char url[LOCATION_URL_SIZE], why[512];
    CHECK(location_find_url(path, url));
    struct lease *first = lease_create(url), *second = lease_create(url);
    CHECK_INT(lease_take(first, why, sizeof why), OK);
    CHECK_INT(lease_take(second, why, sizeof why), ERR_BUSY);
    struct db *former = open_at(path, first);
    add(former, 51, "");
    begin(former);
    add(former, 52, "");
    CHECK(!lease_destroy(first));
    CHECK_INT(end(former), ERR_IO);

    begin(former); /* The former leader holds the write lock, as a frozen leader may. */
    CHECK_INT(lease_take(second, why, sizeof why), OK);
    add(other, 53, "");
    CHECK_INT(end(former), ERR_IO);
    add(former, 54, "");
    CHECK_INT(db_status(former), ERR_IO);
    CHECK_INT(count(other), 52);
    db_close(former);
    lease_destroy(second);
}

int main(void)
{
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 16];
    folder_make(folder);
    for (int is_server = 0; is_server <= 1; is_server++) {
        snprintf(path, sizeof path, "%s/%d.db", folder, is_server);
        if (is_server) {
            fixture_choose_engine(path);
        }
        struct db *db = open_at(path, nullptr), *other = open_at(path, nullptr);
        assert(postgres_is_engine_of(db) == is_server);
        db_script(db, "CREATE TABLE sample(n INTEGER PRIMARY KEY, word TEXT, bytes BLOB) STRICT");
        test_results(db);
        test_error_in_savepoint(db);
        test_two_connections(db, other);
        if (is_server) {
            test_round_trips(db);
            test_reading_ahead(db);
            test_rehearsal(db);
            test_failed_rehearsal(db);
            test_lost_connection(db, other);
            test_lease(path, other);
        }
        db_close(db);
        db_close(other);
    }
    fixture_remove(folder);
    return check_done();
}
