#include "hub/public/confirm/confirm.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/phone_code.h"
#include "core/i18n/msg/phone.h"
#include "hub/public/frame/allow.h"
#include "hub/public/frame/page.h"
#include "service/public/station_pages.h"

#define FIELD_CODE "code"
#define FIELD_ASKED_AT "code.at"
/* The hidden form field with the phone number to which the confirmation code was sent. If the form
 * has this field without FIELD_ASKED_AT, the phone number was found not to be a mobile number. */
#define FIELD_SENT_TO "code.to"

constexpr int AGAIN_AFTER_S = MINUTE_S;
constexpr int FINE = 200;

static const char *get_posted(const struct public_visit *visit, const char *name)
{
    return public_posted_text(&visit->form, name, visit->html.arena);
}

/* Reads from the form's hidden fields when a confirmation code was requested, and for which phone
 * number. Forging these values cannot confirm a phone number. */
static void read_asked(struct confirm *confirm, const struct public_visit *visit)
{
    instant asked_at = 0;
    bool has_asked =
        str_to_int(get_posted(visit, FIELD_ASKED_AT), 1, visit->html.now, &asked_at) &&
        str_copy(confirm->phone, sizeof confirm->phone, get_posted(visit, FIELD_SENT_TO)) &&
        phone_is_mobile(confirm->phone);
    confirm->asked_at = has_asked ? asked_at : 0;
}

static enum confirm_next complain(struct confirm *confirm, const struct public_visit *visit,
                                  enum msg error)
{
    confirm->error = html_say(&visit->html, error);
    return CONFIRM_ASKS;
}

static enum confirm_next ask_to_wait(struct confirm *confirm, const struct public_visit *visit,
                                     int wait_s)
{
    const struct html *html = &visit->html;
    confirm->error = html_say(html, MSG_CONFIRM_TOO_OFTEN,
                              text_number(html->arena, (wait_s + MINUTE_S - 1) / MINUTE_S));
    return CONFIRM_ASKS;
}

static enum confirm_next skip(struct confirm *confirm)
{
    confirm->is_skipped = true;
    confirm->error = nullptr;
    confirm->asked_at = 0;
    return CONFIRM_PASSED;
}

/* Handles a phone number that cannot receive text messages. A report goes through unconfirmed, but
 * only after one warning, because the number may be mistyped. Other forms get an error. */
static enum confirm_next meet_landline(struct confirm *confirm, const struct public_visit *visit,
                                       enum confirm_need need)
{
    confirm->asked_at = 0;
    if (need != CONFIRM_FOR_REPORT) {
        return complain(confirm, visit, MSG_CONFIRM_NOT_MOBILE);
    }
    return str_equal(get_posted(visit, FIELD_SENT_TO), confirm->phone)
               ? skip(confirm)
               : complain(confirm, visit, MSG_CONFIRM_NOT_MOBILE_REPORT);
}

static enum confirm_next begin_sending(struct confirm *confirm, struct public_visit *visit,
                                       enum confirm_need need)
{
    const struct public_use uses[] = {{LIMIT_PHONE_CODES, confirm->phone},
                                      {LIMIT_ADDRESS_CODES, public_address(visit)}};
    int wait_s = public_limits_take(visit->call->ctx, uses, sizeof uses / sizeof uses[0]);
    if (wait_s > 0) {
        return need == CONFIRM_FOR_REPORT ? skip(confirm) : ask_to_wait(confirm, visit, wait_s);
    }
    confirm->is_sending = true;
    confirm->station = arena_strdup(visit->html.arena, visit->station->id);
    return CONFIRM_SENDS;
}

/* Decides whether to text a confirmation code, when the posted form lacks the correct one.
 * `was_asked_at` is when the form last asked for a code for this phone number, or 0. */
