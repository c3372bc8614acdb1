/* One person's page. */
#include <jansson.h>

#include "base/str.h"

#include "core/i18n/msg/care.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/msg/teams.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "features/roster/mentions.h"
#include "features/roster/pages.h"
#include "features/wardens/link.h"

#define NO_ACCOUNT "_"

#define X(name, word) {word, MSG_ROSTER_WAY_##name},
const struct roster_way roster_ways[] = {ROSTER_WAY_LIST(X){0}};
#undef X

const char *roster_way_name(const struct roster_view *view, const char *word)
{
    for (const struct roster_way *way = roster_ways; way->word != NULL; way++) {
        if (str_equal(way->word, word)) {
            return LT(view->call, way->name);
        }
    }
    return NULL;
}

const struct roster_card *roster_find_person(const struct roster_view *view, const char *id)
{
    for (size_t i = 0; i < view->people.n; i++) {
        if (str_equal(view->people.at[i].id, id)) {
            return &view->people.at[i];
        }
    }
    return NULL;
}

size_t roster_members(const struct roster_view *view, struct member **out)
{
    size_t room = member_list(view->call->store, view->call->station, NULL, 0) + 1;
    *out = arena_array(view->call->arena, room, sizeof **out);
    size_t n = member_list(view->call->store, view->call->station, *out, room);
    n = n < room ? n : room;
    while (n > 0 && !(*out)[n - 1].is_active) {
        n--;
    }
    return n;
}

/* ---- the page ---- */

static void put_who(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    ledger_fact(call, LT(call, MSG_ROSTER_NAME), roster_name(view, person));
    ledger_fact(call, LT(call, MSG_ROSTER_PHONE),
                text_phone(call->arena, roster_open(view, person->sealed).phone));
    ledger_fact(call, LT(call, MSG_ROSTER_PLACE), roster_place_name(view, person->notes));
}

static const char *team_of(const struct roster_view *view, const struct roster_card *person)
{
    const char *grid = row_text(person->notes, "grid");
    return grid[0] != '\0' && !view->call->is_browser ? LP(view->call, "roster/team/%s", grid)
                                                      : "roster/team";
}

/* Names can be alike, so staff say which account is this person's. Returns its id, "" for none,
 * or NULL if all accounts are known to be others'. */
static const char *ask_warden(const struct roster_view *view, struct warden_links wardens)
{
    struct ledger_call *call = view->call;
    struct ledger_option *options = arena_array(call->arena, wardens.n + 1, sizeof *options);
    size_t n = 0;
    options[n++] =
        (struct ledger_option){.id = NO_ACCOUNT, .label = LT(call, MSG_POSTS_NO_ACCOUNT)};
    for (size_t i = 0; i < wardens.n; i++) {
        const struct warden_link *link = &wardens.all[i];
        if (warden_is_in_post(link, call->station) && !link->is_answered) {
            options[n++] = (struct ledger_option){
                .id = link->account.id,
                .label = link->account.name,
                .line = link->estate[0] == '\0'
                            ? NULL
                            : people_building_words(call->catalogue, call->lang, link->estate,
                                                    link->building, call->arena)};
        }
    }
    if (n == 1) {
        return NULL;
    }
    ledger_form(call, MSG_ROSTER_END, call->page.path);
    const char *id =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                 .name = "warden",
                                                 .label = LT(call, MSG_POSTS_WHICH_ACCOUNT),
                                                 .refreshes = true,
                                                 .width = 4,
                                                 .options = options,
                                                 .options_len = n});
    return str_equal(id, NO_ACCOUNT) ? "" : id;
}

/* Returns whether anything besides the roster names the account. */
static bool put_mentions(const struct roster_view *view, const char *account)
{
    struct ledger_call *call = view->call;
    struct mention_search search = {call->store, call->arena, call->lang, call->now, call->station};
    size_t n = 0;
    for (const struct mention *one = mentions_list(&search, account); one != NULL;
         one = one->next) {
        if (one->kind == MENTION_POST) {
            continue;
        }
        if (n++ == 0) {
            ledger_heading(call, LF(call, MSG_MENTION_TITLE, one->name));
        }
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW, .label = one->label});
    }
    return n > 0;
}

