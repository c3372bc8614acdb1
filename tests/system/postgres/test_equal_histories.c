/* Plays simulated histories with the hub on SQLite and again on PostgreSQL, and compares all
 * tables: test_equal_histories MINUTES SEED… */
#include <assert.h>
#include <string.h>

#include "base/log.h"
#include "core/store/database/transfer.h"
#include "core/store/disk/location.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/fixture.h"
#include "system/sim/world.h"

static struct store *play(struct world_options history, const char *path, const struct env *env)
{
    struct world_result result;
    struct store *store = nullptr;
    char why[512] = "";
    history.hub_path = path;
    world_run(&history, &result);
    CHECK_STR(result.first_violation, "");
    CHECK(result.operations > 20);
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = path,
                                    .role = STORE_HUB,
                                    .access = STORE_READ_ONLY,
                                    .env = env};
    enum status status = store_open(&options, &store, why, sizeof why);
    assert(status == OK);
    return store;
}

static void print_first_difference(struct store *one, struct store *other, const char *sql)
{
    struct query *a = db_query(store_db(one), sql, ""), *b = db_query(store_db(other), sql, "");
    for (bool is_same = true; is_same && query_next(a) && query_next(b);) {
        for (int i = 1; i < 6; i++) {
            if (strcmp(query_text(a, i), query_text(b, i)) != 0) {
                printf("row %lld (%s) has %s and %s\n", (long long)query_int(a, 0),
                       query_text(a, 1), query_text(a, i), query_text(b, i));
                is_same = false;
            }
        }
    }
    query_end(a);
    query_end(b);
}

int main(int argc, char **argv)
{
    struct test_clock clock = {.wall = TEST_NOW};
    struct env env = fixture_env(&clock);
    CHECK(argc > 2);
    log_set_level(LOG_LEVEL_ERROR);
    for (int i = 2; i < argc && check_failures == 0; i++) {
        char folder[FOLDER_SIZE], file[FOLDER_SIZE + 16], server[FOLDER_SIZE + 16], why[512] = "";
        struct world_options history = {.seed = strtoull(argv[i], nullptr, 10),
                                        .length_ms = strtoll(argv[1], nullptr, 10) * 60000};
        struct transfer_count count;
        folder_make(folder);
        snprintf(file, sizeof file, "%s/file.db", folder);
        snprintf(server, sizeof server, "%s/server.db", folder);
        fixture_choose_engine(server);
        CHECK(location_is_postgres(server));
        struct store *one = play(history, file, &env), *other = play(history, server, &env);
        CHECK_INT(transfer_compare(store_db(one), store_db(other), &count, why, sizeof why), OK);
        printf("seed %s in %s: %lld rows; %s\n", argv[i], folder, (long long)count.rows,
               why[0] != '\0' ? why : "equal");
        print_first_difference(one, other,
                               "SELECT n, kind, body, code, reason, data FROM op ORDER BY n");
        print_first_difference(
            one, other,
            "SELECT seq, tbl, key, scope, body, CAST(seq AS TEXT) FROM feed ORDER BY feed.seq");
        store_close(one);
        store_close(other);
        if (check_failures == 0) {
            fixture_remove(folder);
        }
    }
    return check_done();
}
