/* Who speaks when: what cuts the voice off, what waits for it, what is marked, and what must not
 * keep a visit alive. And hands that tremble on keys and glass. */
#include "support/check.h"

#include <stdlib.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "kiosk/accessibility/narrate.h"
#include "kiosk/app/ring.h"
#include "kiosk/app/speak.h"
#include "kiosk/app/touch.h"
#include "kiosk/screens/world.h"

static const char content_dir[] = "tests/kiosk/screens/content";

static struct world *world;

static const char *screen(void)
{
    return app_screen_name(&world->app);
}

static const char *heard(void)
{
    return world->heard.len > 0 ? world->heard.data : "";
}

static void key(uint32_t key)
{
    world_wait(world, 2 * BURST_SLOW_MS);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = key});
    world_wait(world, BURST_SLOW_MS);
}

static void tap(const char *id)
{
    if (!world_tap(world, id)) {
        CHECK_STR(id, "something on the screen");
    }
}

static void begin(void)
{
    struct effects effects = {0};
    app_wipe(&world->app, SCREEN_HOME, &effects);
    buf_clear(&world->heard);
}

static void to_contact(void)
{
    begin();
    tap("#menu.book");
    tap("#day.1");
    tap("#session.photo-class.2026-11-25");
    tap("#session.book");
}

static void come_to_line(int line)
{
    world_event(world, (struct event){.kind = EVENT_SPEECH,
                                      .speech = SPEECH_LINE,
                                      .speech_id = world->speech,
                                      .speech_line = line});
}

static bool is_marked(const char *id)
{
    struct box mark = speak_mark(&world->app);
    struct box box = draw_find_id(app_frame(&world->app), id)->seen;
    return memcmp(&mark, &box, sizeof mark) == 0;
}

static void test_what_is_read_is_marked_and_goes_on_after_a_pause(void)
{
    begin();
    tap("#nav.speak");
    come_to_line(1);
    CHECK(is_marked("nav.sos"));
    come_to_line(2);
    CHECK(is_marked("menu.book"));
    key(EVENT_KEY_PAD_STAR);
    CHECK_STR(heard(), "");
    CHECK(box_is_empty(speak_mark(&world->app)));
    key(EVENT_KEY_LOUDER);
    CHECK_STR(heard(), "音量 4\n");
    key(EVENT_KEY_PAD_STAR);
    CHECK(str_starts(heard(), "预约活动\n"));
    come_to_line(1);
    CHECK(is_marked("menu.services"));
    key(EVENT_KEY_FASTER);
    CHECK(str_starts(heard(), "找服务\n"));
    CHECK_INT(world->app.visit.speaking.pace, 1);
}

static void test_home_is_read_briefly_and_the_rest_on_request(void)
{
    begin();
    tap("#nav.speak");
    CHECK(strstr(heard(), "紧急求助") != NULL && strstr(heard(), "查进度") == NULL);
    CHECK(world->app.visit.speaking.said.lines <= 7);
    world_end_speech(world);
    tap("#nav.speak");
    CHECK(strstr(heard(), "紧急求助") != NULL && strstr(heard(), "查进度") != NULL);
}

static void test_stop_leaves_the_keys_their_answers(void)
{
    begin();
    for (int i = 0; i < STOPS_MAX && !str_equal(world_focus(world), "nav.speak"); i++) {
        key(EVENT_KEY_PAD_MINUS);
    }
    /* An answer brings no tools for the volume into the place of others. */
    CHECK(draw_find_id(app_frame(&world->app), "nav.large") != NULL);
    key(EVENT_KEY_ENTER);
    CHECK(speak_is_reading(&world->app));
    key(EVENT_KEY_ENTER);
    CHECK_STR(heard(), "");
    key(EVENT_KEY_PAD_MINUS);
    CHECK_STR(heard(), "大字\n");
}

static void tell_link(enum link_state state)
{
    struct link_news news = {.state = state, .is_enrolled = true, .has_content = true};
    world_event(world, (struct event){.kind = EVENT_LINK, .link = news});
}

static void test_news_wait_for_the_voice_and_keep_no_visit_alive(void)
{
    begin();
    key(EVENT_KEY_PAD_PLUS);
    int64_t first = world->speech;
    tell_link(LINK_OFFLINE);
    CHECK_INT(world->speech, first);
    world_end_speech(world);
    CHECK(strstr(heard(), "网络断了") != NULL);
    for (int s = 0; s < IDLE_AFTER_LONG_S + 10 && str_equal(screen(), "home"); s += 5) {
        world_end_speech(world);
        tell_link(s % 2 == 0 ? LINK_ONLINE : LINK_OFFLINE);
        world_wait(world, 5000);
    }
    CHECK_STR(screen(), "idle");
    tell_link(LINK_NONE);
}

