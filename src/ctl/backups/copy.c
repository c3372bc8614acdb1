/* restore: puts a copy in the place of the database. */
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/file.h"
#include "base/lock.h"
#include "base/str.h"
#include "core/crypto/env_real.h"
#include "core/crypto/hub_data.h"
#include "core/domain/calendar.h"
#include "core/staff/login.h"
#include "core/store/database/feed.h"
#include "core/store/disk/damage.h"
#include "core/store/disk/location.h"
#include "core/store/journal/journal.h"
#include "core/store/ops/fleet.h"
#include "core/store/repair/verify.h"
#include "ctl/backups/age.h"
#include "ctl/backups/postgres.h"
#include "ctl/backups/restoring.h"
#include "ctl/common/ctl.h"
#include "ctl/common/sealed.h"
#include "features/notifications/notification.h"
#include "service/engine/going_forward.h"
#include "service/registry/features.h"

static bool write_all(int fd, const char *data, size_t len)
{
    while (len > 0) {
        ssize_t n = write(fd, data, len);
        if (n < 0 && errno != EINTR) {
            return false;
        }
        if (n > 0) {
            data += n;
            len -= (size_t)n;
        }
    }
    return true;
}

static bool copy_bytes(int from, int to)
{
    enum { CHUNK = 1 << 14 };
    char chunk[CHUNK];
    for (;;) {
        ssize_t n = read(from, chunk, sizeof chunk);
        if (n == 0) {
            return fsync(to) == 0;
        }
        if (n < 0 && errno != EINTR) {
            return false;
        }
        if (n > 0 && !write_all(to, chunk, (size_t)n)) {
            return false;
        }
    }
}

/* SQLite would play a log that another file of the same name left behind into a new one. */
static void remove_logs(const char *path)
{
    static const char *const endings[] = {"-wal", "-shm", "-journal"};
    char log[PATH_MAX];
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        place_name_file(log, path, endings[i]);
        unlink(log);
    }
}

static bool has_log(const char *path)
{
    char log[PATH_MAX];
    place_name_file(log, path, "-wal");
    return access(log, F_OK) == 0;
}

