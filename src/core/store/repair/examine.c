#include "core/store/repair/examine.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/str.h"
#include "core/store/database/schema.h"
#include "core/store/disk/location.h"
#include "core/store/envelopes/stored_envelope.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "core/store/vault.h"
#include "lib/db/columns.h"
#include "lib/sqlite/inspect.h"

constexpr int QUICK_BYTES = 64 << 20;
constexpr int FORMAT_WITH_NEW_HASHES = 45;

static void copy_bytes(struct query *query, int column, unsigned char *out, size_t size)
{
    size_t len = 0;
    const void *bytes = query_blob(query, column, &len);
    if (len == size) {
        memcpy(out, bytes, len);
    }
}

static bool is_structure_whole(struct store *store, char *reason)
{
    bool is_whole = true;
    struct query *query = db_query(store->db, "PRAGMA integrity_check(1)", "");
    if (query_next(query) && !str_equal(query_text(query, 0), "ok")) {
        const char *last_line = strrchr(query_text(query, 0), '\n');
        (void)snprintf(reason, DAMAGE_REASON_SIZE, "%s",
                       last_line != nullptr ? last_line + 1 : query_text(query, 0));
        is_whole = false;
    }
    query_end(query);
    return is_whole;
}

static bool is_json_whole(struct store *store, char *reason)
{
    (void)snprintf(reason, DAMAGE_REASON_SIZE, "a row holds invalid JSON");
    return db_int(store->db, 0,
                  "SELECT EXISTS(SELECT 1 FROM content WHERE NOT json_valid(body))"
                  " OR EXISTS(SELECT 1 FROM feed WHERE deleted = 0 AND NOT json_valid(body))"
                  " OR EXISTS(SELECT 1 FROM op WHERE NOT json_valid(data)"
                  "  OR (code <> 'parked' AND NOT json_valid(body)))",
                  "") == 0;
}

#define LINK_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(LINK_COLUMN_N, "o.n")                                                                    \
    NEXT(LINK_COLUMN_ID, "o.id")                                                                   \
    NEXT(LINK_COLUMN_KIOSK, "o.kiosk")                                                             \
    NEXT(LINK_COLUMN_INCARNATION, "o.incarnation")                                                 \
    NEXT(LINK_COLUMN_SEQ, "o.seq")                                                                 \
    NEXT(LINK_COLUMN_KIND, "o.kind")                                                               \
    NEXT(LINK_COLUMN_WALL, "o.wall")                                                               \
    NEXT(LINK_COLUMN_OFFSET_S, "o.offset_s")                                                       \
    NEXT(LINK_COLUMN_REVISION, "o.revision")                                                       \
    NEXT(LINK_COLUMN_BODY, "o.body")                                                               \
    NEXT(LINK_COLUMN_ENVELOPE_HASH, "o.envelope_hash")                                             \
    NEXT(LINK_COLUMN_CHAIN, "o.chain")                                                             \
    NEXT(LINK_COLUMN_PREVIOUS_CHAIN, "p.chain")
enum { COLUMNS_NUMBERED(LINK_COLUMNS) };
#define SELECT_LINK_COLUMNS "SELECT " COLUMNS_SQL(LINK_COLUMNS)

/* Checks that each kiosk's ops form an unbroken hash chain. The hub's own ops have no chain, and a
 * parked op may have broken it on arrival, so both are skipped. */
static bool are_chains_whole(struct store *store, char *reason)
{
    bool is_whole = true;
    struct query *query =
        db_scan(store->db,
                SELECT_LINK_COLUMNS " FROM op o JOIN op p ON p.kiosk = o.kiosk"
                                    " AND p.incarnation = o.incarnation AND p.seq = o.seq - 1"
                                    " WHERE o.kiosk <> 'hub' AND o.code <> 'parked'",
                "");
    while (is_whole && query_next(query)) {
        unsigned char previous[HASH_SIZE] = {}, expected[HASH_SIZE];
        struct op op = {.incarnation = query_int(query, LINK_COLUMN_INCARNATION),
                        .seq = query_int(query, LINK_COLUMN_SEQ),
                        .wall = query_int(query, LINK_COLUMN_WALL),
                        .has_offset = !query_is_null(query, LINK_COLUMN_OFFSET_S),
                        .offset_s = query_int(query, LINK_COLUMN_OFFSET_S),
                        .revision = query_int(query, LINK_COLUMN_REVISION),
                        .body = query_text(query, LINK_COLUMN_BODY),
                        .has_envelope = !query_is_null(query, LINK_COLUMN_ENVELOPE_HASH)};
        copy_bytes(query, LINK_COLUMN_ID, op.id.bytes, sizeof op.id.bytes);
        (void)str_copy(op.kiosk, sizeof op.kiosk, query_text(query, LINK_COLUMN_KIOSK));
        (void)str_copy(op.kind, sizeof op.kind, query_text(query, LINK_COLUMN_KIND));
        copy_bytes(query, LINK_COLUMN_ENVELOPE_HASH, op.envelope_hash, sizeof op.envelope_hash);
        copy_bytes(query, LINK_COLUMN_CHAIN, op.chain, sizeof op.chain);
        copy_bytes(query, LINK_COLUMN_PREVIOUS_CHAIN, previous, sizeof previous);
        op_chain(store->env, previous, &op, expected);
        /* A mismatch is ignored for kinds of op whose body a kiosk encrypts, because their hash may
         * cover the body either in clear or encrypted. */
        if (memcmp(expected, op.chain, sizeof expected) != 0 && !vault_has_kind(store, op.kind)) {
            (void)snprintf(reason, DAMAGE_REASON_SIZE, "op %lld does not match its hash",
                           (long long)query_int(query, LINK_COLUMN_N));
            is_whole = false;
        }
    }
    query_end(query);
    return is_whole;
}

