/* The statements on store->db in this file run on PostgreSQL too. */
#include "core/store/journal/journal_part.h"

#include <stdio.h>
#include <unistd.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "lib/sqlite/db.h"

/* ---- positions in the history ---- */

enum status journal_mark_now(struct store *store, instant now, struct journal_mark *out)
{
    *out = (struct journal_mark){.op = "-", .at = now};
    db_clear(store->db);
    struct query *query =
        db_query(store->db, "SELECT id FROM op WHERE n = (SELECT max(n) FROM op)", "");
    if (query_next(query)) {
        size_t len = 0;
        const unsigned char *id = query_blob(query, 0, &len);
        hex_encode(id, len < OP_ID_SIZE ? len : OP_ID_SIZE, out->op);
        query_end(query);
    }
    return db_status(store->db);
}

/* Returns the row number of the op with the hexadecimal id `op`. Returns 0 for "-", which stands
 * for the time before the first op, and -1 if `db` does not have that op. */
static int64_t find_mark(struct db *db, const char *op)
{
    unsigned char id[OP_ID_SIZE];
    if (!hex_decode(op, id, sizeof id)) {
        return str_equal(op, "-") ? 0 : -1;
    }
    return db_int(db, -1, "SELECT n FROM op WHERE id = ?1", "b", id, sizeof id);
}

/* ---- writing ---- */

/* Reads a query's row into `out`. `types` has a letter for each column, as in db_run. */
static void take_row(struct query *query, const char *types, struct db_value *out)
{
    for (int i = 0; types[i] != '\0'; i++) {
        out[i] = (struct db_value){.type = types[i], .is_null = query_is_null(query, i)};
        if (out[i].is_null) {
            continue;
        }
        if (types[i] == 'i') {
            out[i].number = query_int(query, i);
        } else {
            out[i].bytes = types[i] == 's' ? (const void *)query_text(query, i)
                                           : query_blob(query, i, &out[i].len);
            out[i].bytes = out[i].bytes != nullptr ? out[i].bytes : "";
        }
    }
}

/* Marks the ops whose envelope has arrived only in part, so that a restored hub asks their kiosk
 * for it again. */
static void mark_arriving(struct store *store, struct db *part)
{
    struct query *query = db_query(
        store->db, "SELECT key, CAST(body AS INTEGER) FROM stage WHERE tbl = 'envelope'", "");
    while (query_next(query)) {
        db_run(part, "UPDATE op SET later_len = ?2 WHERE kiosk || '/' || lower(hex(id)) = ?1", "si",
               query_text(query, 0), query_int(query, 1));
    }
}

static void copy_ops(struct store *store, int64_t after, int64_t last, struct db *part)
{
    static const char types[] = "bisiisiiissbbsbbis";
    struct db_value values[sizeof types];
    struct query *query =
        db_scan(store->db,
                "SELECT o.id, o.arrived_at, o.kiosk, o.incarnation, o.seq, o.kind, o.wall,"
                " o.offset_s, o.revision, o.code, o.data, o.chain, o.envelope_hash, e.key_id,"
                " e.box, e.contact, e.erase_days, o.body FROM op o"
                " LEFT JOIN envelope e ON e.op = o.n WHERE o.n > ?1 AND o.n <= ?2 ORDER BY o.n",
                "ii", after, last);
    while (query_next(query)) {
        take_row(query, types, values);
        db_run_values(part,
                      "INSERT INTO op(id, arrived_at, kiosk, incarnation, seq, kind, wall,"
                      " offset_s, revision, code, data, chain, envelope_hash, key_id, box, contact,"
                      " erase_days, body) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12,"
                      " ?13, ?14, ?15, ?16, ?17, ?18)",
                      values, sizeof types - 1);
    }
}

/* Copies the pictures uploaded since `since` into the journal part. It begins a minute earlier,
 * because a picture's time is taken a little before its commit. */
static void copy_uploads(struct store *store, instant since, struct db *part)
{
    static const char types[] = "siiib";
    struct db_value values[sizeof types];
    struct query *query = db_scan(
        store->db, "SELECT hash, width, height, at, bytes FROM uploaded_picture WHERE at >= ?1",
        "i", since - MINUTE_S);
    while (query_next(query)) {
        take_row(query, types, values);
        db_run_values(part, "INSERT INTO uploaded_picture VALUES(?1, ?2, ?3, ?4, ?5)", values,
                      sizeof types - 1);
    }
}

