/* How the machine is: a line for each of its parts, with what to do about it. */
#include "kiosk/screens/maintenance/machine.h"

#include <string.h>

#include "base/str.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/devices.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/more.h"
#include "kiosk/screens/maintenance/acceptance.h"
#include "kiosk/screens/maintenance/entrance.h"
#include "kiosk/screens/maintenance/input_rows.h"
#include "kiosk/screens/maintenance/trial.h"

/* ---- words ---- */

static const struct part_face {
    const char *id;
    enum msg name, try; /* try: of its button; 0: it has none */
} faces[PART_COUNT] = {
    [PART_HUB] = {"hub", MSG_MACHINE_HUB, MSG_MACHINE_TRY_HUB},
    [PART_QUEUE] = {"queue", MSG_MACHINE_QUEUE, 0},
    [PART_DISPUTES] = {"disputes", MSG_MACHINE_DISPUTES, 0},
    [PART_PRINTER] = {"printer", MSG_MACHINE_PRINTER, MSG_MACHINE_TRY_PRINTER},
    [PART_SCANNER] = {"scanner", MSG_MACHINE_SCANNER, 0},
    [PART_TOUCH] = {"touch", MSG_MACHINE_TOUCH, MSG_MACHINE_TRY_TOUCH},
    [PART_SOUND] = {"sound", MSG_MACHINE_SOUND, MSG_MACHINE_TRY_SOUND},
    [PART_MICROPHONE] = {"microphone", MSG_MACHINE_MICROPHONE, MSG_MACHINE_TRY_MICROPHONE},
    [PART_DISK] = {"disk", MSG_MACHINE_DISK, 0},
    [PART_CLOCK] = {"clock", MSG_MACHINE_CLOCK, 0},
};

