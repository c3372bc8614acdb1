/* The administration's start page, with the station's staff, kiosks and notification channels. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/manage.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/backups.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/msg/television.h"
#include "core/staff/audit.h"
#include "core/staff/linked_phone.h"
#include "core/staff/member.h"
#include "hub/web/administration/mention_card.h"
#include "hub/web/administration/parts.h"
#include "hub/web/administration/steward_offer.h"
#include "hub/web/shell/avatar.h"
#include "lib/db/rehearsal.h"
#include "service/setup/station.h"

static const char *account_link(const struct turn *turn, const char *page,
                                const struct member *account)
{
    return arena_printf(turn->arena, ADMIN_ROOT "/%s/%s", page, account->id);
}

/* Returns the button that renews a badge, with hidden text that tells a screen reader whose badge
 * it is. */
static struct markup markup_renew(struct html *html, enum msg label, const struct member *account)
{
    const char *href = html_address(html->arena, COUNTER_ROOT ADMIN_ROOT "/renew/%s", account->id);
    struct markup whose = html_format(html, "<span class=\"unseen\"> %s</span>", account->name);
    return markup_button(html, (struct web_button){html_say(html, label), .classes = "little plain",
                                                   .href = href, .after = whose});
}

static void put_actions(const struct turn *turn, struct html *html, const struct member *account)
{
    struct linked_phone phones[LINKED_PHONES_MAX];
    const char *page = account_link(turn, "staff", account);
    const char *log = arena_printf(turn->arena, ADMIN_ROOT "/log?who=%s", account->id);
    html_write(html, "%s", markup_renew(html, MSG_ADMIN_RENEW, account));
    admin_begin_menu(html, account->name);
    admin_put_item(html, page, MSG_ADMIN_CHANGE);
    admin_put_item(html, account_link(turn, "renew", account), MSG_ADMIN_CHANGE_PIN);
    if (account->role != MEMBER_VIEWER) {
        admin_put_item(html, admin_review_link(turn, account, ""), MSG_POSTS_OPEN);
    }
    if (linked_phone_list(turn->store, account->id, phones) > 0) {
        admin_put_item(html, arena_printf(turn->arena, "%s#phones", page), MSG_ADMIN_UNLINK);
    }
    admin_put_item(html, admin_link(turn, log, admin_station(turn)), MSG_ADMIN_LOG_OF);
    if (!str_equal(account->id, turn->member.id)) {
        admin_put_item(html, account_link(turn, "end", account), MSG_ADMIN_END);
    }
    html_write(html, "</ul></details>");
}

static const char *name_grid(const struct turn *turn, const char *id)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    for (size_t i = 0; catalogue != nullptr && i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, id)) {
            return text_in(catalogue->grids[i].name, turn->lang);
        }
    }
    return text_fmt(turn->arena, turn->lang, MSG_ADMIN_GRID_GONE, id);
}

static struct markup markup_charge(const struct turn *turn, struct html *html,
                                   const struct member *account)
{
    const char *names[MEMBER_GRIDS_SIZE / 2 + 1];
    size_t n = 0;
    if (account->station[0] == '\0') {
        names[n++] = text_get(html->lang, MSG_ADMIN_ALL_STATIONS);
    } else if (account->role == MEMBER_HEAD || account->role == MEMBER_VIEWER) {
        names[n++] = text_get(html->lang, MSG_ADMIN_WHOLE_STATION);
    }
    for (const char *at = account->grids; *(at += strspn(at, " ")) != '\0';
         at += strcspn(at, " ")) {
        names[n++] = name_grid(turn, arena_strndup(turn->arena, at, strcspn(at, " ")));
    }
    struct markup charge =
        n > 0 ? html_format(html, "%s", text_join(turn->arena, html->lang, names, n))
              : html_format(html, "<span class=\"muted\">%s</span>",
                            html_say(html, MSG_ADMIN_NO_GRID));
    bool may = member_may_publish(account);
    if (may == member_may_publish(&(struct member){.role = account->role})) {
        return charge;
    }
    return html_format(html, "%s <span class=\"tag\">%s</span>", charge,
                       html_say(html, may ? MSG_ADMIN_EDITS : MSG_ADMIN_EDITS_NOT));
}

