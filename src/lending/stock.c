/* For staff: how many of each are here, what is out, and what is late. One group on a page of its
 * own is counted, or some of it sent to another station. */
#include <string.h>

#include "base/str.h"
#include "chrome/writing.h"
#include "lending/lending.h"
#include "work/work.h"

enum { DIGITS = 4, SOON_S = 7 * DAY_S, LOANS_MOST = 60, LOW_PERCENT = 20 };

static const struct lendable *chosen(const struct app *app)
{
    return catalogue_find_lendable(app->setup.catalogue, app_location(app)->ref);
}

static void load(struct app *app)
{
    struct lending *lending = &app->model.lending;
    const struct lendable *lendable = chosen(app);
    lending_load(app);
    if (!app->setup.store) {
        return;
    }
    lending->loans = arena_array(&app->model.arena, LOANS_MOST, sizeof *lending->loans);
    lending->loans_n = loan_open(app->setup.store, app->setup.station, lending->loans, LOANS_MOST);
    if (lendable) {
        lending->elsewhere_n =
            stock_elsewhere(app->setup.store, app->setup.station, lendable->article.group,
                            INT32_MIN, lending->elsewhere, LENDING_ELSEWHERE);
    }
}

/* ---- all of them ---- */

static const char *stock_line(const struct canvas *canvas, const struct lendable *lendable)
{
    const struct stock_row *stock = thing_stock(canvas->app, lendable);
    const char *line =
        TF(canvas, MSG_STOCK_LINE, TN(canvas, lendable->article.count), TN(canvas, stock->out));
    const char *parts[] = {line, TF(canvas, MSG_STOCK_BROKEN, TN(canvas, stock->broken))};
    return stock->broken > 0 ? text_join(canvas->arena, canvas->lang, parts, 2) : line;
}

static struct tag stock_tag(const struct canvas *canvas, const struct lendable *lendable,
                            int32_t left)
{
    if (left < 0) {
        return (struct tag){.label = T(canvas, MSG_STOCK_COUNT), .icon = "alert", .tone = TONE_RED};
    }
    bool is_low = left * 100 <= lendable->article.count * LOW_PERCENT;
    return (struct tag){.label = thing_amount(canvas, lendable, left),
                        .tone = is_low ? TONE_YELLOW : TONE_GREY};
}

