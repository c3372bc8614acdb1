#include "service/public/attempt.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/booking_status.h"
#include "core/domain/request.h"
#include "service/public/ticket.h"

constexpr int ATTEMPTS_MAX = 100;

/* Returns whether the existing ticket still matches what the form asks for. A booking may have been
 * changed at a kiosk since. An offer to fulfil a posting of the public board still matches once it
 * is completed. */
static bool is_as_asked(const struct public_ticket *ticket, const struct intent *intent,
                        instant now)
{
    const struct ticket_view *view = &ticket->view;
    if (intent->kind == OP_BOOK) {
        return public_ticket_is_open(ticket, now) &&
               str_equal(view->session, intent->book.session) && view->seats == intent->book.seats;
    }
    return public_ticket_is_open(ticket, now) ||
           (intent->file.posting[0] != '\0' && request_is_completed(view->status.state));
}

/* Returns whether any date of the booking is still open. Checking only the first would not do,
 * because it may have been refused. */
static bool has_open_date(struct store *store, const char *ticket, instant now)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    size_t n = query_dates(store, ticket, dates);
    bool has_one = false;
    for (size_t i = 0; i < n; i++) {
        has_one |= dates[i].ends_at > now && booking_is_current(booking_status_of(dates[i].state));
    }
    return has_one;
}

static bool still_holds(struct store *store, const struct jot *ids, const struct intent *intent,
                        instant now, struct arena *arena)
{
    struct verdict verdict;
    bool is_final = false;
    if (intent->kind == OP_BOOK && intent->book.extras.dates_n > 0) {
        return query_op_verdict(store, &ids->op, &verdict, &is_final) &&
               has_open_date(store, ids->ticket, now);
    }
    if (!query_op_verdict(store, &ids->op, &verdict, &is_final) ||
        (verdict.code != VERDICT_ACCEPTED && verdict.code != VERDICT_WAITING)) {
        return false;
    }
    if (ids->ticket[0] == '\0') {
        /* The op has no ticket because it joined an existing report, and only an open report can be
         * joined. */
        return true;
    }
    struct public_ticket *ticket = arena_alloc(arena, sizeof *ticket);
    public_ticket_find(store, arena, ids->ticket, "", now, ticket);
    return ticket->access == ACCESS_NUMBER && is_as_asked(ticket, intent, now);
}

/* Returns whether the op's id or its ticket number is already in use. By chance, the ticket number
 * may belong to another visitor's ticket. */
static bool are_taken(struct store *store, const struct jot *ids)
{
    struct verdict verdict;
    SCOPED_BUF other = {};
    bool is_final = false;
    return query_op_verdict(store, &ids->op, &verdict, &is_final) ||
           query_ticket_json(store, ids->ticket, &other, nullptr);
}

enum public_attempt public_attempt_choose(struct outside_source *source,
                                          const struct intent *intent, instant now,
                                          struct arena *arena)
{
    const char *form_seed = source->seed, *last_seed = nullptr;
    struct jot last = {};
    int made = 0;
    for (; made < ATTEMPTS_MAX; made++) {
        struct jot ids = {};
        outside_make_ids(source, intent, &ids);
        if (!are_taken(source->store, &ids)) {
            break;
        }
        last = ids;
        last_seed = source->seed;
        source->seed = arena_printf(arena, "%s after %d", form_seed, made + 1);
    }
    if (made > 0 && still_holds(source->store, &last, intent, now, arena)) {
        source->seed = last_seed;
        return ATTEMPT_REPEATED;
    }
    return made < ATTEMPTS_MAX ? ATTEMPT_NEW : ATTEMPT_TOO_MANY;
}
