/* yizhanctl migrate moves a hub's data between SQLite and PostgreSQL. Afterwards the old database
 * refuses to serve, so two hubs can never go on from the same history. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/lock.h"
#include "base/scope.h"
#include "base/url.h"
#include "core/store/database/schema.h"
#include "core/store/database/store_postgres.h"
#include "core/store/database/transfer.h"
#include "core/store/disk/location.h"
#include "core/store/repair/examine.h"
#include "ctl/backups/postgres.h"
#include "ctl/backups/postgres_tools.h"
#include "ctl/common/sealed.h"
#include "features/health/health.h"
#include "lib/postgres/postgres.h"
#include "lib/sqlite/db.h"

enum { OPTION_DB, OPTION_TO, OPTIONS_LEN };

static const struct program_option options[OPTIONS_LEN] = {
    [OPTION_DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [OPTION_TO] = {"--to", "URL|FILE", "an empty PostgreSQL database, or a new SQLite file",
                   OPTION_REQUIRED},
};

static const struct program program = {
    .name = "yizhanctl migrate",
    .translate = ctl_translate,
    .purpose =
        "Copies every table from SQLite to PostgreSQL or back, and compares the two. Stop the\n"
        "hub first; kiosks keep working. The SQLite file is replaced with a file that holds\n"
        "the URL. To go back, give that file as both --db and --to.",
    .options = options,
    .options_len = OPTIONS_LEN};

struct migration {
    const char *from, *to;
    struct hub_place file; /* the SQLite file, whether it is `from` or `to` */
    char staged[PATH_MAX]; /* the new file that will take the SQLite file's place */
    int lock;
    struct lease *lease;
    struct ctl source;
    struct db *target;
    struct transfer_count count;
};

static bool has_file(const char *path, const char *ending)
{
    char name[PATH_MAX];
    place_name_file(name, path, ending);
    return access(name, F_OK) == 0;
}

static bool is_same_file(const char *one, const char *other)
{
    struct stat first, second;
    return stat(one, &first) == 0 && stat(other, &second) == 0 && first.st_dev == second.st_dev &&
           first.st_ino == second.st_ino;
}

static void remove_staged(const struct migration *self)
{
    static const char *const endings[] = {"", "-wal", "-shm", "-journal"};
    char name[PATH_MAX];
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        place_name_file(name, self->staged, endings[i]);
        unlink(name);
    }
}

/* Opens the source, and locks both databases so that no hub can use them. */
static int begin(struct migration *self, const char *server)
{
    char path[PATH_MAX];
    int wrong = ctl_open(&self->source, &program, self->from, CTL_MUST_EXIST, STORE_READ_WRITE);
    if (wrong != EXIT_SUCCESS) {
        return wrong;
    }
    place_name_file(path, self->file.db, ".lock");
    enum status status = lock_take(path, &self->lock);
    if (status == ERR_BUSY) {
        return ctl_fail(&program, "a hub is running on %s; stop it first", self->file.db);
    }
    if (status != OK) {
        return ctl_fail(&program, "%s cannot be written; %s", path, ctl_advise_writing(0));
    }
    place_give_file(&self->file, self->lock, path);
    remove_staged(self);
    return ctl_postgres_lease(&program, server, &self->lease);
}

/* Copies the data and verifies the copy. The source's transaction stays open, so that nothing is
 * written there afterwards. */
