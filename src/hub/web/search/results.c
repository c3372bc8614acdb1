#include "hub/web/search/results.h"

#include <string.h>

#include <jansson.h>

#include "core/content/catalogue/own_time.h"
#include "core/domain/booking_status.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/store/body.h"
#include "features/lending/overdue.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/front_desk/matter.h"
#include "hub/web/shell/booking_tag.h"

static void note_shown(const struct results_page *page, const char *id)
{
    if (strstr(page->reader.shown->ids, id) == nullptr) {
        access_add_shown(page->reader.shown, id);
    }
}

static const char *say_date(const struct html *html, instant at)
{
    bool is_this_year =
        date_of_day(day_of_instant(at)).year == date_of_day(day_of_instant(html->now)).year;
    return (is_this_year ? text_date : text_date_year)(html->arena, html->lang, at);
}

/* Opens one result's row. The caller closes the <li>. */
static void begin_row(struct html *html, const char *icon, struct markup link, struct markup line)
{
    html_write(html, "<li>%s<span class=\"grow\">%s<small>%s</small></span>",
               markup_icon(html, icon), link, line);
}

static struct markup format_link(struct html *html, const char *link, const char *label)
{
    return html_format(html, "<a class=\"open\" href=\"%s\">%s</a>", link, label);
}

/* ---- residents ---- */

static struct markup format_phone_end(struct html *html, const char *phone)
{
    constexpr int PHONE_END = 4;
    size_t len = strlen(phone);
    return len > PHONE_END
               ? html_format(html, " · %s",
                             html_say(html, MSG_STAFF_PHONE_END, phone + len - PHONE_END))
               : MARKUP("");
}

static void put_resident(const struct results_page *page, const char *id)
{
    struct html *html = page->html;
    struct quick_reader reader;
    struct person person;
    struct person_details details;
    quick_reader_init(&reader, html->store, page->search->keys);
    bool is_there = people_find(html->store, id, &person) &&
                    quick_reader_open(&reader, person.op, html->arena, &details);
    quick_reader_fini(&reader);
    if (!is_there) {
        return;
    }
    const char *name = details.name[0] != '\0'
                           ? details.name
                           : people_number_words(&person, html->lang, html->arena);
    const char *building = people_building_words(store_catalogue(html->store), html->lang,
                                                 person.estate, person.building, html->arena);
    struct markup line =
        html_format(html, "%s%s%s", building,
                    html_some(html, " %s", people_door_words(&details, html->lang, html->arena)),
                    format_phone_end(html, details.phone));
    if (details.contact[0] != '\0' || details.contact_phone[0] != '\0') {
        line =
            html_format(html, "%s · %s%s", line, html_say(html, MSG_FIND_CONTACT, details.contact),
                        format_phone_end(html, details.contact_phone));
    }
    const char *href = html_address(html->arena, COUNTER_ROOT "/resident/%s", id);
    const char *state =
        person.state != PERSON_HERE ? people_say_state(html->store, &person, html->lang) : nullptr;
    begin_row(html, "user", format_link(html, href, name), line);
    html_write(html, "%s</li>\n", html_some(html, "<span class=\"tag\">%s</span>", state));
}

/* ---- tickets ---- */

/* Returns the markup that names the ticket's holder, if the holder left a name or phone number and
 * the staff member may read it. */
static struct markup format_holder(const struct results_page *page, const json_t *guest)
{
    if (row_text(guest, "name")[0] == '\0' && row_text(guest, "phone_end")[0] == '\0') {
        return MARKUP("");
    }
    note_shown(page, row_text(guest, "ticket"));
    return html_format(page->html, "%s · ", guest_say_name(page->html, guest));
}

