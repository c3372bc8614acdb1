#include "kiosk/screens/tickets/result_card.h"

#include <string.h>

#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/number.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/event_list.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/app/slip_state.h"
#include "kiosk/layout/booked.h"
#include "kiosk/layout/column.h"
#include "kiosk/layout/cover_fit.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/tickets/result_words.h"
#include "lib/ui/glance_facts.h"
#include "service/public/short_code.h"

/* Sizes in pixels of a display 1080 wide. The short code, with which a ticket can be opened, is a
 * secret, so it is shown large only if the visitor gets no slip with it. */
constexpr int PAD_PX = 28;
constexpr int CODE_PX = 144;
constexpr int CODE_MODEST_PX = 80;
constexpr int CODE_LEAST_PX = 56;
constexpr int COVER_PX = 380;
constexpr int QR_PX = 400;
constexpr int WIDE_COVER_PERCENT = 32;
constexpr int QR_LEAST_TENTHS_MM = 450;

struct result_card {
    const struct canvas *canvas;
    /* zeroed for a request, a confidential event, and the ordinary event that disguises it */
    struct event_cover cover;
    const char *title, *when_label, *when, *code, *code_use, *number, *scan_title, *scan;
    const char *greeting; /* It stands below the page's title, and may be NULL. */
    bool needs_label;     /* The time would be misread without its label. */
    /* modest_px is the size of a short code that is also printed on the slip. */
    int when_px, modest_px;
    struct fact facts[3];
    size_t facts_n;
    const char *party_of_one; /* the value of that fact, which a low card does without */
};

static int max_int(int a, int b)
{
    return a > b ? a : b;
}

/* The slip has the place in Chinese too, on a second line, for asking the way. The card repeats
 * that line only when it stands in for the slip. */
static const char *say_place(const struct canvas *canvas, const char *on_slip)
{
    return on_slip == nullptr || slip_is_missing(canvas->app)
               ? on_slip
               : arena_strndup(canvas->arena, on_slip, strcspn(on_slip, "\n"));
}

static void read_facts(const struct canvas *canvas, const struct series *event,
                       struct result_card *card)
{
    const struct submission *submission = &canvas->app->visit.submission;
    struct slip_data slip = {};
    (void)submission_slip(canvas->app, canvas->arena, &slip);
    int32_t seats = submission->intent.book.seats;
    /* Show the party size for several people. Also show it for one person if the event allows a
     * larger party, so that the visitor notices having booked only one place. */
    bool is_party = seats > 1 || (seats == 1 && event != nullptr && !event->is_room &&
                                  event->bookable.party_max > 1 &&
                                  !series_is_discreet(canvas->app->setup.catalogue, event));
    const char *party = is_party ? TF(canvas, MSG_SESSION_PARTY_COUNT, TN(canvas, seats)) : nullptr;
    card->party_of_one = seats == 1 ? party : nullptr;
    const struct fact all[] = {
        {.icon = "pin", .label = slip.where.label, .value = say_place(canvas, slip.where.text)},
        {.icon = "users", .label = T(canvas, MSG_SESSION_PARTY_SHORT), .value = party},
        {.icon = "ticket", .label = slip.cost.label, .value = slip.cost.text}};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i].value != nullptr && all[i].value[0] != '\0') {
            card->facts[card->facts_n++] = all[i];
        }
    }
}

