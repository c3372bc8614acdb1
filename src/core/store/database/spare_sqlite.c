#include "base/scope.h"
#include "core/store/database/spare.h"

#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include <jansson.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "lib/sqlite/db.h"

#define LOG_MODULE "spare"
#include "base/log.h"

constexpr int HASH_DIGITS = 16;
constexpr int FILE_MAX = 1 << 30;
constexpr int MODE = 0600;

/* How much of the database the spare file has copied so far. */
struct progress {
    int64_t newest_n;
    int64_t ops;                  /* the number of lines that hold an op */
    uint64_t identity, addresses; /* the hashes of the lines that were written last */
};

struct spare {
    char path[PATH_MAX];
    pthread_mutex_t mutex; /* protects the file and the fields below */
    struct progress progress;
    bool is_behind; /* the file must be written anew */
    bool has_failed;
};

static void spare_path(const char *db_path, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.*s" SPARE_ENDING, PATH_MAX - 16, db_path);
}

static void hash_line(const char *json, size_t len, char out[HASH_DIGITS + 1])
{
    (void)snprintf(out, HASH_DIGITS + 1, "%016" PRIx64, hash_words(HASH_BEGIN, json, len));
}

/* ---- writing ---- */

static void put_line(const char *json, struct buf *out)
{
    char hash[HASH_DIGITS + 1];
    hash_line(json, strlen(json), hash);
    buf_printf(out, "%s %s\n", hash, json);
}

static void put_identity(struct store *store, struct progress *progress, struct buf *out)
{
    struct query *query = db_query(
        store->db,
        "SELECT json_object('key', (SELECT lower(hex(k.key)) FROM kiosk k JOIN meta m"
        " ON m.key = 'kiosk' AND m.value = k.id), 'identity', json_group_object(key, value)) FROM meta"
        " WHERE key IN('kiosk', 'station', 'number', 'hub_key', 'hub_tls', 'certificate',"
        " 'refused', 'repair_id', 'repair_tickets', 'repair_has_gaps')",
        "");
    while (query_next(query)) {
        uint64_t hash = hash_text(HASH_BEGIN, query_text(query, 0));
        if (hash != progress->identity) {
            progress->identity = hash;
            put_line(query_text(query, 0), out);
        }
    }
}

/* Appends the hub's addresses if they have changed. A kiosk that is recovered from the spare file
 * needs them to reach a hub that has moved since the kiosk was set up. */
static void put_addresses(struct store *store, struct progress *progress, struct buf *out)
{
    struct query *query = db_query(store->db,
                                   "SELECT json_object('addresses', json_group_object(key, value))"
                                   " FROM setting WHERE key IN('address', 'reserve_address')",
                                   "");
    while (query_next(query)) {
        uint64_t hash = hash_text(HASH_BEGIN, query_text(query, 0));
        if (hash != progress->addresses) {
            progress->addresses = hash;
            put_line(query_text(query, 0), out);
        }
    }
}

static void put_ops(struct query *query, struct progress *progress, struct buf *out)
{
    while (query_next(query)) {
        put_line(query_text(query, 1), out);
        progress->newest_n = query_int(query, 0);
        progress->ops++;
    }
}

static void put_all(struct store *store, struct progress *progress, struct buf *out)
{
    put_identity(store, progress, out);
    put_addresses(store, progress, out);
    /* Only ops up to this row number are written to the spare file. Another connection may commit
     * more meanwhile, and appends those itself once it has the mutex. */
    int64_t newest_n = db_int(store->db, 0, "SELECT max(n) FROM op", "");
    put_ops(db_query(store->db, SPARE_OPS_SQL " WHERE o.acked = 0 AND o.n <= ?1 ORDER BY o.n", "i",
                     newest_n),
            progress, out);
    struct query *query =
        db_query(store->db, "SELECT json_object('n', n, 'id', lower(hex(id))) FROM op WHERE n = ?1",
                 "i", newest_n);
    while (query_next(query)) {
        put_line(query_text(query, 0), out);
    }
    progress->newest_n = newest_n;
}

static bool file_equals(const char *path, const struct buf *lines)
{
    SCOPED_ARENA arena = {};
    char *text = nullptr;
    size_t len = 0;
    return file_read(&arena, path, lines->len, &text, &len) == OK && len == lines->len &&
           memcmp(text, lines->data, len) == 0;
}

static void rewrite(struct store *store, struct spare *spare)
{
    SCOPED_BUF lines = {};
    struct progress progress = {};
    int64_t failures = store_failures(store);
    put_all(store, &progress, &lines);
    /* The spare file is left alone if reading the database failed, because the file may then be the
     * only copy of the unsent ops. */
    if (store_failures(store) == failures && lines.len > 0) {
        enum status status = file_equals(spare->path, &lines)
                                 ? OK
                                 : file_replace(spare->path, lines.data, lines.len, MODE);
        if (status != OK && !spare->has_failed) {
            LOG_ERR("%s cannot be written: %s; unsent changes have no second copy until it can",
                    spare->path, status_text(status));
        }
        spare->progress = progress;
        spare->has_failed = spare->is_behind = status != OK;
    }
}

/* Appends lines to the spare file and syncs it. The file is opened each time, so that its deletion
 * is noticed. */
static bool append_lines(const char *path, const struct buf *lines)
{
    int fd = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    bool is_written =
        write(fd, lines->data, lines->len) == (ssize_t)lines->len && fdatasync(fd) == 0;
    close(fd);
    return is_written;
}

