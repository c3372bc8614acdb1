#include "kiosk/screens/site_map/plan.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/riders.h"
#include "features/riders/content.h"
#include "kiosk/app/scan.h"

/* The plan, one kind of point on it, and below or beside it the answer: the list of them, or how to
 * get to the one that is chosen. Who came for water, a gate or a number has it with the touch that
 * led here. */

enum { BUILDING_COLUMNS = 6, KINDS_MAX = POINT_KIND_COUNT };
/* Of a panel 1080 wide. */
enum { KIND_GAP = 12 };
/* Percent of a wide window; the least of a high one that stays for the answer. */
enum { MAP_WIDE = 56, ANSWER_LEAST = 34, ANSWER_LARGE_LEAST = 50 };

static size_t count(const struct ground_plan *plan, enum point_kind kind,
                    const struct plan_point **last)
{
    size_t n = 0;
    for (size_t i = 0; i < plan->points_len; i++) {
        if (plan->points[i].kind == kind) {
            *last = &plan->points[i];
            n++;
        }
    }
    return n;
}

/* A place may be named by its kind, by its id, or by the thing at the station that it is. */
struct plan_look plan_look(const struct app *app)
{
    const struct location *location = app_location(app);
    struct plan_look look = {.kind = POINT_GATE};
    look.plan =
        app->setup.catalogue ? catalogue_find_plan(app->setup.catalogue, app->setup.station) : NULL;
    if (!look.plan) {
        return look;
    }
    look.point = plan_find_point(look.plan, location->ref);
    if (look.point) {
        look.kind = look.point->kind;
    } else if (!point_kind_parse(location->filter, &look.kind)) {
        (void)point_kind_parse(location->ref, &look.kind);
    }
    const struct plan_point *only = NULL;
    if (!look.point && count(look.plan, look.kind, &only) == 1) {
        look.point = only;
    }
    return look;
}

/* ---- the kinds there are ---- */

static size_t kind_buttons(const struct canvas *canvas, const struct plan_look *look,
                           struct button buttons[KINDS_MAX])
{
    const struct plan_point *any;
    size_t n = 0;
    for (int kind = POINT_GATE; kind < POINT_KIND_COUNT; kind++) {
        const char *word = point_kind_word((enum point_kind)kind);
        if (count(look->plan, (enum point_kind)kind, &any) == 0) {
            continue;
        }
        buttons[n++] = (struct button){
            .tap = {.id = arena_printf(canvas->arena, "kind.%s", word),
                    .action = {ACT_FILTER, 0, word},
                    .about = T(canvas, MSG_PLAN_SHOW_ALL)},
            .label = T(canvas, plan_kind_word((enum point_kind)kind)),
            .icon = canvas->app->style.type_scale == SCALE_LARGE
                        ? NULL
                        : plan_kind_icon((enum point_kind)kind),
            .size = BUTTON_INLINE,
            .kind = look->kind == (enum point_kind)kind ? BUTTON_FILLED : BUTTON_OUTLINE,
        };
    }
    return n;
}

/* As many beside each other as the widest allows, the rows about equally long. */
static int kind_columns(const struct canvas *canvas, int width_px, const struct button *buttons,
                        int n)
{
    int gap = style_px(&canvas->app->style, KIND_GAP), widest = 1;
    for (int i = 0; i < n; i++) {
        int w = widget_button_width(&canvas->ui, &buttons[i]);
        widest = w > widest ? w : widest;
    }
    int most = (width_px + gap) / (widest + gap);
    int rows = most > 0 ? (n + most - 1) / most : n;
    return rows > 0 ? (n + rows - 1) / rows : 1;
}

static int view_kind_row(const struct ui *ui, struct box box, const struct button *buttons, int n,
                         int columns)
{
    box.h = ui->style->inline_button_px;
    for (int i = 0; i < n; i++) {
        widget_button(ui, box_column(box, i, columns, style_px(ui->style, KIND_GAP)), &buttons[i]);
    }
    return box.h;
}

static void put_kinds(const struct canvas *canvas, struct column *column,
                      const struct plan_look *look)
{
    struct button *buttons = arena_array(canvas->arena, KINDS_MAX, sizeof *buttons);
    int n = (int)kind_buttons(canvas, look, buttons);
    int columns = kind_columns(canvas, column->box.w, buttons, n);
    for (int i = 0; i < n; i += columns) {
        column_gap(column, i > 0 ? style_px(&canvas->app->style, KIND_GAP) : 0);
        column_put(column, view_kind_row, buttons + i, n - i < columns ? n - i : columns, columns);
    }
}

