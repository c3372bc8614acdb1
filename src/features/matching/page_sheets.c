/* What is printed: open needs beside offers for the council, and what became of each
 * need. Neither opens an envelope. */
#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/passed_words.h"
#include "features/matching/pages.h"
#include "lib/db/rehearsal.h"

enum { SETTLED_DAYS = 30 };

static const char *below(struct ledger_call *call, const char *lines, const char *line)
{
    return LP(call, "%s%s%s", lines, lines[0] != '\0' ? "\n" : "", line);
}

/* ---- the council ---- */

struct tally {
    size_t needs, offers;
};

static const char *numbered(struct ledger_call *call, const char *lines, size_t n, const char *what,
                            const char *terms)
{
    return below(call, lines, LP(call, "%zu. %s", n, matching_line(call, what, terms)));
}

/* Its needs that nobody has been given, then what is on offer of it. Guests take the sheet home, so
 * it has no ticket's number, by which that ticket is looked up. */
static struct tally print_kind(struct ledger_call *call, struct ledger_option kind,
                               struct needs needs, struct offers offers)
{
    struct tally tally = {0};
    const char *wanted = "", *offered = "";
    for (const struct need *need = needs.all; need < needs.all + needs.len; need++) {
        if (id_set_has(need->kinds, kind.id) && matching_taker(call, need)[0] == '\0') {
            tally.needs++;
            wanted = numbered(call, wanted, tally.needs, matching_need_title(call, need),
                              matching_terms(call, need->grids, need->times));
        }
    }
    for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
        if (id_set_has(offer->kinds, kind.id)) {
            tally.offers++;
            offered = numbered(call, offered, tally.offers, text_in(offer->what, call->lang),
                               matching_offer_terms(call, offer));
        }
    }
    if (tally.needs > 0) {
        (void)ledger_print(call, matching_line(call, kind.label, LT(call, MSG_MATCHING_NEEDS)),
                           wanted);
    }
    if (tally.offers > 0) {
        (void)ledger_print(call, matching_line(call, kind.label, LT(call, MSG_MATCHING_WHO_CAN)),
                           offered);
    }
    return tally;
}

bool matching_show_council(struct ledger_call *call)
{
    const struct matching *matching = catalogue_find_matching(call->catalogue, call->station);
    const struct series *council =
        matching != NULL ? catalogue_find_series(call->catalogue, matching->series) : NULL;
    instant at = council != NULL ? catalogue_next_start(call->catalogue, council, call->now) : 0;
    struct need_reader reader = matching_reader(call);
    struct needs needs = need_list_open(&reader);
    struct offers offers = matching_offers(call, call->now);
    size_t n = 0;
    call->page.up = MATCHING_HOME;
    call->page.paper.title = LT(call, MSG_MATCHING_TITLE);
    call->page.paper.foot = LT(call, MSG_MATCHING_COUNCIL_FOOT);
    if (at != 0) {
        call->page.paper.remark =
            LP(call, "%s %s %s", text_in(council->name, call->lang),
               text_day(call->arena, call->lang, at), text_clock(call->arena, at));
    }
    ledger_title(
        call, LT(call, MSG_MATCHING_COUNCIL),
        below(call, at != 0 ? call->page.paper.remark : "", LT(call, MSG_MATCHING_COUNCIL_LINE)));
    for (size_t i = 0; i < catalogue_len_ever(call->catalogue, CONTENT_HELP); i++) {
        const struct help *help = catalogue_help_ever(call->catalogue, i);
        struct ledger_option kind = {.id = help->id, .label = text_in(help->name, call->lang)};
        struct tally tally = print_kind(call, kind, needs, offers);
        if (tally.needs + tally.offers == 0) {
            continue;
        }
        if (n++ == 0) {
            ROW_HEADS(call, MSG_MATCHING_KIND, MSG_MATCHING_NEEDS, MSG_MATCHING_RESOURCES,
                      MSG_TABLE_STATE);
        }
        struct outline_part row = {
            .kind = OUTLINE_ROW,
            .id = LP(call, "kind.%s", kind.id),
            .icon = help->icon,
            .label = kind.label,
            .line = LF(call, MSG_MATCHING_TALLY, LN(call, (int64_t)tally.needs),
                       LN(call, (int64_t)tally.offers)),
            .tag = tally.offers == 0 ? LT(call, MSG_MATCHING_UNMATCHED) : NULL,
            .tone = OUTLINE_CAUTION,
            .go = help->retired_at == 0 ? LP(call, MATCHING_HOME "/_kind.%s", kind.id)
                                        : MATCHING_HOME};
        ROW_ADD(call, row, LN(call, (int64_t)tally.needs), LN(call, (int64_t)tally.offers));
    }
    return true;
}

/* ---- what became of it ---- */

enum progress { UNANSWERED, UNDER_WAY, SETTLED, PROGRESS_COUNT };

/* Nobody has it, or its time has passed. */
static bool is_overdue(const struct ledger_call *call, const struct need *need)
{
    return !need->has_come && request_is_overdue(need->status.state, need->due_at, call->now);
}

