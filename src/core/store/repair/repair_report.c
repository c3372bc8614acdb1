#include "core/store/repair/repair_report.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"

/* Keys of the table meta. The kiosk's spare file has a copy of the first three. */
#define META_ID "repair_id"
#define META_TICKETS "repair_tickets" /* a JSON object whose keys are ticket numbers */
#define META_HAS_GAPS "repair_has_gaps"
/* when kiosk and hub were first in sync after the repair; 0 until then */
#define META_SYNCED_AT "repair_synced_at"

constexpr int ID_BYTES = 8;
constexpr int REPORTED_S = 30 * DAY_S;
constexpr int REPAIR_SHOWN_S = 7 * DAY_S;

/* ---- on the kiosk ---- */

/* Reads the report's ticket numbers with a query of its own, because the value may be longer than
 * store_meta_get allows. */
static json_t *load_tickets(struct store *store)
{
    struct query *query =
        db_query(store->db, "SELECT value FROM meta WHERE key = ?1", "s", META_TICKETS);
    json_t *tickets = query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr;
    query_end(query);
    return tickets;
}

enum status repair_report_begin(struct store *store, json_t *tickets, bool has_gaps)
{
    unsigned char random[ID_BYTES];
    char id[2 * ID_BYTES + 1];
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    json_auto_t *earlier = load_tickets(store);
    json_object_update(tickets, earlier);
    SCOPED_FREE char *text = json_dumps(tickets, JSON_COMPACT);
    store->env->random(store->env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, id);
    store_meta_int_set(store, META_HAS_GAPS, has_gaps || store_meta_int(store, META_HAS_GAPS, 0));
    store_meta_int_set(store, META_SYNCED_AT, 0);
    status = store_meta_set(store, META_ID, id);
    if (status == OK) {
        status = store_meta_set(store, META_TICKETS, text);
    }
    return batch_end(store, true, status);
}

bool repair_is_pending(struct store *store)
{
    return store_meta_int(store, META_SYNCED_AT, -1) == 0;
}

void repair_report_drop_if_harmless(struct store *store)
{
    json_auto_t *tickets = load_tickets(store);
    if (repair_is_pending(store) && json_object_size(tickets) == 0 &&
        store_meta_int(store, META_HAS_GAPS, 0) == 0) {
        db_run(store->db, "DELETE FROM meta WHERE key = ?1", "s", META_ID);
    }
}

enum status repair_note_synced(struct store *store, instant hub_now)
{
    instant synced_at = store_meta_int(store, META_SYNCED_AT, -1);
    if (synced_at < 0 || (synced_at > 0 && hub_now - synced_at < REPORTED_S)) {
        return OK;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    if (synced_at == 0) {
        store_meta_int_set(store, META_SYNCED_AT, hub_now > 0 ? hub_now : 1);
    } else {
        db_run(store->db, "DELETE FROM meta WHERE key IN(?1, ?2, ?3, ?4)", "ssss", META_ID,
               META_TICKETS, META_HAS_GAPS, META_SYNCED_AT);
    }
    return store_commit(store);
}

void repair_report_put(struct store *store, struct buf *out)
{
    char id[META_VALUE_MAX];
    const char *number = nullptr, *separator = "";
    json_t *value = nullptr;
    if (!store_meta_get(store, META_ID, id, sizeof id)) {
        return;
    }
    buf_puts(out, ",\"repair\":{\"id\":");
    buf_put_json(out, id);
    buf_printf(out, ",\"has_gaps\":%s,\"tickets\":[",
               store_meta_int(store, META_HAS_GAPS, 0) != 0 ? "true" : "false");
    json_auto_t *tickets = load_tickets(store);
    json_object_foreach(tickets, number, value)
    {
        buf_puts(out, separator);
        buf_put_json(out, number);
        separator = ",";
    }
    buf_puts(out, "]}");
}

/* ---- on the hub ---- */

void repair_report_take(struct store *store, const char *kiosk, const json_t *report, instant now)
{
    unsigned char id[ID_BYTES];
    if (!hex_decode(row_text(report, "id"), id, sizeof id)) {
        return;
    }
    staff_tell(store, now, "repaired", kiosk, row_text(report, "id"));
    if (json_is_true(json_object_get(report, "has_gaps"))) {
        staff_tell(store, now, "lost_changes", kiosk, row_text(report, "id"));
    }
    const json_t *tickets = json_object_get(report, "tickets");
    for (size_t i = 0; i < json_array_size(tickets); i++) {
        char number[TICKET_SIZE];
        const char *text = json_string_value(json_array_get(tickets, i));
        if (text != nullptr && number_parse(text, number) && !ticket_is_known(store, number)) {
            staff_tell(store, now, "lost_ticket", kiosk, number);
        }
    }
}

/* When each trouble of a kiosk was last reported, or 0. */
struct last_reports {
    instant lost_ticket, lost_changes, repaired;
};

static struct last_reports read_last_reports(struct store *store, const char *kiosk)
{
    struct query *query =
        db_query(store->db,
                 "SELECT (SELECT max(at) FROM staff_item WHERE kind = 'lost_ticket' AND ref = ?1),"
                 " (SELECT max(at) FROM staff_item WHERE kind = 'lost_changes' AND ref = ?1),"
                 " (SELECT max(at) FROM staff_item WHERE kind = 'repaired' AND ref = ?1)",
                 "s", kiosk);
    if (!query_next(query)) {
        return (struct last_reports){};
    }
    const struct last_reports last = {.lost_ticket = query_int(query, 0),
                                      .lost_changes = query_int(query, 1),
                                      .repaired = query_int(query, 2)};
    query_end(query);
    return last;
}

void repair_each_trouble(struct store *store, const char *kiosk, instant now,
                         void (*each)(void *ctx, const char *name, const char *tickets), void *ctx)
{
    SCOPED_BUF line = {};
    const struct last_reports last = read_last_reports(store, kiosk);
    struct query *query =
        last.lost_ticket <= now - REPORTED_S
            ? nullptr
            : db_query(
                  store->db,
                  "SELECT detail FROM staff_item WHERE kind = 'lost_ticket' AND ref = ?1 AND at > ?2"
                  " AND NOT EXISTS (SELECT 1 FROM ticket WHERE number = detail) ORDER BY detail",
                  "si", kiosk, now - REPORTED_S);
    for (int n = 1; query_next(query); n++) {
        char shown[NUMBER_SHOWN_SIZE];
        number_show(query_text(query, 0), shown);
        buf_printf(&line, "%s%s", line.len > 0 ? ", " : "", shown);
        if (n % REPAIR_TICKETS_PER_LINE == 0) {
            each(ctx, "lost_tickets", line.data);
            buf_clear(&line);
        }
    }
    if (line.len > 0) {
        each(ctx, "lost_tickets", line.data);
    }
    if (last.lost_changes > now - REPORTED_S) {
        each(ctx, "lost_changes", "");
    }
    if (last.repaired > now - REPAIR_SHOWN_S) {
        each(ctx, "repaired", "");
    }
}