/* ---- the answer ---- */

static void put_point(const struct canvas *canvas, struct column *column,
                      const struct plan_look *look)
{
    const struct plan_point *point = look->point;
    struct plan_route route = plan_route(canvas, look);
    const char *gate = route.gate_words;
    const char *hours = plan_hours(canvas, point);
    const char *line = route.line;
    if (hours) {
        line = arena_printf(canvas->arena, "%s%s%s", line, line[0] != '\0' ? "\n" : "", hours);
    }
    if (canvas->app->style.type_scale == SCALE_LARGE) {
        /* The code has no room beside words of this size; it is on the slip. */
        struct row *row = arena_alloc(canvas->arena, sizeof *row);
        *row = (struct row){
            .icon = plan_kind_icon(point->kind), .title = plan_name(canvas, point), .line = line};
        if (gate[0] != '\0') {
            row->title = TF(canvas, MSG_PLAN_CODE, row->title, gate);
        }
        column_rows(column, row, 1);
        return;
    }
    struct qr_panel panel = {
        .payload = plan_code(canvas, look),
        .caption = gate[0] != '\0' ? TF(canvas, MSG_PLAN_SCAN_NAMED, plan_name(canvas, point))
                                   : T(canvas, MSG_PLAN_SCAN),
        .number = gate[0] != '\0' ? gate : plan_name(canvas, point),
        .line = line,
        .most_px = style_px(&canvas->app->style, 420),
    };
    column_put(column, widget_qr_panel, &panel);
}

static void put_buildings(const struct canvas *canvas, struct column *column,
                          const struct plan_look *look)
{
    struct word_key *keys = arena_array(canvas->arena, look->plan->points_len + 1, sizeof *keys);
    size_t n = 0;
    bool are_numbers = true;
    for (size_t i = 0; i < look->plan->points_len; i++) {
        const struct plan_point *point = &look->plan->points[i];
        if (point->kind == POINT_BUILDING) {
            are_numbers = are_numbers && plan_number(canvas->app, point) > 0;
            keys[n++] = (struct word_key){
                .tap = {.id = arena_printf(canvas->arena, "building.%s", point->id),
                        .action = {ACT_CHOOSE, 0, point->id}},
                .label = plan_tag(canvas, point),
            };
        }
    }
    column_section(column, T(canvas, are_numbers ? MSG_PLAN_WHICH : MSG_PLACE_BUILDING), NULL);
    column_gap(column, style_px(&canvas->app->style, 12));
    /* No key is too narrow for a glove. */
    const struct style *style = &canvas->app->style;
    int most = (column->box.w + style->key_gap_px) / (style->touch_px + style->key_gap_px);
    column_words(column, keys, n,
                 !are_numbers              ? 2
                 : most < BUILDING_COLUMNS ? most
                                           : BUILDING_COLUMNS);
}

static void put_points(const struct canvas *canvas, struct column *column,
                       const struct plan_look *look)
{
    struct row *rows = arena_array(canvas->arena, look->plan->points_len, sizeof *rows);
    size_t n = 0;
    for (size_t i = 0; i < look->plan->points_len; i++) {
        const struct plan_point *point = &look->plan->points[i];
        if (point->kind != look->kind) {
            continue;
        }
        const char *hours = plan_hours(canvas, point);
        bool is_open = !plan_is_broken(canvas->app, point) &&
                       point_is_open(point, second_of_instant(canvas->app->setup.now));
        rows[n++] = (struct row){
            .tap = {.id = arena_printf(canvas->arena, "row.%s", point->id),
                    .action = {ACT_CHOOSE, 0, point->id}},
            .icon = plan_kind_icon(point->kind),
            .title = plan_name(canvas, point),
            .line = canvas_text(canvas, point->line),
            .tag = {.label = hours, .tone = is_open ? TONE_GOOD : TONE_GREY},
            .end = ROW_CHEVRON,
        };
    }
    column_rows(column, rows, n);
}

/* The kinds stand between the plan and the answer. The answer comes first where not all has room:
 * in large type, and for a chosen point on a wide screen. */
