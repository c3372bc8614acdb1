#include "kiosk/app/typing.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/text.h"
#include "kiosk/app/screen.h"

bool typing_is_on(const struct app *app)
{
    const struct screen *screen = app_screen(app);
    return screen->types && screen->types(app);
}

bool typing_is_address(const struct app *app)
{
    const struct screen *screen = app_screen(app);
    return screen->written_address && screen->written_address(app) != NULL;
}

const char *typing_address_word(enum lang lang, int word)
{
    static const enum msg words[PAD_ADDRESS_WORDS] = {MSG_PAD_BUILDING, MSG_PAD_UNIT, MSG_PAD_FLOOR,
                                                      MSG_PAD_ROOM, MSG_PAD_NUMBER};
    return text_get(lang, words[word]);
}

/* The visitor's way to write anything but an address. */
static enum pad_mode usual_mode(const struct app *app)
{
    if (app->visit.typing.is_chosen) {
        return app->visit.typing.mode;
    }
    if (app->visit.lang == LANG_EN) {
        return PAD_LATIN;
    }
    bool writes = app->visit.visitor == VISITOR_ELDER ||
                  (app->visit.type_scale == SCALE_LARGE && !app->visit.has_keys &&
                   !clerk_is_in(&app->visit.staff.clerk));
    return writes ? PAD_INK : PAD_PINYIN;
}

enum pad_mode typing_mode(const struct app *app)
{
    return typing_is_address(app) && !app->visit.typing.has_left_address_keys ? PAD_ADDRESS
                                                                              : usual_mode(app);
}

static bool has_letters(const struct app *app)
{
    return app->visit.typing.now.letters[0] != '\0';
}

static bool is_answered(const struct typing *typing)
{
    return typing->news.serial == typing->now.serial;
}

const char *typing_guess(const struct app *app)
{
    const struct typing *typing = &app->visit.typing;
    bool is_read = typing->now.ink.n_strokes > 0 && typing->news.answer.n > 0;
    return is_read ? typing->news.answer.items[0].text : "";
}

bool typing_must_choose(const struct app *app)
{
    const struct typing *typing = &app->visit.typing;
    return app_screen(app)->written_name && has_letters(app) &&
           (!is_answered(typing) || typing->news.answer.n > 0);
}

const char *typing_composed(const struct app *app)
{
    return has_letters(app) ? app->visit.typing.now.letters : typing_guess(app);
}

/* ---- questions ---- */

static void forget_answer(struct typing *typing)
{
    wipe_memory(&typing->news, sizeof typing->news);
    typing->now.serial++;
    typing->is_open = false;
    typing->page = 0;
}

static_assert(ENTRY_FUZZY_IN_ING == 1 << 6, "in the order of FUZZY_SOUND_LIST");

static enum entry_fuzzy fuzzy_of(const struct app *app)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct station *station =
        catalogue ? catalogue_find_station(catalogue, app->setup.station) : NULL;
    return station ? (enum entry_fuzzy)station->fuzzy_sounds : ENTRY_FUZZY_NONE;
}

static enum entry_purpose purpose_of(const struct app *app)
{
    const struct screen *screen = app_screen(app);
    if (screen->written_name == NULL) {
        return ENTRY_TEXT;
    }
    return screen->written_name(app)[0] == '\0' ? ENTRY_NAME : ENTRY_GIVEN_NAME;
}

static void ask(struct app *app, enum entry_ask what, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    typing->now.ask = what;
    typing->now.serial = app_number(app);
    typing->now.fuzzy = fuzzy_of(app);
    typing->now.purpose = purpose_of(app);
    typing->was_asked = true;
    effects_add(effects, &(struct effect){.kind = EFFECT_ENTRY, .entry = &typing->now});
}

/* Has new strokes recognised at once. Returns whether their candidates have yet to come. */
static bool await_ink(struct app *app, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    pen_lift(app);
    if (typing->recognise_at_ms > 0) {
        typing->recognise_at_ms = 0;
        ask(app, ENTRY_ASK_INK, effects);
    }
    return typing->now.ink.n_strokes > 0 && !is_answered(typing);
}

