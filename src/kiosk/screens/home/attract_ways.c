#include "kiosk/screens/home/attract_ways.h"

#include "core/i18n/msg/common.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/menu.h"
#include "kiosk/screens/emergency/sos.h"
#include "kiosk/screens/riders/riders.h"

/* Names the first tiles of the home screen, and so nothing that the station lacks. */
static const char *say_offers(const struct canvas *canvas)
{
    constexpr int NAMES_MAX = 3;
    const struct app *app = canvas->app;
    const struct menu *menu =
        catalogue_menu_of_day(app->setup.catalogue, app->setup.station, app->visit.visitor,
                              day_of_instant(app->setup.now));
    const char *names[NAMES_MAX];
    size_t n = 0;
    for (size_t i = 0; menu != nullptr && i < menu->items_len && n < NAMES_MAX; i++) {
        if (menu_shows_item(app, menu, &menu->items[i])) {
            names[n++] = canvas_text(canvas, menu->items[i].name);
        }
    }
    return text_join(canvas->arena, canvas->lang, names, n);
}

/* At a rest stop the check-in is the main button, and the way to the home screen is beside it. */
static void put_main(const struct canvas *canvas, const struct ui *ui, struct box box,
                     bool is_narrow)
{
    struct accent rider = style_accent(ui->style, AUDIENCE_RIDER);
    struct accent house = style_accent(ui->style, AUDIENCE_RESIDENT);
    struct button check_in, start = {.tap = {.id = "attract.start", .action = {.kind = ACT_HOME}},
                                     .label = T(canvas, MSG_ATTRACT_START),
                                     .line = is_narrow ? nullptr : say_offers(canvas),
                                     .icon = is_narrow ? nullptr : "touch",
                                     .kind = BUTTON_FILLED,
                                     .size = BUTTON_HUGE,
                                     .accent = &rider};
    if (rider_present_button(canvas, &check_in)) {
        check_in.line = check_in.icon = nullptr;
        check_in.size = is_narrow ? BUTTON_BIG : BUTTON_HUGE;
        widget_button(ui, box_column(box, 0, 2, ui->style->gap_px), &check_in);
        box = box_column(box, 1, 2, ui->style->gap_px);
        start = (struct button){.tap = start.tap,
                                .label = T(canvas, MSG_ATTRACT_OTHER),
                                .line = start.line,
                                .kind = BUTTON_ON_FIELD,
                                .size = BUTTON_BIG,
                                .accent = &house};
    }
    widget_button(ui, box, &start);
}

int attract_put_ways(const struct canvas *canvas, const struct ui *ui, struct box box,
                     enum ways_room room)
{
    const struct style *style = ui->style;
    struct accent house = style_accent(style, AUDIENCE_RESIDENT);
    struct button large = {.tap = {.id = "attract.large", .action = {.kind = ACT_LARGE}},
                           .label = T(canvas, MSG_ATTRACT_LARGE),
                           .icon = "size",
                           .kind = BUTTON_ON_FIELD,
                           .accent = &house};
    struct button lang = {.tap = {.id = "attract.lang", .action = {.kind = ACT_LANG}},
                          .label = T(canvas, MSG_LANG_SWITCH),
                          .icon = "globe",
                          .kind = BUTTON_ON_FIELD,
                          .accent = &house};
    bool has_poster = room != WAYS_ALONE;
    bool is_narrow = room == WAYS_NARROW;
    int start_h = style_px(style, style->orientation == LANDSCAPE || has_poster ? 180 : 240);
    if (is_narrow) {
        large.icon = lang.icon = nullptr;
    }
    struct box row = {box.x, box.y + start_h + style->gap_px, box.w, style->button_px};
    put_main(canvas, ui, (struct box){box.x, box.y, box.w, start_h}, is_narrow);
    struct button sos = sos_button(canvas);
    int n = is_narrow ? 2 : 3;
    widget_button(ui, box_column(row, 0, n, style->gap_px), &large);
    widget_button(ui, box_column(row, 1, n, style->gap_px), &lang);
    row.y += is_narrow ? row.h + style->gap_px : 0;
    widget_button(ui, is_narrow ? row : box_column(row, 2, n, style->gap_px), &sos);
    return row.y + row.h - box.y;
}
