/* New content comes while somebody fills in a form: it waits for the end of the visit, and after
 * ten minutes answers go along by the ids of questions and options, and never count for other ones.
 */
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/str.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/visit.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/world.h"
#include "service/intent/compose.h"
#include "support/check.h"

static const char form[] = "elder-fit";
enum { LIGHT = 1 << 3, OPTIONS_LEFT = 2 };

/* The content in force, with one form that can be changed. */
struct newer {
    struct arena arena;
    struct catalogue catalogue;
    struct request_kind *kind;
    struct field *fields; /* of that kind, with room for one more */
};

static void make_newer(struct newer *newer, const struct catalogue *now)
{
    struct request_kind *kinds = arena_array(&newer->arena, now->requests_len, sizeof *kinds);
    newer->catalogue = *now;
    newer->catalogue.requests = kinds;
    for (size_t i = 0; i < now->requests_len; i++) {
        kinds[i] = now->requests[i];
        if (str_equal(kinds[i].id, form)) {
            newer->fields =
                arena_array(&newer->arena, kinds[i].fields_len + 1, sizeof *newer->fields);
            memcpy(newer->fields, kinds[i].fields, kinds[i].fields_len * sizeof *newer->fields);
            kinds[i].fields = newer->fields;
            newer->kind = &kinds[i];
        }
    }
}

/* One more option, before the others. */
static void add_option(struct newer *newer, struct field *field)
{
    struct option *options =
        arena_array(&newer->arena, field->options_len + 1, sizeof *field->options);
    memcpy(options + 1, field->options, field->options_len * sizeof *options);
    options[0] = (struct option){.id = "stairs", .name = {"楼梯", "Stairs"}, .urgency = -1};
    field->options = options;
    field->options_len++;
}

/* One more question, before the others. */
static void add_question(struct newer *newer)
{
    memmove(newer->fields + 1, newer->fields, newer->kind->fields_len * sizeof *newer->fields);
    newer->fields[0] = (struct field){.id = "note", .kind = FIELD_TEXT, .label = {"说明", "Note"}};
    newer->kind->fields_len++;
}

static void check_fields(const struct app *app, const char *open, const char *sealed)
{
    const struct buf no_note = {0};
    struct intent *intent = xalloc(sizeof *intent);
    CHECK(intent_compose(&app->visit.draft, app->setup.catalogue, 0, &no_note, intent));
    CHECK_STR(intent->file.fields, open);
    const char *fields = strstr(intent->person.json, "\"fields\":");
    CHECK_STR(fields ? fields : "", sealed);
    free(intent);
}

static void content(struct world *world, const struct catalogue *catalogue)
{
    world_event(world, (struct event){.kind = EVENT_CONTENT, .catalogue = catalogue});
}

static void fill_in(struct world *world)
{
    app_go(&world->app, SCREEN_REQUEST, form);
    CHECK(world_tap(world, "#item.go"));
    CHECK(world_tap(world, "#field.what.light"));
    CHECK(world_tap(world, "#form.next"));
    CHECK(world_tap(world, "#field.owner.own"));
    CHECK_INT(world->app.visit.draft.answers[0].chosen, LIGHT);
}

static void test_same_questions(struct world *world)
{
    struct app *app = &world->app;
    struct catalogue same = *app->setup.catalogue;
    fill_in(world);
    app_go(app, SCREEN_REVIEW, form);
    content(world, &same);
    CHECK_STR(app_screen_name(app), "review");
    CHECK_INT(app->visit.draft.answers[0].chosen, LIGHT);
    content(world, store_catalogue(world->reader));
    app_home(app);
}

/* The options have other places now: what was chosen is chosen still. */
static void test_option_on_top(struct world *world)
{
    struct app *app = &world->app;
    struct newer newer = {0};
    make_newer(&newer, app->setup.catalogue);
    add_option(&newer, &newer.fields[0]);
    fill_in(world);
    struct draft_place *door = &app->visit.draft.answers[2].place;
    *door = (struct draft_place){.way = PLACE_WAY_HOME, .building = 1, .unit = 1, .room = "101"};
    (void)str_copy(door->estate, sizeof door->estate, app->setup.catalogue->estates[0].id);
    app_go(app, SCREEN_REVIEW, form);
    content(world, &newer.catalogue);
    CHECK_STR(app_screen_name(app), "review");
    CHECK_INT(app->visit.draft.answers[0].chosen, LIGHT << 1);
    CHECK_STR(app->visit.draft.answers[2].place.room, "101");
    memset(&app->visit.draft.answers[2], 0, sizeof app->visit.draft.answers[2]);
    check_fields(app, "{\"what\":[\"light\"],\"owner\":\"own\"}", "\"fields\":{}}");
    content(world, store_catalogue(world->reader));
    CHECK_INT(app->visit.draft.answers[0].chosen, LIGHT);
    app_home(app);
    arena_fini(&newer.arena);
}