static enum confirm_next provide_code(struct confirm *confirm, struct public_visit *visit,
                                      enum confirm_need need, instant was_asked_at)
{
    const struct html *html = &visit->html;
    const struct sent_codes *codes = &confirm->codes;
    enum code_supply supply = sent_codes_find_supply(html->store, visit->station->id, html->now);
    bool is_lost = codes->n > 0 && codes->fate == CODE_LOST;
    if (need == CONFIRM_FOR_REPORT && (supply != CODES_READY || is_lost)) {
        return skip(confirm);
    }
    if (supply != CODES_READY || (is_lost && html->now < codes->at[0] + AGAIN_AFTER_S)) {
        bool is_probe = supply == CODES_FAILING &&
                        sent_codes_may_probe(html->store, visit->station->id, html->now);
        const char *none = html_say(html, MSG_CONFIRM_CANNOT_SEND);
        confirm->error = confirm->error != nullptr
                             ? arena_printf(html->arena, "%s %s", confirm->error, none)
                             : none;
        return is_probe ? begin_sending(confirm, visit, need) : CONFIRM_ASKS;
    }
    bool is_empty = was_asked_at != 0 && get_posted(visit, FIELD_CODE)[0] == '\0';
    bool wants_another = is_empty && html->now >= was_asked_at + AGAIN_AFTER_S;
    if (wants_another) {
        confirm->asked_at = html->now;
    } else if (is_empty) {
        (void)complain(confirm, visit, MSG_CONFIRM_MISSING);
    }
    /* Text a code if this phone number has none or the last one was not delivered. If the visitor
     * wants another, send it only if none was sent since the form last asked, because reloading the
     * page repeats the request. */
    return codes->n == 0 || is_lost || (wants_another && codes->at[0] <= was_asked_at)
               ? begin_sending(confirm, visit, need)
               : CONFIRM_ASKS;
}

static bool is_needed(const struct public_visit *visit, enum confirm_need need)
{
    const struct html *html = &visit->html;
    return need == CONFIRM_FOR_LOOKUP ||
           (visit->station->confirms_phones &&
            sent_codes_find_supply(html->store, visit->station->id, html->now) != CODES_NO_CHANNEL);
}

static enum confirm_next check(struct confirm *confirm, struct public_visit *visit,
                               const char *phone, enum confirm_need need)
{
    const struct html *html = &visit->html;
    const struct hub_keys *keys = visit->call->host->keys;
    if ((phone[0] == '\0' && need != CONFIRM_FOR_LOOKUP) || !is_needed(visit, need)) {
        return CONFIRM_PASSED;
    }
    read_asked(confirm, visit);
    bool is_changed = confirm->asked_at != 0 && !str_equal(confirm->phone, phone);
    instant was_asked_at = is_changed ? 0 : confirm->asked_at;
    confirm->asked_at = was_asked_at != 0 ? was_asked_at : html->now;
    (void)str_copy(confirm->phone, sizeof confirm->phone, phone);
    if (!phone_is_mobile(phone)) {
        return meet_landline(confirm, visit, need);
    }
    sent_codes_find(html->store, keys, phone, html->now, &confirm->codes);
    const char *typed = get_posted(visit, FIELD_CODE);
    if (typed[0] != '\0') {
        /* Forms are handled one at a time, so no other guess at the confirmation code can slip in
         * between checking the rate limit here and counting this attempt. */
        const struct public_use attempt = {LIMIT_PHONE_TRIES, phone};
        int wait_s = public_limits_peek(visit->call->ctx, attempt);
        if (wait_s > 0) {
            return ask_to_wait(confirm, visit, wait_s);
        }
        if (sent_codes_match(&confirm->codes, keys, phone, typed)) {
            return CONFIRM_PASSED;
        }
        (void)public_limits_take(visit->call->ctx, &attempt, 1);
        confirm->error = is_changed ? nullptr : html_say(html, MSG_CONFIRM_WRONG);
    }
    return provide_code(confirm, visit, need, was_asked_at);
}

enum confirm_next confirm_check(struct confirm *confirm, struct public_visit *visit,
                                const char *phone, enum confirm_need need)
{
    enum confirm_next next = check(confirm, visit, phone, need);
    confirm->is_waiting = next != CONFIRM_PASSED;
    return next;
}

void confirm_send(struct confirm *confirm, struct public_visit *visit, struct store *store)
{
    const struct hub_keys *keys = visit->call->host->keys;
    instant now = visit->html.now, newest = confirm->codes.at[0];
    sent_codes_find(store, keys, confirm->phone, now, &confirm->codes);
    /* Text a confirmation code only if no newer one exists; a second browser tab may have had one
     * sent since this form was read. */
    if (confirm->codes.at[0] <= newest) {
        if (!sent_codes_add(store, keys, confirm->station, confirm->phone, now)) {
            (void)complain(confirm, visit, MSG_CONFIRM_CANNOT_SEND);
        }
        sent_codes_find(store, keys, confirm->phone, now, &confirm->codes);
    }
    /* Record now as the time at which the form asked for a code, unless the form shows an error.
     * The earlier time then stays, as it does for a phone number that already has a code. */
    confirm->asked_at = confirm->error == nullptr ? now : confirm->asked_at;
}

