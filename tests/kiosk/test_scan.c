/* A scan leads to its place from any screen, and nothing entered is lost unasked. */
#include "support/check.h"

#include <stdio.h>
#include <stdlib.h>

#include "core/domain/code.h"
#include "kiosk/app/scan.h"
#include "kiosk/screens/world.h"

static const char content_dir[] = "tests/support/station";

static void key(struct world *world, uint32_t key)
{
    world_event(world, (struct event){.kind = EVENT_KEY, .key = key});
}

static void show(enum code_kind kind, const char *body, char shown[CODE_SHOWN_SIZE])
{
    struct code code = {.kind = kind};
    memcpy(code.body, body, strlen(body) + 1);
    code_show(&code, shown);
}

static void scan(struct world *world, enum code_kind kind, const char *body)
{
    char shown[CODE_SHOWN_SIZE];
    show(kind, body, shown);
    world_type(world, shown, 3);
    key(world, EVENT_KEY_ENTER);
}

static const char *screen(const struct world *world)
{
    return app_screen_name(&world->app);
}

static void begin_request(struct world *world)
{
    (void)world_end(world);
    app_go(&world->app, SCREEN_REQUEST, world->app.setup.catalogue->requests[0].id);
    CHECK(world_tap(world, "#item.go"));
    CHECK_STR(screen(world), "form");
}

static void test_a_card_leads_riders_home(struct world *world)
{
    scan(world, CODE_CARD, "7K2M9QXD7K2M9QXD");
    CHECK_STR(screen(world), "home");
    CHECK_INT(world->app.visit.visitor, VISITOR_RIDER);
    CHECK_INT(world->app.style.audience, AUDIENCE_RIDER);
    (void)world_end(world);
    CHECK_INT(world->app.visit.visitor, VISITOR_RESIDENT);
    /* From the attract screen as well. */
    (void)world_tap(world, "#menu.book");
    world_wait(world, 300000);
    CHECK_STR(screen(world), "attract");
    scan(world, CODE_CARD, "7K2M9QXD7K2M9QXD");
    CHECK_STR(screen(world), "home");
    CHECK_INT(world->app.visit.visitor, VISITOR_RIDER);
}

static void test_whoever_fills_something_in_is_asked(struct world *world)
{
    begin_request(world);
    scan(world, CODE_CARD, "7K2M9QXD7K2M9QXD");
    CHECK_STR(screen(world), "scan");
    CHECK_INT(world->app.visit.draft.kind, DRAFT_REQUEST);
    /* Below the dialog nothing can be reached, nor typed into. */
    CHECK(draw_find_id(app_frame(&world->app), "nav.home") == NULL);
    CHECK(world_tap(world, "#scan.close"));
    CHECK_STR(screen(world), "form");
    CHECK_INT(world->app.visit.draft.kind, DRAFT_REQUEST);
    CHECK_INT(world->app.visit.visitor, VISITOR_RESIDENT);
    scan(world, CODE_CARD, "7K2M9QXD7K2M9QXD");
    CHECK(world_tap(world, "#scan.leave"));
    CHECK_STR(screen(world), "home");
    CHECK_INT(world->app.visit.draft.kind, DRAFT_NONE);
    CHECK_INT(world->app.visit.visitor, VISITOR_RIDER);
}

static void test_a_thing_leads_to_its_page_and_back(struct world *world)
{
    begin_request(world);
    scan(world, CODE_THING, "RAIN0012");
    CHECK_STR(screen(world), "scan");
    CHECK_STR(world->app.visit.scan.ref, "rack");
    CHECK(world_tap(world, "#scan.close"));
    CHECK_STR(screen(world), "page");
    scan(world, CODE_THING, "TOOL0001");
    CHECK_STR(world->app.visit.scan.ref, "tools");
    CHECK(world_tap(world, "#scan.close"));
    CHECK(world_tap(world, "#nav.back"));
    CHECK_STR(screen(world), "form");
    CHECK_INT(world->app.visit.draft.kind, DRAFT_REQUEST);
    scan(world, CODE_THING, "RAI00012");
    CHECK_INT(world->app.visit.scan.news, SCAN_STRANGE_THING);
}

/* A short number is a cut label, or one that a station has made in another way. */
static void test_a_cut_label_must_be_scanned_again(struct world *world)
{
    CHECK(world_tap(world, "#scan.close"));
    (void)world_end(world);
    scan(world, CODE_THING, "CHAIR001");
    CHECK_INT(world->app.visit.scan.news, SCAN_UNKNOWN);
    CHECK(world_tap(world, "#scan.close"));
    scan(world, CODE_THING, "CHAIR001");
    CHECK_STR(screen(world), "thing");
    world_wait(world, 1000);
    scan(world, CODE_THING, "CHAIR0002");
    CHECK_STR(app_location(&world->app)->filter, "CHAIR0002");
    world_wait(world, 1000);
    scan(world, CODE_THING, "CHAIR002");
    CHECK_INT(world->app.visit.scan.news, SCAN_UNKNOWN);
}

