/* The forms of a ticket's page. An action that cannot be undone is collapsed and asks for
 * confirmation. */
#include "base/str.h"
#include "core/domain/booking_status.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/event_list.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/say.h"
#include "features/requests/photos.h"
#include "hub/html/rating.h"
#include "hub/public/ticket/corrected.h"
#include "hub/public/ticket/parts.h"

static bool offers(const struct ticket_work *work, enum op_kind kind)
{
    return ticket_describe_move(&work->reading, kind).is_offered;
}

struct question {
    const char *move, *icon;
    enum msg label;
    const char *text, *hint; /* the confirmation question, and a hint below it that may be NULL */
    enum msg answer;
};

static void put_question(struct ticket_work *work, const struct question *question)
{
    struct html *html = &work->visit.html;
    ticket_begin_ask(html, question->move, question->icon, question->label, false);
    ticket_begin_form(work, question->move, "card stack", false);
    html_write(html, "<p><b>%s</b></p>%s", question->text,
               html_some(html, "<p>%s</p>", question->hint));
    html_submit(html, html_say(html, question->answer), "full danger");
    html_write(html, "</details>\n");
}

/* ---- requests ---- */

/* Writes the submit button for one action on a request. Only reopening needs a reason, so the
 * button that confirms the work skips the browser's form validation. */
static void put_move_button(struct html *html, enum op_kind kind, const char *classes,
                            enum msg label)
{
    html_button(html, (struct web_button){html_say(html, label), .classes = classes, .name = "move",
                                          .value = op_kind_word(kind),
                                          .more = html_flag(kind == OP_CONFIRM, "formnovalidate")});
}

static void put_reopening(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    ticket_begin_ask(html, op_kind_word(OP_REOPEN), "redo", MSG_TICKET_REOPEN,
                     work->error != nullptr && (work->kind == OP_REOPEN || work->words != nullptr));
    html_write(html, "<div class=\"card stack\"><fieldset><legend>%s</legend>",
               html_say(html, MSG_REOPEN_ASK));
    for (int i = 0; i < TICKET_REOPEN_REASONS; i++) {
        html_write(html,
                   "<label class=\"check\">"
                   "<input type=\"radio\" name=\"why\" value=\"%d\" required>%s</label>",
                   i + 1, html_say(html, MSG_REOPEN_WHY_1 + i));
    }
    html_write(html, "</fieldset>");
    ticket_put_reopening_words(work);
    html_write(html, "<p class=\"small\">%s</p>",
               html_say(html, work->ticket.view.status.passed == PASSED_FINISHED
                                  ? MSG_PASSED_DUE_STAYS
                                  : MSG_REOPEN_ANEW));
    put_move_button(html, OP_REOPEN, "full primary", MSG_REOPEN_DO);
    html_write(html, "</div></details>\n");
}

/* Writes one form for confirming or reopening the request, so that the rating is sent with either
 * button. */
static void put_verdict_form(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    bool may_confirm = offers(work, OP_CONFIRM), may_rate = offers(work, OP_RATE);
    ticket_begin_form(work, nullptr, "stack", false);
    if (may_confirm || may_rate) {
        html_write(html, "<div class=\"card stack rating\">");
        /* The form may have no rating field, because the visitor may already have rated at a kiosk
         * without confirming the work. */
        if (may_rate) {
            html_write(html, "<fieldset><legend>%s</legend>", html_say(html, MSG_TICKET_RATE));
            html_ratings(html, work->rating, !may_confirm);
            html_write(html, "</fieldset>");
        }
        html_write(html, "<div class=\"verdicts\">");
        put_move_button(html, may_confirm ? OP_CONFIRM : OP_RATE, "full primary",
                        may_confirm ? MSG_TICKET_CONFIRM : MSG_PHONES_RATE);
    }
    if (offers(work, OP_REOPEN)) {
        put_reopening(work);
    }
    html_write(html, "%s", may_confirm || may_rate ? MARKUP("</div></div>") : MARKUP(""));
    html_write(html, "</form>\n");
}

static void put_photo_form(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    size_t room = request_photos_count_room(html->store, work->ticket.number);
    if (room == 0 || !work->has_photos || work->reading.kind->wording.is_untimed ||
        work->ticket.view.status.is_following) {
        return;
    }
    ticket_begin_ask(html, op_kind_word(OP_VISITOR_PHOTO), "camera", MSG_PHONES_ADD_PHOTOS,
                     work->visit.is_post && work->kind == OP_VISITOR_PHOTO);
    ticket_begin_form(work, op_kind_word(OP_VISITOR_PHOTO), "card stack", true);
    public_put_photo_field(&work->visit, MSG_PHOTOS_TITLE, room, nullptr);
    html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_PHONES_PHOTOS_HINT));
    html_submit(html, html_say(html, MSG_PHONES_SEND_PHOTOS), "full primary");
    html_write(html, "</details>\n");
}

