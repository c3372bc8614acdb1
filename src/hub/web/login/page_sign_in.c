/* The pages that ask for a PIN: when signing in with a badge, on a linked phone, and after scanning
 * a code that links a phone. */
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/written_lists.h"
#include "core/staff/member.h"
#include "hub/web/frame.h"
#include "hub/web/login/login.h"

static const struct {
    /* the value of `why` in the URL for this reason; NULL if only the cookies can give this
     * reason */
    const char *word;
    enum msg msg;
    bool is_ordinary;
} reasons[] = {
    [WHY_WRONG] = {"wrong", MSG_COUNTER_WRONG, false},
    [WHY_BUSY] = {"busy", MSG_COUNTER_BUSY, false},
    [WHY_OVER] = {nullptr, MSG_COUNTER_OVER, true},
    [WHY_CHANGED] = {nullptr, MSG_COUNTER_CHANGED, false},
    [WHY_CLOSED] = {nullptr, MSG_CLOSED_ACCOUNT_TOLD, false},
    [WHY_OUT] = {"out", MSG_COUNTER_SIGNED_OUT, true},
    [WHY_STATION] = {"station", MSG_COUNTER_NOT_HERE, false},
    [WHY_UNLINKED] = {"unlinked", MSG_LINK_UNLINKED, false},
    [WHY_LINK_OVER] = {"link_over", MSG_LINK_OVER, false},
};

static bool query_is(const struct turn *turn, const char *name, const char *value)
{
    const char *found = turn_query(turn, name);
    return found != nullptr && value != nullptr && str_equal(found, value);
}

static enum sign_in_why find_reason(const struct turn *turn, enum sign_in_why otherwise)
{
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        if (query_is(turn, "why", reasons[i].word)) {
            return (enum sign_in_why)i;
        }
    }
    return otherwise;
}

static void put_reason(struct html *html, enum sign_in_why why)
{
    if (why != WHY_NOTHING) {
        html_outcome(html, reasons[why].is_ordinary ? "" : "bad", html_say(html, reasons[why].msg));
    }
}

static void begin_card(struct turn *turn, struct html *html, const char *icon, const char *title,
                       enum msg subtitle)
{
    frame_begin(turn, html, nullptr, "login");
    html_write(html,
               "<div class=\"card\"><div class=\"login-head\">"
               "%s<h1>%s</h1><p class=\"muted\">%s</p></div>\n",
               markup_icon(html, icon), title, html_say(html, subtitle));
}

static void begin_form(struct html *html, const char *path)
{
    html_form(html, path, "stack");
    html_hidden(html, "lang", html->lang == LANG_EN ? "en" : "zh");
}

/* Ends the form with the PIN field and its button. The field is not of type password, because
 * browsers offer to save those. */
static void end_form_with_pin(struct html *html, bool has_focus, enum msg button)
{
    const char *label = text_get(html->lang, MSG_COUNTER_PIN);
    struct attributes more =
        html_attributes(html,
                        " id=\"pin\" class=\"pin\" maxlength=\"6\" required"
                        " inputmode=\"numeric\" pattern=\"\\p{Nd}{6}\" title=\"%s\"%a",
                        label, html_flag(has_focus, "autofocus"));
    html_input(html, (struct web_field){label, "pin", .more = more});
    html_submit(html, html_say(html, button), "primary large full");
}

static void put_badge_field(struct html *html)
{
    struct attributes more = ATTRIBUTES(" data-limit=\"40\" required autofocus spellcheck=\"false\""
                                        " autocapitalize=\"characters\"");
    html_input(html,
               (struct web_field){html_say(html, MSG_COUNTER_BADGE), "badge", .id = "badge",
                                  .help = html_say(html, MSG_COUNTER_BADGE_HINT), .more = more});
}

/* Returns the address to go to after signing in, relative to COUNTER_ROOT; "" is the start page. */
static const char *onward_of(struct turn *turn)
{
    const char *query = "";
    if (turn->station[0] != '\0') {
        query = arena_printf(turn->arena, "?station=%s", turn->station);
    }
    if (turn_query(turn, "tab") != nullptr) {
        query =
            counter_add_query(turn->arena, query, arena_printf(turn->arena, "tab=%s", turn->tab));
    }
    const char *link = arena_printf(turn->arena, "%s%s", turn->request->path, query);
    if (!draft_link_is_good(link)) {
        return "";
    }
    turn->query = query;
    return link;
}

