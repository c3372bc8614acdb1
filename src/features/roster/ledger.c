/* The roster's first page, and the lists that answer: who is in a grid's team, who can do what,
 * which buildings have nobody, who offers to join. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/teams.h"
#include "core/store/internal.h"
#include "features/roster/pages.h"

static void put_add(const struct roster_view *view)
{
    roster_link(view, OUTLINE_MAIN, "roster.add", LT(view->call, MSG_ROSTER_ADD),
                "roster/enter/new", false);
}

/* ---- teams ---- */

static void put_person(struct roster_view *view, const struct roster_card *person, enum msg head,
                       const char *more)
{
    struct ledger_call *call = view->call;
    struct outline_part row = roster_row(view, person);
    roster_add_row(view, person, row, head, more, MSG_ROSTER_CORRECT);
    row_add_opener(call, &row, "change", LT(call, MSG_ROSTER_CORRECT),
                   LP(call, "roster/enter/%s", person->id));
}

static const char *say_abilities(const struct roster_view *view, const json_t *abilities)
{
    struct ledger_call *call = view->call;
    struct roster_terms all = view->roster->abilities;
    const char **names = (const char **)arena_array(call->arena, all.n + 1, sizeof(const char *));
    size_t n = 0;
    for (size_t i = 0; i < all.n; i++) {
        if (json_object_get(abilities, all.at[i].id) != NULL) {
            names[n++] = roster_text(view, all.at[i].name);
        }
    }
    return text_join(call->arena, call->lang, names, n);
}

/* A kiosk has a tab for each term, and a browser a filter beside the tabs of the roster. The path
 * may name one in both. */
static const char *choose(const struct roster_view *view, const char *name, enum msg label,
                          const struct ledger_option *options, size_t n)
{
    struct ledger_call *call = view->call;
    const char *chosen = call->args[1];
    if (call->is_browser && chosen[0] == '\0') {
        return ledger_filter(call, name, LT(call, label),
                             LT(call, label == MSG_MATCHING_GRID ? MSG_MATCHING_ALL_GRIDS
                                                                 : MSG_ROSTER_ALL_ABILITIES),
                             options, n);
    }
    roster_link(view, OUTLINE_TAB, LP(call, "%s.all", name), LT(call, MSG_ROSTER_EVERYBODY),
                LP(call, "roster/%s", call->args[0]), chosen[0] == '\0');
    for (size_t i = 0; i < n; i++) {
        roster_link(view, OUTLINE_TAB, LP(call, "%s.%s", name, options[i].id), options[i].label,
                    LP(call, "roster/%s/%s", call->args[0], options[i].id),
                    str_equal(chosen, options[i].id));
    }
    return chosen;
}

static void put_short(const struct roster_view *view, const char *grid)
{
    struct ledger_call *call = view->call;
    const char **lacks = arena_array(call->arena, view->roster->posts.n, sizeof *lacks);
    size_t n = 0;
    for (size_t p = 0; p < view->roster->posts.n; p++) {
        const struct roster_term *post = &view->roster->posts.at[p];
        int32_t lack = post->per_grid;
        for (size_t i = 0; i < view->people.n; i++) {
            const json_t *notes = view->people.at[i].notes;
            lack -= str_equal(row_text(notes, "post"), post->id) &&
                    str_equal(row_text(notes, "grid"), grid);
        }
        if (lack > 0) {
            lacks[n++] = LF(call, MSG_ROSTER_SHORT, roster_text(view, post->name), LN(call, lack));
        }
    }
    if (n > 0) {
        ledger_note(call, OUTLINE_CAUTION, text_join(call->arena, call->lang, lacks, n), NULL);
    }
}

