#include "kiosk/screens/maintenance/acceptance.h"

#include "core/i18n/msg/devices.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/screens/maintenance/input_rows.h"
#include "kiosk/screens/maintenance/machine.h"
#include "kiosk/screens/maintenance/trial.h"

#define ACCEPT_WORDS(name, word) {MSG_ACCEPT_##name, MSG_ACCEPT_##name##_HOW, "redo." word},
static const struct {
    enum msg name, how;
    const char *redo_id;
} steps[ACCEPT_STEPS] = {ACCEPT_LIST(ACCEPT_WORDS)};
#undef ACCEPT_WORDS

/* For each step, the hardware part whose state and test button it shows, or PART_COUNT for none. */
static const enum machine_part parts[ACCEPT_STEPS] = {[ACCEPT_TOUCH] = PART_TOUCH,
                                                      [ACCEPT_PICTURE] = PART_COUNT,
                                                      [ACCEPT_WIDTH] = PART_PRINTER,
                                                      [ACCEPT_CUTTER] = PART_PRINTER,
                                                      [ACCEPT_PAPER] = PART_PRINTER,
                                                      [ACCEPT_SCANNER] = PART_SCANNER,
                                                      [ACCEPT_SPEAKER] = PART_SOUND,
                                                      [ACCEPT_HEADPHONES] = PART_SOUND,
                                                      [ACCEPT_MICROPHONE] = PART_MICROPHONE,
                                                      [ACCEPT_HUB] = PART_HUB,
                                                      [ACCEPT_CLOCK] = PART_CLOCK,
                                                      [ACCEPT_KEYS] = PART_COUNT,
                                                      [ACCEPT_POWER] = PART_CLOCK};

static const struct {
    enum msg word;
    const char *mark;
    enum tone tone;
} results[ACCEPT_RESULTS] = {[ACCEPT_OPEN] = {MSG_ACCEPT_SKIPPED, "minus", TONE_GREY},
                             [ACCEPT_PASSED] = {MSG_ACCEPT_PASSED, "check", TONE_GOOD},
                             [ACCEPT_FAILED] = {MSG_ACCEPT_FAILED, "mark-red", TONE_RED},
                             [ACCEPT_SKIPPED] = {MSG_ACCEPT_SKIPPED, "minus", TONE_GREY}};

/* Returns the first step without a result, or ACCEPT_STEPS if all have one. */
static enum accept_step step_shown(const struct app *app)
{
    int step = 0;
    while (step < ACCEPT_STEPS && app->acceptance.results[step] != ACCEPT_OPEN) {
        step++;
    }
    return (enum accept_step)step;
}

/* Returns whether the part of this step that the kiosk can check by itself has succeeded. The
 * technician judges the rest. */
static bool can_pass(const struct app *app, enum accept_step step)
{
    const struct machine *machine = &app->machine;
    switch (step) {
    case ACCEPT_TOUCH:
        return machine_find(app, PART_TOUCH) == FINDING_TOUCH_WHOLE;
    case ACCEPT_WIDTH:
    case ACCEPT_CUTTER:
        return machine->slip_state == PRINTER_JOB_CONFIRMED ||
               machine->slip_state == PRINTER_JOB_UNCONFIRMED;
    case ACCEPT_PAPER:
        return machine->had_no_paper &&
               (app->printer == PRINTER_OK || app->printer == PRINTER_NEAR_END);
    case ACCEPT_SCANNER:
        return machine->scanned != SCANNED_NOTHING;
    case ACCEPT_SPEAKER:
    case ACCEPT_HEADPHONES:
        return machine->sound == TRIAL_OVER &&
               machine->had_headphones == (step == ACCEPT_HEADPHONES);
    case ACCEPT_MICROPHONE:
        return machine_find(app, PART_MICROPHONE) == FINDING_MICROPHONE_PLAYED ||
               machine_find(app, PART_MICROPHONE) == FINDING_MICROPHONE_STEADY;
    case ACCEPT_HUB:
        return machine_find(app, PART_HUB) == FINDING_HUB_ON;
    case ACCEPT_CLOCK:
        return !app->setup.has_lost_time;
    case ACCEPT_POWER:
        return app->acceptance.has_restarted && !app->setup.has_lost_time;
    default:
        return true;
    }
}

/* ---- words ---- */

static int count(const struct app *app, enum accept_result result)
{
    int n = 0;
    for (int step = 0; step < ACCEPT_STEPS; step++) {
        n += app->acceptance.results[step] == result;
    }
    return n;
}

static const char *count_words(const struct canvas *canvas)
{
    int passed = count(canvas->app, ACCEPT_PASSED), failed = count(canvas->app, ACCEPT_FAILED);
    return TF(canvas, MSG_ACCEPT_COUNTS, TN(canvas, passed), TN(canvas, failed),
              TN(canvas, ACCEPT_STEPS - passed - failed));
}

