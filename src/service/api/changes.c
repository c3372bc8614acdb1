#include "service/api/changes.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/staff/complaint.h"
#include "core/store/records/retired.h"
#include "lib/db/db.h"
#include "service/api/cursor.h"
#include "service/api/request.h"
#include "service/staff_api/requests/request_summary.h"

struct listing {
    const char *station; /* NULL: all stations of the key */
    int64_t limit;
    struct api_cursor cursor;
    json_t *requests;
    bool has_more;
};

static bool take_cursor(struct api_call *call, struct api_cursor *out)
{
    const char *text = api_parameter(call, "cursor");
    if (text != nullptr && !api_cursor_parse(text, out)) {
        return api_fail(call, API_BAD_PARAMETER, "cursor must be a cursor from an earlier answer.");
    }
    return api_cursor_holds(call->store, call->env, out) ||
           api_fail(call, API_CURSOR_LOST,
                    "The hub was restored, and has lost changes that this cursor had passed. "
                    "List the requests again without a cursor.");
}

enum { AT_TURN, AT_TICKET, AT_STATION, AT_KIND, AT_OWNER };

/* Finds the requests that changed after the cursor. Every change adds an event or a row of
 * `consent`, so a request with neither is unchanged since its filing. */
static struct query *find_changes(struct store *store, const struct api_cursor *after,
                                  int64_t before_op)
{
    return db_scan(
        store_db(store),
        "SELECT v.turn, v.ticket, k.station, r.kind, r.owner FROM ticket_event v"
        " CROSS JOIN request r ON r.ticket = v.ticket CROSS JOIN kiosk k ON k.id = r.kiosk"
        " WHERE v.turn >= ?1 AND v.turn < ?3 * 1024 AND (v.turn > ?1 OR v.ticket > ?2)"
        " AND " REQUEST_IS_WORK " AND NOT EXISTS"
        "  (SELECT 1 FROM ticket_event w WHERE w.ticket = v.ticket AND w.turn > v.turn)"
        " AND NOT EXISTS (SELECT 1 FROM consent d WHERE d.ticket = v.ticket AND d.op * 1024 > v.turn)"
        " UNION ALL SELECT c.op * 1024, c.ticket, k.station, r.kind, r.owner FROM consent c"
        " CROSS JOIN request r ON r.ticket = c.ticket CROSS JOIN kiosk k ON k.id = r.kiosk"
        " WHERE c.op >= (?1 + 1023) / 1024 AND c.op < ?3 AND (c.op * 1024 > ?1 OR c.ticket > ?2)"
        " AND " REQUEST_IS_WORK " AND NOT EXISTS"
        "  (SELECT 1 FROM ticket_event w WHERE w.ticket = c.ticket AND w.turn >= c.op * 1024)"
        " AND NOT EXISTS (SELECT 1 FROM consent d WHERE d.ticket = c.ticket AND d.op > c.op)"
        " UNION ALL SELECT r.op * 1024, r.ticket, k.station, r.kind, r.owner FROM request r"
        " CROSS JOIN kiosk k ON k.id = r.kiosk WHERE r.op >= (?1 + 1023) / 1024 AND r.op < ?3"
        " AND (r.op * 1024 > ?1 OR r.ticket > ?2)"
        " AND NOT EXISTS (SELECT 1 FROM ticket_event w WHERE w.ticket = r.ticket)"
        " AND NOT EXISTS (SELECT 1 FROM consent d WHERE d.ticket = r.ticket)"
        " ORDER BY 1, 2",
        "isi", after->turn, after->ticket, before_op);
}

/* Returns whether this request is listed for the calling system. Confidential requests and
 * complaints about staff are not, unless that system filed them. They are left out of webhooks too,
 * because a ticket number lets anyone follow and withdraw the request at a kiosk. */
static bool is_listed(const struct api_call *call, const struct listing *page, struct query *row)
{
    const char *station = query_text(row, AT_STATION);
    return api_key_has_station(&call->key, station) &&
           (page->station == nullptr || str_equal(page->station, station)) &&
           (str_equal(query_text(row, AT_OWNER), call->key.actor) ||
            !(retired_is_discreet(call->store, true, query_text(row, AT_KIND)) ||
              complaint_is_about_staff(call->store, query_text(row, AT_TICKET))));
}

/* Fills one page of changed requests. The cursor stays at the last listed request if possible,
 * because a restore from backup is less likely to lose an earlier op. */
static void fill_page(struct api_call *call, struct listing *page)
{
    const struct api_cursor after = page->cursor;
    int64_t before_op = after.turn / API_TURNS_PER_OP + API_WINDOW_OPS;
    struct query *row = find_changes(call->store, &after, before_op);
    while (!page->has_more && query_next(row)) {
        if (!is_listed(call, page, row)) {
            continue;
        }
        page->has_more = (int64_t)json_array_size(page->requests) == page->limit;
        if (!page->has_more) {
            page->cursor.turn = query_int(row, AT_TURN);
            (void)str_copy(page->cursor.ticket, sizeof page->cursor.ticket,
                           query_text(row, AT_TICKET));
            json_array_append_new(page->requests, api_request_json(call, page->cursor.ticket));
        }
    }
    query_end(row);
    int64_t next_op = page->has_more
                          ? 0
                          : db_int(store_db(call->store), 0, "SELECT min(n) FROM op WHERE n >= ?1",
                                   "i", before_op);
    if (next_op != 0) {
        page->cursor = (struct api_cursor){.turn = next_op * API_TURNS_PER_OP};
        page->has_more = true;
    }
    api_cursor_mark(call->store, call->env, &page->cursor);
}

void api_list_changes(struct api_call *call)
{
    char cursor[API_CURSOR_TEXT_SIZE];
    struct listing page = {.station = api_parameter(call, "station"), .limit = API_PAGE_USUAL};
    if ((page.station != nullptr && api_find_station(call, page.station) == nullptr) ||
        !api_take_number(call, "limit", 1, API_PAGE_MAX, &page.limit) ||
        !take_cursor(call, &page.cursor)) {
        return;
    }
    page.requests = json_array();
    fill_page(call, &page);
    api_cursor_write(&page.cursor, cursor);
    api_answer(call, 200,
               json_pack("{so ss sb}", "requests", page.requests, "cursor", cursor, "has_more",
                         page.has_more));
}