static int copy_file(const struct restoring *r, const char *from_path, const char *to_path)
{
    int exit_status = EXIT_SUCCESS;
    int to = -1;
    int from = open(from_path, O_RDONLY | O_CLOEXEC);
    if (from < 0) {
        return ctl_fail(r->place.program, "%s cannot be read: %s", from_path, strerror(errno));
    }
    to = open(to_path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (to < 0 || !copy_bytes(from, to)) {
        exit_status = ctl_fail(r->place.program, "%s cannot be written: %s; %s", to_path,
                               strerror(errno), ctl_advise_writing(errno));
    }
    close(from);
    if (to >= 0) {
        place_give_file(&r->place, to, to_path);
        close(to);
    }
    return exit_status;
}

/* Whether the file's last writer kept a log, by the file's header. What yizhanctl backup makes
 * never had one, so that a log beside it is another database's. */
static bool keeps_log(const char *path)
{
    enum { WRITE_VERSION_AT = 18, WITH_LOG = 2 };
    char version = 0;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    bool is_read = fd >= 0 && pread(fd, &version, 1, WRITE_VERSION_AT) == 1;
    if (fd >= 0) {
        close(fd);
    }
    return is_read && version == WITH_LOG;
}

bool restoring_has_dump(const struct restoring *r)
{
    struct backup_head head;
    return unseal_read_head(r->copy, &head) ? head.kind == BACKUP_POSTGRES
                                            : ctl_postgres_is_dump(r->copy);
}

/* A database that was copied as a file has its last changes in its log. */
static int take_copy(struct restoring *r)
{
    char from[PATH_MAX], to[PATH_MAX];
    struct stat info;
    /* SQLite takes an empty file for a new database. */
    if (stat(r->copy, &info) == 0 && S_ISREG(info.st_mode) && info.st_size == 0) {
        return ctl_fail(r->place.program,
                        "%s is empty; expected a copy that yizhanctl backup has "
                        "written. Nothing was changed",
                        r->copy);
    }
    if (restoring_has_dump(r)) {
        return ctl_fail(
            r->place.program,
            "%s is a backup of a hub on PostgreSQL; give an empty PostgreSQL database with --db. Nothing was changed",
            r->copy);
    }
    unlink(r->fresh);
    remove_logs(r->fresh); /* of a restore that was killed */
    if (r->is_sealed) {
        return unseal_backup(&r->unsealing, r->copy, r->fresh);
    }
    int exit_status = copy_file(r, r->copy, r->fresh);
    place_name_file(from, r->copy, "-wal");
    place_name_file(to, r->fresh, "-wal");
    if (exit_status == EXIT_SUCCESS && keeps_log(r->fresh) && has_log(r->copy)) {
        exit_status = copy_file(r, from, to);
    }
    return exit_status;
}

/* Whether what lies where the keys belong may give way to those that were sealed: a damaged file,
 * or the keys of a hub that was only started, as a package starts it. */
static int check_sealed(struct restoring *r, const char *recorded)
{
    struct hub_keys keys;
    char mine[HUB_KEY_HEX_SIZE] = "";
    if (!str_equal(r->sealed.hub, recorded)) {
        return ctl_fail(r->place.program,
                        "%s holds the keys of the hub %.16s, but the copy is from the hub %.16s: "
                        "use the key file that was written with the copy",
                        r->sealed.path, r->sealed.hub, recorded);
    }
    enum status status = hub_keys_load(r->place.key, &keys);
    if (status == OK) {
        hub_data_record(&keys, mine);
        keys_wipe(&keys, sizeof keys);
    }
    r->has_others = status != ERR_NOT_FOUND && !str_equal(mine, recorded);
    const char *here = r->live_hub[0] != '\0' ? r->live_hub : mine;
    r->is_stranger = here[0] != '\0' && !str_equal(here, recorded);
    if (r->is_stranger && (r->has_kiosks || r->first == 0)) {
        return ctl_fail(r->place.program,
                        "the files here belong to the hub %.16s, but the copy is from the hub "
                        "%.16s: choose another --db, or move away %s and all files whose names "
                        "start with it",
                        here, recorded, r->place.db);
    }
    /* A hub that was set up and never started has a recovery code, but no keys and no journal. */
    r->is_stranger |= here[0] == '\0' && r->first != 0 && access(r->journal, F_OK) != 0;
    r->has_others |= r->is_stranger;
    sealed_choose_lock(&r->place, &r->sealed, str_equal(here, recorded));
    return EXIT_SUCCESS;
}

/* Whoever has the sealed keys at hand has forgotten the option; others may bring the file later. */
static int check_keyless(struct restoring *r, enum status status, const char *recorded)
{
    char sealed[PATH_MAX];
    place_name_file(sealed, r->copy, ".key.sealed");
    if (access(sealed, F_OK) == 0) {
        return ctl_fail(r->place.program,
                        "%s: %s, and the hub cannot start without its keys. They are in %s: add "
                        "--recovery - and type the recovery code. Nothing was changed",
                        r->place.key, status_text(status), sealed);
    }
    r->is_keyless = true;
    ctl_tell("%s: warning: %s: %s; the hub needs the key file of %.16s to start\n",
             r->place.program->name, r->place.key, status_text(status), recorded);
    return EXIT_SUCCESS;
}

/* The key file must be the copy's, or the hub would refuse it afterwards. */
static int check_key(struct restoring *r, struct store *store)
{
    struct hub_keys keys;
    char recorded[META_VALUE_MAX];
    char mine[HUB_KEY_HEX_SIZE];
    if (!store_meta_get(store, "hub_key", recorded, sizeof recorded)) {
        return EXIT_SUCCESS;
    }
    if (r->sealed.hub[0] != '\0') {
        return check_sealed(r, recorded);
    }
    enum status status = hub_keys_load(r->place.key, &keys);
    if (status != OK) {
        return check_keyless(r, status, recorded);
    }
    hub_data_record(&keys, mine);
    keys_wipe(&keys, sizeof keys);
    if (!str_equal(mine, recorded)) {
        return ctl_fail(
            r->place.program,
            "%s belongs to the hub %.16s, but the key file %s belongs to the hub %.16s: use a "
            "copy from this hub, or restore the copy's keys with --recovery CODE",
            r->copy, recorded, r->place.key, mine);
    }
    return EXIT_SUCCESS;
}

/* What a hub gave out after the copy was made must not be given to others: kiosks' numbers and ids,
 * and places in the feed, which belong to the run they were given in. */
static enum status begin_anew(const struct restoring *r, struct store *store)
{
    int64_t first = fleet_next_free(store);
    enum status status = fleet_begin_at(store, first > r->first ? first : r->first);
    return status == OK ? feed_run_start(store) : status;
}

/* What is no op. Where it cannot be read the copy's stays, and its tokens end: one that a terminal
 * has used since would bring that terminal back whenever it is retired. */
static int take_notes(struct restoring *r, struct store *store, instant now, bool *goes_on)
{
    struct journal_notes notes = {0};
    const char *from = r->place.db;
    int64_t ended = 0;
    if (!r->is_old && !r->is_stranger &&
        (r->first == 0 || journal_take_notes(store, from, &notes) != OK)) {
        from = r->journal;
        if (access(from, F_OK) == 0 && journal_take_notes(store, from, &notes) != OK) {
            buf_printf(&r->said,
                       "the hub addresses in %s cannot be read: check them with yizhanctl status\n",
                       from);
        }
    }
    if (notes.has_addresses) {
        buf_puts(&r->said, "the hub addresses set after the copy was made are kept\n");
    }
    *goes_on = notes.has_tokens;
    if (!notes.has_tokens && fleet_tokens_end(store, now, &ended) != OK) {
        return ctl_fail(r->place.program, "%s cannot be written: make room for it", r->fresh);
    }
    if (ended > 0) {
        buf_puts(&r->said,
                 "unused enrolment codes in the copy are no longer valid, because they may have "
                 "been used since; create new ones with yizhanctl enroll\n");
    }
    return EXIT_SUCCESS;
}

/* News from the second of the restore counts as old, and is not sent. So no hub may start in it. */
static void let_second_pass(const struct restoring *r, instant now)
{
    enum { STEP_NS = 50000000, STEPS_MOST = 21 };
    for (int i = 0; i < STEPS_MOST && r->env.wall(r->env.ctx) == now; i++) {
        (void)nanosleep(&(struct timespec){.tv_nsec = STEP_NS}, NULL);
    }
}

/* Both, between words on what is older than what. */
static int catch_up(struct restoring *r, struct store *store)
{
    instant now = r->env.wall(r->env.ctx);
    const char *live = r->first != 0 && !r->is_stranger ? r->place.db : NULL;
    age_put_copy(store, now, &r->said);
    if (live != NULL) {
        age_put_against(store, live, "the replaced database", &r->said);
    } else if (!location_is_postgres(r->place.db)) {
        buf_puts(
            &r->said,
            r->is_stranger
                ? "the previous hub here had no enrolled kiosks; its database and keys were set "
                  "aside\n"
            : access(r->place.db, F_OK) == 0 ? "the replaced database cannot be read\n"
                                             : "there was no database here\n");
    }
    if (!r->is_stranger && access(r->journal, F_OK) == 0) {
        age_put_against(store, r->journal, "the journal", &r->said);
    } else {
        buf_puts(&r->said, "there is no journal of the hub's later changes on this machine\n");
    }
    int64_t unlinked = 0;
    if (going_forward_note_restore(store, r->place.db, now) != OK ||
        notification_note_restore(store, now) != OK ||
        login_note_restore(store, live, &unlinked) != OK) {
        return ctl_fail(r->place.program, "%s cannot be written: make room for it", r->fresh);
    }
    if (unlinked > 0) {
        buf_puts(&r->said, "staff phones that may have been unlinked since the copy was made are "
                           "unlinked; their owners can link them again\n");
    }
    bool goes_on = false;
    int exit_status = take_notes(r, store, now, &goes_on);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = restoring_replay_later(r, store, live, now);
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = restoring_withdraw_updates(r, store);
    }
    if (exit_status == EXIT_SUCCESS) {
        age_put_rest(store, live, goes_on, now, &r->said);
        let_second_pass(r, now);
    }
    return exit_status;
}