static bool show_team(struct roster_view *view)
{
    struct ledger_call *call = view->call;
    const char *grid = call->args[1];
    if (grid[0] != '\0' && roster_find_grid(call->catalogue, call->station, grid) == NULL) {
        return false;
    }
    ledger_title(call, LT(call, MSG_ROSTER_TITLE), NULL);
    struct ledger_option *options = NULL;
    size_t n = roster_list_grids(view, &options);
    grid = choose(view, "grid", MSG_MATCHING_GRID, options, n);
    const char *words = call->is_browser ? ledger_search(call, LT(call, MSG_VOLUNTEER_FIND)) : "";
    if (grid[0] != '\0') {
        put_short(view, grid);
    }
    roster_rehearse_names(view);
    for (size_t i = 0; i < view->people.n; i++) {
        const struct roster_card *person = &view->people.at[i];
        if ((grid[0] == '\0' || str_equal(row_text(person->notes, "grid"), grid)) &&
            (words[0] == '\0' || strstr(roster_name(view, person), words) != NULL)) {
            put_person(view, person, MSG_ROSTER_BACKGROUND,
                       roster_term_name(view, view->roster->backgrounds,
                                        row_text(person->notes, "background")));
        }
    }
    if (view->rows == 0) {
        ledger_note(call, OUTLINE_INFO,
                    LT(call, words[0] != '\0' ? MSG_VOLUNTEER_NOT_FOUND : MSG_ROSTER_NOBODY),
                    LT(call, MSG_ROSTER_NOBODY_LINE));
    }
    put_add(view);
    call->page.up = "roster";
    return true;
}

static bool show_able(struct roster_view *view)
{
    struct ledger_call *call = view->call;
    ledger_title(call, LT(call, MSG_ROSTER_CAN),
                 call->is_browser ? NULL : LT(call, MSG_ROSTER_CAN_LINE));
    const char *chosen =
        choose(view, "can", MSG_ROSTER_ABLE, roster_list_terms(view, view->roster->abilities),
               view->roster->abilities.n);
    roster_rehearse_names(view);
    for (size_t i = 0; i < view->people.n; i++) {
        const json_t *abilities = json_object_get(view->people.at[i].notes, "abilities");
        if (chosen[0] != '\0' ? json_object_get(abilities, chosen) != NULL
                              : json_object_size(abilities) > 0) {
            put_person(view, &view->people.at[i], MSG_ROSTER_ABLE, say_abilities(view, abilities));
        }
    }
    if (view->rows == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_ROSTER_NOBODY), LT(call, MSG_ROSTER_CAN_NONE));
    }
    call->page.up = "roster";
    return true;
}

/* ---- buildings without a head ---- */

/* The first post of a building; NULL: the station has none. */
static const struct roster_term *head_post(const struct roster *roster)
{
    for (size_t i = 0; i < roster->posts.n; i++) {
        if (roster->posts.at[i].post_level == POST_OF_BUILDING) {
            return &roster->posts.at[i];
        }
    }
    return NULL;
}

static bool is_head_post(const struct roster_view *view, const char *id)
{
    const struct roster_term *post = roster_find_term(view->roster->posts, id);
    return post != NULL && post->post_level == POST_OF_BUILDING;
}

/* A head has a card or an account for the building. An account whose card names another post, such
 * as a volunteer's, does not count. */
static bool has_head(const struct roster_view *view, const struct estate *estate, int32_t building)
{
    for (size_t i = 0; i < view->people.n; i++) {
        const json_t *notes = view->people.at[i].notes;
        if (row_int(notes, "building") == building &&
            str_equal(row_text(notes, "estate"), estate->id) &&
            is_head_post(view, row_text(notes, "post"))) {
            return true;
        }
    }
    for (size_t i = 0; i < view->wardens.n; i++) {
        const struct warden_link *link = &view->wardens.all[i];
        if (link->building == building && str_equal(link->estate, estate->id) &&
            warden_is_in_post(link, estate->station) &&
            (link->card[0] == '\0' || is_head_post(view, link->card_post))) {
            return true;
        }
    }
    return false;
}

