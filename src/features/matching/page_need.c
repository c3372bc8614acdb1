/* One need with who could help, and giving it to one of them. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "features/matching/pages.h"

static bool may_settle(struct ledger_call *call, const struct need *need)
{
    return str_equal(need->owner, call->member->id) || ledger_may(call, RIGHT_SETTLE, "");
}

static void add_owner(struct ledger_call *call, const struct need *need)
{
    ledger_fact(call, LT(call, MSG_MATCHING_OWNER),
                need->owner[0] != '\0' ? ledger_member_name(call, need->owner)
                                       : LT(call, MSG_MATCHING_NOBODY));
}

/* Those that fit, then the rest of its kinds: a time can be talked about. */
static void add_helpers(struct ledger_call *call, const struct need *need)
{
    struct offers offers = matching_offers(call, call->now);
    size_t n = 0;
    for (int is_fitting = 1; is_fitting >= 0; is_fitting--) {
        size_t before = n;
        for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
            if (!matching_is_of_kind(call, need, offer) ||
                matching_fits(call, need, offer) != is_fitting) {
                continue;
            }
            if (n == before) {
                ledger_heading(call,
                               LT(call, is_fitting ? MSG_MATCHING_WHO_CAN : MSG_MATCHING_WHO_ELSE));
            }
            struct outline_part row = matching_offer_row(call, offer, ++n);
            row.go = LP(call, "matching/pair/%s/%s", need->ticket, offer->id);
            row.opens_here = true;
            matching_add_offer(call, offer, row, n == before + 1);
            row_add_opener(call, &row, "pair", LT(call, MSG_MATCHING_ORDER), row.go);
        }
        if (n == 0 && is_fitting) {
            ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_MATCHING_NONE_OFFERS),
                        LT(call, MSG_MATCHING_TO_COUNCIL));
        }
    }
}

const char *matching_warn_of_order(struct ledger_call *call, const struct need *need)
{
    struct need_reader reader = matching_reader(call);
    bool is_withdrawn = need->status.state == REQUEST_WITHDRAWN;
    bool is_doubled = !need->is_closed && passed_measure_system(need->owner) > 0;
    if (!(is_withdrawn || is_doubled) || need_taker_offer(&reader, need->ticket)[0] == '\0' ||
        need_helper(call->store, need->ticket, call->arena)[0] == '\0') {
        return NULL;
    }
    return LT(call, is_withdrawn ? MSG_MATCHING_WITHDRAWN : MSG_MATCHING_DOUBLED);
}

bool matching_show_need(struct ledger_call *call)
{
    struct need_reader reader = matching_reader(call);
    struct need need;
    if (!need_find(&reader, call->args[1], &need) || need_offering(&reader, need.request->id)) {
        return false;
    }
    const char *taker = matching_taker(call, &need);
    call->page.up = MATCHING_HOME;
    ledger_title(call, matching_need_title(call, &need), matching_need_terms(call, &need));
    const char *warning = matching_warn_of_order(call, &need);
    if (warning != NULL) {
        ledger_note(call, OUTLINE_CAUTION, warning, LT(call, MSG_MATCHING_RING_HELPER));
    }
    add_owner(call, &need);
    ledger_fact(call, LT(call, MSG_MATCHING_TAKER), taker);
    ledger_fact(call, LT(call, MSG_MATCHING_MEASURE), matching_measure(call, need.ticket));
    const char *offer = need_taker_offer(&reader, need.ticket);
    if (offer[0] != '\0') {
        matching_add_link(call, "need.taker", "phone", LT(call, MSG_MATCHING_TO_TAKER), NULL,
                          LP(call, "matching/offer/%s", offer));
    }
    if (!need.is_closed && taker[0] == '\0') {
        add_helpers(call, &need);
    } else if ((!need.is_closed || warning != NULL) && may_settle(call, &need) &&
               need_helper(call->store, need.ticket, call->arena)[0] != '\0') {
        ledger_add(
            call,
            (struct outline_part){
                .kind = OUTLINE_ROW,
                .id = "need.recall",
                .icon = "undo",
                .label = LT(call, MSG_MATCHING_RECALL),
                .deed = ledger_deed(
                    call, OP_NEED_RECALL, json_pack("{ss}", "ticket", need.ticket), NULL, NULL,
                    LT(call, warning != NULL ? MSG_RECAP_SAVED : MSG_MATCHING_RECALL_SAID))});
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "need.matter",
                                           .label = LT(call, MSG_MATCHING_TO_MATTER),
                                           .is_aside = true,
                                           .go = LP(call, LEDGER_TO_MATTER "%s", need.ticket)});
    return true;
}

