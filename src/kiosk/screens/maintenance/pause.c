/* Taking the terminal out of use: what visitors are to read, ready or written here. */
#include "base/str.h"
#include "core/i18n/msg/devices.h"
#include "kiosk/app/missing.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/maintenance/entrance.h"

/* Where the words are written, not chosen. */
#define PLACE_WRITE "write"
/* Of a panel 1080 wide: the title and two lines of the field. */
enum { FIELD_LEAST_PX = 420, FIELD_LEAST_LARGE_PX = 560 };

static bool is_writing(const struct app *app)
{
    return str_equal(app_location(app)->ref, PLACE_WRITE);
}

static struct pause *wanted(struct app *app)
{
    return &app->visit.pausing.wanted;
}

const char *pause_says(const struct canvas *canvas, const struct pause *pause)
{
    static const enum msg ready[PAUSE_OWN] = {[PAUSE_PLAIN] = MSG_PAUSED_PLAIN,
                                              [PAUSE_REPAIR] = MSG_PAUSED_REPAIR,
                                              [PAUSE_CLEANING] = MSG_PAUSED_CLEANING};
    return pause->words == PAUSE_OWN ? pause->own : T(canvas, ready[pause->words]);
}

static void put_choices(const struct canvas *canvas, struct column *column)
{
    const struct pause *wanted = &canvas->app->visit.pausing.wanted;
    struct choice *choices = arena_array(canvas->arena, PAUSE_WORDS, sizeof *choices);
    for (int i = 0; i < PAUSE_WORDS; i++) {
        struct pause ready = {.words = (enum pause_words)i};
        bool is_own = i == PAUSE_OWN;
        choices[i] = (struct choice){
            .tap = {.id = arena_printf(canvas->arena, "pause.%d", i + 1),
                    .action = {ACT_CHOOSE, i, NULL},
                    .state = (int)wanted->words == i ? TAP_CHOSEN : TAP_NORMAL},
            .kind = CHOICE_RADIO,
            .label = is_own ? T(canvas, MSG_PAUSED_OWN) : pause_says(canvas, &ready),
            .line = is_own && wanted->own[0] != '\0' ? wanted->own : NULL,
        };
    }
    column_choices(column, choices, PAUSE_WORDS, 1);
}

static void body(const struct canvas *canvas, struct column *column)
{
    column_title(column, T(canvas, MSG_PAUSED_ASK), T(canvas, MSG_PAUSED_ASK_HINT));
    column_content(column);
    column_space(column);
    if (canvas->app->visit.pausing.has_failed) {
        column_banner(column, &(struct banner){TONE_RED, "alert", T(canvas, MSG_PAUSED_FAILED),
                                               T(canvas, MSG_PAUSED_FAILED_DO)});
        column_space(column);
    }
    put_choices(canvas, column);
}

static void view_choice(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct pause *wanted = &app->visit.pausing.wanted;
    bool is_ready = wanted->words != PAUSE_OWN || wanted->own[0] != '\0';
    struct button begin = {.tap = {.id = "pause.begin",
                                   .action = {.kind = ACT_PAUSE},
                                   .state = is_ready ? TAP_NORMAL : TAP_DISABLED,
                                   .is_submit = true},
                           .label = T(canvas, is_ready ? MSG_PAUSED_BEGIN : MSG_PAUSED_EMPTY),
                           .icon = "lock",
                           .kind = BUTTON_FILLED};
    begin.tap = missing_lead(begin.tap, arena_printf(canvas->arena, "pause.%d", PAUSE_OWN + 1));
    chrome_column_submit(canvas, rest, "list.pause", T(canvas, MSG_PAUSED_ASK), body, &begin, 1);
}

static void view_writing(const struct app *app, struct canvas *canvas)
{
    const struct style *style = &app->style;
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, NULL, 0);
    bool is_large = app->visit.type_scale == SCALE_LARGE;
    writing_put(canvas, &rest, style_px(style, is_large ? FIELD_LEAST_LARGE_PX : FIELD_LEAST_PX),
                TYPING_DONE, NULL);
    rest = box_inset(rest, style->margin_px, style->gap_px);
    struct textbox textbox =
        writing_textbox(canvas, &(struct writing){.id = "field.pause",
                                                  .name = T(canvas, MSG_PAUSED_OWN),
                                                  .text = app->visit.pausing.wanted.own,
                                                  .hint = T(canvas, MSG_PAUSED_OWN_HINT),
                                                  .points_max = PAUSE_POINTS_MAX,
                                                  .lines_least = 2});
    chrome_title(canvas, &rest, T(canvas, MSG_PAUSED_OWN), NULL);
    writing_fit(canvas, rest, &textbox);
    textbox_put(&canvas->ui, (struct box){rest.x, rest.y, rest.w, 0}, &textbox);
}

static void view(const struct app *app, struct canvas *canvas)
{
    if (is_writing(app)) {
        view_writing(app, canvas);
    } else {
        view_choice(app, canvas);
    }
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    (void)effects;
    text_type(wanted(app)->own, sizeof wanted(app)->own, PAUSE_POINTS_MAX, code);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_CHOOSE:
        wanted(app)->words = (enum pause_words)action->arg;
        if (action->arg == PAUSE_OWN) {
            app_go(app, SCREEN_PAUSE, PLACE_WRITE);
        }
        return true;
    case ACT_KEY:
        if (action->arg == KEY_DONE) {
            app_back(app);
        } else {
            key(app, (uint32_t)action->arg, effects);
        }
        return true;
    case ACT_PAUSE:
        wanted(app)->is_on = true;
        effects_add(effects, &(struct effect){.kind = EFFECT_PAUSE, .pause = wanted(app)});
        return true;
    default:
        return false;
    }
}

const struct screen screen_pause = {.name = "pause",
                                    .phase = SCREEN_OF_STAFF,
                                    .is_entering = true,
                                    .takes_letters = true,
                                    .view = view,
                                    .act = act,
                                    .key = key,
                                    .types = is_writing};
