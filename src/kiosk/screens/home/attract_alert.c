#include "kiosk/screens/home/attract_alert.h"

#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/screens/emergency/alarm.h"
#include "kiosk/screens/emergency/sos.h"

constexpr size_t ALERT_LINES = 3;

void attract_view_alert(const struct canvas *canvas, struct box window)
{
    const struct style *style = &canvas->app->style;
    struct box inner = box_inset(window, style->margin_px, style->margin_px);
    struct box row = box_cut_bottom(&inner, style->button_px);
    struct button buttons[] = {{.tap = {.id = "attract.start", .action = {.kind = ACT_HOME}},
                                .label = T(canvas, MSG_NAV_HOME),
                                .icon = "home"},
                               {.tap = {.id = "nav.alert", .action = {ACT_GO, SCREEN_RESPONSE, ""}},
                                .label = T(canvas, MSG_RESPONSE_LOOK),
                                .icon = "info"},
                               sos_button(canvas)};
    int n = 3;
    buttons[2].kind = BUTTON_OUTLINE;
    draw_rect(canvas->ui.list, window, 0, style_accent(style, AUDIENCE_ALARM).head);
    box_cut_bottom(&inner, style->gap_px);
    /* Use the enlarged layout if the alert is short enough, because this screen is read from a
     * distance. */
    const struct response *response = canvas->app->model.alert.response;
    bool is_short =
        response == nullptr ||
        (canvas->app->model.alert.ringing == nullptr && response->steps_len <= ALERT_LINES &&
         response->shelters_len + response->phones_len <= ALERT_LINES);
    struct style large;
    struct canvas own = *canvas;
    const struct station *station =
        catalogue_find_station(canvas->app->setup.catalogue, canvas->app->setup.station);
    style_init(&large, style->theme, AUDIENCE_ALARM,
               style->orientation == PORTRAIT || is_short ? SCALE_LARGE : SCALE_NORMAL,
               &(struct panel){window.w, window.h, station ? station->screen_tenths : 0});
    own.ui.style = &large;
    alert_put(&own, inner);
    for (int i = 0; i < n; i++) {
        widget_button(&canvas->ui, box_column(row, i, n, style->gap_px), &buttons[i]);
    }
}