/* The letters changed. */
static void ask_letters(struct app *app, struct effects *effects)
{
    app->visit.typing.page = 0;
    if (has_letters(app)) {
        ask(app, ENTRY_ASK_PINYIN, effects);
    } else {
        forget_answer(&app->visit.typing);
    }
}

static void clear_letters(struct typing *typing)
{
    wipe_memory(typing->now.letters, sizeof typing->now.letters);
    forget_answer(typing);
}

static void clear_ink(struct typing *typing)
{
    wipe_memory(&typing->now.ink, sizeof typing->now.ink);
    typing->recognise_at_ms = 0;
    typing->is_drawing = false;
    forget_answer(typing);
}

/* ---- into the text ---- */

static void give_point(struct app *app, uint32_t point, struct effects *effects)
{
    const struct screen *screen = app_screen(app);
    if (screen->key) {
        screen->key(app, point, effects);
    }
}

static void give_text(struct app *app, const char *text, struct effects *effects)
{
    size_t len = strlen(text);
    for (size_t at = 0, bytes; at < len; at += bytes) {
        give_point(app, utf8_next(text + at, len - at, &bytes), effects);
    }
}

/* In English, spaces divide the word from the numbers around it. */
static void give_address_word(struct app *app, int word, struct effects *effects)
{
    const char *text = typing_is_address(app) ? app_screen(app)->written_address(app) : "";
    const char *space = app->visit.lang == LANG_EN ? " " : "";
    if (text[0] != '\0' && text[strlen(text) - 1] != ' ') {
        give_text(app, space, effects);
    }
    give_text(app, typing_address_word(app->visit.lang, word), effects);
    give_text(app, space, effects);
}

static void give_letters(struct app *app, struct effects *effects)
{
    char letters[ENTRY_LETTERS_MAX + 1];
    memcpy(letters, app->visit.typing.now.letters, sizeof letters);
    clear_letters(&app->visit.typing);
    give_text(app, letters, effects);
}

/* The letters a candidate stands for are done with; those after it are asked for again. */
static void drop_letters(struct app *app, int n, struct effects *effects)
{
    char *letters = app->visit.typing.now.letters;
    size_t len = strlen(letters), done = n > 0 && (size_t)n < len ? (size_t)n : len;
    while (letters[done] == '\'') {
        done++;
    }
    memmove(letters, letters + done, len + 1 - done);
    wipe_memory(letters + (len - done), sizeof app->visit.typing.now.letters - (len - done));
    app->visit.typing.is_open = false;
    ask_letters(app, effects);
}

static void choose(struct app *app, int64_t index, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    if (index < 0 || index >= typing->news.answer.n) {
        return;
    }
    struct entry_candidate chosen = typing->news.answer.items[index];
    give_text(app, chosen.text, effects);
    if (has_letters(app)) {
        drop_letters(app, chosen.letters, effects);
    } else {
        clear_ink(typing);
    }
}

/* What is under way becomes text: the best candidate, or the letters where there is none or where
 * letters are looked for as they stand. A name also stays in letters. */
static void settle(struct app *app, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    if (typing_guess(app)[0] != '\0') {
        choose(app, 0, effects);
    }
    if (!has_letters(app)) {
        return;
    }
    bool takes_letters = app_screen(app)->takes_letters || typing_must_choose(app);
    if (!takes_letters && is_answered(typing) && typing->news.answer.n > 0) {
        struct entry_candidate first = typing->news.answer.items[0];
        size_t len = strlen(typing->now.letters), done = (size_t)first.letters;
        give_text(app, first.text, effects);
        if (done > 0 && done < len) {
            memmove(typing->now.letters, typing->now.letters + done, len + 1 - done);
        } else {
            clear_letters(typing);
        }
    }
    give_letters(app, effects);
}

