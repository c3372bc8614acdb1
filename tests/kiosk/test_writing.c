/* What stands between keys, a finger and a text: answers that come late or not at all, strokes that
 * are none, keys that are held. Answers are written down here; the real engines have their own
 * tests. */
#include "support/check.h"

#include <stdlib.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/number.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/text.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/world.h"

static const char content_dir[] = "tests/kiosk/screens/content";

struct desk {
    struct world world;
    struct effects effects;
    struct entry_query asked; /* the newest question */
    int asks, closes;
};

/* Effects are only counted: nobody answers unless the test does. */
static void send(struct desk *desk, struct event event)
{
    event.at_ms = desk->world.mono_ms;
    event.now = desk->world.now;
    app_update(&desk->world.app, &event, &desk->effects);
    for (int i = 0; i < desk->effects.n; i++) {
        if (desk->effects.items[i].kind != EFFECT_ENTRY) {
            continue;
        }
        desk->asked = *desk->effects.items[i].entry;
        desk->asks += desk->asked.ask != ENTRY_ASK_CLOSE;
        desk->closes += desk->asked.ask == ENTRY_ASK_CLOSE;
    }
}

static void pass(struct desk *desk, int64_t ms)
{
    desk->world.mono_ms += ms;
    send(desk, (struct event){.kind = EVENT_TIME});
}

static const char *const way[] = {"#menu.report",        "#item.fire-risk",  "#item.go",
                                  "#place.street",       "#place.main-road", "#place.gate",
                                  "#field.what.charging"};

static struct desk *desk_open(void)
{
    struct desk *desk = xalloc(sizeof *desk);
    memset(desk, 0, sizeof *desk);
    world_open(&desk->world, content_dir, &world_measure, 1080, 1920);
    for (size_t i = 0; i < sizeof way / sizeof way[0]; i++) {
        CHECK(world_tap(&desk->world, way[i]));
    }
    CHECK(typing_is_on(&desk->world.app));
    return desk;
}

static void desk_close(struct desk *desk)
{
    world_close(&desk->world);
    free(desk);
}

static void tap(struct desk *desk, const char *id)
{
    const struct draw_cmd *cmd = draw_find_id(app_frame(&desk->world.app), id);
    CHECK(cmd != NULL);
    if (!cmd) {
        return;
    }
    int x = cmd->seen.x + cmd->seen.w / 2, y = cmd->seen.y + cmd->seen.h / 2;
    glance_tell(&desk->world.app);
    send(desk, (struct event){.kind = EVENT_TOUCH_DOWN, .x = x, .y = y});
    desk->world.mono_ms += 60;
    send(desk, (struct event){.kind = EVENT_TOUCH_UP, .x = x, .y = y});
}

static void letters(struct desk *desk, const char *text)
{
    char id[] = "key.?";
    for (; *text != '\0'; text++) {
        id[4] = *text;
        tap(desk, id);
    }
}

/* Two candidates: one for all letters, one for the first n of them. */
static void answer(struct desk *desk, int64_t serial, const char *whole, const char *part, int n)
{
    struct entry_news news = {.serial = serial, .answer.n = part ? 2 : 1};
    CHECK(str_copy(news.answer.items[0].text, ENTRY_CANDIDATE_SIZE, whole));
    news.answer.items[0].letters = (int)strlen(desk->asked.letters);
    if (part) {
        CHECK(str_copy(news.answer.items[1].text, ENTRY_CANDIDATE_SIZE, part));
    }
    news.answer.items[1].letters = n;
    send(desk, (struct event){.kind = EVENT_ENTRY, .entry = &news});
}

static const char *shown(struct desk *desk)
{
    const struct draw_cmd *field = draw_find_id(app_frame(&desk->world.app), "field.more");
    return field ? field->node.value : "(no field)";
}

static bool has(struct desk *desk, const char *id)
{
    return draw_find_id(app_frame(&desk->world.app), id) != NULL;
}

/* ---- letters ---- */

