#include "kiosk/screens/tickets/result_facts.h"

#include "core/crypto/ticket.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/app/slip_state.h"
#include "kiosk/layout/booked.h"
#include "kiosk/layout/promise_text.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/tickets/result_keys.h"
#include "kiosk/screens/tickets/result_words.h"

/* Returns whether every date of the booking was accepted. */
static bool is_whole(const struct intent_answer *answer)
{
    int32_t i = 0;
    while (i < answer->dates_n && answer->dates[i].code == VERDICT_ACCEPTED) {
        i++;
    }
    return i == answer->dates_n;
}

struct result_outcome result_find_outcome(const struct submission *submission)
{
    const struct intent_answer *answer = &submission->answer;
    bool is_booking = submission->intent.kind == OP_BOOK;
    if (answer->status != OK) {
        return (struct result_outcome){MSG_RESULT_FAILED, MSG_RESULT_FAILED_HINT, "close", false};
    }
    switch (answer->verdict.code) {
    case VERDICT_ACCEPTED:
        if (is_booking) {
            return (struct result_outcome){is_whole(answer) ? MSG_RESULT_BOOKED
                                                            : MSG_RESULT_BOOKED_SOME,
                                           MSG_COUNT, "check", true};
        }
        if (!answer->hub_answered) {
            return (struct result_outcome){MSG_RESULT_STORED, MSG_COUNT, "clock", true};
        }
        return (struct result_outcome){MSG_RESULT_FILED, MSG_COUNT, "check", true};
    case VERDICT_WAITING:
        return (struct result_outcome){
            MSG_RESULT_WAITING,
            submission->has_phone ? MSG_RESULT_WAITING_HINT : MSG_CONTACT_NONE_HINT, "clock", true};
    case VERDICT_PROVISIONAL:
        return (struct result_outcome){is_booking ? MSG_RESULT_PROVISIONAL
                                                  : MSG_RESULT_PROVISIONAL_FILED,
                                       MSG_RESULT_PROVISIONAL_HINT, "clock", true};
    default:
        /* The hint is only for a booking that never got a ticket. One that was stored and sent
         * before its refusal leaves a ticket number behind. The page makes no claim about the
         * entered data, which goes to the hub encrypted as for any other op. */
        return (struct result_outcome){MSG_RESULT_REFUSED,
                                       is_booking && answer->qr[0] == '\0' ? MSG_RESULT_REFUSED_HINT
                                                                           : MSG_COUNT,
                                       "close", false};
    }
}

void result_put_moved(const struct canvas *canvas, struct column *column)
{
    const struct submission *submission = &canvas->app->visit.submission;
    instant was_at = submission->intent.book.starts_at;
    if (was_at != 0 && was_at != submission->starts_at) {
        const char *was = text_moment(canvas->arena, canvas->lang, was_at, canvas->app->setup.now);
        column_banner(column, &(struct banner){TONE_YELLOW, "alert",
                                               TF(canvas, MSG_TICKET_MOVED, was), NULL});
    }
}

void result_put_other_turn(const struct canvas *canvas, struct column *column)
{
    const struct submission *submission = &canvas->app->visit.submission;
    instant chosen = submission->intent.book.extras.turn_at;
    bool was_given = submission->answer.verdict.turn_at == chosen;
    if (chosen == 0 || was_given || submission->turn_at == 0 || submission->turn_at == chosen ||
        submission->starts_at != submission->intent.book.starts_at) {
        return;
    }
    struct button change = {
        .tap = {.id = "result.change", .action = {ACT_LOOK_UP, RESULT_TO_CHANGE, NULL}},
        .label = T(canvas, MSG_REBOOK_DATE),
        .size = BUTTON_INLINE};
    struct row row = {.icon = "alert",
                      .title = TF(canvas, MSG_TURN_GONE, text_clock(canvas->arena, chosen),
                                  text_clock(canvas->arena, submission->turn_at)),
                      .button = app_can_choose_turn(canvas->app) ? &change : NULL};
    column_rows(column, &row, 1);
}

void result_put_when(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    if (result_find_wording(app)->is_untimed) {
        return;
    }
    if (submission_is_untold(&app->visit.submission)) {
        struct readout untold = promise_text_figure(canvas, app->visit.submission.is_unreached);
        untold.type = TYPE_DISPLAY;
        column_figure(column, &untold);
        return;
    }
    const struct intent_answer *answer = &app->visit.submission.answer;
    instant at = answer->verdict.due_at;
    const struct intent *intent = &app->visit.submission.intent;
    bool is_booking = intent->kind == OP_BOOK;
    const struct booked_time booked = booked_read_time(app);
    if (answer->dates_n > 0) {
        struct fact dates[BOOKED_LINES_MAX];
        column_facts(column, FACTS_STACKED, dates, booked_answer_dates(canvas, dates));
        return;
    }
    if (is_booking) {
        at = own_time_find(app->setup.catalogue, booked).comes_at;
        result_put_moved(canvas, column);
        result_put_other_turn(canvas, column);
    }
    if (is_booking ? booked.starts_at == 0 : at == 0) {
        return;
    }
    const char *moment =
        own_time_say_moment(at, booked.starts_at, app->setup.now, canvas->lang, canvas->arena);
    bool is_named = result_find_outcome(&app->visit.submission).line == MSG_COUNT;
    enum msg name = booked.turn_at != 0 || at == 0 ? MSG_BOOKED_TURN : MSG_RESULT_STARTS;
    const char *label = is_named ? T(canvas, name) : result_name_subject(canvas);
    if (is_booking && intent->book.extras.slots > 1) {
        moment = arena_printf(canvas->arena, "%s %s",
                              text_day_near(canvas->arena, canvas->lang, at, app->setup.now),
                              text_span(canvas->arena, at, app->visit.submission.ends_at));
        label = is_named ? T(canvas, MSG_FIELD_WHEN) : label;
    } else if (!is_booking) {
        moment = TF(canvas, MSG_DAY_BEFORE, moment);
        label = result_label_due(canvas);
    }
    column_figure(column, &(struct readout){.icon = is_booking ? "calendar" : "clock",
                                            .label = label,
                                            .value = moment,
                                            .type = TYPE_DISPLAY});
    if (at == 0) {
        const char *line = own_time_say_open(booked, canvas->lang, canvas->arena);
        column_banner(column, &(struct banner){TONE_BLUE, "info", NULL, line});
    }
}

