#include "hub/public/station/by_code.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/arrival.h"
#include "core/parse/sign.h"
#include "core/staff/envelope.h"
#include "hub/public/frame/allow.h"
#include "service/public/short_code.h"

#define FIELD_CODE "short"
#define FIELD_SECOND "second"

constexpr int SHOWN = 200;
constexpr int BAD_FORM = 400;
constexpr int NOT_FOUND = 404;

struct code_errors {
    const char *code, *second, *both;
};

static const char *find_path(struct station_visit *page)
{
    return STATION_PATH(page, "%s/" BY_CODE_WORD, STATION_MINE_WORD);
}

void by_code_put_row(struct station_visit *page)
{
    station_begin_rows(page, nullptr);
    station_put_row(page,
                    (struct station_row){find_path(page), "keyboard",
                                         html_say(&page->visit.html, MSG_SHORT_CODE_OPEN),
                                         html_say(&page->visit.html, MSG_SHORT_CODE_OPEN_LINE)});
    station_end_rows(page);
}

static const char *read_field(struct station_visit *page, const char *name)
{
    return public_posted_text(&page->visit.form, name, page->visit.html.arena);
}

static enum route_next show_form(struct station_visit *page, struct code_errors errors, int status)
{
    struct public_visit *visit = &page->visit;
    struct html *html = &visit->html;
    station_begin_form(page, html_say(html, MSG_SHORT_CODE_OPEN), nullptr);
    html_outcome(html, "bad", errors.both);
    html_write(html, "<div class=\"card\">");
    public_put_form(visit, find_path(page), "ask body", false);
    html_input(html, (struct web_field){.label = html_say(html, MSG_SHORT_CODE_FIELD),
                                        .name = FIELD_CODE,
                                        .value = read_field(page, FIELD_CODE),
                                        .id = FIELD_CODE,
                                        .error = errors.code,
                                        .more = ATTRIBUTES(" required inputmode=\"numeric\""
                                                           " autocomplete=\"off\"")});
    html_input(html, (struct web_field){.label = html_say(html, MSG_SHORT_CODE_SECOND),
                                        .name = FIELD_SECOND,
                                        .value = read_field(page, FIELD_SECOND),
                                        .id = FIELD_SECOND,
                                        .error = errors.second,
                                        .help = html_say(html, MSG_SHORT_CODE_SECOND_HELP),
                                        .more = ATTRIBUTES(" required autocomplete=\"off\"")});
    html_submit(html, html_say(html, MSG_SHORT_CODE_GO), "primary large full");
    html_write(html, "</div>\n");
    public_put_home(visit);
    public_put_contact(visit);
    return public_page_end(visit, status);
}

/* Returns the field's digits in ASCII. A slip prints the digits in groups, and a Chinese keyboard
 * may type them in full width. */
static const char *read_digits(struct station_visit *page, const char *name)
{
    const char *typed = read_field(page, name);
    size_t size = strlen(typed), len = 0;
    char *digits = arena_strdup(page->visit.html.arena, typed);
    for (size_t at = 0, bytes = 0; at < size; at += bytes) {
        uint32_t sign = sign_meant(utf8_next(typed + at, size - at, &bytes));
        if (sign != ' ' && sign != '-' && !sign_is_unseen(sign)) {
            digits[len++] = (char)(sign <= '~' ? sign : '?');
        }
    }
    digits[len] = '\0';
    return digits;
}

/* Opens the ticket if the short code `code` matches the ticket number `number` or the phone number
 * `phone`. A wrong pair gets the same response, after the same time, whichever half is wrong. */
static enum route_next open_ticket(struct station_visit *page, uint32_t code, const char *number,
                                   const char *phone)
{
    struct public_visit *visit = &page->visit;
    const struct route_host *host = visit->call->host;
    const struct public_use guess = {LIMIT_SHORT_CODES, number[0] != '\0' ? number : phone};
    unsigned char contact[HASH_SIZE];
    struct short_code_hit hit;
    /* Check the rate limit before the lookup, so that a correct guess beyond the limit looks the
     * same as a wrong one. */
    const int wait_s = public_limits_peek(visit->call->ctx, guess);
    if (wait_s > 0) {
        return public_notice_too_often(visit, wait_s);
    }
    if (!public_allow_guess(visit)) {
        return ROUTE_ANSWERS;
    }
    if (phone[0] != '\0' && envelope_contact(visit->html.store, host->cost, phone, contact) != OK) {
        return public_notice(visit, NOTICE_BUSY);
    }
    const struct short_code_second second = {number, phone[0] != '\0' ? contact : nullptr};
    if (!short_code_find_with(visit->html.store, host->keys, code, second, visit->html.now, &hit)) {
        public_count_guess(visit);
        (void)public_limits_take(visit->call->ctx, &guess, 1);
        return show_form(
            page, (struct code_errors){.both = html_say(&page->visit.html, MSG_SHORT_CODE_UNKNOWN)},
            NOT_FOUND);
    }
    return public_redirect(visit, arena_printf(visit->html.arena, "/T/%s%s%s", hit.number,
                                               hit.token[0] != '\0' ? "." : "", hit.token));
}

enum route_next by_code_show(struct station_visit *page)
{
    struct code_errors errors = {};
    char number[TICKET_SIZE] = "", phone[PHONE_SIZE] = "";
    uint32_t code = 0;
    if (!page->visit.is_post) {
        return show_form(page, errors, SHOWN);
    }
    if (!number_parse_short(read_digits(page, FIELD_CODE), &code)) {
        errors.code = html_say(&page->visit.html, MSG_SHORT_CODE_BAD);
    }
    const char *second = read_digits(page, FIELD_SECOND);
    if (!number_parse(second, number)) {
        number[0] = '\0';
        errors.second = phone_dial(second, phone)
                            ? nullptr
                            : html_say(&page->visit.html, MSG_SHORT_CODE_SECOND_BAD);
    }
    return errors.code != nullptr || errors.second != nullptr
               ? show_form(page, errors, BAD_FORM)
               : open_ticket(page, code, number, phone);
}