static void test_a_key_that_bounces_submits_nothing(void)
{
    to_contact();
    for (int i = 0; i < STOPS_MAX && !str_equal(world_focus(world), "contact.none"); i++) {
        key(EVENT_KEY_PAD_PLUS);
    }
    key(EVENT_KEY_ENTER);
    CHECK_STR(world_focus(world), "submit");
    key(EVENT_KEY_ENTER);
    CHECK_STR(screen(), "review");
    key(EVENT_KEY_ENTER);
    CHECK_STR(screen(), "result");
}

static void test_a_number_on_the_wrong_page_presses_nothing(void)
{
    to_contact();
    tap("#contact.none");
    world_type(world, "15555555555", 500);
    world_wait(world, 500);
    CHECK_STR(screen(), "review");
    CHECK_STR(world_focus(world), "");
    /* Who begins with a digit has a keypad with its number lock on. */
    begin();
    world_type(world, "665", 500);
    world_wait(world, 500);
    CHECK_STR(screen(), "services");
}

static void test_emergency_is_one_press(void)
{
    begin();
    key(EVENT_KEY_PAD_0 + 1);
    CHECK_STR(screen(), "sos");
    CHECK(strstr(heard(), "119") != NULL || strstr(heard(), "1 1 9") != NULL);
    /* The rest of a phone number presses nothing. */
    world_type(world, "5555555555", 500);
    world_wait(world, 500);
    CHECK_STR(screen(), "sos");
    CHECK_STR(world->app.visit.sos.id, "");
    begin();
    key(EVENT_KEY_PAD_PLUS);
    key(EVENT_KEY_PAD_0 + 1);
    CHECK_STR(screen(), "sos");
    app_wipe(&world->app, SCREEN_ATTRACT, &(struct effects){0});
    key(EVENT_KEY_PAD_0 + 1);
    CHECK_STR(screen(), "sos");
    /* In a field the digit is typed. The key of its own works there too, and keeps the form. */
    to_contact();
    key(EVENT_KEY_PAD_0 + 1);
    key(EVENT_KEY_SOS);
    CHECK_STR(screen(), "sos");
    key(EVENT_KEY_ESCAPE);
    CHECK_STR(world_written(world, "field.phone"), "1");
}

/* The thickest of the frames in the marker's colour that lie around this box, or that do not. */
static int find_thickest_band_px(struct box box, bool is_around)
{
    const struct draw_list *list = app_frame(&world->app);
    int thickest = 0;
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        struct box at = cmd->box;
        bool holds = at.x < box.x && at.y < box.y && at.x + at.w > box.x + box.w &&
                     at.y + at.h > box.y + box.h;
        if (cmd->kind == DRAW_RECT && cmd->rect.border == world->app.style.offline &&
            holds == is_around && cmd->rect.border_px > thickest) {
            thickest = cmd->rect.border_px;
        }
    }
    return thickest;
}

static void test_the_ring_of_a_switch_is_the_strongest_mark(void)
{
    begin();
    key(EVENT_KEY_SWITCH);
    key(EVENT_KEY_SWITCH_UP);
    speak_page(&world->app, &world->effects);
    world->speech = world->app.lasting.speech_id;
    come_to_line(0);
    struct box focused = ring_find(&world->app, app_frame(&world->app))->seen;
    int read_px = find_thickest_band_px(focused, false);
    CHECK(read_px > 0 && find_thickest_band_px(focused, true) > 2 * read_px);
}

static void close_switch(int64_t closed_ms, int64_t open_ms)
{
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_SWITCH});
    world_wait(world, closed_ms);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_SWITCH_UP});
    world_wait(world, open_ms);
}

static void test_a_switch_that_bounces_is_pressed_once(void)
{
    begin();
    close_switch(5, 5);
    close_switch(1000, 500);
    for (int i = 0; i < 2; i++) { /* the row, and its first tile */
        CHECK_STR(screen(), "home");
        close_switch(5, 5);
        close_switch(400, 10);
        close_switch(400, 5);
        close_switch(5, 500);
    }
    CHECK_STR(screen(), "activities");
}

static void test_a_scanner_on_the_keypad_presses_nothing(void)
{
    begin();
    for (const char *at = "6925303755551"; *at; at++) {
        world_wait(world, 5);
        world_event(world, (struct event){.kind = EVENT_KEY,
                                          .key = EVENT_KEY_PAD_0 + (uint32_t)(*at - '0')});
    }
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    CHECK_STR(screen(), "scan");
}

static void test_a_loudspeaker_that_fails(void)
{
    begin();
    key(EVENT_KEY_PAD_PLUS);
    world_event(world, (struct event){.kind = EVENT_SPEECH, .speech = SPEECH_NO_SOUND});
    CHECK(draw_find_id(app_frame(&world->app), "nav.speak") == NULL);
    begin();
    key(EVENT_KEY_PAD_PLUS);
    CHECK(strstr(heard(), "预约活动") != NULL);
    /* One that hangs holds nobody's visit. */
    world_wait(world, 10 * MINUTE_S * 1000);
    CHECK_STR(screen(), "attract");
    /* Staff are told of the fault until the loudspeaker has played something. */
    CHECK(world->app.setup.has_sound_failed);
    begin();
    key(EVENT_KEY_PAD_PLUS);
    world_event(world, (struct event){.kind = EVENT_SPEECH,
                                      .speech = SPEECH_OVER,
                                      .speech_id = world->app.visit.speaking.id});
    CHECK(!world->app.setup.has_sound_failed);
}

