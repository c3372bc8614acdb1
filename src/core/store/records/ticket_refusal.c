#include "core/store/records/ticket_refusal.h"

#include <string.h>

#include "core/i18n/msg/phone.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"

enum reason ticket_find_refusal(struct store *store, const char *number)
{
    struct verdict verdict;
    struct query *row = db_query(store->db,
                                 "SELECT o.data FROM ticket t JOIN op o ON o.n = t.op"
                                 " WHERE t.number = ?1 ORDER BY t.op LIMIT 1",
                                 "s", number);
    bool is_read = query_next(row) && verdict_from_json(query_text(row, 0), &verdict) == OK;
    query_end(row);
    return is_read && verdict.code == VERDICT_REFUSED ? verdict.reason : REASON_NONE;
}

/* A reason whose sentence has a placeholder for a date or a limit is replaced by advice to ask
 * staff, because that value dates from the day of the refusal and may be stale. */
const char *ticket_say_refusal(enum lang lang, enum reason reason)
{
    const char *words = text_word(lang, "reason", reason_word(reason));
    return strchr(words, '{') == nullptr ? words : text_get(lang, MSG_PAGE_REFUSED_ASK);
}
