/* One offer or job with the needs that it fits, and one partner with all of theirs. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/titled_name.h"
#include "core/store/internal.h"
#include "features/matching/pages.h"

enum { LOOK_S = 10 * MINUTE_S };

static struct ledger_deed *deed_about(struct ledger_call *call, enum op_kind kind,
                                      const struct offer *offer, const char *then, const char *said)
{
    return ledger_deed(call, kind, json_pack("{ss}", "op", offer->id), NULL, then, said);
}

/* ---- whom to ring ---- */

/* Whether that op has put on record, a moment ago, that this member looks at this offer. */
static bool has_looked(struct ledger_call *call, const struct offer *offer, const char *hex)
{
    struct op_id id;
    if (!hex_decode(hex, id.bytes, sizeof id.bytes)) {
        return false;
    }
    struct query *query = db_query(call->store->db,
                                   "SELECT body FROM op WHERE id = ?1 AND kind = 'offer_look'"
                                   " AND code = 'accepted' AND arrived_at > ?2",
                                   "bi", id.bytes, sizeof id.bytes, call->now - LOOK_S);
    json_t *body = query_next(query) ? json_loads(query_text(query, 0), 0, NULL) : NULL;
    query_end(query);
    bool has = str_equal(row_text(body, "by"), call->member->id) &&
               str_equal(row_text(body, "op"), offer->id);
    json_decref(body);
    return has;
}

static void add_contact(struct ledger_call *call, const struct offer *offer)
{
    json_t *person = ledger_open(call, offer->contact);
    if (person == NULL) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_MATCHING_NO_CONTACT), NULL);
    }
    ledger_fact(
        call, LT(call, MSG_MATCHING_NAME),
        titled_name_say(call->arena, row_text(person, "name"), row_text(person, "address")));
    ledger_fact(call, LT(call, MSG_MATCHING_PHONE),
                text_phone(call->arena, row_text(person, "phone")));
    json_decref(person);
}

/* ---- an offer ---- */

int64_t matching_add_left(struct ledger_call *call, const struct offer *offer)
{
    struct need_reader reader = matching_reader(call);
    int64_t left = offer->is_ended ? -1 : need_count_left(&reader, offer);
    if (left >= 0) {
        ledger_note(call, left > 0 ? OUTLINE_INFO : OUTLINE_CAUTION,
                    left > 0 ? LF(call, MSG_MATCHING_LEFT, LN(call, left))
                             : LT(call, MSG_MATCHING_NONE_LEFT),
                    NULL);
    }
    return left;
}

static void add_facts(struct ledger_call *call, const struct offer *offer)
{
    const struct partner *partner = catalogue_recall_partner(call->catalogue, offer->partner);
    ledger_fact(call, LT(call, MSG_MATCHING_KIND), matching_set_words(call, "kind", offer->kinds));
    ledger_fact(call, LT(call, MSG_MATCHING_PLACE), offer->place);
    ledger_fact(call, LT(call, MSG_MATCHING_PHONE),
                partner != NULL ? text_phone_written(call->arena, partner->phone) : "");
    if (offer->sort == OFFER_JOB) {
        ledger_fact(call, LT(call, MSG_MATCHING_TIME),
                    offer_when_words(offer, call->lang, call->arena));
    }
    (void)matching_add_left(call, offer);
    if (offer->is_ended) {
        ledger_note(call, OUTLINE_INFO,
                    LT(call, offer->is_given ? MSG_MATCHING_GIVEN : MSG_MATCHING_END_SAID), NULL);
    } else if (offer->until != 0) {
        ledger_fact(call,
                    LT(call, offer->until > call->now ? MSG_MATCHING_UNTIL : MSG_MATCHING_LAPSED),
                    text_date_year(call->arena, call->lang, offer->until - 1));
    }
}

static void add_tools(struct ledger_call *call, const struct offer *offer, const char *path)
{
    int32_t term = offer_days(catalogue_find_matching(call->catalogue, call->station), offer->sort);
    const char *days = LN(call, term);
    if (offer->contact != 0 && call->keys != NULL) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TOOL,
                                         .id = "offer.look",
                                         .icon = "phone",
                                         .label = LT(call, MSG_MATCHING_LOOK),
                                         .deed = deed_about(call, OP_OFFER_LOOK, offer,
                                                            LP(call, "%s/look/" LEDGER_OP, path),
                                                            LT(call, MSG_MATCHING_LOOK_SAID))});
    }
    if ((offer->is_ended && !offer->is_given) || offer->until + OFFER_LAPSED_S <= call->now) {
        return;
    }
    if (term > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "offer.change",
                                               .icon = "pencil",
                                               .label = LT(call, MSG_MATCHING_CHANGE),
                                               .go = matching_entry_path(call, offer)});
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = "offer.end",
                                           .icon = "trash",
                                           .label = LT(call, MSG_MATCHING_END),
                                           .go = LP(call, "%s/end", path),
                                           .opens_here = true});
    if (term == 0) {
        return;
    }
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_MAIN,
                                     .id = "offer.renew",
                                     .label = LF(call, MSG_MATCHING_RENEW, days),
                                     .is_aside = offer->until > call->now + OFFER_REMIND_S,
                                     .deed = deed_about(call, OP_OFFER_RENEW, offer, path,
                                                        LF(call, MSG_MATCHING_RENEW_SAID, days))});
}