static enum status fill(struct store *store, const struct journal_mark *from,
                        const struct journal_mark *to, struct db *part)
{
    char hub[META_VALUE_MAX] = "";
    int64_t after = find_mark(store->db, from->op), last = find_mark(store->db, to->op);
    if (after < 0 || last < 0) {
        return db_status(store->db) != OK ? db_status(store->db) : ERR_NOT_FOUND;
    }
    int64_t failures = db_failures(store->db);
    (void)store_meta_get(store, "hub_key", hub, sizeof hub);
    db_script(part, "BEGIN");
    db_run(part,
           "INSERT INTO meta VALUES('hub_key', ?1), ('after', ?2), ('made_at', CAST(?3 AS TEXT))",
           "ssi", hub, from->op, to->at);
    copy_ops(store, after, last, part);
    enum status status = db_status(store->db);
    mark_arriving(store, part);
    copy_uploads(store, from->at, part);
    db_script(part, "COMMIT");
    /* The write-ahead log is merged into the file, because only the file is sent. */
    db_script(part, "PRAGMA journal_mode = DELETE");
    if (status != OK) {
        return status;
    }
    return db_failures(store->db) != failures ? ERR_IO : db_status(part);
}

enum status journal_part_seal(struct store *store, const struct backup_sealer *sealer,
                              const struct journal_mark *from, const struct journal_mark *to,
                              const char *scratch, int fd, int64_t *at)
{
    char why[256];
    struct db *part = nullptr;
    struct backup_head head = {BACKUP_JOURNAL, .made_at = to->at};
    /* Only the old scratch file is deleted. Its write-ahead log may stay, because SQLite drops the
     * log of an empty database by itself. */
    unlink(scratch);
    enum status status = journal_open(scratch, &part, why, sizeof why);
    if (status == OK) {
        status = fill(store, from, to, part);
        db_close(part);
    }
    status = status == OK ? backup_seal(sealer, scratch, fd, *at, &head) : status;
    unlink(scratch);
    *at += status == OK ? head.size : 0;
    return status;
}

/* ---- joining ---- */

struct part_head {
    struct journal_mark after;
    instant made_at;
};

/* Reads a journal part's header. Returns false if the part is damaged, or is not this hub's. */
static bool read_head(const char *path, const char *hub, struct part_head *out)
{
    char why[256];
    struct db *part = nullptr;
    struct db_options options = {.path = path, .is_read_only = true, .synchronous = 2};
    if (path[0] == '\0' || db_open(&options, &part, why, sizeof why) != OK) {
        return false;
    }
    bool is_usable = false;
    if (!journal_shows_damage(part)) {
        struct query *query =
            db_query(part,
                     "SELECT a.value, CAST(m.value AS INTEGER) FROM meta a, meta m, meta h"
                     " WHERE a.key = 'after' AND m.key = 'made_at' AND h.key = 'hub_key'"
                     " AND h.value = ?1",
                     "s", hub);
        is_usable = query_next(query);
        if (is_usable) {
            str_copy(out->after.op, sizeof out->after.op, query_text(query, 0));
            out->made_at = query_int(query, 1);
            query_end(query);
        }
    }
    db_close(part);
    return is_usable;
}

static void append(struct db *joined, const char *path)
{
    db_run(joined, "ATTACH ?1 AS part", "s", path);
    db_script(joined,
              "INSERT OR IGNORE INTO main.op SELECT NULL, id, arrived_at, kiosk, incarnation, seq,"
              " kind, wall, offset_s, revision, code, data, chain, envelope_hash, key_id, box,"
              " contact, erase_days, later_len, body FROM part.op ORDER BY n;"
              "INSERT OR IGNORE INTO main.uploaded_picture SELECT * FROM part.uploaded_picture;"
              "DETACH part");
}

enum status journal_join_parts(struct store *store, char *const *parts, size_t n, const char *path,
                               struct journal_joined *out, char *why, size_t why_size)
{
    char hub[META_VALUE_MAX] = "";
    struct db *joined = nullptr;
    *out = (struct journal_joined){};
    enum status status = journal_open(path, &joined, why, why_size);
    if (status != OK) {
        return status;
    }
    /* Syncing to disk is not needed, because a restore that fails begins again. */
    db_script(joined, "PRAGMA synchronous = OFF");
    (void)store_meta_get(store, "hub_key", hub, sizeof hub);
    for (size_t i = 0; i < n && db_status(joined) == OK; i++) {
        struct part_head head = {};
        if (!read_head(parts[i], hub, &head)) {
            out->unusable++;
            continue;
        }
        out->has_gap = out->has_gap || (find_mark(joined, head.after.op) < 0 &&
                                        find_mark(store->db, head.after.op) < 0);
        out->whole_until = out->has_gap ? out->whole_until : head.made_at;
        out->used++;
        append(joined, parts[i]);
    }
    status = db_status(joined);
    db_close(joined);
    if (status != OK) {
        snprintf(why, why_size, "%s cannot be written: %s", path, status_text(status));
    }
    return status;
}
