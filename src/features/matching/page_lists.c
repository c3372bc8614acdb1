/* The lists: needs, resources, skills and partners under one filter; what was handed in; jobs. */
#include "base/str.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/tables.h"
#include "features/matching/content.h"
#include "features/matching/pages.h"
#include "lib/db/rehearsal.h"

enum { KIND, GRID, TIME, FILTERS };
struct view {
    const char *which;
    const char *filters[FILTERS]; /* "": all */
};

static const struct {
    const char *word;
    enum msg label, all;
} filters[FILTERS] = {{"kind", MSG_MATCHING_KIND, MSG_MATCHING_ALL_KINDS},
                      {"grid", MSG_MATCHING_GRID, MSG_MATCHING_ALL_GRIDS},
                      {"time", MSG_MATCHING_TIME, MSG_MATCHING_ALL_TIMES}};

static bool passes(struct ledger_call *call, const struct view *view, const char *kinds,
                   const char *grids, const char *times)
{
    return (view->filters[KIND][0] == '\0' || kinds[0] != '\0') &&
           id_sets_meet(call->arena, view->filters[KIND], kinds) &&
           id_sets_meet(call->arena, view->filters[GRID], grids) &&
           id_sets_meet(call->arena, view->filters[TIME], times);
}

static bool offer_passes(struct ledger_call *call, const struct view *view,
                         const struct offer *offer)
{
    return passes(call, view, offer->kinds, offer->grids, offer->times);
}

/* ---- the filter ---- */

static void add_head(struct ledger_call *call, struct view *view)
{
    static const struct {
        const char *word;
        enum msg label;
    } tabs[] = {{"needs", MSG_MATCHING_NEEDS},
                {"resource", MSG_MATCHING_RESOURCES},
                {"skill", MSG_MATCHING_SKILLS},
                {"partners", MSG_MATCHING_PARTNERS}};
    ledger_title(call, LT(call, MSG_MATCHING_TITLE), NULL);
    for (size_t i = 0; i < sizeof tabs / sizeof tabs[0]; i++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                               .id = LP(call, "tab.%s", tabs[i].word),
                                               .label = LT(call, tabs[i].label),
                                               .state = str_equal(view->which, tabs[i].word)
                                                            ? OUTLINE_CHOSEN
                                                            : OUTLINE_PLAIN,
                                               .go = LP(call, "matching/list/%s", tabs[i].word)});
    }
    for (int i = 0; i < FILTERS; i++) {
        struct matching_options options = matching_list_options(call, filters[i].word);
        view->filters[i] = ledger_filter(call, filters[i].word, LT(call, filters[i].label),
                                         LT(call, filters[i].all), options.all, options.n);
    }
}

/* ---- under it ---- */

static size_t add_needs(struct ledger_call *call, const struct view *view)
{
    struct need_reader reader = matching_reader(call);
    struct needs needs = need_list_open(&reader);
    struct offers offers = matching_offers(call, call->now);
    size_t n = 0;
    for (struct rehearsal r = db_rehearse(store_db(call->store), needs.len); rehearsal_next(&r);) {
        (void)matching_taker(call, &needs.all[r.i]);
    }
    for (const struct need *need = needs.all; need < needs.all + needs.len; need++) {
        if (!passes(call, view, need->kinds, need->grids, need->times)) {
            continue;
        }
        int64_t fitting = 0;
        for (size_t i = 0; i < offers.len; i++) {
            fitting += matching_fits(call, need, &offers.all[i]);
        }
        struct outline_part row = matching_need_row(call, need, ++n);
        bool is_ordered = matching_taker(call, need)[0] != '\0';
        row.tone = is_ordered ? OUTLINE_GOOD : fitting > 0 ? OUTLINE_INFO : OUTLINE_CAUTION;
        row.tag = is_ordered    ? LT(call, MSG_MATCHING_ORDERED)
                  : fitting > 0 ? LF(call, MSG_MATCHING_FITTING, LN(call, fitting))
                                : LT(call, MSG_MATCHING_UNMATCHED);
        matching_add_need(call, need, row, n == 1);
        if (!is_ordered) {
            row_add_opener(call, &row, "find", LT(call, MSG_MATCHING_FIND), row.go);
        }
    }
    return n;
}

static void add_new(struct ledger_call *call, const struct offer *like, enum msg label)
{
    if (matching_may_edit(call) &&
        offer_days(catalogue_find_matching(call->catalogue, call->station), like->sort) > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "matching.add",
                                               .icon = "plus",
                                               .label = LT(call, label),
                                               .is_aside = true,
                                               .go = matching_entry_path(call, like)});
    }
}

static void add_listed(struct ledger_call *call, const struct offer *offer, size_t n)
{
    struct outline_part row = matching_offer_row(call, offer, n);
    matching_add_offer(call, offer, row, n == 1);
    matching_add_offer_actions(call, offer, &row);
}

static size_t add_offers(struct ledger_call *call, const struct view *view, enum offer_sort sort)
{
    struct offers offers = matching_offers(call, call->now - OFFER_LAPSED_S);
    size_t n = 0;
    for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
        if (offer->sort == sort && offer_passes(call, view, offer)) {
            add_listed(call, offer, ++n);
        }
    }
    add_new(call, &(struct offer){.sort = sort, .kinds = view->filters[KIND]},
            sort == OFFER_JOB ? MSG_MATCHING_NEW_JOB : MSG_MATCHING_ADD);
    return n;
}

/* A retired partner is listed until the needs that were given to it are closed. */
static bool is_listed(struct ledger_call *call, const struct partner *partner)
{
    if (catalogue_find_partner(call->catalogue, partner->id) != NULL) {
        return true;
    }
    struct need_reader reader = matching_reader(call);
    struct needs needs = need_list_ordered(&reader, partner->id, NULL);
    bool has_open = false;
    for (size_t i = 0; i < needs.len; i++) {
        has_open = has_open || !needs.all[i].is_closed;
    }
    return has_open;
}