/* Opens the copy as the hub would, which also brings an older one up to date, and reads it all. */
int restoring_check_fresh(struct restoring *r)
{
    char why[CTL_WHY_SIZE] = "";
    struct store *store = NULL;
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = r->fresh,
                                    .role = STORE_HUB,
                                    .access = STORE_READ_WRITE,
                                    .env = &r->env,
                                    .older = STORE_OLDER_IS_COPY,
                                    .is_locked = true};
    int exit_status = EXIT_SUCCESS;
    enum status status = store_open(&options, &store, why, sizeof why);
    if (status == OK && !location_is_postgres(r->fresh)) {
        status = store_verify(store, why, sizeof why);
    }
    if (status == ERR_FULL || status == ERR_IO) {
        exit_status = ctl_fail(r->place.program,
                               "%s cannot be restored: %s; make room beside %s and try again",
                               r->copy, why, r->place.db);
    } else if (status != OK) {
        exit_status = ctl_fail(r->place.program, "%s cannot be restored: %s", r->copy, why);
    } else {
        exit_status = check_key(r, store);
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = catch_up(r, store);
    }
    if (exit_status == EXIT_SUCCESS && begin_anew(r, store) != OK) {
        exit_status =
            ctl_fail(r->place.program, "%s cannot be written: make room for it", r->fresh);
    }
    store_close(store);
    /* Closing it writes its log into it, for which there may be no room. */
    if (exit_status == EXIT_SUCCESS && has_log(r->fresh)) {
        exit_status =
            ctl_fail(r->place.program, "%s cannot be written: make room for it", r->fresh);
    }
    return exit_status;
}