static void add_fitting(struct ledger_call *call, const struct offer *offer)
{
    struct need_reader reader = matching_reader(call);
    struct needs needs = need_list_open(&reader);
    size_t n = 0;
    ledger_heading(call, LT(call, MSG_MATCHING_FITS));
    for (const struct need *need = needs.all; need < needs.all + needs.len; need++) {
        if (matching_fits(call, need, offer) && matching_taker(call, need)[0] == '\0') {
            struct outline_part row = matching_need_row(call, need, ++n);
            row.go = LP(call, "matching/pair/%s/%s", need->ticket, offer->id);
            matching_add_need(call, need, row, n == 1);
            row_add_opener(call, &row, "pair", LT(call, MSG_MATCHING_ORDER), row.go);
        }
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_MATCHING_NONE_NEEDS), NULL);
    }
}

/* What was withdrawn or refused they have not done. */
static void add_ordered(struct ledger_call *call, const char *partner, const char *offer)
{
    struct need_reader reader = matching_reader(call);
    struct needs needs = need_list_ordered(&reader, partner, offer);
    for (int is_done = 0; is_done <= 1; is_done++) {
        size_t n = 0;
        for (const struct need *need = needs.all; need < needs.all + needs.len; need++) {
            bool is_listed = is_done ? request_is_completed(need->status.state) : !need->is_closed;
            if (!is_listed) {
                continue;
            }
            if (n == 0) {
                ledger_heading(call, LT(call, is_done ? MSG_MATCHING_DID : MSG_MATCHING_DOING));
            }
            struct outline_part row = matching_need_row(call, need, ++n);
            row.id = LP(call, "%s.%zu", is_done ? "did" : "doing", n);
            row.tag = text_date(call->arena, call->lang, need->filed_at);
            matching_add_need(call, need, row, n == 1);
        }
    }
}

static void show_end(struct ledger_call *call, const struct offer *offer)
{
    ledger_title(call, LF(call, MSG_MATCHING_END_TITLE, text_in(offer->what, call->lang)),
                 matching_offer_terms(call, offer));
    ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_MATCHING_END_LINE), NULL);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "offer.ended",
                                           .icon = "trash",
                                           .label = LT(call, MSG_MATCHING_END),
                                           .deed = deed_about(call, OP_OFFER_END, offer,
                                                              matching_list_path(call, offer->sort),
                                                              LT(call, MSG_MATCHING_END_SAID))});
}

bool matching_show_offer(struct ledger_call *call)
{
    const struct offer *offer =
        offer_by_id(call->store, call->catalogue, call->args[1], call->arena);
    if (offer == NULL || !str_equal(offer->station, call->station)) {
        return false;
    }
    bool may_edit = offer->until != 0 && matching_may_edit(call);
    if (may_edit && (!offer->is_ended || offer->is_given) && str_equal(call->args[2], "end")) {
        show_end(call, offer);
        return true;
    }
    call->page.up = matching_list_path(call, offer->sort);
    ledger_title(call, text_in(offer->what, call->lang), matching_offer_terms(call, offer));
    if (may_edit && str_equal(call->args[2], "look") && has_looked(call, offer, call->args[3])) {
        add_contact(call, offer);
    }
    add_facts(call, offer);
    if (may_edit) {
        add_tools(call, offer, LP(call, "matching/offer/%s", offer->id));
    }
    if (offer->sort != OFFER_JOB && offer_stands(offer, call->now)) {
        add_fitting(call, offer);
    }
    add_ordered(call, NULL, offer->id);
    return true;
}

/* ---- a partner ---- */

bool matching_show_partner(struct ledger_call *call)
{
    const struct partner *partner = catalogue_recall_partner(call->catalogue, call->args[1]);
    if (partner == NULL || !str_equal(partner->station, call->station)) {
        return false;
    }
    struct offers offers = matching_offers(call, call->now);
    size_t n = 0;
    call->page.up = "matching/list/partners";
    ledger_title(call, text_in(partner->name, call->lang), NULL);
    ledger_fact(call, LT(call, MSG_MATCHING_PHONE),
                text_phone_written(call->arena, partner->phone));
    for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
        if (str_equal(offer->partner, partner->id)) {
            struct outline_part row = matching_offer_row(call, offer, ++n);
            matching_add_offer(call, offer, row, n == 1);
            matching_add_offer_actions(call, offer, &row);
        }
    }
    add_ordered(call, partner->id, NULL);
    if (matching_may_edit(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "matching.add",
                                               .icon = "plus",
                                               .label = LT(call, MSG_MATCHING_ADD),
                                               .is_aside = true,
                                               .go = matching_entry_path(
                                                   call, &(struct offer){.partner = partner->id})});
    }
    return true;
}
