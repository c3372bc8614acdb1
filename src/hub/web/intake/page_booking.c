/* The pages on which staff book a session for a caller. */
#include "base/scope.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/own_time.h"
#include "core/domain/number.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/msg/work_orders.h"
#include "core/staff/member.h"
#include "core/store/records/query.h"
#include "features/booking/double.h"
#include "features/booking/slip_dates.h"
#include "features/tickets/date_tally.h"
#include "hub/form/losses.h"
#include "hub/form/told.h"
#include "hub/web/frame.h"
#include "hub/web/intake/call.h"
#include "hub/web/intake/intake.h"
#include "hub/web/shell/chat_text.h"
#include "lib/db/db.h"
#include "service/public/short_code.h"
#include "service/public/ticket.h"
#include "service/staff_api/participants.h"
#include "service/staff_api/session_offers.h"

/* ---- what can be booked ---- */

/* Returns the subtitle of a bookable item: a room's own line, or an activity's next session that
 * still takes bookings. */
static const char *describe(struct intake *intake, const struct series *series)
{
    struct html *html = &intake->html;
    struct session_offer *all = nullptr;
    if (series->is_room) {
        return text_in(series->line, html->lang);
    }
    size_t n = session_offers_list(html->store, series, html->now, html->arena, &all), i = 0;
    while (i + 1 < n && intake_is_full(&all[i])) {
        i++;
    }
    return n == 0 ? text_get(html->lang, MSG_INTAKE_NO_SESSION)
                  : arena_printf(html->arena, "%s · %s",
                                 text_moment(html->arena, html->lang, all[i].starts_at, html->now),
                                 intake_say_places(html, &all[i]));
}

/* Lists the items that staff may book under a title, and returns their number. */
static size_t put_bookables(struct intake *intake, enum msg title, const struct series *all,
                            size_t n)
{
    struct html *html = &intake->html;
    size_t listed = 0;
    for (const struct series *one = all; n > 0 && one < all + n; one++) {
        if (phone_in_may_book(&intake->call, one)) {
            if (listed++ == 0) {
                html_card_begin(html, (struct web_card){.title = html_say(html, title)});
                html_write(html, "<ul class=\"rows kinds wide\">\n");
            }
            intake_put_row(intake, one->icon, arena_printf(html->arena, "/new/book/%s", one->id),
                           text_in(one->name, html->lang), describe(intake, one));
        }
    }
    if (listed > 0) {
        html_write(html, "</ul>");
        html_card_end(html);
    }
    return listed;
}

enum counter_next intake_show_bookables(struct turn *turn)
{
    struct intake intake;
    if (!intake_begin(turn, &intake)) {
        return COUNTER_ANSWERS;
    }
    const struct catalogue *catalogue = intake.catalogue;
    intake_begin_page(&intake, true);
    html_write(&intake.html, "<div class=\"stack\">");
    size_t n =
        put_bookables(&intake, MSG_INTAKE_ACTIVITIES, catalogue->series, catalogue->series_len);
    n += put_bookables(&intake, MSG_ROOMS_TITLE, catalogue->rooms, catalogue->rooms_len);
    html_notice(&intake.html, "", n == 0 ? text_get(turn->lang, MSG_INTAKE_NO_SESSION) : nullptr);
    html_write(&intake.html, "</div>");
    return frame_end(turn, &intake.html);
}

/* ---- the form ---- */

enum counter_next intake_answer_booking(struct turn *turn)
{
    struct intake intake;
    if (!intake_begin(turn, &intake)) {
        return COUNTER_ANSWERS;
    }
    const char *path = arena_printf(turn->arena, "/new/book/%s", turn->rest);
    const struct series *series = catalogue_find_bookable(intake.catalogue, turn->rest);
    if (series == nullptr || !phone_in_may_book(&intake.call, series)) {
        return intake_answer_withdrawn(&intake, path);
    }
    intake.call.series = series;
    intake_find_values(&intake, path);
    if (turn->request->form != nullptr && intake_send_booking(&intake)) {
        return COUNTER_CHANGES;
    }
    intake_begin_page(&intake, true);
    html_write(&intake.html, "<div class=\"split wide\">");
    intake_begin_form(&intake, series->name, series->line);
    intake_put_sessions(&intake, series);
    intake_end_form(&intake, &series->contact, text_get(turn->lang, MSG_INTAKE_BOOK));
    intake_put_facts(&intake, &series->facts);
    html_write(&intake.html, "</div>");
    return frame_end(turn, &intake.html);
}

