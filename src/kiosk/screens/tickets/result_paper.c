#include "kiosk/screens/tickets/result_paper.h"

#include <string.h>

#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/app/call.h"
#include "kiosk/app/slip_state.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/tickets/result_card.h"
#include "kiosk/screens/tickets/result_facts.h"
#include "kiosk/screens/tickets/result_keys.h"
#include "kiosk/screens/tickets/result_words.h"
#include "kiosk/screens/tickets/slip_news.h"
#include "service/public/short_code.h"
#include "service/public/switch.h"

struct qr_panel result_make_panel(const struct canvas *canvas, bool is_tight)
{
    const struct intent_answer *answer = &canvas->app->visit.submission.answer;
    char *number = arena_alloc(canvas->arena, NUMBER_SHOWN_SIZE);
    number_show(answer->ticket, number);
    enum msg use = MSG_RESULT_SCAN_HERE;
    if (ticket_qr_has_page(answer->qr)) {
        use = public_switch_reaches_tickets(canvas->app->setup.store) ? MSG_BY_PHONE_RESULT
                                                                      : MSG_RESULT_SCAN;
    }
    if (use == MSG_RESULT_SCAN && canvas->app->visit.submission.intent.kind == OP_BOOK) {
        use = MSG_SLIP_FOOTER_BOOKING;
    } else if (use == MSG_BY_PHONE_RESULT && canvas->app->visit.submission.intent.kind == OP_BOOK) {
        use = MSG_BY_PHONE_FOOTER_BOOKING;
    }
    use = result_find_wording(canvas->app)->is_unrated ? MSG_WORDING_SCAN : use;
    /* If room is tight, leave out the line that explains the QR code and the ticket number, because
     * the slip explains them too. */
    struct qr_panel panel = {.payload = answer->qr,
                             .caption = T(canvas, MSG_RESULT_NUMBER),
                             .number = number,
                             .line = is_tight ? NULL : T(canvas, use)};
    /* The short code, with which the ticket can be opened, is a secret, so it is shown large only
     * if no slip has it. The visitor should then write it down, so the ticket number is drawn
     * smaller. When the kiosk is operated by keys, the short code is at the top of the page
     * instead. */
    const char *code = short_code_show(canvas->arena, answer->code);
    if (code != nullptr && slip_is_missing(canvas->app)) {
        panel.caption = T(canvas, MSG_RESULT_SHORT);
        panel.number = code;
        panel.other = TF(canvas, MSG_TICKET_NUMBER, number);
    } else if (code != nullptr && !result_has_keys(canvas->app)) {
        panel.caption = TF(canvas, MSG_TICKET_NUMBER, number);
        panel.number = nullptr;
        panel.other = short_code_say(canvas->arena, canvas->lang, answer->code);
    }
    return panel;
}

bool result_has_number_beside(const struct app *app)
{
    return app->style.orientation == LANDSCAPE &&
           result_find_outcome(&app->visit.submission).is_good &&
           app->visit.submission.answer.qr[0] != '\0';
}

struct box result_put_number_beside(const struct canvas *canvas, struct box *rest)
{
    const struct style *style = &canvas->app->style;
    struct box box = box_inset(*rest, style->margin_px, style->gap_px);
    struct box at = box_column(box, 1, 2, style->margin_px);
    struct qr_panel panel = result_make_panel(canvas, style->type_scale == SCALE_LARGE);
    panel.most_px = at.h;
    rest->w = at.x - rest->x;
    /* Below a long banner in a window with little height, there is no room for the line that
     * explains the QR code. */
    struct ui quiet = widget_dry(&canvas->ui);
    if (widget_qr_panel(&quiet, (struct box){at.x, at.y, at.w, 0}, &panel) > at.h + style->gap_px &&
        !slip_is_missing(canvas->app)) {
        panel.line = nullptr;
    }
    int used = widget_qr_panel(&canvas->ui, (struct box){at.x, at.y, at.w, 0}, &panel);
    return (struct box){at.x, at.y + used + style->gap_px, at.w, at.h - used - style->gap_px};
}

