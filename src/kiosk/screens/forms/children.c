/* The names of the children for whom places are booked, one on each page. They are encrypted with
 * the phone number, and staff read them on the list by which they sign children in and out. */
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/forms/flow.h"

/* The height that the question needs above a keyboard, in pixels of a display 1080 wide. */
constexpr int QUESTION_PX = 380;
constexpr int QUESTION_LARGE_PX = 480;
constexpr int ROOMY_PX = 330;

/* Returns the index of the child whose name this page asks for. It is clamped, because the party
 * may have become smaller since the page was opened. */
static size_t child_of(const struct app *app)
{
    size_t child = (size_t)flow_page(app_location(app));
    size_t last = draft_count_children(&app->visit.draft) - 1;
    return child < last ? child : last;
}

static bool is_last(const struct app *app)
{
    return child_of(app) + 1 == draft_count_children(&app->visit.draft);
}

static bool has_several(const struct app *app)
{
    return draft_count_children(&app->visit.draft) > 1;
}

static const char *number_of(const struct canvas *canvas)
{
    return TN(canvas, (int64_t)child_of(canvas->app) + 1);
}

static const char *question(const struct canvas *canvas)
{
    return has_several(canvas->app) ? TF(canvas, MSG_CHILDREN_ASK_NTH, number_of(canvas))
                                    : T(canvas, MSG_CHILDREN_ASK);
}

static bool has_name(const struct app *app)
{
    return draft_child_has_name(&app->visit.draft, child_of(app)) &&
           !draft_child_is_repeated(&app->visit.draft, child_of(app));
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const char *nth = has_several(app) ? TF(canvas, MSG_CHILDREN_NTH, number_of(canvas)) : nullptr;
    /* Draw the question only if there is room for it. Beside a handwriting pad there may be room
     * for the field alone. */
    if (chrome_is_low(canvas) || writing_is_below(canvas) ||
        column->box.h >= style_px(&app->style, ROOMY_PX)) {
        column_title(column, question(canvas),
                     nth ? TF(canvas, MSG_CHILDREN_ONE_EACH, TN(canvas, app->visit.draft.seats))
                         : T(canvas, MSG_NAMED_CHILD_LINE));
    }
    struct writing writing = {.id = "field.children",
                              .name = nth ? nth : T(canvas, MSG_NAMED_IS_CHILD),
                              .text = app->visit.draft.children[child_of(app)],
                              .hint = nth ? nth : T(canvas, MSG_CHILDREN_HINT),
                              .points_max = PERSON_NAME_CHARACTERS,
                              .is_counted_when_full = true,
                              .lines_least = 1};
    column_space(column);
    column_textbox(column, writing_textbox(canvas, &writing), 0);
}

static void view(const struct app *app, struct canvas *canvas)
{
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    bool is_ready = has_name(app) || typing_composed(app)[0] != '\0';
    enum msg missing = draft_child_is_repeated(&app->visit.draft, child_of(app))
                           ? MSG_CHILDREN_REPEATED
                           : MSG_CONTACT_WRITE_FIRST;
    enum msg onward = is_last(app) ? MSG_NAV_CONTINUE : MSG_CHILDREN_NEXT_ONE;
    struct button next = {.tap =
                              flow_next_tap("children.next", is_ready ? nullptr : "field.children"),
                          .label = T(canvas, is_ready ? onward : missing),
                          .kind = BUTTON_FILLED};
    int question_px = app->visit.type_scale == SCALE_LARGE ? QUESTION_LARGE_PX : QUESTION_PX;
    writing_await_choice(canvas, &next);
    chrome_bottom(canvas, &rest, &next, 1);
    writing_put(canvas, &rest, style_px(&app->style, question_px), TYPING_WITHOUT_DONE, nullptr);
    chrome_column(canvas, rest, "list.children", question(canvas), body);
}

static void go_on(struct app *app)
{
    if (!has_name(app)) {
        return;
    }
    if (is_last(app)) {
        flow_next(app, FLOW_CHILDREN);
        return;
    }
    int arg = app_location(app)->arg;
    app_go(app, SCREEN_CHILDREN, app->visit.draft.ref);
    app_location_mutable(app)->arg = arg + 1;
}

static void key(struct app *app, uint32_t code, [[maybe_unused]] struct effects *effects)
{
    char *name = app->visit.draft.children[child_of(app)];
    if (code == EVENT_KEY_ENTER) {
        go_on(app);
        return;
    }
    if (name[0] == '\0' && code >= 'a' && code <= 'z') {
        code -= 'a' - 'A';
    }
    text_type(name, DRAFT_NAME_SIZE, PERSON_NAME_CHARACTERS, code);
}

static bool act(struct app *app, const struct action *action,
                [[maybe_unused]] struct effects *effects)
{
    if (action->kind == ACT_NEXT) {
        go_on(app);
    }
    return action->kind == ACT_NEXT;
}

static bool types([[maybe_unused]] const struct app *app)
{
    return true;
}

static const char *written_name(const struct app *app)
{
    return app->visit.draft.children[child_of(app)];
}

const struct screen screen_children = {.name = "children",
                                       .is_entering = true,
                                       .written_name = written_name,
                                       .view = view,
                                       .act = act,
                                       .key = key,
                                       .types = types};