/* Returns the text that says when the test was made, or NULL if the kiosk did not know the time. */
static const char *when_words(const struct canvas *canvas)
{
    const struct acceptance *acceptance = &canvas->app->acceptance;
    return acceptance->first == 0
               ? nullptr
               : TF(canvas, MSG_ACCEPT_WHEN,
                    text_date_year(canvas->arena, canvas->lang, acceptance->first),
                    text_date_year(canvas->arena, canvas->lang, acceptance->last));
}

static const struct button *row_button(const struct canvas *canvas, struct tap tap, enum msg label)
{
    struct button *button = arena_alloc(canvas->arena, sizeof *button);
    *button = (struct button){.tap = tap, .label = T(canvas, label), .size = BUTTON_INLINE};
    return button;
}

struct row acceptance_row(const struct canvas *canvas)
{
    bool has_begun = count(canvas->app, ACCEPT_OPEN) < ACCEPT_STEPS;
    struct tap open = {.id = "machine.acceptance", .action = {ACT_GO, SCREEN_ACCEPTANCE, ""}};
    return (struct row){.mark = "list",
                        .title = T(canvas, MSG_ACCEPT_TITLE),
                        .line = has_begun ? count_words(canvas) : T(canvas, MSG_ACCEPT_ABOUT),
                        .button = row_button(canvas, open, MSG_ACCEPT_OPEN)};
}

/* ---- the pages ---- */

static void put_unsaved(const struct canvas *canvas, struct column *column)
{
    if (canvas->app->acceptance.is_unsaved) {
        column_banner(column,
                      &(struct banner){TONE_RED, "alert", T(canvas, MSG_ACCEPT_UNSAVED), nullptr});
        column_space(column);
    }
}

static void put_answers(const struct canvas *canvas, struct column *column, bool is_passable)
{
    const struct button answers[] = {
        {.tap = {.id = "accept.pass",
                 .action = {ACT_CHOOSE, ACCEPT_PASSED, nullptr},
                 .state = is_passable ? TAP_NORMAL : TAP_DISABLED},
         .label = T(canvas, is_passable ? MSG_ACCEPT_PASSED : MSG_ACCEPT_NOT_YET),
         .icon = is_passable ? "check" : nullptr,
         .kind = BUTTON_FILLED},
        {.tap = {.id = "accept.fail", .action = {ACT_CHOOSE, ACCEPT_FAILED, nullptr}},
         .label = T(canvas, MSG_ACCEPT_FAILED),
         .icon = "close"}};
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        column_space(column);
        column_put(column, widget_button, &answers[i]);
    }
}

static void put_step(const struct canvas *canvas, struct column *column)
{
    enum accept_step step = step_shown(canvas->app);
    column_title(column,
                 TF(canvas, MSG_ACCEPT_STEP, TN(canvas, step + 1), TN(canvas, ACCEPT_STEPS),
                    T(canvas, steps[step].name)),
                 T(canvas, steps[step].how));
    column_content(column);
    column_space(column);
    put_unsaved(canvas, column);
    if (parts[step] != PART_COUNT && machine_has(canvas->app, parts[step])) {
        struct row row = machine_row(canvas, parts[step]);
        /* Hide the part's status tag, because the step has no result yet. */
        row.tag = (struct tag){.label = nullptr};
        row.mark = nullptr;
        /* The headphones step shares its hardware row with the loudspeaker, whose name is that
         * row's title, so use the step's name instead. */
        if (step == ACCEPT_HEADPHONES) {
            row.title = T(canvas, steps[step].name);
        }
        column_rows(column, &row, 1);
    }
    put_answers(canvas, column, can_pass(canvas->app, step));
    if (step == ACCEPT_MICROPHONE) {
        struct row inputs[SOUND_INPUTS_MAX];
        size_t n = input_rows_make(canvas, inputs);
        if (n > 0) {
            column_space(column);
            column_rows(column, inputs, n);
        }
    }
}

static void put_summary(const struct canvas *canvas, struct column *column)
{
    struct row rows[ACCEPT_STEPS + 1];
    for (int step = 0; step < ACCEPT_STEPS; step++) {
        enum accept_result result = canvas->app->acceptance.results[step];
        struct tap redo = {.id = steps[step].redo_id,
                           .action = {ACT_PLACE_AGAIN, step, nullptr},
                           .about = T(canvas, steps[step].name)};
        rows[step] = (struct row){
            .mark = results[result].mark,
            .title = T(canvas, steps[step].name),
            .tag = {.label = T(canvas, results[result].word), .tone = results[result].tone},
            .button = row_button(canvas, redo, MSG_ACCEPT_AGAIN)};
    }
    rows[ACCEPT_STEPS] =
        (struct row){.tap = {.id = "redo.all", .action = {ACT_PLACE_AGAIN, ACCEPT_STEPS, nullptr}},
                     .mark = "redo",
                     .title = T(canvas, MSG_ACCEPT_ALL_AGAIN),
                     .line = when_words(canvas)};
    column_title(column, T(canvas, MSG_ACCEPT_TITLE), count_words(canvas));
    column_content(column);
    column_space(column);
    put_unsaved(canvas, column);
    column_rows(column, rows, ACCEPT_STEPS + 1);
}

