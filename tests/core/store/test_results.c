/* Tests that a database connection which caches query results reads the same as one that does not,
 * whatever is committed meanwhile and however many rows each caller fetches. */
#include "base/hash.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

constexpr int PATH_SIZE = FOLDER_SIZE + 32;
constexpr int ROWS = 1500;
constexpr int STEPS = 600;

static const char *const queries[] = {
    "SELECT id, word, bytes, NULL, 2.5 FROM item WHERE id >= ?1 AND word <> ?2 ORDER BY id",
    "SELECT count(*), max(word), min(bytes), ?2, '' FROM item WHERE id >= ?1",
    "SELECT id, zeroblob(20000), word, ?2, 0 FROM item WHERE id >= ?1 AND id < 400 ORDER BY id",
};

static struct db *open_file(const char *path, bool is_read_only)
{
    char why[256];
    struct db *db = nullptr;
    const struct db_options options = {.path = path, .is_read_only = is_read_only};
    CHECK_INT(db_open(&options, &db, why, sizeof why), OK);
    return db;
}

static uint64_t hash_rows(struct db *db, const char *sql, int64_t from, const char *word, int most)
{
    uint64_t hash = HASH_BEGIN;
    struct query *query = (db_query)(db, sql, "is", from, word);
    for (int row = 0; row < most && query_next(query); row++) {
        for (int column = 0; column < 5; column++) {
            size_t len = 0;
            hash = hash_word(hash, query_is_null(query, column));
            hash = hash_word(hash, (uint64_t)query_int(query, column));
            hash = hash_part(hash, query_text(query, column));
            const void *bytes = query_blob(query, column, &len);
            hash = hash_words(hash, len > 0 ? bytes : "", len);
        }
    }
    query_end(query);
    CHECK_INT(db_status(db), OK);
    return hash;
}

static uint64_t draw(uint64_t *state, uint64_t n)
{
    *state = hash_word(*state, 1);
    return (*state >> 20) % n;
}

static void compare_query(struct db *reusing, struct db *plain, uint64_t *state)
{
    static const char *const words[] = {"w7", "", nullptr};
    static const int lengths[] = {0, 1, 2, 30, 1100, ROWS + 1};
    const char *sql = queries[draw(state, 3)], *word = words[draw(state, 3)];
    int64_t from = draw(state, 2) == 0 ? 0 : ROWS - 5;
    int most = lengths[draw(state, 6)];
    CHECK(hash_rows(reusing, sql, from, word, most) == hash_rows(plain, sql, from, word, most));
}

static void commit_change(struct db *writer, uint64_t *state)
{
    db_run(writer, "UPDATE item SET word = 'x' || ?1 WHERE id IN(1, ?2)", "ii",
           (int64_t)draw(state, 1000000), (int64_t)ROWS);
}

static void test_the_rows_are_the_same(struct db *writer, struct db *reusing, struct db *plain)
{
    uint64_t state = HASH_BEGIN;
    for (int step = 0; step < STEPS; step++) {
        db_run(reusing, "BEGIN", "");
        db_reuse_results(reusing);
        db_run(plain, "BEGIN", "");
        /* This read makes the plain connection's snapshot begin at the same commit. */
        (void)db_data_version(plain);
        compare_query(reusing, plain, &state);
        if (draw(&state, 20) == 0) {
            commit_change(writer, &state);
        }
        compare_query(reusing, plain, &state);
        db_run(reusing, "ROLLBACK", "");
        db_run(plain, "ROLLBACK", "");
        if (draw(&state, 20) == 0) {
            commit_change(writer, &state);
            compare_query(reusing, plain, &state); /* Outside a transaction nothing is reused. */
        }
    }
}

static int64_t draw_in_transaction(struct db *db)
{
    db_run(db, "BEGIN", "");
    db_reuse_results(db);
    int64_t drawn = db_int(db, 0, "SELECT random()", "");
    db_run(db, "ROLLBACK", "");
    return drawn;
}

static void test_a_query_runs_once_for_each_commit(struct db *writer, struct db *reusing)
{
    uint64_t state = 1;
    commit_change(writer, &state);
    int64_t first = draw_in_transaction(reusing);
    CHECK(draw_in_transaction(reusing) == first);
    commit_change(writer, &state);
    CHECK(draw_in_transaction(reusing) != first);
    int64_t written = draw_in_transaction(writer);
    CHECK(draw_in_transaction(writer) != written);
}

int main(void)
{
    char folder[FOLDER_SIZE], path[PATH_SIZE];
    folder_make(folder);
    (void)snprintf(path, sizeof path, "%s/items.db", folder);
    struct db *writer = open_file(path, false);
    db_script(writer, "CREATE TABLE item(id INTEGER PRIMARY KEY, word TEXT, bytes BLOB)");
    db_run(writer,
           "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)"
           " INSERT INTO item SELECT i, 'w' || i, x'610062' FROM n",
           "i", (int64_t)ROWS);
    struct db *reusing = open_file(path, true), *plain = open_file(path, true);
    test_the_rows_are_the_same(writer, reusing, plain);
    test_a_query_runs_once_for_each_commit(writer, reusing);
    db_close(plain);
    db_close(reusing);
    db_close(writer);
    fixture_remove(folder);
    return check_done();
}
