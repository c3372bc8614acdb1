/* The pages for renewing a staff badge, closing an account, and showing a new badge. */
#include <stdlib.h>

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/news.h"
#include "core/i18n/msg/teams.h"
#include "core/staff/member.h"
#include "features/booking/guest.h"
#include "hub/web/administration/mention_card.h"
#include "hub/web/administration/parts.h"

static bool is_own(const struct turn *turn, const struct member *account)
{
    return str_equal(account->id, turn->member.id);
}

static const char *with_name(const struct turn *turn, enum msg msg, const struct member *account)
{
    return text_fmt(turn->arena, turn->lang, msg, account->name);
}

/* ---- renewing ---- */

static enum account_action badge_action(const struct member *account)
{
    return account->is_active ? ACCOUNT_RENEW : ACCOUNT_ADD;
}

enum counter_next admin_show_renew(struct turn *turn)
{
    struct html html;
    struct member account;
    if (!admin_require_account(turn, &account) || !admin_require_badge_login(turn)) {
        return COUNTER_ANSWERS;
    }
    enum msg title = account.is_active ? MSG_ADMIN_RENEW_TITLE : MSG_ADMIN_REJOIN_TITLE;
    title = account.role == MEMBER_WARDEN ? MSG_WARDEN_ADMIN_LINK_TITLE : title;
    admin_begin_page(turn, &html, with_name(turn, title, &account), account.station, "column");
    admin_begin_form(turn, &html);
    admin_put_version(turn, &html, badge_action(&account), &account);
    if (account.role == MEMBER_WARDEN) {
        admin_put_point(&html, "phone", text_get(turn->lang, MSG_WARDEN_ADMIN_RENEW));
        admin_end_form(turn, &html, text_get(turn->lang, MSG_LINK_SHOW), account.station);
        return frame_end(turn, &html);
    }
    if (account.is_active) {
        enum msg effect = is_own(turn, &account) ? MSG_ADMIN_RENEW_OWN : MSG_ADMIN_RENEW_EFFECT;
        admin_put_point(&html, "key", text_get(turn->lang, MSG_ADMIN_RENEW_WHEN));
        admin_put_point(&html, "lock", text_get(turn->lang, effect));
        if (member_role_is_staff(account.role)) {
            admin_put_point(&html, "wifioff", text_get(turn->lang, MSG_ADMIN_OFFLINE_KIOSKS));
        }
    } else {
        admin_put_point(
            &html, "user",
            text_fmt(turn->arena, turn->lang, MSG_ADMIN_REJOIN_EFFECT,
                     text_word(turn->lang, "counter_role", member_role_word(account.role))));
    }
    admin_put_point(&html, "print", text_get(turn->lang, MSG_ADMIN_RENEW_ONCE));
    admin_end_form(turn, &html, text_get(turn->lang, MSG_ADMIN_RENEW_DO), account.station);
    return frame_end(turn, &html);
}

enum counter_next admin_take_renew(struct turn *turn)
{
    struct member account;
    if (!admin_require_account(turn, &account) || !admin_require_badge_login(turn)) {
        return COUNTER_ANSWERS;
    }
    return admin_start_account_job(turn, badge_action(&account), &account);
}

/* ---- ending ---- */

/* Lists the open work that a staff account leaves behind when it is closed, and links to the page
 * for handing it over. */
static void put_work_left(struct turn *turn, struct html *html, const struct member *account)
{
    struct account_work work = account_count_work(turn->store, account->id);
    struct concerned_row *rows = nullptr;
    size_t calls = guest_list_own_calls(turn->store, account->id, html->now, &rows);
    size_t untold = member_role_is_staff(account->role)
                        ? guest_count_untold(turn->store, account, html->now)
                        : 0;
    free(rows);
    if (work.requests > 0 || work.charges > 0) {
        admin_put_point(html, "swap",
                        text_fmt(turn->arena, turn->lang, MSG_ADMIN_END_WORK,
                                 text_number(turn->arena, work.requests),
                                 text_number(turn->arena, work.charges)));
    }
    if (calls > 0) {
        admin_put_point(html, "phone", html_say(html, MSG_UNTOLD_END_OWN_CALLS, calls));
    }
    if (untold > 0) {
        admin_put_point(html, "phone", html_say(html, MSG_UNTOLD_END_LEFT, untold));
    }
    if (work.requests > 0 || work.charges > 0 || calls > 0) {
        html_write(
            html, "<p>%s</p>",
            admin_markup_button(html, "", admin_review_link(turn, account, ""), MSG_POSTS_OPEN));
    }
}