static void read_booking(const struct canvas *canvas, struct result_card *card)
{
    const struct app *app = canvas->app;
    const struct submission *submission = &app->visit.submission;
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct booked_time booked = booked_read_time(app);
    instant at = own_time_find(catalogue, booked).comes_at;
    const struct intent_answer *answer = &submission->answer;
    bool has_place = answer->verdict.code == VERDICT_ACCEPTED;
    card->greeting = has_place ? T(canvas, MSG_BOOKED_CARD_SEE_YOU) : nullptr;
    card->title = result_name_ticket(canvas);
    card->code_use = has_place ? T(canvas, MSG_BOOKED_CARD_CODE_USE) : nullptr;
    card->needs_label = booked.turn_at != 0;
    card->when_label = T(canvas, booked.turn_at != 0 ? MSG_BOOKED_TURN : MSG_RESULT_STARTS);
    card->when =
        own_time_say_moment(at, booked.starts_at, app->setup.now, canvas->lang, canvas->arena);
    if (answer->dates_n > 0) {
        const struct date_answer *first = booked_find_first(answer->dates, (size_t)answer->dates_n);
        card->needs_label = true;
        card->when_label = T(canvas, MSG_BOOKED_CARD_FIRST);
        card->when = text_moment(canvas->arena, canvas->lang, first->starts_at, app->setup.now);
    } else if (submission->intent.book.extras.slots > 1) {
        card->when_label = T(canvas, MSG_FIELD_WHEN);
        card->when = arena_printf(canvas->arena, "%s %s",
                                  text_day_near(canvas->arena, canvas->lang, at, app->setup.now),
                                  text_span(canvas->arena, at, submission->ends_at));
    }
    const struct series *event =
        timetable_series_of(catalogue, nullptr, submission->intent.book.session);
    if (event != nullptr && !series_is_discreet(catalogue, event)) {
        card->cover = cover_find(catalogue, event);
    }
    read_facts(canvas, event, card);
}

static void read_request(const struct canvas *canvas, struct result_card *card)
{
    const struct app *app = canvas->app;
    const struct submission *submission = &app->visit.submission;
    card->title = result_name_subject(canvas);
    card->scan_title = card->scan;
    card->scan = nullptr;
    card->needs_label = true;
    card->when_label = result_label_due(canvas);
    card->when = TF(canvas, MSG_DAY_BEFORE,
                    text_moment(canvas->arena, canvas->lang, submission->answer.verdict.due_at,
                                app->setup.now));
}

static struct result_card read_card(const struct canvas *canvas, const char *scan)
{
    const struct submission *submission = &canvas->app->visit.submission;
    char *number = arena_alloc(canvas->arena, NUMBER_SHOWN_SIZE);
    number_show(submission->answer.ticket, number);
    struct result_card card = {.canvas = canvas,
                               .code = short_code_show(canvas->arena, submission->answer.code),
                               .number = TF(canvas, MSG_TICKET_NUMBER, number),
                               .scan_title = T(canvas, MSG_BOOKED_CARD_SCAN),
                               .scan = scan,
                               .when_px = 88,
                               .modest_px = CODE_MODEST_PX};
    if (submission->intent.kind == OP_BOOK) {
        read_booking(canvas, &card);
    } else {
        read_request(canvas, &card);
    }
    return card;
}

/* Shortens the card for a screen with little height: the facts share one line, and the explanations
 * of the short code and the QR code are left out. */
static void shorten(struct result_card *card)
{
    const struct canvas *canvas = card->canvas;
    const char *values[sizeof card->facts / sizeof card->facts[0]] = {};
    size_t n = 0;
    for (size_t i = 0; i < card->facts_n; i++) {
        if (card->facts[i].value != card->party_of_one) {
            card->facts[n] = card->facts[i];
            values[n++] = card->facts[i].value;
        }
    }
    card->facts_n = n;
    card->facts[0].value = text_join(canvas->arena, canvas->lang, values, card->facts_n);
    card->facts[0].label = card->facts_n > 1 ? nullptr : card->facts[0].label;
    card->facts_n = card->facts_n > 0 ? 1 : 0;
    card->when_label = card->needs_label ? card->when_label : nullptr;
    card->code_use = card->scan_title = card->scan = nullptr;
    card->when_px = 68;
}

typedef int part_put(const struct ui *ui, struct box box, const struct result_card *card);

/* Draws one part of the card with `put`, centred vertically in the box. Returns the height that the
 * part needs. */
static int put_centred(const struct ui *ui, struct box box, part_put *put,
                       const struct result_card *card)
{
    const struct ui dry = widget_dry(ui);
    int pad = style_px(ui->style, PAD_PX);
    struct box inner = {box.x + pad, box.y, box.w - 2 * pad, 0};
    int height = put(&dry, inner, card);
    if (ui->list != nullptr) {
        inner.y += (box.h - height) / 2;
        put(ui, inner, card);
    }
    return height + pad * 3 / 2;
}

