/* Describes a booking's state and time, and what has changed since its slip was printed. */
#include "base/str.h"
#include "core/content/catalogue/bilingual.h"
#include "core/content/catalogue/own_time.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/other_hours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/say.h"
#include "features/tickets/builder.h"
#include "features/tickets/date_tally.h"

const char *ticket_say_use(struct arena *arena, enum lang lang, const struct series *room,
                           int32_t guests, const char *purpose)
{
    const char *parts[2];
    size_t n = 0;
    if (guests > 0) {
        parts[n++] = text_fmt(arena, lang, MSG_SESSION_PARTY_COUNT, text_number(arena, guests));
    }
    if (!text_is_empty(series_purpose(room, purpose))) {
        parts[n++] = text_in(series_purpose(room, purpose), lang);
    }
    return n > 0 ? text_join(arena, lang, parts, n) : nullptr;
}

/* Returns the note of the ticket's first event of this kind, or NULL if there is none. */
static const char *find_note(const struct ticket_view *view, const char *kind)
{
    for (size_t i = 0; i < view->events_len; i++) {
        if (str_equal(view->events[i].kind, kind)) {
            return view->events[i].note;
        }
    }
    return nullptr;
}

/* Returns the note of the first history event of this kind since the holder last changed the
 * booking, or NULL. Earlier notes are skipped, because the holder saw the current time and place
 * when rebooking. */
static const char *find_note_since_rebooking(const struct ticket_view *view, const char *kind)
{
    const char *note = nullptr;
    for (size_t i = view->events_len;
         i-- > 0 && op_kind_parse(view->events[i].kind) != OP_REBOOK;) {
        note = str_equal(view->events[i].kind, kind) ? view->events[i].note : note;
    }
    return note;
}

static void set_state(struct ticket_builder *b)
{
    static const char *const icons[] = {[TICKET_PLAIN] = "close",
                                        [TICKET_GOOD] = "check",
                                        [TICKET_WARNING] = "clock",
                                        [TICKET_BAD] = "alert"};
    bool is_offered = b->booking == BOOKING_STATUS_OFFERED;
    const char *words = booking_say(
        b->lang, is_offered && b->reading->is_pending ? BOOKING_STATUS_PROVISIONAL : b->booking);
    if (find_note(b->view, op_kind_word(OP_COLLECT)) != nullptr) {
        b->out->state = say(b, MSG_NAMED_OUT);
    } else {
        b->out->state = words != nullptr ? words : b->view->state;
    }
    b->out->is_open = booking_is_open(b->booking);
    if (b->booking == BOOKING_STATUS_CALLED_OFF) {
        b->out->tone = TICKET_BAD;
    } else if (booking_has_place(b->booking) && !is_offered) {
        b->out->tone = TICKET_GOOD;
    } else {
        b->out->tone = b->out->is_open ? TICKET_WARNING : TICKET_PLAIN;
    }
    b->out->icon = b->booking == BOOKING_STATUS_OVER ? "calendar" : icons[b->out->tone];
    if (b->view->rank > 0 && b->out->is_open) {
        b->out->remark = say(b, MSG_RESULT_WAITING_PLACE, b->view->rank);
    }
}

static void add_offer(struct ticket_builder *b)
{
    instant by = b->view->answer_by;
    enum msg words = by <= b->now ? MSG_OFFER_LATE : MSG_OFFER_BY;
    /* The deadline for accepting a place from the waiting list is set only when staff tell the
     * holder. Until then, the offer lasts until the session starts. */
    if (by == 0) {
        by = b->view->starts_at;
        words = by <= b->now ? MSG_OFFER_LATE : MSG_OFFER_SAY;
    }
    const char *line = say(b, words, ticket_say_time(b, by, 0));
    ticket_add_notice(b, TICKET_WARNING, "calendar", say(b, MSG_OFFER_TITLE), line);
}

/* Returns the reason for a session's change in the reader's language. Returns NULL if it is empty
 * or the reader may not know the programme, because a reason could reveal what a confidential
 * booking is for. */
static const char *say_reason(const struct ticket_builder *b, struct text reason)
{
    return b->shows_programme && !text_is_empty(reason) ? text_in(reason, b->lang) : nullptr;
}

static void add_changes(struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    const struct catalogue *catalogue = b->reading->catalogue;
    const char *why = say_reason(b, catalogue_session_why(catalogue, view->session));
    const char *was = nullptr;
    if (view->was_at != 0) {
        was = ticket_say_time(b, view->was_at, 0);
        /* The holder of a time slot is not told about the session's end, which does not affect the
         * slot. */
    } else if (view->turn_at == 0) {
        was = find_note_since_rebooking(view, "resized");
    }
    if (was != nullptr && !str_equal(was, text_span(b->arena, view->starts_at, view->ends_at))) {
        ticket_add_notice(b, TICKET_WARNING, "alert", say(b, MSG_TICKET_MOVED, was), why);
        why = nullptr;
    }
    struct session_plan plan;
    if (catalogue_find_session(catalogue, view->session, &plan) &&
        (plan.is_elsewhere || find_note_since_rebooking(view, "relocated") != nullptr)) {
        /* Even a reader who only typed the ticket number is told the new place, so that nobody goes
         * to the old one. A confidential event only says that it has moved. */
        const char *words = plan.series->is_confidential
                                ? say(b, MSG_SESSIONS_ELSEWHERE)
                                : say(b, MSG_SESSIONS_RELOCATED,
                                      bilingual_say_place(b->arena, plan.where, b->lang));
        ticket_add_notice(b, TICKET_WARNING, "pin", words, why);
    }
}

