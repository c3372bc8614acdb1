/* The first page: the station's colleagues, kiosks and channels. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/manage.h"
#include "core/staff/audit.h"
#include "core/staff/linked_phone.h"
#include "core/staff/member.h"
#include "hub/web/administration/parts.h"
#include "service/setup/station.h"

static const char *account_link(const struct turn *turn, const char *page,
                                const struct member *account)
{
    return arena_printf(turn->arena, ADMIN_ROOT "/%s/%s", page, account->id);
}

/* A screen reader hears whose button it is. */
static void put_action(struct html *html, const char *path, enum msg label,
                       const struct member *account)
{
    html_wrap(html, "<a class=\"btn little plain\" href=\"" COUNTER_ROOT, path, "\">");
    html_msg(html, label);
    html_wrap(html, "<span class=\"unseen\"> ", account->name, "</span></a>");
}

static void put_item(struct html *html, const char *path, enum msg label)
{
    html_put(html, "<li>");
    admin_put_link(html, "", path, label);
    html_put(html, "</li>");
}

static void put_actions(const struct turn *turn, struct html *html, const struct member *account)
{
    struct linked_phone phones[LINKED_PHONES_MAX];
    const char *page = account_link(turn, "staff", account);
    put_action(html, account_link(turn, "renew", account), MSG_ADMIN_RENEW, account);
    html_put(html, "<details class=\"menu\"><summary class=\"btn little plain\">");
    html_msg(html, MSG_WEB_MORE);
    html_wrap(html, "<span class=\"unseen\"> ", account->name, "</span>");
    html_icon_as(html, "down", "i caret");
    html_put(html, "</summary><ul>");
    put_item(html, page, MSG_ADMIN_CHANGE);
    if (linked_phone_list(turn->store, account->id, phones) > 0) {
        put_item(html, arena_printf(turn->arena, "%s#phones", page), MSG_ADMIN_UNLINK);
    }
    put_item(html,
             admin_link(turn, arena_printf(turn->arena, ADMIN_ROOT "/log?who=%s", account->id),
                        admin_station(turn)),
             MSG_ADMIN_LOG_OF);
    if (!str_equal(account->id, turn->member.id)) {
        put_item(html, account_link(turn, "end", account), MSG_ADMIN_END);
    }
    html_put(html, "</ul></details>");
}

static const char *name_grid(const struct turn *turn, const char *id)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    for (size_t i = 0; catalogue != NULL && i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, id)) {
            return text_in(catalogue->grids[i].name, turn->lang);
        }
    }
    return text_fmt(turn->arena, turn->lang, MSG_ADMIN_GRID_GONE, id);
}

static void put_charge(const struct turn *turn, struct html *html, const struct member *account)
{
    const char *names[MEMBER_GRIDS_SIZE / 2 + 1];
    size_t n = 0;
    if (account->station[0] == '\0') {
        names[n++] = text_get(html->lang, MSG_ADMIN_ALL_STATIONS);
    } else if (account->role == MEMBER_HEAD) {
        names[n++] = text_get(html->lang, MSG_ADMIN_WHOLE_STATION);
    }
    for (const char *at = account->grids; *(at += strspn(at, " ")) != '\0';
         at += strcspn(at, " ")) {
        names[n++] = name_grid(turn, arena_strndup(turn->arena, at, strcspn(at, " ")));
    }
    if (n > 0) {
        html_text(html, text_join(turn->arena, html->lang, names, n));
    } else {
        html_wrap(html, "<span class=\"muted\">", text_get(html->lang, MSG_ADMIN_NO_GRID),
                  "</span>");
    }
}

static void put_use(const struct turn *turn, struct html *html, const struct member *account)
{
    struct account_use use = audit_find_use(turn->store, account->id);
    if (str_equal(account->id, turn->member.id)) {
        html_msg(html, MSG_ADMIN_USED_NOW);
    } else if (use.is_badge_unused) {
        html_wrap(html, "<span class=\"tag yellow\">", text_get(html->lang, MSG_ADMIN_BADGE_UNUSED),
                  "</span>");
    } else if (use.used_at == 0) {
        html_wrap(html, "<span class=\"muted\">", text_get(html->lang, MSG_ADMIN_USED_UNKNOWN),
                  "</span>");
    } else if (html->now - use.used_at < 30 * (instant)DAY_S) {
        html_time(html, use.used_at);
    } else {
        html_text(html, text_date_year(turn->arena, html->lang, use.used_at));
    }
}

static void put_account(const struct turn *turn, struct html *html, const struct member *account)
{
    size_t initial = 0;
    (void)utf8_next(account->name, strlen(account->name) + 1, &initial);
    html_wrap(html, "<tr data-account=\"", account->id,
              "\"><th scope=\"row\"><span class=\"who\">");
    html_wrap(html, "<span class=\"avatar\" aria-hidden=\"true\">",
              arena_strndup(turn->arena, account->name, initial), "</span>");
    html_wrap(html, "<b>", account->name, "</b>");
    html_put(html, "</span></th><td>");
    html_word(html, "counter_role", member_role_word(account->role));
    html_put(html, "</td><td>");
    put_charge(turn, html, account);
    html_put(html, "</td><td>");
    put_use(turn, html, account);
    html_put(html, "</td><td><div class=\"actions\">");
    if (admin_may(&turn->member, account->station)) {
        put_actions(turn, html, account);
    }
    html_put(html, "</div></td></tr>\n");
}