bool result_has_air(const struct canvas *canvas, const struct column *column)
{
    return column->air == AIR_WIDE && canvas->app->style.type_scale == SCALE_NORMAL;
}

bool result_has_little_height(const struct app *app)
{
    return app->style.orientation == LANDSCAPE || app->style.type_scale == SCALE_LARGE;
}

/* Tells the visitor what the kiosk has saved, when it will be sent, and how to get news of it. */
static void put_points(const struct canvas *canvas, struct column *column)
{
    const struct submission *submission = &canvas->app->visit.submission;
    enum msg scan = ticket_qr_has_page(submission->answer.qr) ? MSG_RESULT_STORED_SCAN
                                                              : MSG_RESULT_STORED_SCAN_HERE;
    const char *lines[] = {
        T(canvas, MSG_RESULT_STORED_SAFE),
        T(canvas, MSG_RESULT_STORED_HINT),
        T(canvas, submission->has_phone ? MSG_RESULT_STORED_CALL : scan),
    };
    column_points(column, &(struct points){.lines = lines, .n = sizeof lines / sizeof lines[0]});
}

static bool tells_offline(const struct submission *submission)
{
    return submission->link != INTENT_LINK_ALONE && !submission->answer.hub_answered;
}

void result_put_offline(const struct canvas *canvas, struct column *column)
{
    const struct submission *submission = &canvas->app->visit.submission;
    if (!tells_offline(submission)) {
        return;
    }
    if (result_has_air(canvas, column)) {
        put_points(canvas, column);
        return;
    }
    struct banner banner = {TONE_YELLOW, "wifioff", T(canvas, MSG_RESULT_STORED_SAFE),
                            T(canvas, MSG_RESULT_STORED_HINT)};
    /* If the page's title already says that the submission is stored, a low screen may drop this
     * banner. */
    bool is_said = result_find_outcome(submission).title == MSG_RESULT_STORED;
    if (is_said && result_has_little_height(canvas->app)) {
        column_banner_if_room(column, &banner);
    } else {
        column_banner(column, &banner);
    }
}

void result_put_waiting(const struct canvas *canvas, struct column *column)
{
    const struct verdict *verdict = &canvas->app->visit.submission.answer.verdict;
    if (verdict->code != VERDICT_WAITING || canvas->app->visit.submission.answer.dates_n > 0) {
        return;
    }
    const char *place = TF(canvas, MSG_RESULT_WAITING_PLACE, TN(canvas, verdict->rank));
    bool was_open = canvas->app->visit.submission.intent.book.was_open;
    column_banner(column, &(struct banner){TONE_YELLOW, "users", place,
                                           was_open ? T(canvas, MSG_BOOKED_LOST) : NULL});
}

void result_put_instructions(const struct canvas *canvas, struct column *column, bool has_card)
{
    const struct submission *submission = &canvas->app->visit.submission;
    const struct verdict *verdict = &submission->answer.verdict;
    struct slip_data slip;
    if (!slip_is_missing(canvas->app) || !submission_slip(canvas->app, canvas->arena, &slip)) {
        return;
    }
    if (has_card && submission->intent.kind == OP_BOOK) {
        slip.where = slip.cost = (struct slip_field){};
    }
    bool has_place = submission->intent.kind == OP_BOOK && verdict->code == VERDICT_ACCEPTED;
    const struct slip_field all[] = {
        slip.where,
        slip.bring,
        slip.cost,
        slip.notes[0],
        slip.notes[1],
        slip.notes[2],
        slip.notes[3],
        {T(canvas, MSG_SLIP_ARRIVAL), has_place ? slip.remark : NULL},
        {T(canvas, MSG_SLIP_COLLECTING), has_place && !verdict->has_no_turn ? slip.uses[1] : NULL}};
    const char *words = NULL;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i].text != NULL && all[i].text[0] != '\0') {
            const char *one = TF(canvas, MSG_REQUESTS_PAIR, all[i].label, all[i].text);
            words = words != NULL ? arena_printf(canvas->arena, "%s\n%s", words, one) : one;
        }
    }
    if (words == NULL) {
        return;
    }
    struct text_block block = {
        .utf8 = words, .type = TYPE_BODY, .role = ROLE_TEXT, .back = canvas->app->style.bg};
    struct column trial = column_trial(column);
    column_space(&trial);
    column_text(&trial, &block);
    /* The visitor has read these instructions before sending the form. They may make the page
     * tighter, but must not add a page. */
    if (has_card || column->air == AIR_WIDE || column_page(&trial) == column_page(column)) {
        column_space(column);
        column_text(column, &block);
    }
}