static void put_request(const struct results_page *page, const char *ticket, const json_t *guest)
{
    struct html *html = page->html;
    struct request_summary summary;
    if (!request_summary_read(&page->reader, ticket, &summary)) {
        return;
    }
    bool is_open = request_is_open(summary.status.state);
    struct markup holder = format_holder(page, guest);
    struct markup link = request_row_format_link(html, &summary);
    if (is_open && summary.urgency != URGENCY_USUAL) {
        link = html_format(html, "%s %s", link, request_row_format_urgency(html, &summary));
    }
    begin_row(html, "list", link,
              html_format(
                  html, "%s%s<span class=\"whole\">%s</span>", holder,
                  html_some(html, "%s · ", summary.where[0] != '\0' ? summary.where : summary.grid),
                  html_say(html, MSG_FIND_FILED, say_date(html, summary.filed_at))));
    struct web_button slip = {
        html_say(html, MSG_FIND_SLIP), .classes = "little plain",
        .href = html_address(html->arena, COUNTER_ROOT "/slip/%s", ticket),
        .after = html_some(html, "<span class=\"unseen\"> %s</span>", summary.what)};
    bool has_slip = json_is_object(guest) && request_is_current(summary.status.state);
    const char *tone = "";
    if (summary.status.state == REQUEST_FILED) {
        tone = " yellow";
    } else if (is_open) {
        tone = " blue";
    }
    html_write(html,
               "<span class=\"trail\">%s<span class=\"tag%s\">%s</span><small>%s</small></span>"
               "<span class=\"act\">%s</span></li>\n",
               html_some(html, "%s ", summary.handler), tone,
               request_say(html->lang, &summary.status, TOLD_STAFF),
               summary.rating != 0 ? request_row_format_rating(html, &summary)
                                   : request_row_format_due(html, &summary),
               has_slip ? markup_button(html, slip) : MARKUP(""));
}

static void put_booking(const struct results_page *page, const char *ticket, const json_t *guest)
{
    struct html *html = page->html;
    instant starts_at = row_int(guest, "starts_at"), comes_at = row_int(guest, "comes_at");
    if (!json_is_object(guest)) {
        return;
    }
    const char *href = html_address(html->arena, COUNTER_ROOT "/slip/%s", ticket);
    struct markup holder = format_holder(page, guest);
    begin_row(html, "calendar", format_link(html, href, matter_title(guest, html->lang)),
              html_format(html, "%s%s · %s", holder,
                          comes_at != 0 ? request_row_say_time(html, comes_at)
                                        : own_time_say_moment(0, starts_at, html->now, html->lang,
                                                              html->arena),
                          html_say(html, MSG_PAGE_SEATS_N, row_int(guest, "seats"))));
    if (day_of_instant(starts_at) == day_of_instant(html->now)) {
        html_write(html, "<div class=\"arrival\">");
        guest_put_end(html, guest, false);
        html_write(html, "</div></li>\n");
        return;
    }
    booking_tag_put(html, booking_status_at(row_text(guest, "status"), false,
                                            row_int(guest, "ends_at"), html->now));
    html_write(html, "</li>\n");
}

/* Writes a loan's row. The borrower is not named; only an overdue loan's own page does that. */
static void put_loan(const struct results_page *page, const char *ticket)
{
    struct html *html = page->html;
    struct record_loan loan;
    if (!record_search_read_loan(page->search, ticket, html->lang, &loan)) {
        return;
    }
    bool is_out = !loan.is_lost && loan.returned_at == 0, is_late = loan.due_at < html->now;
    enum msg state = MSG_FIND_LOAN_BACK;
    const char *tone = "";
    if (is_out) {
        state = is_late ? MSG_FIND_LOAN_LATE : MSG_FIND_LOAN_OUT;
        tone = is_late ? " red" : " blue";
    } else if (loan.returned_at == 0) {
        state = MSG_FIND_LOAN_LOST;
    }
    const char *href =
        ledger_link(html->arena, arena_printf(html->arena, OVERDUE_PATH "%s", ticket));
    begin_row(
        html, "umbrella",
        format_link(html, href, arena_printf(html->arena, "%s %s", loan.name, loan.code)),
        html_format(html, "%s", html_say(html, MSG_FIND_LOAN_LENT, say_date(html, loan.lent_at))));
    html_write(html, "<span class=\"tag%s\">%s</span></li>\n", tone, html_say(html, state));
}

void results_put_unlent(struct html *html, const struct record_results *results)
{
    const char *label = arena_printf(
        html->arena, "%s %s", text_in(results->unlent_name, html->lang), results->unlent_code);
    begin_row(html, "umbrella", format_link(html, COUNTER_ROOT "/shelf", label),
              html_format(html, "%s", html_say(html, MSG_SHELF_TITLE)));
    html_write(html, "</li>\n");
}

void results_put_row(const struct results_page *page, enum record_kind kind,
                     const struct record_hit *hit)
{
    if (kind == RECORD_RESIDENT) {
        put_resident(page, hit->id);
    } else if (kind == RECORD_LOAN) {
        put_loan(page, hit->id);
    } else {
        json_auto_t *answer = counter_ask_desk(page->turn, "guest", hit->id, "");
        (kind == RECORD_REQUEST ? put_request : put_booking)(page, hit->id,
                                                             json_object_get(answer, "guest"));
    }
    if (hit->is_personal) {
        note_shown(page, hit->id);
    }
}
