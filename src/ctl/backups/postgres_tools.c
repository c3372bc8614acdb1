#include "ctl/backups/postgres_tools.h"

#include <errno.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/file.h"
#include "base/utf8.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/ctl.h"
#include "core/store/disk/location.h"
#include "ctl/common/ctl.h"
#include "features/health/health.h"
#include "lib/postgres/postgres.h"

extern char **environ;

constexpr int NEWER_VERSIONS_MAX = 20;
constexpr int TOOL_PATH_SIZE = 64;

struct tools {
    char url[LOCATION_URL_SIZE];
    char dump[TOOL_PATH_SIZE], restore[TOOL_PATH_SIZE], psql[TOOL_PATH_SIZE];
    int version, server_version;
    char said[CTL_WHY_SIZE]; /* the beginning of what the last program printed */
};

static bool run(struct tools *tools, const char *const *words)
{
    char part[CTL_WHY_SIZE];
    int ends[2], status = 0;
    pid_t child = 0;
    posix_spawn_file_actions_t actions;
    memset(tools->said, 0, sizeof tools->said);
    int error = pipe(ends) == 0 ? 0 : EMFILE;
    if (error == 0) {
        posix_spawn_file_actions_init(&actions);
        posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
        posix_spawn_file_actions_adddup2(&actions, ends[1], STDERR_FILENO);
        error = posix_spawnp(&child, words[0], &actions, nullptr, (char *const *)words, environ);
        posix_spawn_file_actions_destroy(&actions);
        close(ends[1]);
        for (ssize_t len = 0; (len = read(ends[0], part, sizeof part)) > 0;) {
            size_t used = strlen(tools->said), room = sizeof tools->said - 1 - used;
            memcpy(tools->said + used, part, (size_t)len < room ? (size_t)len : room);
        }
        close(ends[0]);
    }
    if (error != 0) {
        snprintf(tools->said, sizeof tools->said,
                 "%.64s cannot be run (%s); install the package postgresql-client-N for the "
                 "server's version N; Debian 12 has 15, and apt.postgresql.org has the others\n",
                 words[0], strerror(error));
    }
    return error == 0 && waitpid(child, &status, 0) == child && status == 0;
}

#define RUN(tools, ...) run(tools, (const char *[]){__VA_ARGS__, nullptr})

static int report_failure(const struct program *program, const struct tools *tools,
                          const char *name)
{
    ctl_tell("%s", tools->said);
    return ctl_fail(program, "%s failed for the reason above", name);
}

/* Selects Debian's tools of this version, or with 0 those on the PATH. Returns whether they can
 * read the dump, or the server if `dump` is NULL. */
static bool try_version(struct tools *tools, int version, const char *dump)
{
    static const char mark[] = "(PostgreSQL) ";
    char folder[TOOL_PATH_SIZE - sizeof "pg_restore"] = "";
    if (version != 0) {
        snprintf(folder, sizeof folder, "/usr/lib/postgresql/%d/bin/", version);
    }
    snprintf(tools->dump, sizeof tools->dump, "%spg_dump", folder);
    snprintf(tools->restore, sizeof tools->restore, "%spg_restore", folder);
    snprintf(tools->psql, sizeof tools->psql, "%spsql", folder);
    const char *found = RUN(tools, tools->dump, "--version") ? strstr(tools->said, mark) : nullptr;
    tools->version = found != nullptr ? (int)strtol(found + strlen(mark), nullptr, 10) : 0;
    return dump != nullptr ? RUN(tools, tools->restore, "--list", "--", dump)
                           : tools->version >= tools->server_version;
}

/* Chooses the version of pg_dump and pg_restore, and sets them to connect to the primary server.
 * Returns false if `db` is not on PostgreSQL. */
static bool choose(struct tools *tools, const char *db, const char *dump)
{
    if (!location_find_url(db, tools->url)) {
        return false;
    }
    tools->server_version = postgres_ask_version(tools->url);
    location_hide_password(tools->url);
    setenv("PGTARGETSESSIONATTRS", "read-write", 0);
    setenv("PGCONNECT_TIMEOUT", "10", 0);
    bool fits = try_version(tools, tools->server_version, dump) || try_version(tools, 0, dump);
    for (int newer = 1; !fits && newer <= NEWER_VERSIONS_MAX; newer++) {
        fits = try_version(tools, tools->server_version + newer, dump);
    }
    if (!fits) {
        /* No version fits, so the tools on the PATH are used, whose error message will name the
         * cause. */
        (void)try_version(tools, 0, dump);
    }
    return true;
}