#define REMEDY_SAYS(name) 0
#define REMEDY_HELPS(name) MSG_MACHINE_##name##_DO
static const struct finding_words {
    enum msg says, remedy; /* remedy 0: there is nothing to do */
} words[FINDING_COUNT] = {
#define FINDING_WORDS(name, health, words)                                                         \
    [FINDING_##name] = {MSG_MACHINE_##name, REMEDY_##words(name)},
    FINDING_LIST(FINDING_WORDS)
#undef FINDING_WORDS
};

static const char *span_words(const struct canvas *canvas, int64_t seconds)
{
    seconds = seconds < 0 ? -seconds : seconds;
    return seconds < 2 * MINUTE_S ? TF(canvas, MSG_MACHINE_SECONDS, TN(canvas, seconds))
           : seconds < 2 * HOUR_S ? TF(canvas, MSG_MACHINE_MINUTES, TN(canvas, seconds / MINUTE_S))
           : seconds < 2 * DAY_S  ? TF(canvas, MSG_MACHINE_HOURS, TN(canvas, seconds / HOUR_S))
                                  : TF(canvas, MSG_MACHINE_DAYS, TN(canvas, seconds / DAY_S));
}

static const char *size_words(const struct canvas *canvas, int64_t bytes)
{
    int64_t mb = (bytes + (1 << 20) - 1) >> 20;
    return mb < 10 * 1024 ? arena_printf(canvas->arena, "%lld MB", (long long)mb)
                          : arena_printf(canvas->arena, "%lld GB", (long long)(mb >> 10));
}

static const char *scanned_words(const struct canvas *canvas)
{
    static const enum msg of[] = {[SCANNED_TICKET] = MSG_MACHINE_CODE_TICKET,
                                  [SCANNED_CARD] = MSG_MACHINE_CODE_CARD,
                                  [SCANNED_THING] = MSG_MACHINE_CODE_THING,
                                  [SCANNED_BADGE] = MSG_MACHINE_CODE_BADGE};
    return T(canvas, of[canvas->app->machine.scanned]);
}

/* What is said of a part, with its figures. */
static const char *finding_says(const struct canvas *canvas, enum finding finding)
{
    const struct app *app = canvas->app;
    const struct machine *machine = &app->machine;
    enum msg says = words[finding].says;
    instant since = app->setup.now - (app->setup.at_ms - app->offline_since_ms) / 1000;
    switch (finding) {
    case FINDING_HUB_OFF:
    case FINDING_HUB_AWAY:
        return TF(canvas, says, text_moment(canvas->arena, canvas->lang, since, app->setup.now));
    case FINDING_QUEUE_MOVES:
    case FINDING_QUEUE_HELD:
        return TF(canvas, says, TN(canvas, app->link.pending));
    case FINDING_QUEUE_WAITS:
    case FINDING_QUEUE_OLD:
        return TF(canvas, says, TN(canvas, app->link.pending),
                  span_words(canvas, machine->waits_s));
    case FINDING_DISPUTES_SOME:
        return TF(canvas, says, TN(canvas, (int64_t)machine->disputes_n));
    case FINDING_SCANNER_READ:
        return TF(canvas, says, scanned_words(canvas), machine->came);
    case FINDING_SCANNER_STRANGE:
        return TF(canvas, says, machine->came);
    case FINDING_TOUCH_GAPS:
        return TF(canvas, says, TN(canvas, FINGER_CELLS * FINGER_CELLS - machine->fingers.marked));
    case FINDING_DISK_GOOD:
    case FINDING_DISK_LOW:
    case FINDING_DISK_FULL:
        return TF(canvas, says, size_words(canvas, machine->disk.free),
                  size_words(canvas, machine->disk.database));
    case FINDING_CLOCK_GOOD:
    case FINDING_CLOCK_OFF:
        return TF(canvas, says, text_clock(canvas->arena, app->setup.now),
                  span_words(canvas, machine->offset_s));
    case FINDING_CLOCK_ALONE:
    case FINDING_CLOCK_UNKNOWN:
        return TF(canvas, says, text_clock(canvas->arena, app->setup.now));
    default:
        return T(canvas, says);
    }
}

static const char *finding_remedy(const struct canvas *canvas, enum finding finding)
{
    if (finding == FINDING_HUB_NEW) {
        return T(canvas, entrance_words(&canvas->app->link));
    }
    const char *address = canvas->app->link.address;
    if ((finding == FINDING_HUB_OFF || finding == FINDING_HUB_AWAY ||
         finding == FINDING_HUB_UNPROVED) &&
        address[0] != '\0') {
        return TF(canvas, MSG_MACHINE_HUB_TRIED_DO, T(canvas, words[finding].remedy), address);
    }
    return words[finding].remedy != 0 ? T(canvas, words[finding].remedy) : NULL;
}

/* ---- lines ---- */

/* A word, a colour and a shape. */
static void put_health(const struct canvas *canvas, enum fitness health, struct row *row)
{
    static const struct {
        const char *mark;
        enum msg word;
        enum tone tone;
    } of[] = {
        [HEALTH_GOOD] = {"check", MSG_MACHINE_GOOD, TONE_GOOD},
        [HEALTH_NOTHING] = {"minus", 0, TONE_GREY},
        [HEALTH_OPEN] = {"touch", MSG_MACHINE_OPEN, TONE_GREY},
        [HEALTH_LOOK] = {"mark-yellow", MSG_MACHINE_LOOK, TONE_YELLOW},
        [HEALTH_BROKEN] = {"mark-red", MSG_MACHINE_BROKEN, TONE_RED},
    };
    row->mark = of[health].mark;
    if (of[health].word != 0) {
        row->tag = (struct tag){.label = T(canvas, of[health].word), .tone = of[health].tone};
    }
}

struct row machine_row(const struct canvas *canvas, enum machine_part part)
{
    enum finding finding = machine_find(canvas->app, part);
    const struct part_face *face = &faces[part];
    struct row row = {.title = T(canvas, face->name),
                      .line = finding_says(canvas, finding),
                      .line2 = finding_remedy(canvas, finding)};
    put_health(canvas, finding_health(finding), &row);
    if (face->try != 0 && machine_can_try(canvas->app, part)) {
        struct button *button = arena_alloc(canvas->arena, sizeof *button);
        *button = (struct button){
            .tap = {.id = arena_printf(canvas->arena, "try.%s", face->id),
                    .action = {ACT_TRY, (int64_t)part, NULL}},
            .label = T(canvas, face->try),
            .size = BUTTON_INLINE,
        };
        row.button = button;
    }
    return row;
}

/* What is wrong, by name: the lines may take several pages. */
static const char *summary(const struct canvas *canvas)
{
    const char *names[PART_COUNT];
    size_t n = 0;
    for (enum fitness health = HEALTH_BROKEN; health >= HEALTH_LOOK; health--) {
        for (int part = 0; part < PART_COUNT; part++) {
            if (machine_has(canvas->app, (enum machine_part)part) &&
                finding_health(machine_find(canvas->app, (enum machine_part)part)) == health) {
                names[n++] = T(canvas, faces[part].name);
            }
        }
    }
    return n == 0 ? T(canvas, MSG_MACHINE_ALL_GOOD)
                  : TF(canvas, MSG_MACHINE_WRONG, text_join(canvas->arena, canvas->lang, names, n));
}

static const char *verdict_words(const struct canvas *canvas, const char *code, const char *reason)
{
    const char *verdict = text_word(canvas->lang, "verdict", code);
    const char *why = str_equal(reason, "none") ? NULL : text_word(canvas->lang, "reason", reason);
    const char *parts[] = {verdict ? verdict : code, why};
    return text_join(canvas->arena, canvas->lang, parts, why ? 2 : 1);
}

/* What was told here, and what the hub has decided. */
static void put_disputes(const struct canvas *canvas, struct column *column)
{
    const struct machine *machine = &canvas->app->machine;
    struct row *rows = arena_array(canvas->arena, DISPUTES_MAX, sizeof *rows);
    for (size_t i = 0; i < machine->disputes_n; i++) {
        const struct dispute *dispute = &machine->disputes[i];
        char number[NUMBER_SHOWN_SIZE];
        number_show(dispute->ticket, number);
        rows[i] = (struct row){
            .title = dispute->ticket[0] != '\0' ? arena_strdup(canvas->arena, number)
                                                : T(canvas, MSG_MACHINE_NO_TICKET),
            .line =
                TF(canvas, MSG_MACHINE_TOLD,
                   text_moment(canvas->arena, canvas->lang, dispute->at, canvas->app->setup.now),
                   verdict_words(canvas, dispute->told, dispute->told_why)),
            .line2 = TF(canvas, MSG_MACHINE_DECIDED,
                        verdict_words(canvas, dispute->decided, dispute->decided_why)),
        };
    }
    column_section(column, T(canvas, MSG_MACHINE_DISPUTES), NULL);
    column_rows(column, rows, machine->disputes_n);
    more_put_note(canvas, column, MSG_TROUBLE_MORE, (int64_t)machine->disputes_more);
}

/* ---- the page ---- */

/* Somebody of the staff has opened it, not whoever sets the machine up. */
static bool is_of_staff(const struct app *app)
{
    return !str_equal(app_location(app)->ref, MACHINE_OF_ANYBODY);
}

const char *machine_name(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct station *station =
        catalogue ? catalogue_find_station(catalogue, app->setup.station) : NULL;
    if (app->machine.kiosk[0] == '\0') {
        return NULL;
    }
    return kiosk_name_at(
        canvas->arena, canvas->lang,
        station ? canvas_text(canvas, station->name) : app->setup.station,
        kiosk_name_say(canvas->arena, canvas->lang, app->machine.kiosk, app->machine.given_name));
}

static void put_doors(struct column *column, const struct canvas *canvas)
{
    struct row *rows = arena_array(canvas->arena, 2, sizeof *rows);
    size_t n = 0;
    network_make_door(canvas, &rows[n++]);
    if (is_of_staff(canvas->app)) { /* Otherwise the bottom bar leads there. */
        rows[n++] = acceptance_row(canvas);
    }
    column_space(column);
    column_rows(column, rows, n);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    struct row *rows = arena_array(canvas->arena, PART_COUNT + SOUND_INPUTS_MAX, sizeof *rows);
    size_t n = 0;
    for (int part = 0; part < PART_COUNT; part++) {
        if (machine_has(app, (enum machine_part)part)) {
            rows[n++] = machine_row(canvas, (enum machine_part)part);
        }
        if (part == PART_MICROPHONE) {
            n += input_rows_make(canvas, rows + n);
        }
    }
    const char *name = machine_name(canvas);
    column_title(column, T(canvas, MSG_MACHINE_TITLE),
                 name ? TF(canvas, MSG_MACHINE_NAMED, name, summary(canvas)) : summary(canvas));
    column_content(column);
    column_space(column);
    column_rows(column, rows, n);
    if (is_of_staff(app) && app->machine.disputes_n > 0) {
        put_disputes(canvas, column);
    }
    /* The rows stay together, so that the last page does not hold one of them alone. */
    struct column trial = column_trial(column);
    put_doors(&trial, canvas);
    if (trial.chunk != column->chunk) {
        column_break(column);
    }
    put_doors(column, canvas);
}

/* Only a person can tell whether a sound came out. */
static void ask_if_heard(struct canvas *canvas, struct box *rest)
{
    const struct button answers[] = {
        {.tap = {.id = "sound.no", .action = {ACT_CHOOSE, HEARING_NO, NULL}},
         .label = T(canvas, MSG_MACHINE_SOUND_NO)},
        {.tap = {.id = "sound.yes", .action = {ACT_CHOOSE, HEARING_YES, NULL}},
         .label = T(canvas, MSG_MACHINE_SOUND_YES),
         .kind = BUTTON_FILLED}};
    chrome_bottom(canvas, rest, answers, 2);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button button = {.label = NULL};
    if (is_of_staff(app) && app->pause.is_on) {
        button = (struct button){.tap = {.id = "machine.resume", .action = {.kind = ACT_RESUME}},
                                 .label = T(canvas, MSG_MACHINE_RESUME),
                                 .icon = "check",
                                 .kind = BUTTON_FILLED};
    } else if (is_of_staff(app) && app_is_in_use(app)) {
        button =
            (struct button){.tap = {.id = "machine.pause", .action = {ACT_GO, SCREEN_PAUSE, ""}},
                            .label = T(canvas, MSG_PAUSED_BEGIN),
                            .icon = "lock"};
    } else if (!is_of_staff(app)) {
        button = (struct button){.tap = acceptance_row(canvas).button->tap,
                                 .label = T(canvas, MSG_ACCEPT_TITLE)};
    }
    if (machine_find(app, PART_SOUND) == FINDING_SOUND_PLAYED) {
        ask_if_heard(canvas, &rest);
    } else {
        chrome_bottom(canvas, &rest, &button, button.label ? 1 : 0);
    }
    if (app->visit.pausing.has_failed) {
        struct box top = {rest.x + app->style.margin_px, rest.y + app->style.gap_px,
                          rest.w - 2 * app->style.margin_px, 0};
        box_cut_top(&rest, app->style.gap_px +
                               widget_banner(&canvas->ui, top,
                                             &(struct banner){TONE_RED, "alert",
                                                              T(canvas, MSG_PAUSED_FAILED),
                                                              T(canvas, MSG_PAUSED_FAILED_DO)}));
    }
    chrome_column(canvas, rest, "list.machine", T(canvas, MSG_MACHINE_TITLE), body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_TRY) {
        machine_try(app, (enum machine_part)action->arg, effects);
        return true;
    }
    if (action->kind == ACT_CHOOSE) {
        app->machine.hearing = (enum hearing)action->arg;
        return true;
    }
    if (action->kind == ACT_RESUME && is_of_staff(app)) {
        app->visit.pausing.wanted = (struct pause){.is_on = false};
        effects_add(effects,
                    &(struct effect){.kind = EFFECT_PAUSE, .pause = &app->visit.pausing.wanted});
        return true;
    }
    return false;
}

const struct screen screen_machine = {.name = "machine",
                                      .phase = SCREEN_OF_STAFF,
                                      .is_entering = true,
                                      .load = machine_load,
                                      .view = view,
                                      .act = act};
