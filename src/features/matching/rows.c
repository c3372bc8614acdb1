/* Needs and offers as every page of the ledger shows them. */
#include <jansson.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/domain/number.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/tables.h"
#include "core/staff/member.h"
#include "features/matching/content.h"
#include "features/matching/pages.h"
#include "features/requests/words.h"
#include "lib/db/db.h"

const char *matching_arg(const struct ledger_call *call, int i)
{
    return str_equal(call->args[i], "-") ? "" : call->args[i];
}

const char *matching_step(const char *text)
{
    return text != NULL && text[0] != '\0' ? text : "-";
}

struct need_reader matching_reader(const struct ledger_call *call)
{
    return (struct need_reader){call->store, call->catalogue, call->station, call->arena};
}

const char *matching_measure(struct ledger_call *call, const char *ticket)
{
    struct right_matter rights;
    struct request_words words = {.text = {TYPED_NONE, ""}};
    struct query *query =
        db_query(store_db(call->store),
                 "SELECT kind, note, turn FROM ticket_event WHERE ticket = ?1 AND kind"
                 " IN('done','refuse','refer','delay','reopen') ORDER BY turn DESC LIMIT 1",
                 "s", ticket);
    if (query_next(query)) {
        struct request_event event = {query_text(query, 0), query_text(query, 1),
                                      query_int(query, 2)};
        if (!str_equal(event.kind, op_kind_word(OP_REOPEN)) &&
            member_matter(call->store, call->member, ticket, &rights)) {
            words = request_words_read(call->store, call->keys, call->member, &rights, event,
                                       call->arena);
        }
        query_end(query);
    }
    if (words.is_typed && words.text.state == TYPED_READ && call->keys != NULL) {
        call->page.has_opened = true;
    }
    return request_words_say(call->lang, words);
}

bool matching_may_edit(const struct ledger_call *call)
{
    return ledger_may(call, RIGHT_EDIT, "");
}

const char *matching_line(struct ledger_call *call, const char *one, const char *other)
{
    return LP(call, "%s%s%s", one, one[0] != '\0' && other[0] != '\0' ? " · " : "", other);
}

void matching_add_link(struct ledger_call *call, const char *id, const char *icon,
                       const char *label, const char *line, const char *go)
{
    ledger_add(
        call,
        (struct outline_part){
            .kind = OUTLINE_ROW, .id = id, .icon = icon, .label = label, .line = line, .go = go});
}

struct matching_options matching_list_options(struct ledger_call *call, const char *of)
{
#define TIME_WORD(name, word) word,
    static const char *const times[] = {OFFER_TIME_LIST(TIME_WORD)};
    enum { TIMES = sizeof times / sizeof times[0] };
    const struct catalogue *all = call->catalogue;
    size_t helps = catalogue_len(all, CONTENT_HELP), partners = catalogue_len(all, CONTENT_PARTNER);
    struct matching_options out = {
        arena_array(call->arena, TIMES + helps + all->grids_len + partners, sizeof *out.all), 0};
    for (size_t k = 0; str_equal(of, "time") && k < TIMES; k++) {
        out.all[out.n++] = (struct ledger_option){
            .id = times[k], .label = text_word(call->lang, "offer_time", times[k])};
    }
    for (size_t k = 0; str_equal(of, "kind") && k < helps; k++) {
        const struct help *help = &catalogue_helps(all)[k];
        if (str_equal(help->station, call->station)) {
            out.all[out.n++] =
                (struct ledger_option){.id = help->id, .label = text_in(help->name, call->lang)};
        }
    }
    for (size_t k = 0; str_equal(of, "grid") && k < all->grids_len; k++) {
        const struct grid *grid = &all->grids[k];
        if (str_equal(grid->station, call->station)) {
            out.all[out.n++] =
                (struct ledger_option){.id = grid->id, .label = text_in(grid->name, call->lang)};
        }
    }
    for (size_t k = 0; str_equal(of, "partner") && k < partners; k++) {
        const struct partner *partner = &catalogue_partners(all)[k];
        if (str_equal(partner->station, call->station)) {
            out.all[out.n++] = (struct ledger_option){.id = partner->id,
                                                      .label = text_in(partner->name, call->lang)};
        }
    }
    return out;
}