/* What was chosen is gone: that is asked again, and nothing else is forgotten. */
static void test_option_gone(struct world *world)
{
    struct app *app = &world->app;
    struct newer newer = {0};
    make_newer(&newer, app->setup.catalogue);
    newer.fields[0].options_len = OPTIONS_LEFT;
    fill_in(world);
    app_go(app, SCREEN_REVIEW, form);
    content(world, &newer.catalogue);
    CHECK_STR(app_screen_name(app), "form");
    CHECK(draw_find_id(app_frame(app), "field.what.rail") != NULL);
    check_fields(app, "{\"owner\":\"own\"}", "\"fields\":{}}");
    /* Who waits for the desk goes on waiting, and comes back to the question that is open. */
    app_go(app, SCREEN_REVIEW, form);
    app_go(app, SCREEN_CALL, "");
    content(world, store_catalogue(world->reader));
    CHECK_STR(app_screen_name(app), "call");
    app_back(app);
    CHECK_STR(app_screen_name(app), "form");
    CHECK_INT(app->visit.draft.answers[1].chosen, 1);
    app_home(app);
    arena_fini(&newer.arena);
}

/* Which and how much go along with their option, and not with others in their place. */
static void test_details(struct world *world)
{
    const struct catalogue *catalogue = world->app.setup.catalogue;
    struct newer newer = {0};
    struct draft *draft = xalloc(sizeof *draft);
    struct request_kind kind = *catalogue_find_request(catalogue, "errand-shop");
    struct field goods = kind.fields[0];
    kind.fields = &goods;
    kind.fields_len = 1;
    draft_begin_request(draft, &kind);
    draft->answers[0] = (struct draft_answer){.chosen = 1, .details = {2}};
    const char *chosen = draft_detail(&draft->answers[0], &goods, 0)->id;
    add_option(&newer, &goods);
    CHECK_INT(draft_renew(draft, &kind, catalogue), -1);
    CHECK_STR(draft_detail(&draft->answers[0], &goods, 1)->id, chosen);
    struct option changed[] = {goods.options[0], goods.options[1]};
    changed[1].details++;
    changed[1].details_len--;
    goods.options = changed;
    goods.options_len = 2;
    CHECK_INT(draft_renew(draft, &kind, catalogue), 0);
    CHECK(draft->answers[0].chosen == 0);
    free(draft);
    arena_fini(&newer.arena);
}

/* There is nothing to send any more, least of all a booking. */
static void test_kind_gone(struct world *world)
{
    const struct buf no_note = {0};
    struct app *app = &world->app;
    struct catalogue without = *app->setup.catalogue;
    struct intent *intent = xalloc(sizeof *intent);
    without.requests_len = 0;
    fill_in(world);
    app_go(app, SCREEN_REVIEW, form);
    CHECK(draw_find_id(app_frame(app), "submit") != NULL);
    content(world, &without);
    CHECK_STR(app_screen_name(app), "review");
    CHECK(draw_find_id(app_frame(app), "submit") == NULL);
    CHECK(!intent_compose(&app->visit.draft, app->setup.catalogue, 0, &no_note, intent));
    content(world, store_catalogue(world->reader));
    CHECK(draw_find_id(app_frame(app), "submit") != NULL);
    app_home(app);
    free(intent);
}

/* The answer to a personal question stays sealed, whatever comes before it and whatever the new
 * content says of it. */
static void test_personal_stays_sealed(struct world *world)
{
    struct app *app = &world->app;
    struct newer before = {0}, after = {0};
    make_newer(&before, app->setup.catalogue);
    before.fields[1].class = FIELD_CLASS_PERSONAL;
    make_newer(&after, app->setup.catalogue);
    add_question(&after);
    content(world, &before.catalogue);
    app_go(app, SCREEN_FORM, form);
    app->visit.draft.answers[0].chosen = LIGHT;
    app->visit.draft.answers[1].chosen = 1 << 1;
    check_fields(app, "{\"what\":[\"light\"]}", "\"fields\":{\"owner\":\"rented\"}}");
    content(world, &after.catalogue);
    check_fields(app, "{\"what\":[\"light\"]}", "\"fields\":{\"owner\":\"rented\"}}");
    content(world, store_catalogue(world->reader));
    app_home(app);
    arena_fini(&before.arena);
    arena_fini(&after.arena);
}

