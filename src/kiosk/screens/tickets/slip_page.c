/* The slip for the intent just answered: which words stand where. lib/printer lays them out. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/crypto/ticket.h"
#include "core/domain/booking.h"
#include "core/domain/number.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/layout/booked.h"
#include "kiosk/layout/promise_text.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/lending/lending.h"
#include "kiosk/screens/riders/riders.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/tickets/result_words.h"
#include "kiosk/screens/tickets/slip_facts.h"
#include "kiosk/screens/tickets/ticket_asked.h"
#include "kiosk/screens/tickets/ticket_home.h"
#include "kiosk/screens/tickets/ticket_steps.h"
#include "service/public/short_code.h"
#include "service/public/slip_use.h"

static const char *words(enum lang lang, struct text text)
{
    return text_in(text, lang);
}

static void fill_instructions(const struct canvas *canvas, struct facts told, struct slip_data *out)
{
    const struct listed_facts facts = fact_table_list(&told, FACT_ON_SLIP);
    slip_facts_fill(canvas, &facts, out);
}

/* A new ticket is described from the form, because the database may not have it yet. */
static const struct ticket_reading *read_for_slip(const struct canvas *canvas,
                                                  const char *programme)
{
    const struct submission *submission = &canvas->app->visit.submission;
    struct ticket_view view = {.is_request = submission->intent.kind != OP_BOOK,
                               .created_at = submission->answered_at,
                               .due_at = submission->answer.verdict.due_at,
                               .lacks_number = !submission->has_phone};
    str_copy(view.programme, sizeof view.programme, programme);
    if (view.is_request) {
        str_copy(view.urgency, sizeof view.urgency, submission->intent.file.urgency);
        view.subject = asked_read_subject(canvas->app);
    } else {
        str_copy(view.session, sizeof view.session, submission->intent.book.session);
    }
    struct ticket_reading *reading =
        submission->is_recalled ? ticket_read(canvas) : ticket_read_view(canvas, &view);
    reading->is_kept = true;
    return reading;
}

static const struct date_answer *first_date(const struct intent_answer *answer)
{
    return booked_find_first(answer->dates, (size_t)answer->dates_n);
}

/* From when to when; of several dates the first, of a turn its beginning. */
static struct slip_field when_booked(const struct canvas *canvas)
{
    const struct submission *submission = &canvas->app->visit.submission;
    const char *day = text_day(canvas->arena, canvas->lang, submission->starts_at);
    if (submission->answer.dates_n > 0) {
        const struct date_answer *first = first_date(&submission->answer);
        return (struct slip_field){
            TF(canvas, MSG_DATES_FIRST, TN(canvas, submission->answer.dates_n)),
            arena_printf(canvas->arena, "%s\n%s",
                         text_day(canvas->arena, canvas->lang, first->starts_at),
                         text_span(canvas->arena, first->starts_at, first->ends_at))};
    }
    return (struct slip_field){
        T(canvas, submission->turn_at != 0 ? MSG_BOOKED_TURN : MSG_SLIP_STARTS),
        arena_printf(canvas->arena, "%s\n%s", day,
                     own_time_say_hours(canvas->app->setup.catalogue, booked_read_time(canvas->app),
                                        canvas->lang, canvas->arena))};
}

/* Of another station's activity only what its ticket says is known. */
static void fill_booking(const struct canvas *canvas, const struct intent *intent,
                         struct slip_data *out)
{
    const struct submission *submission = &canvas->app->visit.submission;
    struct session_ref ref;
    struct fact dates[BOOKED_LINES_MAX];
    const struct series *series =
        session_id_parse(intent->book.session, &ref)
            ? catalogue_find_bookable(canvas->app->setup.catalogue, ref.bookable)
            : NULL;
    series = timetable_series_of(canvas->app->setup.catalogue, series, intent->book.session);
    size_t n = booked_answer_dates(canvas, dates);
    for (size_t i = 0; i < n; i++) {
        out->asked[i] = (struct slip_field){dates[i].label, dates[i].value};
    }
    out->has_answers_first = n > 0; /* All dates follow the first one. */
    out->when = when_booked(canvas);
    if (series != NULL ? series->bookable.capacity > 1 : intent->book.seats > 1) {
        out->title = arena_printf(canvas->arena, "%s  %s", out->title,
                                  TF(canvas, MSG_SLIP_SEATS, TN(canvas, intent->book.seats)));
    }
    if (series == NULL) {
        return;
    }
    instant comes_at =
        own_time_find(canvas->app->setup.catalogue, booked_read_time(canvas->app)).comes_at;
    out->remark =
        own_time_say_arrival(series, comes_at, canvas->app->setup.now, canvas->lang, canvas->arena);
    out->asked[n] = (struct slip_field){T(canvas, MSG_HOURS_USE),
                                        ticket_say_use(canvas->arena, canvas->lang, series,
                                                       intent->book.extras.guests,
                                                       intent->book.extras.purpose)};
    out->uses[1] = series->is_collected ? T(canvas, MSG_SLIP_COLLECTED)
                   : comes_at == 0 ? own_time_say_open(booked_read_time(canvas->app), canvas->lang,
                                                       canvas->arena)
                                   : NULL;
    const struct ticket_reading *reading = read_for_slip(canvas, series->id);
    struct facts told = ticket_find_guide(reading);
    if (submission->answer.dates_n > 0 && ticket_shows_programme(reading)) {
        told = booked_find_facts(canvas, series, first_date(&submission->answer));
    }
    fill_instructions(canvas, told, out);
}