static void take_first(struct app *app, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    if (is_answered(typing) && typing->news.answer.n > 0) {
        choose(app, 0, effects);
    } else {
        give_letters(app, effects);
    }
}

static bool is_surname(const struct catalogue *catalogue, const char *text)
{
    for (size_t i = 0; i < catalogue->surnames_len; i++) {
        if (str_equal(catalogue->surnames[i], text)) {
            return true;
        }
    }
    return false;
}

/* Where a name begins, of the characters that are nearly as good a surname is the likeliest. */
static void prefer_surname(struct app *app)
{
    enum { NEARLY_AS_GOOD = 3 };
    struct entry_answer *answer = &app->visit.typing.news.answer;
    for (int i = 0; i < answer->n && i < NEARLY_AS_GOOD; i++) {
        struct entry_candidate candidate = answer->items[i];
        if (is_surname(app->setup.catalogue, candidate.text)) {
            memmove(answer->items + 1, answer->items, (size_t)i * sizeof candidate);
            answer->items[0] = candidate;
            return;
        }
    }
}

static void release_keys(struct app *app, bool can_wait, struct effects *effects);

void typing_answered(struct app *app, const struct event *event, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    if (event->entry->serial != typing->now.serial) {
        return;
    }
    typing->news = *event->entry;
    if (typing_guess(app)[0] != '\0' && purpose_of(app) == ENTRY_NAME) {
        prefer_surname(app);
    }
    app->is_stale = true;
    release_keys(app, true, effects);
}

/* ---- keys ---- */

static bool add_letter(struct app *app, char letter, struct effects *effects)
{
    char *letters = app->visit.typing.now.letters;
    size_t len = strlen(letters);
    if (len == ENTRY_LETTERS_MAX || (letter == '\'' && letters[len - 1] == '\'')) {
        return true;
    }
    letters[len] = letter;
    app->visit.typing.is_open = false;
    ask_letters(app, effects);
    return true;
}

static void drop_letter(struct app *app, struct effects *effects)
{
    char *letters = app->visit.typing.now.letters;
    letters[strlen(letters) - 1] = '\0';
    ask_letters(app, effects);
}

/* A key while there are letters under way. */
static bool key_composing(struct app *app, uint32_t key, struct effects *effects)
{
    if (key == '\'') {
        return add_letter(app, '\'', effects);
    }
    switch (key) {
    case KEY_SPACE:
        take_first(app, effects);
        return true;
    case EVENT_KEY_DELETE:
        drop_letter(app, effects);
        return true;
    case EVENT_KEY_ENTER:
        give_letters(app, effects);
        return true;
    case EVENT_KEY_ESCAPE:
        clear_letters(&app->visit.typing);
        return true;
    case KEY_DONE:
        settle(app, effects);
        return true;
    default:
        break;
    }
    if (key >= '1' && key <= '9' && (int)(key - '1') < app->visit.typing.news.answer.n) {
        choose(app, key - '1', effects);
        return true;
    }
    /* A sign or a capital follows what is under way. */
    settle(app, effects);
    return false;
}

static void change_mode(struct app *app, enum pad_mode mode, struct effects *effects);

static bool take_key(struct app *app, uint32_t key, struct effects *effects)
{
    if (typing_mode(app) == PAD_ADDRESS && key >= 'a' && key <= 'z') {
        app->visit.typing.has_left_address_keys = true; /* A physical keyboard needs no switch. */
    }
    if (typing_mode(app) == PAD_INK && !app->visit.typing.is_chosen && key >= 'a' && key <= 'z') {
        change_mode(app, PAD_PINYIN, effects);
    }
    if (typing_mode(app) == PAD_PINYIN && key >= 'a' && key <= 'z') {
        return add_letter(app, (char)key, effects);
    }
    if (key == KEY_DELETE && app->visit.typing.now.ink.n_strokes > 0) {
        clear_ink(&app->visit.typing);
        return true;
    }
    if (key == KEY_CLEAR) {
        clear_letters(&app->visit.typing);
        clear_ink(&app->visit.typing);
        return false;
    }
    if (typing_guess(app)[0] != '\0') {
        choose(app, 0, effects);
    }
    return has_letters(app) && key_composing(app, key, effects);
}