static void test_form_of_address(struct world *world)
{
    struct app *app = &world->app;
    struct newer newer = {0};
    make_newer(&newer, app->setup.catalogue);
    size_t n = newer.catalogue.addresses_len;
    struct text *addresses = arena_array(&newer.arena, n + 1, sizeof *addresses);
    addresses[0] = (struct text){"师傅", "Master"};
    memcpy(addresses + 1, newer.catalogue.addresses, n * sizeof *addresses);
    newer.catalogue.addresses = addresses;
    newer.catalogue.addresses_len = n + 1;
    fill_in(world);
    draft_set_address(&app->visit.draft, app->setup.catalogue, 1);
    content(world, &newer.catalogue);
    CHECK_INT(app->visit.draft.contact.address, 2);
    content(world, store_catalogue(world->reader));
    CHECK_INT(app->visit.draft.contact.address, 1);
    app_home(app);
    arena_fini(&newer.arena);
}

/* Over midnight tomorrow afternoon becomes this afternoon, and this afternoon is over. */
static void test_midnight(struct world *world)
{
    static const char halfdays[] = "home-repair";
    enum { TODAY_PM = 1 << 1, TOMORROW_PM = 1 << 3 };
    struct app *app = &world->app;
    const struct request_kind *kind = catalogue_find_request(app->setup.catalogue, halfdays);
    size_t field = 0;
    while (kind->fields[field].kind != FIELD_HALFDAYS) {
        field++;
    }
    draft_begin_request(&app->visit.draft, kind);
    app_go(app, SCREEN_FORM, halfdays);
    uint64_t *chosen = &app->visit.draft.answers[field].chosen;
    *chosen = TODAY_PM | TOMORROW_PM;
    app_go(app, SCREEN_REVIEW, halfdays);
    world->now += DAY_S;
    world_event(world, (struct event){.kind = EVENT_TIME});
    CHECK_INT(*chosen, TODAY_PM);
    CHECK_STR(app_screen_name(app), "review");
    world->now += DAY_S;
    world_event(world, (struct event){.kind = EVENT_TIME});
    CHECK_INT(*chosen, 0);
    CHECK_STR(app_screen_name(app), "form");
    app_home(app);
}

/* A visit ends on what it began with, unless it takes longer than ten minutes. */
static void test_content_waits(struct world *world)
{
    struct app *app = &world->app;
    CHECK(visit_takes_content(app, world->mono_ms));
    fill_in(world);
    int64_t since_ms = world->mono_ms;
    CHECK(!visit_takes_content(app, since_ms));
    world->mono_ms += CONTENT_WAITS_MS - 1;
    world_event(world, (struct event){.kind = EVENT_DATA});
    CHECK(!visit_takes_content(app, since_ms));
    world->mono_ms += 1;
    world_event(world, (struct event){.kind = EVENT_DATA});
    CHECK(visit_takes_content(app, since_ms));
    app_home(app);
    CHECK(visit_takes_content(app, world->mono_ms));
    /* The emergency screen must not show a duty phone that has changed. */
    fill_in(world);
    app_go(app, SCREEN_SOS, "");
    CHECK(visit_takes_content(app, world->mono_ms));
    app_home(app);
}

static bool says(struct world *world, const char *words)
{
    struct buf page = {0};
    dump_page(NULL, app_frame(&world->app), &page);
    bool is_there = strstr(page.data, words) != NULL;
    buf_fini(&page);
    return is_there;
}

static void check_slip(struct world *world, const char *when)
{
    struct arena arena = {0};
    struct slip_data slip = {0};
    CHECK(submission_slip(&world->app, &arena, &slip));
    CHECK(slip.when.text != NULL && strstr(slip.when.text, when) != NULL);
    arena_fini(&arena);
}

/* The content that they began with has the old time; what they are told and given has the true one.
 */
