/* Runs every migration on a new file: make_empty_database PATH. The build does this once, and the
 * tests copy the file, because the migrations take longer than most tests. */
#include <stdio.h>

#include "core/store/database/schema.h"
#include "lib/sqlite/db.h"

int main(int argc, char **argv)
{
    char why[256] = "usage: make_empty_database PATH";
    struct db *db = nullptr;
    if (argc != 2 || db_open(&(struct db_options){.path = argv[1]}, &db, why, sizeof why) != OK) {
        (void)fprintf(stderr, "%s\n", why);
        return 1;
    }
    db_set_batch(db, true);
    db_script(db, "BEGIN IMMEDIATE");
    schema_migrate(db);
    db_script(db, "COMMIT");
    enum status status = db_status(db);
    db_close(db);
    return status == OK ? 0 : 1;
}