/* A space, a digit or a sign chooses a candidate, so it waits until the candidates are there. */
static bool hold_key(struct app *app, uint32_t key, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    bool is_character = key >= KEY_SPACE && key < EVENT_KEY_FIRST;
    bool chooses = is_character && key != '\'' && (key < 'a' || key > 'z');
    bool must_wait = typing->held_n > 0 ? is_character || key == KEY_DELETE
                                        : chooses && has_letters(app) && !is_answered(typing);
    must_wait = must_wait || ((is_character || key == EVENT_KEY_ENTER) && await_ink(app, effects));
    if (!must_wait || typing->held_n == KEYS_HELD_MAX) {
        return false;
    }
    typing->held[typing->held_n++] = key;
    return true;
}

/* Types the keys that were held. If they cannot wait, letters without an answer stay letters. */
static void release_keys(struct app *app, bool can_wait, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    uint32_t keys[KEYS_HELD_MAX];
    int n = typing->held_n;
    memcpy(keys, typing->held, sizeof keys);
    wipe_memory(typing->held, sizeof typing->held);
    typing->held_n = 0;
    for (int i = 0; i < n; i++) {
        if (!(can_wait && hold_key(app, keys[i], effects)) && !take_key(app, keys[i], effects)) {
            give_point(app, keys[i], effects);
        }
    }
    wipe_memory(keys, sizeof keys);
}

bool typing_key(struct app *app, uint32_t key, struct effects *effects)
{
    if (!typing_is_on(app)) {
        return false;
    }
    if (hold_key(app, key, effects)) {
        return true;
    }
    release_keys(app, false, effects);
    return take_key(app, key, effects);
}

/* ---- commands ---- */

static void change_mode(struct app *app, enum pad_mode mode, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    enum pad_mode before = usual_mode(app);
    settle(app, effects);
    clear_ink(typing);
    typing->has_left_address_keys = mode != PAD_ADDRESS;
    if (mode == PAD_ADDRESS) {
        return;
    }
    if (mode == PAD_SIGNS && before != PAD_SIGNS) {
        typing->letters_mode = before;
    }
    typing->mode = mode;
    typing->is_chosen = true;
}

static void undo_stroke(struct app *app, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    struct ink *ink = &typing->now.ink;
    if (ink->n_strokes == 0 || typing->is_drawing) {
        return;
    }
    pen_drop(typing);
    if (ink->n_strokes == 0) {
        clear_ink(typing);
    } else {
        ask(app, ENTRY_ASK_INK, effects);
    }
}

static void command(struct app *app, enum pad_command command, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    switch (command) {
    case PAD_TO_PINYIN:
        change_mode(app, PAD_PINYIN, effects);
        break;
    case PAD_TO_INK:
        change_mode(app, PAD_INK, effects);
        break;
    case PAD_TO_LATIN:
        change_mode(app, PAD_LATIN, effects);
        break;
    case PAD_TO_SIGNS:
        change_mode(app, PAD_SIGNS, effects);
        break;
    case PAD_TO_LETTERS:
        change_mode(app, typing->letters_mode, effects);
        break;
    case PAD_TO_ADDRESS:
        change_mode(app, PAD_ADDRESS, effects);
        break;
    case PAD_WORD_BUILDING:
    case PAD_WORD_UNIT:
    case PAD_WORD_FLOOR:
    case PAD_WORD_ROOM:
    case PAD_WORD_NUMBER:
        give_address_word(app, (int)command - PAD_WORD_BUILDING, effects);
        break;
    case PAD_SHIFT:
        typing->key_case = typing->key_case == KEYS_LOWER ? KEYS_UPPER : KEYS_LOWER;
        break;
    case PAD_OPEN:
    case PAD_CLOSE:
        typing->is_open = command == PAD_OPEN;
        typing->page = 0;
        break;
    case PAD_LIST_BACK:
    case PAD_LIST_ON:
        typing->page += command == PAD_LIST_ON ? 1 : -1;
        break;
    case PAD_UNDO_STROKE:
        undo_stroke(app, effects);
        break;
    case PAD_DRAW_AGAIN:
        clear_ink(typing);
        break;
    }
}