static void put_phone_reason(struct html *html, const struct linked_phone *phone,
                             enum sign_in_why why)
{
    if (phone->wrong_pins > 0 && why != WHY_BUSY) {
        html_outcome(html, "bad",
                     html_say(html, MSG_LINK_TRIES_LEFT, LINKED_PHONE_TRIES - phone->wrong_pins));
    } else if (why == WHY_WRONG) {
        html_outcome(html, "bad", html_say(html, MSG_LINK_WRONG_PIN));
        /* Do not explain an expired login, because on a phone being asked for the PIN again is
         * normal. */
    } else if (why != WHY_OVER) {
        put_reason(html, why);
    }
}

enum counter_next login_show_sign_in(struct turn *turn)
{
    struct html html;
    struct linked_phone phone;
    struct member owner;
    char ticket[TICKET_SIZE], cookie[COOKIE_SIZE];
    SCOPED_WIPE(cookie);
    const char *path = turn->request->path, *cookies = turn->request->cookies;
    if (!str_starts(path, "/matter/") || !number_parse(turn->rest, ticket)) {
        ticket[0] = '\0';
    }
    const char *onward = ticket[0] == '\0' && !ledger_is_file(path) ? onward_of(turn) : "";
    bool is_linked = identity_find_phone(turn->counter, turn->store, cookies, &phone) &&
                     member_find_any(turn->store, phone.member, &owner);
    bool was_linked = !is_linked && identity_take_cookie(cookies, PHONE_COOKIE, cookie);
    bool asks_pin = is_linked && !query_is(turn, "by", "badge");
    enum sign_in_why why = find_reason(turn, was_linked ? WHY_UNLINKED : turn->why);
    bool is_renewed = query_is(turn, "why", "renewed");
    why = is_renewed ? WHY_NOTHING : why;
    if (asks_pin) {
        begin_card(turn, &html, "lock", owner.name, MSG_LINK_ENTER_PIN);
        put_phone_reason(&html, &phone, why);
    } else {
        begin_card(turn, &html, "home", text_get(turn->lang, MSG_COUNTER_SIGN_IN),
                   MSG_COUNTER_SIGN_IN_HOW);
        put_reason(&html, why);
    }
    if (is_renewed) {
        html_outcome(&html, "good", html_say(&html, MSG_COUNTER_RENEWED));
    }
    if (query_is(turn, "why", "kept")) {
        html_outcome(&html, "", html_say(&html, MSG_COUNTER_DRAFT_KEPT));
    }
    if (query_is(turn, "why", "unsent")) {
        html_outcome(&html, "bad", html_say(&html, MSG_WARDEN_UNSENT));
    }
    begin_form(&html, "/in");
    html_hidden(&html, "ticket", ticket);
    html_hidden(&html, "onward", onward);
    if (asks_pin) {
        html_hidden(&html, "by", "phone");
    } else {
        put_badge_field(&html);
    }
    end_form_with_pin(&html, asks_pin, MSG_COUNTER_SIGN_IN);
    if (asks_pin) {
        html_button(&html,
                    (struct web_button){html_say(&html, MSG_LINK_USE_BADGE), .classes = "plain",
                                        .href = COUNTER_ROOT "?by=badge"});
    }
    bool is_warden = asks_pin && owner.role == MEMBER_WARDEN;
    html_write(
        &html, "<p class=\"muted\"><small>%s</small></p></div>",
        html_say(&html, is_warden ? MSG_COUNTER_PIN_FORGOTTEN_WARDEN : MSG_COUNTER_PIN_FORGOTTEN));
    return frame_end(turn, &html);
}

/* Shows the page that links a phone. It names nobody, because a chat's link preview may show it to
 * others. */
enum counter_next login_show_link(struct turn *turn)
{
    struct html html;
    char member[CONTENT_ID_SIZE];
    if (!identity_find_offer(turn->counter, turn->request->path, member, nullptr)) {
        bool is_staff = turn->found == SESSION_IN && member_role_is_staff(turn->member.role);
        return turn_go(turn, is_staff ? COUNTER_LINK : "?why=link_over");
    }
    begin_card(turn, &html, "phone", text_get(turn->lang, MSG_LINK_THIS_PHONE), MSG_LINK_CONFIRM);
    enum sign_in_why why = find_reason(turn, WHY_NOTHING);
    if (why == WHY_WRONG) {
        html_outcome(&html, "bad", html_say(&html, MSG_LINK_WRONG_PIN));
    }
    /* The path is safe to write, because it matched an offered code, which is only hexadecimal
     * digits. */
    begin_form(&html, turn->request->path);
    end_form_with_pin(&html, true, MSG_LINK_DO);
    html_write(&html, "</div>");
    return frame_end(turn, &html);
}
