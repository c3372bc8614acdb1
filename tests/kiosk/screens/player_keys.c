#include "kiosk/screens/player_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "kiosk/app/ring.h"
#include "kiosk/app/screen.h"

enum { STEPS_MOST = 200, WORD_SIZE = CONTENT_ID_SIZE };

/* ---- the voice ---- */

void player_hear(struct player *player, const char *text)
{
    (void)text;
    const struct buf *heard = &player->world->heard;
    buf_printf(&player->out, "== heard ==\n%s", heard->len > 0 ? heard->data : "(silence)\n");
}

void player_over(struct player *player, const char *text)
{
    (void)text;
    world_end_speech(player->world);
}

void player_line(struct player *player, const char *text)
{
    world_event(player->world, (struct event){.kind = EVENT_SPEECH,
                                              .speech = SPEECH_LINE,
                                              .speech_id = player->world->speech,
                                              .speech_line = (int)strtol(text, NULL, 10)});
}

void player_listen(struct player *player, const char *text)
{
    (void)text;
    player->listens = true;
}

static const char *find_heard(const struct player *player, const char *text)
{
    char shown[NUMBER_SHOWN_SIZE];
    const struct buf *all = &player->world->all_heard;
    if (str_equal(text, "$short")) {
        (void)snprintf(shown, sizeof shown, "%.4s %.4s", player->code, player->code + 4);
    } else if (str_equal(text, "$number")) {
        number_show(player->number, shown);
    }
    return all->len > 0 ? strstr(all->data + player->heard_to, text[0] == '$' ? shown : text)
                        : NULL;
}

void player_heard(struct player *player, const char *text)
{
    const char *found = find_heard(player, text);
    if (!found) {
        player_fail(player, "nobody has heard", text);
        return;
    }
    player->heard_to = (size_t)(found + 1 - player->world->all_heard.data);
}

void player_unheard(struct player *player, const char *text)
{
    if (find_heard(player, text)) {
        player_fail(player, "everybody has heard", text);
    }
}

void player_note(struct player *player, const char *cause)
{
    struct world *world = player->world;
    while (player->listens && world->heard.len > 0 && player->noted != world->speech) {
        buf_printf(&player->out, "%-10s ", cause);
        for (const char *at = world->heard.data; *at && !str_equal(at, "\n"); at++) {
            buf_append(&player->out, *at == '\n' ? " | " : at, *at == '\n' ? 3 : 1);
        }
        buf_putc(&player->out, '\n');
        player->noted = world->speech;
        world_end_speech(world);
        cause = "";
    }
}

void player_plug(struct player *player, const char *word)
{
    world_event(player->world,
                (struct event){.kind = EVENT_HEADPHONES, .is_plugged = str_equal(word, "in")});
}

void player_hold(struct player *player, const char *text)
{
    struct world *world = player->world;
    char *id = NULL;
    long ms = strtol(text, &id, 10);
    const struct draw_cmd *held = draw_find_id(app_frame(&world->app), id + strspn(id, " #"));
    if (!held) {
        player_fail(player, "nothing can be held that is called", text);
        return;
    }
    struct event event = {.kind = EVENT_TOUCH_DOWN,
                          .pointer = POINTER_FINGER,
                          .x = held->seen.x + held->seen.w / 2,
                          .y = held->seen.y + held->seen.h / 2};
    glance_tell(&world->app);
    world_event(world, event);
    world_wait(world, ms);
    event.kind = EVENT_TOUCH_UP;
    world_event(world, event);
}

/* ---- keys ---- */

static void key(struct player *player, uint32_t key)
{
    /* As far apart as a person's, who has seen or heard where they are, and over the time it takes
     * to see that it is no scan. */
    world_wait(player->world, 120 - BURST_HOLD_MS);
    glance_tell(&player->world->app);
    world_event(player->world, (struct event){.kind = EVENT_KEY, .key = key});
    world_wait(player->world,
               key >= EVENT_KEY_PAD_0 && key <= EVENT_KEY_PAD_9 ? BURST_SLOW_MS : BURST_HOLD_MS);
}

static const struct {
    const char *word;
    uint32_t key;
    int held_ms; /* of a switch that is let go again */
} keys[] = {{"Tab", EVENT_KEY_TAB, 0},
            {"Backtab", EVENT_KEY_BACKTAB, 0},
            {"Up", EVENT_KEY_UP, 0},
            {"Down", EVENT_KEY_DOWN, 0},
            {"Left", EVENT_KEY_LEFT, 0},
            {"Right", EVENT_KEY_RIGHT, 0},
            {"Enter", EVENT_KEY_ENTER, 0},
            {"Space", ' ', 0},
            {"Escape", EVENT_KEY_ESCAPE, 0},
            {"Home", EVENT_KEY_HOME, 0},
            {"PageUp", EVENT_KEY_PAGE_UP, 0},
            {"PageDown", EVENT_KEY_PAGE_DOWN, 0},
            {"Delete", EVENT_KEY_DELETE, 0},
            {"Plus", EVENT_KEY_PAD_PLUS, 0},
            {"Minus", EVENT_KEY_PAD_MINUS, 0},
            {"Point", EVENT_KEY_PAD_POINT, 0},
            {"Star", EVENT_KEY_PAD_STAR, 0},
            {"Slash", EVENT_KEY_PAD_SLASH, 0},
            {"Help", EVENT_KEY_HELP, 0},
            {"Repeat", EVENT_KEY_REPEAT, 0},
            {"Pause", EVENT_KEY_PAUSE, 0},
            {"Slower", EVENT_KEY_SLOWER, 0},
            {"Faster", EVENT_KEY_FASTER, 0},
            {"Quieter", EVENT_KEY_QUIETER, 0},
            {"Louder", EVENT_KEY_LOUDER, 0},
            {"Act", EVENT_KEY_ACT, 0},
            {"Sos", EVENT_KEY_SOS, 0},
            {"SwitchDown", EVENT_KEY_SWITCH, 0},
            {"SwitchUp", EVENT_KEY_SWITCH_UP, 0},
            {"Switch", EVENT_KEY_SWITCH, 150},
            {"SwitchHeld", EVENT_KEY_SWITCH, 900},
            {"SwitchBack", EVENT_KEY_SWITCH, 3500},
            {"SwitchRests", EVENT_KEY_SWITCH, 9000}};

