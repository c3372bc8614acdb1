/* For staff: 签领表, a sheet at a time, to read and to print (features/lending/receipts.h). ref:
 * SUPPLY[/SHEET]. */
#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/staff.h"
#include "features/lending/content.h"
#include "kiosk/screens/lending/lending.h"
#include "kiosk/screens/staff/work.h"

static const char *title_of(const struct canvas *canvas)
{
    const struct supply *supply = catalogue_find_supply(
        canvas->app->setup.catalogue, canvas->app->visit.staff.clerk.receipts.supply);
    return supply ? TF(canvas, MSG_RECEIPTS_OF, canvas_text(canvas, supply->article.name))
                  : T(canvas, MSG_STAFF_ASKING);
}

static const char *sheet_of(const struct canvas *canvas, const struct receipts *receipts)
{
    return receipts->sheets > 0 ? TF(canvas, MSG_RECEIPTS_SHEET, TN(canvas, receipts->sheet),
                                     TN(canvas, receipts->sheets))
                                : NULL;
}

static const char *line_of(const struct canvas *canvas, const struct receipt *line)
{
    return arena_printf(canvas->arena, "%s %s ×%d %s %s",
                        text_date(canvas->arena, canvas->lang, line->at),
                        text_clock(canvas->arena, line->at), (int)line->n,
                        line->is_for_other ? T(canvas, MSG_RECEIPTS_FOR_OTHER) : "",
                        line->n == 0     ? T(canvas, MSG_CORRECTION_UNDONE)
                        : line->is_twice ? T(canvas, MSG_SHELF_TAG_OVER_QUOTA)
                                         : "");
}

static void put_sheets(const struct canvas *canvas, struct column *column,
                       const struct receipts *receipts)
{
    struct chip chips[2];
    for (int i = 0; i < 2; i++) {
        int64_t sheet = receipts->sheet + (i == 0 ? -1 : 1);
        chips[i] = (struct chip){
            .tap = {.id = i == 0 ? "receipts.before" : "receipts.after",
                    .action = {ACT_FILTER, 0,
                               arena_printf(canvas->arena, "%s/%d", receipts->supply, (int)sheet)},
                    .state = sheet >= 1 && sheet <= receipts->sheets ? TAP_NORMAL : TAP_DISABLED},
            .label = T(canvas, i == 0 ? MSG_RECEIPTS_BEFORE : MSG_RECEIPTS_AFTER)};
    }
    column_chips(column, chips, 2);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct receipts *receipts = &canvas->app->visit.staff.clerk.receipts;
    struct row rows[RECEIPTS_A_SHEET];
    column_title(column, title_of(canvas), sheet_of(canvas, receipts));
    work_put_news(canvas, column);
    column_content(column);
    if (receipts->is_partial) {
        column_banner(column,
                      &(struct banner){TONE_YELLOW, "info", T(canvas, MSG_RECEIPTS_OFFLINE), NULL});
    }
    if (receipts->sheets > 1) {
        put_sheets(canvas, column, receipts);
    }
    for (int i = 0; i < receipts->lines_n; i++) {
        rows[i] = (struct row){
            .title = TF(canvas, MSG_SUPPLY_NUMBER_IS, TN(canvas, receipts->lines[i].number)),
            .line = line_of(canvas, &receipts->lines[i])};
    }
    if (receipts->lines_n > 0) {
        column_rows(column, rows, (size_t)receipts->lines_n);
    }
    if (receipts->lines_n < RECEIPTS_A_SHEET) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "pen", T(canvas, MSG_RECEIPTS_BLANK), NULL});
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button print = print_page_button(canvas, "receipts.print", MSG_RECEIPTS_PRINT);
    chrome_bottom(canvas, &rest, &print,
                  app->printer != PRINTER_NONE && app->visit.staff.clerk.receipts.sheets > 0 ? 1
                                                                                             : 0);
    chrome_column(canvas, rest, "list.receipts", title_of(canvas), body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_FILTER) {
        str_copy(app_location_mutable(app)->ref, CONTENT_ID_SIZE, action->ref);
        app_drop_page_slip(app, effects);
        staff_follow(app, effects);
    } else if (action->kind == ACT_REPRINT) {
        app_print_page(app, effects);
    }
    return action->kind == ACT_FILTER || action->kind == ACT_REPRINT;
}

static bool prints(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct receipts *receipts = &app->visit.staff.clerk.receipts;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    *out = (struct slip_data){.station = station ? canvas_text(&canvas, station->name) : NULL,
                              .title = title_of(&canvas),
                              .remark = sheet_of(&canvas, receipts),
                              .offline =
                                  receipts->is_partial ? T(&canvas, MSG_RECEIPTS_OFFLINE) : NULL};
    for (int i = 0; i < RECEIPTS_A_SHEET; i++) {
        bool is_there = i < receipts->lines_n;
        out->asked[i] = (struct slip_field){
            is_there ? line_of(&canvas, &receipts->lines[i]) : T(&canvas, MSG_RECEIPTS_BY_HAND),
            TF(&canvas, MSG_RECEIPTS_LINE,
               is_there ? TN(&canvas, receipts->lines[i].number) : "____")};
    }
    return true;
}

const struct screen screen_receipts = {
    .name = "receipts", .prints = prints, .view = view, .act = act};