static void put_stock(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    struct row *rows = arena_array(canvas->arena, catalogue->lendables_len, sizeof *rows);
    size_t n = 0;
    for (size_t i = 0; i < catalogue->lendables_len; i++) {
        const struct lendable *lendable = &catalogue->lendables[i];
        if (catalogue_is_for(lendable->article.station, app->setup.station)) {
            rows[n++] = (struct row){
                .tap = {.id = arena_printf(canvas->arena, "stock.%s", lendable->article.id),
                        .action = {ACT_GO, SCREEN_STOCK, lendable->article.id}},
                .icon = lendable->article.icon,
                .title = canvas_text(canvas, lendable->article.name),
                .line = stock_line(canvas, lendable),
                .tag = stock_tag(canvas, lendable, thing_stock(app, lendable)->left),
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

static const char *loan_name(const struct canvas *canvas, const struct loan_row *loan)
{
    const struct lendable *lendable =
        catalogue_find_lendable(canvas->app->setup.catalogue, loan->item);
    const char *name = lendable ? canvas_text(canvas, lendable->article.name) : loan->group;
    return loan->thing[0] != '\0' ? arena_printf(canvas->arena, "%s %s", name, loan->thing) : name;
}

/* What is late, and what is due within the week. */
static void put_loans(const struct canvas *canvas, struct column *column)
{
    const struct lending *lending = &canvas->app->model.lending;
    instant now = canvas->app->setup.now;
    struct row *rows = arena_array(canvas->arena, LOANS_MOST, sizeof *rows);
    size_t n = 0;
    for (size_t i = 0; i < lending->loans_n; i++) {
        const struct loan_row *loan = &lending->loans[i];
        if (loan->due_at > now + SOON_S) {
            continue;
        }
        bool is_late = loan->due_at < now;
        const struct lendable *lendable =
            catalogue_find_lendable(canvas->app->setup.catalogue, loan->item);
        struct button *forgive = NULL;
        if (is_late && !loan->is_forgiven && lendable && lendable->term.pause_days > 0) {
            forgive = arena_alloc(canvas->arena, sizeof *forgive);
            *forgive = (struct button){
                .tap = {.id = arena_printf(canvas->arena, "forgive.%s", loan->ticket),
                        .action = {ACT_MOVE, OP_FORGIVE, loan->ticket}},
                .label = T(canvas, MSG_STOCK_FORGIVE),
                .size = BUTTON_INLINE};
        }
        rows[n++] =
            (struct row){.title = loan_name(canvas, loan),
                         .line = thing_due(canvas, loan->due_at),
                         .tag = {.label = T(canvas, is_late ? MSG_STOCK_LATE : MSG_STOCK_OUT),
                                 .icon = is_late ? "alert" : NULL,
                                 .tone = is_late ? TONE_RED : TONE_GREY},
                         .button = forgive};
    }
    column_section(column, T(canvas, MSG_STOCK_LOANS), NULL);
    if (n > 0) {
        column_rows(column, rows, n);
    } else {
        column_banner(column,
                      &(struct banner){TONE_GOOD, "check", T(canvas, MSG_STOCK_NO_LOANS), NULL});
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
    const char *typed = app->visit.staff.looked_for;
    struct chip *chips = arena_array(canvas->arena, LENDING_ELSEWHERE, sizeof *chips);
    for (size_t i = 0; i < lending->elsewhere_n; i++) {
        const struct stock_row *row = &lending->elsewhere[i];
        chips[i] = (struct chip){
            .tap = {.id = arena_printf(canvas->arena, "move.%s", row->station),
                    .action = {ACT_MOVE, OP_MOVE, row->station},
                    .state = is_typed(app) && !str_equal(typed, "0") ? TAP_NORMAL : TAP_DISABLED},
            .label = canvas_text(canvas, (struct text){row->place_zh, row->place_en}),
            .icon = "send"};
    }
    if (lending->elsewhere_n > 0) {
        column_section(column, T(canvas, MSG_STOCK_MOVE), NULL);
        column_chips(column, chips, lending->elsewhere_n);
    }
}

static void put_one(const struct canvas *canvas, struct column *column,
                    const struct lendable *lendable)
{
    const struct app *app = canvas->app;
    column_title(column, canvas_text(canvas, lendable->article.name), stock_line(canvas, lendable));
    work_put_news(canvas, column);
    column_figure(column, &(struct figure){
                              .icon = lendable->article.icon,
                              .label = T(canvas, is_typed(app) ? MSG_STOCK_COUNTED : MSG_STOCK_IS),
                              .value = is_typed(app) ? app->visit.staff.looked_for
                                                     : TN(canvas, thing_stock(app, lendable)->left),
                              .type = TYPE_CODE});
    put_moves(canvas, column);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct lendable *lendable = chosen(canvas->app);
    if (lendable) {
        put_one(canvas, column, lendable);
        return;
    }
    column_title(column, T(canvas, MSG_STOCK_TITLE), T(canvas, MSG_STOCK_SCAN));
    work_put_news(canvas, column);
    column_content(column);
    put_stock(canvas, column);
    put_loans(canvas, column);
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct lendable *lendable = chosen(app);
    canvas->has_keys = lendable != NULL;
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
    chrome_bottom(canvas, &rest, &count, lendable ? 1 : 0);
    if (lendable) {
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
    const struct lendable *lendable = chosen(app);
    int64_t n = 0;
    if (!lendable || !str_to_int(staff->looked_for, 0, 9999, &n)) {
        return;
    }
    struct intent intent = {.kind = kind, .is_signed = true};
    str_copy(intent.thing.group, sizeof intent.thing.group, lendable->article.group);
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
        return true;
    case ACT_KEY:
        key(app, (uint32_t)action->arg, effects);
        return true;
    case ACT_SUBMIT:
        submit(app, OP_COUNT, "", effects);
        return true;
    case ACT_MOVE:
        if (action->arg == OP_FORGIVE) {
            staff_do(app, OP_FORGIVE, action->ref, "", effects);
        } else {
            submit(app, OP_MOVE, action->ref, effects);
        }
        return true;
    default:
        return false;
    }
}

const struct screen screen_stock = {
    .name = "stock", .digits_max = DIGITS, .load = load, .view = view, .act = act, .key = key};