static void test_only_the_newest_answer_counts(void)
{
    struct desk *desk = desk_open();
    letters(desk, "w");
    int64_t first = desk->asked.serial;
    letters(desk, "a");
    CHECK_INT(desk->asks, 2);
    CHECK(desk->asked.serial > first);
    CHECK_STR(desk->asked.letters, "wa");
    CHECK(!app_is_settled(&desk->world.app));
    answer(desk, first, "我", NULL, 0);
    CHECK(!has(desk, "candidate.0"));
    answer(desk, desk->asked.serial, "哇", NULL, 0);
    CHECK(has(desk, "candidate.0") && app_is_settled(&desk->world.app));
    /* An answer to what was deleted since is none. */
    int64_t old = desk->asked.serial;
    tap(desk, "key.delete");
    tap(desk, "key.delete");
    answer(desk, old, "哇", NULL, 0);
    CHECK(!has(desk, "candidate.0") && typing_is_empty(&desk->world.app));
    CHECK_STR(shown(desk), "");
    desk_close(desk);
}

static void test_a_candidate_for_the_beginning(void)
{
    struct desk *desk = desk_open();
    letters(desk, "wanshang");
    answer(desk, desk->asked.serial, "晚上", "万", 3);
    tap(desk, "candidate.1");
    CHECK_STR(desk->asked.letters, "shang");
    CHECK_STR(shown(desk), "万shang");
    /* The old candidates can still be tapped, and take no more letters than there are. */
    tap(desk, "candidate.0");
    CHECK_STR(shown(desk), "万晚上");
    CHECK(typing_is_empty(&desk->world.app));
    desk_close(desk);
}

/* As many as there can be, of 1 to 7 characters and in no order of length. */
static void answer_many(struct desk *desk, int n)
{
    struct entry_news *news = xalloc(sizeof *news);
    memset(news, 0, sizeof *news);
    news->serial = desk->asked.serial;
    news->answer.n = n;
    for (int i = 0; i < n; i++) {
        char *text = news->answer.items[i].text;
        for (int k = 0; k <= i * 5 % 7; k++) {
            text += utf8_put(0x4e00 + (uint32_t)i, text);
        }
        news->answer.items[i].letters = 1;
    }
    send(desk, (struct event){.kind = EVENT_ENTRY, .entry = news});
    free(news);
}

/* The candidates on the page that is open: the first one's index, and how many follow on it. */
static int page_of(struct desk *desk, int *first)
{
    int n = 0;
    *first = -1;
    for (int i = 0; i < ENTRY_CANDIDATES_MAX; i++) {
        char id[24];
        (void)snprintf(id, sizeof id, "candidate.%d", i);
        const struct draw_cmd *cmd = draw_find_id(app_frame(&desk->world.app), id);
        if (cmd) {
            const struct draw_cmd *foot = draw_find_id(app_frame(&desk->world.app), "pad.on");
            CHECK(foot && cmd->seen.y + cmd->seen.h <= foot->seen.y);
            *first = n == 0 ? i : *first;
            CHECK_INT(i, *first + n);
            n++;
        }
    }
    return n;
}

/* Turning the pages shows each candidate exactly once, and back again the same pages. */
static void test_pages_of_candidates(void)
{
    static const int sizes[] = {37, 50, 77, ENTRY_CANDIDATES_MAX};
    for (size_t s = 0; s < sizeof sizes / sizeof sizes[0]; s++) {
        struct desk *desk = desk_open();
        letters(desk, "y");
        answer_many(desk, sizes[s]);
        tap(desk, "pad.open");
        int firsts[ENTRY_CANDIDATES_MAX], pages = 0, seen = 0;
        while (seen < sizes[s] && pages < ENTRY_CANDIDATES_MAX) {
            int n = page_of(desk, &firsts[pages]);
            CHECK_INT(firsts[pages], seen);
            seen += n;
            pages++;
            tap(desk, "pad.on");
        }
        CHECK_INT(seen, sizes[s]);
        CHECK(pages > 1);
        /* Behind the last page there is none. */
        for (int page = pages - 1; page >= 0; page--) {
            int first;
            (void)page_of(desk, &first);
            CHECK_INT(first, firsts[page]);
            tap(desk, "pad.back");
        }
        desk_close(desk);
    }
}