/* Returns how many it has; `is_shown`: and adds them. */
static int put_vacant(const struct roster_view *view, const struct estate *estate, bool is_shown)
{
    struct ledger_call *call = view->call;
    int n = 0;
    for (size_t r = 0; str_equal(estate->station, call->station) && r < estate->buildings_len;
         r++) {
        for (int32_t at = estate->buildings[r].first; at <= estate->buildings[r].last; at++) {
            bool is_vacant = !has_head(view, estate, at);
            n += is_vacant;
            if (is_vacant && is_shown) {
                roster_link(view, OUTLINE_TOOL, LP(call, "place.%d", at),
                            building_name(estate, at, BUILDING_USUAL, call->lang, call->arena),
                            LP(call, "roster/enter/new/%s/%s.%d", head_post(view->roster)->id,
                               estate->id, at),
                            false);
            }
        }
    }
    return n;
}

static bool show_vacant(struct roster_view *view)
{
    struct ledger_call *call = view->call;
    const struct estate *chosen = catalogue_find_estate(call->catalogue, call->args[1]);
    if (head_post(view->roster) == NULL) {
        return false;
    }
    if (call->args[1][0] != '\0') {
        ledger_title(call, chosen != NULL ? roster_text(view, chosen->name) : NULL,
                     LT(call, MSG_ROSTER_VACANT_LINE));
        return chosen != NULL && put_vacant(view, chosen, true) > 0;
    }
    ledger_title(call, LT(call, MSG_ROSTER_VACANT),
                 is_hub(call->store) ? NULL : LT(call, MSG_ROSTER_VACANT_OFFLINE));
    int estates = 0;
    for (size_t i = 0; i < call->catalogue->estates_len; i++) {
        const struct estate *estate = &call->catalogue->estates[i];
        int n = put_vacant(view, estate, false);
        if (n > 0) {
            if (estates++ == 0) {
                ROW_HEADS(call, MSG_CARE_ESTATE, MSG_MATCHING_GRID, MSG_ROSTER_VACANT);
            }
            const struct grid *grid =
                roster_find_grid(call->catalogue, call->station, estate->grid);
            struct outline_part row = {.kind = OUTLINE_ROW,
                                       .id = LP(call, "place.%s", estate->id),
                                       .label = roster_text(view, estate->name),
                                       .tag = LF(call, MSG_ROSTER_VACANT_COUNT, LN(call, n)),
                                       .go = LP(call, "roster/vacant/%s", estate->id)};
            ROW_ADD(call, row, grid != NULL ? roster_text(view, grid->name) : "");
            row_add_opener(call, &row, "add", LT(call, MSG_ROSTER_ADD), row.go);
        }
    }
    if (estates == 0) {
        ledger_note(call, OUTLINE_GOOD, LT(call, MSG_ROSTER_VACANT_NONE), NULL);
    }
    return true;
}

/* ---- offers ---- */

/* Name and phone are read by who has taken the matter, which is on record. */
static void put_offer(const struct roster_view *view, struct query *query, int number)
{
    struct ledger_call *call = view->call;
    const char *ticket = query_text(query, 0), *owner = query_text(query, 1);
    const char *then = LP(call, "roster/enter/from.%s", ticket);
    const struct request_kind *kind = catalogue_find_request(call->catalogue, query_text(query, 3));
    struct outline_part row = {
        .kind = OUTLINE_ROW,
        .id = LP(call, "offer.%d", number),
        .label = kind != NULL ? roster_text(view, kind->name) : "",
        .line = LP(call, "%s · %s", roster_day_name(view, day_of_instant(query_int(query, 2))),
                   text_groups(call->arena, ticket, ' '))};
    if (owner[0] == '\0') {
        row.deed = ledger_deed(call, OP_TAKE, json_pack("{s:s}", "ticket", ticket), NULL, then,
                               LT(call, MSG_ROSTER_OFFER_TAKEN));
    } else if (str_equal(owner, call->member->id)) {
        row.go = then;
    } else {
        row.go = LP(call, LEDGER_TO_MATTER "%s", ticket);
        row.tag = LF(call, MSG_ROSTER_OFFERS_OTHER, ledger_member_name(call, owner));
    }
    if (number == 1) {
        ROW_HEADS(call, MSG_TABLE_WHAT, MSG_RECAP_WHEN, MSG_TABLE_STATE);
    }
    row_add_doing(call, row, MSG_MATCHING_TAKE, &row.line, 1);
}

