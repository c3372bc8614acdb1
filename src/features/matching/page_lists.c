/* The lists: needs, resources, skills and partners under one filter; what was handed in; jobs. */
#include "base/str.h"
#include "features/matching/content.h"
#include "features/matching/pages.h"

enum { KIND, GRID, TIME, FILTERS };
struct view {
    const char *which;
    const char *filters[FILTERS]; /* "": all */
};

static const struct {
    const char *word;
    enum msg label;
} filters[FILTERS] = {
    {"kind", MSG_MATCHING_KIND}, {"grid", MSG_MATCHING_GRID}, {"time", MSG_MATCHING_TIME}};

static const char *path_of(struct ledger_call *call, struct view view)
{
    return LP(call, "matching/list/%s/%s/%s/%s", view.which, matching_step(view.filters[KIND]),
              matching_step(view.filters[GRID]), matching_step(view.filters[TIME]));
}

static bool passes(struct ledger_call *call, const struct view *view, const char *kinds,
                   const char *grids, const char *times)
{
    return id_sets_meet(call->arena, view->filters[KIND], kinds) &&
           id_sets_meet(call->arena, view->filters[GRID], grids) &&
           id_sets_meet(call->arena, view->filters[TIME], times);
}

static bool offer_passes(struct ledger_call *call, const struct view *view,
                         const struct offer *offer)
{
    return passes(call, view, offer->kinds, offer->grids, offer->times);
}

/* ---- the filter ---- */

static void show_filter(struct ledger_call *call, struct view view, int filter)
{
    const char *chosen = view.filters[filter];
    ledger_title(call, LT(call, filters[filter].label), NULL);
    struct matching_choice choice = {"", LT(call, MSG_MATCHING_ALL)};
    for (size_t i = 0; choice.id != NULL;
         choice = matching_choice(call, filters[filter].word, i++)) {
        view.filters[filter] = choice.id;
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = LP(call, "only.%s", choice.id[0] != '\0' ? choice.id : "all"),
                             .label = choice.name,
                             .state = str_equal(chosen, choice.id) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = path_of(call, view)});
    }
}

static void add_head(struct ledger_call *call, const struct view *view)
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
        struct view other = *view;
        other.which = tabs[i].word;
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                               .id = LP(call, "tab.%s", tabs[i].word),
                                               .label = LT(call, tabs[i].label),
                                               .state = str_equal(view->which, tabs[i].word)
                                                            ? OUTLINE_CHOSEN
                                                            : OUTLINE_PLAIN,
                                               .go = path_of(call, other)});
    }
    for (int i = 0; i < FILTERS; i++) {
        bool is_set = view->filters[i][0] != '\0';
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_TOOL,
                       .id = LP(call, "filter.%s", filters[i].word),
                       .icon = "down",
                       .label = is_set ? matching_set_words(call, filters[i].word, view->filters[i])
                                       : LT(call, filters[i].label),
                       .state = is_set ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                       .go = LP(call, "%s/%s", path_of(call, *view), filters[i].word)});
    }
}

/* ---- under it ---- */

static size_t add_needs(struct ledger_call *call, const struct view *view)
{
    struct need_reader reader = matching_reader(call);
    struct needs needs = need_list_open(&reader);
    struct offers offers = matching_offers(call, call->now);
    size_t n = 0;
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
        ledger_add(call, row);
    }
    return n;
}

static void add_new(struct ledger_call *call, const struct offer *like, enum msg label)
{
    if (matching_may_edit(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "matching.add",
                                               .icon = "plus",
                                               .label = LT(call, label),
                                               .is_aside = true,
                                               .go = matching_entry_path(call, like)});
    }
}

static size_t add_offers(struct ledger_call *call, const struct view *view, enum offer_sort sort)
{
    struct offers offers = matching_offers(call, call->now - OFFER_LAPSED_S);
    size_t n = 0;
    for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
        if (offer->sort == sort && offer_passes(call, view, offer)) {
            ledger_add(call, matching_offer_row(call, offer, ++n));
        }
    }
    add_new(call, &(struct offer){.sort = sort, .kinds = view->filters[KIND]},
            sort == OFFER_JOB ? MSG_MATCHING_NEW_JOB : MSG_MATCHING_ADD);
    return n;
}

static size_t add_partners(struct ledger_call *call, const struct view *view)
{
    struct offers offers = matching_offers(call, call->now);
    bool is_all = !view->filters[KIND][0] && !view->filters[GRID][0] && !view->filters[TIME][0];
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_PARTNER); i++) {
        const struct partner *partner = &catalogue_partners(call->catalogue)[i];
        const char **names = arena_array(call->arena, offers.len, sizeof *names);
        size_t len = 0;
        for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
            if (str_equal(offer->partner, partner->id) && offer_passes(call, view, offer)) {
                names[len++] = text_in(offer->what, call->lang);
            }
        }
        if (len > 0 || (is_all && str_equal(partner->station, call->station))) {
            matching_add_link(call, LP(call, "partner.%zu", ++n), partner->icon,
                              text_in(partner->name, call->lang),
                              len > 0 ? text_join(call->arena, call->lang, names, len) : NULL,
                              LP(call, "matching/partner/%s", partner->id));
        }
    }
    return n;
}

bool matching_show_list(struct ledger_call *call)
{
    struct view view = {call->args[1][0] != '\0' ? call->args[1] : "needs",
                        {matching_arg(call, 2), matching_arg(call, 3), matching_arg(call, 4)}};
    enum offer_sort sort = OFFER_RESOURCE;
    bool is_needs = str_equal(view.which, "needs"), is_partners = str_equal(view.which, "partners");
    if (!is_needs && !is_partners && (!offer_sort_parse(view.which, &sort) || sort == OFFER_JOB)) {
        return false;
    }
    for (int i = 0; i < FILTERS; i++) {
        if (str_equal(call->args[5], filters[i].word)) {
            show_filter(call, view, i);
            return true;
        }
    }
    call->page.up = "";
    add_head(call, &view);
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
                 LF(call, MSG_MATCHING_JOBS_LINE, LN(call, days)));
    if (add_offers(call, &(struct view){"", {"", "", ""}}, OFFER_JOB) == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_MATCHING_JOBS_NONE),
                    LT(call, MSG_MATCHING_JOBS_NONE_LINE));
    }
    return days > 0;
}

bool matching_show_confirm(struct ledger_call *call)
{
    struct offers offers = matching_offers(call, call->now);
    size_t n = 0;
    call->page.up = LEDGER_TO_DESK;
    ledger_title(call, LT(call, MSG_MATCHING_TO_CONFIRM), NULL);
    for (const struct offer *offer = offers.all; offer < offers.all + offers.len; offer++) {
        if (offer->until != 0 && offer->until <= call->now + OFFER_REMIND_S) {
            ledger_add(call, matching_offer_row(call, offer, ++n));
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
    struct needs handed = need_list_handed_in(&reader);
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
        ledger_add(call, row);
    }
    if (handed.len == 0) {
        ledger_note(call, OUTLINE_GOOD, LT(call, MSG_MATCHING_INCOMING_NONE), NULL);
    }
    return matching_may_edit(call);
}
