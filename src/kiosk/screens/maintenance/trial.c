#include "kiosk/screens/maintenance/trial.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/text.h"
#include "core/store/ops/replica.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/speak.h"
#include "kiosk/app/visit.h"

/* Between two looks at the disk while the page is open. */
enum { LOOK_MS = 10 * 1000 };
/* What was decided otherwise is listed for so long: by then its visitor was told, or came. */
enum { DISPUTES_S = 7 * DAY_S };
/* Who tries the microphone speaks for so long. */
enum { RECORD_S = 3 };

void machine_load(struct app *app)
{
    struct machine *machine = &app->machine;
    struct store *store = app->setup.store;
    if (!store || !app->link.is_enrolled ||
        !store_meta_get(store, "kiosk", machine->kiosk, sizeof machine->kiosk)) {
        machine->kiosk[0] = '\0';
    } else {
        kiosk_name_read(store, machine->kiosk, machine->given_name);
    }
    if (!store || app->setup.is_alone) {
        return;
    }
    machine->waits_s = query_outbox_age_s(store);
    machine->disputes_n =
        query_disputes(store, app->setup.now - DISPUTES_S, machine->disputes, DISPUTES_MAX);
    machine->disputes_more =
        machine->disputes_n < DISPUTES_MAX
            ? 0
            : query_count_disputes(store, app->setup.now - DISPUTES_S) - DISPUTES_MAX;
    machine->has_offset = replica_offset(store, &machine->offset_s);
}

/* ---- trying things out ---- */

static bool prints(const struct machine *machine)
{
    return machine->slip != 0 && !printer_job_is_over((enum printer_job_state)machine->slip_state);
}

bool machine_can_try(const struct app *app, enum machine_part part)
{
    const struct machine *machine = &app->machine;
    switch (part) {
    case PART_HUB:
        return app->link.state == LINK_OFFLINE && !app->link.is_refused &&
               (app->link.is_enrolled || app->link.has_token);
    case PART_PRINTER:
        return app->printer != PRINTER_NONE && !prints(machine);
    case PART_TOUCH:
        return true;
    case PART_SOUND:
        return (app->setup.can_speak || app->lasting.has_lost_sound) &&
               machine->sound != TRIAL_UNDER_WAY;
    case PART_MICROPHONE:
        return app->setup.can_record && machine->microphone != TRIAL_UNDER_WAY;
    default:
        return false;
    }
}

static void ask_microphone(struct app *app, enum note_command command, struct effects *effects)
{
    effects_add(effects, &(struct effect){.kind = EFFECT_NOTE,
                                          .note = command,
                                          .arg = app->machine.recording,
                                          .volume = app->visit.volume});
}

void machine_try(struct app *app, enum machine_part part, struct effects *effects)
{
    struct machine *machine = &app->machine;
    if (!machine_can_try(app, part)) {
        return;
    }
    switch (part) {
    case PART_HUB:
        effects_add(effects, &(struct effect){.kind = EFFECT_LINK_RETRY});
        break;
    case PART_PRINTER:
        machine->slip = app_number(app);
        machine->slip_state = PRINTER_JOB_QUEUED;
        effects_add(effects, &(struct effect){.kind = EFFECT_PRINT_TEST, .arg = machine->slip});
        break;
    case PART_TOUCH:
        app_go(app, SCREEN_FINGERS, "");
        break;
    case PART_SOUND:
        speak_try_again(app);
        machine->sound = TRIAL_UNDER_WAY;
        machine->hearing = HEARING_UNSAID;
        machine->had_headphones = app->visit.speaking.has_headphones;
        speak_text(app, text_get(app->visit.lang, MSG_MACHINE_SENTENCE), effects);
        break;
    case PART_MICROPHONE:
        machine->microphone = TRIAL_UNDER_WAY;
        machine->recording = app_number(app);
        machine->was_steady = false;
        ask_microphone(app, NOTE_TRY, effects);
        break;
    default:
        break;
    }
}

/* What was said is heard again at once, and then gone. */
static void take_note(struct app *app, const struct note_news *news, struct effects *effects)
{
    struct machine *machine = &app->machine;
    if (machine->microphone != TRIAL_UNDER_WAY || news->id != machine->recording) {
        return;
    }
    switch (news->kind) {
    case NOTE_RECORDING:
        machine->inputs = news->inputs;
        app->is_stale = true;
        if (news->seconds >= RECORD_S) {
            ask_microphone(app, NOTE_STOP, effects);
        }
        return;
    case NOTE_READY:
        machine->was_steady = news->is_steady;
        ask_microphone(app, NOTE_PLAY, effects);
        return;
    case NOTE_PLAYED:
        ask_microphone(app, NOTE_DROP, effects);
        break;
    case NOTE_FAILED:
    case NOTE_SILENT:
        break;
    case NOTE_HEARD:
    case NOTE_UNANSWERED:
        return;
    }
    machine->microphone = TRIAL_OVER;
    app->is_stale = true;
}