void spare_follow(struct store *store)
{
    struct spare *spare = store->spare;
    SCOPED_BUF lines = {};
    if (spare == nullptr) {
        return;
    }
    pthread_mutex_lock(&spare->mutex);
    spare->is_behind = spare->is_behind || store->is_spare_stale;
    store->is_spare_stale = false;
    if (!spare->is_behind) {
        put_identity(store, &spare->progress, &lines);
        put_addresses(store, &spare->progress, &lines);
        put_ops(db_query(store->db, SPARE_OPS_SQL " WHERE o.n > ?1 ORDER BY o.n", "i",
                         spare->progress.newest_n),
                &spare->progress, &lines);
        spare->is_behind = lines.len > 0 && !append_lines(spare->path, &lines);
    }
    if (spare->is_behind) {
        rewrite(store, spare);
    }
    pthread_mutex_unlock(&spare->mutex);
    db_clear(store->db);
}

void spare_trim(struct store *store)
{
    struct spare *spare = store->spare;
    if (spare == nullptr) {
        return;
    }
    pthread_mutex_lock(&spare->mutex);
    int64_t ops = spare->progress.ops;
    if (ops > 0 && db_int(store->db, ops, "SELECT count(*) FROM op WHERE acked = 0 AND n <= ?1",
                          "i", spare->progress.newest_n) != ops) {
        rewrite(store, spare);
    }
    pthread_mutex_unlock(&spare->mutex);
    db_clear(store->db);
}

void spare_note_erasure(struct store *store)
{
    store->is_spare_stale = true;
}

struct spare *spare_open(struct store *store)
{
    struct spare *spare = xalloc(sizeof *spare);
    spare_path(store->path, spare->path);
    pthread_mutex_init(&spare->mutex, nullptr);
    spare->is_behind = true;
    spare_attach(spare, store);
    spare_follow(store);
    return spare;
}

void spare_attach(struct spare *spare, struct store *store)
{
    store->spare = spare;
}

void spare_close(struct spare *spare)
{
    if (spare != nullptr) {
        pthread_mutex_destroy(&spare->mutex);
        free(spare);
    }
}

/* ---- reading ---- */

static json_t *parse_line(const char *line, size_t len)
{
    char hash[HASH_DIGITS + 1];
    if (len <= HASH_DIGITS + 1) {
        return nullptr;
    }
    const char *json = line + HASH_DIGITS + 1;
    len -= HASH_DIGITS + 1;
    hash_line(json, len, hash);
    return memcmp(hash, line, HASH_DIGITS) == 0 ? json_loadb(json, len, 0, nullptr) : nullptr;
}

static void take_object(const json_t *line, const char *name, json_t **out)
{
    json_t *object = json_object_get(line, name);
    if (object != nullptr) {
        json_decref(*out);
        *out = json_incref(object);
    }
}

static void take_line(json_t *line, struct spare_contents *out)
{
    take_object(line, "identity", &out->identity);
    take_object(line, "addresses", &out->addresses);
    if (hex_decode(row_text(line, "id"), out->newest.bytes, sizeof out->newest.bytes)) {
        out->newest_n = row_int(line, "n");
    }
    if (json_object_get(line, "body") != nullptr) {
        json_array_append(out->ops, line);
    }
}

void spare_read(const char *db_path, const unsigned char key[HASH_SIZE], struct spare_contents *out)
{
    char path[PATH_MAX], own_key[2 * HASH_SIZE + 1];
    SCOPED_ARENA arena = {};
    char *text = nullptr;
    size_t len = 0;
    bool is_foreign = false;
    spare_path(db_path, path);
    hex_encode(key, HASH_SIZE, own_key);
    *out = (struct spare_contents){.ops = json_array()};
    out->is_whole = file_read(&arena, path, FILE_MAX, &text, &len) == OK && len > 0;
    for (size_t at = 0; text != nullptr && at < len;) {
        const char *end = memchr(text + at, '\n', len - at);
        size_t line_len = end != nullptr ? (size_t)(end - text) - at : len - at;
        json_auto_t *line = parse_line(text + at, line_len);
        if (line == nullptr) {
            out->is_whole = false;
        } else if (json_is_string(json_object_get(line, "key")) &&
                   !str_equal(row_text(line, "key"), own_key)) {
            is_foreign = true;
        } else {
            take_line(line, out);
        }
        at += line_len + 1;
    }
    if (is_foreign) {
        spare_contents_fini(out);
        out->ops = json_array();
    }
}

void spare_add_database(const char *path, struct spare_contents *contents)
{
    char why[256];
    struct db *db = nullptr;
    struct db_options options = {.path = path, .is_read_only = true, .synchronous = 2};
    if (db_open(&options, &db, why, sizeof why) != OK) {
        LOG_WARN("%s", why);
        return;
    }
    struct query *query = db_query(db, SPARE_OPS_SQL " ORDER BY o.n", "");
    while (query_next(query)) {
        json_auto_t *line = json_loads(query_text(query, 1), 0, nullptr);
        if (query_int(query, 0) > contents->newest_n) {
            take_line(line, contents);
        } else {
            json_array_append(contents->ops, line);
        }
    }
    db_close(db);
}

void spare_contents_fini(struct spare_contents *contents)
{
    json_decref(contents->identity);
    json_decref(contents->addresses);
    json_decref(contents->ops);
    *contents = (struct spare_contents){};
}