bool result_has_number(const struct app *app)
{
    return app->visit.submission.answer.qr[0] != '\0' && !result_has_number_beside(app);
}

void result_put_number(const struct canvas *canvas, struct column *column, enum result_fit fit,
                       enum result_fill fill)
{
    if (!result_has_number(canvas->app)) {
        return;
    }
    bool is_large = canvas->app->style.type_scale == SCALE_LARGE;
    struct qr_panel panel = result_make_panel(canvas, column_is_narrow(column) || is_large);
    column_space(column);
    int height = column_height(column, widget_qr_panel, &panel);
    if (height > column_room(column) && column_left(column) > 0) {
        column_break(column);
    } else if (height > column_room(column) && fit == FIT_SMALLER) {
        panel.most_px = column_room(column);
    }
    struct ui quiet = column_measuring(column);
    struct box box = column_natural(column);
    box.h = fill == FILL_COLUMN ? column_room(column) : 0;
    box = column_take(column, widget_qr_panel(&quiet, box, &panel));
    widget_qr_panel(&column->ui, box, &panel);
}

bool result_can_reprint(const struct app *app)
{
    enum printer_job_state state = slip_state(app);
    return app->visit.submission.job != 0 && app->printer != PRINTER_NONE &&
           state != PRINTER_JOB_QUEUED && state != PRINTER_JOB_SENDING;
}

struct button result_make_reprint(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    bool is_large = app->style.type_scale == SCALE_LARGE;
    /* The button's label asks for paper only if the printer has run out of it, because a visitor
     * cannot fix other faults. */
    bool was_out =
        slip_state(app) == PRINTER_JOB_WAITING && app->printer == PRINTER_OUT && !is_large;
    return (struct button){
        .tap = {.id = "print.again", .action = {.kind = ACT_REPRINT}},
        .label = T(canvas, was_out ? MSG_PRINT_RETRY : MSG_PRINT_AGAIN),
        .icon = is_large ? NULL : "print",
        .size = result_has_little_height(app) ? BUTTON_BIG : BUTTON_INLINE,
    };
}

static void put_reprint(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    if (!result_can_reprint(app) || result_has_little_height(app)) {
        return;
    }
    struct button again = result_make_reprint(canvas);
    column_gap(column, app->style.gap_px);
    struct box box = column_take(column, app->style.inline_button_px);
    box.w = widget_button_width(&column->ui, &again);
    widget_button(&column->ui, box, &again);
}

bool result_has_good_slip(const struct app *app)
{
    enum printer_job_state state = slip_state(app);
    return (state == PRINTER_JOB_QUEUED || state == PRINTER_JOB_SENDING ||
            state == PRINTER_JOB_CONFIRMED) &&
           !slip_is_old(app);
}

/* Fills in a picture of the slip with its printing state. Returns false if no valid slip is being
 * printed. */
static bool paper_card(const struct canvas *canvas, struct slip_card *out)
{
    const struct app *app = canvas->app;
    struct slip_data data;
    if (app->visit.submission.job == 0 || !result_has_good_slip(app) ||
        !submission_slip(app, canvas->arena, &data)) {
        return false;
    }
    struct slip_news words = slip_news_of(app);
    struct button *again = arena_alloc(canvas->arena, sizeof *again);
    *again = result_make_reprint(canvas);
    *out = (struct slip_card){
        .title = T(canvas, words.title),
        .line = slip_news_line(canvas, words),
        .button = result_can_reprint(app) && !result_has_little_height(app) ? again : NULL,
        /* The picture of the slip has room for the station's name in one language only. */
        .station = arena_strndup(canvas->arena, data.station, strcspn(data.station, "\n")),
        .moment = data.printed_at,
        .what = data.title,
        .when = data.when.text,
        .payload = data.qr,
        .number = data.number.text};
    return true;
}

static void put_paper(struct column *column, const struct slip_card *card)
{
    column_space(column);
    struct ui quiet = column_measuring(column);
    struct box box = column_natural(column);
    int room = column_room(column);
    box.h = room;
    box = column_take(column, card_slip(&quiet, box, card));
    box.h = room;
    card_slip(&column->ui, box, card);
}

