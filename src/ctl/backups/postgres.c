#include "ctl/backups/postgres.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/str.h"
#include "core/store/database/schema.h"
#include "core/store/database/store_postgres.h"
#include "core/store/disk/location.h"
#include "ctl/common/ctl.h"
#include "lib/postgres/postgres.h"

int ctl_postgres_lease(const struct program *program, const char *db, struct lease **out)
{
    char url[LOCATION_URL_SIZE], why[CTL_WHY_SIZE] = "";
    if (!location_find_url(db, url)) {
        return ctl_fail(program, "%s no longer names a PostgreSQL database", db);
    }
    *out = lease_create(url);
    enum status status = lease_take(*out, why, sizeof why);
    if (status == ERR_BUSY) {
        return ctl_fail(program, "a hub is running on %s; stop all of its hubs first", db);
    }
    return status == OK ? EXIT_SUCCESS : ctl_fail(program, "%s", why);
}

int ctl_postgres_open_empty(const struct program *program, const char *db,
                            const struct lease *lease, struct db **out)
{
    char url[LOCATION_URL_SIZE], why[CTL_WHY_SIZE] = "it is not a PostgreSQL database";
    struct postgres_options options = {
        .url = url, .may_create = true, .lease_token = lease_token(lease)};
    if (!location_find_url(db, url) || postgres_open(&options, out, why, sizeof why) != OK) {
        return ctl_fail(program, "%s", why);
    }
    if (schema_version_of(*out) != 0 || db_status(*out) != OK) {
        return ctl_fail(program,
                        "%s already holds a hub's tables; use a new database, or first remove them "
                        "with DROP SCHEMA " POSTGRES_SCHEMA " CASCADE. Nothing was changed",
                        db);
    }
    return EXIT_SUCCESS;
}

bool ctl_postgres_is_dump(const char *path)
{
    char start[sizeof "PGDMP"] = "";
    FILE *file = fopen(path, "rb");
    bool is_read = file != nullptr && fread(start, sizeof start - 1, 1, file) == 1;
    if (file != nullptr) {
        fclose(file);
    }
    return is_read && str_equal(start, "PGDMP");
}

int ctl_postgres_drop(const struct program *program, const char *db)
{
    char url[LOCATION_URL_SIZE], why[CTL_WHY_SIZE] = "it is not a PostgreSQL database";
    if (!location_find_url(db, url) || postgres_drop_schema(url, why, sizeof why) != OK) {
        return ctl_fail(program, "the schema " POSTGRES_SCHEMA " cannot be removed: %s", why);
    }
    return EXIT_SUCCESS;
}
