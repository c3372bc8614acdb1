#include "features/riders/card_link.h"

#include "base/scope.h"
#include "core/domain/number.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/visits.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/staff/complaint.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/riders/card.h"
#include "features/riders/card_errands.h"

/* Returns whether the ticket may be linked to a resident's card, whose owner can then see it.
 * Anonymous, erased and confidential tickets and children's bookings may not be linked. Nor may
 * complaints about staff, which the accused member could link to a card of their own. */
bool card_link_is_offered(struct store *store, const char *ticket)
{
    struct query *row = db_query(
        store->db,
        "SELECT coalesce(r.kind, b.programme), r.op FROM ticket t JOIN envelope e ON e.op = t.op"
        " JOIN op o ON o.n = t.op LEFT JOIN request r ON r.op = t.op LEFT JOIN booking b ON b.op = t.op"
        " WHERE t.number = ?1 AND e.box IS NOT NULL AND o.kind IN('file', 'book')",
        "s", ticket);
    if (!query_next(row)) {
        return false;
    }
    bool is_request = !query_is_null(row, 1);
    const struct series *series =
        catalogue_find_bookable(store_catalogue(store), query_text(row, 0));
    bool is_offered = !retired_is_discreet(store, is_request, query_text(row, 0)) &&
                      (is_request ? !complaint_is_about_staff(store, ticket)
                                  : series != nullptr && !series->is_collected);
    query_end(row);
    return is_offered;
}

/* ---- the logged operation ---- */

/* Accepts or refuses the operation with which staff link a ticket to a resident's card. The staff
 * member's rights to that ticket are not checked, because a card shows no more of a ticket than the
 * lists that all staff can see. */
static void decide(struct application *a)
{
    struct member member;
    bool may =
        a->context->member == nullptr ||
        (right_signer(a, &member) &&
         member_may(member.role, RIGHT_THINGS, &(struct right_matter){.is_of_station = true}));
    bool is_in_force =
        card_find(a->store, row_text(a->body.json, "card"), a->judged_at) == CARD_IN_FORCE;
    enum reason reason = REASON_NONE;
    if (!may) {
        reason = REASON_NO_RIGHT;
    } else if (a->envelope == nullptr) {
        reason = REASON_BAD_BODY;
    } else if (!is_in_force) {
        reason = REASON_NO_CARD;
    }
    verdict_set_by_hub(a, reason);
}

static void apply(struct application *a)
{
    a->over_at = a->judged_at + CARD_DAYS * (int64_t)DAY_S;
}

/* ---- the page ---- */

/* Adds the form field for the code on a resident's card, and writes the typed card's id into `id`.
 * The field gets an error if the code is malformed, the card is not valid, or the ticket is a
 * booking and the card cannot list bookings. */
static void ask_card(struct ledger_call *call, bool is_booking, char id[CARD_ID_SIZE])
{
    struct code code;
    SCOPED_WIPE(code);
    const char *typed = ledger_field(
        call, (struct ledger_field){LEDGER_FIELD_CODE, "card", say(call, MSG_CARD_LINK_CODE),
                                    .hint = say(call, MSG_CARD_LINK_HINT)});
    if (code_parse(typed, &code) && code.kind == CODE_CARD) {
        card_id(&code, id);
        if (card_find(call->store, id, call->now) != CARD_IN_FORCE) {
            ledger_field_error(call, "card", say(call, MSG_CARDS_NOT_VALID));
        } else if (is_booking && card_find_parts(call->store, id) == 0) {
            ledger_field_error(call, "card", say(call, MSG_CARD_LINK_PLAIN));
        }
    } else if (typed[0] != '\0') {
        ledger_field_error(call, "card", say(call, MSG_CARDS_BAD_CODE));
    }
}

static bool show(struct ledger_call *call)
{
    char ticket[TICKET_SIZE], number[NUMBER_SHOWN_SIZE], card[CARD_ID_SIZE] = "";
    struct right_matter rights;
    if (!number_parse(call->args[0], ticket) ||
        !member_matter(call->store, call->member, ticket, &rights) ||
        !member_may(call->member->role, RIGHT_LIST, &rights)) {
        return false;
    }
    number_show(ticket, number);
    ledger_title(call, say(call, MSG_CARD_LINK_TITLE), say(call, MSG_STAFF_SLIP_NUMBER, number));
    if (!rights.is_booking) {
        call->page.up = LP(call, LEDGER_TO_MATTER "%s", ticket);
    } else if (call->is_browser) {
        call->page.up = LP(call, LEDGER_TO_WEB "/slip/%s", ticket);
    } else {
        call->page.up = LEDGER_TO_GUESTS;
    }
    if (call->keys == nullptr || !card_link_is_offered(call->store, ticket)) {
        ledger_note(call, OUTLINE_CAUTION,
                    say(call, call->keys == nullptr ? MSG_CARDS_OFFLINE : MSG_CARD_LINK_HIDDEN),
                    nullptr);
        return true;
    }
    if (call->args[1][0] != '\0') {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "card_link.leave",
                                               .label = say(call, MSG_NAV_BACK),
                                               .go = call->page.up});
        return true;
    }
    ledger_form(call, MSG_CARD_LINK_TITLE, nullptr);
    ask_card(call, rights.is_booking, card);
    ledger_submit(call, "card_link.save", say(call, MSG_CARD_LINK_TITLE),
                  ledger_deed(call, OP_CARD_LINK, json_pack("{ss}", "card", card),
                              json_pack("{s{sb}}", CARD_LINKS, ticket, 1),
                              LP(call, CARD_LINK_PATH "%s/saved", ticket),
                              say(call, MSG_CARD_LINK_SAID)));
    return true;
}

/* Adds no entry to the staff menu, because the page that links a ticket to a card is reached only
 * from that ticket's own page. */
static void offer([[maybe_unused]] struct ledger_call *call)
{
}

static const struct op_row ops[] = {{OP_CARD_LINK, BY_STAFF, "card by", decide, apply}, {0}};
static const struct ledger ledger = {"card_link", offer, nullptr, show};
const struct mechanism mechanism_card_link = {.ops = ops, .ledger = &ledger};
