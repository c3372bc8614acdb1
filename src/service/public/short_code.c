#include "service/public/short_code.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/booking_status.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"
#include "core/store/records/query.h"
#include "lib/db/db.h"
#include "service/staff_api/token.h"

/* The eight-digit code on a slip finds its ticket for this long after the ticket has ended. Expiry
 * keeps valid codes rare and so hard to guess: with 1,000 tickets of three codes each, one guess in
 * 33,000 succeeds, and a kiosk allows 30 guesses an hour. */
constexpr int HOLDS_S = 30 * DAY_S;

static bool is_current(struct store *store, const char *number, instant now,
                       enum verdict_code *verdict)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF json = {};
    struct ticket_view view = {.is_request = false};
    struct slip_date dates[BOOKING_DATES_MAX];
    bool is_known = query_ticket_json(store, number, &json, nullptr) &&
                    ticket_view_parse(json.data, &arena, &view) == OK;
    instant over_at = view.is_request ? view.closed_at : view.ends_at;
    /* One slip can book several dates. If the first date was refused, `number` has no ticket of its
     * own, but the other dates keep the slip valid. */
    size_t n = query_dates(store, number, dates);
    *verdict = booking_slip_verdict(booking_status_of(view.state));
    if (n > 0 && dates[n - 1].ends_at > over_at) {
        over_at = dates[n - 1].ends_at;
    }
    return (is_known || n > 0) && (over_at == 0 || over_at + HOLDS_S > now);
}

struct search {
    struct store *store;
    instant now;
    /* The ticket number or phone number that the ticket must also match, or NULL if the short code
     * is enough. */
    const struct short_code_second *second;
    int found;
    struct slip_match match;
    enum verdict_code verdict;
};

static bool has_second(const struct search *search, const struct slip_match *match)
{
    const struct short_code_second *second = search->second;
    if (match->copy == COPY_OWN && match->issue.has_old_code) {
        return false;
    }
    return str_equal(second->number, match->issue.number) ||
           (second->contact != nullptr &&
            db_int(store_db(search->store), 0,
                   "SELECT 1 FROM envelope e JOIN ticket t ON t.op = e.op"
                   " WHERE e.contact = ?1 AND t.lead = ?2 LIMIT 1",
                   "bs", second->contact, (size_t)HASH_SIZE, match->issue.number) != 0);
}

static void consider(void *ctx, const struct slip_match *match)
{
    struct search *search = ctx;
    enum verdict_code verdict = VERDICT_ACCEPTED;
    if ((search->second == nullptr || has_second(search, match)) &&
        is_current(search->store, match->issue.number, search->now, &verdict)) {
        search->match = *match;
        search->verdict = verdict;
        search->found++;
    }
}

static bool find(struct search search, struct slip_keys keys, const char *station, uint32_t code,
                 struct short_code_hit *out)
{
    struct store *store = search.store;
    slip_code_each(store, keys, station, code, consider, &search);
    if (search.found != 1) {
        return false;
    }
    const struct slip_issue *issue = &search.match.issue;
    const struct desk signer = {.store = store, .keys = keys.hub, .own_keys = keys.own};
    struct ticket said = {.kind = issue->is_request ? TICKET_REQUEST : TICKET_BOOKING,
                          .issued_at = slip_issue_date(issue, search.match.copy),
                          .verdict = search.verdict};
    *out = (struct short_code_hit){.issued_at = said.issued_at};
    (void)str_copy(said.number, sizeof said.number, issue->number);
    (void)str_copy(out->number, sizeof out->number, issue->number);
    return !search.match.opens_all || token_make(&signer, &said, out->token);
}

bool short_code_find(struct store *store, struct slip_keys keys, const char *station, uint32_t code,
                     instant now, struct short_code_hit *out)
{
    return find((struct search){.store = store, .now = now}, keys, station, code, out);
}

bool short_code_find_with(struct store *store, const struct hub_keys *keys, uint32_t code,
                          struct short_code_second second, instant now, struct short_code_hit *out)
{
    return find((struct search){.store = store, .now = now, .second = &second},
                (struct slip_keys){.hub = keys}, "", code, out);
}

/* Returns the short code in groups of two digits, or NULL if its length is wrong. Two groups of
 * four would look like a telephone number. */
const char *short_code_show(struct arena *arena, const char *digits)
{
    return strlen(digits) != NUMBER_SHORT_DIGITS
               ? nullptr
               : arena_printf(arena, "%.2s %.2s %.2s %.2s", digits, digits + 2, digits + 4,
                              digits + 6);
}

const char *short_code_say(struct arena *arena, enum lang lang, const char *digits)
{
    const char *shown = short_code_show(arena, digits);
    return shown != nullptr ? text_fmt(arena, lang, MSG_SLIP_SHORT, shown) : nullptr;
}
