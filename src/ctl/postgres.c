#include "ctl/postgres.h"

#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/file.h"
#include "base/str.h"
#include "core/store/location.h"
#include "core/store/schema.h"
#include "core/store/store_postgres.h"
#include "ctl/ctl.h"
#include "lib/postgres/postgres.h"

extern char **environ;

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
    bool is_read = file != NULL && fread(start, sizeof start - 1, 1, file) == 1;
    if (file != NULL) {
        fclose(file);
    }
    return is_read && str_equal(start, "PGDMP");
}

static int run_tool(const struct program *program, const char *const *words)
{
    pid_t child = 0;
    int status = 0;
    int error = posix_spawnp(&child, words[0], NULL, NULL, (char *const *)words, environ);
    if (error != 0) {
        return ctl_fail(program, "%s cannot be run (%s); install the package postgresql-client",
                        words[0], strerror(error));
    }
    if (waitpid(child, &status, 0) != child || status != 0) {
        return ctl_fail(program, "%s failed for the reason above", words[0]);
    }
    return EXIT_SUCCESS;
}

/* Runs a tool whose words include `url`, after filling that in. It uses the primary server. */
static int run_tool_on(const struct program *program, const char *db, char url[LOCATION_URL_SIZE],
                       const char *const *words)
{
    if (!location_find_url(db, url)) {
        return ctl_fail(program, "%s no longer names a PostgreSQL database", db);
    }
    location_hide_password(url);
    setenv("PGTARGETSESSIONATTRS", "read-write", 0);
    setenv("PGCONNECT_TIMEOUT", "10", 0);
    return run_tool(program, words);
}

int ctl_postgres_check_dump(const struct program *program, const char *dump)
{
    return run_tool(program, (const char *[]){"pg_restore", "--file=/dev/null", "--", dump, NULL});
}

int ctl_postgres_dump(const struct program *program, const char *db, const char *target)
{
    char url[LOCATION_URL_SIZE], part[PATH_MAX];
    if (access(target, F_OK) == 0) {
        return ctl_fail(program, "%s already exists; choose another name", target);
    }
    location_name_file(part, target, ".part");
    unlink(part); /* of a backup that was cut off */
    const char *words[] = {"pg_dump",  "--no-password", "--format=custom",
                           "--schema", POSTGRES_SCHEMA, "--file",
                           part,       "--dbname",      url,
                           NULL};
    int exit_status = run_tool_on(program, db, url, words);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = ctl_postgres_check_dump(program, part);
    }
    if (exit_status == EXIT_SUCCESS && file_move(part, target) != OK) {
        exit_status = ctl_fail(program, "%s cannot be written; check its disk", target);
    }
    unlink(part);
    return exit_status;
}

int ctl_postgres_load(const struct program *program, const char *db, const char *dump)
{
    char url[LOCATION_URL_SIZE];
    const char *words[] = {"pg_restore",
                           "--no-password",
                           "--single-transaction",
                           "--no-owner",
                           "--no-acl",
                           "--dbname",
                           url,
                           "--",
                           dump,
                           NULL};
    return run_tool_on(program, db, url, words);
}

int ctl_postgres_drop(const struct program *program, const char *db)
{
    char url[LOCATION_URL_SIZE], why[CTL_WHY_SIZE] = "it is not a PostgreSQL database";
    if (!location_find_url(db, url) || postgres_drop_schema(url, why, sizeof why) != OK) {
        return ctl_fail(program, "the schema " POSTGRES_SCHEMA " cannot be removed: %s", why);
    }
    return EXIT_SUCCESS;
}