/* Returns whether staff have corrected the contact details of this op's slip, in which case the hub
 * has rewritten its envelope. The second query runs only if the database has any correcting op,
 * because an older database may lack the tables that it reads. */
static bool was_corrected(struct store *store, int64_t op)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM op WHERE kind IN('contact', 'rename', 'add_words') LIMIT 1",
                  "") != 0 &&
           db_int(store->db, 0,
                  "SELECT 1 FROM op o JOIN ticket t ON t.number = o.ticket"
                  " JOIN ticket s ON s.number = t.lead OR (s.lead = t.lead AND s.lead <> s.number)"
                  " JOIN typed_text x ON x.record = s.op JOIN op c ON c.n = x.op"
                  " WHERE o.n = ?1 AND (c.kind IN('contact', 'rename')"
                  " OR (c.body ->> 'corrects') IS NOT NULL) LIMIT 1",
                  "i", op) != 0;
}

static bool matches_new_hash(struct store *store, int64_t op, const unsigned char hash[HASH_SIZE])
{
    return schema_version_of(store->db) >= FORMAT_WITH_NEW_HASHES &&
           db_int(store->db, 0, "SELECT 1 FROM envelope WHERE op = ?1 AND hash = ?2", "ib", op,
                  hash, (size_t)HASH_SIZE) != 0;
}

/* Checks each envelope (encrypted personal data) against its hash. One that may differ for a good
 * reason is skipped: a kiosk erases an envelope's contact key (the hash of a phone number), the hub
 * may replace the contact keys that it made, and a large ciphertext may have arrived only in
 * part. */
static bool are_envelopes_whole(struct store *store, char *reason)
{
    bool is_whole = true;
    struct query *query =
        db_scan(store->db,
                "SELECT e.key_id, e.box, e.contact, e.erase_days, o.n, o.envelope_hash"
                " FROM envelope e JOIN op o ON o.n = e.op WHERE o.code <> 'parked'"
                " AND length(e.box) > 0 AND CASE o.kiosk WHEN 'hub' THEN e.contact IS NULL"
                " ELSE e.contact IS NOT NULL AND length(e.box) < ?1 END",
                "i", (int64_t)OUTBOX_BOX_MAX);
    while (is_whole && query_next(query)) {
        unsigned char stored[HASH_SIZE] = {}, expected[HASH_SIZE];
        int64_t op = query_int(query, 4);
        copy_bytes(query, 5, stored, sizeof stored);
        stored_envelope_hash(store, query, expected);
        if (memcmp(expected, stored, sizeof expected) != 0 &&
            !matches_new_hash(store, op, expected) && !was_corrected(store, op)) {
            (void)snprintf(reason, DAMAGE_REASON_SIZE,
                           "the envelope of op %lld does not match its hash", (long long)op);
            is_whole = false;
        }
    }
    query_end(query);
    return is_whole;
}

enum status examine_store(struct store *store, char reason[DAMAGE_REASON_SIZE])
{
    static bool (*const checks[])(struct store *, char *) = {is_structure_whole, is_json_whole,
                                                             are_chains_whole, are_envelopes_whole};
    db_clear(store->db);
    /* A database of schema version 0 has no tables yet, so only the first check, of its structure,
     * is run. */
    size_t n = schema_version_of(store->db) > 0 ? sizeof checks / sizeof checks[0] : 1;
    enum status status = OK;
    /* PostgreSQL skips the first check, because the server looks after its own files and the
     * encoding of its texts. */
    bool is_file = !location_is_postgres(store->path);
    if (!is_file) {
        store_hold(store);
    }
    for (size_t i = is_file ? 0 : 1; i < n && status == OK; i++) {
        status = checks[i](store, reason) ? db_status(store->db) : ERR_PARSE;
    }
    if (status == OK && is_file) {
        status = inspect_texts(store->db, reason, DAMAGE_REASON_SIZE);
    }
    if (db_status(store->db) != OK) {
        (void)snprintf(reason, DAMAGE_REASON_SIZE, "a table cannot be read");
    }
    if (!is_file) {
        store_let_go(store);
    }
    db_clear(store->db);
    return status;
}

enum status examine_and_note(struct store *store, char reason[DAMAGE_REASON_SIZE])
{
    enum status status = examine_store(store, reason);
    if (status == ERR_PARSE) {
        damage_note(store->path, reason);
    } else if (status == OK) {
        damage_forget(store->path);
    }
    return status;
}

bool examine_is_quick(const char *db_path)
{
    struct stat info;
    return !location_is_postgres(db_path) &&
           (stat(db_path, &info) != 0 || info.st_size <= QUICK_BYTES);
}
