/* Tells a visitor how to get a copy of their data, or to have it erased. It needs no content. */
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/privacy.h"
#include "kiosk/layout/chrome.h"

static void body(const struct canvas *canvas, struct column *column)
{
    const char *steps[] = {T(canvas, MSG_MY_DATA_ASK), T(canvas, MSG_MY_DATA_BRING),
                           T(canvas, MSG_MY_DATA_CHECK), T(canvas, MSG_MY_DATA_STAYS)};
    struct desk_phone phone = desk_phone(canvas->app);
    column_title(column, T(canvas, MSG_MY_DATA_TITLE), T(canvas, MSG_MY_DATA_LINE));
    column_points(column, &(struct points){.title = T(canvas, MSG_MY_DATA_HOW),
                                           .lines = steps,
                                           .n = sizeof steps / sizeof steps[0]});
    if (phone.number[0] != '\0') {
        column_figure(column,
                      &(struct readout){.label = desk_phone_words(canvas, &phone, MSG_CALL_PHONE),
                                        .value = phone.number,
                                        .type = TYPE_CODE});
    }
}

static void view([[maybe_unused]] const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, nullptr, 0);
    chrome_column(canvas, rest, "list.my_data", T(canvas, MSG_MY_DATA_TITLE), body);
}

const struct screen screen_my_data = {.name = "my_data", .view = view};
