#include "ctl/common/sealed.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/str.h"
#include "core/crypto/backup_seal.h"
#include "core/store/disk/location.h"
#include "service/sync/identity.h"

enum { PART_MAX = 16 * 1024, SEALED_MAX = 8 * PART_MAX, LINE_SIZE = 256 };
enum { PLAIN_MAX = SEALED_LOCK * (PART_MAX + 1) + RECOVERY_LOCK_SIZE };

/* The encrypted data holds the texts of the parts listed before the lock, each ending in NUL, and
 * then the lock's if it has backup keys. Each former address of the staff web page adds three
 * texts: the address, its key and certificate. */
static const struct part {
    bool is_by_key; /* its name begins with the key file's, else with the database's */
    const char *ending, *aside;
} parts[SEALED_PARTS] = {
    [SEALED_KEYS] = {true, "", ".key"},
    [SEALED_COUNTER_KEY] = {true, ".counter", ".key.counter"},
    [SEALED_AUTHORITY] = {false, ".counter.crt", ".counter.crt"},
    [SEALED_LOCK] = {false, ".recovery", ".recovery"},
};

static bool is_there(const char *path)
{
    return access(path, F_OK) == 0;
}

void place_name_file(char out[PATH_MAX], const char *path, const char *ending)
{
    location_name_file(out, path, ending);
}

void place_find_key(char out[PATH_MAX], const char *db, const char *given)
{
    char kiosks[PATH_MAX];
    const char *slash = strrchr(db, '/');
    int folder_len = slash != NULL ? (int)(slash + 1 - db) : 0;
    snprintf(kiosks, sizeof kiosks, "%.*shub.key", folder_len, db);
    place_name_file(out, db, ".key");
    if (given != NULL || (str_equal(db + folder_len, "yizhan.db") && is_there(kiosks))) {
        snprintf(out, PATH_MAX, "%s", given != NULL ? given : kiosks);
    }
}

int place_open_keys(const struct hub_place *place, struct ctl *ctl, struct hub_keys *out)
{
    struct ctl writer = {0};
    bool is_new = store_meta_is_absent(ctl->store, "hub_key");
    if (is_new && ctl_open(&writer, place->program, place->db, CTL_AS_IT_IS, STORE_READ_WRITE)) {
        return EXIT_FAILED;
    }
    enum status status = identity_open(is_new ? writer.store : ctl->store, place->key, &ctl->env,
                                       out, ctl->why, sizeof ctl->why);
    ctl_close(&writer);
    return status == OK ? EXIT_SUCCESS
                        : ctl_fail(place->program, "nothing can be sealed: %s", ctl->why);
}

static void name_part(const struct hub_place *place, int part, char out[PATH_MAX])
{
    place_name_file(out, parts[part].is_by_key ? place->key : place->db, parts[part].ending);
}

void place_name_recovery(const struct hub_place *place, char out[PATH_MAX])
{
    name_part(place, SEALED_LOCK, out);
}

static void name_staged(const struct hub_place *place, int part, char out[PATH_MAX])
{
    char path[PATH_MAX];
    name_part(place, part, path);
    place_name_file(out, path, ".restoring");
}

void place_give_file(const struct hub_place *place, int fd, const char *path)
{
    char db[PATH_MAX], folder[PATH_MAX + 1];
    struct stat owner;
    location_name_file(db, place->db, "");
    const char *slash = strrchr(db, '/');
    snprintf(folder, sizeof folder, "%.*s.", slash != NULL ? (int)(slash + 1 - db) : 0, db);
    if (geteuid() == 0 && (stat(db, &owner) == 0 || stat(folder, &owner) == 0) &&
        fchown(fd, owner.st_uid, owner.st_gid) != 0) {
        ctl_tell("%s: warning: %s belongs to root, so a hub running as another user "
                 "cannot open it; change its owner with chown\n",
                 place->program->name, path);
    }
}

int place_write_file(const struct hub_place *place, const char *path, const char *text)
{
    /* Anew, not through a link that the folder's owner may have left for root. */
    unlink(path);
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    errno = fd < 0 ? errno : ENOSPC; /* what a short write means */
    bool is_written =
        fd >= 0 && write(fd, text, strlen(text)) == (ssize_t)strlen(text) && fsync(fd) == 0;
    int error = errno;
    if (fd >= 0) {
        place_give_file(place, fd, path);
        close(fd);
    }
    if (!is_written) {
        unlink(path);
        return ctl_fail(place->program, "%s cannot be written: %s; %s", path, strerror(error),
                        ctl_advise_writing(error));
    }
    return EXIT_SUCCESS;
}