/* ---- fingers ---- */

static void mark(struct app *app, const struct box *field, int x, int y)
{
    struct fingers *fingers = &app->machine.fingers;
    if (!box_contains(*field, x, y)) {
        return;
    }
    int row = (y - field->y) * FINGER_CELLS / field->h;
    int column = (x - field->x) * FINGER_CELLS / field->w;
    if (!fingers->is_marked[row][column]) {
        fingers->is_marked[row][column] = true;
        fingers->marked++;
        app->is_stale = true;
    }
}

/* A quick finger is told of in steps wider than a cell. */
static void mark_way(struct app *app, const struct box *field, int x, int y)
{
    const struct fingers *fingers = &app->machine.fingers;
    enum { STEPS = 2 * FINGER_CELLS };
    for (int i = 1; i <= STEPS; i++) {
        mark(app, field, fingers->x + (x - fingers->x) * i / STEPS,
             fingers->y + (y - fingers->y) * i / STEPS);
    }
}

static void take_touch(struct app *app, const struct event *event)
{
    struct fingers *fingers = &app->machine.fingers;
    const struct draw_cmd *cmd =
        app_location(app)->screen == SCREEN_FINGERS && app->visit.idle.state == IDLE_NO
            ? draw_find_id(app_frame(app), "touch.field")
            : NULL;
    if (!cmd || event->kind == EVENT_TOUCH_UP || event->kind == EVENT_TOUCH_LOST) {
        fingers->is_down = false;
        return;
    }
    struct box field = cmd->box;
    if (event->kind == EVENT_TOUCH_DOWN) {
        mark(app, &field, event->x, event->y);
    } else if (fingers->is_down && fingers->finger == event->finger) {
        visit_touched(app, event->at_ms);
        mark_way(app, &field, event->x, event->y);
    } else {
        return;
    }
    fingers->is_down = true;
    fingers->finger = event->finger;
    fingers->x = event->x;
    fingers->y = event->y;
}

void machine_wipe_fingers(struct app *app)
{
    app->machine.fingers = (struct fingers){.marked = 0};
}

/* ---- open and left ---- */

static void take(struct app *app, const struct event *event, struct effects *effects)
{
    struct machine *machine = &app->machine;
    switch (event->kind) {
    case EVENT_TOUCH_DOWN:
    case EVENT_TOUCH_MOVE:
    case EVENT_TOUCH_UP:
    case EVENT_TOUCH_LOST:
        take_touch(app, event);
        break;
    case EVENT_NOTE:
        take_note(app, event->note, effects);
        break;
    case EVENT_DISK:
        machine->disk = event->disk;
        app->is_stale = true;
        break;
    case EVENT_PRINT_JOB:
        if (event->job == machine->slip) {
            machine->slip_state = event->job_state;
            app->is_stale = true;
        }
        break;
    default:
        break;
    }
    machine->is_printing = prints(machine) && machine->slip_state != PRINTER_JOB_WAITING;
}

static void leave(struct app *app, struct effects *effects)
{
    struct machine *machine = &app->machine;
    effects_add(effects, &(struct effect){.kind = EFFECT_PRINTER_WATCH, .arg = 0});
    if (prints(machine)) {
        effects_add(effects, &(struct effect){.kind = EFFECT_PRINT_CANCEL, .arg = machine->slip});
    }
    if (machine->microphone == TRIAL_UNDER_WAY) {
        ask_microphone(app, NOTE_DROP, effects);
    }
    memset(machine, 0, sizeof *machine);
}

void machine_follow(struct app *app, const struct event *event, struct effects *effects)
{
    struct machine *machine = &app->machine;
    if (!app_is_on_trail(app, SCREEN_MACHINE)) {
        if (machine->is_open) {
            leave(app, effects);
        }
        return;
    }
    if (!machine->is_open) {
        machine->is_open = true;
        effects_add(effects, &(struct effect){.kind = EFFECT_PRINTER_WATCH, .arg = 1});
    }
    take(app, event, effects);
    if (app->setup.at_ms >= machine->look_at_ms) {
        machine->look_at_ms = app->setup.at_ms + LOOK_MS;
        effects_add(effects, &(struct effect){.kind = EFFECT_DISK});
    }
    if (machine->sound == TRIAL_UNDER_WAY && !app->is_speaking) {
        machine->sound = app->setup.can_speak ? TRIAL_OVER : TRIAL_NONE;
        app->is_stale = true;
    }
}
