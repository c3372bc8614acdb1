#include "core/store/repair/repair.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/scope.h"
#include "core/store/internal.h"
#include "core/store/repair/examine.h"
#include "core/store/repair/repair_report.h"
#include "core/store/repair/rescue.h"
#include "core/store/repair/verify.h"
#include "core/store/vault_private.h"
#include "lib/sqlite/db.h"
#include "lib/sqlite/inspect.h"

#define LOG_MODULE "repair"
#include "base/log.h"

#define BUILDING ".building"
#define REPAIRED ".repaired"
#define UNDONE ".undone"

constexpr int FILE_MAX = 1 << 30;

struct name {
    char text[PATH_MAX];
};

static struct name name_of(const char *path, const char *ending)
{
    struct name name;
    (void)snprintf(name.text, sizeof name.text, "%.*s%s", PATH_MAX - 32, path, ending);
    return name;
}

/* Returns the size of the file `path` + `ending`, or -1 if it does not exist. */
static off_t size_of(const char *path, const char *ending)
{
    struct stat info;
    return stat(name_of(path, ending).text, &info) == 0 ? info.st_size : -1;
}

static void remove_database(const char *path)
{
    static const char *const endings[] = {"-wal", "-shm", "-journal", ""};
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        unlink(name_of(path, endings[i]).text);
    }
}

/* ---- finding damage ---- */

static bool has_newest_op(struct store *store, const struct spare_contents *spare)
{
    return spare->newest_n == 0 || db_int(store->db, 0, "SELECT 1 FROM op WHERE id = ?1", "b",
                                          spare->newest.bytes, sizeof spare->newest.bytes) != 0;
}

static enum status check_store(struct store *store, const struct spare_contents *spare,
                               bool had_log, char *why, size_t why_size)
{
    char reason[DAMAGE_REASON_SIZE] = "";
    enum status status = OK;
    if (db_has_checksums(store->db)) {
        status = inspect_pages(store->db, why, why_size);
        /* A database that had a write-ahead log is verified in full. SQLite silently drops a log
         * from its first damaged frame on, and if some of those frames were checkpointed, pages of
         * two different states remain, each with a valid checksum. */
        if (status == OK && had_log) {
            status = store_verify(store, why, why_size);
        }
    } else {
        status = examine_store(store, reason);
        (void)snprintf(why, why_size, "%s", reason);
    }
    if (status == OK && !has_newest_op(store, spare)) {
        (void)snprintf(why, why_size, "it has lost its latest changes");
        status = ERR_PARSE;
    }
    return status;
}

/* Opens the store and checks it for damage. ERR_PARSE and ERR_DB mean that the database must be
 * repaired. */
static enum status open_checked(const struct store_options *options,
                                const struct spare_contents *spare, struct store **out, char *why,
                                size_t why_size)
{
    char reason[DAMAGE_REASON_SIZE];
    struct store *store = nullptr;
    struct store_options unchanged = *options;
    bool had_log = size_of(options->path, "-wal") > 0;
    bool was_used = spare->newest_n != 0 || row_text(spare->identity, "kiosk")[0] != '\0';
    if (size_of(options->path, "") <= 0 && was_used) {
        (void)snprintf(why, why_size, "it is missing or empty");
        return ERR_PARSE;
    }
    if (damage_read(options->path, reason)) {
        (void)snprintf(why, why_size, "%s", reason);
        return ERR_PARSE;
    }
    unchanged.older = STORE_OLDER_STAYS;
    enum status status = store_open(&unchanged, &store, why, why_size);
    if (status == OK) {
        status = check_store(store, spare, had_log, why, why_size);
    }
    if (status == OK) {
        status = store_make_ready(store, options, why, why_size);
    }
    if (status != OK) {
        store_close(store);
        return status;
    }
    *out = store;
    return OK;
}

/* ---- setting the old database aside ---- */

