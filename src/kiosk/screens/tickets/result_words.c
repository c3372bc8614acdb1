#include "kiosk/screens/tickets/result_words.h"

#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/app/promise.h"
#include "kiosk/layout/answers.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/tickets/ticket_asked.h"

const char *submission_title(const struct app *app, enum lang lang)
{
    const struct intent *intent = &app->visit.submission.intent;
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    /* A ticket that was looked up again, rather than just submitted, may belong to another
     * station. */
    if (app->visit.submission.is_recalled) {
        struct text told = lookup_programme(app->setup.catalogue, ticket->kind,
                                            ticket->view.programme, &ticket->title);
        return text_is_empty(told) ? text_get(lang, MSG_TICKET_UNLISTED) : text_in(told, lang);
    }
    bool is_request = intent->kind == OP_FILE;
    if (!is_request && intent->kind != OP_BOOK) {
        return "";
    }
    const char *id = is_request ? intent->file.request : intent->book.session;
    struct session_ref ref;
    if (!is_request && !session_id_parse(id, &ref)) {
        return id;
    }
    struct text title =
        catalogue_programme(app->setup.catalogue, is_request, is_request ? id : ref.bookable);
    return text_is_empty(title) ? id : text_in(title, lang);
}

const char *result_name_ticket(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    struct filing_subject subject = {.has_own_cost = false};
    if (app->visit.submission.intent.kind == OP_FILE) {
        subject = asked_read_subject(app);
    }
    return subject.heading[canvas->lang][0] != '\0'
               ? arena_strdup(canvas->arena, subject.heading[canvas->lang])
               : submission_title(app, canvas->lang);
}

const char *result_name_subject(const struct canvas *canvas)
{
    const struct intent *intent = &canvas->app->visit.submission.intent;
    const char *parts[2] = {result_name_ticket(canvas)};
    bool is_party = intent->kind == OP_BOOK && intent->book.seats > 1;
    if (is_party) {
        parts[1] = TF(canvas, MSG_SESSION_PARTY_COUNT, TN(canvas, intent->book.seats));
    }
    if (intent->kind == OP_FILE) {
        parts[1] = asked_find_posting(canvas, asked_read_filed(canvas, intent));
    }
    return text_join(canvas->arena, canvas->lang, parts, parts[1] != nullptr ? 2 : 1);
}

const char *result_label_due(const struct canvas *canvas)
{
    const struct submission *submission = &canvas->app->visit.submission;
    const char *request = submission->intent.file.request, *id = submission->intent.file.urgency;
    const struct urgency *urgency = catalogue_promise(canvas->app->setup.catalogue, request, id);
    return urgency_due_label(canvas, urgency, submission->has_phone);
}

const struct request_wording *result_find_wording(const struct app *app)
{
    const struct intent *intent = &app->visit.submission.intent;
    const struct catalogue *catalogue = app->setup.catalogue;
    return wording_of(catalogue, intent->kind == OP_FILE
                                     ? catalogue_find_request(catalogue, intent->file.request)
                                     : nullptr);
}

const char *result_say_next(const struct app *app, enum lang lang)
{
    const struct submission *submission = &app->visit.submission;
    const struct wording_step *step = wording_find(result_find_wording(app), WORDING_FILED);
    bool is_true = !submission->is_recalled && !submission_is_untold(submission) &&
                   submission->answer.verdict.code == VERDICT_ACCEPTED;
    return is_true && step != nullptr && !text_is_empty(step->line) ? text_in(step->line, lang)
                                                                    : nullptr;
}

void result_put_next(const struct canvas *canvas, struct column *column)
{
    const char *next = result_say_next(canvas->app, canvas->lang);
    if (next != nullptr) {
        column_banner(column, &(struct banner){TONE_BLUE, "info", next, nullptr});
    }
}