static void test_space_is_quicker_than_the_engine(void)
{
    struct desk *desk = desk_open();
    letters(desk, "lou");
    tap(desk, "key.space");
    CHECK_STR(shown(desk), "lou");
    answer(desk, desk->asked.serial, "楼", NULL, 0);
    CHECK_STR(shown(desk), "楼");
    /* Nothing fits: space keeps the letters. */
    letters(desk, "vvv");
    struct entry_news none = {.serial = desk->asked.serial};
    send(desk, (struct event){.kind = EVENT_ENTRY, .entry = &none});
    tap(desk, "key.space");
    CHECK_STR(shown(desk), "楼vvv");
    desk_close(desk);
}

static void press(struct desk *desk, const char *keys)
{
    for (; *keys != '\0'; keys++) {
        send(desk, (struct event){.kind = EVENT_KEY, .key = (uint32_t)*keys});
        pass(desk, 200);
    }
}

/* The first answer of a visit comes late, because the dictionary is loaded for it. */
static void test_keys_during_the_first_load(void)
{
    struct desk *desk = desk_open();
    press(desk, "lou dengx\b2huai,le");
    CHECK_STR(desk->asked.letters, "lou");
    answer(desk, desk->asked.serial, "楼", NULL, 0);
    CHECK_STR(desk->asked.letters, "deng");
    answer(desk, desk->asked.serial, "等", "灯", 4);
    answer(desk, desk->asked.serial, "坏", NULL, 0);
    CHECK_STR(shown(desk), "楼灯坏,le");
    /* If the answer never comes, the keys are kept as they were typed. */
    press(desk, " abcdefghijklmnopqrstuvwxyzabcdefg");
    CHECK_STR(shown(desk), "楼灯坏,leabcdefghijklmnopqrstuvwxyzabcdefg");
    desk_close(desk);
}

static void test_without_an_engine(void)
{
    struct desk *desk = desk_open();
    letters(desk, "lou");
    struct entry_news failed = {.serial = desk->asked.serial, .status = ERR_NOT_FOUND};
    send(desk, (struct event){.kind = EVENT_ENTRY, .entry = &failed});
    CHECK(app_is_settled(&desk->world.app));
    const struct draw_cmd *cmd = NULL;
    bool is_said = false;
    while ((cmd = draw_next_node(app_frame(&desk->world.app), cmd)) != NULL) {
        is_said = is_said || str_equal(cmd->node.name, text_get(LANG_ZH, MSG_PAD_NO_PINYIN));
    }
    CHECK(is_said);
    tap(desk, "form.next");
    CHECK_STR(desk->world.app.visit.draft.answers[2].text, "lou");
    desk_close(desk);
}

static void test_what_goes_with_whom(void)
{
    struct desk *desk = desk_open();
    letters(desk, "lou");
    answer(desk, desk->asked.serial, "楼", NULL, 0);
    tap(desk, "pad.ink");
    CHECK_STR(shown(desk), "楼");
    tap(desk, "nav.back");
    CHECK(typing_is_empty(&desk->world.app));
    CHECK_INT(desk->closes, 0);
    /* The way to write stays for the visit, and ends with it. */
    tap(desk, "form.next");
    CHECK(has(desk, "ink.pad"));
    tap(desk, "nav.end");
    tap(desk, "idle.end");
    CHECK_INT(desk->closes, 1);
    struct typing *typing = &desk->world.app.visit.typing;
    struct typing none = {0};
    CHECK(memcmp(typing, &none, sizeof none) == 0);
    desk_close(desk);
}

static void test_too_much(void)
{
    struct desk *desk = desk_open();
    for (int i = 0; i < ENTRY_LETTERS_MAX + 9; i++) {
        letters(desk, "a");
    }
    CHECK_INT(strlen(desk->asked.letters), ENTRY_LETTERS_MAX);
    answer(desk, desk->asked.serial, "啊", NULL, 0);
    tap(desk, "candidate.0");
    CHECK_STR(shown(desk), "啊");
    /* A list may be asked for beyond its last page. */
    letters(desk, "a");
    answer(desk, desk->asked.serial, "啊", NULL, 0);
    tap(desk, "pad.open");
    desk->world.app.visit.typing.page = 1000;
    desk->world.app.is_stale = true;
    CHECK(has(desk, "candidate.0"));
    desk_close(desk);
}