static int copy_and_compare(struct migration *self, const char *last_sql)
{
    char why[CTL_WHY_SIZE] = "the databases cannot be written", reason[DAMAGE_REASON_SIZE];
    struct db *source = store_db(self->source.store);
    if (examine_store(self->source.store, reason) == ERR_PARSE) {
        return ctl_fail(&program, "%s is damaged (%s); restore a backup first", self->from, reason);
    }
    db_set_batch(self->target, true);
    db_script(self->target, "BEGIN IMMEDIATE");
    schema_migrate(self->target);
    enum status status = store_begin(self->source.store);
    status = status == OK ? transfer_copy(source, self->target, why, sizeof why) : status;
    status = status == OK ? transfer_compare(source, self->target, &self->count, why, sizeof why)
                          : status;
    if (status == OK) {
        if (postgres_is_engine_of(self->target)) {
            (void)store_postgres_note_server(self->target);
        }
        db_script(self->target, last_sql);
        db_script(self->target, "COMMIT");
        status = db_status(self->target);
    }
    db_close(self->target);
    self->target = nullptr;
    return status == OK ? EXIT_SUCCESS
                        : ctl_fail(&program, "%s; the hub stays on %s", why, self->from);
}

/* Writes the file with PostgreSQL's URL that will replace the SQLite file. A password that was
 * given in the URL or in PGPASSWORD is included, because the hub needs it too. */
static int stage_url_file(const struct migration *self)
{
    const char *password = getenv("PGPASSWORD");
    SCOPED_SECRET_BUF line = {};
    buf_puts(&line, self->to);
    if (password != nullptr && password[0] != '\0') {
        buf_puts(&line, strchr(self->to, '?') != nullptr ? "&password=" : "?password=");
        url_put_encoded(&line, password, strlen(password), "");
    }
    buf_putc(&line, '\n');
    int wrong = line.len < LOCATION_URL_SIZE
                    ? place_write_file(&self->file, self->staged, line.data)
                    : ctl_fail(&program, "the URL is too long; put the password into a PGPASSFILE");
    return wrong;
}

/* Replaces the SQLite file by the URL file, and keeps the old one as `aside`. The path must exist
 * at every moment, because a hub would otherwise create an empty database there. */
static int replace_with_url_file(struct migration *self, const char *aside)
{
    static const char *const endings[] = {".journal", ".journal-wal", ".journal-shm",
                                          ".journal.damaged"};
    char from[PATH_MAX], to[PATH_MAX];
    ctl_close(&self->source);
    if (has_file(self->from, "-wal")) {
        return ctl_fail(&program, "another program has %s open; stop it and migrate again",
                        self->from);
    }
    if (link(self->from, aside) != 0 || file_move(self->staged, self->from) != OK) {
        return ctl_fail(&program, "%s cannot be replaced: %s", self->from, strerror(errno));
    }
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        place_name_file(from, self->from, endings[i]);
        place_name_file(to, aside, endings[i]);
        if (rename(from, to) != 0 && errno != ENOENT) {
            ctl_tell("%s: warning: %s is no longer needed; delete it\n", program.name, from);
        }
    }
    return EXIT_SUCCESS;
}

static void print_count(const struct migration *self)
{
    ctl_say("%" PRId64 " rows of %" PRId64 " tables were copied to %s and found equal\n",
            self->count.rows, self->count.tables, self->to);
}

static void warn_of_tools(const char *db)
{
    SCOPED_ARENA arena = {};
    struct health health = {.db = db, .arena = &arena};
    enum lang lang = ctl_lang_of_locale();
    ctl_postgres_check_tools(&health);
    if (health.n > 0 && health.findings->level != HEALTH_GOOD) {
        fprintf(stderr, "%s: %s\n%s\n", program.name, health.findings->says.in[lang],
                health.findings->remedy.in[lang]);
    }
}

static int move_to_postgres(struct migration *self)
{
    char now[CTL_TIME_SIZE], aside[PATH_MAX];
    int wrong = begin(self, self->to);
    wrong = wrong != 0 ? wrong
                       : ctl_postgres_open_empty(&program, self->to, self->lease, &self->target);
    wrong = wrong != 0 ? wrong : stage_url_file(self);
    wrong = wrong != 0 ? wrong : copy_and_compare(self, "ANALYZE");
    if (wrong != 0) {
        return wrong;
    }
    ctl_format_time(self->source.env.wall(self->source.env.ctx), now);
    snprintf(aside, sizeof aside, "%s" STORE_REPLACED "%.19s", self->from, now);
    if (replace_with_url_file(self, aside) != 0) {
        if (!location_is_postgres(self->from)) {
            ctl_postgres_drop(&program, self->to);
        }
        return EXIT_FAILED;
    }
    print_count(self);
    ctl_say("%s now holds that URL, so start the hub as before\n"
            "the SQLite database is kept for 30 days as %s\n",
            self->from, aside);
    warn_of_tools(self->from);
    return EXIT_SUCCESS;
}

