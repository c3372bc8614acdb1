#include "features/posts/pages.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/mechanism.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"
#include "core/staff/former_post.h"
#include "core/staff/member.h"
#include "features/posts/review.h"
#include "features/roster/content.h"

#define LEDGER_PAGES "/ledger/"

static bool is_manager(const struct ledger_call *call)
{
    return ledger_may(call, RIGHT_ADMINISTER, "");
}

static struct mention_search begin_search(const struct ledger_call *call)
{
    return (struct mention_search){call->store, call->arena, call->lang, call->now, call->station};
}

/* ---- mentions ---- */

/* Returns the link to the page on which a mention of an account is changed, or NULL at a kiosk if
 * only browsers have that page. */
static const char *lead_to(struct ledger_call *call, const char *path)
{
    if (str_starts(path, LEDGER_PAGES)) {
        path += strlen(LEDGER_PAGES);
        return arena_strndup(call->arena, path, strcspn(path, "?"));
    }
    return call->is_browser ? LP(call, LEDGER_TO_WEB "%s", path) : nullptr;
}

/* Adds a row for each setting or record that refers to a staff account, and returns how many.
 * Requests and care files are left to the table of work, and so is a building rep's own building on
 * that rep's page. */
static int put_mentions(struct ledger_call *call, const struct mention *first, bool is_stale,
                        bool is_of_one)
{
    int n = 0;
    for (const struct mention *one = first; one != nullptr; one = one->next) {
        if (one->is_stale != is_stale || one->kind == MENTION_REQUESTS ||
            one->kind == MENTION_FILES || (one->kind == MENTION_WARDEN && is_of_one)) {
            continue;
        }
        if (n++ == 0) {
            ledger_heading(call, say(call, is_stale ? MSG_POSTS_TO_CHANGE : MSG_POSTS_ALSO_NAMED));
        }
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = LP(call, "%s.%d", is_stale ? "stale" : "named", n),
                                         .label = one->label,
                                         .line = is_stale ? one->line : nullptr,
                                         .tag = is_of_one ? nullptr : one->name,
                                         .tone = OUTLINE_CAUTION,
                                         .go = lead_to(call, one->path)});
    }
    return n;
}

/* ---- the manager's lists ---- */

static void put_tabs(struct ledger_call *call, bool is_staff)
{
    ledger_title(call, say(call, MSG_POSTS_TITLE), nullptr);
    call->page.up = "";
    for (int i = 0; i < 2; i++) {
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_TAB,
                       .id = i == 0 ? "posts.waiting" : "posts.staff",
                       .label = say(call, i == 0 ? MSG_POSTS_TAB_WAITING : MSG_POSTS_TAB_STAFF),
                       .state = is_staff == (i == 1) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                       .go = i == 0 ? "posts" : "posts/staff"});
    }
}

static int put_unlinked(struct ledger_call *call)
{
    struct warden_links wardens = warden_list_links(call->store, call->arena);
    int n = 0;
    for (const struct warden_link *link = wardens.all; link < wardens.all + wardens.n; link++) {
        if (!review_asks_about(call->catalogue, link, call->station)) {
            continue;
        }
        if (n++ == 0) {
            ledger_heading(call, say(call, MSG_POSTS_UNLINKED));
        }
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "link.%s", link->account.id),
                             .label = say(call, MSG_POSTS_LINK_WHICH, link->account.name),
                             .go = LP(call, "posts/link/%s", link->account.id)});
    }
    return n;
}

static bool show_waiting(struct ledger_call *call)
{
    struct mention_search search = begin_search(call);
    struct works files = work_list(call, nullptr);
    put_tabs(call, false);
    int n = put_mentions(call, mentions_list_departed(&search), true, false);
    n += put_unlinked(call);
    if (files.n > 0) {
        ledger_heading(call, say(call, MSG_POSTS_FILES));
        work_put_table(call, files, nullptr);
    } else if (n == 0) {
        ledger_note(call, OUTLINE_GOOD, say(call, MSG_POSTS_NOTHING), nullptr);
    }
    return true;
}

static const char *name_role(const struct ledger_call *call, const struct member *account)
{
    return text_word(call->lang, "counter_role", member_role_word(account->role));
}

static bool show_staff(struct ledger_call *call)
{
    size_t staff = member_list(call->store, call->station, nullptr, 0);
    size_t wardens = member_list_wardens(call->store, call->station, nullptr, 0);
    struct member *all = arena_array(call->arena, staff + wardens + 1, sizeof *all);
    (void)member_list(call->store, call->station, all, staff);
    (void)member_list_wardens(call->store, call->station, all + staff, wardens);
    put_tabs(call, true);
    for (const struct member *one = all; one < all + staff + wardens; one++) {
        if (one->is_active) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = LP(call, "of.%s", one->id),
                                                   .icon = "steward",
                                                   .label = one->name,
                                                   .line = name_role(call, one),
                                                   .go = LP(call, "posts/of/%s", one->id)});
        }
    }
    return true;
}

