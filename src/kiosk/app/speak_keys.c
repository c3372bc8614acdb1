/* The keys that rule the voice. A plain keypad has only two to spare: * pauses, goes on and
 * repeats, / says the help, whose list gives the digits other meanings for a moment. */
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/speak.h"

static void say_msg(struct app *app, enum msg msg, int number, struct effects *effects)
{
    speak_aside(app, &msg, 1, number, effects);
}

/* The help is no text that somebody wants to hear to its end. */
static bool is_listening(const struct app *app)
{
    return speak_is_reading(app) && !app->visit.speaking.is_aside;
}

void speak_volume(struct app *app, int step, struct effects *effects)
{
    int wanted = app->visit.volume + (step > 0 ? 1 : -1);
    if (wanted >= VOLUME_LEAST && wanted <= VOLUME_MOST) {
        app->visit.volume = wanted;
        app->is_stale = true;
        effects_add(effects, &(struct effect){.kind = EFFECT_VOLUME, .arg = wanted});
    }
    if (!is_listening(app)) {
        say_msg(app, MSG_SPEAK_LOUDNESS, app->visit.volume, effects);
    }
}

static void change_pace(struct app *app, int step, struct effects *effects)
{
    struct speaking *speaking = &app->visit.speaking;
    int wanted = speaking->pace + step;
    speaking->pace = wanted < PACE_LEAST || wanted > PACE_MOST ? speaking->pace : wanted;
    if (is_listening(app)) {
        speak_say(app, speaking->what, speaking->line, effects);
    } else {
        say_msg(app, MSG_SPEAK_PACE, speaking->pace - PACE_LEAST + 1, effects);
    }
}

static void repeat(struct app *app, struct effects *effects)
{
    const struct speaking *speaking = &app->visit.speaking;
    if (speaking->said.lines > 0) {
        speak_say(app, speaking->what, 0, effects);
    } else {
        speak_page(app, effects);
    }
}

/* It goes on at the beginning of the sentence. */
static void pause_or_go_on(struct app *app, struct effects *effects)
{
    struct speaking *speaking = &app->visit.speaking;
    if (app->is_speaking && (!speaking->is_aside || speak_is_reading(app))) {
        speaking->is_paused = speaking->is_paused || !speaking->is_aside;
        speak_hush(app, effects);
    } else if (speaking->is_paused) {
        speak_say(app, speaking->what, speaking->line, effects);
    } else {
        repeat(app, effects);
    }
}

static void help(struct app *app, uint32_t key, struct effects *effects)
{
    enum msg msgs[4] = {key == EVENT_KEY_PAD_SLASH ? MSG_SPEAK_HELP_KEYPAD
                                                   : MSG_SPEAK_HELP_KEYBOARD,
                        MSG_SPEAK_HELP_DIGITS};
    size_t n = 2;
    if (call_is_offered(app)) {
        msgs[n++] = MSG_SPEAK_HELP_CALL;
    }
    if (!app->visit.speaking.has_headphones) {
        msgs[n++] = MSG_SPEAK_HELP_HEADPHONES;
    }
    speak_aside(app, msgs, n, 0, effects);
    app->visit.speaking.help_until_ms = INT64_MAX;
}

static void mute(struct app *app, struct effects *effects)
{
    struct speaking *speaking = &app->visit.speaking;
    speaking->is_asked = speaking->is_guiding = false;
    speaking->is_muted = true;
    say_msg(app, MSG_SPEAK_MUTED, 0, effects);
}

bool speak_takes_digit(const struct app *app)
{
    return app->setup.at_ms < app->visit.speaking.help_until_ms;
}

static void take_digit(struct app *app, uint32_t digit, struct effects *effects)
{
    if (digit == 1 || digit == 2) {
        change_pace(app, digit == 1 ? -1 : 1, effects);
    } else if (digit == 3 || digit == 4) {
        speak_volume(app, digit == 3 ? -1 : 1, effects);
    } else if (digit == 5) {
        speak_page(app, effects);
    } else if (digit == 0) {
        mute(app, effects);
    } else if (digit == 9 && call_is_offered(app) && app->visit.idle.state == IDLE_NO) {
        call_tap(app, effects);
        speak_prompt(app);
    } else {
        speak_ring(app);
        speak_prompt(app);
    }
    app->visit.speaking.help_until_ms = 0;
}

static void take_key(struct app *app, uint32_t key, struct effects *effects)
{
    switch (key) {
    case EVENT_KEY_REPEAT:
        repeat(app, effects);
        break;
    case EVENT_KEY_PAUSE:
    case EVENT_KEY_PAD_STAR:
        pause_or_go_on(app, effects);
        break;
    case EVENT_KEY_SLOWER:
    case EVENT_KEY_FASTER:
        change_pace(app, key == EVENT_KEY_SLOWER ? -1 : 1, effects);
        break;
    case EVENT_KEY_QUIETER:
    case EVENT_KEY_LOUDER:
        speak_volume(app, key == EVENT_KEY_QUIETER ? -1 : 1, effects);
        break;
    default:
        help(app, key, effects);
        break;
    }
}

bool speak_key(struct app *app, uint32_t key, struct effects *effects)
{
    struct speaking *speaking = &app->visit.speaking;
    if (key >= EVENT_KEY_PAD_0 && key <= EVENT_KEY_PAD_9 && speak_takes_digit(app)) {
        take_digit(app, key - EVENT_KEY_PAD_0, effects);
        return true;
    }
    if (key < EVENT_KEY_PAD_STAR || key > EVENT_KEY_LOUDER) {
        return false;
    }
    speak_try_again(app);
    if (speak_is_on(app) || (app->is_speaking && !speaking->is_muted)) {
        take_key(app, key, effects);
    } else if (app->setup.can_speak) { /* any of them asks for it */
        speaking->is_muted = false;
        speaking->is_guiding = speaking->is_prompted = true;
        speaking->page = 0;
    }
    return true;
}

void speak_headphones(struct app *app, bool is_in, struct effects *effects)
{
    struct speaking *speaking = &app->visit.speaking;
    enum { PLUGS_MOST = 10 }; /* more often only a worn jack does it, and would hold the visit */
    if (is_in) {
        speak_try_again(app);
    }
    if (is_in ? !app->setup.can_speak || speaking->plugs++ >= PLUGS_MOST
              : !speaking->has_headphones) {
        return;
    }
    /* Nothing of what was for them alone goes on, or is repeated, in the hall. */
    speak_forget(app, effects);
    speaking->has_headphones = speaking->is_guiding = speaking->is_prompted = is_in;
    speaking->is_asked = speaking->is_muted = speaking->is_paused = false;
    speaking->page = 0;
    app->is_stale = true;
    if (is_in && app_screen(app)->phase == SCREEN_BEFORE_VISIT) {
        app_home(app);
    }
}
