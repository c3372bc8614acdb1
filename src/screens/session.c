#include "chrome/chrome.h"
#include "forms/flow.h"

#include "base/str.h"
#include "riders/riders.h"

/* One session: what, when, where, how many places are left, and for how many to book. */

enum { SEATS_DRAWN_MAX = 40, SEATS_A_ROW = 10 };

static void load(struct app *app)
{
    struct agenda_source source = app_agenda_source(app);
    const char *id = app_location(app)->ref;
    app->model.has_session = agenda_find(&source, id, &app->model.session);
    if (app->visit.draft.kind != DRAFT_BOOKING || !str_equal(app->visit.draft.ref, id)) {
        draft_begin(&app->visit.draft, DRAFT_BOOKING, id);
    }
    /* Others may have booked meanwhile, or the network is gone. */
    int32_t most = app->model.has_session ? app->model.session.party_most : 0;
    if (most > 0 && app->visit.draft.seats > most) {
        app->visit.draft.seats = most;
    }
}

static const char *eyebrow(const struct canvas *canvas, const struct session_info *info)
{
    instant now = canvas->app->setup.now;
    const char *day = text_day_near(canvas->arena, canvas->lang, info->starts_at, now);
    const char *span = text_span(canvas->arena, info->starts_at, info->ends_at);
    const char *when = arena_printf(canvas->arena, "%s %s", day, span);
    int64_t minutes = (info->starts_at - now) / MINUTE_S;
    if (minutes <= 0 || minutes > 90) {
        return when;
    }
    const char *parts[] = {when, TF(canvas, MSG_SESSION_SOON, TN(canvas, minutes))};
    return text_join(canvas->arena, canvas->lang, parts, 2);
}

/* ---- places ---- */

static void draw_seat(const struct ui *ui, struct box box, bool is_yours)
{
    const struct style *style = ui->style;
    int radius = style->radius_tag_px;
    if (is_yours) {
        draw_frame(ui->list, box, radius, style->accent.fill, 0, 0, EDGE_SOLID);
        draw_icon(ui->list, box_inset(box, box.w / 5, box.h / 5), "user", style->accent.on_fill, 0);
    } else {
        draw_frame(ui->list, box, radius, style->surface, style->accent.deep, style->edge_px,
                   EDGE_SOLID);
    }
}

/* Those that can be had. The others are taken, or lent to terminals: nobody here can tell. */
static int put_seats(const struct ui *ui, struct box box, int32_t left, int32_t party)
{
    const struct style *style = ui->style;
    int gap = style_px(style, 12);
    int rows = ((int)left + SEATS_A_ROW - 1) / SEATS_A_ROW;
    int size = (box.w - (SEATS_A_ROW - 1) * gap) / SEATS_A_ROW;
    if (size > style_px(style, 76)) {
        size = style_px(style, 76);
    }
    int step = (box.w - size) / (SEATS_A_ROW - 1);
    for (int i = 0; ui->list && i < left; i++) {
        struct box seat = {box.x + i % SEATS_A_ROW * step, box.y + i / SEATS_A_ROW * (size + gap),
                           size, size};
        draw_seat(ui, seat, i < party);
    }
    return rows * size + (rows - 1) * gap;
}

struct legend_item {
    enum msg label;
    colour fill, border;
};

static int put_legend(const struct canvas *canvas, const struct ui *ui, struct box box)
{
    const struct style *style = ui->style;
    const struct legend_item items[] = {
        {MSG_SESSION_YOURS, style->accent.fill, 0},
        {MSG_SESSION_OPEN, style->surface, style->accent.deep},
    };
    int height = style->type[TYPE_TAG].line_px;
    int mark = style_px(style, 22), x = box.x;
    for (size_t i = 0; i < sizeof items / sizeof items[0]; i++) {
        struct text_block text = {.utf8 = T(canvas, items[i].label),
                                  .type = TYPE_TAG,
                                  .role = ROLE_TEXT,
                                  .back = style->surface};
        struct box at = {x, box.y + (height - mark) / 2, mark, mark};
        if (ui->list) {
            draw_frame(ui->list, at, style_px(style, 5), items[i].fill, items[i].border,
                       items[i].border ? style->hair_px * 2 : 0, EDGE_SOLID);
        }
        x += mark + style_px(style, 12);
        int width = widget_text_width(ui, &text) + 1;
        widget_text(ui, (struct box){x, box.y, width, 0}, &text);
        x += width + style_px(style, 32);
    }
    return height;
}

/* Beside the number of places. Nothing of how many there are in all: who subtracts would take those
 * for booked that are lent to terminals. */