/* The question takes 20 Chinese characters. */
static void test_letters_are_half_as_wide(void)
{
    struct desk *desk = desk_open();
    const char *text = desk->world.app.visit.draft.answers[2].text;
    for (int i = 0; i < 45; i++) {
        world_type(&desk->world, "A", 1000);
    }
    world_wait(&desk->world, 1000);
    CHECK_INT(strlen(text), 40);
    tap(desk, "key.delete");
    letters(desk, "a");
    answer(desk, desk->asked.serial, "啊", NULL, 0);
    tap(desk, "candidate.0");
    CHECK_INT(strlen(text), 39);
    tap(desk, "key.delete");
    letters(desk, "a");
    answer(desk, desk->asked.serial, "啊", NULL, 0);
    tap(desk, "candidate.0");
    CHECK_STR(text + 38, "啊");
    desk_close(desk);
}

static void test_a_held_delete(void)
{
    struct desk *desk = desk_open();
    world_type(&desk->world, "ABCDEF", 100);
    world_wait(&desk->world, 100);
    CHECK_STR(shown(desk), "ABCDEF");
    const struct draw_cmd *key = draw_find_id(app_frame(&desk->world.app), "key.delete");
    struct event at = {.kind = EVENT_TOUCH_DOWN,
                       .x = key->seen.x + key->seen.w / 2,
                       .y = key->seen.y + key->seen.h / 2};
    send(desk, at);
    pass(desk, REPEAT_FIRST_MS - 1);
    CHECK_STR(shown(desk), "ABCDEF");
    pass(desk, 1);
    CHECK_STR(shown(desk), "ABCDE");
    CHECK_INT(app_deadline_ms(&desk->world.app), desk->world.mono_ms + REPEAT_MS);
    pass(desk, REPEAT_MS);
    CHECK_STR(shown(desk), "ABCD");
    at.kind = EVENT_TOUCH_UP;
    send(desk, at);
    CHECK_STR(shown(desk), "ABCD");
    pass(desk, 1000);
    CHECK_STR(shown(desk), "ABCD");
    tap(desk, "key.delete");
    CHECK_STR(shown(desk), "ABC");
    desk_close(desk);
}

/* ---- ink ---- */

static struct event pen(struct desk *desk, enum event_kind kind, int64_t finger, int x, int y)
{
    struct box pad = draw_find_id(app_frame(&desk->world.app), "ink.pad")->box;
    return (struct event){.kind = kind,
                          .pointer = POINTER_FINGER,
                          .finger = finger,
                          .x = pad.x + x * pad.w / 1000,
                          .y = pad.y + y * pad.h / 1000};
}

static void stroke(struct desk *desk, int64_t finger, int from_x, int from_y, int to_x, int to_y)
{
    send(desk, pen(desk, EVENT_TOUCH_DOWN, finger, from_x, from_y));
    for (int i = 1; i <= 10; i++) {
        desk->world.mono_ms += 10;
        send(desk, pen(desk, EVENT_TOUCH_MOVE, finger, from_x + (to_x - from_x) * i / 10,
                       from_y + (to_y - from_y) * i / 10));
    }
    send(desk, pen(desk, EVENT_TOUCH_UP, finger, to_x, to_y));
    desk->world.mono_ms += 100;
}

static const struct ink *ink_of(const struct desk *desk)
{
    return &desk->world.app.visit.typing.now.ink;
}

