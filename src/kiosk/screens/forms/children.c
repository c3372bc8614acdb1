/* The names of the children for whom places are booked. They are encrypted with the phone number,
 * and staff read them on the list by which they sign children in and out. */
#include <string.h>

#include "kiosk/layout/answers.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/forms/flow.h"

enum { POINTS_MAX = 40 };
/* Of a panel 1080 wide: what the question takes above a keyboard. */
enum { QUESTION_PX = 380, QUESTION_LARGE_PX = 480, ROOMY_PX = 330 };

static const char *question(const struct canvas *canvas)
{
    return T(canvas, canvas->app->visit.draft.seats > 1 ? MSG_CHILDREN_ASK_MANY : MSG_CHILDREN_ASK);
}

static bool has_name(const struct app *app)
{
    const char *names = app->visit.draft.children;
    return names[strspn(names, " ")] != '\0';
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    /* Beside a pad there is room for the field alone. */
    if (chrome_is_low(canvas) || column->box.h >= style_px(&app->style, ROOMY_PX)) {
        column_title(column, question(canvas), T(canvas, MSG_NAMED_CHILD_LINE));
    }
    struct writing writing = {.id = "field.children",
                              .name = T(canvas, MSG_NAMED_IS_CHILD),
                              .text = app->visit.draft.children,
                              .hint = T(canvas, MSG_CHILDREN_HINT),
                              .lines_least = 1};
    column_space(column);
    column_textbox(column, writing_textbox(canvas, &writing), 0);
}

static void view(const struct app *app, struct canvas *canvas)
{
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    bool is_ready = has_name(app) || typing_composed(app)[0] != '\0';
    struct button next = {.tap = {.id = "children.next",
                                  .action = {.kind = ACT_NEXT},
                                  .state = is_ready ? TAP_NORMAL : TAP_DISABLED},
                          .label = T(canvas, is_ready ? MSG_NAV_CONTINUE : MSG_CONTACT_WRITE_FIRST),
                          .kind = BUTTON_FILLED};
    int question_px = app->visit.type_scale == SCALE_LARGE ? QUESTION_LARGE_PX : QUESTION_PX;
    chrome_bottom(canvas, &rest, &next, 1);
    writing_put(canvas, &rest, style_px(&app->style, question_px), TYPING_WITHOUT_DONE, NULL);
    chrome_column(canvas, rest, "list.children", question(canvas), body);
}

static void go_on(struct app *app)
{
    if (has_name(app)) {
        flow_next(app, FLOW_CHILDREN);
    }
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    char *names = app->visit.draft.children;
    (void)effects;
    if (code == EVENT_KEY_ENTER) {
        go_on(app);
        return;
    }
    if (names[0] == '\0' && code >= 'a' && code <= 'z') {
        code -= 'a' - 'A';
    }
    text_type(names, sizeof app->visit.draft.children, POINTS_MAX, code);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    (void)effects;
    if (action->kind == ACT_NEXT) {
        go_on(app);
    }
    return action->kind == ACT_NEXT;
}

static bool types(const struct app *app)
{
    (void)app;
    return true;
}

const struct screen screen_children = {.name = "children",
                                       .is_entering = true,
                                       .takes_name = true,
                                       .view = view,
                                       .act = act,
                                       .key = key,
                                       .types = types};