static const char *places_aside(const struct canvas *canvas, const struct session_info *info)
{
    return info->mark == SESSION_WAITING
               ? TF(canvas, MSG_SESSION_SEATS_WAITING, TN(canvas, info->facts.waiting_parties))
               : "";
}

static int put_places(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    const struct session_info *info = &canvas->app->model.session;
    const struct style *style = ui->style;
    int pad = style_px(style, 28);
    size_t card = widget_card_begin(ui, box, CARD_FLAT);
    struct box in = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    const char *quiet = places_aside(canvas, info);
    enum msg words = info->facts.is_drawn_on_hub ? MSG_SESSION_SEATS : MSG_SESSION_SEATS_HERE;
    struct text_block title = {.utf8 = TF(canvas, words, TN(canvas, info->left)),
                               .type = TYPE_LEAD,
                               .face = FACE_BOLD,
                               .role = ROLE_TEXT,
                               .back = style->surface};
    struct text_block side = {.utf8 = quiet,
                              .type = TYPE_SMALL,
                              .align = ALIGN_RIGHT,
                              .role = ROLE_TEXT,
                              .ink = style->ink2,
                              .back = style->surface};
    int side_w = widget_text_width(ui, &side) + 1;
    widget_text(ui, (struct box){in.x + in.w - side_w, in.y + style_px(style, 6), side_w, 0},
                &side);
    in.y += widget_text(ui, (struct box){in.x, in.y, in.w - side_w, 0}, &title);
    /* In large type the numbers say it; a low window has no room for figures. */
    bool is_low = style->orientation == LANDSCAPE && style->type_scale == SCALE_LARGE;
    if (info->left > 0 && info->left <= SEATS_DRAWN_MAX && !is_low) {
        in.y += style_px(style, 20);
        in.y += put_seats(ui, in, info->left, canvas->app->visit.draft.seats);
        in.y += style_px(style, 20);
        in.y += put_legend(canvas, ui, in);
    }
    in.y += pad;
    widget_card_end(ui, card, in.y);
    return in.y - box.y;
}

static void column_places(const struct canvas *canvas, struct column *column)
{
    const struct session_info *info = &canvas->app->model.session;
    column_space(column);
    column_put(column, put_places, canvas);
    if (!info->facts.is_drawn_on_hub) {
        column_banner(column, &(struct banner){TONE_YELLOW, "wifioff",
                                               T(canvas, MSG_SESSION_SEATS_HERE_HINT), NULL});
    }
}

static void column_party(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    int32_t limit = app->model.session.party_most, seats = app->visit.draft.seats;
    const char *hints[] = {T(canvas, MSG_SESSION_PARTY_HINT),
                           TF(canvas, MSG_SESSION_PARTY_MAX, TN(canvas, limit))};
    struct stepper stepper = {
        .less = {.id = "party.less",
                 .action = {.kind = ACT_FEWER},
                 .state = seats > 1 ? TAP_NORMAL : TAP_DISABLED},
        .more = {.id = "party.more",
                 .action = {.kind = ACT_ADD},
                 .state = seats < limit ? TAP_NORMAL : TAP_DISABLED},
        .less_name = T(canvas, MSG_SESSION_PARTY_FEWER),
        .more_name = T(canvas, MSG_SESSION_PARTY_MORE),
        .label = T(canvas, column_is_narrow(column) ? MSG_SESSION_PARTY_SHORT : MSG_SESSION_PARTY),
        .line =
            column_is_narrow(column) ? hints[1] : text_join(canvas->arena, canvas->lang, hints, 2),
        .number = TN(canvas, seats),
        .id = "field.party",
    };
    column_space(column);
    column_put(column, input_stepper, &stepper);
}

/* The question stands on the first page in large type, too; the picture of the places may follow.
 */
static void column_seats(const struct canvas *canvas, struct column *column)
{
    const struct session_info *info = &canvas->app->model.session;
    bool is_noted = info->mark == SESSION_NOTED;
    /* First, so that it stays where it is when the network goes while somebody counts. */
    if (!session_is_whole(info)) {
        column_party(canvas, column);
    }
    if (is_noted) {
        column_banner(column, &(struct banner){TONE_YELLOW, "wifioff", T(canvas, MSG_SESSION_NOTED),
                                               T(canvas, MSG_SESSION_NOTED_HINT)});
    } else if (!session_is_whole(info)) {
        column_places(canvas, column);
    } else if (info->mark == SESSION_WAITING) {
        column_banner(column,
                      &(struct banner){TONE_YELLOW, "info", session_words(canvas, info), NULL});
    }
    concerns_put_row(canvas, column, info->series->answers);
}