bool result_offers_card(const struct app *app)
{
    struct draft_warning warning;
    bool has_slip = result_has_good_slip(app) || slip_state(app) == PRINTER_JOB_UNCONFIRMED;
    return app->visit.offer.parts != 0 && has_slip && !submission_warning(app, &warning) &&
           !submission_is_untold(&app->visit.submission);
}

bool result_is_slip_in_heading(const struct app *app)
{
    return app->style.type_scale == SCALE_LARGE && result_has_number(app) &&
           app->visit.submission.job != 0 && result_has_good_slip(app) &&
           !submission_is_untold(&app->visit.submission);
}

void result_put_slip(const struct canvas *canvas, struct column *column)
{
    struct slip_card card;
    if (canvas->app->visit.submission.job == 0 || result_is_slip_in_heading(canvas->app)) {
        return;
    }
    /* Show a picture of the slip if the page has room for more than text. */
    if (result_has_air(canvas, column) && !column_is_narrow(column) &&
        !result_offers_card(canvas->app) && paper_card(canvas, &card)) {
        put_paper(column, &card);
        return;
    }
    struct slip_news words = slip_news_of(canvas->app);
    column_banner(column, &(struct banner){words.tone, "print", T(canvas, words.title),
                                           slip_news_line(canvas, words)});
    put_reprint(canvas, column);
}

bool result_is_without_slip(const struct app *app)
{
    return slip_is_missing(app) && app->printer != PRINTER_NONE;
}

bool result_has_trouble(const struct canvas *canvas, const struct column *column)
{
    return result_is_without_slip(canvas->app) && result_has_air(canvas, column) &&
           !result_has_little_height(canvas->app) && !column_is_narrow(column);
}

void result_put_trouble(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    struct slip_news words = slip_news_of(app);
    column_banner(column, &(struct banner){words.tone, "print", T(canvas, words.title),
                                           slip_news_line(canvas, words)});
    struct button ways[2] = {result_make_reprint(canvas),
                             {.tap = {.id = "result.call", .action = {.kind = ACT_CALL}},
                              .label = T(canvas, MSG_CALL_AGAIN),
                              .icon = "bell"}};
    size_t n = call_is_offered(app) ? 2 : 1;
    ways[0].size = BUTTON_BIG;
    struct qr_panel panel = result_make_panel(canvas, false);
    struct ui quiet = column_measuring(column);
    column_space(column);
    struct box box = column_natural(column);
    int below = app->style.button_px + app->style.gap_px;
    box.h = column_room(column) - below;
    box = column_take(column, widget_qr_panel(&quiet, box, &panel));
    widget_qr_panel(&column->ui, box, &panel);
    column_gap(column, app->style.gap_px);
    struct box foot = column_take(column, app->style.button_px);
    for (size_t i = 0; i < n; i++) {
        widget_button(&column->ui, box_column(foot, (int)i, (int)n, app->style.gap_px), &ways[i]);
    }
}

void result_put_slip_strip(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct slip_news news = slip_news_of(app);
    const struct button again = result_make_reprint(canvas);
    const struct result_strip strip = {.title = T(canvas, news.title),
                                       .line = slip_news_line(canvas, news),
                                       .button = result_has_little_height(app) ? nullptr : &again,
                                       .has_button = result_can_reprint(app),
                                       .is_alert =
                                           news.tone == TONE_RED || news.tone == TONE_YELLOW};
    column_space(column);
    column_put(column, result_card_put_strip, &strip);
    if (result_is_without_slip(app) && call_is_offered(app) && !result_has_little_height(app)) {
        column_space(column);
        column_put(column, widget_button,
                   (&(struct button){.tap = {.id = "result.call", .action = {.kind = ACT_CALL}},
                                     .label = T(canvas, MSG_CALL_AGAIN),
                                     .icon = "bell",
                                     .size = BUTTON_INLINE}));
    }
}
