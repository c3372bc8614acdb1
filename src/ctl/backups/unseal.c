#include "ctl/backups/unseal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/env_real.h"
#include "core/store/journal/journal_part.h"
#include "features/backup_copies/copy.h"

bool unseal_read_head(const char *path, struct backup_head *out)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    enum status status = fd >= 0 ? backup_read_head(fd, 0, out) : ERR_IO;
    if (fd >= 0) {
        close(fd);
    }
    return status == OK;
}

void unseal_name_part(const struct unsealing *unsealing, size_t number, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s" JOURNAL_PART_INFIX "%06zu", unsealing->parts_prefix, number);
}

void unseal_remove_parts(struct unsealing *unsealing)
{
    char path[PATH_MAX];
    for (size_t number = 1; unsealing->parts_prefix != nullptr; number++) {
        unseal_name_part(unsealing, number, path);
        if (unlink(path) != 0) {
            break;
        }
    }
    unsealing->parts = 0;
}

/* Loads the keys that may decrypt the backup: those that the recovery code has opened, those beside
 * the database, and those beside a key file that was named with --key. */
static enum status load_keys(const struct unsealing *unsealing, struct backup_opener *out)
{
    static const char ending[] = ".key";
    const struct hub_place *place = unsealing->place;
    const char *const *texts = unsealing->sealed->texts;
    size_t len = strlen(place->key), ending_len = sizeof ending - 1;
    *out = (struct backup_opener){.locks = {{0}}};
    if (texts[SEALED_LOCK] != nullptr) {
        recovery_parse_lock(texts[SEALED_LOCK], &out->locks[0]);
    }
    (void)backup_lock_load(unsealing->db != nullptr ? unsealing->db : place->db, &out->locks[1]);
    if (len > ending_len && str_equal(place->key + len - ending_len, ending)) {
        char db[PATH_MAX];
        (void)snprintf(db, sizeof db, "%.*s", (int)(len - ending_len), place->key);
        (void)backup_lock_load(db, &out->locks[2]);
    }
    return texts[SEALED_KEYS] != nullptr ? hub_keys_parse(texts[SEALED_KEYS], &out->hub)
                                         : hub_keys_load(place->key, &out->hub);
}

/* Returns whether the backup was made under a recovery code that matches none of the loaded
 * keys. */
static bool is_of_other_code(const struct backup_opener *keys, const struct backup_head *head)
{
    char name[RECOVERY_NAME_SIZE];
    for (int i = 0; i < BACKUP_OPENER_LOCKS; i++) {
        recovery_name_lock(keys->locks[i].public_key, name);
        if (keys->locks[i].is_whole && str_equal(name, head->lock)) {
            return false;
        }
    }
    return head->lock[0] != '\0';
}

static enum status write_segment(const struct unsealing *unsealing,
                                 const struct backup_opener *keys, int fd, int64_t at,
                                 const char *path)
{
    int to = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (to < 0) {
        return errno == ENOSPC ? ERR_FULL : ERR_IO;
    }
    place_give_file(unsealing->place, to, path);
    enum status status = backup_unseal(keys, fd, at, to);
    if (close(to) != 0 || status != OK) {
        unlink(path);
        return status != OK ? status : ERR_IO;
    }
    return OK;
}

/* Decrypts each journal segment from offset `at` to the end of the file into a numbered file of its
 * own. */
static enum status write_parts(struct unsealing *unsealing, const struct backup_opener *keys,
                               int fd, int64_t at)
{
    char path[PATH_MAX];
    struct stat info;
    struct backup_head head = {};
    enum status status = fstat(fd, &info) == 0 ? OK : ERR_IO;
    for (; status == OK && at < info.st_size; at += head.size) {
        unseal_name_part(unsealing, unsealing->parts + 1, path);
        status = backup_read_head(fd, at, &head) == OK && head.kind == BACKUP_JOURNAL
                     ? write_segment(unsealing, keys, fd, at, path)
                     : ERR_PARSE;
        unsealing->parts += status == OK;
    }
    return status == ERR_AUTH ? ERR_PARSE : status;
}

enum status unseal_part(struct unsealing *unsealing, const char *part)
{
    struct backup_opener keys;
    SCOPED_WIPE(keys);
    int fd = open(part, O_RDONLY | O_CLOEXEC);
    enum status status = fd >= 0 && load_keys(unsealing, &keys) == OK
                             ? write_parts(unsealing, &keys, fd, 0)
                             : ERR_AUTH;
    if (fd >= 0) {
        close(fd);
    }
    return status;
}

