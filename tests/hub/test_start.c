/* Tests that starting the hub takes as many SQLite steps with a long op log as with a short one,
 * and that /metrics never shows a partial count of ops. */
#include <string.h>

#include "base/str.h"
#include "client.h"
#include "core/crypto/env_real.h"
#include "core/crypto/ticket.h"
#include "hub/serve/routes.h"
#include "hub/threads/op_count.h"
#include "lib/sqlite/db.h"
#include "process.h"
#include "service/engine/data.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/folder.h"

constexpr int MANY_OPS = 3 * OP_COUNT_ROUND + 7;
constexpr int WHY_SIZE = 512;

/* The components that src/hub/main.c creates before the hub listens. */
struct started {
    struct hub_data data;
    struct hub *hub;
    struct readers *readers;
    struct shell *shell;
    struct sender *sender;
    struct routes *routes;
};

static void start(const char *path, const struct env *env, struct started *out)
{
    char why[WHY_SIZE];
    struct hub_data *data = &out->data;
    struct store_options reading = {
        .mechanisms = mechanisms, .path = path, .role = STORE_HUB, .env = env, .is_locked = true};
    CHECK_INT(hub_data_open(path, nullptr, env, data, why, sizeof why), OK);
    CHECK_INT(hub_data_content(data, "tests/kiosk/screens/content", path, env, why, sizeof why),
              OK);
    CHECK_INT(hub_open(data->store, &data->keys, env, public_url_none, &out->hub, why, sizeof why),
              OK);
    CHECK_INT(readers_start(&reading, &out->readers, why, sizeof why), OK);
    shell_init(out->hub, data->store, env, &shell_limits_usual, &out->shell);
    CHECK_INT(sender_init(out->shell, &data->keys, env, path, &out->sender), OK);
    routes_init(out->hub, out->shell, out->readers, out->sender, data->reader, &data->keys, env,
                &out->routes);
}

static void end(struct started *started)
{
    routes_stop(started->routes);
    readers_end(started->readers);
    routes_destroy(started->routes);
    sender_destroy(started->sender);
    shell_destroy(started->shell);
    hub_close(started->hub);
    hub_data_close(&started->data);
}

static int64_t count_steps(const struct started *started)
{
    static const char sql[] = "SELECT sum(nstep) FROM sqlite_stmt WHERE busy = 0";
    return db_int(store_db(started->data.store), 0, sql, "") +
           db_int(store_db(started->data.reader), 0, sql, "");
}

static void add_ops(struct store *store, int64_t n)
{
    struct db *db = store_db(store);
    db_run(db,
           "WITH RECURSIVE more(seq) AS (SELECT max(n) + 1 FROM op UNION ALL"
           "  SELECT seq + 1 FROM more LIMIT ?1)"
           " INSERT INTO op(id, kiosk, incarnation, seq, kind, wall, revision, body, chain,"
           "  arrived_at, judged_at, code, reason, data, turn, acked)"
           " SELECT CAST(printf('%016d', seq) AS BLOB), 'K1', 1, seq, 'book', 0, 1, '{}', x'00',"
           "  0, 0, 'accepted', 'none', '{}', seq * 1024, 1 FROM more",
           "i", n);
    CHECK_INT(db_status(db), OK);
}

static void test_count(struct started *started)
{
    struct op_count *count = nullptr;
    struct op_tally tally = {};
    struct store *reader = started->data.reader;
    op_count_create(started->readers, &count);
    int64_t before = count_steps(started);
    enum status status = op_count_read(count, reader, &tally);
    CHECK_INT(status, ERR_BUSY);
    for (int64_t until = clock_ms() + PATIENCE_MS; status == ERR_BUSY && clock_ms() < until;) {
        CHECK_INT(tally.upto, 0);
        sleep_for_ms(1);
        status = op_count_read(count, reader, &tally);
    }
    CHECK_INT(status, OK);
    CHECK_INT(tally.counts[OP_BOOK][VERDICT_ACCEPTED], MANY_OPS);
    CHECK_INT(tally.counts[OP_PUBLISH][VERDICT_ACCEPTED], 1);
    /* This proves that a scan of the ops would be visible in the count of SQLite steps. */
    CHECK(count_steps(started) > before + OP_COUNT_ROUND);

    /* A monitor that reads /metrics rarely, after more than OP_COUNT_ROUND new ops, still gets the
     * full count of ops. */
    add_ops(started->data.store, OP_COUNT_ROUND + 1);
    CHECK_INT(op_count_read(count, reader, &tally), OK);
    CHECK_INT(tally.counts[OP_BOOK][VERDICT_ACCEPTED], MANY_OPS + OP_COUNT_ROUND + 1);
    op_count_stop(count);
    op_count_destroy(count);
}

int main(void)
{
    /* A start may take this many more SQLite steps than the one before, because each start records
     * one more run of the hub for the feed. */
    constexpr int STEPS_MORE = 200;
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 16];
    struct env env;
    struct started started = {};
    CHECK_INT(env_real_init(&env), OK);
    folder_make(folder);
    snprintf(path, sizeof path, "%s/hub.db", folder);
    start(path, &env, &started); /* the first start loads the content */
    end(&started);

    start(path, &env, &started);
    int64_t few = count_steps(&started);
    add_ops(started.data.store, MANY_OPS);
    end(&started);

    start(path, &env, &started);
    int64_t many = count_steps(&started);
    if (few == 0 || many > few + STEPS_MORE) {
        check_fail("a start takes %lld steps, and %lld with %d more ops", (long long)few,
                   (long long)many, MANY_OPS);
    }
    test_count(&started);
    end(&started);
    folder_remove(folder);
    return check_done();
}