static void note_kiosk(void *ctx, const struct fleet_status *status)
{
    (void)status;
    *(bool *)ctx = true;
}

/* Closing it as the last one writes its log into it; a log that stays tells of somebody else. */
static int settle_live(struct restoring *r)
{
    char why[CTL_WHY_SIZE] = "";
    struct store *store = NULL;
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = r->place.db,
                                    .role = STORE_HUB,
                                    .access = STORE_READ_WRITE,
                                    .env = &r->env,
                                    .older = STORE_OLDER_STAYS};
    if (access(r->place.db, F_OK) != 0 || store_open(&options, &store, why, sizeof why) != OK) {
        return EXIT_SUCCESS; /* none, or one that is beyond use: it is set aside as it is */
    }
    r->first = fleet_next_free(store);
    r->has_offsite = offsite_read(store, 0).state != OFFSITE_UNUSED;
    if (!restore_loss_read(store, r->env.wall(r->env.ctx), &r->earlier_loss)) {
        r->earlier_loss = (struct restore_loss){0};
    }
    if (r->sealed.hub[0] != '\0' &&
        store_meta_get(store, "hub_key", r->live_hub, sizeof r->live_hub)) {
        fleet_each(store, note_kiosk, &r->has_kiosks);
    }
    store_close(store);
    if (has_log(r->file)) {
        return ctl_fail(r->place.program, "another program has %s open; stop it first",
                        r->place.db);
    }
    /* A hub that was killed has not written its last half minute. */
    bool has_journal = !r->is_old && access(r->journal, F_OK) == 0;
    if (has_journal && journal_set_aside_if_damaged(r->journal, r->place.db)) {
        buf_puts(&r->said, "the journal was damaged, and was written anew from the replaced "
                           "database; have the disk checked\n");
    }
    if (has_journal &&
        journal_write(r->journal, r->place.db, r->env.wall(r->env.ctx), why, sizeof why) != OK) {
        ctl_tell("%s: warning: %s\n", r->place.program->name, why);
    }
    return EXIT_SUCCESS;
}