/* ---- the result ---- */

static bool find_booking(struct turn *turn, struct ticket_view *out)
{
    char ticket[TICKET_SIZE];
    struct right_matter matter;
    SCOPED_BUF json = {};
    return number_parse(turn->rest, ticket) &&
           member_matter(turn->store, &turn->member, ticket, &matter) && matter.is_booking &&
           member_may(turn->member.role, RIGHT_JOT, &matter) &&
           query_ticket_json(turn->store, ticket, &json, nullptr) &&
           ticket_view_parse(json.data, turn->arena, out) == OK;
}

static void put_heading(struct turn *turn, struct html *html, const struct ticket_view *view)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    size_t n = query_dates(turn->store, view->ticket, dates);
    const char *missed = turn_query(turn, "missed");
    const char *partial = date_tally_say_result(date_tally_count(dates, n, html->now),
                                                missed != nullptr && missed[0] != '\0', html->lang);
    enum booking_status status =
        booking_status_at(view->state, view->is_offered, view->ends_at, html->now);
    html_write(html, "<h2 class=\"%s\">%s</h2>",
               partial == nullptr && booking_has_place(status) ? "notice good" : "notice warn",
               partial != nullptr ? partial : booking_say_to_staff(html->lang, status));
}

/* Writes the booking's date or dates. Returns whether the slip has several. */
static bool put_dates(struct html *html, const struct ticket_view *view)
{
    struct desk_date dates[BOOKING_DATES_MAX];
    size_t n = slip_dates_list(html->store, view->ticket, html->now, html->arena, dates);
    if (n <= 1) {
        html_fact(html, html_say(html, MSG_INTAKE_WHEN),
                  intake_say_time(html, view->starts_at, view->ends_at));
        return false;
    }
    size_t mark = html_mark(html);
    for (const struct desk_date *date = dates; date < dates + n; date++) {
        const char *status = booking_has_place(date->status)
                                 ? nullptr
                                 : booking_say_to_staff(html->lang, date->status);
        html_write(html, "%s%s<br>", intake_say_time(html, date->starts_at, date->ends_at),
                   html_some(html, " · <b>%s</b>", status));
    }
    html_fact_markup(html, html_say(html, MSG_DATES_COUNT, n), html_cut(html, mark));
    return true;
}

/* Returns the receipt's short code if the signed-in staff member made the booking, or else NULL.
 * Other staff get it only by reprinting the receipt, which is logged. */
static const char *find_code(struct turn *turn, const char *ticket)
{
    char code[NUMBER_SHORT_SIZE];
    if (db_int(store_db(turn->store), 0, "SELECT 1 FROM booking WHERE ticket = ?1 AND helper = ?2",
               "ss", ticket, turn->member.id) == 0) {
        return nullptr;
    }
    slip_code_write(turn->store, (struct slip_keys){.hub = turn->counter->keys}, ticket, COPY_STAFF,
                    code);
    return short_code_show(turn->arena, code);
}

static const char *add_fact(struct html *html, const char *text, const char *label,
                            const char *value)
{
    return value != nullptr && value[0] != '\0'
               ? chat_text_add(html, text, html_say(html, MSG_ANNOUNCE_FACT, label, value))
               : text;
}

/* Writes a booking confirmation that staff can paste into a chat, for a resident who asked there. A
 * discreet event gets none, because others may see the resident's phone. */
static void put_message(struct html *html, const struct series *series,
                        const struct ticket_view *view, const char *code)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    struct desk_date dates[BOOKING_DATES_MAX];
    if (series == nullptr || code == nullptr || series_is_discreet(catalogue, series)) {
        return;
    }
    const char *text = chat_text_begin(html, series->station, text_in(series->name, html->lang));
    size_t n = slip_dates_list(html->store, view->ticket, html->now, html->arena, dates);
    for (const struct desk_date *date = dates; date < dates + n; date++) {
        struct booked_time time = {date->session, date->starts_at, date->ends_at, date->turn_at,
                                   view->seats};
        text =
            chat_text_add(html, text,
                          arena_printf(html->arena, "%s %s · %s",
                                       text_day(html->arena, html->lang, date->starts_at),
                                       own_time_say_hours(catalogue, time, html->lang, html->arena),
                                       booking_say(html->lang, date->status)));
    }
    text = add_fact(html, text, html_say(html, MSG_SESSION_PARTY_SHORT),
                    series->is_room ? nullptr : text_number(html->arena, view->seats));
    struct ticket_reading reading =
        public_ticket_read(html->store, view, html->lang, html->now, html->arena);
    const struct ticket_description *told = ticket_describe(&reading);
    for (const struct ticket_line *line = told->lines; line < told->lines + told->lines_n; line++) {
        text = add_fact(html, text, line->label, line->role == LINE_GUIDE ? line->value : nullptr);
    }
    chat_text_put(html, (struct chat_text){
                            .title = MSG_NOTED_CALL_SEND,
                            .id = "resident-message",
                            .text = add_fact(html, text, html_say(html, MSG_READ_OUT_CODE), code),
                            .hint = html_say(html, MSG_CHAT_TEXT_BOOKED_HINT)});
}

