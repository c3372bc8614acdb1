/* The PIN that goes with the badge that was scanned. Whose badge it is stands nowhere: a found one
 * tells nothing. Who takes somebody's matters over (hand_over.c) says yes here: by name, as the
 * other one has just chosen them. */
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/studio.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/writing.h"

#include <string.h>

static const char *dots(const struct canvas *canvas, size_t n)
{
    struct buf out = {0};
    for (size_t i = 0; i < n; i++) {
        buf_puts(&out, "●");
    }
    const char *text = arena_strndup(canvas->arena, out.data ? out.data : "", out.len);
    buf_fini(&out);
    return text;
}

/* Title and field; returns how high they are. */
static int put_field(const struct canvas *canvas, struct box box)
{
    const struct clerk *clerk = &canvas->app->visit.staff.clerk;
    const struct clerk_colleague *receiver = staff_receiver(canvas->app);
    int top = box.y;
    chrome_title(canvas, &box,
                 receiver ? TF(canvas, MSG_STAFF_RECEIVE, receiver->name)
                          : T(canvas, canvas->app->visit.staff.wants_studio ? MSG_STUDIO_HOLD
                                                                            : MSG_STAFF_PIN),
                 T(canvas, MSG_STAFF_PIN_HINT));
    struct input input = {
        .tap = {.id = "field.pin", .action = {ACT_FOCUS, 0, "pin"}, .secrecy = SECRECY_VALUE},
        .name = T(canvas, MSG_STAFF_PIN_NAME),
        .text = dots(canvas, strlen(clerk->try.pin)),
        .hint = T(canvas, MSG_STAFF_PIN_EMPTY),
        .is_bold = true,
        .focus = FIELD_CURSOR,
        .error = clerk->was_wrong  ? T(canvas, MSG_STAFF_WRONG)
                 : clerk->was_busy ? T(canvas, MSG_STAFF_BUSY)
                                   : NULL,
    };
    struct box natural = {box.x, box.y, box.w, 0};
    natural.y += input_field(&canvas->ui, natural, &input) + canvas->app->style.gap_px;
    if (clerk->try.id != 0 && (receiver || clerk->state == CLERK_TRYING)) {
        struct banner banner = {TONE_BLUE, "clock", T(canvas, MSG_STAFF_TRYING), NULL};
        natural.y += widget_banner(&canvas->ui, natural, &banner) + canvas->app->style.gap_px;
    }
    return natural.y - top;
}

/* Nobody's badge was read yet. */
static void put_badge(const struct canvas *canvas, struct column *column)
{
    const char *name = staff_receiver(canvas->app)->name;
    column_title(column, TF(canvas, MSG_STAFF_RECEIVE, name),
                 TF(canvas, MSG_STAFF_RECEIVE_HINT, name));
    if (canvas->app->visit.staff.clerk.was_wrong) {
        column_banner(column, &(struct banner){TONE_YELLOW, "alert",
                                               TF(canvas, MSG_STAFF_RECEIVE_WRONG, name), NULL});
    }
    column_banner(column, &(struct banner){TONE_BLUE, "info",
                                           TF(canvas, MSG_STAFF_RECEIVE_ALONE, name), NULL});
}

static void view(const struct app *app, struct canvas *canvas)
{
    bool is_receiver = staff_receiver(app) != NULL;
    bool has_badge = app->visit.staff.clerk.try.badge[0] != '\0';
    canvas->has_keys = !is_receiver || has_badge;
    struct box rest = chrome_begin(canvas);
    struct button help = {.tap = {.id = "staff.help", .action = {.kind = ACT_ONLY_HELP}},
                          .label = T(canvas, MSG_STAFF_ONLY_HELP),
                          .icon = "user"};
    chrome_bottom(canvas, &rest, &help, is_receiver ? 0 : 1);
    if (is_receiver && !has_badge) {
        chrome_column(canvas, rest, "list.receive", T(canvas, MSG_STAFF_HAND_OVER), put_badge);
        return;
    }
    struct box box = box_inset(rest, app->style.margin_px, app->style.gap_px);
    struct canvas measuring = *canvas;
    measuring.ui = widget_dry(&canvas->ui);
    struct box pad = chrome_pad(canvas, &box, put_field(&measuring, box), 0);
    put_field(canvas, box);
    struct keys keys = chrome_keys(canvas);
    input_digit_pad(&canvas->ui, pad, &keys);
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    struct clerk *clerk = &app->visit.staff.clerk;
    bool is_receiver = staff_receiver(app) && clerk->try.badge[0] != '\0' && clerk->try.id == 0;
    if (clerk->state == CLERK_PIN || is_receiver) {
        clerk->was_wrong = clerk->was_busy = false;
        digits_type(clerk->try.pin, PIN_SIZE - 1, code);
        staff_try(app, effects);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_KEY:
        key(app, (uint32_t)action->arg, effects);
        return true;
    case ACT_ONLY_HELP:
        staff_only_help(app);
        return true;
    default:
        return false;
    }
}

const struct screen screen_sign_in = {.name = "sign_in",
                                      .phase = SCREEN_OF_STAFF,
                                      .is_entering = true,
                                      .digits_max = PIN_SIZE - 1,
                                      .view = view,
                                      .act = act,
                                      .key = key};