static int set_aside(const struct restoring *r)
{
    /* Who goes back on purpose must not be given the rest by the next restore. */
    static const char *const endings[] = {"-wal", "-journal", "", ".journal-wal", ".journal"};
    char from[PATH_MAX], to[PATH_MAX];
    size_t n = sizeof endings / sizeof endings[0] - (r->is_old || r->is_stranger ? 0 : 2);
    for (size_t i = 0; i < n; i++) {
        bool is_journal = endings[i][0] == '.';
        place_name_file(from, is_journal ? r->place.db : r->file, endings[i]);
        place_name_file(to, is_journal ? r->aside : r->file_aside, endings[i]);
        if (access(from, F_OK) == 0 && rename(from, to) != 0) {
            return ctl_fail(r->place.program, "%s cannot be set aside: %s", from, strerror(errno));
        }
    }
    remove_logs(r->file);
    return EXIT_SUCCESS;
}

static int swap(const struct restoring *r)
{
    bool had_one = access(r->place.db, F_OK) == 0;
    int exit_status =
        r->has_others ? sealed_set_aside(&r->place, r->aside, r->is_stranger) : EXIT_SUCCESS;
    if (exit_status == EXIT_SUCCESS) {
        exit_status = set_aside(r);
    }
    if (exit_status != EXIT_SUCCESS) {
        return exit_status;
    }
    /* A power cut must not bring the old log back beside the new file. */
    enum status status = file_sync_folder(r->file);
    if (status == OK) {
        status = file_move(r->fresh, r->file);
    }
    if (status != OK) {
        return ctl_fail(r->place.program,
                        "%s cannot be put in place: %s; the previous database is at %s",
                        r->place.db, status_text(status), r->file_aside);
    }
    damage_forget(r->place.db);
    ctl_say("%s is restored from %s\n", r->place.db, r->copy);
    if (had_one) {
        ctl_say("what it replaced is %s\n", r->file_aside);
    }
    return restoring_finish(r);
}

int restoring_finish(const struct restoring *r)
{
    int exit_status = sealed_commit(&r->place, &r->sealed);
    ctl_say("%s", r->said.data);
    if (r->is_keyless) {
        ctl_say("the hub cannot start yet: put its key file at %s, or fetch %s.key.sealed and "
                "restore again with --recovery -\n",
                r->place.key, r->copy);
    }
    return exit_status;
}

static void name_files(struct restoring *r)
{
    char now[CTL_TIME_SIZE];
    struct backup_head head;
    ctl_format_time(r->env.wall(r->env.ctx), now);
    location_follow_link(r->file, r->place.db);
    place_name_file(r->lock_path, r->place.db, ".lock");
    place_name_file(r->fresh, r->file, ".restoring");
    place_name_file(r->joined, r->place.db, ".joining");
    place_find_key(r->beside, r->place.db, r->place.key);
    r->place.key = r->beside;
    journal_path(r->place.db, r->journal);
    place_name_file(r->aside, r->place.db, STORE_REPLACED);
    snprintf(r->aside + strlen(r->aside), sizeof r->aside - strlen(r->aside), "%.19s", now);
    snprintf(r->file_aside, sizeof r->file_aside, "%.*s" STORE_REPLACED "%.19s", PATH_MAX - 32,
             r->file, now);
    r->is_sealed = unseal_read_head(r->copy, &head);
    r->unsealing =
        (struct unsealing){&r->place, &r->sealed, r->skips_parts ? NULL : r->joined, 0, NULL};
}