static void body(const struct canvas *canvas, struct column *column)
{
    struct plan_look look = plan_look(canvas->app);
    const struct style *style = &canvas->app->style;
    bool is_answer_first =
        style->type_scale == SCALE_LARGE || (style->orientation == LANDSCAPE && look.point);
    if (!look.plan) {
        return;
    }
    if (!is_answer_first) {
        put_kinds(canvas, column, &look);
        column_space(column);
    }
    if (look.point) {
        put_point(canvas, column, &look);
    } else if (look.kind == POINT_BUILDING) {
        put_buildings(canvas, column, &look);
    } else {
        put_points(canvas, column, &look);
    }
    if (is_answer_first) {
        column_space(column);
        put_kinds(canvas, column, &look);
    }
}

/* ---- the page ---- */

void plan_put_map(const struct canvas *canvas, struct box *rest, const struct plan_look *look)
{
    const struct style *style = &canvas->app->style;
    int margin = style->margin_px;
    struct box at = {0};
    if (chrome_is_low(canvas)) {
        at = box_inset(chrome_hero_box(canvas, *rest), margin, style->gap_px);
    } else if (style->orientation == LANDSCAPE) {
        at = box_inset(box_cut_left(rest, rest->w * MAP_WIDE / 100), margin, style->gap_px);
        at.w += margin;
    } else {
        int least = style->type_scale == SCALE_LARGE ? ANSWER_LARGE_LEAST : ANSWER_LEAST;
        int most = rest->h * (100 - least) / 100 - 2 * style->gap_px;
        int height = plan_map_height(look->plan, rest->w - 2 * margin);
        height = height < most ? height : most;
        at = box_inset(box_cut_top(rest, height + style->gap_px), margin, 0);
        at.y += style->gap_px;
        at.h -= style->gap_px;
    }
    size_t mark = chrome_reading_begin(canvas);
    plan_map(canvas, at, look);
    chrome_reading_end(canvas, mark);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct plan_look look = plan_look(app);
    if (!look.plan) {
        chrome_gone(canvas, rest);
        return;
    }
    struct button buttons[2];
    size_t n = 0;
    if (look.point && catalogue_find_amenity(app->setup.catalogue, look.point->id) &&
        app->style.type_scale == SCALE_NORMAL) {
        buttons[n++] = (struct button){
            .tap = {.id = "plan.amenity", .action = {ACT_GO, SCREEN_AMENITY, look.point->id}},
            .label = T(canvas, MSG_AMENITY_WRONG)};
    }
    if (app->printer != PRINTER_NONE) {
        buttons[n] = print_page_button(canvas, "plan.print", MSG_PLAN_PRINT);
        buttons[n].icon = n > 0 ? NULL : buttons[n].icon; /* the words need the width */
        n++;
    }
    chrome_bottom(canvas, &rest, buttons, n);
    plan_put_map(canvas, &rest, &look);
    chrome_column(canvas, rest, "list.plan", canvas_text(canvas, look.plan->name), body);
}

static void choose(struct app *app, const char *filter, const char *ref, struct effects *effects)
{
    app_drop_page_slip(app, effects);
    struct location *location = app_location_mutable(app);
    str_copy(location->filter, sizeof location->filter, filter);
    str_copy(location->ref, sizeof location->ref, ref);
    location->page = 0;
    location->arg = 0;
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_FILTER:
        choose(app, action->ref, "", effects);
        return true;
    case ACT_CHOOSE:
        choose(app, "", action->ref, effects);
        return true;
    case ACT_REPRINT:
        app_print_page(app, effects);
        return true;
    default:
        return false;
    }
}

/* A building's number, typed: the longest end of what was typed that is one. */
static void key(struct app *app, uint32_t typed, struct effects *effects)
{
    struct plan_look look = plan_look(app);
    if (!look.plan || typed < '0' || typed > '9') {
        return;
    }
    int32_t number = app_location(app)->arg % 100 * 10 + (int32_t)(typed - '0');
    for (int32_t end = number, part = 1000; part >= 10; part /= 10, end = number % part) {
        for (size_t i = 0; i < look.plan->points_len; i++) {
            const struct plan_point *point = &look.plan->points[i];
            if (plan_number(app, point) == end && end > 0) {
                choose(app, "", point->id, effects);
                app_location_mutable(app)->arg = number;
                return;
            }
        }
    }
    app_location_mutable(app)->arg = number;
}

const struct screen screen_plan = {.name = "plan",
                                   .prints = plan_slip,
                                   .load = amenities_load,
                                   .digits_max = 3,
                                   .view = view,
                                   .act = act,
                                   .key = key};
