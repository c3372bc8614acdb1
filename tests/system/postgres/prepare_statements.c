/* Has PostgreSQL plan statements against a new hub's tables:  prepare_statements URL
 * Each line of stdin is a label, the parameters' types and the SQL, parted by tabs. The plans
 * of statements without parameters go to stdout. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "lib/db/db.h"
#include "service/registry/features.h"
#include "support/fixture.h"

static bool can_plan(struct db *db, const char *types, const char *sql)
{
    struct db_value values[DB_VALUES_MAX] = {};
    SCOPED_BUF text = {};
    int n = 0;
    for (; types[n] != '\0'; n++) {
        values[n] = (struct db_value){.type = types[n], .is_null = true};
    }
    buf_printf(&text, "EXPLAIN %s", sql);
    if (n > 0) {
        db_run_values(db, text.data, values, n);
    } else {
        for (struct query *plan = db_query(db, text.data, ""); query_next(plan);) {
            printf("%s\n", query_text(plan, 0));
        }
    }
    db_forget(db, text.data);
    return db_status(db) == OK;
}

int main(int argc, char **argv)
{
    struct test_clock clock = {.wall = TEST_NOW, .random = 1};
    struct env env = fixture_env(&clock);
    struct store_options options = {
        .mechanisms = mechanisms, .path = argv[argc - 1], .role = STORE_HUB, .env = &env};
    struct store *store = nullptr;
    char why[512] = "usage: prepare_statements URL", *line = nullptr;
    size_t size = 0;
    if (argc != 2 || store_open(&options, &store, why, sizeof why) != OK) {
        fprintf(stderr, "%s\n", why);
        return 1;
    }
    db_script(store_db(store),
              "CREATE TEMP TABLE incoming(kind TEXT, id TEXT, PRIMARY KEY(kind, id));"
              "CREATE TEMP TABLE resized(id TEXT PRIMARY KEY, delta INTEGER)");
    while (getline(&line, &size, stdin) > 0) {
        char *types = strchr(line, '\t'), *sql = strchr(types + 1, '\t');
        *types++ = *sql++ = '\0';
        if (!can_plan(store_db(store), types, sql)) {
            fprintf(stderr, "refused: %s\n", line);
        }
    }
    free(line);
    store_close(store);
    return 0;
}