static int open_staged(struct migration *self)
{
    char why[CTL_WHY_SIZE] = "";
    struct db_options file = {.path = self->staged, .synchronous = 2};
    /* creates the file empty, so that it belongs to the hub's user */
    int wrong = place_write_file(&self->file, self->staged, "");
    if (wrong == 0 && db_open(&file, &self->target, why, sizeof why) != OK) {
        return ctl_fail(&program, "%s", why);
    }
    return wrong;
}

static int move_to_sqlite(struct migration *self)
{
    if (has_file(self->to, "") && !is_same_file(self->to, self->from)) {
        return ctl_fail(&program, "%s already exists; choose another name", self->to);
    }
    if (has_file(self->to, "-wal") || has_file(self->to, ".journal")) {
        return ctl_fail(&program, "another database's log or journal lies beside %s; move it away",
                        self->to);
    }
    int wrong = begin(self, self->from);
    /* PostgreSQL's idle timeout is turned off, because the transaction waits while a large table is
     * read from the SQLite file. */
    if (wrong == 0) {
        db_script(store_db(self->source.store), "SET idle_in_transaction_session_timeout = 0");
    }
    wrong = wrong != 0 ? wrong : open_staged(self);
    wrong = wrong != 0 ? wrong
                       : copy_and_compare(self, "DELETE FROM meta WHERE key = '" META_TIMELINE "'");
    if (wrong != 0) {
        return wrong;
    }
    /* Closing the database merges its write-ahead log into the file, so a remaining log means that
     * there was no room. */
    if (has_file(self->staged, "-wal") || file_move(self->staged, self->to) != OK) {
        return ctl_fail(&program, "%s cannot be written; make room on its disk", self->to);
    }
    print_count(self);
    store_postgres_write_format(store_db(self->source.store), POSTGRES_FORMAT_MOVED);
    if (store_commit(self->source.store) != OK) {
        return ctl_fail(
            &program,
            "the PostgreSQL database could not be marked as moved; drop it, so that no hub starts on it");
    }
    ctl_say("start one hub with --db %s%s\n"
            "no hub accepts the PostgreSQL database any more; drop it,"
            " because nothing in it is erased on time\n",
            self->to, has_file(self->to, ".key") ? "" : ", and name its key file with --key");
    return EXIT_SUCCESS;
}

int ctl_migrate(int argc, char **argv)
{
    const char *values[OPTIONS_LEN] = {nullptr};
    const char *arguments[1];
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    struct migration self = {.from = values[OPTION_DB], .to = values[OPTION_TO], .lock = -1};
    bool is_way_back = location_is_postgres(self.from);
    const char *problem = location_check(self.to);
    if (problem == nullptr && is_way_back == location_is_url(self.to)) {
        problem = is_way_back
                      ? "the hub is on PostgreSQL already; expected the path of a SQLite file"
                      : "the hub is on SQLite; expected postgresql://USER@HOST/DATABASE";
    }
    if (problem != nullptr) {
        return options_complain(&program, "--to: %s", problem);
    }
    self.file = (struct hub_place){.program = &program, .db = is_way_back ? self.to : self.from};
    place_name_file(self.staged, self.file.db, ".migrating");
    int exit_status = is_way_back ? move_to_sqlite(&self) : move_to_postgres(&self);
    db_close(self.target);
    ctl_close(&self.source);
    if (self.lock >= 0) {
        remove_staged(&self);
    }
    lease_destroy(self.lease);
    lock_release(self.lock);
    return exit_status;
}