static enum status move_database(const char *from, const char *to)
{
    static const char *const endings[] = {"-wal", ""};
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        if (size_of(from, endings[i]) >= 0 &&
            rename(name_of(from, endings[i]).text, name_of(to, endings[i]).text) != 0) {
            return ERR_IO;
        }
    }
    remove_database(from);
    return file_sync_folder(to);
}

static bool overwrite_key(int fd, const char *bytes, size_t len, const char *key)
{
    static const char zeros[HASH_SIZE];
    bool is_done = true;
    for (const char *at = bytes; (at = memchr(at, key[0], len - (size_t)(at - bytes))); at++) {
        if ((size_t)(at - bytes) + HASH_SIZE <= len && memcmp(at, key, HASH_SIZE) == 0) {
            is_done = pwrite(fd, zeros, HASH_SIZE, at - bytes) == HASH_SIZE && is_done;
        }
    }
    return is_done;
}

/* Erases the contact keys (hashes of phone numbers) from the damaged database file, or deletes the
 * file if that fails. A kiosk may keep a contact key only until the hub has it, and nothing else
 * would erase it from a file that is set aside. */
static void erase_contact_keys(struct db *repaired, const char *path)
{
    SCOPED_ARENA arena = {};
    char *bytes = nullptr;
    size_t len = 0;
    int fd = open(path, O_WRONLY | O_CLOEXEC);
    bool is_done = fd >= 0 && file_read(&arena, path, FILE_MAX, &bytes, &len) == OK;
    struct query *query =
        db_query(repaired, "SELECT DISTINCT contact FROM envelope WHERE contact IS NOT NULL", "");
    while (is_done && query_next(query)) {
        size_t key_len = 0;
        const char *key = query_blob(query, 0, &key_len);
        is_done = key_len == HASH_SIZE && overwrite_key(fd, bytes, len, key);
    }
    query_end(query);
    if (!is_done || db_status(repaired) != OK || fsync(fd) != 0) {
        unlink(path);
    }
    if (fd >= 0) {
        close(fd);
    }
}

static void clean_set_aside(const struct store_options *options, const char *repaired_path)
{
    static const char *const endings[] = {STORE_DAMAGED_NEWER, STORE_DAMAGED_NEWER "-wal"};
    char why[256];
    struct db *repaired = nullptr;
    struct db_options db_options = {.path = repaired_path, .synchronous = 2};
    bool is_open = db_open(&db_options, &repaired, why, sizeof why) == OK;
    for (size_t i = 0; is_open && i < sizeof endings / sizeof endings[0]; i++) {
        struct name aside = name_of(options->path, endings[i]);
        erase_contact_keys(repaired, aside.text);
        if (size_of(aside.text, "") >= 0) {
            copy_date(aside.text, options->env->wall(options->env->ctx));
        }
    }
    db_close(repaired);
}

/* Sets the damaged database aside and moves the repaired one into its place (steps 3 and 4 in
 * repair.h). It can be repeated after an interruption at any point. */
static enum status put_in_place(const struct store_options *options)
{
    const char *path = options->path;
    struct name newer = name_of(path, STORE_DAMAGED_NEWER);
    struct name older = name_of(path, STORE_DAMAGED_OLDER);
    struct name repaired = name_of(path, REPAIRED);
    enum status status = OK;
    if (size_of(path, "") >= 0 && size_of(newer.text, "") >= 0) {
        remove_database(older.text);
        status = move_database(newer.text, older.text);
    }
    if (status == OK) {
        status = move_database(path, newer.text);
    }
    if (status != OK) {
        return status;
    }
    clean_set_aside(options, repaired.text);
    damage_forget(path);
    return file_move(repaired.text, path);
}

/* ---- building a new database ---- */