static int restore(struct restoring *r, const char *code)
{
    if (env_real_init(&r->env) != OK) {
        return ctl_fail(r->place.program, "the crypto library cannot be initialised");
    }
    name_files(r);
    if (code != NULL && sealed_open(r->place.program, r->copy, code, &r->sealed) != 0) {
        return EXIT_FAILED;
    }
    enum status status = lock_take(r->lock_path, &r->lock);
    if (status == ERR_BUSY) {
        return ctl_fail(r->place.program, "a hub is running on %s; stop it first", r->place.db);
    }
    if (status != OK) {
        return ctl_fail(
            r->place.program,
            "%s cannot be written; check that its folder exists, has free space and is writable "
            "by this user",
            r->lock_path);
    }
    place_give_file(&r->place, r->lock, r->lock_path);
    unseal_remove_parts(&r->unsealing); /* of a restore that was killed */
    if (location_is_postgres(r->place.db)) {
        return restoring_run_on_postgres(r);
    }
    int exit_status = take_copy(r);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = sealed_stage(&r->place, &r->sealed);
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = settle_live(r);
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = restoring_check_fresh(r);
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = swap(r);
    }
    if (exit_status != EXIT_SUCCESS) {
        unlink(r->fresh);
        remove_logs(r->fresh);
    }
    return exit_status;
}

/* A backup is several files in a folder, and the wrong one may be named. */
static int check_name(const struct program *program, const char *copy)
{
    static const char ending[] = ".key.sealed";
    size_t len = strlen(copy), ending_len = sizeof ending - 1;
    if (len > ending_len && str_equal(copy + len - ending_len, ending)) {
        return ctl_fail(program,
                        "%s holds only the keys; give the database copy, %.*s, instead, and the "
                        "keys next to it will be found. Nothing was changed",
                        copy, (int)(len - ending_len), copy);
    }
    struct stat info;
    if (stat(copy, &info) != 0 || access(copy, R_OK) != 0) {
        return ctl_fail(program, "%s cannot be read: %s", copy, strerror(errno));
    }
    struct backup_head head;
    if (S_ISDIR(info.st_mode) || fnmatch("*" RESTORING_PART_PATTERN, copy, 0) == 0 ||
        (unseal_read_head(copy, &head) && head.kind == BACKUP_JOURNAL)) {
        return ctl_fail(program,
                        "%s is a folder or a part of the journal; give the database copy, such as "
                        "hub-DATE.db. Nothing was changed",
                        copy);
    }
    return EXIT_SUCCESS;
}

int ctl_restore(int argc, char **argv)
{
    enum { DB, KEY, RECOVERY, NO_JOURNAL, LEN };
    static const struct program_option options[LEN] = {
        [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
        [KEY] = {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
        [RECOVERY] = {"--recovery", "CODE",
                      "open the copy and restore the hub's keys; - reads the code from stdin",
                      OPTION_OPTIONAL},
        [NO_JOURNAL] = {"--no-journal", NULL, "do not replay the changes made after the copy",
                        OPTION_OPTIONAL},
    };
    static const struct program program = {
        .name = "yizhanctl restore",
        .translate = ctl_translate,
        .purpose =
            "Verifies the copy FILE, replaces the database with it and replays later changes from\n"
            "PATH.journal and from the off-site files FILE.journal-*. The replaced database is "
            "kept for 30 days.\n"
            "Stop the hub first. Kiosks then resend the changes that the hub is missing.",
        .options = options,
        .options_len = LEN,
        .arguments = "FILE",
        .arguments_min = 1,
        .arguments_max = 1};
    const char *values[LEN] = {NULL};
    const char *arguments[2];
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int wrong = ctl_check_path(&program, values[DB]);
    wrong = wrong != EXIT_SUCCESS ? wrong : check_name(&program, arguments[0]);
    if (wrong != EXIT_SUCCESS) {
        return wrong;
    }
    struct restoring restoring = {.place = {&program, values[DB], values[KEY]},
                                  .copy = arguments[0],
                                  .is_old = values[NO_JOURNAL] != NULL,
                                  .skips_parts = values[NO_JOURNAL] != NULL,
                                  .lock = -1};
    int exit_status = restore(&restoring, values[RECOVERY]);
    /* Without the lock, what is staged is another restore's. */
    sealed_close(restoring.lock >= 0 ? &restoring.place : NULL, &restoring.sealed);
    if (restoring.lock >= 0) {
        unseal_remove_parts(&restoring.unsealing);
    }
    buf_fini(&restoring.said);
    lock_release(restoring.lock);
    return exit_status;
}
