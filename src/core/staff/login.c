#include "core/staff/login.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/audit.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"
#include "lib/sqlite/db.h"

#define LOGIN_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(LOGIN_COLUMN_ID, "id")                                                                   \
    NEXT(LOGIN_COLUMN_MEMBER, "member")                                                            \
    NEXT(LOGIN_COLUMN_BOX, "box")                                                                  \
    NEXT(LOGIN_COLUMN_LANG, "lang")                                                                \
    NEXT(LOGIN_COLUMN_BOOT, "boot")                                                                \
    NEXT(LOGIN_COLUMN_SEEN_MS, "seen_ms")                                                          \
    NEXT(LOGIN_COLUMN_SEEN_AT, "seen_at")                                                          \
    NEXT(LOGIN_COLUMN_LASTED_MS, "lasted_ms")
enum { COLUMNS_NUMBERED(LOGIN_COLUMNS) };

#define LOGIN_ROWS "SELECT " COLUMNS_SQL(LOGIN_COLUMNS) " FROM login"

/* `seen_at` is computed from two clocks, so rounding can move it by a second. A difference this
 * small is no change. */
constexpr int ROUNDING_S = 2;

static void read_row(struct query *query, struct login_row *out)
{
    size_t len = 0;
    const void *box = query_blob(query, LOGIN_COLUMN_BOX, &len);
    *out = (struct login_row){.lang = query_int(query, LOGIN_COLUMN_LANG),
                              .boot = query_int(query, LOGIN_COLUMN_BOOT),
                              .seen_ms = query_int(query, LOGIN_COLUMN_SEEN_MS),
                              .seen_at = query_int(query, LOGIN_COLUMN_SEEN_AT),
                              .lasted_ms = query_int(query, LOGIN_COLUMN_LASTED_MS)};
    str_copy(out->id, sizeof out->id, query_text(query, LOGIN_COLUMN_ID));
    str_copy(out->member, sizeof out->member, query_text(query, LOGIN_COLUMN_MEMBER));
    if (len == sizeof out->box) {
        memcpy(out->box, box, len);
    }
}

size_t login_list(struct store *store, struct login_row *out, size_t max)
{
    size_t n = 0;
    struct query *query = db_query(store->db, LOGIN_ROWS, "");
    while (n < max && query_next(query)) {
        read_row(query, &out[n++]);
    }
    query_end(query);
    return n;
}

static int compare_ids(const void *a, const void *b)
{
    return strcmp(((const struct login_row *)a)->id, ((const struct login_row *)b)->id);
}

static bool is_same(const struct login_row *a, const struct login_row *b)
{
    return a->lang == b->lang && a->boot == b->boot && a->seen_ms == b->seen_ms &&
           a->lasted_ms == b->lasted_ms && a->seen_at >= b->seen_at - ROUNDING_S &&
           a->seen_at <= b->seen_at + ROUNDING_S;
}

static void write_row(struct store *store, const struct login_row *row)
{
    db_run(store->db,
           "INSERT INTO login(id, member, box, lang, boot, seen_ms, seen_at, lasted_ms)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT(id) DO UPDATE SET"
           " lang = excluded.lang, boot = excluded.boot, seen_ms = excluded.seen_ms,"
           " seen_at = excluded.seen_at, lasted_ms = excluded.lasted_ms",
           "ssbiiiii", row->id, row->member, row->box, sizeof row->box, row->lang, row->boot,
           row->seen_ms, row->seen_at, row->lasted_ms);
    audit_note_use(store, row->member, row->seen_at);
}

void login_save_all(struct store *store, struct login_row *rows, size_t n)
{
    size_t most = (size_t)db_int(store->db, 0, "SELECT count(*) FROM login", "");
    SCOPED_FREE struct login_row *stored = xalloc((most + 1) * sizeof *stored);
    size_t stored_len = login_list(store, stored, most);
    qsort(rows, n, sizeof *rows, compare_ids);
    qsort(stored, stored_len, sizeof *stored, compare_ids);
    for (size_t i = 0; i < stored_len; i++) {
        if (bsearch(&stored[i], rows, n, sizeof *rows, compare_ids) == nullptr) {
            db_run(store->db, "DELETE FROM login WHERE id = ?1", "s", stored[i].id);
        }
    }
    for (size_t i = 0; i < n; i++) {
        const struct login_row *before =
            bsearch(&rows[i], stored, stored_len, sizeof *stored, compare_ids);
        if (before == nullptr || !is_same(before, &rows[i])) {
            write_row(store, &rows[i]);
        }
    }
}

/* Copies the count of wrong PINs of each linked phone from the replaced database at `path`. The
 * caller takes a copied count as the sign that the phone stays linked. */
static void keep_phones_of(struct store *store, const char *path)
{
    char why[256];
    struct db *other = nullptr;
    /* The file is opened for writing, because a read-only connection would leave SQLite's log file
     * beside it. */
    struct db_options options = {.path = path, .synchronous = 2};
    if (db_open(&options, &other, why, sizeof why) != OK) {
        return;
    }
    struct query *query = db_query(other, "SELECT id, wrong_pins FROM linked_phone", "");
    while (query_next(query)) {
        db_run(store->db, "UPDATE linked_phone SET wrong_pins = ?2 WHERE id = ?1", "si",
               query_text(query, 0), query_int(query, 1));
    }
    db_close(other);
}

enum status login_note_restore(struct store *store, const char *replaced_path, int64_t *unlinked)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    db_run(store->db, "DELETE FROM login", "");
    db_run(store->db, "UPDATE linked_phone SET wrong_pins = -1", "");
    if (replaced_path != nullptr) {
        keep_phones_of(store, replaced_path);
    }
    db_run(store->db, "DELETE FROM linked_phone WHERE wrong_pins < 0", "");
    *unlinked = db_changes(store->db);
    return store_commit(store);
}