/* Returns how many wait; `is_shown`: and adds them. */
static int put_offers(const struct roster_view *view, bool is_shown)
{
    struct ledger_call *call = view->call;
    int n = 0;
    for (size_t i = 0; i < view->roster->requests_len; i++) {
        struct query *query =
            db_query(call->store->db,
                     "SELECT r.ticket, r.owner, r.filed_at, r.kind FROM request r"
                     " JOIN kiosk k ON k.id = r.kiosk WHERE " REQUEST_IS_OPEN " AND r.kind = ?1"
                     " AND k.station = ?2 ORDER BY r.due_at, r.op",
                     "ss", view->roster->requests[i], call->station);
        while (query_next(query)) {
            bool waits = !roster_people_came_by(view->people, query_text(query, 0));
            n += waits;
            if (waits && is_shown) {
                put_offer(view, query, n);
            }
        }
    }
    return n;
}

static bool show_offers(struct roster_view *view)
{
    struct ledger_call *call = view->call;
    ledger_title(call, LT(call, MSG_ROSTER_OFFERS),
                 call->is_browser ? NULL : LT(call, MSG_ROSTER_OFFERS_LINE));
    if (put_offers(view, true) == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_ROSTER_OFFERS_NONE), NULL);
    }
    return call->keys != NULL;
}

/* ---- the first page ---- */

/* A row at a kiosk, and a tab in a browser. */
static void put_door(const struct roster_view *view, const char *word, const char *icon,
                     enum msg label, const char *tag)
{
    struct ledger_call *call = view->call;
    const char *id = LP(call, "roster.%s", word), *go = LP(call, "roster/%s", word);
    if (call->is_browser) {
        roster_link(view, OUTLINE_TAB, id,
                    tag != NULL ? LP(call, "%s · %s", LT(call, label), tag) : LT(call, label), go,
                    str_equal(word, call->args[0][0] != '\0' ? call->args[0] : "team"));
    } else {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = id,
                                               .icon = icon,
                                               .label = LT(call, label),
                                               .tag = tag,
                                               .go = go});
    }
}

static void put_doors(struct roster_view *view)
{
    struct ledger_call *call = view->call;
    int offers = call->keys != NULL ? put_offers(view, false) : 0, untrained = 0, vacant = 0;
    for (size_t i = 0; i < view->people.n; i++) {
        untrained += roster_is_untrained(view, &view->people.at[i]);
    }
    for (size_t i = 0; i < call->catalogue->estates_len; i++) {
        vacant += put_vacant(view, &call->catalogue->estates[i], false);
    }
    if (offers > 0 || str_equal(call->args[0], "offers")) {
        put_door(view, "offers", "raise", MSG_ROSTER_OFFERS,
                 LF(call, MSG_ROSTER_COUNT, LN(call, offers)));
    }
    put_door(view, "team", "users", MSG_ROSTER_TITLE,
             LF(call, MSG_ROSTER_COUNT, LN(call, (int64_t)view->people.n)));
    if (view->roster->courses.n > 0) {
        put_door(view, "training", "cap", MSG_ROSTER_TRAINING,
                 untrained > 0 ? LF(call, MSG_ROSTER_TRAINING_COUNT, LN(call, untrained)) : NULL);
    }
    if (view->roster->abilities.n > 0) {
        put_door(view, "can", "toolbox", MSG_ROSTER_CAN, NULL);
    }
    if (head_post(view->roster) != NULL) {
        put_door(view, "vacant", "building", MSG_ROSTER_VACANT,
                 LF(call, MSG_ROSTER_VACANT_COUNT, LN(call, vacant)));
    }
}

