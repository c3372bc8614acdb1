#include "features/requests/english.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"
#include "lib/db/db.h"

/* The op's JSON body is parsed in C and not in SQL, because a kiosk may store it encrypted. */
static bool read_language(struct query *row)
{
    json_auto_t *body = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    return str_equal(row_text(body, "lang"), "en");
}

bool english_was_used_for_request(struct store *store, const char *ticket)
{
    return read_language(db_query(
        store_db(store), "SELECT o.body FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
        "s", ticket));
}

bool english_was_used_for_op(struct store *store, const struct op_id *op)
{
    return read_language(db_query(store_db(store), "SELECT body FROM op WHERE id = ?1", "b",
                                  op->bytes, sizeof op->bytes));
}