/* What was ordered, as the visitor read it, as far as everybody may read it. */
static void fill_answers(const struct canvas *canvas, const struct request_kind *kind,
                         const struct intent *intent, struct slip_data *out)
{
    struct fact facts[DRAFT_ANSWERS_MAX];
    size_t n = asked_facts(canvas, kind, asked_read_filed(canvas, intent), facts);
    for (size_t i = 0; i < n && i < SLIP_ASKED_MAX; i++) {
        out->asked[i] = (struct slip_field){facts[i].label, facts[i].value};
    }
    out->has_answers_first = true;
}

static void fill_request(const struct canvas *canvas, const struct intent *intent,
                         struct slip_data *out)
{
    const struct submission *submission = &canvas->app->visit.submission;
    const struct ticket_reading *reading = read_for_slip(canvas, intent->file.request);
    const struct ticket_description *told = ticket_describe(reading);
    out->uses[1] = result_say_next(canvas->app, canvas->lang);
    if (submission_is_untold(submission)) {
        struct readout figure =
            (submission->is_recalled ? ticket_tell_untold
                                     : promise_text_figure)(canvas, submission->is_unreached);
        out->when = (struct slip_field){figure.label, figure.value};
    }
    for (const struct ticket_line *line = told->lines; line < told->lines + told->lines_n; line++) {
        if (line->role == LINE_TIME && out->when.text == NULL) {
            out->when =
                (struct slip_field){line->promise ? line->promise : line->label, line->value};
        }
    }
    if (!ticket_shows_programme(reading)) {
        return;
    }
    fill_answers(canvas, reading->kind, intent, out);
    struct draft_warning warning;
    if (submission_warning(canvas->app, &warning) && warning.field->class == FIELD_CLASS_OPEN) {
        out->warning = canvas_text(canvas, warning.option->warning);
    }
    fill_instructions(canvas, ticket_find_guide(reading), out);
}

/* The slip of a place off the waiting list that is printed anew before they have said that they
 * come. */
static bool is_unanswered(const struct app *app)
{
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    return app->visit.submission.mark == SLIP_REPRINT && ticket->view.is_offered &&
           !ticket->is_pending && str_equal(ticket->number, app->visit.submission.answer.ticket) &&
           booking_status_of(ticket->state) == BOOKING_STATUS_BOOKED;
}

static const char *remark(const struct app *app, struct arena *arena, enum lang lang)
{
    const struct intent_answer *answer = &app->visit.submission.answer;
    if (is_unanswered(app)) {
        return booking_say(lang, BOOKING_STATUS_OFFERED);
    }
    switch (answer->verdict.code) {
    case VERDICT_WAITING:
        return answer->dates_n > 0 ? booking_say(lang, BOOKING_STATUS_WAITING)
                                   : text_fmt(arena, lang, MSG_SLIP_WAITING,
                                              text_number(arena, answer->verdict.rank));
    case VERDICT_PROVISIONAL:
        return text_get(lang, ticket_qr_has_page(answer->qr) ? MSG_SLIP_PROVISIONAL
                                                             : MSG_SLIP_PROVISIONAL_HERE);
    default:
        return NULL;
    }
}

/* The hub texts a visitor who gets a place, or lists her for staff to call. An offline kiosk does
 * not know whether a ticket that was looked up has a phone number. */
static const char *say_how_told(const struct app *app, enum lang lang)
{
    const struct submission *submission = &app->visit.submission;
    if (submission->is_recalled ? app->visit.lookup.ticket.view.has_phone : submission->has_phone) {
        return text_get(lang, MSG_RESULT_WAITING_HINT);
    }
    return submission->is_recalled ? NULL : text_get(lang, MSG_CONTACT_NONE_HINT);
}