/* Nobody counted what staff entered, and one family may get several items. */
static void ask_whether_last(struct ledger_call *call, const struct offer *offer, json_t *order)
{
    int64_t left = matching_add_left(call, offer);
    if (offer->sort != OFFER_RESOURCE || offer->until == 0 || left == 0 || left == 1) {
        return;
    }
    bool is_last = str_equal(call->args[3], "last");
    json_object_set_new(order, "last", json_integer(is_last));
    ledger_heading(call, LT(call, MSG_MATCHING_AFTERWARDS));
    for (int i = 0; i <= 1; i++) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = i ? "pair.last" : "pair.more",
                             .label = LT(call, i ? MSG_MATCHING_IS_LAST : MSG_MATCHING_HAS_MORE),
                             .state = i == is_last ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = LP(call, "matching/pair/%s/%s%s", call->args[1], offer->id,
                                      i ? "/last" : "")});
    }
}

bool matching_show_pair(struct ledger_call *call)
{
    struct need_reader reader = matching_reader(call);
    struct need need;
    const struct offer *offer =
        offer_by_id(call->store, call->catalogue, call->args[2], call->arena);
    if (offer == NULL || !need_find(&reader, call->args[1], &need) || need.is_closed ||
        !offer_stands(offer, call->now) || !str_equal(offer->station, call->station) ||
        matching_taker(call, &need)[0] != '\0') {
        return matching_show_need(call);
    }
    const char *from = offer_from_words(call->catalogue, offer, call->lang, call->arena);
    struct outline_part button = {.kind = OUTLINE_MAIN, .icon = "check"};
    call->page.up = LP(call, "matching/need/%s", need.ticket);
    ledger_title(call, LF(call, MSG_MATCHING_ORDER_TITLE, from), LT(call, MSG_MATCHING_ORDER_LINE));
    ledger_add(call, matching_need_row(call, &need, 1));
    ledger_add(call, matching_offer_row(call, offer, 1));
    add_owner(call, &need);
    json_t *order = json_pack("{ssss}", "ticket", need.ticket, "offer", offer->id);
    ask_whether_last(call, offer, order);
    struct ledger_deed *ordered = ledger_deed(call, OP_NEED_ORDER, order, NULL, call->page.up,
                                              LF(call, MSG_MATCHING_ORDER_SAID, from));
    if (need.owner[0] == '\0' && call->is_browser) {
        button.id = "pair.take";
        button.label = LT(call, MSG_MATCHING_TAKE_ORDER);
        button.deed =
            ledger_deed_join(ledger_deed(call, OP_TAKE, json_pack("{ss}", "ticket", need.ticket),
                                         NULL, ordered->then, ordered->said),
                             ordered);
    } else if (need.owner[0] == '\0') {
        button.id = "pair.take";
        button.label = LT(call, MSG_MATCHING_TAKE);
        button.deed = ledger_deed(call, OP_TAKE, json_pack("{ss}", "ticket", need.ticket), NULL,
                                  NULL, LT(call, MSG_MATCHING_TAKEN));
    } else if (may_settle(call, &need)) {
        button.id = "pair.order";
        button.label = LT(call, MSG_MATCHING_ORDER);
        button.deed = ordered;
    } else {
        ledger_note(call, OUTLINE_CAUTION,
                    LF(call, MSG_MATCHING_NOT_YOURS, ledger_member_name(call, need.owner)), NULL);
        return true;
    }
    ledger_add(call, button);
    return true;
}
