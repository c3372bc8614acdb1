#include "features/stats/manual_entry/restore.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "features/teams/recap.h"

constexpr int ID_SIZE = 2 * OP_ID_SIZE + 1;

struct entry {
    int64_t op;
    instant at;
    json_t *body;
};

/* Reads the op with this id, if its row number in the log is below `before`. The caller releases
 * the body. */
static bool read_entry(struct store *store, const char *hex, int64_t before, struct entry *out)
{
    struct op_id id;
    if (!hex_decode(hex, id.bytes, sizeof id.bytes)) {
        return false;
    }
    struct query *query =
        db_query(store->db, "SELECT n, judged_at, body FROM op WHERE id = ?1 AND n < ?2", "bi",
                 id.bytes, sizeof id.bytes, before);
    if (!query_next(query)) {
        return false;
    }
    *out = (struct entry){query_int(query, 0), query_int(query, 1),
                          json_loads(query_text(query, 2), 0, nullptr)};
    query_end(query);
    return true;
}

/* Inserts a replaced amount again, unless another import has since supplied an amount for the same
 * days. */
static void insert_again(struct application *a, const char *id, const struct entry *entry)
{
    const json_t *body = entry->body;
    struct date first, last;
    if (!date_parse(row_text(body, "first"), &first) ||
        !date_parse(row_text(body, "last"), &last)) {
        return;
    }
    db_run(a->store->db,
           "INSERT INTO supplement(id, station, figure, grid, first_day, last_day, n, words,"
           " is_imported, batch, by, at) SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, 1, ?9, ?10, ?11"
           " WHERE NOT EXISTS (SELECT 1 FROM supplement WHERE station = ?2 AND figure = ?3"
           "  AND last_day >= ?5 AND first_day <= ?6 AND grid = ?4 AND batch NOT IN('', ?12))"
           " ON CONFLICT DO NOTHING",
           "ssssiiisssis", id, a->body.station, row_text(body, "figure"), row_text(body, "grid"),
           (int64_t)day_of_date(first), (int64_t)day_of_date(last), row_int(body, "n"),
           row_text(body, "words"), row_text(body, "batch"), row_text(body, "by"), entry->at,
           row_text(a->body.json, "batch"));
}

/* Follows the chain of replaced amounts back from the op `newest`, and restores the first amount
 * whose import was not dropped. */
static void restore_before(struct application *a, const char *newest)
{
    char id[ID_SIZE];
    struct entry entry;
    bool is_found = read_entry(a->store, newest, a->n, &entry);
    while (is_found) {
        bool has_former = str_copy(id, sizeof id, row_text(entry.body, "op"));
        json_decref(entry.body);
        is_found = has_former && read_entry(a->store, id, entry.op, &entry);
        if (is_found && recap_batch_stands(a, row_text(entry.body, "batch"), entry.op)) {
            insert_again(a, id, &entry);
            json_decref(entry.body);
            return;
        }
    }
}

void supplement_restore_replaced(struct application *a, const char *batch)
{
    SCOPED_BUF ids = {};
    /* Select the import's remaining amounts, and also its ops that only removed an amount. */
    struct query *query =
        db_query(a->store->db,
                 "SELECT id FROM supplement WHERE station = ?1 AND batch = ?2"
                 " UNION ALL SELECT lower(hex(o.id)) FROM import_run i"
                 " CROSS JOIN import_row r"
                 " ON r.import = i.id CROSS JOIN op o ON o.n = r.op"
                 " WHERE i.station = ?1 AND i.batch = ?2 AND o.kind = 'supplement_drop'",
                 "ss", a->body.station, batch);
    while (query_next(query)) {
        buf_append(&ids, query_text(query, 0), strlen(query_text(query, 0)) + 1);
    }
    for (size_t at = 0; at < ids.len; at += strlen(ids.data + at) + 1) {
        restore_before(a, ids.data + at);
    }
}