static void put_ended(const struct turn *turn, struct html *html, const struct member *accounts,
                      size_t n)
{
    bool is_begun = false;
    for (size_t i = 0; i < n; i++) {
        const struct member *account = &accounts[i];
        if (account->is_active || !admin_may(&turn->member, account->station)) {
            continue;
        }
        if (!is_begun) {
            html_put(html, "<details class=\"fold former\"><summary>");
            html_icon_as(html, "down", "i caret");
            html_wrap(html, "", text_get(html->lang, MSG_ADMIN_ENDED),
                      "</summary><ul class=\"rows\">");
            is_begun = true;
        }
        html_wrap(html, "<li><span class=\"grow\">", account->name, "</span>");
        put_action(html, account_link(turn, "renew", account), MSG_ADMIN_REJOIN, account);
        html_put(html, "</li>\n");
    }
    html_put(html, is_begun ? "</ul></details>" : "");
}

static void put_accounts(const struct turn *turn, struct html *html, const struct member *accounts,
                         size_t n)
{
    static const enum msg columns[] = {MSG_ADMIN_NAME, MSG_ADMIN_ROLE, MSG_ADMIN_CHARGE,
                                       MSG_ADMIN_USED};
    static const enum member_role order[] = {MEMBER_HEAD, MEMBER_OFFICER, MEMBER_GREETER};
    const char *title = text_get(html->lang, MSG_ADMIN_COLLEAGUES);
    html_wrap(html, "<section class=\"card\" id=\"colleagues\" data-live><header><h2>", title,
              "</h2>");
    admin_put_link(html, "", admin_link(turn, ADMIN_ROOT "/roles", admin_station(turn)),
                   MSG_ADMIN_ROLES);
    html_wrap(html, "</header><table class=\"table stacks\"><caption class=\"unseen\">", title,
              "</caption><thead><tr>");
    for (size_t i = 0; i < sizeof columns / sizeof columns[0]; i++) {
        html_wrap(html, "<th scope=\"col\">", text_get(html->lang, columns[i]), "</th>");
    }
    html_wrap(html, "<th scope=\"col\"><span class=\"unseen\">",
              text_get(html->lang, MSG_ADMIN_ACTIONS), "</span></th></tr></thead><tbody>\n");
    /* The station's own staff come first, by role, and then those of all stations. */
    for (size_t group = 0; group < 2 * (size_t)MEMBER_COUNT; group++) {
        for (size_t i = 0; i < n; i++) {
            if (accounts[i].is_active && accounts[i].role == order[group % MEMBER_COUNT] &&
                (accounts[i].station[0] == '\0') == (group >= MEMBER_COUNT)) {
                put_account(turn, html, &accounts[i]);
            }
        }
    }
    html_put(html, "</tbody></table>");
    put_ended(turn, html, accounts, n);
    html_wrap(html, "<footer><small class=\"grow text\">",
              text_get(html->lang, MSG_ADMIN_USED_NOTE), "</small></footer></section>\n");
}

static void put_head(const struct turn *turn, struct html *html, int64_t colleagues, int64_t kiosks)
{
    const char *station = admin_station(turn);
    html_wrap(html, "<div class=\"head\"><h1>", text_get(html->lang, MSG_WEB_NAV_ADMIN), "</h1>");
    html_wrap(html, "<p class=\"muted\" id=\"totals\" data-live>",
              text_fmt(turn->arena, html->lang, MSG_ADMIN_TOTALS,
                       text_number(turn->arena, colleagues), text_number(turn->arena, kiosks)),
              "</p>");
    if (turn->member.station[0] == '\0') {
        html_put(html,
                 "<form class=\"line station-choice\" action=\"" COUNTER_ROOT ADMIN_ROOT "\">");
        admin_put_stations(turn, html, station);
        html_wrap(html, "<button class=\"btn\">", text_get(html->lang, MSG_ADMIN_SHOW),
                  "</button></form>");
    }
    html_put(html, "<div class=\"line end\">");
    if (setup_may(&turn->member)) {
        admin_put_link(html, "btn", "/setup", MSG_SETUP_TITLE);
    }
    admin_put_link(html, "btn", admin_link(turn, ADMIN_ROOT "/log", station), MSG_ADMIN_LOG);
    html_wrap(html, "<a class=\"btn primary\" href=\"" COUNTER_ROOT,
              admin_link(turn, ADMIN_ROOT "/add", station), "\">");
    html_icon(html, "plus");
    html_wrap(html, "", text_get(html->lang, MSG_ADMIN_ADD), "</a></div></div>\n");
    admin_put_outcome(turn, html);
}

enum counter_next admin_show_overview(struct turn *turn)
{
    struct html html;
    struct kiosk_health *kiosks = NULL;
    int64_t active_accounts = 0, active_kiosks = 0;
    if (!admin_require_manager(turn)) {
        return COUNTER_ANSWERS;
    }
    const char *station = admin_station(turn);
    size_t room = member_list(turn->store, station, NULL, 0);
    struct member *accounts = arena_array(turn->arena, room, sizeof *accounts);
    size_t n = member_list(turn->store, station, accounts, room);
    n = n < room ? n : room;
    turn->query = admin_link(turn, "", station);
    frame_begin(turn, &html, NULL, "admin");
    size_t kiosks_len = kiosk_list(turn->store, station, html.now, turn->arena, &kiosks);
    for (size_t i = 0; i < n; i++) {
        active_accounts += accounts[i].is_active;
    }
    for (size_t i = 0; i < kiosks_len; i++) {
        active_kiosks += kiosks[i].status.kiosk.is_active;
    }
    put_head(turn, &html, active_accounts, active_kiosks);
    html_put(&html, "<div class=\"split wide\"><div class=\"stack\">\n");
    put_accounts(turn, &html, accounts, n);
    admin_put_channels(turn, &html, station);
    html_put(&html, "</div>\n");
    admin_put_kiosks(turn, &html, station, kiosks, kiosks_len);
    html_put(&html, "</div>\n");
    return frame_end(turn, &html);
}