/* A dialog that nobody closes does not stay for the next one. */
static void test_it_goes_with_the_visit(struct world *world)
{
    (void)(world_tap(world, "#scan.close") && world_end(world));
    scan(world, CODE_THING, "RAI00012");
    CHECK_STR(screen(world), "scan");
    world_wait(world, 300000);
    CHECK_STR(screen(world), "attract");
    CHECK_INT(world->app.visit.scan.news, SCAN_NOTHING);
}

/* The next visitor must not act with a rider's card. If the riders' menu comes first, or there is
 * none, the card is the only difference from an untouched home. */
static void test_a_card_goes_with_the_visit(struct world *world)
{
    static const struct {
        const char *menu, *members;
    } stations[] = {
        {"resident", "{}"}, {"resident", "{\"audience\":\"rider\"}"}, {"rider", "null"}};
    for (size_t i = 0; i < sizeof stations / sizeof stations[0]; i++) {
        world_publish_changed(world, content_dir, "menu", stations[i].menu, stations[i].members);
        scan(world, CODE_CARD, "7K2M9QXD7K2M9QXD");
        (void)world_tap(world, "#scan.close"); /* A station without riders says so. */
        CHECK_STR(screen(world), "home");
        CHECK(world->app.visit.rider.has_card);
        world_wait(world, 31000);
        CHECK(!world->app.visit.rider.has_card && world->app.visit.rider.card[0] == '\0');
    }
    world_publish(world, content_dir);
}

/* How scanners are set when nobody has set them. */
static const struct manner {
    const char *before, *after;
    int gap_ms;
    bool is_swapped;
} manners[] = {
    {"", "\n", 60, false}, {"]Q3", "\n", 3, false}, {"]C0", "\t", 60, true},
    {"", "\t", 20, false}, {"", "\t\n", 60, false}, {"", "\r\n", 60, true},
    {"", "", 60, false},
};

static void send(struct world *world, const struct manner *manner, const char *text)
{
    char sent[96];
    (void)snprintf(sent, sizeof sent, "%s%s%s", manner->before, text, manner->after);
    for (const char *at = sent; *at != '\0'; at++) {
        bool is_letter = (*at >= 'a' && *at <= 'z') || (*at >= 'A' && *at <= 'Z');
        uint32_t sym = (uint32_t)(manner->is_swapped && is_letter ? *at ^ 0x20 : *at);
        world->mono_ms += manner->gap_ms;
        key(world, *at == '\n' || *at == '\r' ? EVENT_KEY_ENTER
                   : *at == '\t'              ? EVENT_KEY_TAB
                                              : sym);
    }
    world_wait(world, 150);
}

static void test_scanners_as_they_come(struct world *world)
{
    char shown[CODE_SHOWN_SIZE];
    show(CODE_THING, "RAIN0012", shown);
    key(world, EVENT_KEY_HOME); /* from the attract screen */
    for (size_t i = 0; i < sizeof manners / sizeof manners[0]; i++) {
        (void)(world_tap(world, "#scan.close"), world_end(world));
        CHECK(world_tap(world, "#menu.book"));
        send(world, &manners[i], shown);
        CHECK_STR(world->app.visit.scan.ref, "rack");
        /* What came behind the code closed nothing, and moved nothing. */
        CHECK_STR(world_focus(world), "");
    }
    CHECK(world_tap(world, "#scan.close"));
}

/* What is none of ours is shown to staff: its beginning, its end, its length. */
static void test_staff_see_what_came(struct world *world)
{
    static const struct {
        const char *text, *shown;
    } table[] = {{"6901234567892", "690123...892 (13)"}, {"x-123456", "x-123456"}};
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        send(world, &(struct manner){"", "\t", 60, false}, table[i].text);
        CHECK_INT(world->app.visit.scan.news, SCAN_UNKNOWN);
        CHECK_STR(world->app.visit.scan.ref, table[i].shown);
        CHECK(world_tap(world, "#scan.close"));
    }
    /* Without an end that scanners send, somebody has leaned on a keyboard. */
    send(world, &(struct manner){"", "", 60, false}, "6901234567892");
    CHECK_INT(world->app.visit.scan.news, SCAN_NOTHING);
}

/* Somebody who fills something in may type as slowly as such a scanner, and press Tab. */
static void test_an_input_gets_what_is_slow(struct world *world)
{
    (void)world_end(world);
    CHECK(world_tap(world, "#menu.tickets") && world_tap(world, "#tickets.number"));
    send(world, &(struct manner){"", "\t", 60, false}, "YZT-123");
    CHECK_STR(screen(world), "ticket_number");
    CHECK_INT(world->app.visit.scan.news, SCAN_NOTHING);
    CHECK(strlen(world_written(world, "field.number")) > 0);
}

int main(void)
{
    struct world *world = xalloc(sizeof *world);
    text_init();
    world_open(world, content_dir, &world_measure, 1080, 1920);
    test_a_card_leads_riders_home(world);
    test_whoever_fills_something_in_is_asked(world);
    test_a_thing_leads_to_its_page_and_back(world);
    test_a_cut_label_must_be_scanned_again(world);
    test_it_goes_with_the_visit(world);
    test_a_card_goes_with_the_visit(world);
    test_scanners_as_they_come(world);
    test_staff_see_what_came(world);
    test_an_input_gets_what_is_slow(world);
    world_close(world);
    free(world);
    return check_done();
}