static void look_up(const char *digits)
{
    begin();
    tap("#menu.tickets");
    tap("#tickets.number");
    world_type(world, digits, 120);
    key(EVENT_KEY_ENTER);
}

static void test_short_numbers_cannot_be_tried_out_and_do_not_last(void)
{
    char digits[NUMBER_SHORT_SIZE];
    to_contact();
    tap("#contact.none");
    tap("#submit");
    memcpy(digits, world->app.visit.submission.answer.code, sizeof digits);
    for (int i = 0; i <= LOOKUPS_MAX; i++) {
        look_up(digits);
        CHECK_STR(screen(), "ticket");
    }
    for (int i = 0; i < LOOKUPS_MAX; i++) {
        look_up("00000001");
        CHECK_STR(screen(), "ticket_number");
    }
    look_up(digits);
    CHECK_STR(screen(), "ticket_number");
    CHECK_INT(lookup_wait_ms(&world->app, TRIES_PHONE), 0);
    world_wait(world, LOOKUPS_WINDOW_MS);
    look_up(digits);
    CHECK_STR(screen(), "ticket");
    world->now += 32 * DAY_S;
    look_up(digits);
    CHECK_STR(screen(), "ticket_number");
}

static void slide(int x, int y, int to_x, int to_y)
{
    struct event event = {.kind = EVENT_TOUCH_DOWN, .pointer = POINTER_FINGER, .x = x, .y = y};
    glance_tell(&world->app);
    world_event(world, event);
    world_wait(world, 300);
    event.kind = EVENT_TOUCH_UP;
    event.x = to_x;
    event.y = to_y;
    world_event(world, event);
}

static void test_a_finger_wanders(void)
{
    begin();
    struct box tile = draw_find_id(app_frame(&world->app), "menu.book")->seen;
    slide(tile.x + tile.w / 2, tile.y + 5, tile.x - TOUCH_SLOP_PX / 2, tile.y + tile.h - 5);
    CHECK_STR(screen(), "activities");
    /* Further than a swipe, on a page that could be turned. */
    begin();
    world_event(world, (struct event){.kind = EVENT_RESIZED, .x = 1080, .y = 1400});
    tap("#nav.large");
    tap("#menu.rooms");
    tap("#item.meeting");
    tap("#day.1");
    const struct draw_list *list = app_frame(&world->app);
    struct box row = draw_find_id(list, "day.2")->seen;
    CHECK(draw_find_id(list, "nav.next") != NULL);
    CHECK(row.h > SWIPE_PX + 6);
    slide(row.x + 50, row.y + row.h - 3, row.x + 60, row.y + 3);
    CHECK_STR(draw_find_id(app_frame(&world->app), "day.2")->node.value, "on");
    world_event(world, (struct event){.kind = EVENT_RESIZED, .x = 1080, .y = 1920});
}

static void test_a_candidate_does_not_sound_like_a_button(void)
{
    static struct narration said;
    begin();
    struct draw_cmd key = *draw_find_id(app_frame(&world->app), "nav.speak");
    key.node.role = ROLE_KEY;
    key.node.action.kind = ACT_CANDIDATE;
    struct listener listener = speak_listener(&world->app);
    listener.has_headphones = true;
    narrate_node(&listener, &(struct draw_list){.cmds = &key, .n = 1}, &key, &said);
    CHECK_STR(said.text, "读出\n候选字\n");
}

int main(void)
{
    world = xalloc(sizeof *world);
    text_init();
    world_open(world, content_dir, &world_measure, 1080, 1920);
    test_what_is_read_is_marked_and_goes_on_after_a_pause();
    test_home_is_read_briefly_and_the_rest_on_request();
    test_stop_leaves_the_keys_their_answers();
    test_news_wait_for_the_voice_and_keep_no_visit_alive();
    test_a_key_that_bounces_submits_nothing();
    test_a_number_on_the_wrong_page_presses_nothing();
    test_emergency_is_one_press();
    test_the_ring_of_a_switch_is_the_strongest_mark();
    test_a_switch_that_bounces_is_pressed_once();
    test_a_scanner_on_the_keypad_presses_nothing();
    test_a_loudspeaker_that_fails();
    test_a_finger_wanders();
    test_a_candidate_does_not_sound_like_a_button();
    test_short_numbers_cannot_be_tried_out_and_do_not_last();
    world_close(world);
    free(world);
    return check_done();
}
