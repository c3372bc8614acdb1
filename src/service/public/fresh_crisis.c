#include "service/public/fresh_crisis.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/contacts/correcting_op.h"
#include "service/intent/outside.h"
#include "service/search/health_answer.h"

constexpr int FRESH_S = 5 * MINUTE_S;

static enum crisis find_in_addition(struct store *store, const struct hub_keys *keys,
                                    const char *ticket, instant now)
{
    SCOPED_SECRET_ARENA arena = {};
    struct correcting_outcome last;
    if (!correcting_find_by_phone(store, ticket, &last) || last.at <= now - FRESH_S) {
        return CRISIS_NONE;
    }
    const char *note = typed_read_op(store, keys, last.op, "note", &arena).text;
    bool answers_event =
        last.corrects[0] != '\0' &&
        db_int(store->db, 0, "SELECT 1 FROM booking WHERE ticket = ?1", "s", ticket) != 0;
    return answers_event ? crisis_form_find_in_health_answer(note) : crisis_form_find(note);
}

struct fresh_crisis fresh_crisis_find(struct store *store, const struct hub_keys *keys,
                                      const char *ticket, instant now)
{
    struct fresh_crisis found = {find_in_addition(store, keys, ticket, now), nullptr};
    if (found.crisis != CRISIS_NONE) {
        return found;
    }
    struct query *query = db_query(store->db,
                                   "SELECT o.n, o.body FROM ticket t JOIN op o ON o.n = t.op"
                                   " WHERE t.number = ?1 AND o.judged_at > ?2",
                                   "si", ticket, now - FRESH_S);
    if (!query_next(query)) {
        return found;
    }
    int64_t op = query_int(query, 0);
    json_auto_t *body = json_loads(query_text(query, 1), 0, nullptr);
    query_end(query);
    const struct request_kind *kind =
        catalogue_find_request(store_catalogue(store), row_text(body, "request"));
    found.urgency =
        kind != nullptr ? request_find_urgency(kind, row_text(body, "urgency")) : nullptr;
    /* A request with a dangerous urgency is skipped, because its page already shows emergency
     * numbers. */
    if (str_equal(row_text(body, "via"), OUTSIDE_VIA_PHONE) &&
        (found.urgency == nullptr || !found.urgency->is_danger)) {
        json_auto_t *person = envelope_open(store, keys, op, nullptr);
        found.crisis = crisis_form_find_in_op(body, person);
    }
    return found;
}