static void test_strokes(void)
{
    struct desk *desk = desk_open();
    tap(desk, "pad.ink");
    int page = app_location(&desk->world.app)->page;
    stroke(desk, 1, 500, 900, 500, 100);
    CHECK_INT(ink_of(desk)->n_strokes, 1);
    CHECK(ink_of(desk)->n_points >= 10);
    CHECK_INT(app_location(&desk->world.app)->page, page);
    CHECK_INT(typing_deadline_ms(&desk->world.app), desk->world.mono_ms - 100 + INK_WAIT_MS);
    CHECK(app_deadline_ms(&desk->world.app) <= typing_deadline_ms(&desk->world.app));
    /* The next stroke comes before the time is over: one question for both. */
    stroke(desk, 1, 100, 500, 900, 500);
    CHECK_INT(desk->asks, 0);
    pass(desk, INK_WAIT_MS);
    CHECK_INT(desk->asks, 1);
    CHECK_INT(desk->asked.ask, ENTRY_ASK_INK);
    CHECK_INT(desk->asked.ink.n_strokes, 2);
    CHECK(desk->asked.ink.x[0] >= 498 && desk->asked.ink.x[0] <= 502);
    CHECK(desk->asked.ink.y[0] >= 898 && desk->asked.ink.y[0] <= 902);
    answer(desk, desk->asked.serial, "十", "土", 0);
    tap(desk, "candidate.0");
    CHECK_STR(shown(desk), "十");
    CHECK(typing_is_empty(&desk->world.app));
    desk_close(desk);
}

static void test_what_is_no_stroke(void)
{
    struct desk *desk = desk_open();
    tap(desk, "pad.ink");
    /* A drop. */
    send(desk, pen(desk, EVENT_TOUCH_DOWN, 1, 300, 300));
    desk->world.mono_ms += 8;
    send(desk, pen(desk, EVENT_TOUCH_UP, 1, 300, 300));
    CHECK_INT(ink_of(desk)->n_strokes, 0);
    desk->world.mono_ms += 500;
    /* A palm. */
    send(desk, pen(desk, EVENT_TOUCH_DOWN, 1, 300, 300));
    desk->world.mono_ms += 30;
    send(desk, pen(desk, EVENT_TOUCH_DOWN, 2, 500, 300));
    desk->world.mono_ms += 300;
    send(desk, pen(desk, EVENT_TOUCH_UP, 1, 300, 300));
    send(desk, pen(desk, EVENT_TOUCH_UP, 2, 500, 300));
    CHECK_INT(ink_of(desk)->n_strokes, 0);
    CHECK_INT(ink_of(desk)->n_points, 0);
    desk->world.mono_ms += 500;
    /* A palm that came before the finger does not hold the pen, and leaves no mark. */
    send(desk, pen(desk, EVENT_TOUCH_DOWN, 1, 800, 900));
    desk->world.mono_ms += 200;
    send(desk, pen(desk, EVENT_TOUCH_MOVE, 1, 802, 901));
    stroke(desk, 2, 100, 200, 900, 200);
    CHECK_INT(ink_of(desk)->n_strokes, 1);
    stroke(desk, 2, 500, 100, 500, 700);
    send(desk, pen(desk, EVENT_TOUCH_UP, 1, 805, 905));
    CHECK_INT(ink_of(desk)->n_strokes, 2);
    for (int i = 0; i < ink_of(desk)->n_points; i++) {
        CHECK(ink_of(desk)->y[i] <= 702);
    }
    tap(desk, "pad.again");
    /* Somebody writes slowly, and another finger comes to rest on the pad. */
    send(desk, pen(desk, EVENT_TOUCH_DOWN, 1, 100, 500));
    desk->world.mono_ms += 2000;
    send(desk, pen(desk, EVENT_TOUCH_MOVE, 1, 300, 500));
    send(desk, pen(desk, EVENT_TOUCH_DOWN, 2, 900, 900));
    send(desk, pen(desk, EVENT_TOUCH_MOVE, 2, 910, 950));
    desk->world.mono_ms += 2000;
    send(desk, pen(desk, EVENT_TOUCH_MOVE, 1, 600, 500));
    send(desk, pen(desk, EVENT_TOUCH_UP, 1, 900, 500));
    CHECK_INT(ink_of(desk)->n_strokes, 1);
    for (int i = 0; i < ink_of(desk)->n_points; i++) {
        CHECK(ink_of(desk)->y[i] >= 498 && ink_of(desk)->y[i] <= 502);
    }
    CHECK_INT(ink_of(desk)->x[ink_of(desk)->n_points - 1] / 10, 90);
    desk_close(desk);
}