/* ---- one account ---- */

/* Finds the account with this id, if the member may see it. A manager finds only accounts that work
 * or worked at the manager's station. */
static const struct member *find_account(struct ledger_call *call, const char *id)
{
    struct member *account = arena_alloc(call->arena, sizeof *account);
    if (!(is_manager(call) || str_equal(id, call->member->id)) ||
        !member_find_any(call->store, id, account)) {
        return nullptr;
    }
    struct mention_search search = begin_search(call);
    return catalogue_is_for(account->station, call->station) ||
                   former_post_has_moved(call->store, account, call->station) ||
                   (account->role == MEMBER_WARDEN && mentions_list(&search, id) != nullptr)
               ? account
               : nullptr;
}

bool posts_find_whose(struct ledger_call *call, const char *id, const struct member **whose)
{
    bool is_station = str_equal(id, POSTS_STATION);
    *whose = is_station ? nullptr : find_account(call, id);
    return is_station ? is_manager(call) : *whose != nullptr;
}

static const char *say_standing(struct ledger_call *call, const struct member *account,
                                bool is_here)
{
    if (!account->is_active) {
        return say(call, MSG_POSTS_ENDED);
    }
    if (!is_here) {
        return say(call, MSG_POSTS_MOVED);
    }
    if (warden_has_left(call->store, account->id)) {
        return say(call, MSG_POSTS_LEFT);
    }
    return name_role(call, account);
}

static bool show_account(struct ledger_call *call, const struct member *account)
{
    struct mention_search search = begin_search(call);
    struct works works = work_list(call, account);
    bool is_here = catalogue_is_for(account->station, call->station);
    ledger_title(call, account->name, say_standing(call, account, is_here));
    if (is_manager(call)) {
        call->page.up = "posts";
    } else {
        call->page.up = call->is_browser ? "shift" : LEDGER_TO_DESK;
    }
    if (str_equal(call->args[2], "saved")) {
        ledger_note(call, OUTLINE_GOOD, say(call, MSG_POSTS_SAVED), nullptr);
    }
    if (account->role == MEMBER_WARDEN && account->is_active && is_here &&
        catalogue_find_roster(call->catalogue, call->station) != nullptr) {
        ledger_tool(call, "posts.link", "steward", MSG_POSTS_LINK,
                    LP(call, "posts/link/%s", account->id));
    }
    const struct mention *mentions =
        is_manager(call) ? mentions_list(&search, account->id) : nullptr;
    /* All colleagues share these calls, so they stand apart from the work to hand over. */
    bool has_untold = work_put_untold(call, account);
    (void)put_mentions(call, mentions, true, true);
    (void)put_mentions(call, mentions, false, true);
    if (works.n > 0 || !has_untold) {
        ledger_heading(call, say(call, MSG_POSTS_WORK));
    }
    if (works.n > 0) {
        work_put_table(call, works, account);
    } else if (!has_untold) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_POSTS_NO_WORK), nullptr);
    }
    return true;
}

/* ---- the ledger ---- */

static bool show(struct ledger_call *call)
{
    const char *word = call->args[0];
    if (call->keys == nullptr) {
        ledger_title(call, say(call, MSG_POSTS_TITLE), nullptr);
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_POSTS_OFFLINE), nullptr);
        call->page.up = LEDGER_TO_DESK;
        return true;
    }
    const struct member *whose = nullptr;
    if (str_equal(word, "give")) {
        return !call->is_browser && posts_find_whose(call, call->args[1], &whose) &&
               posts_show_give(call, whose);
    }
    if (str_equal(word, "of")) {
        whose = find_account(call, call->args[1]);
        return whose != nullptr && show_account(call, whose);
    }
    if (!is_manager(call)) {
        return false;
    }
    if (str_equal(word, "link")) {
        return posts_show_link(call);
    }
    if (str_equal(word, "staff")) {
        return show_staff(call);
    }
    return word[0] == '\0' && show_waiting(call);
}

static void offer(struct ledger_call *call)
{
    if (is_manager(call) && call->keys != nullptr) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.posts",
                                               .icon = "swap",
                                               .label = say(call, MSG_POSTS_TITLE),
                                               .line = say(call, MSG_POSTS_LINE),
                                               .go = "posts"});
    }
}

static const struct ledger ledger = {"posts", offer, nullptr, show};
const struct mechanism mechanism_posts = {.ledger = &ledger};