static int put_texts(const struct ui *ui, struct box box, colour back, enum align align,
                     struct text_block *texts, size_t n)
{
    int top = box.y;
    for (size_t i = 0; i < n; i++) {
        texts[i].back = back;
        texts[i].align = align;
        texts[i].line_height = texts[i].face == FACE_BOLD ? LINES_TITLE : LINES_TEXT;
        box.y += widget_text(ui, box, &texts[i]);
    }
    return box.y - top;
}

static void shrink_to_line(const struct ui *ui, int width_px, int least_px, struct text_block *text)
{
    while (text->px > least_px && widget_text_width(ui, text) > width_px) {
        text->px -= 4;
    }
}

static int put_event(const struct ui *ui, struct box box, const struct result_card *card)
{
    const struct style *style = ui->style;
    struct text_block texts[] = {
        {.utf8 = card->title, .type = TYPE_TILE, .face = FACE_BOLD},
        {.utf8 = card->when_label,
         .type = card->needs_label ? TYPE_BODY : TYPE_SMALL,
         .ink = style->ink2},
        {.utf8 = card->when,
         .type = TYPE_CODE,
         .px = card->when_px,
         .face = FACE_BOLD,
         .ink = style->accent.deep},
    };
    shrink_to_line(ui, box.w, 52, &texts[2]);
    int height = put_texts(ui, box, style->surface, ALIGN_LEFT, texts, 3) + style_px(style, 6);
    box.y += height;
    return height + glance_facts_put_lines(ui, box, GLANCE_SPOKEN, style->surface, card->facts,
                                           card->facts_n);
}

static int put_code(const struct ui *ui, struct box box, const struct result_card *card)
{
    const struct canvas *canvas = card->canvas;
    struct text_block texts[] = {
        {.utf8 = T(canvas, MSG_RESULT_SHORT), .type = TYPE_BODY, .face = FACE_BOLD},
        {.utf8 = card->code,
         .type = TYPE_CODE,
         .px = slip_is_missing(canvas->app) ? CODE_PX : card->modest_px,
         .face = FACE_BOLD},
        {.utf8 = card->code_use, .type = TYPE_BODY},
    };
    shrink_to_line(ui, box.w, CODE_LEAST_PX, &texts[1]);
    /* The short code and its label are spoken as one line, as they are printed on the slip. */
    texts[0].is_part = texts[1].is_part = true;
    int height = put_texts(ui, box, ui->style->accent.tint, ALIGN_CENTRE, texts, 2);
    const char *digits = canvas->app->visit.submission.answer.code;
    draw_node(ui->list, (struct box){box.x, box.y, box.w, height},
              &(struct draw_node){.name = short_code_say(canvas->arena, canvas->lang, digits)});
    box.y += height;
    return height + put_texts(ui, box, ui->style->accent.tint, ALIGN_CENTRE, texts + 2, 1);
}

static int put_scan(const struct ui *ui, struct box box, const struct result_card *card)
{
    bool is_wide = ui->style->orientation == LANDSCAPE;
    struct text_block texts[] = {
        {.utf8 = card->scan_title, .type = is_wide ? TYPE_BODY : TYPE_BUTTON, .face = FACE_BOLD},
        {.utf8 = card->scan, .type = is_wide ? TYPE_SMALL : TYPE_BODY},
        {.utf8 = card->number, .type = TYPE_SMALL, .ink = ui->style->ink2},
    };
    return put_texts(ui, box, ui->style->surface, is_wide ? ALIGN_CENTRE : ALIGN_LEFT, texts, 3);
}

static void put_qr(const struct ui *ui, struct box box, const struct result_card *card)
{
    const char *payload = card->canvas->app->visit.submission.answer.qr;
    draw_rect(ui->list, box, 0, 0xFFFFFFFF);
    draw_qr(ui->list, box, payload);
    draw_node(ui->list, box,
              &(struct draw_node){
                  .role = ROLE_QR, .name = T(card->canvas, MSG_RESULT_NUMBER), .value = payload});
}

static int find_qr_least(const struct style *style)
{
    return max_int(style_mm(style, QR_LEAST_TENTHS_MM), style_px(style, QR_PX) * 3 / 4);
}

/* Draws the card for an upright screen, and returns the least height that it needs. It draws
 * nothing if the box is shorter than that. */