static void press(struct player *player, const char *word)
{
    size_t i = 0;
    while (i < sizeof keys / sizeof keys[0] && !str_equal(keys[i].word, word)) {
        i++;
    }
    if (strlen(word) == 4 && str_starts(word, "Pad")) {
        key(player, EVENT_KEY_PAD_0 + (uint32_t)(word[3] - '0'));
    } else if (i == sizeof keys / sizeof keys[0]) {
        player_fail(player, "no such key:", word);
    } else {
        key(player, keys[i].key);
        if (keys[i].held_ms > 0) {
            world_wait(player->world, keys[i].held_ms);
            key(player, EVENT_KEY_SWITCH_UP);
        }
    }
    player->presses++;
    player_note(player, word);
}

/* Copies the next of the words; returns those behind it. */
static const char *take_word(const char *words, char word[WORD_SIZE])
{
    size_t len = strcspn(words, " ");
    (void)snprintf(word, WORD_SIZE, "%.*s", (int)len, words);
    return words + len + strspn(words + len, " ");
}

void player_press(struct player *player, const char *words)
{
    char word[WORD_SIZE];
    while (*words) {
        words = take_word(words, word);
        char *star = strchr(word, '*');
        long times = star ? strtol(star + 1, NULL, 10) : 1;
        word[strcspn(word, "*")] = '\0';
        for (long i = 0; i < times; i++) {
            press(player, word);
        }
    }
}

void player_digits(struct player *player, const char *digits)
{
    digits = str_equal(digits, "$short") ? player->code : digits;
    for (; *digits; digits++) {
        if (*digits != ' ') {
            press(player, (char[]){'P', 'a', 'd', *digits, '\0'});
        }
    }
}

/* They go round: each thing comes by. */
static void step_to(struct player *player, const char *word, const char *id)
{
    for (int i = 0; !str_equal(world_focus(player->world), id); i++) {
        if (i == STEPS_MOST) {
            player_fail(player, "the ring does not come to", id);
        }
        press(player, word);
    }
}

void player_tab_to(struct player *player, const char *id)
{
    step_to(player, "Tab", id);
}

void player_pick(struct player *player, const char *id)
{
    step_to(player, "Plus", id);
    press(player, "Enter");
}

/* Whether the ring is around it, alone or with its row. */
static bool is_in_ring(struct app *app, const char *id, bool *is_row)
{
    struct stops stops;
    struct stops_row row;
    const struct draw_list *list = app_frame(app);
    const struct draw_cmd *wanted = draw_find_id(list, id);
    *is_row = ring_row(app, list, &stops, &row);
    if (!*is_row) {
        return wanted && wanted == ring_find(app, list);
    }
    return stops_index(&stops, wanted) >= row.first && stops_index(&stops, wanted) < row.end;
}

void player_switch_to(struct player *player, const char *ids)
{
    char id[WORD_SIZE];
    while (*ids) {
        ids = take_word(ids, id);
        bool is_taken = false;
        for (int i = 0; !is_taken; i++) {
            bool is_row = false, is_there = is_in_ring(&player->world->app, id, &is_row);
            if (i == STEPS_MOST) {
                player_fail(player, "the switch does not come to", id);
            }
            press(player, is_there ? "SwitchHeld" : "Switch");
            is_taken = is_there && !is_row;
        }
    }
}

void player_count(struct player *player, const char *most)
{
    int64_t limit = 0;
    char took[WORD_SIZE];
    (void)snprintf(took, sizeof took, "%d presses, at most %s", player->presses, most);
    if (!str_to_int(most, 0, 1000, &limit) || player->presses > limit) {
        player_fail(player, "it took", took);
    }
    buf_printf(&player->out, "-- %s\n", took);
    player->presses = 0;
}

void player_decline_readers(struct player *player, const char *text)
{
    (void)text;
    for (int i = 0;
         i < OUTSIDE_READERS_MAX && app_location(&player->world->app)->screen == SCREEN_SHARING;
         i++) {
        if (!world_tap(player->world, "#sharing.no")) {
            player_fail(player, "there is no", "#sharing.no");
        }
    }
}

void player_enter(struct player *player, const char *text)
{
    (void)text;
    world_event(player->world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
}