enum counter_next admin_show_end(struct turn *turn)
{
    struct html html;
    struct member account;
    if (!admin_require_account(turn, &account)) {
        return COUNTER_ANSWERS;
    }
    admin_begin_page(turn, &html, with_name(turn, MSG_ADMIN_END_TITLE, &account), account.station,
                     "column");
    if (!account.is_active || is_own(turn, &account)) {
        enum msg why = account.is_active ? MSG_ADMIN_REFUSAL_OWN_ACCOUNT : MSG_ADMIN_REFUSAL_ENDED;
        html_notice(&html, "", turn_query(turn, "why") == nullptr ? html_say(&html, why) : nullptr);
        return frame_end(turn, &html);
    }
    html_write(&html, "<div class=\"stack\">");
    mention_card_put(&html, &account, true);
    admin_begin_form(turn, &html);
    bool is_warden = account.role == MEMBER_WARDEN;
    admin_put_point(&html, "lock",
                    text_get(turn->lang, is_warden ? MSG_WARDEN_ADMIN_END : MSG_ADMIN_END_EFFECT));
    put_work_left(turn, &html, &account);
    if (member_role_is_staff(account.role)) {
        admin_put_point(&html, "wifioff", text_get(turn->lang, MSG_ADMIN_OFFLINE_KIOSKS));
    }
    admin_end_form(turn, &html, text_get(turn->lang, MSG_ADMIN_END_DO), account.station);
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

enum counter_next admin_take_end(struct turn *turn)
{
    struct member account;
    return admin_require_account(turn, &account)
               ? admin_start_account_job(turn, ACCOUNT_END, &account)
               : COUNTER_ANSWERS;
}

/* ---- the new badge ---- */

static void put_secrets(const struct turn *turn, struct html *html, const struct member *account,
                        const struct new_badge *badge)
{
    struct markup print = markup_button(
        html, (struct web_button){html_say(html, MSG_ADMIN_BADGE_PRINT), "print", "primary prints",
                                  .more = ATTRIBUTES(" type=\"button\"")});
    struct markup done = admin_markup_button(
        html, "", admin_link(turn, ADMIN_ROOT, account->station), MSG_ADMIN_BADGE_DONE);
    html_write(html, "<div class=\"stack shown-once\">");
    html_notice(html, "warn", html_say(html, MSG_ADMIN_BADGE_ONCE));
    html_write(html, "<div class=\"cols\">");
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_ADMIN_BADGE_STEP_PRINT), .classes = "badge"});
    html_write(html,
               "<div class=\"body stack\"><div class=\"badge-card\"><p class=\"station\">%s</p>"
               "<p class=\"holder\"><b>%s</b>%s</p>%s<p id=\"badge-code\">%s</p></div>\n%s</div>",
               admin_station_name(turn, account->station), account->name,
               html_say_word(html, "counter_role", member_role_word(account->role)),
               markup_code(html, badge->code, html_say(html, MSG_ADMIN_BADGE_CODE)), badge->code,
               print);
    html_card_end(html);
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_ADMIN_BADGE_STEP_PIN), .classes = "off-paper"});
    html_write(html,
               "<div class=\"body stack\"><p id=\"badge-pin\" class=\"number\">%s</p>"
               "<p class=\"muted\">%s</p>%s</div>",
               badge->pin, html_say(html, MSG_ADMIN_BADGE_PIN_HINT),
               badge->awaits_proof ? MARKUP("") : done);
    html_card_end(html);
    html_write(html, "</div></div>\n");
}

static void put_proof_form(const struct turn *turn, struct html *html)
{
    html_write(html, "<div class=\"proof off-paper\">");
    admin_begin_form(turn, html);
    html_write(html, "<h2>%s</h2><p>%s</p>", html_say(html, MSG_ADMIN_PROOF),
               html_say(html, MSG_ADMIN_PROOF_HINT));
    /* Neither field takes the focus, which would scroll the badge out of sight. */
    struct attributes badge = ATTRIBUTES(" data-limit=\"40\" spellcheck=\"false\" required");
    struct attributes pin =
        ATTRIBUTES(" class=\"pin\" maxlength=\"6\" inputmode=\"numeric\" required");
    html_input(html, (struct web_field){html_say(html, MSG_COUNTER_BADGE), "badge", .more = badge});
    html_input(html, (struct web_field){html_say(html, MSG_COUNTER_PIN), "pin", .more = pin});
    admin_end_form(turn, html, text_get(html->lang, MSG_ADMIN_PROOF_DO), turn->member.station);
    html_write(html, "</div>\n");
}

static bool awaits_proof(const struct turn *turn, const struct member *account)
{
    const struct new_badge *badge = &turn->session->new_badge;
    return badge->awaits_proof && is_own(turn, account);
}

enum counter_next admin_show_badge(struct turn *turn)
{
    struct html html;
    struct member account;
    struct new_badge *badge = &turn->session->new_badge;
    if (!admin_require_account(turn, &account)) {
        return COUNTER_ANSWERS;
    }
    bool is_current = account.is_active && str_equal(badge->member.badge, account.badge);
    bool has_secrets = badge->code[0] != '\0' && !turn->request->is_by_itself &&
                       (is_current || awaits_proof(turn, &account));
    enum msg title =
        account.role == MEMBER_WARDEN ? MSG_WARDEN_ADMIN_LINK_TITLE : MSG_ADMIN_BADGE_TITLE;
    admin_begin_page(turn, &html, with_name(turn, title, &account), account.station,
                     "column new-badge");
    html_write(&html, "<div class=\"stack\">");
    if (has_secrets) {
        if (account.role == MEMBER_WARDEN) {
            admin_put_warden_link(turn, &html, &account, badge);
        } else {
            put_secrets(turn, &html, &account, badge);
        }
        keys_wipe(badge->code, sizeof badge->code);
        keys_wipe(badge->pin, sizeof badge->pin);
    } else {
        html_write(&html, "<div class=\"card\"><div class=\"body stack\">");
        admin_put_point(&html, "lock", text_get(turn->lang, MSG_ADMIN_BADGE_GONE));
        const char *renew = arena_printf(turn->arena, ADMIN_ROOT "/renew/%s", account.id);
        html_write(&html, "<p>%s</p></div></div>\n",
                   admin_markup_button(&html, "", renew, MSG_ADMIN_RENEW));
    }
    if (awaits_proof(turn, &account)) {
        put_proof_form(turn, &html);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

enum counter_next admin_take_proof(struct turn *turn)
{
    struct member account;
    if (!admin_require_account(turn, &account)) {
        return COUNTER_ANSWERS;
    }
    return awaits_proof(turn, &account)
               ? admin_start_proof_job(turn)
               : turn_go(turn, arena_printf(turn->arena, ADMIN_ROOT "/badge/%s", account.id));
}