static enum status repair(const struct store_options *options, const struct spare_contents *spare,
                          const unsigned char key[HASH_SIZE])
{
    char why[256];
    struct name building = name_of(options->path, BUILDING);
    struct store *fresh = nullptr;
    struct store_options fresh_options = *options;
    fresh_options.path = building.text;
    fresh_options.notes_damage = false;
    remove_database(building.text);
    enum status status = store_open(&fresh_options, &fresh, why, sizeof why);
    if (status == OK) {
        status = rescue_store(fresh, options->path, spare, key);
    }
    store_close(fresh);
    /* Closing the database merges its write-ahead log into the file, so a remaining log means that
     * the disk is full. */
    if (status == OK && size_of(building.text, "-wal") >= 0) {
        status = ERR_FULL;
    }
    if (status == OK) {
        status = file_move(building.text, name_of(options->path, REPAIRED).text);
    }
    remove_database(building.text);
    return status == OK ? put_in_place(options) : status;
}

/* Replaces the database by a copy with page checksums, and closes the store. If there is no room
 * for the copy, the next start tries again. */
static void add_checksums(struct store *store, const char *path)
{
    struct name building = name_of(path, BUILDING);
    remove_database(building.text);
    (void)vault_unhide_tables(store);
    enum status status = db_copy_with_checksums(store->db, building.text);
    store_close(store);
    if (status == OK) {
        status = size_of(path, "-wal") >= 0 ? ERR_BUSY : file_sync_folder(path);
    }
    if (status == OK) {
        status = file_move(building.text, path);
    }
    if (status != OK) {
        LOG_WARN("%s stays without page checksums for now: %s", path, status_text(status));
    }
    remove_database(building.text);
}

static enum status open_or_repair(const struct store_options *options,
                                  const struct spare_contents *spare,
                                  const unsigned char key[HASH_SIZE], struct store **out, char *why,
                                  size_t why_size)
{
    enum status status = size_of(options->path, REPAIRED) >= 0 ? put_in_place(options) : OK;
    if (status == OK) {
        status = open_checked(options, spare, out, why, why_size);
        if (status != ERR_PARSE && status != ERR_DB) {
            return status;
        }
        if (size_of(options->path, UNDONE) >= 0) {
            LOG_INFO("%s is rebuilt after the rollback (%s)", options->path, why);
        } else {
            LOG_ERR("%s is damaged (%s); it is set aside and rebuilt", options->path, why);
        }
        status = repair(options, spare, key);
    }
    if (status != OK) {
        (void)snprintf(why, why_size,
                       "%s is damaged and cannot be rebuilt: %s; make room on its disk or replace "
                       "the disk, and keep every file in its folder",
                       options->path, status_text(status));
        return status;
    }
    return store_open(options, out, why, why_size);
}

enum status repair_open_store(const struct store_options *options,
                              const unsigned char key[HASH_SIZE], struct store **out,
                              struct spare **spare_out, char *why, size_t why_size)
{
    struct spare_contents spare;
    struct store *store = nullptr;
    struct store_options checked = *options;
    checked.has_checksums = checked.notes_damage = true;
    spare_read(options->path, key, &spare);
    struct name undone = name_of(options->path, UNDONE);
    bool is_rolled_back = size_of(undone.text, "") >= 0;
    if (is_rolled_back) {
        LOG_INFO("an update was rolled back; the changes since then are taken from %s",
                 undone.text);
        spare_add_database(undone.text, &spare);
    }
    enum status status = open_or_repair(&checked, &spare, key, &store, why, why_size);
    spare_contents_fini(&spare);
    if (status == OK && !db_has_checksums(store->db)) {
        add_checksums(store, options->path);
        status = store_open(&checked, &store, why, why_size);
    }
    if (status == OK && is_rolled_back) {
        rescue_drafts(store, undone.text);
        repair_report_drop_if_harmless(store);
        remove_database(undone.text);
    }
    if (status == OK) {
        vault_take_over(store);
        *spare_out = spare_open(store);
        *out = store;
    }
    return status;
}