/* ACT_KEY of a pad on the screen. */
static bool pad_key(struct app *app, uint32_t key, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    if (typing_key(app, key, effects)) {
        return true;
    }
    if (key == KEY_DONE) {
        return false; /* the screen's */
    }
    give_point(app, key, effects);
    typing->key_case = KEYS_LOWER;
    return true;
}

/* Any action may leave the field, unless it is listed here. */
static bool ends_writing(int kind)
{
    static const int staying[] = {ACT_KEY,     ACT_PAD,      ACT_CANDIDATE, ACT_INK,   ACT_FOCUS,
                                  ACT_FILTER,  ACT_PAGE,     ACT_LARGE,     ACT_THEME, ACT_REACH,
                                  ACT_MISSING, ACT_CONTINUE, ACT_END};
    for (size_t i = 0; i < sizeof staying / sizeof staying[0]; i++) {
        if (kind == staying[i]) {
            return false;
        }
    }
    return true;
}

/* Whether the action waits until the ink is recognised. A call for help never waits. */
static bool needs_ink(const struct action *action)
{
    int64_t arg = action->arg;
    switch ((enum action_kind)action->kind) {
    case ACT_KEY:
        return arg == KEY_DONE;
    case ACT_PAD:
        return arg <= PAD_TO_LETTERS || arg == PAD_TO_ADDRESS;
    case ACT_GO:
        return arg != SCREEN_SOS && arg != SCREEN_RESPONSE;
    case ACT_SOS:
    case ACT_CALL:
        return false;
    default:
        return ends_writing(action->kind);
    }
}

void typing_finish(struct app *app, struct effects *effects)
{
    if (typing_is_on(app)) {
        release_keys(app, false, effects);
        settle(app, effects);
    }
}

bool typing_take_waiting(struct app *app, struct waiting_tap *out)
{
    struct typing *typing = &app->visit.typing;
    if (!typing->waiting.is_set || !typing_is_settled(app)) {
        return false;
    }
    *out = typing->waiting;
    typing->waiting = (struct waiting_tap){0};
    return true;
}

bool typing_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_KEY && action->arg == KEY_DELETE && app->visit.typing.has_repeated) {
        app->visit.typing.has_repeated = false; /* the release at the end of a long press */
        return true;
    }
    if (!typing_is_on(app)) {
        return false;
    }
    app->visit.typing.waiting.is_set = false;
    if (needs_ink(action) && await_ink(app, effects)) {
        struct waiting_tap *tap = &app->visit.typing.waiting;
        *tap = (struct waiting_tap){.is_set = true, .kind = action->kind, .arg = action->arg};
        (void)str_copy(tap->ref, sizeof tap->ref, action->ref != NULL ? action->ref : "");
        return true;
    }
    if (action->kind != ACT_KEY) {
        release_keys(app, false, effects);
    }
    if (ends_writing(action->kind) && !(action->kind == ACT_ADDRESS && typing_must_choose(app))) {
        settle(app, effects);
    }
    switch ((enum action_kind)action->kind) {
    case ACT_KEY:
        return pad_key(app, (uint32_t)action->arg, effects);
    case ACT_PAD:
        command(app, (enum pad_command)action->arg, effects);
        return true;
    case ACT_CANDIDATE:
        choose(app, action->arg, effects);
        return true;
    case ACT_INK:
        return true; /* a tap is a dot, and drawn */
    default:
        return false;
    }
}

/* ---- finger ---- */

static bool holds_delete(const struct app *app)
{
    return app->visit.touch.is_down && app->visit.touch.action.kind == ACT_KEY &&
           app->visit.touch.action.arg == KEY_DELETE;
}