int ctl_postgres_dump(const struct program *program, const char *db, const char *target)
{
    struct tools tools;
    char part[PATH_MAX];
    int exit_status = EXIT_SUCCESS;
    if (access(target, F_OK) == 0) {
        return ctl_fail(program, "%s already exists; choose another name", target);
    }
    if (!choose(&tools, db, nullptr)) {
        return ctl_fail(program, "%s no longer names a PostgreSQL database", db);
    }
    location_name_file(part, target, ".part");
    unlink(part); /* left over from a backup that was cut off */
    if (!RUN(&tools, tools.dump, "--no-password", "--format=custom", "--schema", POSTGRES_SCHEMA,
             "--file", part, "--dbname", tools.url)) {
        exit_status = report_failure(program, &tools, "pg_dump");
    } else if (!RUN(&tools, tools.restore, "--file=/dev/null", "--", part)) {
        exit_status = report_failure(program, &tools, "pg_restore");
    } else if (file_move(part, target) != OK) {
        exit_status = ctl_fail(program, "%s cannot be written; check its disk", target);
    }
    unlink(part);
    return exit_status;
}

int ctl_postgres_load(const struct program *program, const char *db, const char *dump)
{
    /* From version 17, pg_restore's script begins with a setting that older servers reject, so sed
     * removes it. The script ends with its only COMMIT, so a script that is cut off changes
     * nothing. */
    constexpr int TIMEOUT_VERSION = 17;
    static const char without_timeout[] =
        "\"$0\" --single-transaction --no-owner --no-acl --file=- -- \"$1\""
        " | sed '0,/^SET transaction_timeout = 0;$/{//d}'"
        " | \"$2\" -Xqw --output=/dev/null --set=ON_ERROR_STOP=1 --dbname \"$3\"";
    struct tools tools;
    if (!choose(&tools, db, dump)) {
        return ctl_fail(program, "%s no longer names a PostgreSQL database", db);
    }
    bool is_done = tools.version >= TIMEOUT_VERSION && tools.server_version < TIMEOUT_VERSION
                       ? RUN(&tools, "/bin/bash", "-o", "pipefail", "-c", without_timeout,
                             tools.restore, dump, tools.psql, tools.url)
                       : RUN(&tools, tools.restore, "--no-password", "--single-transaction",
                             "--no-owner", "--no-acl", "--dbname", tools.url, "--", dump);
    return is_done ? EXIT_SUCCESS : report_failure(program, &tools, "pg_restore");
}

/* Tests the tools by running pg_dump without data: it connects and locks every table as for a
 * backup, but reads no rows. */
void ctl_postgres_check_tools(struct health *health)
{
    struct tools tools;
    if (!choose(&tools, health->db, nullptr)) {
        return;
    }
    if (!RUN(&tools, tools.dump, "--no-password", "--schema-only", "--lock-wait-timeout=10s",
             "--no-sync", "--file=/dev/null", "--schema", POSTGRES_SCHEMA, "--dbname", tools.url)) {
        size_t len = strcspn(tools.said, "\n");
        tools.said[len] = '\0';
        const char *reason =
            len > 0 && utf8_is_valid(tools.said, len) ? tools.said : "it has failed";
        health_add(health,
                   (struct health_finding){HEALTH_PG_DUMP, HEALTH_PROBLEM, "failing",
                                           HEALTH_FILL(health, MSG_HEALTH_PG_DUMP_FAILS, reason),
                                           .remedy = health_say(MSG_HEALTH_PG_DUMP_DO)});
    } else if (tools.version > tools.server_version) {
        const char *own = text_number(health->arena, tools.version);
        const char *server = text_number(health->arena, tools.server_version);
        health_add(health, (struct health_finding){
                               HEALTH_PG_DUMP, HEALTH_WARNING, "newer",
                               HEALTH_FILL(health, MSG_DOCTOR_TOOLS_NEWER, own, server),
                               .remedy = HEALTH_FILL(health, MSG_DOCTOR_TOOLS_NEWER_DO, server)});
    } else {
        health_add_good(health, HEALTH_PG_DUMP, health_say(MSG_HEALTH_PG_DUMP_GOOD));
    }
}