static void view(const struct app *app, struct canvas *canvas)
{
    bool is_over = step_shown(app) == ACCEPT_STEPS;
    struct box rest = chrome_begin(canvas);
    struct button button = {
        .tap = {.id = "accept.skip", .action = {ACT_CHOOSE, ACCEPT_SKIPPED, nullptr}},
        .label = T(canvas, MSG_ACCEPT_SKIP)};
    if (is_over) {
        button = print_page_button(canvas, "accept.print", MSG_MACHINE_TRY_PRINTER);
    }
    chrome_bottom(canvas, &rest, &button, is_over && app->printer == PRINTER_NONE ? 0 : 1);
    chrome_column(canvas, rest, "list.acceptance", T(canvas, MSG_ACCEPT_TITLE),
                  is_over ? put_summary : put_step);
}

static bool prints(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas *canvas =
        &(struct canvas){.app = app, .arena = arena, .lang = app->visit.lang};
    *out = (struct slip_data){.station = machine_name(canvas),
                              .title = T(canvas, MSG_ACCEPT_TITLE),
                              .remark = count_words(canvas),
                              .printed_at = when_words(canvas),
                              .privacy = T(canvas, MSG_ACCEPT_SIGN)};
    for (int step = 0; step < ACCEPT_STEPS; step++) {
        out->asked[step] =
            (struct slip_field){arena_printf(arena, "%d %s", step + 1, T(canvas, steps[step].name)),
                                T(canvas, results[app->acceptance.results[step]].word)};
    }
    return true;
}

/* ---- answers ---- */

/* Moves to the next step of the acceptance test, and forgets what the kiosk has observed. A
 * restart, a played sound or a printer without paper counts only for the step during which it
 * happened. */
static void move_on(struct app *app, struct effects *effects)
{
    app->acceptance.has_restarted = app->machine.had_no_paper = false;
    app->machine.sound = TRIAL_NONE;
    app_location_mutable(app)->page = 0;
    /* A new `arg` makes this count as another page, so that a double tap does not answer the next
     * step. */
    app_location_mutable(app)->arg = (int)step_shown(app);
    app_drop_page_slip(app, effects);
    effects_add(effects, &(struct effect){.kind = EFFECT_ACCEPTANCE});
}

static void answer(struct app *app, enum accept_result result, struct effects *effects)
{
    struct acceptance *acceptance = &app->acceptance;
    enum accept_step step = step_shown(app);
    if (step == ACCEPT_STEPS || (result == ACCEPT_PASSED && !can_pass(app, step))) {
        return;
    }
    acceptance->results[step] = result;
    if (!app->setup.has_lost_time) {
        acceptance->last = app->setup.now;
        acceptance->first = acceptance->first != 0 ? acceptance->first : acceptance->last;
    }
    move_on(app, effects);
}

/* Clears the result of one step so that it is tested again, or of all steps if `step` is
 * ACCEPT_STEPS. */
static void redo(struct app *app, int64_t step, struct effects *effects)
{
    struct machine *machine = &app->machine;
    if (step < ACCEPT_STEPS) {
        app->acceptance.results[step] = ACCEPT_OPEN;
    } else {
        app->acceptance = (struct acceptance){.first = 0};
    }
    machine_wipe_fingers(app);
    machine->scanned = SCANNED_NOTHING;
    if (machine->microphone == TRIAL_OVER) {
        machine->microphone = TRIAL_NONE;
    }
    if (printer_job_is_over((enum printer_job_state)machine->slip_state)) {
        machine->slip = 0;
        machine->slip_state = PRINTER_JOB_QUEUED;
    }
    move_on(app, effects);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch (action->kind) {
    case ACT_TRY:
        machine_try(app, (enum machine_part)action->arg, effects);
        return true;
    case ACT_CHOOSE:
        answer(app, (enum accept_result)action->arg, effects);
        return true;
    case ACT_PLACE_AGAIN:
        redo(app, action->arg, effects);
        return true;
    case ACT_REPRINT:
        app_print_page(app, effects);
        return true;
    default:
        return false;
    }
}

static void follow(struct app *app, [[maybe_unused]] struct effects *effects)
{
    app->machine.had_no_paper = app->machine.had_no_paper || app->printer == PRINTER_OUT;
}

const struct screen screen_acceptance = {.name = "acceptance",
                                         .phase = SCREEN_OF_STAFF,
                                         .is_entering = true,
                                         .prints = prints,
                                         .load = machine_load,
                                         .view = view,
                                         .act = act,
                                         .follow = follow};