const char *matching_set_words(struct ledger_call *call, const char *of, const char *set)
{
    return str_equal(of, "kind") ? offer_kinds_words(call->catalogue, set, call->lang, call->arena)
           : str_equal(of, "grid")
               ? offer_grids_words(call->catalogue, set, call->lang, call->arena)
               : offer_times_words(set, call->lang, call->arena);
}

struct offers matching_offers(struct ledger_call *call, instant since)
{
    struct offers offers = {0};
    offers.all =
        offer_list_at(call->store, call->catalogue, call->station, since, call->arena, &offers.len);
    return offers;
}

const char *matching_list_path(struct ledger_call *call, enum offer_sort sort)
{
    return sort == OFFER_JOB ? MATCHING_JOBS : LP(call, "matching/list/%s", offer_sort_word(sort));
}

const char *matching_entry_path(struct ledger_call *call, const struct offer *like)
{
    return LP(call, "matching/enter/%s/%s/%s/%s/%s/%s", offer_sort_word(like->sort),
              matching_step(like->id), matching_step(like->kinds), matching_step(like->grids),
              matching_step(like->times), matching_step(like->partner));
}

bool matching_is_of_kind(struct ledger_call *call, const struct need *need,
                         const struct offer *offer)
{
    return offer->sort != OFFER_JOB && need->kinds[0] != '\0' && offer->kinds[0] != '\0' &&
           id_sets_meet(call->arena, need->kinds, offer->kinds);
}

bool matching_fits(struct ledger_call *call, const struct need *need, const struct offer *offer)
{
    return matching_is_of_kind(call, need, offer) &&
           id_sets_meet(call->arena, need->grids, offer->grids) &&
           id_sets_meet(call->arena, need->times, offer->times);
}

const char *matching_need_title(struct ledger_call *call, const struct need *need)
{
    const char *name = text_in(need->request->name, call->lang);
    const char *what = text_in(need->what, call->lang);
    return str_equal(name, what) ? name : LF(call, MSG_MATCHING_PAIR, name, what);
}

const char *matching_terms(struct ledger_call *call, const char *grids, const char *times)
{
    return matching_line(
        call,
        grids[0] != '\0' ? offer_grids_words(call->catalogue, grids, call->lang, call->arena) : "",
        times[0] != '\0' ? offer_times_words(times, call->lang, call->arena) : "");
}

const char *matching_need_terms(struct ledger_call *call, const struct need *need)
{
    char shown[NUMBER_SHOWN_SIZE];
    number_show(need->ticket, shown);
    return matching_line(call, matching_terms(call, need->grids, need->times), shown);
}

const char *matching_offer_terms(struct ledger_call *call, const struct offer *offer)
{
    return matching_line(
        call, offer_from_words(call->catalogue, offer, call->lang, call->arena),
        offer->sort == OFFER_JOB ? offer->pay : matching_terms(call, offer->grids, offer->times));
}

const char *matching_taker(struct ledger_call *call, const struct need *need)
{
    struct need_reader reader = matching_reader(call);
    const char *name = need_taker(&reader, need->ticket);
    for (size_t i = 0; i < catalogue_len_ever(call->catalogue, CONTENT_PARTNER); i++) {
        if (str_equal(catalogue_partner_ever(call->catalogue, i)->name.zh, name)) {
            return text_in(catalogue_partner_ever(call->catalogue, i)->name, call->lang);
        }
    }
    return text_said(call->lang, name);
}

static const char *icon_of(struct ledger_call *call, const char *kinds, const char *otherwise)
{
    const char *first = id_set_next(call->arena, &kinds);
    const struct help *help = first != NULL ? catalogue_recall_help(call->catalogue, first) : NULL;
    return help != NULL ? help->icon : otherwise;
}