static void test_too_much_ink(void)
{
    struct desk *desk = desk_open();
    tap(desk, "pad.ink");
    for (int i = 0; i < INK_STROKES_MAX + 5; i++) {
        stroke(desk, 1, 100 + i, 100, 900, 100 + 20 * i);
    }
    CHECK_INT(ink_of(desk)->n_strokes, INK_STROKES_MAX);
    tap(desk, "pad.again");
    CHECK(typing_is_empty(&desk->world.app));
    send(desk, pen(desk, EVENT_TOUCH_DOWN, 1, 0, 0));
    for (int i = 0; i < 2 * INK_POINTS_MAX; i++) {
        send(desk, pen(desk, EVENT_TOUCH_MOVE, 1, i * 37 % 1000, i * 61 % 1000));
    }
    desk->world.mono_ms += 2000;
    send(desk, pen(desk, EVENT_TOUCH_MOVE, 1, -9000, 9000));
    send(desk, pen(desk, EVENT_TOUCH_UP, 1, 90000, -9000));
    CHECK_INT(ink_of(desk)->n_points, INK_POINTS_MAX);
    CHECK_INT(ink_of(desk)->ends[0], INK_POINTS_MAX);
    for (int i = 0; i < INK_POINTS_MAX; i++) {
        CHECK(ink_of(desk)->x[i] >= 0 && ink_of(desk)->x[i] <= PAD_INK_SPAN &&
              ink_of(desk)->y[i] >= 0 && ink_of(desk)->y[i] <= PAD_INK_SPAN);
    }
    /* The window system takes the finger away: what is there stays. */
    tap(desk, "pad.again");
    send(desk, pen(desk, EVENT_TOUCH_DOWN, 1, 100, 100));
    send(desk, pen(desk, EVENT_TOUCH_MOVE, 1, 500, 100));
    send(desk, (struct event){.kind = EVENT_TOUCH_LOST});
    CHECK_INT(ink_of(desk)->n_strokes, 1);
    send(desk, pen(desk, EVENT_TOUCH_MOVE, 1, 900, 900));
    CHECK_INT(ink_of(desk)->n_points, 2);
    desk_close(desk);
}

static struct desk *draw_a_character(void)
{
    struct desk *desk = desk_open();
    tap(desk, "pad.ink");
    tap(desk, "key.3");
    stroke(desk, 1, 100, 500, 900, 500);
    return desk;
}

/* The tap comes either after the character was recognised or before. */
static void test_ink_is_kept_on_every_way_out(void)
{
    static const char *const ways_out[] = {"form.next", "nav.back", "nav.home", "pad.pinyin",
                                           "pad.signs"};
    for (size_t i = 0; i < 2 * (sizeof ways_out / sizeof ways_out[0]); i++) {
        struct desk *desk = draw_a_character();
        const char *way_out = ways_out[i / 2];
        if (i % 2 == 0) {
            pass(desk, INK_WAIT_MS);
            answer(desk, desk->asked.serial, "栋", "拣", 0);
            CHECK_STR(shown(desk), "3栋");
            tap(desk, way_out);
        } else {
            tap(desk, way_out);
            CHECK(!app_is_settled(&desk->world.app));
            answer(desk, desk->asked.serial, "栋", "拣", 0);
        }
        const struct visit *visit = &desk->world.app.visit;
        const struct draft *draft =
            str_equal(way_out, "nav.home") ? &visit->kept.draft : &visit->draft;
        CHECK_STR(draft->answers[2].text, "3栋");
        CHECK(!has(desk, "ink.pad"));
        desk_close(desk);
    }
}

static void test_digits_follow_the_ink_and_help_does_not_wait(void)
{
    struct desk *desk = draw_a_character();
    letters(desk, "201");
    answer(desk, desk->asked.serial, "栋", NULL, 0);
    CHECK_STR(shown(desk), "3栋201");
    stroke(desk, 1, 100, 500, 900, 500);
    pass(desk, INK_WAIT_MS);
    answer(desk, desk->asked.serial, "室", NULL, 0);
    stroke(desk, 1, 100, 700, 900, 700);
    tap(desk, "nav.call");
    CHECK_STR(app_screen_name(&desk->world.app), "call");
    CHECK_STR(desk->world.app.visit.draft.answers[2].text, "3栋201室");
    desk_close(desk);
}

