/* For staff: how many of each are here. One group on a page of its
 * own is counted, or some of it sent to another station. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "features/lending/content.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/lending/lending.h"
#include "kiosk/screens/staff/work.h"

enum { DIGITS = 4, LOW_PERCENT = 20 };

static const struct article *chosen(const struct app *app)
{
    return catalogue_find_article(app->setup.catalogue, app->setup.station, app_location(app)->ref);
}

static void load(struct app *app)
{
    lending_load(app);
    if (chosen(app)) {
        lending_load_elsewhere(app, chosen(app), INT32_MIN);
    }
}

/* ---- all of them ---- */

static const char *stock_line(const struct canvas *canvas, const struct article *article)
{
    const struct supply *supply = catalogue_supply_of(canvas->app->setup.catalogue, article);
    if (supply) {
        return supply_quota(canvas, supply);
    }
    const struct stock_row *stock = thing_stock(canvas->app, article);
    const char *line =
        TF(canvas, MSG_STOCK_LINE, TN(canvas, article->count), TN(canvas, stock->out));
    const char *parts[] = {line, TF(canvas, MSG_STOCK_BROKEN, TN(canvas, stock->broken))};
    return stock->broken > 0 ? text_join(canvas->arena, canvas->lang, parts, 2) : line;
}

static struct tag stock_tag(const struct canvas *canvas, const struct article *article,
                            int32_t left)
{
    if (left < 0) {
        return (struct tag){.label = T(canvas, MSG_STOCK_COUNT), .icon = "alert", .tone = TONE_RED};
    }
    bool is_low = left * 100 <= article->count * LOW_PERCENT;
    return (struct tag){.label = thing_amount(canvas, article, left),
                        .tone = is_low ? TONE_YELLOW : TONE_GREY};
}

static void put_stock(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    size_t all =
        catalogue_len(catalogue, CONTENT_LENDABLE) + catalogue_len(catalogue, CONTENT_SUPPLY);
    struct row *rows = arena_array(canvas->arena, all, sizeof *rows);
    size_t n = 0;
    for (size_t i = 0; i < all; i++) {
        const struct article *article = catalogue_article(catalogue, i);
        if (catalogue_is_for(article->station, app->setup.station)) {
            rows[n++] =
                (struct row){.tap = {.id = arena_printf(canvas->arena, "stock.%s", article->id),
                                     .action = {ACT_GO, SCREEN_STOCK, article->group}},
                             .icon = article->icon,
                             .title = canvas_text(canvas, article->name),
                             .line = stock_line(canvas, article),
                             .tag = stock_tag(canvas, article, thing_stock(app, article)->left),
                             .end = ROW_CHEVRON};
        }
    }
    if (n > 0) {
        column_rows(column, rows, n);
    } else {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_LEND_NOTHING), NULL});
    }
}

/* The sheets of what is signed for. */
static void put_receipts(const struct canvas *canvas, struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SUPPLY); i++) {
        const struct article *article = &catalogue_supplies(catalogue)[i].article;
        struct row row = {.tap = {.id = arena_printf(canvas->arena, "receipts.%s", article->id),
                                  .action = {ACT_GO, SCREEN_RECEIPTS, article->id}},
                          .icon = "pen",
                          .title = TF(canvas, MSG_RECEIPTS_OF, canvas_text(canvas, article->name)),
                          .end = ROW_CHEVRON};
        if (catalogue_supplies(catalogue)[i].is_signed &&
            catalogue_is_for(article->station, canvas->app->setup.station)) {
            column_rows(column, &row, 1);
        }
    }
}

/* ---- one of them ---- */

static bool is_typed(const struct app *app)
{
    return app->visit.staff.looked_for[0] != '\0';
}

static void put_moves(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct lending *lending = &app->model.lending;
    int64_t n = 0;
    int32_t left = thing_stock(app, chosen(app))->left;
    bool is_there = left > 0 && str_to_int(app->visit.staff.looked_for, 1, left, &n);
    struct chip *chips = arena_array(canvas->arena, lending->elsewhere_n + 1, sizeof *chips);
    for (size_t i = 0; i < lending->elsewhere_n; i++) {
        const struct stock_row *row = &lending->elsewhere[i];
        chips[i] =
            (struct chip){.tap = {.id = arena_printf(canvas->arena, "move.%s", row->station),
                                  .action = {ACT_MOVE, OP_MOVE, row->station},
                                  .state = is_there ? TAP_NORMAL : TAP_DISABLED},
                          .label = canvas_text(canvas, (struct text){row->place_zh, row->place_en}),
                          .icon = "send"};
    }
    if (lending->elsewhere_n > 0) {
        column_section(column, T(canvas, MSG_STOCK_MOVE), NULL);
        column_chips(column, chips, lending->elsewhere_n);
    }
}

