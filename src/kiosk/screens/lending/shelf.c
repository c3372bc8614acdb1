/* For staff: what is out, late or runs out, and what went wrong (features/lending/shelf.h). */
#include <stdio.h>

#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/staff.h"
#include "features/lending/overdue.h"
#include "features/lending/shelf_text.h"
#include "kiosk/screens/lending/lending.h"
#include "kiosk/screens/staff/work.h"

static struct row row_of(const struct canvas *canvas, const struct shelf_row *of)
{
    struct shelf_words words =
        text_shelf_row(canvas->arena, canvas->lang, of, canvas->app->setup.now);
    struct row row = {.title = words.title,
                      .line = words.line,
                      .tag = {.label = words.tag,
                              .tone = of->kind > SHELF_LATE     ? TONE_GREY
                                      : of->kind == SHELF_SHORT ? TONE_YELLOW
                                                                : TONE_RED}};
    if (shelf_kind_is_loan(of->kind) && of->thing[0] != '\0') {
        struct button *button = arena_alloc(canvas->arena, sizeof *button);
        bool forgives = of->ticket[0] != '\0';
        *button =
            (struct button){.tap = {.id = arena_printf(canvas->arena, "%s.%s",
                                                       forgives ? "forgive" : "lost", of->thing),
                                    .action = {ACT_MOVE, forgives ? OP_FORGIVE : OP_RETURN,
                                               forgives ? of->ticket : of->thing}},
                            .label = T(canvas, forgives ? MSG_STOCK_FORGIVE : MSG_SHELF_WRITE_OFF),
                            .size = BUTTON_INLINE};
        row.button = button;
        row.line2 = words.tag; /* the button has its place */
        row.tag = (struct tag){0};
    }
    if (of->overdue[0] != '\0') {
        row.tap = (struct tap){.id = arena_printf(canvas->arena, "overdue.%s", of->thing),
                               .action = {ACT_LEDGER, 0, of->overdue}};
        row.line2 = arena_printf(canvas->arena, "%s · %s", words.tag, T(canvas, MSG_LOANS_OPEN));
    }
    return row;
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct clerk *clerk = &canvas->app->visit.staff.clerk;
    size_t n = clerk->has_shelf ? (size_t)clerk->shelf.rows_n : 0;
    struct row *rows = arena_array(canvas->arena, n, sizeof *rows);
    column_title(column, T(canvas, MSG_SHELF_TITLE), NULL);
    work_put_news(canvas, column);
    column_content(column);
    for (size_t i = 0; i < n; i++) {
        rows[i] = row_of(canvas, &clerk->shelf.rows[i]);
    }
    if (n > 0) {
        more_put_previous(canvas, column, clerk->page);
        column_rows(column, rows, n);
        more_put_next(canvas, column, clerk->page);
    } else if (clerk->news == CLERK_NO_NEWS) {
        column_banner(column,
                      &(struct banner){
                          TONE_BLUE, "info",
                          T(canvas, clerk->has_shelf ? MSG_SHELF_NONE : MSG_STAFF_ASKING), NULL});
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    (void)app;
    struct box rest = chrome_begin(canvas);
    struct button count = {.tap = {.id = "staff.stock", .action = {ACT_GO, SCREEN_STOCK, ""}},
                           .label = T(canvas, MSG_STOCK_TITLE),
                           .icon = "list"};
    chrome_bottom(canvas, &rest, &count, 1);
    chrome_column(canvas, rest, "list.shelf", T(canvas, MSG_SHELF_TITLE), body);
}

/* What is lost cannot be scanned; a scan takes this back when it turns up. */
static void write_off(struct app *app, const char *thing, struct effects *effects)
{
    const struct shelf *shelf = &app->visit.staff.clerk.shelf;
    struct intent intent = {.kind = OP_RETURN, .thing = {.how = "lost"}};
    for (int i = 0; i < shelf->rows_n; i++) {
        if (str_equal(shelf->rows[i].thing, thing)) {
            str_copy(intent.thing.group, sizeof intent.thing.group, shelf->rows[i].group);
        }
    }
    str_copy(intent.thing.code, sizeof intent.thing.code, thing);
    staff_submit(app, &intent, effects);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_SHOW) {
        app->visit.staff.clerk.page.index = action->arg;
        app_location_mutable(app)->page = 0;
        staff_follow(app, effects);
        return true;
    }
    if (action->kind == ACT_LEDGER) {
        char path[sizeof OVERDUE_PATH + TICKET_SIZE];
        (void)snprintf(path, sizeof path, OVERDUE_PATH "%s", action->ref);
        staff_turn_to(app, path, effects);
        return true;
    }
    if (action->kind != ACT_MOVE) {
        return false;
    }
    if (action->arg == OP_FORGIVE) {
        staff_do(app, OP_FORGIVE, action->ref, "", effects);
    } else {
        write_off(app, action->ref, effects);
    }
    return true;
}

const struct screen screen_shelf = {.name = "shelf", .view = view, .act = act};
