#include "kiosk/screens/riders/riders.h"

#include <string.h>

#include "kiosk/app/scan.h"
#include "kiosk/layout/chrome.h"
#include "service/public/report_code.h"
#include "service/public/switch.h"

/* 骑手卡: a phone number, and a card comes out. */

static void view(const struct app *app, struct canvas *canvas)
{
    (void)app;
    chrome_phone_page(canvas,
                      &(struct phone_page){MSG_CARD_TITLE,
                                           MSG_CARD_HINT,
                                           MSG_CARD_GO,
                                           {.subject = CONSENT_CARD, .erase_days = CARD_DAYS}});
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    if (chrome_phone_key(app, code)) {
        rider_make_card(app, effects);
    }
}

const struct screen screen_card = {.name = "card",
                                   .is_entering = true,
                                   .digits_max = DRAFT_PHONE_DIGITS,
                                   .view = view,
                                   .act = chrome_phone_act,
                                   .key = key};

/* ---- it is made ---- */

static bool is_made(const struct app *app)
{
    return app->visit.submission.intent.kind == OP_CARD &&
           submission_gives_slip(&app->visit.submission);
}

/* What the printer did; the code below does as well, from a picture of it. */
static struct banner paper_banner(const struct canvas *canvas)
{
    switch (canvas->app->visit.submission.job_state) {
    case PRINTER_JOB_QUEUED:
    case PRINTER_JOB_SENDING:
        return (struct banner){TONE_BLUE, "print", T(canvas, MSG_CARD_PRINTING), NULL};
    case PRINTER_JOB_CONFIRMED:
        return (struct banner){TONE_GOOD, "scissors", T(canvas, MSG_CARD_PRINTED),
                               T(canvas, MSG_CARD_PRINTED_HINT)};
    case PRINTER_JOB_UNCONFIRMED:
        return (struct banner){TONE_YELLOW, "print", T(canvas, MSG_CARD_UNSURE),
                               T(canvas, MSG_CARD_PICTURE)};
    default:
        return (struct banner){TONE_YELLOW, "print", T(canvas, MSG_CARD_NO_PAPER),
                               T(canvas, MSG_CARD_PICTURE)};
    }
}

static void body_made(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    if (!is_made(app)) {
        column_title(column, T(canvas, MSG_RESULT_FAILED), T(canvas, MSG_CARD_FAILED));
        return;
    }
    column_title(column, T(canvas, MSG_CARD_MADE), T(canvas, MSG_CARD_MADE_HINT));
    struct banner paper = paper_banner(canvas);
    column_banner(column, &paper);
    const struct intent_answer *answer = &app->visit.submission.answer;
    if (!answer->hub_answered) {
        column_banner(column,
                      &(struct banner){TONE_YELLOW, "wifioff", T(canvas, MSG_CARD_OFFLINE), NULL});
    }
    /* Whoever hears the code has the card. */
    struct qr_panel panel = {.payload = answer->qr, .number = answer->qr, .secrecy = SECRECY_ALL};
    struct ui quiet = column_measuring(column);
    column_space(column);
    struct box box = column_natural(column);
    box.h = column_room(column);
    box = column_take(column, widget_qr_panel(&quiet, box, &panel));
    widget_qr_panel(&column->ui, box, &panel);
}

static void view_made(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button next = {.tap = {.id = "rider.present", .action = {.kind = ACT_PRESENT}},
                          .label = T(canvas, MSG_PRESENT_GO),
                          .icon = "check",
                          .kind = BUTTON_FILLED};
    if (!is_made(app)) {
        next = (struct button){.tap = {.id = "card.again", .action = {.kind = ACT_BACK}},
                               .label = T(canvas, MSG_CARD_AGAIN),
                               .icon = "redo",
                               .kind = BUTTON_FILLED};
    }
    chrome_bottom(canvas, &rest, &next, 1);
    chrome_column(canvas, rest, "list.card", T(canvas, MSG_CARD_MADE), body_made);
}

static bool act_made(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_PRESENT) {
        rider_check_in(app, effects);
        return true;
    }
    return false;
}

const struct screen screen_card_made = {.name = "card_made", .view = view_made, .act = act_made};

/* ---- on paper ---- */

/* In two lines that break between groups. */
static const char *number_lines(struct arena *arena, const char *code)
{
    enum { FIRST = 14 }; /* YZC-XXXX-XXXX- */
    return arena_printf(arena, "%.*s %s", FIRST, code, code + FIRST);
}

/* The rider's own report page. NULL: there is no hub, phones are off, or nothing is offered by
 * phone. */
static const char *make_link(const struct app *app, struct arena *arena)
{
    struct code card;
    struct report_code code = {0};
    if (app->setup.store == NULL || app->link.state == LINK_NONE ||
        !public_switch_is_on(app->setup.store) ||
        !poster_offers_any(app->setup.catalogue, app->setup.station) ||
        !code_parse(app->visit.submission.answer.qr, &card)) {
        return NULL;
    }
    card_id(&card, code.id);
    keys_wipe(&card, sizeof card);
    return report_code_make_link(app->setup.store, &code, arena);
}

void card_slip_fill(const struct app *app, struct arena *arena, struct slip_data *out)
{
    enum lang lang = app->visit.lang;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    instant until = app->setup.now + CARD_DAYS * (int64_t)DAY_S;
    memset(out, 0, sizeof *out);
    out->station = station ? text_in(station->name, lang) : app->setup.station;
    out->title = text_get(lang, MSG_CARD_NAME);
    out->number = (struct slip_field){NULL, number_lines(arena, app->visit.submission.answer.qr)};
    out->qr = app->visit.submission.answer.qr;
    out->uses_title = text_get(lang, MSG_CARD_USES);
    out->uses[0] = text_get(lang, MSG_CARD_USE_SCAN);
    out->uses[1] = text_get(lang, MSG_CARD_USE_LOST);
    if (!app->setup.has_lost_time) {
        struct date date = date_of_day(day_of_instant(until));
        out->uses[2] = text_fmt(arena, lang, MSG_CARD_USE_UNTIL, text_number(arena, date.year),
                                text_number(arena, date.month));
    }
    out->privacy = text_get(lang, MSG_CARD_PRIVACY);
    const char *link = make_link(app, arena);
    if (link != NULL) {
        out->link = (struct slip_field){text_get(lang, MSG_REPORT_CARD_LINK), link};
    } else if (station && strlen(station->platform.code) <= SLIP_QR_MAX) {
        out->link = (struct slip_field){
            text_fmt(arena, lang, MSG_SIGHTING_PLATFORM, text_in(station->platform.name, lang)),
            station->platform.code};
    }
}
