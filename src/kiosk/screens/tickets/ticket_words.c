#include "kiosk/screens/tickets/ticket_words.h"

#include "base/str.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "kiosk/layout/form_help.h"
#include "kiosk/screens/tickets/correction.h"
#include "kiosk/screens/tickets/ticket_home.h"

struct button ticket_words_button(const struct canvas *canvas, enum button_kind kind)
{
    bool is_busy = canvas->app->visit.submission.state == SUBMISSION_SENT;
    enum msg label =
        correction_offers_only_phone(canvas->app) ? MSG_RENUMBER_TITLE : MSG_ADDITION_OR_CORRECT;
    return (struct button){.tap = {.id = "ticket.add",
                                   .action = {.kind = ACT_WRITE},
                                   .state = is_busy ? TAP_BUSY : TAP_NORMAL},
                           .label = T(canvas, label),
                           .icon = "pencil",
                           .kind = kind};
}

void ticket_words_put_button(const struct canvas *canvas, struct column *column)
{
    struct button button = ticket_words_button(canvas, BUTTON_OUTLINE);
    column_gap(column, canvas->app->style.gap_px);
    column_put(column, widget_button, &button);
}

bool ticket_words_were_stored(const struct app *app)
{
    const struct submission *sent = &app->visit.submission;
    return sent->state == SUBMISSION_ANSWERED && sent->intent.kind == OP_ADD_WORDS &&
           sent->answer.status == OK && sent->answer.verdict.code != VERDICT_REFUSED &&
           str_equal(sent->intent.move.ticket, app->visit.lookup.ticket.number);
}

void ticket_words_put_outcome(const struct canvas *canvas, struct column *column)
{
    const struct verdict *verdict = &canvas->app->visit.submission.answer.verdict;
    struct banner banner = {TONE_GOOD, "check", T(canvas, MSG_ADDITION_DONE),
                            T(canvas, MSG_ADDITION_STAFF_CORRECT)};
    if (canvas->app->visit.submission.intent.move.correction[0] != '\0') {
        banner = correction_describe_outcome(canvas);
    } else if (verdict->code == VERDICT_PROVISIONAL) {
        banner = (struct banner){TONE_YELLOW, "clock", T(canvas, MSG_ADDITION_STORED),
                                 ticket_say_phone(canvas, nullptr)};
    } else if (verdict->code != VERDICT_ACCEPTED) {
        banner = (struct banner){TONE_YELLOW, "info", T(canvas, MSG_ADDITION_UNSENT),
                                 text_word(canvas->lang, "reason", reason_word(verdict->reason))};
    }
    form_help_put(column);
    column_banner(column, &banner);
}