static size_t add_partners(struct ledger_call *call, const struct view *view)
{
    struct offers offers = matching_offers(call, call->now);
    bool is_all = !view->filters[KIND][0] && !view->filters[GRID][0] && !view->filters[TIME][0];
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len_ever(call->catalogue, CONTENT_PARTNER); i++) {
        const struct partner *partner = catalogue_partner_ever(call->catalogue, i);
        const char **names = arena_array(call->arena, offers.len, sizeof *names);
        size_t len = 0;
        for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
            if (str_equal(offer->partner, partner->id) && offer_passes(call, view, offer)) {
                names[len++] = text_in(offer->what, call->lang);
            }
        }
        if (len > 0 ||
            (is_all && str_equal(partner->station, call->station) && is_listed(call, partner))) {
            struct outline_part row = {
                .kind = OUTLINE_ROW,
                .id = LP(call, "partner.%zu", ++n),
                .icon = partner->icon,
                .label = text_in(partner->name, call->lang),
                .line = len > 0 ? text_join(call->arena, call->lang, names, len) : NULL,
                .go = LP(call, "matching/partner/%s", partner->id)};
            if (n == 1) {
                ROW_HEADS(call, MSG_TABLE_NAME, MSG_MATCHING_WHAT, MSG_MATCHING_PHONE);
            }
            ledger_add(call, row);
            if (call->is_browser) {
                ledger_value(call, row.line);
                ledger_value(call, text_phone_written(call->arena, partner->phone));
            }
        }
    }
    return n;
}

bool matching_show_list(struct ledger_call *call)
{
    struct view view = {call->args[1][0] != '\0' ? call->args[1] : "needs", {"", "", ""}};
    enum offer_sort sort = OFFER_RESOURCE;
    bool is_needs = str_equal(view.which, "needs"), is_partners = str_equal(view.which, "partners");
    if (!is_needs && !is_partners && (!offer_sort_parse(view.which, &sort) || sort == OFFER_JOB)) {
        return false;
    }
    call->page.up = "";
    add_head(call, &view);
    if (catalogue_find_matching(call->catalogue, call->station) == NULL) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_OUTLIVING_NOTE), NULL);
    }
    size_t n = is_needs      ? add_needs(call, &view)
               : is_partners ? add_partners(call, &view)
                             : add_offers(call, &view, sort);
    if (n == 0) {
        ledger_note(
            call, OUTLINE_INFO,
            LT(call, is_needs ? MSG_MATCHING_NONE_NEEDS : MSG_MATCHING_NONE_OFFERS),
            LT(call, is_needs ? MSG_MATCHING_NONE_NEEDS_LINE : MSG_MATCHING_NONE_OFFERS_LINE));
    }
    if (is_needs) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "matching.sheet",
                                               .icon = "table",
                                               .label = LT(call, MSG_MATCHING_COUNCIL),
                                               .is_aside = true,
                                               .go = "matching/council"});
    }
    return true;
}

/* ---- the others ---- */

bool matching_show_jobs(struct ledger_call *call)
{
    int32_t days = offer_days(catalogue_find_matching(call->catalogue, call->station), OFFER_JOB);
    call->page.up = "";
    ledger_title(call, LT(call, MSG_MATCHING_JOBS),
                 days > 0 ? LF(call, MSG_MATCHING_JOBS_LINE, LN(call, days))
                          : LT(call, MSG_OUTLIVING_NOTE));
    size_t n = add_offers(call, &(struct view){"", {"", "", ""}}, OFFER_JOB);
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_MATCHING_JOBS_NONE),
                    LT(call, MSG_MATCHING_JOBS_NONE_LINE));
    }
    return days > 0 || n > 0;
}

bool matching_show_confirm(struct ledger_call *call)
{
    struct offers offers = matching_offers(call, call->now);
    size_t n = 0;
    call->page.up = LEDGER_TO_DESK;
    ledger_title(call, LT(call, MSG_MATCHING_TO_CONFIRM), NULL);
    for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
        if (offer->until != 0 && offer->until <= call->now + OFFER_REMIND_S) {
            add_listed(call, offer, ++n);
        }
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_GOOD, LT(call, MSG_MATCHING_TO_CONFIRM_NONE), NULL);
    }
    return true;
}

bool matching_show_incoming(struct ledger_call *call)
{
    struct need_reader reader = matching_reader(call);
    struct needs handed = need_list_handed_in(&reader, call->now);
    call->page.up = LEDGER_TO_DESK;
    ledger_title(call, LT(call, MSG_MATCHING_INCOMING), NULL);
    for (size_t i = 0; i < handed.len; i++) {
        const struct need *one = &handed.all[i];
        struct outline_part row = matching_need_row(call, one, i + 1);
        bool is_skill = need_offering(&reader, one->request->id)->is_skill;
        row.id = LP(call, "handed.%zu", i + 1);
        row.go = matching_entry_path(
            call, &(struct offer){.id = one->ticket,
                                  .sort = is_skill ? OFFER_SKILL : OFFER_RESOURCE,
                                  .kinds = one->kinds,
                                  .grids = one->grids,
                                  .times = one->times});
        matching_add_need(call, one, row, i == 0);
        row_add_opener(call, &row, "enter", LT(call, MSG_MATCHING_SAVE), row.go);
    }
    if (handed.len == 0) {
        ledger_note(call, OUTLINE_GOOD, LT(call, MSG_MATCHING_INCOMING_NONE), NULL);
    }
    return matching_may_edit(call);
}