/* Warns if the times of the slip's other dates have changed. The page shows only one date, and the
 * holder might not open the others. */
static void add_retimed_dates(struct ticket_builder *b)
{
    const struct ticket_reading *reading = b->reading;
    struct slip_date *retimed = arena_array(b->arena, reading->dates_n + 1, sizeof *retimed);
    size_t n = 0;
    for (size_t i = 0; i < reading->dates_n; i++) {
        const struct slip_date *date = &reading->dates[i];
        if (date->is_retimed && date->ends_at > b->now &&
            !str_equal(date->ticket, b->view->ticket) &&
            booking_is_open(booking_status_of(date->state))) {
            retimed[n++] = *date;
        }
    }
    if (n > 0) {
        ticket_add_notice(
            b, TICKET_WARNING, "alert", say(b, MSG_OTHER_HOURS_MOVED, (int64_t)n),
            date_tally_say_times(retimed, n, b->view->turn_at == 0, b->lang, b->arena));
    }
}

/* Lists the slip's dates if it has several. The sessions' hours are left out for a booking with its
 * own time slot, because they would mislead. */
static void add_dates(struct ticket_builder *b)
{
    const struct ticket_reading *reading = b->reading;
    struct date_tally tally = date_tally_count(reading->dates, reading->dates_n, b->now);
    if (tally.held > 1) {
        const char *days = date_tally_say_days(reading->dates, reading->dates_n,
                                               b->view->turn_at == 0, b->lang, b->arena);
        const char *count = date_tally_say_count(tally, b->lang, b->arena);
        ticket_add_line(b, (struct ticket_line){LINE_FACT, "list", count, .value = days});
    }
}

static void add_facts(struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    bool is_off = booking_is_cancelled(b->booking), has_turn = view->turn_at != 0 && !is_off;
    instant at = own_time_find(b->reading->catalogue, BOOKED_TIME(view)).comes_at;
    bool is_ahead = b->out->is_open && at > b->now;
    enum msg label = MSG_FIELD_WHEN;
    if (is_off) {
        label = MSG_TICKET_WAS;
    } else if (has_turn) {
        label = MSG_BOOKED_TURN;
    }
    instant until = has_turn ? 0 : view->ends_at;
    ticket_add_line(b, (struct ticket_line){
                           LINE_TIME, "calendar", say(b, label),
                           at == 0 ? text_day(b->arena, b->lang, view->starts_at)
                                   : ticket_say_time(b, at, until),
                           .left = is_ahead ? text_left(b->arena, b->lang, at, b->now) : nullptr});
    add_dates(b);
    if (at == 0 && b->out->is_open) {
        ticket_add_notice(b, TICKET_PLAIN, "clock", say(b, MSG_OWN_TIME_OPEN),
                          own_time_say_open(BOOKED_TIME(view), b->lang, b->arena));
    }
    const char *use =
        b->shows_programme && !is_off
            ? ticket_say_use(b->arena, b->lang, b->reading->series, view->guests, view->purpose)
            : nullptr;
    ticket_add_fact(b, LINE_FACT, "users", MSG_HOURS_USE, use);
    const struct series *series = b->reading->series;
    bool is_whole_room = series != nullptr && series->is_room && series->bookable.capacity == 1;
    if (use == nullptr && (view->guests > 0 || !is_whole_room)) {
        const char *people = text_number(b->arena, view->guests > 0 ? view->guests : view->seats);
        ticket_add_fact(b, LINE_SUMMARY, "users", MSG_PAGE_SEATS, say(b, MSG_PAGE_SEATS_N, people));
    }
}

void ticket_build_booking(struct ticket_builder *b)
{
    const struct ticket_view *view = b->view;
    /* A kiosk may have received only the booking's state, without its times. */
    bool has_time = view->starts_at != 0;
    b->booking = has_time ? booking_status_at(view->state, view->is_offered, view->ends_at, b->now)
                          : booking_status_of(view->state);
    set_state(b);
    if (!has_time) {
        return;
    }
    if (b->booking == BOOKING_STATUS_OFFERED && !b->reading->is_pending) {
        add_offer(b);
    }
    if (b->booking == BOOKING_STATUS_CALLED_OFF) {
        const struct notice *notice =
            catalogue_find_session_notice(b->reading->catalogue, view->session);
        const char *why = notice != nullptr ? say_reason(b, notice->title) : nullptr;
        ticket_add_notice(b, TICKET_BAD, "alert", say(b, MSG_TICKET_CALLED_OFF),
                          why != nullptr ? why : say(b, MSG_TICKET_CALLED_OFF_HINT));
    } else if (booking_is_current(b->booking) && view->ends_at > b->now) {
        add_changes(b);
    }
    add_retimed_dates(b);
    add_facts(b);
}