static void put_photo_removal(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    struct request_photo *photos = nullptr;
    const char *move = op_kind_word(OP_PHOTO_REMOVE);
    size_t n = work->has_photos
                   ? request_photos_list(html->store, work->ticket.number, html->arena, &photos)
                   : 0;
    int64_t count = 0;
    for (size_t i = 0; i < n; i++) {
        if (!photos[i].is_visitors) {
            continue;
        }
        if (count++ == 0) {
            ticket_begin_ask(html, move, "trash", MSG_PHOTO_REMOVE_OPEN, false);
            html_write(html, "<div class=\"card stack removal\"><p>%s</p>",
                       html_say(html, MSG_PHOTO_REMOVE_HINT));
        }
        const char *link = public_link(
            &work->visit, ticket_path(work, arena_printf(html->arena, "?photo=%s", photos[i].id)));
        ticket_begin_form(work, move, "removable", false);
        html_hidden(html, "photo_id", photos[i].id);
        html_write(html, "<img loading=\"lazy\" src=\"%s\" alt=\"%s\">", link,
                   html_say(html, MSG_PHOTOS_NUMBER, count));
        html_submit(html, html_say(html, MSG_PHOTO_REMOVE_DO), "danger");
    }
    html_write(html, "%s", count > 0 ? MARKUP("</div></details>\n") : MARKUP(""));
}

/* ---- bookings ---- */

static bool has_come(const char *state)
{
    return booking_status_of(state) == BOOKING_STATUS_CHECKED_IN;
}

/* Returns whether the slip's list of dates offers to cancel this date. It does not after a
 * check-in; the holder can then give up the place on the date's own page. */
bool ticket_may_cancel_date(const struct ticket_work *work, const struct slip_date *date)
{
    struct ticket_reading reading = work->reading;
    reading.view = (struct ticket_view){.starts_at = date->starts_at, .ends_at = date->ends_at};
    str_copy(reading.view.state, sizeof reading.view.state, date->state);
    return !has_come(date->state) && ticket_describe_move(&reading, OP_CANCEL).is_offered;
}

static void put_cancel_some(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    ticket_begin_ask(html, TICKET_CANCEL_SOME, "calendar", MSG_COURSE_DROP,
                     work->is_for_some && work->error != nullptr);
    ticket_begin_form(work, TICKET_CANCEL_SOME, "card stack", false);
    html_write(html, "<fieldset><legend>%s</legend>", html_say(html, MSG_COURSE_DROP_WHICH));
    for (size_t i = 0; i < work->ticket.dates_n; i++) {
        const struct slip_date *date = &work->ticket.dates[i];
        if (ticket_may_cancel_date(work, date)) {
            html_write(
                html, "<label class=\"check\"><input type=\"checkbox\" name=\"drop.%s\">%s</label>",
                date->ticket, ticket_moment(html, date->starts_at));
        }
    }
    html_write(html, "</fieldset>");
    html_submit(html, html_say(html, MSG_DATES_DO_LEAVE), "full danger");
    html_write(html, "</details>\n");
}

static void put_cancel_all(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    int64_t left = 0;
    for (size_t i = 0; i < work->ticket.dates_n; i++) {
        left += ticket_may_cancel_date(work, &work->ticket.dates[i]);
    }
    /* Skip the list of other dates if no date can be cancelled except the page's own, which has its
     * own button. The list is collapsed, so that nobody mistakes one cancel button for another. */
    if (left <= (offers(work, OP_CANCEL) && !has_come(work->reading.view.state) ? 1 : 0)) {
        return;
    }
    ticket_begin_fold(html, "calendar", MSG_BOOKED_CARD_OTHER_DATES,
                      html_flag(work->is_for_some && work->error != nullptr, "open"));
    html_write(html, "<div class=\"stack\" id=\"other_dates\">");
    put_cancel_some(work);
    if (left > 1) {
        const char *text = html_say(html, MSG_DATES_SURE, text_number(html->arena, left));
        put_question(work, &(struct question){TICKET_CANCEL_ALL, "close", MSG_DATES_ALL, text,
                                              html_say(html, MSG_TICKET_CANCEL_CONFIRM),
                                              MSG_TICKET_YES_CANCEL});
    }
    html_write(html, "</div></details>\n");
}

static void put_ending(struct ticket_work *work, enum op_kind kind, const char *icon,
                       const char *hint)
{
    struct ticket_move move = ticket_describe_move(&work->reading, kind);
    if (move.is_offered) {
        const char *text = say(&work->reading, move.question);
        put_question(work, &(struct question){op_kind_word(kind), icon, move.label, text, hint,
                                              move.answer});
    }
}

void ticket_put_actions(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    if (offers(work, OP_CONFIRM) || offers(work, OP_RATE) || offers(work, OP_REOPEN)) {
        put_verdict_form(work);
    }
    if (offers(work, OP_ACCEPT)) {
        ticket_begin_form(work, op_kind_word(OP_ACCEPT), "accept", false);
        html_submit(html, html_say(html, MSG_OFFER_YES), "full primary large");
    }
    ticket_put_changes(work);
    ticket_put_names(work);
    ticket_put_number(work);
    ticket_put_words(work);
    ticket_put_corrections(work);
    put_photo_form(work);
    put_photo_removal(work);
    put_ending(work, OP_WITHDRAW, "undo", nullptr);
    put_ending(work, OP_CANCEL, "close", html_say(html, MSG_TICKET_CANCEL_CONFIRM));
    put_cancel_all(work);
}