static bool show_first(struct roster_view *view)
{
    if (view->call->is_browser) {
        return show_team(view);
    }
    ledger_title(view->call, LT(view->call, MSG_ROSTER_TITLE), NULL);
    put_doors(view);
    put_add(view);
    return true;
}

static bool show_entry(struct roster_view *view)
{
    return roster_show_entry(view, view->call->args[1]);
}

/* ---- the ledger ---- */

/* False: the station has no roster, or it is not this member's to keep. */
static bool begin(struct ledger_call *call, struct roster_view *out)
{
    *out = (struct roster_view){.call = call,
                                .roster = catalogue_find_roster(call->catalogue, call->station),
                                .today = day_of_instant(call->now)};
    return out->roster != NULL && ledger_may(call, RIGHT_EDIT, "");
}

struct ranked {
    const char *key;
    struct roster_card card;
};

static int compare_ranked(const void *a, const void *b)
{
    return strcmp(((const struct ranked *)a)->key, ((const struct ranked *)b)->key);
}

static void sort_people(struct roster_view *view)
{
    struct roster_terms posts = view->roster->posts;
    struct ranked *all = arena_array(view->call->arena, view->people.n + 1, sizeof *all);
    for (size_t i = 0; i < view->people.n; i++) {
        const struct roster_card *card = &view->people.at[i];
        const struct roster_term *post = roster_find_term(posts, row_text(card->notes, "post"));
        all[i] = (struct ranked){LP(view->call, "%03zu %s %s %05d %03d %s",
                                    post != NULL ? (size_t)(post - posts.at) : posts.n,
                                    row_text(card->notes, "grid"), row_text(card->notes, "estate"),
                                    (int)row_int(card->notes, "building"),
                                    (int)row_int(card->notes, "unit"), card->id),
                                 *card};
    }
    qsort(all, view->people.n, sizeof *all, compare_ranked);
    for (size_t i = 0; i < view->people.n; i++) {
        view->people.at[i] = all[i].card;
    }
}

static bool show(struct ledger_call *call)
{
    static const struct {
        const char *word;
        bool (*show)(struct roster_view *view);
        bool is_tab;
    } pages[] = {{"", show_first, true},
                 {"team", show_team, true},
                 {"can", show_able, true},
                 {"vacant", show_vacant, true},
                 {"offers", show_offers, true},
                 {"training", roster_show_training, true},
                 {"person", roster_show_person, false},
                 {"enter", show_entry, false},
                 {"calendar", roster_show_calendar, false}};
    struct roster_view view;
    bool is_shown = false;
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        if (str_equal(pages[i].word, call->args[0]) && begin(call, &view)) {
            view.people = roster_people_read(call->store, call->station, call->arena);
            if (is_hub(call->store)) {
                view.wardens = warden_list_links(call->store, call->arena);
            }
            sort_people(&view);
            bool is_tab = call->is_browser && pages[i].is_tab && call->args[1][0] == '\0';
            if (is_tab) {
                put_doors(&view);
            }
            is_shown = pages[i].show(&view);
            call->page.up = is_tab ? "" : call->page.up;
            roster_people_fini(&view.people);
        }
    }
    return is_shown;
}

static void offer(struct ledger_call *call)
{
    struct roster_view view;
    if (!begin(call, &view)) {
        return;
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "roster",
                                           .icon = "steward",
                                           .label = LT(call, MSG_ROSTER_TITLE),
                                           .line = LT(call, MSG_ROSTER_LINE),
                                           .go = "roster"});
    if (view.roster->routines.n > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "roster.calendar",
                                               .icon = "calendar",
                                               .label = roster_text(&view, view.roster->name),
                                               .line = LT(call, MSG_ROSTER_CALENDAR_LINE),
                                               .go = "roster/calendar"});
    }
}

static void remind(struct ledger_call *call)
{
    struct roster_view view;
    if (begin(call, &view)) {
        roster_remind(&view);
    }
}

const struct ledger roster_ledger = {"roster", offer, remind, show};