static enum msg footer_of(const struct app *app)
{
    const struct submission *submission = &app->visit.submission;
    bool is_request = submission->intent.kind != OP_BOOK;
    return slip_use_choose(
        app->setup.store, app->setup.catalogue,
        (struct slip_use){.request = is_request ? submission->intent.file.request : nullptr,
                          .has_dates = submission->answer.dates_n > 0,
                          .has_qr = submission->answer.qr[0] != '\0',
                          .has_token = submission->answer.token[0] != '\0',
                          .is_over = submission->is_recalled &&
                                     !request_is_open(app->visit.lookup.ticket.view.status.state),
                          .is_unrated = result_find_wording(app)->is_unrated});
}

/* The large one is the one that she types. An offline kiosk may not know a reprint's code. */
static void fill_codes(const struct intent_answer *answer, struct arena *arena, enum lang lang,
                       struct slip_data *out)
{
    char *number = arena_alloc(arena, NUMBER_SHOWN_SIZE);
    number_show(answer->ticket, number);
    const char *code = short_code_show(arena, answer->code);
    if (code != nullptr) {
        out->number = (struct slip_field){text_get(lang, MSG_RESULT_SHORT), code};
        out->uses[0] = text_fmt(arena, lang, MSG_TICKET_NUMBER, number);
    } else {
        out->number = (struct slip_field){text_get(lang, MSG_RESULT_NUMBER), number};
    }
}

static void fill_ticket(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct submission *submission = &app->visit.submission;
    enum lang lang = app->visit.lang;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    const struct canvas canvas = {.app = app, .arena = arena, .lang = lang};
    memset(out, 0, sizeof *out);
    out->station = station ? slip_place_words(arena, lang, station->name) : app->setup.station;
    out->title = result_name_ticket(&canvas);
    (submission->intent.kind == OP_BOOK ? fill_booking : fill_request)(&canvas, &submission->intent,
                                                                       out);
    const struct staff *helper =
        catalogue_find_staff(app->setup.catalogue, submission->intent.helper);
    if (submission->intent.helper[0] != '\0') {
        out->helper =
            (struct slip_field){text_get(lang, MSG_SLIP_HELPER),
                                helper ? words(lang, helper->name) : app->visit.helper_name};
    }
    const char *standing = remark(app, arena, lang);
    out->remark = standing ? standing : out->remark;
    if (submission->mark == SLIP_REPRINT) {
        out->reprint = text_get(lang, submission->is_changed ? MSG_SLIP_CHANGED : MSG_SLIP_REPRINT);
    }
    if (submission->link == INTENT_LINK_OFFLINE && !submission->answer.hub_answered) {
        out->offline = text_get(lang, MSG_SLIP_OFFLINE);
    }
    /* A slip that asks the visitor to ring has that number already, and a second would confuse. */
    if (station && (!submission_is_untold(submission) || desk_phone(app).is_unanswered)) {
        const char *numbers = slip_phone_words(&canvas);
        if (station->text_phone[0] != '\0') {
            numbers = text_fmt(arena, lang, MSG_SLIP_PHONE_AND_TEXT, numbers, station->text_phone);
        }
        out->phone = (struct slip_field){text_get(lang, MSG_SLIP_PHONE), numbers};
    }
    if (submission->is_recalled) {
        ticket_fill_home(&canvas, out);
    }
    fill_codes(&submission->answer, arena, lang, out);
    out->qr = submission->answer.qr;
    if (submission->answer.verdict.code == VERDICT_WAITING &&
        (submission->answer.dates_n == 0 || out->uses[1] == NULL)) {
        out->uses[1] = say_how_told(app, lang);
    }
    out->uses[2] = text_get(lang, footer_of(app));
    out->printed_at = slip_printed_at(&canvas);
}

static bool fill_slip(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct screen *screen = app_screen(app);
    if (app->visit.prints_page && screen->prints != NULL && screen->prints(app, arena, out)) {
        return true;
    }
    if (!submission_gives_slip(&app->visit.submission) || !app->setup.catalogue) {
        return false;
    }
    switch (app->visit.submission.intent.kind) {
    case OP_CARD:
        card_slip_fill(app, arena, out);
        break;
    case OP_PRESENT:
        present_slip_fill(app, arena, out);
        break;
    case OP_QUEUE:
        queue_slip_fill(app, arena, out);
        break;
    case OP_HAND_OUT:
        given_slip_fill(app, arena, out);
        break;
    default:
        fill_ticket(app, arena, out);
        break;
    }
    return true;
}

bool submission_slip(const struct app *app, struct arena *arena, struct slip_data *out)
{
    bool is_filled = fill_slip(app, arena, out);
    out->is_large = app->visit.type_scale == SCALE_LARGE;
    return is_filled;
}