void typing_pressed(struct app *app, const struct draw_cmd *hit, const struct event *event)
{
    struct typing *typing = &app->visit.typing;
    typing->has_repeated = false;
    typing->repeat_at_ms = holds_delete(app) ? event->at_ms + REPEAT_FIRST_MS : 0;
    if (hit->node.action.kind == ACT_INK) {
        pen_down(app, &hit->box, event);
    }
}

void typing_released(struct app *app)
{
    app->visit.typing.has_repeated = false;
}

/* ---- time ---- */

/* As if it was touched once more. */
static void give_key(struct app *app, const struct action *key, struct effects *effects)
{
    const struct screen *screen = app_screen(app);
    if (!typing_act(app, key, effects) && screen->act) {
        (void)screen->act(app, key, effects);
    }
    app->is_stale = true;
}

void typing_time(struct app *app, struct effects *effects)
{
    struct typing *typing = &app->visit.typing;
    int64_t now = app->setup.at_ms;
    if (typing->recognise_at_ms > 0 && now >= typing->recognise_at_ms) {
        typing->recognise_at_ms = 0;
        ask(app, ENTRY_ASK_INK, effects);
    }
    if (typing->repeat_at_ms > 0 && !holds_delete(app)) {
        typing->repeat_at_ms = 0;
    }
    if (typing->repeat_at_ms > 0 && now >= typing->repeat_at_ms) {
        struct action delete = {.kind = ACT_KEY, .arg = KEY_DELETE};
        typing->has_repeated = false;
        give_key(app, &delete, effects);
        typing->has_repeated = true;
        typing->repeat_at_ms = now + REPEAT_MS;
    }
}

int64_t typing_deadline_ms(const struct app *app)
{
    const struct typing *typing = &app->visit.typing;
    int64_t at = INT64_MAX;
    if (typing->recognise_at_ms > 0) {
        at = typing->recognise_at_ms;
    }
    if (typing->repeat_at_ms > 0 && typing->repeat_at_ms < at) {
        at = typing->repeat_at_ms;
    }
    return at;
}

bool typing_is_settled(const struct app *app)
{
    const struct typing *typing = &app->visit.typing;
    bool is_asked = has_letters(app) || typing->now.ink.n_strokes > 0;
    return typing->recognise_at_ms == 0 && !typing->is_drawing &&
           (!is_asked || is_answered(typing));
}

bool typing_is_empty(const struct app *app)
{
    const struct typing *typing = &app->visit.typing;
    return !has_letters(app) && typing->now.ink.n_points == 0 && typing->news.answer.n == 0;
}

void typing_leave(struct app *app)
{
    struct typing *typing = &app->visit.typing;
    struct typing kept = {.mode = typing->mode,
                          .letters_mode = typing->letters_mode,
                          .is_chosen = typing->is_chosen,
                          .was_asked = typing->was_asked,
                          .now.serial = typing->now.serial + 1};
    if (kept.mode == PAD_SIGNS) {
        kept.mode = kept.letters_mode;
    }
    *typing = kept;
}

void typing_end(struct app *app, struct effects *effects)
{
    static const struct entry_query close = {.ask = ENTRY_ASK_CLOSE};
    if (app->visit.typing.was_asked) {
        effects_add(effects, &(struct effect){.kind = EFFECT_ENTRY, .entry = &close});
    }
}

void typing_open_pad(struct app *app)
{
    app->visit.typing.mode = app->visit.typing.letters_mode = PAD_INK;
    app->visit.typing.is_chosen = true;
}

void typing_write_in(struct app *app, enum lang lang)
{
    struct typing *typing = &app->visit.typing;
    if ((typing_mode(app) == PAD_LATIN) != (lang == LANG_EN) || typing_mode(app) == PAD_SIGNS) {
        typing->mode = typing->letters_mode = lang == LANG_EN ? PAD_LATIN : PAD_PINYIN;
        typing->is_chosen = true;
    }
}
