/* The build runs this to write `migrations_flat` as C to standard output. */
#include <stdio.h>
#include <stdlib.h>

#include "core/migrations/migrations.h"
#include "lib/sqlite/db.h"

static void print_string(const char *text)
{
    printf("    \"");
    for (const unsigned char *at = (const unsigned char *)text; *at != '\0'; at++) {
        bool is_plain = *at >= ' ' && *at <= '~' && *at != '"' && *at != '\\' && *at != '?';
        printf(is_plain ? "%c" : "\\%03o", *at);
    }
    printf("\",\n");
}

int main(void)
{
    char why[256] = "";
    struct db *db = nullptr;
    if (db_open(&(struct db_options){.path = ":memory:"}, &db, why, sizeof why) != OK) {
        (void)fprintf(stderr, "%s\n", why);
        return EXIT_FAILURE;
    }
    db_set_batch(db, true);
    for (int from = 0; from < migrations_len; from++) {
        for (int part = 0; part < MIGRATION_PARTS_MAX && migrations[from][part] != nullptr;
             part++) {
            db_script(db, migrations[from][part]);
        }
    }
    printf(
        "#include \"core/migrations/migrations.h\"\n\nconst char *const migrations_flat[] = {\n");
    struct query *query =
        db_query(db, "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY rowid", "");
    while (query_next(query)) {
        print_string(query_text(query, 0));
    }
    printf("    0,\n};\n");
    bool has_rows = db_own_changes(db) != 0, has_failed = db_status(db) != OK;
    if (has_rows) {
        (void)fputs("A migration adds rows to an empty database. A new one would lack them.\n",
                    stderr);
    }
    db_close(db);
    return has_rows || has_failed || fflush(stdout) != 0 ? EXIT_FAILURE : EXIT_SUCCESS;
}