static int put_upright(const struct ui *ui, struct box box, const struct result_card *card)
{
    const struct style *style = ui->style;
    const struct ui dry = widget_dry(ui);
    int pad = style_px(style, PAD_PX) / 2,
        qr_most = max_int(style_px(style, QR_PX), find_qr_least(style));
    int cover_px = card->cover.drawing != nullptr && style->type_scale == SCALE_NORMAL
                       ? style_px(style, COVER_PX)
                       : 0;
    int top = put_centred(&dry, (struct box){.w = box.w - cover_px - pad}, put_event, card);
    int band = put_centred(&dry, box, put_code, card);
    int foot = max_int(put_centred(&dry, (struct box){.w = box.w - qr_most - pad}, put_scan, card),
                       find_qr_least(style) + 2 * pad);
    top = max_int(top, cover_px * 3 / 4);
    int least = top + band + foot, spare = box.h - least;
    if (ui->list == nullptr) {
        return least;
    }
    draw_rect(ui->list, box, style->radius_card_px, style->surface);
    /* Spare height first goes to the card's top section, which shows the event, until its cover is
     * square. */
    int growth = cover_px > 0 ? max_int(cover_px - top, 0) : spare / 3;
    growth = growth < spare ? growth : spare;
    struct box event = box_cut_top(&box, top + growth);
    cover_fit_put(ui, box_cut_left(&event, cover_px), &card->cover, CORNER_TOP_LEFT);
    box_cut_left(&event, pad);
    put_centred(ui, event, put_event, card);
    struct box code = box_cut_top(&box, band + (spare - growth) / 3);
    draw_rect(ui->list, code, 0, style->accent.tint);
    put_centred(ui, code, put_code, card);
    int qr_px = box.h - 2 * pad < qr_most ? box.h - 2 * pad : qr_most;
    struct box left = box_cut_left(&box, qr_most + pad);
    put_qr(ui,
           (struct box){left.x + pad + (qr_most - qr_px) / 2, left.y + (left.h - qr_px) / 2, qr_px,
                        qr_px},
           card);
    put_centred(ui, box, put_scan, card);
    return least;
}

/* Draws the card for a wide window, in three columns: the cover, the event above the short code,
 * and the QR code. Returns the least height that it needs. */
static int put_wide(const struct ui *ui, struct box box, const struct result_card *card)
{
    const struct style *style = ui->style;
    const struct ui dry = widget_dry(ui);
    const struct box whole = box;
    int pad = style_px(style, PAD_PX) / 2;
    bool has_cover = card->cover.drawing != nullptr && style->type_scale == SCALE_NORMAL;
    struct box cover = box_cut_left(&box, has_cover ? whole.w * WIDE_COVER_PERCENT / 100 : 0);
    struct box right = box_cut_right(
        &box, max_int(whole.w * (has_cover ? 25 : 32) / 100, find_qr_least(style) + 2 * pad));
    int top = put_centred(&dry, box, put_event, card),
        band = put_centred(&dry, box, put_code, card);
    int scan = put_centred(&dry, right, put_scan, card) - pad;
    int least = max_int(top + band, pad + find_qr_least(style) + scan);
    if (ui->list == nullptr) {
        return least;
    }
    draw_rect(ui->list, whole, style->radius_card_px, style->surface);
    cover_fit_put(ui, cover, &card->cover, CORNERS_LEFT);
    put_centred(ui, box_cut_top(&box, top + (whole.h - top - band) / 2), put_event, card);
    draw_rect(ui->list, box, 0, style->accent.tint);
    put_centred(ui, box, put_code, card);
    int qr_px = right.h - pad - scan < right.w - 2 * pad ? right.h - pad - scan : right.w - 2 * pad;
    box_cut_top(&right, pad);
    put_qr(ui, (struct box){right.x + (right.w - qr_px) / 2, right.y, qr_px, qr_px}, card);
    box_cut_top(&right, qr_px);
    put_centred(ui, right, put_scan, card);
    return least;
}

