#include "ctl/backups/offsite_steps.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/lock.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/safekeeping.h"
#include "core/store/disk/location.h"
#include "core/store/journal/journal_part.h"
#include "ctl/common/sealed.h"
#include "features/backup_copies/copy.h"
#include "lib/postgres/turn.h"

/* The key in the table meta for the receipt of the last journal part that has arrived. */
#define META_LAST_PART "journal_part"

/* ---- one backup job at a time ---- */

static void hold_turn(void)
{
    struct pollfd out = {.fd = STDOUT_FILENO};
    puts("go");
    fflush(stdout);
    while (poll(&out, 1, -1) < 0 && errno == EINTR) {
    }
}

static int take_turn_on_postgres(const struct program *program, const char *db, const char *url,
                                 enum postgres_job job)
{
    char why[CTL_WHY_SIZE] = "";
    struct postgres_turn *turn = nullptr;
    bool has_leader = false;
    enum status status = postgres_turn_open(url, &turn, &has_leader, why, sizeof why);
    if (status == OK && has_leader && !leader_is_here(db)) {
        puts("standby");
    } else if (status == OK && (status = postgres_turn_wait(turn, job, why, sizeof why)) == OK) {
        hold_turn();
    }
    postgres_turn_close(turn);
    return status == OK ? EXIT_SUCCESS : ctl_fail(program, "%s", why);
}

/* Waits for the job's lock file and holds it. If the file cannot be locked, the job goes ahead with
 * a warning, because a failing disk is the best reason to make a backup. */
static int take_turn_here(const struct program *program, const char *db, const char *ending)
{
    char path[PATH_MAX];
    int lock = -1;
    enum status status = OK;
    location_name_file(path, db, ending);
    while ((status = lock_take(path, &lock)) == ERR_BUSY) {
        (void)poll(nullptr, 0, 250);
    }
    if (status == OK) {
        place_give_file(&(struct hub_place){program, db, nullptr}, lock, path);
    } else {
        ctl_tell("%s: warning: %s cannot be locked\n", program->name, path);
    }
    hold_turn();
    lock_release(lock);
    return EXIT_SUCCESS;
}

int offsite_take_turn(const struct program *program, const char *db, const char *job)
{
    char url[LOCATION_URL_SIZE];
    bool is_backup = str_equal(job, "backup");
    if (!is_backup && !str_equal(job, "journal")) {
        return options_complain(program, "--turn “%s”: expected backup or journal", job);
    }
    if (location_find_url(db, url)) {
        return take_turn_on_postgres(program, db, url,
                                     is_backup ? POSTGRES_JOB_BACKUP : POSTGRES_JOB_JOURNAL);
    }
    return take_turn_here(program, db, is_backup ? ".backup-lock" : ".part-lock");
}

/* ---- the journal's parts ---- */

struct receipt {
    char backup[NAME_MAX + 1];
    int64_t number;
    struct journal_mark mark;
};

static bool parse_receipt(const char *text, struct receipt *out)
{
    char words[META_VALUE_MAX], *rest = nullptr;
    char *infix = str_copy(words, sizeof words, text) ? strstr(words, JOURNAL_PART_INFIX) : nullptr;
    if (infix == nullptr) {
        return false;
    }
    *infix = '\0';
    const char *number = strtok_r(infix + strlen(JOURNAL_PART_INFIX), " ", &rest);
    const char *op = strtok_r(nullptr, " ", &rest), *at = strtok_r(nullptr, "", &rest);
    if (at == nullptr) {
        return false;
    }
    out->number = strtoll(number, &rest, 10);
    return *rest == '\0' && out->number >= 0 && out->number < INT32_MAX &&
           str_copy(out->backup, sizeof out->backup, words) &&
           str_copy(out->mark.op, sizeof out->mark.op, op) &&
           str_to_int(at, 0, INT64_MAX, &out->mark.at);
}

static bool read_last(struct store *store, struct receipt *out)
{
    char text[META_VALUE_MAX];
    return store_meta_get(store, META_LAST_PART, text, sizeof text) && parse_receipt(text, out);
}

static enum status report_copied(struct store *store, const char *backup, instant at)
{
    struct offsite_report report = {.state = OFFSITE_PASSED, .at = at};
    str_copy(report.text, sizeof report.text, backup);
    return journal_copy_write(store, &report);
}

static int check_stored(const struct program *program, enum status status)
{
    return status == OK
               ? EXIT_SUCCESS
               : ctl_fail(program, "the database cannot be written: %s", status_text(status));
}

static int take_mark(struct ctl *ctl, const struct program *program, struct journal_mark *out)
{
    enum status status = journal_mark_now(ctl->store, ctl->env.wall(ctl->env.ctx), out);
    return status == OK ? EXIT_SUCCESS
                        : ctl_fail(program, "the database cannot be read: %s", status_text(status));
}