static void test_a_double_tap_on_a_candidate_types_no_digit(void)
{
    struct desk *desk = draw_a_character();
    pass(desk, INK_WAIT_MS);
    answer(desk, desk->asked.serial, "栋", NULL, 0);
    struct box box = draw_find_id(app_frame(&desk->world.app), "candidate.0")->seen;
    int x = box.x + box.w / 2, y = box.y + box.h / 2;
    tap(desk, "candidate.0");
    pass(desk, 200);
    send(desk, (struct event){.kind = EVENT_TOUCH_DOWN, .x = x, .y = y});
    pass(desk, 60);
    send(desk, (struct event){.kind = EVENT_TOUCH_UP, .x = x, .y = y});
    CHECK_STR(shown(desk), "3栋");
    desk_close(desk);
}

static void test_a_scan_keeps_pinyin(void)
{
    struct desk *desk = desk_open();
    char number[TICKET_SIZE];
    number_make(3, 123456789, number);
    letters(desk, "lou");
    answer(desk, desk->asked.serial, "楼", NULL, 0);
    CHECK(scan_take(&desk->world.app, number, &desk->effects));
    CHECK_STR(app_screen_name(&desk->world.app), "ticket");
    CHECK_STR(desk->world.app.visit.draft.answers[2].text, "楼");
    desk_close(desk);
}

/* ---- addresses ---- */

static void test_address_keys(void)
{
    static const char *const chinese[] = {"key.3",   "pad.building", "key.2",       "pad.unit",
                                          "pad.ink", "key.5",        "pad.address", "pad.floor",
                                          "key.1",   "pad.room"};
    static const char *const english[] = {"key.clear", "pad.building", "key.3", "pad.number",
                                          "key.7"};
    struct desk *desk = xalloc(sizeof *desk);
    world_open(&desk->world, content_dir, &world_measure, 1080, 1920);
    for (size_t i = 0; !has(desk, "place.other") && i < sizeof way / sizeof way[0]; i++) {
        CHECK(world_tap(&desk->world, way[i]));
    }
    tap(desk, "place.home");
    tap(desk, "place.other");
    const char *words = desk->world.app.visit.draft.answers[0].place.words;
    for (size_t i = 0; i < sizeof chinese / sizeof chinese[0]; i++) {
        tap(desk, chinese[i]);
    }
    CHECK_STR(words, "3栋2单元5楼1室");
    app_act(&desk->world.app, &(struct action){.kind = ACT_LANG}, &desk->effects);
    for (size_t i = 0; i < sizeof english / sizeof english[0]; i++) {
        tap(desk, english[i]);
    }
    CHECK_STR(words, "Bldg 3 No. 7");
    /* A place in a street is described in words. */
    tap(desk, "place.again");
    tap(desk, "place.street");
    tap(desk, "place.other");
    CHECK(has(desk, "ink.pad") && !has(desk, "pad.address"));
    /* So is a place of which she has not said whether it is in a street. */
    tap(desk, "place.again");
    tap(desk, "place.other");
    CHECK(has(desk, "ink.pad") && !has(desk, "pad.address") && !has(desk, "pad.building"));
    desk_close(desk);
}

int main(void)
{
    text_init();
    test_only_the_newest_answer_counts();
    test_a_candidate_for_the_beginning();
    test_pages_of_candidates();
    test_space_is_quicker_than_the_engine();
    test_keys_during_the_first_load();
    test_without_an_engine();
    test_what_goes_with_whom();
    test_too_much();
    test_letters_are_half_as_wide();
    test_a_held_delete();
    test_strokes();
    test_what_is_no_stroke();
    test_too_much_ink();
    test_ink_is_kept_on_every_way_out();
    test_digits_follow_the_ink_and_help_does_not_wait();
    test_a_double_tap_on_a_candidate_types_no_digit();
    test_a_scan_keeps_pinyin();
    test_address_keys();
    return check_done();
}