/* ---- backup ---- */

/* Whether it can be an address. This keeps temporary files out, and paths too. */
static bool is_address(const char *text)
{
    return text[0] != '\0' && text[strspn(text, "0123456789abcdefABCDEF.:[]")] == '\0';
}

/* The name under which the hub keeps this part for a former address (hub/tls/tls_counter.h). */
static const char *name_former(const struct hub_place *place, int part, const char *address,
                               struct arena *arena)
{
    char path[PATH_MAX];
    name_part(place, part, path);
    return arena_printf(arena, "%s-%s", path, address);
}

/* It uses only the room that `out` has, because growing would leave keys behind. */
static void gather_former(const struct hub_place *place, const char *address, struct arena *arena,
                          struct buf *out)
{
    char *key = NULL, *certificate = NULL;
    size_t len = 0;
    if (file_read(arena, name_former(place, SEALED_COUNTER_KEY, address, arena), PART_MAX, &key,
                  &len) != OK ||
        file_read(arena, name_former(place, SEALED_AUTHORITY, address, arena), PART_MAX,
                  &certificate, &len) != OK ||
        out->len + strlen(address) + strlen(key) + strlen(certificate) + 3 >= PLAIN_MAX) {
        ctl_tell("%s: warning: the backup lacks the certificate of the staff web page's former "
                 "address %s, because its files cannot be read or there are too many addresses\n",
                 place->program->name, address);
        return;
    }
    buf_append(out, address, strlen(address) + 1);
    buf_append(out, key, strlen(key) + 1);
    buf_append(out, certificate, strlen(certificate) + 1);
}

static void gather_formers(const struct hub_place *place, struct arena *arena, struct buf *out)
{
    const char *prefix = name_former(place, SEALED_COUNTER_KEY, "", arena);
    struct buf pattern = {0};
    glob_t found = {0};
    for (const char *at = prefix; *at != '\0'; at++) {
        buf_puts(&pattern, strchr("*?[\\", *at) != NULL ? "\\" : "");
        buf_putc(&pattern, *at);
    }
    buf_putc(&pattern, '*');
    size_t n = glob(pattern.data, 0, NULL, &found) == 0 ? found.gl_pathc : 0;
    for (size_t i = 0; i < n; i++) {
        if (is_address(found.gl_pathv[i] + strlen(prefix))) {
            gather_former(place, found.gl_pathv[i] + strlen(prefix), arena, out);
        }
    }
    globfree(&found);
    buf_fini(&pattern);
}

static int gather(const struct hub_place *place, const char *copy, const struct recovery_lock *lock,
                  struct arena *arena, struct buf *out)
{
    char path[PATH_MAX];
    buf_reserve(out, PLAIN_MAX); /* growing would leave keys behind */
    for (int i = 0; i < SEALED_LOCK; i++) {
        char *text = NULL;
        size_t len = 0;
        name_part(place, i, path);
        enum status status = file_read(arena, path, PART_MAX, &text, &len);
        if (status != OK && (status != ERR_NOT_FOUND || i == SEALED_KEYS)) {
            return ctl_fail(place->program,
                            "%s was saved without the hub's keys: %s cannot be read; run the "
                            "backup as the hub's user",
                            copy, path);
        }
        buf_puts(out, status == OK ? text : "");
        buf_putc(out, '\0');
    }
    if (lock->keys_n > 0) {
        char *text = arena_alloc(arena, RECOVERY_LOCK_SIZE);
        recovery_format_lock(lock, text);
        buf_append(out, text, strlen(text) + 1);
    }
    gather_formers(place, arena, out);
    return EXIT_SUCCESS;
}

int sealed_pack(const struct hub_place *place, const struct env *env, const char *copy,
                const struct recovery_lock *lock, struct buf *text)
{
    struct arena arena = {0};
    struct buf plain = {0};
    int exit_status = gather(place, copy, lock, &arena, &plain);
    if (exit_status == EXIT_SUCCESS) {
        recovery_seal(env, lock->public_key, plain.data, plain.len, text);
    }
    buf_wipe(&plain);
    arena_wipe(&arena);
    arena_fini(&arena);
    return exit_status;
}