static int check_keys(const struct unsealing *unsealing, const char *backup,
                      const struct backup_head *head, struct backup_opener *out)
{
    const struct hub_place *place = unsealing->place;
    char mine[HUB_KEY_HEX_SIZE];
    enum status status = load_keys(unsealing, out);
    if (status != OK) {
        return ctl_fail(place->program,
                        head->lock[0] != '\0'
                            ? "%s: %s, and %s is sealed: add --recovery - and type the recovery "
                              "code. Nothing was changed"
                            : "%s: %s, and %s was sealed without a recovery code: give the hub's "
                              "key file with --key. Nothing was changed",
                        place->key, status_text(status), backup);
    }
    hub_data_record(&out->hub, mine);
    if (str_equal(mine, head->hub)) {
        return EXIT_SUCCESS;
    }
    return ctl_fail(place->program,
                    "%s belongs to the hub %.16s, but the key file %s belongs to the hub "
                    "%.16s: use a copy from this hub, or restore the copy's keys with "
                    "--recovery CODE",
                    backup, head->hub,
                    unsealing->sealed->path[0] != '\0' ? unsealing->sealed->path : place->key,
                    mine);
}

static int write_all(struct unsealing *unsealing, const struct backup_opener *keys,
                     const char *backup, const struct backup_head *head, const char *to)
{
    const struct program *program = unsealing->place->program;
    int fd = open(backup, O_RDONLY | O_CLOEXEC);
    enum status status = fd >= 0 ? write_segment(unsealing, keys, fd, 0, to) : ERR_IO;
    bool has_database = status == OK;
    if (has_database && unsealing->parts_prefix != nullptr) {
        status = write_parts(unsealing, keys, fd, head->size);
    }
    if (fd >= 0) {
        close(fd);
    }
    if (status == OK) {
        return EXIT_SUCCESS;
    }
    unlink(to);
    unseal_remove_parts(unsealing);
    if (status != ERR_PARSE) {
        return ctl_fail(program, "%s cannot be written: %s; %s", to, status_text(status),
                        ctl_advise_writing(status == ERR_FULL ? ENOSPC : EIO));
    }
    if (!has_database && is_of_other_code(keys, head)) {
        return ctl_fail(program,
                        "%s is damaged, or its backup key is not on this machine: add --recovery - "
                        "and type the code that was valid when it was made. Nothing was changed",
                        backup);
    }
    return ctl_fail(program,
                    has_database ? "the journal in %s is cut off or altered: fetch the file again, "
                                   "or restore it with --no-journal. Nothing was changed"
                                 : "%s is cut off or altered: fetch it again, or use another "
                                   "backup. Nothing was changed",
                    backup);
}

int unseal_backup(struct unsealing *unsealing, const char *backup, const char *to)
{
    struct backup_head head;
    struct backup_opener keys;
    SCOPED_WIPE(keys);
    if (!unseal_read_head(backup, &head)) {
        return ctl_fail(unsealing->place->program, "%s is not a sealed backup, or cannot be read",
                        backup);
    }
    int exit_status = check_keys(unsealing, backup, &head, &keys);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = write_all(unsealing, &keys, backup, &head, to);
    }
    return exit_status;
}

int ctl_unseal(int argc, char **argv)
{
    enum { DB, KEY, RECOVERY, LEN };
    static const struct program_option options[LEN] = {
        [DB] = {"--db", "PATH", "the hub's database", OPTION_OPTIONAL},
        [KEY] = {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
        [RECOVERY] = {"--recovery", "CODE",
                      "open it with the recovery code instead; - reads the code from stdin",
                      OPTION_OPTIONAL},
    };
    static const struct program program = {
        .name = "yizhanctl unseal",
        .translate = ctl_translate,
        .purpose = "Writes the sealed backup FILE to OUT as a plain SQLite file or PostgreSQL "
                   "dump, for other tools.\nOUT reveals personal data, so delete it afterwards.",
        .options = options,
        .options_len = LEN,
        .arguments = "FILE OUT",
        .arguments_min = 2,
        .arguments_max = 2};
    const char *values[LEN] = {nullptr}, *arguments[3];
    char key[PATH_MAX];
    struct env env;
    struct sealed sealed = {};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (values[DB] == nullptr && values[KEY] == nullptr && values[RECOVERY] == nullptr) {
        return options_complain(&program, "expected one of --db, --key and --recovery");
    }
    const char *out = arguments[1];
    if (access(out, F_OK) == 0) {
        return ctl_fail(&program, "%s already exists; choose another name", out);
    }
    if (env_real_init(&env) != OK) {
        return ctl_fail(&program, "the crypto library cannot be initialised");
    }
    place_find_key(key, values[DB] != nullptr ? values[DB] : out, values[KEY]);
    struct unsealing unsealing = {&(struct hub_place){&program, out, key}, &sealed, nullptr, 0,
                                  values[DB]};
    int exit_status = values[RECOVERY] != nullptr
                          ? sealed_open(&program, arguments[0], values[RECOVERY], &sealed)
                          : EXIT_SUCCESS;
    exit_status = exit_status == 0 ? unseal_backup(&unsealing, arguments[0], out) : exit_status;
    sealed_close(nullptr, &sealed);
    return exit_status;
}