static struct markup markup_use(const struct turn *turn, struct html *html,
                                const struct member *account)
{
    struct account_use use = audit_find_use(turn->store, account->id);
    if (str_equal(account->id, turn->member.id)) {
        return html_format(html, "%s", html_say(html, MSG_ADMIN_USED_NOW));
    }
    if (use.is_badge_unused) {
        return html_format(html, "<span class=\"tag yellow\">%s</span>",
                           html_say(html, MSG_ADMIN_BADGE_UNUSED));
    }
    if (use.used_at == 0) {
        return html_format(html, "<span class=\"muted\">%s</span>",
                           html_say(html, MSG_ADMIN_USED_UNKNOWN));
    }
    return html->now - use.used_at < 30 * (instant)DAY_S
               ? markup_time(html, use.used_at)
               : html_format(html, "%s", text_date_year(turn->arena, html->lang, use.used_at));
}

static void put_account(const struct turn *turn, struct html *html, const struct member *account)
{
    html_write(html,
               "<tr data-account=\"%s\"><th scope=\"row\"><span class=\"who\">"
               "%s<b>%s</b></span></th>"
               "<td>%s</td><td>%s</td><td>%s</td><td><div class=\"actions\">",
               account->id, markup_avatar(html, account->name), account->name,
               html_say_word(html, "counter_role", member_role_word(account->role)),
               markup_charge(turn, html, account), markup_use(turn, html, account));
    if (admin_may(&turn->member, account->station)) {
        put_actions(turn, html, account);
    }
    html_write(html, "</div></td></tr>\n");
}

static void put_ended(const struct turn *turn, struct html *html, const struct member *accounts,
                      size_t n)
{
    size_t mark = html_mark(html);
    for (const struct member *account = accounts; account < accounts + n; account++) {
        if (!account->is_active && admin_may(&turn->member, account->station)) {
            html_write(html, "<li><span class=\"grow\">%s</span>%s</li>\n", account->name,
                       markup_renew(html, MSG_ADMIN_REJOIN, account));
        }
    }
    admin_put_former(html, MSG_ADMIN_ENDED, html_cut(html, mark));
}

static void put_accounts(const struct turn *turn, struct html *html, const struct member *accounts,
                         size_t n)
{
    static const enum msg columns[] = {MSG_ADMIN_NAME, MSG_ADMIN_ROLE, MSG_ADMIN_CHARGE,
                                       MSG_ADMIN_USED};
    static const enum member_role order[] = {MEMBER_HEAD, MEMBER_OFFICER, MEMBER_GREETER,
                                             MEMBER_VIEWER};
    enum { ROLES = sizeof order / sizeof order[0] };
    const char *title = text_get(html->lang, MSG_ADMIN_COLLEAGUES);
    struct markup roles = admin_markup_link(
        html, admin_link(turn, ADMIN_ROOT "/roles", admin_station(turn)), MSG_ADMIN_ROLES);
    struct markup actions =
        html_format(html, "<th scope=\"col\"><span class=\"unseen\">%s</span></th>",
                    html_say(html, MSG_ADMIN_ACTIONS));
    html_card_begin(html, (struct web_card){title, "colleagues", .beside = roles, .is_live = true});
    html_table_begin(html, (struct web_table){"stacks", title, columns,
                                              sizeof columns / sizeof columns[0], actions});
    for (struct rehearsal r = db_rehearse(store_db(turn->store), n); rehearsal_next(&r);) {
        struct linked_phone phones[LINKED_PHONES_MAX];
        if (accounts[r.i].is_active) {
            (void)audit_find_use(turn->store, accounts[r.i].id);
            (void)linked_phone_list(turn->store, accounts[r.i].id, phones);
        }
    }
    /* The station's own staff come first, by role, and then those of all stations. */
    for (size_t group = 0; group < 2 * (size_t)ROLES; group++) {
        for (size_t i = 0; i < n; i++) {
            if (accounts[i].is_active && accounts[i].role == order[group % ROLES] &&
                (accounts[i].station[0] == '\0') == (group >= ROLES)) {
                put_account(turn, html, &accounts[i]);
            }
        }
    }
    html_table_end(html);
    put_ended(turn, html, accounts, n);
    admin_end_card(html, html_say(html, MSG_ADMIN_USED_NOTE));
}