int sealed_write(const struct hub_place *place, const char *copy, const struct buf *text)
{
    char path[PATH_MAX];
    if (text->len == 0) {
        ctl_say("the copy does not include the hub's keys, and nothing else opens it: create a "
                "recovery code with yizhanctl recovery --db %s, or keep %s in a safe place\n",
                place->db, place->key);
        return EXIT_SUCCESS;
    }
    place_name_file(path, copy, ".key.sealed");
    enum status status = file_replace(path, text->data, text->len, 0600);
    if (status != OK) {
        return ctl_fail(place->program, "%s cannot be written: %s; %s", path, status_text(status),
                        ctl_advise_writing(status == ERR_FULL ? ENOSPC : EIO));
    }
    ctl_say("%s has the hub's keys, sealed to the recovery code; keep both on another machine\n",
            path);
    return EXIT_SUCCESS;
}

/* ---- restore ---- */

static bool take_code(const char *code, struct recovery *out)
{
    char line[LINE_SIZE] = "";
    if (!str_equal(code, "-")) {
        return recovery_parse_code(code, out);
    }
    if (isatty(STDIN_FILENO)) {
        ctl_tell("the recovery code: ");
    }
    bool is_good = fgets(line, sizeof line, stdin) != NULL && recovery_parse_code(line, out);
    keys_wipe(line, sizeof line);
    return is_good;
}

int sealed_take_code(const struct program *program, const char *code, struct recovery *out)
{
    return take_code(code, out)
               ? EXIT_SUCCESS
               : ctl_fail(program, "the recovery code is mistyped: compare it with the written "
                                   "code, which has eight groups of four characters");
}

/* Sets out->path to the file that the result is about. */
static enum status open_keys(const struct recovery *recovery, const char *copy, struct sealed *out,
                             char **plain, size_t *len)
{
    char beside[PATH_MAX], *text = NULL;
    int fd = open(copy, O_RDONLY | O_CLOEXEC);
    const char *own = fd >= 0 ? backup_read_keys(fd, &out->arena) : "";
    if (fd >= 0) {
        close(fd);
    }
    enum status status = recovery_open(recovery, own, &out->arena, plain, len);
    place_name_file(beside, copy, ".key.sealed");
    bool is_own = status == OK || (own[0] != '\0' && !is_there(beside));
    snprintf(out->path, sizeof out->path, "%s", is_own ? copy : beside);
    if (!is_own && (status = file_read(&out->arena, beside, SEALED_MAX, &text, len)) == OK) {
        status = recovery_open(recovery, text, &out->arena, plain, len);
    }
    return status;
}

/* Returns the sealed keys in this file if they are that hub's and sealed to that lock, else "". */
static const char *read_keys_of(const char *path, const char *hub, const char *lock,
                                struct arena *arena)
{
    struct backup_head head;
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0) {
        return "";
    }
    bool is_wanted = backup_read_head(fd, 0, &head) == OK && str_equal(head.hub, hub) &&
                     str_equal(head.lock, lock);
    const char *text = is_wanted ? backup_read_keys(fd, arena) : "";
    close(fd);
    return text;
}

/* The keys in a later backup or journal part include the earlier backup keys. So the present code
 * opens an earlier backup in the same folder, even if the code of that one is lost. */