/* No terminal checks anybody in, and until somebody has nobody is taken to be absent: a place comes
 * free by cancelling. */
static void column_cancel(const struct canvas *canvas, struct column *column)
{
    column_banner_if_room(column,
                          &(struct banner){TONE_BLUE, "info", T(canvas, MSG_REVIEW_STEP_CANCEL),
                                           T(canvas, MSG_SESSION_CANCEL_HINT)});
}

static void column_moved(const struct canvas *canvas, struct column *column)
{
    const struct session_info *info = &canvas->app->model.session;
    if (info->was_at != 0 && info->mark != SESSION_WITHDRAWN) {
        struct text why = catalogue_session_why(canvas->app->setup.catalogue, info->id);
        column_banner(column,
                      &(struct banner){TONE_YELLOW, "alert",
                                       TF(canvas, MSG_TICKET_MOVED,
                                          text_moment(canvas->arena, canvas->lang, info->was_at,
                                                      canvas->app->setup.now)),
                                       canvas_text(canvas, why)});
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct session_info *info = &canvas->app->model.session;
    struct fact facts[FACTS_MAX];
    struct facts known = info->series->facts;
    if (info->was_at != 0) {
        known.when = (struct text){"", ""}; /* its series' usual time, which is not this one's */
    }
    size_t n = facts_of(canvas, &known, facts);
    column_moved(canvas, column);
    column_facts(column, FACTS_BESIDE, facts, n);
    if (session_is_bookable(info)) {
        column_seats(canvas, column);
        column_cancel(canvas, column);
    } else {
        const struct notice *notice =
            catalogue_find_session_notice(canvas->app->setup.catalogue, info->id);
        if (notice) {
            struct banner banner = notice_banner(canvas, notice);
            column_banner(column, &banner);
            return;
        }
        enum tone tone = info->mark == SESSION_FREE_ENTRY ? TONE_GOOD : TONE_YELLOW;
        column_banner(column, &(struct banner){tone, "info", session_words(canvas, info), NULL});
    }
}

static const char *book_label(const struct canvas *canvas, const struct session_info *info)
{
    bool can_wait = info->mark == SESSION_WAITING, can_note = info->mark == SESSION_NOTED;
    if (session_is_whole(info)) {
        return T(canvas, can_wait   ? MSG_SESSION_WAIT
                         : can_note ? MSG_SESSION_NOTE
                                    : MSG_SESSION_BOOK);
    }
    enum msg label = can_wait   ? MSG_SESSION_WAIT_SEATS
                     : can_note ? MSG_SESSION_NOTE_SEATS
                                : MSG_SESSION_BOOK_SEATS;
    return TF(canvas, label, TN(canvas, canvas->app->visit.draft.seats));
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct session_info *info = &app->model.session;
    struct box rest = chrome_begin(canvas);
    if (!app->model.has_session) {
        chrome_bottom(canvas, &rest, NULL, 0);
        widget_banner(
            &canvas->ui, box_inset(rest, app->style.margin_px, app->style.margin_px),
            &(struct banner){TONE_YELLOW, "info", T(canvas, MSG_REASON_UNKNOWN_SESSION), NULL});
        return;
    }
    struct button book = {
        .tap = {.id = "session.book", .action = {.kind = ACT_NEXT}},
        .label = book_label(canvas, info),
        /* Who is afraid to do wrong knows that this sends nothing. */
        .line = T(canvas, MSG_SESSION_LATER),
        .icon = "check",
        .kind = BUTTON_FILLED,
    };
    chrome_bottom(canvas, &rest, &book, session_is_bookable(info) ? 1 : 0);
    chrome_hero(canvas, &rest,
                &(struct page_hero){.eyebrow = eyebrow(canvas, info),
                                    .title = canvas_text(canvas, info->series->shown)});
    chrome_column(canvas, rest, "list.session", canvas_text(canvas, info->series->shown), body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    (void)effects;
    switch ((enum action_kind)action->kind) {
    case ACT_FEWER:
        if (app->visit.draft.seats > 1) {
            app->visit.draft.seats--;
        }
        return true;
    case ACT_ADD:
        if (app->model.has_session && app->visit.draft.seats < app->model.session.party_most) {
            app->visit.draft.seats++;
        }
        return true;
    case ACT_NEXT:
        flow_next(app, FLOW_FORM);
        return true;
    default:
        return false;
    }
}

const struct screen screen_session = {.name = "session", .load = load, .view = view, .act = act};
