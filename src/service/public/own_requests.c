#include "service/public/own_requests.h"

#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "core/store/records/request_status.h"
#include "core/store/records/retired.h"

void own_requests_put(struct store *store, const unsigned char contact[HASH_SIZE], struct buf *out)
{
    const char *separator = "";
    struct query *query = db_query(
        store->db,
        "SELECT r.kind, " REQUEST_STATUS_COLUMNS " FROM envelope e JOIN request r ON r.op = e.op"
        " WHERE e.contact = ?1 AND " REQUEST_IS_CURRENT " ORDER BY r.op DESC",
        "b", contact, (size_t)HASH_SIZE);
    buf_putc(out, '[');
    while (query_next(query)) {
        struct request_status status = request_status_read(store, query, 1);
        if (!retired_is_discreet(store, true, query_text(query, 0))) {
            buf_printf(out, "%s{\"title\":", separator);
            query_title_json(store, query_text(query, 0), true, out);
            request_status_put(&status, out);
            buf_putc(out, '}');
            separator = ",";
        }
    }
    buf_putc(out, ']');
}
