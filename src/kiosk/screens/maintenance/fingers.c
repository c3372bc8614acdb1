/* The field on which fingers leave marks: where none appears the panel is dead. */
#include "core/i18n/msg/devices.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/screens/maintenance/trial.h"

enum { CELL_GAP_PX = 4 };

static void put_cells(const struct canvas *canvas, struct box field)
{
    const struct style *style = &canvas->app->style;
    const struct fingers *fingers = &canvas->app->machine.fingers;
    for (int row = 0; row < FINGER_CELLS; row++) {
        for (int column = 0; column < FINGER_CELLS; column++) {
            int x = field.x + field.w * column / FINGER_CELLS;
            int y = field.y + field.h * row / FINGER_CELLS;
            struct box cell = {x, y, field.x + field.w * (column + 1) / FINGER_CELLS - x,
                               field.y + field.h * (row + 1) / FINGER_CELLS - y};
            cell =
                box_inset(cell, style_px(style, CELL_GAP_PX) / 2, style_px(style, CELL_GAP_PX) / 2);
            bool is_marked = fingers->is_marked[row][column];
            draw_frame(canvas->ui.list, cell, 0, is_marked ? style->accent.fill : style->surface,
                       is_marked ? style->accent.fill : style->line, style->hair_px, EDGE_SOLID);
        }
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct style *style = &app->style;
    const struct fingers *fingers = &app->machine.fingers;
    canvas->is_tall = true;
    struct box rest = chrome_begin(canvas);
    struct button again = {.tap = {.id = "touch.again", .action = {.kind = ACT_PLACE_AGAIN}},
                           .label = T(canvas, MSG_MACHINE_TOUCH_AGAIN),
                           .icon = "redo"};
    chrome_bottom(canvas, &rest, &again, 1);
    rest = box_inset(rest, style->margin_px, style->gap_px);
    int left = FINGER_CELLS * FINGER_CELLS - fingers->marked;
    chrome_title(canvas, &rest, T(canvas, MSG_MACHINE_TOUCH_TITLE),
                 left > 0 ? TF(canvas, MSG_MACHINE_TOUCH_LEFT, TN(canvas, left))
                          : T(canvas, MSG_MACHINE_TOUCH_WHOLE));
    put_cells(canvas, rest);
    draw_node(canvas->ui.list, rest,
              &(struct draw_node){.role = ROLE_IMAGE,
                                  .id = "touch.field",
                                  .name = T(canvas, MSG_MACHINE_TOUCH_FIELD)});
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    (void)effects;
    if (action->kind != ACT_PLACE_AGAIN) {
        return false;
    }
    machine_wipe_fingers(app);
    return true;
}

const struct screen screen_fingers = {
    .name = "fingers", .phase = SCREEN_OF_STAFF, .is_entering = true, .view = view, .act = act};