static void put_one(const struct canvas *canvas, struct column *column,
                    const struct article *article)
{
    const struct app *app = canvas->app;
    column_title(column, canvas_text(canvas, article->name), stock_line(canvas, article));
    work_put_news(canvas, column);
    column_figure(column, &(struct readout){
                              .icon = article->icon,
                              .label = T(canvas, is_typed(app) ? MSG_STOCK_COUNTED : MSG_STOCK_IS),
                              .value = is_typed(app) ? app->visit.staff.looked_for
                                                     : TN(canvas, thing_stock(app, article)->left),
                              .type = TYPE_CODE});
    put_moves(canvas, column);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct article *article = chosen(canvas->app);
    if (article) {
        put_one(canvas, column, article);
        return;
    }
    column_title(column, T(canvas, MSG_STOCK_TITLE), T(canvas, MSG_STOCK_SCAN));
    work_put_news(canvas, column);
    column_content(column);
    put_receipts(canvas, column);
    put_stock(canvas, column);
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct article *article = chosen(app);
    canvas->has_keys = article != NULL;
    struct box rest = chrome_begin(canvas);
    struct button count = {.tap = {.id = "submit",
                                   .action = {.kind = ACT_SUBMIT},
                                   .state = app->visit.staff.is_moving ? TAP_BUSY
                                            : is_typed(app)            ? TAP_NORMAL
                                                                       : TAP_DISABLED,
                                   .is_submit = true},
                           .label = T(canvas, MSG_STOCK_SAY),
                           .icon = "check",
                           .kind = BUTTON_FILLED};
    chrome_bottom(canvas, &rest, &count, article ? 1 : 0);
    if (article) {
        struct box box = box_inset(rest, app->style.margin_px, app->style.gap_px);
        struct keys keys = chrome_keys(canvas);
        int above = box.h / 2;
        struct box pad = chrome_pad(canvas, &box, above, 0);
        input_digit_pad(&canvas->ui, pad, &keys);
        rest = (struct box){box.x - app->style.margin_px, rest.y, box.w + 2 * app->style.margin_px,
                            box.y + box.h - rest.y};
    }
    chrome_column(canvas, rest, "list.stock", T(canvas, MSG_STOCK_TITLE), body);
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    (void)effects;
    if (chosen(app)) {
        app->visit.staff.has_moved = false;
        digits_type(app->visit.staff.looked_for, DIGITS, code);
    }
}

/* What was typed is counted, or sent to `to`. */
static void submit(struct app *app, enum op_kind kind, const char *to, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    const struct article *article = chosen(app);
    int64_t n = 0;
    if (!article || !str_to_int(staff->looked_for, 0, 9999, &n)) {
        return;
    }
    struct intent intent = {.kind = kind, .is_signed = true};
    str_copy(intent.thing.group, sizeof intent.thing.group, article->group);
    str_copy(intent.thing.station, sizeof intent.thing.station, app->setup.station);
    str_copy(intent.thing.to, sizeof intent.thing.to, to);
    str_copy(intent.thing.by, sizeof intent.thing.by, staff->clerk.member.id);
    intent.thing.n = (int32_t)n;
    staff_submit(app, &intent, effects);
    staff->looked_for[0] = '\0';
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_GO:
        app->visit.staff.looked_for[0] = '\0';
        app->visit.staff.has_moved = false;
        app_go(app, (enum screen_id)action->arg, action->ref);
        app->visit.staff.clerk.receipts = (struct receipts){0};
        app_drop_page_slip(app, effects);
        staff_follow(app, effects);
        return true;
    case ACT_KEY:
        key(app, (uint32_t)action->arg, effects);
        return true;
    case ACT_SUBMIT:
        submit(app, OP_COUNT, "", effects);
        return true;
    case ACT_MOVE:
        submit(app, OP_MOVE, action->ref, effects);
        return true;
    default:
        return false;
    }
}

const struct screen screen_stock = {
    .name = "stock", .digits_max = DIGITS, .load = load, .view = view, .act = act, .key = key};