static void test_session_moved_meanwhile(void)
{
    static const char small[] = "tests/kiosk/screens/content", series[] = "photo-class";
    struct world *world = xalloc(sizeof *world);
    world_open(world, small, &world_measure, 1080, 1920);
    app_go(&world->app, SCREEN_SESSION, "photo-class.2026-11-25");
    CHECK(world_tap(world, "#session.book") && world_tap(world, "#contact.none"));
    world_publish_behind(world, small, "series", series,
                         "{\"starts\":\"11:00\",\"ends\":\"12:30\"}");
    CHECK(world_tap(world, "#submit"));
    CHECK_STR(app_screen_name(&world->app), "result");
    CHECK(says(world, "明天 11:00") && says(world, "时间改了，原定 明天 9:00"));
    check_slip(world, "11:00");
    CHECK(world_tap(world, "#result.done"));
    CHECK(!says(world, "时间改了"));
    world_close(world);
    free(world);
}

/* Made confidential between sending and answer: the counter's printer gets no name and no phone. */
static void test_confidential_meanwhile(void)
{
    static const char small[] = "tests/kiosk/screens/content";
    static const char *const way[] = {
        "#menu.report", "#item.fire-risk",      "#item.go",   "#place.street", "#place.main-road",
        "#place.gate",  "#field.what.charging", "#form.next", "#field.name",   "#key.王",
        "#name.done"};
    const struct buf no_note = {0};
    struct world *world = xalloc(sizeof *world);
    struct order order = {.event = OP_FILE};
    struct intent *intent = xalloc(sizeof *intent);
    struct app *app = &world->app;
    world_open(world, small, &world_measure, 1080, 1920);
    for (size_t i = 0; i < sizeof way / sizeof way[0]; i++) {
        CHECK(world_tap(world, way[i]));
    }
    world_type(world, "13900001111", 100);
    world_wait(world, 100);
    CHECK(world_tap(world, "#contact.agree"));
    CHECK(intent_compose(&app->visit.draft, app->setup.catalogue, 0, &no_note, intent));
    order_slip_begin(app, intent, &order);
    CHECK_STR(order.slip.phone.text, "139 0000 1111");
    CHECK(world_tap(world, "#submit"));
    (void)str_copy(order.ref, sizeof order.ref, app->visit.submission.answer.ticket);
    world_publish_changed(world, small, "request", "fire-risk", "{\"confidential\":true}");
    CHECK(order_slip_finish(app, &app->visit.submission.answer, &order));
    CHECK(order.is_bare && order.slip.number.text != NULL && order.slip.when.text != NULL);
    CHECK(order.slip.who.text == NULL && order.slip.phone.text == NULL);
    CHECK(order.slip.asked[0].text == NULL && order.slip.qr == NULL);
    arena_fini(&order.arena);
    free(intent);
    world_close(world);
    free(world);
}

/* The desk's slips follow the station's content, and not the language that the visitor reads. */
static void test_language_of_orders(void)
{
    static const char small[] = "tests/kiosk/screens/content";
    struct world *world = xalloc(sizeof *world);
    struct order chinese = {.event = OP_CALL}, english = {.event = OP_CALL};
    world_open(world, small, &world_measure, 1080, 1920);
    CHECK(world_tap(world, "#nav.lang"));
    CHECK(order_slip_finish(&world->app, nullptr, &chinese));
    CHECK_STR(chinese.slip.station, text_get(LANG_ZH, MSG_ORDER_CALLED));
    CHECK(world_tap(world, "#nav.end"));
    world_publish_changed(world, small, "escalation", "demo-escalation",
                          "{\"station\":\"demo\",\"lang\":\"en\"}");
    CHECK(order_slip_finish(&world->app, nullptr, &english));
    CHECK_STR(english.slip.station, text_get(LANG_EN, MSG_ORDER_CALLED));
    CHECK_STR(english.slip.destroy, text_get(LANG_EN, MSG_ORDER_DESTROY));
    arena_fini(&chinese.arena);
    arena_fini(&english.arena);
    world_close(world);
    free(world);
}

/* A terminal that runs alone hears of new content when a minute is over. The old one is gone then.
 */
static void test_with_the_minute(struct world *world)
{
    struct catalogue *old = xalloc(sizeof *old);
    *old = *world->app.setup.catalogue;
    content(world, old);
    free(old);
    world->now += MINUTE_S;
    content(world, store_catalogue(world->reader));
    CHECK_STR(app_screen_name(&world->app), "home");
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_same_questions(&world);
    test_option_on_top(&world);
    test_option_gone(&world);
    test_details(&world);
    test_kind_gone(&world);
    test_personal_stays_sealed(&world);
    test_form_of_address(&world);
    test_midnight(&world);
    test_content_waits(&world);
    test_with_the_minute(&world);
    world_close(&world);
    test_session_moved_meanwhile();
    test_confidential_meanwhile();
    test_language_of_orders();
    return check_done();
}
