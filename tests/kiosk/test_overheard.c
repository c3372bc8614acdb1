/* Tests what bystanders hear when the kiosk reads a ticket aloud. tests/system/privacy also checks
 * the speech for typed texts. */
#include "base/str.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/app/speak.h"
#include "kiosk/visitor.h"

static bool says(struct world *world, bool has_headphones, const char *words)
{
    static struct narration page;
    page = (struct narration){};
    struct listener listener = speak_listener(&world->app);
    listener.has_headphones = has_headphones;
    narrate_page(&listener, app_frame(&world->app), &page);
    return strstr(page.text, words) != nullptr;
}

/* Shows a request as the hub would have sent it. */
static void show_request(struct world *world, const char *programme)
{
    struct lookup *lookup = &world->app.visit.lookup;
    lookup->state = LOOKUP_FOUND;
    lookup->is_asking = false;
    lookup->ticket = (struct lookup_ticket){
        .kind = TICKET_REQUEST,
        .number = "0010000001",
        .state = "taken",
        .is_latest = true,
        .view = {.is_request = true,
                 .door_word = "桂花",
                 .status.state = REQUEST_TAKEN,
                 .agreed_at = WORLD_NOW + HOUR_S,
                 .agreed_until = WORLD_NOW + 2 * HOUR_S},
        .events = {{.at = WORLD_NOW, .kind = "reply", .note = "对方同意周五谈"}},
        .events_n = 1};
    str_copy(lookup->ticket.view.programme, sizeof lookup->ticket.view.programme, programme);
    world->app.is_stale = true;
}

static void test_secrets_need_headphones(struct world *world)
{
    begin(world, SCREEN_TICKET, "");
    show_request(world, "home-repair");
    CHECK(shows(world, "桂花") && says(world, true, "桂花") && !says(world, false, "桂花"));
    CHECK(says(world, false, "插上耳机") && says(world, false, "对方同意"));
    show_request(world, "mediation");
    CHECK(says(world, true, "对方同意") && !says(world, false, "对方同意"));
    CHECK(!says(world, true, "插上耳机"));
}

static void test_the_answer_ends_the_waiting_words(struct world *world)
{
    const char *waiting = text_get(LANG_ZH, MSG_TICKETS_LOOKING);
    begin(world, SCREEN_HOME, "");
    touch(world, "nav.speak");
    app_go(&world->app, SCREEN_TICKET, "");
    str_copy(world->app.visit.lookup.ticket.number, TICKET_SIZE, "0010000001");
    world->app.visit.lookup.is_asking = true;
    const struct event event = {.kind = EVENT_TIME};
    speak_follow(&world->app, &event, &world->effects);
    CHECK(strstr(world->app.lasting.speech, waiting) != nullptr);
    show_request(world, "home-repair");
    speak_follow(&world->app, &event, &world->effects);
    CHECK(strstr(world->app.lasting.speech, waiting) == nullptr);
    CHECK(strstr(world->app.lasting.speech, "对方同意") != nullptr);
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_secrets_need_headphones(&world);
    test_the_answer_ends_the_waiting_words(&world);
    world_close(&world);
    return check_done();
}