static struct box put_field(const struct canvas *canvas, struct box rest,
                            const struct result_outcome *outcome, const char *greeting)
{
    const struct style *style = &canvas->app->style;
    bool is_wide = style->orientation == LANDSCAPE;
    chrome_field(canvas, &rest,
                 &(struct page_field){.kind = is_wide ? PAGE_FIELD_LIST : PAGE_FIELD_GREETING,
                                      .title = T(canvas, outcome->title),
                                      .line = outcome->line != MSG_COUNT ? T(canvas, outcome->line)
                                                                         : greeting,
                                      .seal = outcome->icon,
                                      .overlap_px = style_px(style, is_wide ? 130 : 190)});
    return rest;
}

bool result_card_show(const struct canvas *canvas, struct box rest,
                      const struct result_outcome *outcome, const char *scan, column_body *body)
{
    const struct style *style = &canvas->app->style;
    struct result_card card = read_card(canvas, scan);
    part_put *put = style->orientation == LANDSCAPE ? put_wide : put_upright;
    struct canvas quiet = *canvas;
    quiet.ui = widget_dry(&canvas->ui);
    struct box box =
        box_inset(put_field(&quiet, rest, outcome, card.greeting), style->margin_px, 0);
    const struct layout below = {.box = box, .plan = COLUMN_FLOW, .columns = 1};
    const struct column run =
        column_run(canvas, &below, &(struct column){.is_measuring = true}, body);
    /* The card takes the height that the body leaves. A wide card is no higher than its cover is
     * wide. */
    box.h -= run.y - run.box.y + 2 * style->gap_px;
    if (put(&quiet.ui, box, &card) > box.h) {
        card.modest_px = CODE_LEAST_PX;
    }
    if (put(&quiet.ui, box, &card) > box.h) {
        shorten(&card);
    }
    int least = put(&quiet.ui, box, &card),
        square = max_int(box.w * WIDE_COVER_PERCENT / 100, least);
    if (run.chunk > 0 || box.h < least) {
        return false;
    }
    box.h = style->orientation == LANDSCAPE && box.h > square ? square : box.h;
    rest = put_field(canvas, rest, outcome, card.greeting);
    put(&canvas->ui, box, &card);
    box_cut_top(&rest, box.h);
    chrome_column(canvas, rest, "list.result", T(canvas, outcome->title), body);
    return true;
}

int result_card_put_strip(const struct ui *ui, struct box box, const struct result_strip *strip)
{
    const struct style *style = ui->style;
    const struct ui dry = widget_dry(ui);
    const struct tint_colours straw = style->tints[TINT_STRAW];
    bool is_wide = style->orientation == LANDSCAPE;
    int pad = style_px(style, PAD_PX), icon_px = style_px(style, is_wide ? 64 : 88);
    struct text_block texts[] = {
        {.utf8 = strip->title, .type = TYPE_BUTTON, .face = FACE_BOLD, .is_part = true},
        {.utf8 = strip->line, .type = TYPE_SMALL, .is_part = true}};
    struct box words = {box.x + pad, box.y, box.w - 2 * pad, 0};
    struct box icon = box_cut_left(&words, icon_px + pad), button = {};
    if (strip->button != nullptr) {
        button = box_cut_right(&words, widget_button_width(ui, strip->button));
        box_cut_right(&words, pad / 2);
    }
    int height = put_texts(&dry, words, straw.fill, ALIGN_LEFT, texts, 2);
    int two_lines = style->type[TYPE_BUTTON].title_line_px + style->type[TYPE_SMALL].line_px;
    box.h = max_int(max_int(height, two_lines),
                    strip->button != nullptr ? style->inline_button_px : 0) +
            (is_wide ? pad / 2 : 2 * pad);
    draw_rect(ui->list, box, style->radius_card_px, straw.fill);
    draw_icon(ui->list, (struct box){icon.x, box.y + (box.h - icon_px) / 2, icon_px, icon_px},
              "print", straw.deep, straw.mid);
    words.y += (box.h - height) / 2;
    words.h = put_texts(ui, words, straw.fill, ALIGN_LEFT, texts, 2);
    draw_node(ui->list, words,
              &(struct draw_node){.role = strip->is_alert ? ROLE_ALERT : ROLE_TEXT,
                                  .name = strip->title,
                                  .value = strip->line});
    if (strip->button != nullptr && strip->has_button) {
        button.h = style->inline_button_px;
        button.y += (box.h - button.h) / 2;
        widget_button(ui, button, strip->button);
    }
    return box.h;
}