static void show_end(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    struct warden_links wardens = view->wardens;
    const struct warden_link *linked = warden_find_by_card(wardens, person->id);
    const char *member = row_text(person->notes, "member"), *then = team_of(view, person);
    json_t *body = json_pack("{s:s}", "person", person->id);
    ledger_title(call, LT(call, MSG_ROSTER_END),
                 LF(call, MSG_ROSTER_END_LINE, LN(call, ROSTER_ERASE_DAYS)));
    put_who(view, person);
    const char *chosen = linked == NULL && member[0] == '\0' ? ask_warden(view, wardens) : NULL;
    const char *warden = chosen != NULL ? chosen : "";
    if (warden[0] != '\0') {
        json_object_set_new(body, "warden", json_string(warden));
    } else if (linked != NULL && warden_is_in_post(linked, call->station)) {
        warden = linked->account.id;
    }
    const char *account = warden[0] != '\0' ? warden : member;
    if (account[0] != '\0') {
        ledger_note(call, OUTLINE_CAUTION,
                    LT(call, warden[0] != '\0' ? MSG_POSTS_END_WARDEN : MSG_POSTS_END_STAFF), NULL);
        bool is_named = call->keys != NULL && put_mentions(view, account);
        if (is_named && ledger_may(call, RIGHT_ADMINISTER, "")) {
            then = LP(call, "posts/of/%s", account);
        }
    }
    struct outline_part end = {.kind = OUTLINE_MAIN,
                               .id = "roster.save",
                               .label = LT(call, MSG_ROSTER_END),
                               .deed =
                                   roster_deed(view, OP_ROSTER_END, body, then, MSG_ROSTER_ENDED)};
    if (chosen != NULL) {
        ledger_submit(call, end.id, end.label, end.deed);
    } else {
        ledger_add(call, end);
    }
}

static void put_abilities(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    for (size_t i = 0; i < view->roster->abilities.n; i++) {
        const struct roster_term *one = &view->roster->abilities.at[i];
        bool is_able =
            json_object_get(json_object_get(person->notes, "abilities"), one->id) != NULL;
        json_t *body =
            json_pack("{s:s, s:s}", "person", person->id, is_able ? "unable" : "able", one->id);
        if (i == 0) {
            ledger_heading(call, LT(call, MSG_ROSTER_ABILITIES));
        }
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .id = LP(call, "can.%s", one->id),
                             .label = roster_text(view, one->name),
                             .state = is_able ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .deed = roster_deed(view, OP_ROSTER_CHANGE, body, NULL,
                                                 is_able ? MSG_ROSTER_UNDONE : MSG_ROSTER_NOTED)});
    }
}

static void put_corrections(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    if (!call->is_browser) {
        ledger_heading(call, LT(call, MSG_CARE_BESIDES));
    }
    ledger_tool(call, "change.post", "pencil", MSG_ROSTER_CORRECT,
                LP(call, "roster/enter/%s", person->id));
    ledger_tool(call, "change.end", "close", MSG_ROSTER_END,
                LP(call, "roster/person/%s/end", person->id));
}

static void show_card(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    const json_t *notes = person->notes;
    const char *post = roster_term_name(view, view->roster->posts, row_text(notes, "post"));
    const char *member = row_text(notes, "member"), *from = row_text(notes, "from");
    ledger_title(call, post[0] != '\0' ? post : LT(call, MSG_ROSTER_TITLE), NULL);
    put_who(view, person);
    ledger_fact(call, LT(call, MSG_ROSTER_BACKGROUND),
                roster_term_name(view, view->roster->backgrounds, row_text(notes, "background")));
    ledger_fact(call, LT(call, MSG_ROSTER_SINCE),
                LP(call, "%s · %s", roster_day_name(view, (day_number)row_int(notes, "since")),
                   roster_way_name(view, row_text(notes, "way")) != NULL
                       ? roster_way_name(view, row_text(notes, "way"))
                       : ""));
    ledger_fact(call, LT(call, MSG_ROSTER_BADGE),
                member[0] ? ledger_member_name(call, member) : NULL);
    const struct warden_link *warden = warden_find_by_card(view->wardens, person->id);
    ledger_fact(call, LT(call, MSG_POSTS_ACCOUNT), warden != NULL ? warden->account.name : NULL);
    roster_put_courses(view, person);
    put_abilities(view, person);
    put_corrections(view, person);
    if (roster_own_offer(view, from) != 0) {
        roster_link(view, OUTLINE_MAIN, "roster.matter", LT(call, MSG_ROSTER_TO_MATTER),
                    LP(call, LEDGER_TO_MATTER "%s", from), false);
    }
    call->page.up = team_of(view, person);
}

bool roster_show_person(struct roster_view *view)
{
    const struct roster_card *person = roster_find_person(view, view->call->args[1]);
    const char *step = view->call->args[2];
    if (person == NULL) {
        return false;
    }
    if (step[0] == '\0') {
        show_card(view, person);
        return true;
    }
    if (str_equal(step, "end")) {
        show_end(view, person);
        return true;
    }
    return roster_show_entry(view, person->id);
}
