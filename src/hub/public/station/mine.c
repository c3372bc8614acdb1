/* Lists the tickets that this phone has saved. It also looks up bookings by a phone number, which
 * must be confirmed with a texted code. The bookings are not read before the code is correct, so
 * nothing can reveal them earlier. */
#include "base/str.h"
#include "core/content/catalogue/own_time.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/phone.h"
#include "core/staff/envelope.h"
#include "hub/public/frame/allow.h"
#include "hub/public/kept/kept.h"
#include "hub/public/station/by_code.h"
#include "hub/public/station/station.h"
#include "service/public/own_bookings.h"

#define FIELD_PHONE "phone"

bool station_has_mine(const struct station_visit *page)
{
    const struct html *html = &page->visit.html;
    return station_offers(page, STATION_PAGE_ACTIVITIES) &&
           sent_codes_find_supply(html->store, page->visit.station->id, html->now) !=
               CODES_NO_CHANNEL;
}

void station_put_mine_row(struct station_visit *page)
{
    station_put_row(page, (struct station_row){
                              STATION_PATH(page, "%s", STATION_MINE_WORD), "ticket",
                              html_say(&page->visit.html, MSG_MINE_TITLE),
                              html_say(&page->visit.html,
                                       station_has_mine(page) ? MSG_MINE_LINE : MSG_KEPT_LINE)});
}

static void put_booking(struct station_visit *page, const struct own_booking *booking)
{
    struct html *html = &page->visit.html;
    enum booking_status status = booking_status_of(booking->state);
    enum verdict_code verdict = booking_slip_verdict(status);
    const char *path = arena_printf(
        html->arena, "%s?date=%s",
        public_ticket_path(&page->visit, booking->lead, TICKET_BOOKING, verdict), booking->ticket);
    const char *line = arena_printf(
        html->arena, "%s %s · %s", text_day(html->arena, html->lang, booking->starts_at),
        own_time_say_hours(store_catalogue(html->store), BOOKED_TIME(booking), html->lang,
                           html->arena),
        booking_say(html->lang, status));
    station_put_row(
        page, (struct station_row){path, "calendar", text_in(booking->title, html->lang), line});
}

static enum route_next show_list(struct station_visit *page)
{
    struct public_visit *visit = &page->visit;
    struct html *html = &visit->html;
    unsigned char contact[HASH_SIZE];
    if (!public_allow(visit, LIMIT_PHONE_LOOKUPS, page->confirm.phone)) {
        return ROUTE_ANSWERS;
    }
    if (envelope_contact(html->store, visit->call->host->cost, page->confirm.phone, contact) !=
        OK) {
        return public_notice(visit, NOTICE_BUSY);
    }
    const struct own_booking *all = own_bookings_find(html->store, contact, html->now, html->arena);
    station_begin(page, html_say(html, MSG_MINE_TITLE),
                  text_phone(html->arena, page->confirm.phone));
    if (all == nullptr) {
        html_notice(html, "", html_say(html, MSG_MINE_NONE));
    } else {
        station_begin_rows(page, nullptr);
        for (const struct own_booking *one = all; one != nullptr; one = one->next) {
            put_booking(page, one);
        }
        station_end_rows(page);
        html_write(html, "<p class=\"small\">%s</p>\n", html_say(html, MSG_MINE_OPEN));
    }
    public_put_loss(visit);
    kept_note_arrival(visit);
    return station_end(page);
}

static enum route_next show_form(struct station_visit *page, const char *typed, const char *error)
{
    struct html *html = &page->visit.html;
    station_begin_form(page, html_say(html, MSG_MINE_TITLE), nullptr);
    if (!page->visit.is_post) {
        kept_put_all(&page->visit);
        by_code_put_row(page);
    }
    html_write(html, "<div class=\"card\"><p class=\"body\">%s</p>", html_say(html, MSG_MINE_HINT));
    public_put_form(&page->visit, STATION_PATH(page, "%s", STATION_MINE_WORD), "ask body", false);
    html_input(html, (struct web_field){.label = html_say(html, MSG_MINE_PHONE),
                                        .name = FIELD_PHONE,
                                        .value = typed,
                                        .id = FIELD_PHONE,
                                        .error = error,
                                        .more = ATTRIBUTES(" type=\"tel\" autocomplete=\"tel\"")});
    confirm_put(&page->confirm, &page->visit, CONFIRM_FOR_LOOKUP);
    html_submit(html, html_say(html, page->confirm.is_waiting ? MSG_MINE_SHOW : MSG_MINE_ASK),
                "primary large full");
    html_write(html, "</div>\n");
    return station_end(page);
}

enum route_next station_show_mine(struct station_visit *page)
{
    struct public_visit *visit = &page->visit;
    if (str_equal(page->args[0], BY_CODE_WORD) && page->args[1][0] == '\0') {
        return by_code_show(page);
    }
    if (page->args[0][0] != '\0') {
        return station_show_gone(page);
    }
    if (!station_has_mine(page)) {
        station_begin(page, html_say(&page->visit.html, MSG_MINE_TITLE), nullptr);
        kept_put_all(visit);
        by_code_put_row(page);
        html_notice(&visit->html, "", html_say(&page->visit.html, MSG_STATION_PAGE_MY_BOOKINGS));
        return station_end(page);
    }
    const char *typed = public_posted_text(&visit->form, FIELD_PHONE, visit->html.arena);
    char *phone = arena_alloc(visit->html.arena, PHONE_SIZE);
    if (!visit->is_post || page->is_shown_again) {
        return show_form(page, typed, nullptr);
    }
    if (!phone_dial(typed, phone) || !phone_is_mobile(phone)) {
        return show_form(page, typed, html_say(&page->visit.html, MSG_MINE_NOT_MOBILE));
    }
    enum confirm_next next = confirm_check(&page->confirm, visit, phone, CONFIRM_FOR_LOOKUP);
    if (next == CONFIRM_PASSED) {
        return show_list(page);
    }
    return next == CONFIRM_SENDS ? ROUTE_CHANGES : show_form(page, typed, nullptr);
}