static bool open_later_keys(const struct recovery *recovery, const char *copy, struct sealed *out,
                            char **plain, size_t *len)
{
    char lock[RECOVERY_NAME_SIZE], path[PATH_MAX];
    struct backup_head head;
    int fd = open(copy, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    bool is_sealed = backup_read_head(fd, 0, &head) == OK, is_open = false;
    close(fd);
    const char *slash = strrchr(copy, '/');
    int folder_len = slash != NULL ? (int)(slash + 1 - copy) : 0;
    (void)snprintf(path, sizeof path, "%.*s.", folder_len, copy);
    DIR *folder = is_sealed ? opendir(path) : NULL;
    if (folder == NULL) {
        return false;
    }
    recovery_name_lock(recovery->public_key, lock);
    for (const struct dirent *entry; !is_open && (entry = readdir(folder)) != NULL;) {
        (void)snprintf(path, sizeof path, "%.*s%s", folder_len, copy, entry->d_name);
        const char *text = read_keys_of(path, head.hub, lock, &out->arena);
        is_open = recovery_open(recovery, text, &out->arena, plain, len) == OK;
    }
    closedir(folder);
    if (is_open) {
        (void)str_copy(out->path, sizeof out->path, path);
    }
    return is_open;
}

/* A code without a backup key has a lock that follows from the code alone. */
static const char *format_keyless_lock(const struct recovery *recovery, struct arena *arena)
{
    struct recovery_lock lock = {.is_whole = true};
    char *text = arena_alloc(arena, RECOVERY_LOCK_SIZE);
    memcpy(lock.public_key, recovery->public_key, KEY_SIZE);
    recovery_format_lock(&lock, text);
    return text;
}

enum status sealed_unpack(const struct recovery *recovery, const char *copy, struct sealed *out)
{
    char *plain = NULL;
    size_t len = 0, at = 0;
    enum status status = open_keys(recovery, copy, out, &plain, &len);
    if (status != OK && !open_later_keys(recovery, copy, out, &plain, &len)) {
        return status;
    }
    for (int i = 0; i < SEALED_LOCK; i++) {
        out->texts[i] = at < len ? plain + at : "";
        at += strlen(out->texts[i]) + 1;
    }
    if (at < len && str_starts(plain + at, RECOVERY_LOCK_TITLE)) {
        out->texts[SEALED_LOCK] = plain + at;
        at += strlen(plain + at) + 1;
    } else {
        out->texts[SEALED_LOCK] = format_keyless_lock(recovery, &out->arena);
    }
    out->formers = at < len ? plain + at : "";
    out->formers_len = at < len ? len - at : 0;
    recovery_name_lock(recovery->public_key, out->lock);
    return OK;
}

int sealed_open(const struct program *program, const char *copy, const char *code,
                struct sealed *out)
{
    struct recovery recovery;
    if (sealed_take_code(program, code, &recovery) != EXIT_SUCCESS) {
        return EXIT_FAILED;
    }
    enum status status = sealed_unpack(&recovery, copy, out);
    keys_wipe(&recovery, sizeof recovery);
    switch (status) {
    case OK:
        return EXIT_SUCCESS;
    case ERR_NOT_FOUND:
        return ctl_fail(program,
                        "%s is missing: fetch it from where the copy was kept, or give this name "
                        "to the .key.sealed file of another backup of this hub",
                        out->path);
    case ERR_AUTH:
        return ctl_fail(program,
                        "%s is sealed to another recovery code: use the code that was valid for "
                        "this hub when the copy was made",
                        out->path);
    case ERR_IO:
        return ctl_fail(program, "%s cannot be read: restore as its owner, or as root", out->path);
    default:
        return ctl_fail(program,
                        str_equal(out->path, copy)
                            ? "%s is cut off or altered: fetch it again, or use another backup. "
                              "Nothing was changed"
                            : "%s is damaged: replace it with the .key.sealed file of another "
                              "backup of this hub",
                        out->path);
    }
}

int sealed_stage(const struct hub_place *place, struct sealed *sealed)
{
    char path[PATH_MAX];
    struct hub_keys keys;
    if (sealed->texts[SEALED_KEYS] == NULL) {
        return EXIT_SUCCESS;
    }
    for (int i = 0; i < SEALED_PARTS; i++) {
        name_staged(place, i, path);
        if (sealed->texts[i][0] != '\0' && place_write_file(place, path, sealed->texts[i]) != 0) {
            return EXIT_FAILED;
        }
    }
    name_staged(place, SEALED_KEYS, path);
    if (hub_keys_load(path, &keys) != OK) {
        return ctl_fail(place->program,
                        "%s does not contain a hub's keys: replace it with the .key.sealed file "
                        "of another backup",
                        sealed->path);
    }
    hub_data_record(&keys, sealed->hub);
    keys_wipe(&keys, sizeof keys);
    return EXIT_SUCCESS;
}

void sealed_choose_lock(const struct hub_place *place, struct sealed *sealed, bool is_same_hub)
{
    char path[PATH_MAX];
    struct recovery_lock here, typed;
    name_part(place, SEALED_LOCK, path);
    (void)recovery_read_lock(path, &here);
    recovery_parse_lock(sealed->texts[SEALED_LOCK], &typed);
    if (is_same_hub) {
        bool is_from_older_release = here.is_whole && here.keys_n == 0 && typed.keys_n > 0;
        sealed->replaces_lock = is_from_older_release || recovery_lock_follows(&typed, &here);
    } else {
        sealed->replaces_lock = !here.is_whole || !recovery_lock_follows(&here, &typed);
    }
    keys_wipe(&here, sizeof here);
    keys_wipe(&typed, sizeof typed);
}

static int move_aside(const struct hub_place *place, const char *from, const char *aside,
                      const char *ending)
{
    char to[PATH_MAX];
    place_name_file(to, aside, ending);
    /* A key file that was named may lie on another disk. */
    if (is_there(from) && rename(from, to) != 0) {
        return ctl_fail(place->program,
                        "%s cannot be set aside: %s; move it away and restore again", from,
                        strerror(errno));
    }
    return EXIT_SUCCESS;
}

int sealed_set_aside(const struct hub_place *place, const char *aside, bool is_all)
{
    char path[PATH_MAX];
    int exit_status = EXIT_SUCCESS;
    for (int i = is_all ? SEALED_PARTS - 1 : SEALED_KEYS; i >= 0 && exit_status == EXIT_SUCCESS;
         i--) {
        name_part(place, i, path);
        exit_status = move_aside(place, path, aside, parts[i].aside);
    }
    return exit_status;
}

static int restore_former(const struct hub_place *place, int part, const char *address,
                          const char *text)
{
    struct arena arena = {0};
    const char *path = name_former(place, part, address, &arena);
    const char *staged = arena_printf(&arena, "%s.restoring", path);
    bool is_missing = is_address(address) && text[0] != '\0' && !is_there(path);
    int exit_status = is_missing ? place_write_file(place, staged, text) : EXIT_SUCCESS;
    if (is_missing && exit_status == EXIT_SUCCESS && file_move(staged, path) != OK) {
        exit_status = ctl_fail(place->program,
                               "%s cannot be put in place: check the disk and restore again", path);
    }
    arena_fini(&arena);
    return exit_status;
}

static int restore_formers(const struct hub_place *place, const struct sealed *sealed)
{
    int exit_status = EXIT_SUCCESS;
    for (size_t at = 0; at < sealed->formers_len && exit_status == EXIT_SUCCESS;) {
        const char *texts[3]; /* the address, the key and the certificate */
        for (size_t i = 0; i < 3; i++) {
            texts[i] = at < sealed->formers_len ? sealed->formers + at : "";
            at += strlen(texts[i]) + 1;
        }
        exit_status = restore_former(place, SEALED_AUTHORITY, texts[0], texts[2]);
        if (exit_status == EXIT_SUCCESS) {
            exit_status = restore_former(place, SEALED_COUNTER_KEY, texts[0], texts[1]);
        }
    }
    return exit_status;
}

static void say_which_code(const struct hub_place *place, const struct sealed *sealed)
{
    char path[PATH_MAX];
    struct arena arena = {0};
    char *lock = NULL;
    size_t len = 0;
    name_part(place, SEALED_LOCK, path);
    if (file_read(&arena, path, PART_MAX, &lock, &len) == OK &&
        str_equal(lock, sealed->texts[SEALED_LOCK])) {
        ctl_say("later backups need the recovery code that you typed; if you had replaced it, "
                "replace it again: yizhanctl recovery --anew\n");
    } else {
        ctl_say("later backups need this machine's recovery code, NOT the one that you typed; if "
                "you do not have it, run: yizhanctl recovery --anew\n");
    }
    arena_wipe(&arena);
    arena_fini(&arena);
}

/* The keys come last: until then no hub starts, and the same command goes on where this stopped. */
int sealed_commit(const struct hub_place *place, const struct sealed *sealed)
{
    char from[PATH_MAX], to[PATH_MAX];
    if (sealed->texts[SEALED_KEYS] == NULL) {
        return EXIT_SUCCESS;
    }
    if (restore_formers(place, sealed) != EXIT_SUCCESS) {
        return EXIT_FAILED;
    }
    bool had_keys = is_there(place->key);
    if (!had_keys) {
        place_name_file(from, place->key, ".tls");
        unlink(from); /* terminals may know a later one */
    }
    for (int i = SEALED_PARTS - 1; i >= 0; i--) {
        name_staged(place, i, from);
        name_part(place, i, to);
        bool is_wanted = !is_there(to) || (i == SEALED_LOCK && sealed->replaces_lock);
        if (sealed->texts[i][0] != '\0' && is_wanted && file_move(from, to) != OK) {
            return ctl_fail(place->program,
                            "%s cannot be put in place: check the disk and restore again", to);
        }
    }
    if (!had_keys) {
        ctl_say("%s is restored from %s; the hub will create a new TLS key, which kiosks accept "
                "automatically\n",
                place->key, sealed->path);
    }
    say_which_code(place, sealed);
    return EXIT_SUCCESS;
}

void sealed_close(const struct hub_place *place, struct sealed *sealed)
{
    char path[PATH_MAX];
    for (int i = 0; i < SEALED_PARTS && place != NULL && sealed->texts[i] != NULL; i++) {
        name_staged(place, i, path);
        unlink(path);
    }
    arena_wipe(&sealed->arena);
    arena_fini(&sealed->arena);
    *sealed = (struct sealed){0};
}