static void put_head(const struct turn *turn, struct html *html, int64_t colleagues, int64_t kiosks)
{
    const char *station = admin_station(turn);
    html_begin_head(html, html_say(html, MSG_WEB_NAV_ADMIN));
    html_write(html, "<p class=\"muted\" id=\"totals\" data-live>%s</p>",
               html_say(html, MSG_ADMIN_TOTALS, colleagues, kiosks));
    /* Offer a separate choice of station if some have been removed from the content, because the
     * page header's switch does not list those. */
    const char **all = nullptr;
    const struct catalogue *catalogue = store_catalogue(turn->store);
    if (turn->member.station[0] == '\0' && catalogue != nullptr &&
        admin_list_stations(turn->store, turn->arena, &all) > catalogue->stations_len) {
        html_write(html,
                   "<form class=\"line station-choice\" action=\"" COUNTER_ROOT ADMIN_ROOT "\">");
        admin_put_stations(turn, html, station);
        html_submit(html, html_say(html, MSG_ADMIN_SHOW), "");
    }
    const char *add = admin_link(turn, COUNTER_ROOT ADMIN_ROOT "/add", station);
    html_write(
        html, "<div class=\"line end\">%s%s%s%s%s%s</div></div>\n", html->related,
        admin_markup_button(html, "", admin_link(turn, ADMIN_TELEVISION, station),
                            MSG_TELEVISION_TITLE),
        admin_may_download(turn->store, &turn->member)
            ? admin_markup_button(html, "", ADMIN_BACKUP, MSG_BACKUP_TITLE)
            : MARKUP(""),
        setup_may(&turn->member) ? admin_markup_button(html, "", "/setup", MSG_SETUP_TITLE)
                                 : MARKUP(""),
        admin_markup_button(html, "", admin_link(turn, ADMIN_ROOT "/log", station), MSG_ADMIN_LOG),
        markup_button(html, (struct web_button){html_say(html, MSG_ADMIN_ADD), "plus", "primary",
                                                .href = add}));
    admin_put_outcome(turn, html);
}

enum counter_next admin_show_overview(struct turn *turn)
{
    struct html html;
    struct kiosk_health *kiosks = nullptr;
    int64_t active_accounts = 0, active_kiosks = 0;
    if (!admin_require_manager(turn)) {
        return COUNTER_ANSWERS;
    }
    const char *station = admin_station(turn);
    struct member *accounts = nullptr;
    size_t n = member_list_all(turn->store, station, turn->arena, &accounts);
    while (n > 0 && accounts[n - 1].role == MEMBER_WARDEN) {
        n--; /* Wardens are not counted here, because they are listed in a separate card. */
    }
    turn->query = admin_link(turn, "", station);
    frame_begin(turn, &html, nullptr, "admin");
    size_t kiosks_len = kiosk_list(turn->store, station, html.now, turn->arena, &kiosks);
    for (size_t i = 0; i < n; i++) {
        active_accounts += accounts[i].is_active;
    }
    for (size_t i = 0; i < kiosks_len; i++) {
        active_kiosks += kiosks[i].status.kiosk.is_active;
    }
    put_head(turn, &html, active_accounts, active_kiosks);
    html_write(&html, "<div class=\"split wide\"><div class=\"stack\">\n");
    for (size_t i = 0; i < n; i++) {
        steward_offer_put(&html, &accounts[i]);
    }
    mention_card_put_departed(&html, station);
    put_accounts(turn, &html, accounts, n);
    admin_put_wardens(turn, &html, station);
    admin_put_channels(turn, &html, station);
    html_write(&html, "</div>\n");
    admin_put_kiosks(turn, &html, station, kiosks, kiosks_len);
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