bool confirm_has_error(const struct confirm *confirm)
{
    return confirm->error != nullptr;
}

/* ---- the page ---- */

static void put_field(const struct confirm *confirm, struct public_visit *visit)
{
    struct html *html = &visit->html;
    bool is_checked = confirm->is_waiting;
    bool is_expected = is_checked && confirm->error == nullptr;
    const char *fate = nullptr;
    html_hidden(html, FIELD_ASKED_AT, text_number(html->arena, confirm->asked_at));
    if (is_expected) {
        const char *sent = html_say(html, MSG_CONFIRM_SENT, text_phone(html->arena, confirm->phone),
                                    PHONE_CODE_MINUTES);
        html_notice_box(html, (struct web_notice){.content = html_format(html, "%s", sent),
                                                  .more = ATTRIBUTES(" id=\"code-news\"")});
        fate = public_link(visit, arena_printf(html->arena,
                                               STATION_PAGES_PATH "%s/" CONFIRM_FATE_WORD "/%s",
                                               visit->station->id, confirm->codes.mark));
    }
    html_field(
        html, &(struct web_field){.label = html_say(html, MSG_CONFIRM_CODE)},
        html_format(
            html,
            "<input name=\"" FIELD_CODE "\" inputmode=\"numeric\" maxlength=\"6\""
            " autocomplete=\"one-time-code\"%a%a%a%a><small>%s</small>",
            html_attribute(html, "aria-describedby", is_checked ? "code-news" : nullptr),
            html_attribute(html, "value", is_checked ? nullptr : get_posted(visit, FIELD_CODE)),
            html_attribute(html, "data-fate", fate), html_flag(is_checked, "autofocus"),
            html_say(html, MSG_CONFIRM_AGAIN)));
}

/* Warns, before the visitor fills in the form, if a texted confirmation code is needed but none can
 * be sent. */
static void put_warning(struct public_visit *visit, enum confirm_need need)
{
    struct html *html = &visit->html;
    if (is_needed(visit, need) &&
        sent_codes_find_supply(html->store, visit->station->id, html->now) != CODES_READY) {
        html_notice(html, need == CONFIRM_FOR_REPORT ? "" : "warn",
                    html_say(html, need == CONFIRM_FOR_REPORT ? MSG_CONFIRM_DOWN_REPORT
                                                              : MSG_CONFIRM_DOWN));
    }
}

void confirm_put(const struct confirm *confirm, struct public_visit *visit, enum confirm_need need)
{
    /* If confirm_check did not run because the form has a mistake elsewhere, take the phone number
     * and time of the last code request from the posted hidden fields. */
    struct html *html = &visit->html;
    struct confirm shown = *confirm;
    SCOPED_WIPE(shown);
    if (confirm->phone[0] == '\0') {
        read_asked(&shown, visit);
    }
    if (shown.phone[0] != '\0') {
        html_hidden(html, FIELD_SENT_TO, shown.phone);
    }
    if (confirm->error != nullptr) {
        struct attributes more = shown.asked_at != 0 ? ATTRIBUTES(" id=\"code-news\"")
                                                     : ATTRIBUTES(" tabindex=\"-1\" autofocus");
        html_notice_box(html, (struct web_notice){"bad", html_format(html, "%s", confirm->error),
                                                  .is_outcome = true, .more = more});
    }
    if (shown.asked_at != 0) {
        put_field(&shown, visit);
    } else if (confirm->error == nullptr) {
        put_warning(visit, need);
    }
}

void confirm_put_skipped(struct public_visit *visit)
{
    if (route_query(visit->call, CONFIRM_SKIPPED_QUERY)[0] != '\0') {
        html_notice(&visit->html, "warn", html_say(&visit->html, MSG_CONFIRM_SKIPPED));
    }
}

enum route_next confirm_show_fate(struct public_visit *visit, const char *mark)
{
    static const char *const words[] = {
        [CODE_LOST] = "lost", [CODE_UNDER_WAY] = "under_way", [CODE_ACCEPTED] = "accepted"};
    (void)route_answer(visit->call, FINE, "text/plain; charset=utf-8",
                       words[sent_codes_find_fate(visit->html.store, mark, visit->html.now)]);
    return ROUTE_ANSWERS;
}