int offsite_print_mark(struct ctl *ctl, const struct program *program)
{
    struct journal_mark mark;
    int exit_status = take_mark(ctl, program, &mark);
    if (exit_status == EXIT_SUCCESS) {
        printf("%s %" PRId64 "\n", mark.op, mark.at);
    }
    return exit_status;
}

static int write_part(struct ctl *ctl, const struct hub_place *place, const char *path,
                      const struct backup_sealer *sealer, const struct journal_mark *from,
                      const struct journal_mark *to)
{
    char scratch[PATH_MAX];
    int64_t at = 0;
    place_name_file(scratch, path, ".sealing");
    int fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    enum status status = ERR_IO;
    if (fd >= 0) {
        status = journal_part_seal(ctl->store, sealer, from, to, scratch, fd, &at);
        close(fd);
    }
    if (status == OK) {
        return EXIT_SUCCESS;
    }
    if (status == ERR_NOT_FOUND) {
        return OFFSITE_NO_BACKUP;
    }
    return ctl_fail(place->program, "%s cannot be written: %s", path, status_text(status));
}

/* Writes an encrypted journal part. It carries the hub's encrypted keys, because it may continue a
 * backup from before the recovery code was replaced. The new recovery code then decrypts both the
 * part and that backup, even if no later backup has arrived. */
static int seal_part(struct ctl *ctl, const struct hub_place *place, const char *path,
                     const struct journal_mark *from, const struct journal_mark *to)
{
    struct hub_keys keys;
    SCOPED_WIPE(keys);
    struct recovery_lock lock;
    SCOPED_WIPE(lock);
    SCOPED_BUF sealed_keys = {};
    (void)backup_lock_load(place->db, &lock);
    int exit_status = place_open_keys(place, ctl, &keys);
    if (exit_status == EXIT_SUCCESS && lock.is_whole && lock.keys_n > 0) {
        exit_status = sealed_pack(place, &ctl->env, path, &lock, &sealed_keys);
    }
    if (exit_status == EXIT_SUCCESS) {
        const struct backup_sealer sealer = {&keys, &lock, sealed_keys.data};
        exit_status = write_part(ctl, place, path, &sealer, from, to);
    }
    return exit_status;
}

/* The first journal part after a backup is written even if it has no ops, because it shows which
 * backup is continued. */
int offsite_write_part(struct ctl *ctl, const struct hub_place *place, const char *path)
{
    const struct program *program = place->program;
    struct receipt last;
    struct journal_mark mark;
    if (access(path, F_OK) == 0) {
        return ctl_fail(program, "%s already exists; choose another name", path);
    }
    if (take_mark(ctl, program, &mark) != EXIT_SUCCESS) {
        return EXIT_FAILED;
    }
    if (!read_last(ctl->store, &last)) {
        return OFFSITE_NO_BACKUP;
    }
    if (last.number > 0 && str_equal(mark.op, last.mark.op)) {
        return check_stored(program, report_copied(ctl->store, last.backup, mark.at));
    }
    int exit_status = seal_part(ctl, place, path, &last.mark, &mark);
    if (exit_status != EXIT_SUCCESS) {
        return exit_status;
    }
    printf("%s" JOURNAL_PART_INFIX "%06" PRId64 " %s %" PRId64 "\n", last.backup, last.number + 1,
           mark.op, mark.at);
    return EXIT_SUCCESS;
}

/* A journal part that was being sent while a new backup arrived off-site belongs to the old backup,
 * and is ignored. */
int offsite_record_part(struct ctl *ctl, const struct program *program, const char *receipt)
{
    struct receipt last, sent;
    if (!parse_receipt(receipt, &sent)) {
        return options_complain(program, "--sent “%s”: expected what --part has printed", receipt);
    }
    enum status status = store_begin(ctl->store);
    if (status != OK) {
        return check_stored(program, status);
    }
    bool is_next = read_last(ctl->store, &last) && str_equal(last.backup, sent.backup) &&
                   last.number + 1 == sent.number;
    if (is_next || sent.number == 0) {
        status = store_meta_set(ctl->store, META_LAST_PART, receipt);
    }
    if (status == OK && is_next) {
        status = report_copied(ctl->store, sent.backup, sent.mark.at);
    }
    enum status committed = store_commit(ctl->store);
    return check_stored(program, status != OK ? status : committed);
}

enum status offsite_end_parts(struct store *store, instant now, const char *reason)
{
    struct receipt last;
    struct offsite_report report = {.state = reason != nullptr ? OFFSITE_FAILED : OFFSITE_UNUSED,
                                    .at = now};
    if (!read_last(store, &last) && journal_copy_read(store, now).state == OFFSITE_UNUSED) {
        return OK;
    }
    str_copy(report.text, sizeof report.text, reason != nullptr ? reason : "");
    enum status status = store_meta_set(store, META_LAST_PART, "");
    return status == OK ? journal_copy_write(store, &report) : status;
}