struct outline_part matching_need_row(struct ledger_call *call, const struct need *need, size_t n)
{
    return (struct outline_part){.kind = OUTLINE_ROW,
                                 .id = LP(call, "need.%zu", n),
                                 .icon = icon_of(call, need->kinds, need->request->icon),
                                 .label = matching_need_title(call, need),
                                 .line = matching_need_terms(call, need),
                                 .go = LP(call, "matching/need/%s", need->ticket)};
}

struct outline_part matching_offer_row(struct ledger_call *call, const struct offer *offer,
                                       size_t n)
{
    struct outline_part row = {
        .kind = OUTLINE_ROW,
        .id = LP(call, "%s.%zu", offer->sort == OFFER_JOB ? "job" : "offer", n),
        .icon = icon_of(call, offer->kinds, "briefcase"),
        .label = text_in(offer->what, call->lang),
        .line = matching_offer_terms(call, offer),
        .go = LP(call, "matching/offer/%s", offer->id)};
    if (offer->until != 0 && offer->until <= call->now + OFFER_REMIND_S) {
        row.tone = OUTLINE_CAUTION;
        row.tag = LT(call, offer->until > call->now ? MSG_MATCHING_ENDING : MSG_MATCHING_LAPSED);
    } else if (offer->sort == OFFER_JOB) {
        row.tag = LF(call, MSG_MATCHING_UNTIL_SHORT,
                     text_date(call->arena, call->lang, offer->until - 1));
    }
    return row;
}

void matching_add_need(struct ledger_call *call, const struct need *need, struct outline_part row,
                       bool is_first)
{
    char number[NUMBER_SHOWN_SIZE];
    number_show(need->ticket, number);
    if (is_first) {
        ROW_HEADS(call, MSG_TABLE_WHAT, MSG_MATCHING_TERMS, MSG_MATCHING_NUMBER, MSG_MATCHING_OWNER,
                  MSG_TABLE_STATE);
    }
    ROW_ADD(call, row, matching_terms(call, need->grids, need->times),
            arena_strdup(call->arena, number),
            need->owner[0] != '\0' ? ledger_member_name(call, need->owner)
                                   : LT(call, MSG_MATCHING_NOBODY));
}

void matching_add_offer(struct ledger_call *call, const struct offer *offer,
                        struct outline_part row, bool is_first)
{
    bool is_job = offer->sort == OFFER_JOB;
    if (is_first) {
        ROW_HEADS(call, MSG_TABLE_WHAT, MSG_MATCHING_FROM, MSG_MATCHING_DETAILS, MSG_TABLE_STATE);
    }
    ROW_ADD(call, row, offer_from_words(call->catalogue, offer, call->lang, call->arena),
            is_job ? matching_line(call, offer->place, offer->pay)
                   : matching_line(call, matching_set_words(call, "kind", offer->kinds),
                                   matching_terms(call, offer->grids, offer->times)));
}

void matching_add_offer_actions(struct ledger_call *call, const struct offer *offer,
                                const struct outline_part *row)
{
    if (!call->is_browser || offer->until == 0 || !matching_may_edit(call)) {
        return;
    }
    if (offer->until <= call->now + OFFER_REMIND_S) {
        const char *days = LN(
            call, offer_days(catalogue_find_matching(call->catalogue, call->station), offer->sort));
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_BUTTON,
                       .id = LP(call, "%s.renew", row->id),
                       .label = LF(call, MSG_MATCHING_RENEW, days),
                       .deed = ledger_deed(call, OP_OFFER_RENEW, json_pack("{ss}", "op", offer->id),
                                           NULL, NULL, LF(call, MSG_MATCHING_RENEW_SAID, days))});
    } else {
        row_add_opener(call, row, "change", LT(call, MSG_MATCHING_CHANGE),
                       matching_entry_path(call, offer));
    }
    row_add_opener(call, row, "end", LT(call, MSG_MATCHING_END),
                   LP(call, "matching/offer/%s/end", offer->id));
}