static enum progress progress_of(const struct ledger_call *call, const struct need *need)
{
    return need->is_closed                                    ? SETTLED
           : need->owner[0] == '\0' || is_overdue(call, need) ? UNANSWERED
                                                              : UNDER_WAY;
}

static void add_delivered(struct ledger_call *call, const struct need *need, size_t n)
{
    struct outline_part row = matching_need_row(call, need, n);
    const char *taker = matching_taker(call, need);
    const char *measure = matching_measure(call, need->ticket);
    const char *line = row.line;
    bool is_late = is_overdue(call, need);
    if (need->owner[0] != '\0') {
        line = below(call, line,
                     below(call,
                           LF(call, MSG_MATCHING_PAIR, LT(call, MSG_MATCHING_OWNER),
                              ledger_member_name(call, need->owner)),
                           LF(call, MSG_MATCHING_PAIR, LT(call, MSG_MATCHING_TAKER),
                              taker[0] != '\0' ? taker : LT(call, MSG_MATCHING_OURSELVES))));
    }
    if (measure[0] != '\0') {
        line =
            below(call, line, LF(call, MSG_MATCHING_PAIR, LT(call, MSG_MATCHING_MEASURE), measure));
    }
    row.line = line;
    row.is_personal = measure[0] != '\0'; /* staff's own words may tell of anybody */
    row.tag = is_late ? LT(call, MSG_MATCHING_OVERDUE)
                      : request_say(call->lang, &need->status, TOLD_STAFF);
    row.tone = is_late ? OUTLINE_WRONG : OUTLINE_INFO;
    if (n == 1) {
        ROW_HEADS(call, MSG_TABLE_WHAT, MSG_MATCHING_TERMS, MSG_MATCHING_NUMBER, MSG_MATCHING_OWNER,
                  MSG_MATCHING_TAKER, MSG_MATCHING_MEASURE, MSG_TABLE_STATE);
    }
    bool has_owner = need->owner[0] != '\0';
    char *number = arena_alloc(call->arena, NUMBER_SHOWN_SIZE);
    number_show(need->ticket, number);
    ROW_ADD(call, row, matching_terms(call, need->grids, need->times), number,
            has_owner ? ledger_member_name(call, need->owner) : LT(call, MSG_MATCHING_NOBODY),
            has_owner && taker[0] == '\0' ? LT(call, MSG_MATCHING_OURSELVES) : taker, measure);
    (void)ledger_print(call, matching_line(call, row.label, row.tag), line);
}

bool matching_show_delivery(struct ledger_call *call)
{
    static const struct {
        const char *word;
        enum msg label;
    } tabs[PROGRESS_COUNT] = {{"unanswered", MSG_MATCHING_UNANSWERED},
                              {"working", MSG_MATCHING_UNDER_WAY},
                              {"settled", MSG_MATCHING_SETTLED}};
    struct need_reader reader = matching_reader(call);
    int shown = UNANSWERED;
    for (int i = 0; i < PROGRESS_COUNT; i++) {
        shown = str_equal(call->args[1], tabs[i].word) ? i : shown;
    }
    call->page.up = "";
    ledger_title(call, LT(call, MSG_MATCHING_DELIVERY),
                 shown == SETTLED ? LF(call, MSG_MATCHING_SETTLED_LINE, LN(call, SETTLED_DAYS))
                                  : LT(call, MSG_MATCHING_DELIVERY_LINE));
    for (int i = 0; i < PROGRESS_COUNT; i++) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TAB,
                                         .id = LP(call, "tab.%s", tabs[i].word),
                                         .label = LT(call, tabs[i].label),
                                         .state = i == shown ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                         .go = LP(call, "matching/delivery/%s", tabs[i].word)});
    }
    struct needs needs = shown == SETTLED
                             ? need_list_closed(&reader, call->now - SETTLED_DAYS * (instant)DAY_S)
                             : need_list_open(&reader);
    size_t n = 0;
    call->page.paper.foot = LT(call, MSG_MATCHING_FOR_STAFF);
    for (struct rehearsal r = db_rehearse(store_db(call->store), needs.len); rehearsal_next(&r);) {
        if ((int)progress_of(call, &needs.all[r.i]) == shown) {
            (void)matching_measure(call, needs.all[r.i].ticket);
            (void)matching_taker(call, &needs.all[r.i]);
        }
    }
    for (const struct need *need = needs.all; need < needs.all + needs.len; need++) {
        if ((int)progress_of(call, need) == shown) {
            add_delivered(call, need, ++n);
        }
    }
    if (n == 0) {
        ledger_note(
            call, shown == UNANSWERED ? OUTLINE_GOOD : OUTLINE_INFO,
            LT(call, shown == UNANSWERED ? MSG_MATCHING_ALL_ANSWERED : MSG_MATCHING_NONE_NEEDS),
            NULL);
    } else {
        call->page.paper.title =
            matching_line(call, LT(call, MSG_MATCHING_DELIVERY), LT(call, tabs[shown].label));
    }
    return true;
}
