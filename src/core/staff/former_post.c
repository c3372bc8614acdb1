#include "core/staff/former_post.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/database/colleagues.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define TABLE "former_post"
#define DUE_SEND "former_posts"
constexpr int KEY_SIZE = 24;

bool former_post_differs(const struct member *before, const struct member *now)
{
    return !str_equal(before->station, now->station) || before->role != now->role ||
           !str_equal(before->grids, now->grids);
}

static void mark(struct store *store, int64_t op)
{
    char key[KEY_SIZE];
    (void)snprintf(key, sizeof key, "%" PRId64, op);
    feed_mark(store, TABLE, key);
}

static void write_row(struct store *store, int64_t op, const char *member, const char *station,
                      const char *name, const char *role, const char *grids)
{
    db_run(store->db,
           "INSERT INTO former_post(op, member, station, name, role, grids)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT(op) DO UPDATE SET member = excluded.member,"
           " station = excluded.station, name = excluded.name, role = excluded.role,"
           " grids = excluded.grids",
           "isssss", op, member, station, name, role, grids);
}

void former_post_add(struct application *a, const struct member *before)
{
    write_row(a->store, a->n, before->id, before->station, before->name,
              member_role_word(before->role), before->grids);
    mark(a->store, a->n);
}

bool former_post_has_moved(struct store *store, const struct member *member, const char *station)
{
    return member->station[0] != '\0' && !str_equal(member->station, station) &&
           db_int(store->db, 0,
                  "SELECT 1 FROM former_post WHERE member = ?1 AND station IN('', ?2) LIMIT 1",
                  "ss", member->id, station) != 0;
}

void former_post_update_catalogue(struct store *store, bool had_left)
{
    if (!store->is_rebuilding && !had_left &&
        db_int(
            store->db, 0,
            "SELECT 1 FROM member WHERE is_active = 0 UNION ALL SELECT 1 FROM former_post LIMIT 1",
            "") == 0) {
        return;
    }
    struct catalogue *catalogue = store->catalogue;
    bool is_current = catalogue != nullptr && catalogue->edition == store_edition(store);
    if (!store->is_rebuilding) {
        edition_add(store);
    }
    if (catalogue != nullptr) {
        colleagues_apply(store, catalogue);
        catalogue->edition = is_current ? store_edition(store) : catalogue->edition;
    }
}

/* ---- replication ---- */

#define POST_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(POST_COLUMN_MEMBER, "member")                                                            \
    NEXT(POST_COLUMN_STATION, "station")                                                           \
    NEXT(POST_COLUMN_NAME, "name")                                                                 \
    NEXT(POST_COLUMN_ROLE, "role")                                                                 \
    NEXT(POST_COLUMN_GRIDS, "grids")
enum { COLUMNS_NUMBERED(POST_COLUMNS) };

static void put_row(struct store *store, const char *key)
{
    char scope[sizeof "station:" + KIOSK_ID_SIZE] = "*";
    SCOPED_BUF body = {};
    int64_t op = 0;
    (void)str_to_int(key, 1, INT64_MAX, &op);
    struct query *query = db_query(
        store->db, "SELECT " COLUMNS_SQL(POST_COLUMNS) " FROM former_post WHERE op = ?1", "i", op);
    if (!query_next(query)) {
        return;
    }
    buf_puts(&body, "{\"member\":");
    buf_put_json(&body, query_text(query, POST_COLUMN_MEMBER));
    put_text(&body, "station", query_text(query, POST_COLUMN_STATION));
    put_text(&body, "name", query_text(query, POST_COLUMN_NAME));
    put_text(&body, "role", query_text(query, POST_COLUMN_ROLE));
    put_text(&body, "grids", query_text(query, POST_COLUMN_GRIDS));
    buf_putc(&body, '}');
    if (query_text(query, POST_COLUMN_STATION)[0] != '\0') {
        (void)snprintf(scope, sizeof scope, "station:%s", query_text(query, POST_COLUMN_STATION));
    }
    query_end(query);
    feed_put(store, TABLE, key, scope, body.data);
}

static void merge_row(struct store *store, const char *key, [[maybe_unused]] const char *text,
                      const struct json_t *body)
{
    int64_t op = 0;
    if (body != nullptr && str_to_int(key, 1, INT64_MAX, &op)) {
        write_row(store, op, row_text(body, "member"), row_text(body, "station"),
                  row_text(body, "name"), row_text(body, "role"), row_text(body, "grids"));
        former_post_update_catalogue(store, false);
    }
}

/* Deletes a kiosk's copy of the table former_post before a snapshot from the hub is merged, because
 * the snapshot brings all rows again. */
static void drop_rows(struct store *store, [[maybe_unused]] const char *own)
{
    db_run(store->db, "DELETE FROM former_post", "");
    if (db_changes(store->db) > 0) {
        former_post_update_catalogue(store, true);
    }
}

/* Puts all staff members' former posts into the feed for kiosks. This timer runs once, after the
 * database upgrade that has derived them from the op log. */
static void send_all(struct store *store, const struct due_row *due, [[maybe_unused]] instant now)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    struct query *query = db_query(store->db, "SELECT op FROM former_post ORDER BY op", "");
    while (query_next(query)) {
        mark(store, query_int(query, 0));
    }
}

static const struct replica_row rows[] = {
    {TABLE, PHASE_KIOSKS, put_row, merge_row, drop_rows, nullptr, nullptr},
    {0},
};
static const struct derived_row derived[] = {
    {TABLE, "op, member, station, name, role, grids"},
    {0},
};
static const struct due_kind due[] = {{DUE_SEND, send_all, due_run_by}, {0}};
const struct mechanism mechanism_former_post = {.rows = rows, .derived = derived, .due = due};
