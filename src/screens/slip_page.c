/* The slip for the intent just answered: which words stand where. slip/ lays them out. */
#include <string.h>

#include "base/str.h"
#include "chrome/canvas.h"
#include "domain/booking.h"
#include "domain/number.h"
#include "lending/lending.h"
#include "plan/plan.h"
#include "riders/riders.h"
#include "screens/screens.h"
#include "trust/ticket.h"

static const char *words(enum lang lang, struct text text)
{
    return text_in(text, lang);
}

static void fill_booking(const struct app *app, const struct intent *intent, struct arena *arena,
                         struct slip_data *out)
{
    enum lang lang = app->visit.lang;
    struct agenda_source source = app_agenda_source(app);
    struct session_info info;
    if (!agenda_find(&source, intent->book.session, &info)) {
        return;
    }
    const struct facts *facts = &info.series->facts;
    instant starts_at = app->visit.submission.starts_at;
    out->when = (struct slip_field){text_get(lang, MSG_SLIP_STARTS),
                                    arena_printf(arena, "%s %s", text_day(arena, lang, starts_at),
                                                 text_clock(arena, starts_at))};
    if (!session_is_whole(&info)) {
        const char *seats =
            text_fmt(arena, lang, MSG_SLIP_SEATS, text_number(arena, intent->book.seats));
        out->title = arena_printf(arena, "%s  %s", words(lang, info.series->shown), seats);
    }
    /* Where it is and who comes would tell what it is. */
    if (info.series->is_confidential) {
        return;
    }
    out->where = (struct slip_field){text_get(lang, MSG_FIELD_WHERE), words(lang, facts->where)};
    out->who = (struct slip_field){text_get(lang, MSG_SLIP_BY), words(lang, facts->who)};
    out->bring = (struct slip_field){text_get(lang, MSG_SLIP_BRING), words(lang, facts->bring)};
    out->cost = (struct slip_field){text_get(lang, MSG_SLIP_COST), words(lang, facts->cost)};
}

static void fill_request(const struct app *app, const struct intent *intent,
                         const struct intent_answer *answer, struct arena *arena,
                         struct slip_data *out)
{
    enum lang lang = app->visit.lang;
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, intent->file.request);
    if (!kind) {
        return;
    }
    if (submission_is_untold(&app->visit.submission)) {
        out->when = (struct slip_field){text_get(lang, MSG_RESULT_UNTOLD), desk_phone(app).number};
    } else if (answer->verdict.due_at != 0) {
        const char *due =
            arena_printf(arena, "%s %s", text_day(arena, lang, answer->verdict.due_at),
                         text_clock(arena, answer->verdict.due_at));
        struct text promise =
            catalogue_promise(app->setup.catalogue, kind->id, intent->file.urgency);
        out->when = (struct slip_field){text_is_empty(promise) ? text_get(lang, MSG_RESULT_DUE)
                                                               : words(lang, promise),
                                        text_fmt(arena, lang, MSG_DAY_BEFORE, due)};
    }
    if (kind->is_confidential) {
        return;
    }
    struct draft_warning warning;
    if (submission_warning(app, &warning) && warning.field->class == FIELD_CLASS_OPEN) {
        out->warning = words(lang, warning.option->warning);
    }
    out->who = (struct slip_field){text_get(lang, MSG_SLIP_BY), words(lang, kind->facts.who)};
    out->bring =
        (struct slip_field){text_get(lang, MSG_SLIP_BRING), words(lang, kind->facts.bring)};
    out->cost = (struct slip_field){text_get(lang, MSG_SLIP_COST), words(lang, kind->facts.cost)};
}

/* The slip of a place off the waiting list that is printed anew before they have said that they
 * come. */
static bool is_unanswered(const struct app *app)
{
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    return app->visit.submission.mark == SLIP_REPRINT && ticket->is_offered &&
           !ticket->is_pending && str_equal(ticket->number, app->visit.submission.answer.ticket) &&
           str_equal(ticket->state, booking_state_word(BOOKING_BOOKED));
}

static const char *remark(const struct app *app, struct arena *arena, enum lang lang)
{
    const struct intent_answer *answer = &app->visit.submission.answer;
    if (is_unanswered(app)) {
        return text_word(lang, "booking_state", "offered");
    }
    switch (answer->verdict.code) {
    case VERDICT_WAITING:
        return text_fmt(arena, lang, MSG_SLIP_WAITING, text_number(arena, answer->verdict.rank));
    case VERDICT_PROVISIONAL:
        return text_get(lang, ticket_qr_has_page(answer->qr) ? MSG_SLIP_PROVISIONAL
                                                             : MSG_SLIP_PROVISIONAL_HERE);
    default:
        return NULL;
    }
}

static void fill_ticket(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct submission *submission = &app->visit.submission;
    enum lang lang = app->visit.lang;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    memset(out, 0, sizeof *out);
    out->station = station ? words(lang, station->name) : app->setup.station;
    out->title = submission_title(app, lang);
    if (submission->intent.kind == OP_BOOK) {
        fill_booking(app, &submission->intent, arena, out);
    } else {
        fill_request(app, &submission->intent, &submission->answer, arena, out);
    }
    const struct staff *helper =
        catalogue_find_staff(app->setup.catalogue, submission->intent.helper);
    if (submission->intent.helper[0] != '\0') {
        out->helper =
            (struct slip_field){text_get(lang, MSG_SLIP_HELPER),
                                helper ? words(lang, helper->name) : app->visit.helper_name};
    }
    out->remark = remark(app, arena, lang);
    if (submission->mark == SLIP_REPRINT) {
        out->reprint = text_get(lang, MSG_SLIP_REPRINT);
    }
    if (submission->link == INTENT_LINK_OFFLINE && !submission->answer.hub_answered) {
        out->offline = text_get(lang, MSG_SLIP_OFFLINE);
    }
    /* Of two numbers nobody knows which one to ring: the one above is who answers now. This one is
     * read on other days, so it is the station's own, whoever is on duty. */
    if (station && !submission_is_untold(submission)) {
        out->phone = (struct slip_field){text_get(lang, MSG_SLIP_PHONE), station->phone};
    }
    char *number = arena_alloc(arena, NUMBER_SHOWN_SIZE);
    number_show(submission->answer.ticket, number);
    out->number = (struct slip_field){text_get(lang, MSG_RESULT_NUMBER), number};
    out->qr = submission->answer.qr;
    bool is_booking = submission->intent.kind == OP_BOOK;
    out->uses[0] = text_get(lang, is_booking ? MSG_SLIP_FOOTER_BOOKING : MSG_SLIP_FOOTER);
    out->printed_at = slip_printed_at(&(struct canvas){.app = app, .arena = arena, .lang = lang});
}

bool submission_slip(const struct app *app, struct arena *arena, struct slip_data *out)
{
    if (plan_slip(app, arena, out) || receipts_slip(app, arena, out)) {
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
    case OP_HAND_OUT:
        given_slip_fill(app, arena, out);
        break;
    default:
        fill_ticket(app, arena, out);
        break;
    }
    return true;
}