static void put_buttons(struct intake *intake, const struct ticket_view *view, bool has_dates,
                        bool has_lost_turn)
{
    struct html *html = &intake->html;
    html_button(html,
                (struct web_button){html_say(html, MSG_COUNTER_SLIP_PRINT), .classes = "primary",
                                    .href = html_address(html->arena, COUNTER_ROOT "/slip/%s#print",
                                                         view->ticket)});
    html_button(html, (struct web_button){
                          html_say(html, MSG_INTAKE_BOOK_ANOTHER),
                          .href = intake_link(
                              intake, arena_printf(html->arena, "/new/book/%s", view->programme))});
    if (has_lost_turn || has_dates) {
        html_button(html, (struct web_button){
                              html_say(html, has_dates ? MSG_COURSE_DROP : MSG_REBOOK_DATE),
                              .href = html_address(html->arena, COUNTER_ROOT "/slip/%s#%s",
                                                   view->ticket, has_dates ? "dates" : "change")});
    }
    html_button(html, (struct web_button){html_say(html, MSG_INTAKE_SLIP),
                                          .href = html_address(html->arena, COUNTER_ROOT "/slip/%s",
                                                               view->ticket)});
}

enum counter_next intake_show_booked(struct turn *turn)
{
    struct intake intake;
    struct ticket_view view;
    struct html *html = &intake.html;
    if (!intake_begin(turn, &intake)) {
        return COUNTER_ANSWERS;
    }
    if (!find_booking(turn, &view)) {
        counter_refuse(turn, 404, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    const struct series *series = catalogue_find_bookable(intake.catalogue, view.programme);
    intake_begin_page(&intake, true);
    html_card_begin(html, (struct web_card){.classes = "booked"});
    html_write(html, "<div class=\"body stack\">");
    put_heading(turn, html, &view);
    if (series != nullptr && series->is_confidential &&
        participants_may_read(&turn->member, series) &&
        booking_is_double(turn->store, view.ticket)) {
        html_notice(html, "warn", html_say(html, MSG_LIMIT_DOUBLE));
    }
    bool has_lost_turn = losses_put(html, &view, turn_query(turn, "wanted"),
                                    turn_query(turn, "missed"), MSG_TURN_GONE_STAFF);
    html_write(html, "<dl class=\"facts\">");
    html_fact(html, html_say(html, MSG_INTAKE_WHAT),
              series != nullptr ? text_in(series->shown, turn->lang) : nullptr);
    bool has_dates = put_dates(html, &view);
    html_fact(html, html_say(html, MSG_INTAKE_TURN),
              view.turn_at != 0 ? text_clock(turn->arena, view.turn_at) : nullptr);
    html_fact(html, html_say(html, MSG_INTAKE_RANK),
              view.rank > 0 ? text_number(turn->arena, view.rank) : nullptr);
    bool is_whole_room = series != nullptr && series->is_room && series->bookable.capacity == 1;
    if (view.guests > 0 || !is_whole_room) {
        html_fact(html, html_say(html, MSG_SESSION_PARTY_SHORT),
                  text_number(turn->arena, view.guests > 0 ? view.guests : view.seats));
    }
    (void)told_put_facts(html, &view);
    const char *code = find_code(turn, view.ticket);
    html_fact(html, html_say(html, MSG_READ_OUT_CODE), code);
    html_write(html, "</dl><p class=\"small\">%s</p></div><footer>",
               html_say(html, view.rank > 0 ? MSG_INTAKE_READ_OUT_WAITING : MSG_INTAKE_READ_OUT));
    put_buttons(&intake, &view, has_dates, has_lost_turn);
    html_write(html, "</footer>");
    html_card_end(html);
    put_message(html, series, &view, code);
    return frame_end(turn, html);
}
