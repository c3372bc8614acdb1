/* Decides how much a reader may know about a ticket, and assembles its description. */
#include "features/tickets/description.h"

#include "base/str.h"
#include "core/content/catalogue/bilingual.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/disguise.h"
#include "core/content/catalogue/fact_table.h"
#include "core/content/catalogue/own_time.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/say.h"
#include "features/emergency/police_text.h"
#include "features/tickets/builder.h"
#include "features/wall/course.h"

bool ticket_shows_programme(const struct ticket_reading *reading)
{
    return reading->audience >= READER_CARD &&
           (reading->view.is_request
                ? reading->kind != nullptr &&
                      !request_is_discreet(reading->catalogue, reading->kind)
                : reading->series != nullptr && !reading->series->is_confidential);
}

struct text ticket_find_heading(const struct ticket_view *view, struct text title)
{
    struct text own = {view->subject.heading[LANG_ZH], view->subject.heading[LANG_EN]};
    return text_is_empty(own) ? title : own;
}

struct facts ticket_find_guide(const struct ticket_reading *reading)
{
    struct facts facts = {};
    struct session_plan plan;
    if (reading->view.is_request && ticket_shows_programme(reading)) {
        const struct filing_subject *subject = &reading->view.subject;
        facts = reading->kind->facts;
        if (subject->has_own_cost) {
            facts.cost = (struct text){subject->cost[LANG_ZH], subject->cost[LANG_EN]};
        }
        /* Leave the form's list of what the station does not do off receipts and phones. It only
         * helps a visitor to decide whether to file the request. */
        facts.not_done = reading->is_kept ? (struct text){} : facts.not_done;
    } else if (!reading->view.is_request && reading->series != nullptr &&
               reading->audience >= READER_CARD) {
        bool is_planned = catalogue_find_session(reading->catalogue, reading->view.session, &plan);
        facts = (is_planned ? plan.series : reading->series)->facts;
        facts.where = is_planned ? plan.where : facts.where;
        facts = disguise_facts(reading->series, facts);
    }
    return facts;
}

static void add_guide(struct ticket_builder *b, const struct facts *facts)
{
    const struct ticket_view *view = b->view;
    /* Skip the programme's facts if the ticket is over or was passed to an outside party, because
     * they describe how the station itself does such work. */
    if (view->is_request ? !b->out->is_open || view->status.passed != PASSED_NO
                         : !booking_is_current(b->booking)) {
        return;
    }
    struct facts told = *facts;
    if (view->is_request && !request_is_open(view->status.state)) {
        told.bring = (struct text){};
    }
    const struct listed_facts list = fact_table_list(&told, FACT_ON_TICKET);
    const char *station = b->reading->station != nullptr ? b->reading->station->id : "";
    for (const struct listed_fact *one = list.all; one < list.all + list.n; one++) {
        const char *value = one->row->offset == offsetof(struct facts, where)
                                ? bilingual_say_place(b->arena, one->text, b->lang)
                                : text_in(one->text, b->lang);
        ticket_add_fact(b, LINE_GUIDE, one->row->icon, one->row->label,
                        police_text_insert(b->arena, b->reading->catalogue, station, value));
    }
    if (!b->reading->is_kept) {
        return;
    }
    const struct series *series =
        b->reading->audience >= READER_CARD
            ? timetable_series_of(b->reading->catalogue, nullptr, view->session)
            : nullptr;
    if (series != nullptr && b->out->is_open && booking_has_place(b->booking)) {
        instant at = own_time_find(b->reading->catalogue, BOOKED_TIME(view)).comes_at;
        ticket_add_fact(b, LINE_GUIDE, "scan", MSG_SLIP_ARRIVAL,
                        own_time_say_arrival(series, at, b->now, b->lang, b->arena));
    }
    if (series != nullptr && series->is_collected) {
        ticket_add_fact(b, LINE_GUIDE, "users", MSG_SLIP_COLLECTING, say(b, MSG_SLIP_COLLECTED));
    }
}

/* Returns whether the standard "what happens next" sentence fits this request. Those sentences
 * promise a time limit, or ask for a confirmation or a reopening, which does not always apply. */
static bool is_usual(const struct ticket_builder *b)
{
    const struct request_status *status = &b->view->status;
    if (request_is_open(status->state)) {
        return b->out->is_timed &&
               !request_is_overdue(status->state,
                                   status->state == REQUEST_TAKEN ? b->view->due_at : 0, b->now);
    }
    return !status->is_following &&
           (!status->is_unrated || status->is_referred || status->state == REQUEST_WITHDRAWN);
}

/* Returns the standard "what happens next" sentence for a slip or phone, or NULL. A kiosk screen
 * has buttons and a timeline instead. If a phone can take the next action itself, the sentence does
 * not send the holder to a kiosk. */
static const char *say_usual_next(const struct ticket_builder *b)
{
    bool is_request = b->view->is_request;
    if (!b->reading->is_kept || (is_request && !is_usual(b))) {
        return nullptr;
    }
    if (!is_request && b->booking == BOOKING_STATUS_WAITING && !b->view->has_phone) {
        return say(b, MSG_PAGE_WAITING_WITHOUT_PHONE);
    }
    for (size_t i = b->view->events_len;
         !is_request && b->booking == BOOKING_STATUS_CHECKED_IN && i > 0; i--) {
        if (str_equal(b->view->events[i - 1].kind, op_kind_word(OP_CHECK_IN))) {
            return say(b, MSG_PAGE_BOOKING_CHECKED_IN_AT,
                       ticket_say_time(b, b->view->events[i - 1].at, 0));
        }
    }
    const char *state =
        is_request ? request_told_word(&b->view->status) : booking_status_word(b->booking);
    const char *here = b->reading->may_move ? text_word(b->lang, "phones_next", state) : nullptr;
    if (here != nullptr) {
        return here;
    }
    return text_word(b->lang, is_request ? "page_request" : "page_booking", state);
}

const struct ticket_description *ticket_describe(const struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    bool shows_programme = ticket_shows_programme(reading);
    struct ticket_builder b = {
        .reading = reading,
        .view = view,
        .out = arena_array(reading->arena, 1, sizeof *b.out),
        .lang = reading->lang,
        .now = reading->now,
        .arena = reading->arena,
        .shows_programme = shows_programme,
        .shows_history = reading->audience >= READER_SLIP && (shows_programme || !reading->is_kept),
        .wording = wording_of(reading->catalogue, shows_programme ? reading->kind : nullptr),
        .limit = {.began_at = view->created_at}};
    for (size_t i = 0; i < view->events_len; i++) {
        const struct ticket_event *event = &view->events[i];
        request_limit_follow(&b.limit, event->kind, event->at);
        b.limit.is_posted &= !course_is_removal(event->kind, event->note);
        b.had_job |= str_starts(event->kind, JOB_EVENT_START);
    }
    (view->is_request ? ticket_build_request : ticket_build_booking)(&b);
    const char *next = b.out->next != nullptr ? b.out->next : say_usual_next(&b);
    b.out->next = next != nullptr && next[0] != '\0' ? next : nullptr;
    struct facts guide = ticket_find_guide(reading);
    add_guide(&b, &guide);
    ticket_build_progress(&b, bilingual_say_place(b.arena, guide.where, b.lang));
    if (b.shows_history) {
        ticket_build_history(&b);
    }
    return b.out;
}
