/* Whoever sees the screen after a confidential request of the shipped kiosk-config, or finds its
 * slip, sees to the letter what an ordinary appointment would have shown. A confidential
 * booking shows none of its event's facts. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/fact_table.h"
#include "hub/public/ticket/phone.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/world.h"
#include "kiosk/visitor.h"
#include "lib/printer/slip.h"
#include "support/check.h"

static void answer(struct world *world, struct arena *arena, const struct field *field)
{
    if (field->kind == FIELD_CHOICE) {
        CHECK(
            world_tap(world, arena_printf(arena, "#field.%s.%s", field->id, field->options[0].id)));
        return;
    }
    if (field->kind == FIELD_HALFDAYS) {
        CHECK(world_tap(world, arena_printf(arena, "#field.%s.2", field->id)));
    }
    CHECK(world_tap(world, "#form.next"));
}

static void file(struct world *world, struct arena *arena, const char *id, enum lang lang)
{
    const struct request_kind *kind = catalogue_find_request(world->app.setup.catalogue, id);
    app_go(&world->app, SCREEN_REQUEST, id);
    CHECK(world_tap(world, "#item.go") && world_tap(world, "#field.agree"));
    for (size_t i = 0; i < kind->fields_len; i++) {
        answer(world, arena, &kind->fields[i]);
    }
    CHECK(world_tap(world, "#field.name") && world_tap(world, "#key.王") &&
          world_tap(world, "#name.done"));
    world_type(world, "13900001111", TYPING_GAP_MS);
    world_wait(world, 1000);      /* the last key counts once it is known to be no scanner's */
    world->app.visit.lang = lang; /* only now: English has no surnames to tap */
    CHECK(world_tap(world, "#contact.next") && world_tap(world, "#submit"));
    CHECK_STR(app_screen_name(&world->app), "result");
}

/* The result, the slip, the page on a phone, and the ticket at a terminal. Each world begins at the
 * same time with the same dice, so even the number is the same. */
static void put_seen(const char *id, enum lang lang, struct buf *out)
{
    struct arena arena = {0};
    struct world *world = xalloc(sizeof *world);
    struct slip_data slip = {0};
    struct draw_list paper = {0};
    struct phone phone;
    world_open(world, "kiosk-config", &world_measure, 1080, 1920);
    file(world, &arena, id, lang);
    dump_page(NULL, app_frame(&world->app), out);

    CHECK(submission_slip(&world->app, &arena, &slip));
    slip_layout(&slip, SLIP_PAPER_58, &world_measure, &arena, &paper);
    dump_page(NULL, &paper, out);

    const struct intent_answer *told = &world->app.visit.submission.answer;
    const char *qr = arena_strdup(&arena, told->qr);
    const char *signed_number = strstr(qr, told->ticket);
    CHECK(signed_number != NULL);
    phone_open(&phone, world->reader, NULL, NULL);
    phone.now = world->now;
    phone_get(&phone, arena_printf(&arena, "/T/%s", signed_number ? signed_number : ""));
    CHECK_INT(phone.status, 200);
    char *body = arena_strdup(&arena, phone.body);
    /* Each page's scripts have a random nonce. */
    for (char *at = body; (at = strstr(at, "nonce=\"")) != NULL;) {
        at += strlen("nonce=\"");
        memset(at, '0', strcspn(at, "\""));
    }
    buf_puts(out, body);
    phone_close(&phone);

    CHECK(world_tap(world, "#result.done"));
    world_type(world, qr, SCANNER_GAP_MS);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    CHECK_STR(app_screen_name(&world->app), "ticket");
    dump_page(NULL, app_frame(&world->app), out);
    world_close(world);
    free(world);
    arena_fini(&arena);
}

static void test_alike(const struct catalogue *catalogue, const struct request_kind *ordinary,
                       enum lang lang)
{
    struct buf expected = {0};
    size_t confidential = 0;
    put_seen(ordinary->id, lang, &expected);
    CHECK(strstr(expected.data, text_in(ordinary->name, lang)) != NULL);
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        struct buf seen = {0};
        if (catalogue->requests[i].is_confidential) {
            put_seen(catalogue->requests[i].id, lang, &seen);
            CHECK_STR(seen.data, expected.data);
            confidential++;
        }
        buf_fini(&seen);
    }
    CHECK(confidential >= 3);
    buf_fini(&expected);
}

static void test_a_booking_shows_no_facts(struct world *world)
{
    const struct series *law = catalogue_find_series(world->app.setup.catalogue, "law-thursday");
    const struct listed_facts facts = fact_table_list(&law->facts, FACT_ON_SLIP);
    begin(world, SCREEN_SESSION, "law-thursday.2026-11-26");
    touch(world, "session.book contact.none");
    CHECK(facts.n >= 4 && shows(world, "地点见活动介绍"));
    for (size_t i = 0; i < facts.n; i++) {
        CHECK(!shows(world, facts.all[i].text.zh));
    }
    touch(world, "submit");
    for (size_t i = 0; i < facts.n; i++) {
        CHECK(!shows(world, facts.all[i].text.zh) && !prints(world, facts.all[i].text.zh));
    }
}

static void test_a_changed_booking_is_no_reprint(struct world *world)
{
    SCOPED_ARENA arena = {};
    begin(world, SCREEN_SESSION, "calligraphy.2026-11-28");
    touch(world, "party.more session.book contact.none submit");
    scan(world, arena_strdup(&arena, world->app.visit.submission.answer.qr));
    touch(world, "ticket.party party.1");
    CHECK(prints(world, "已更改") && !prints(world, "补打"));
    scan(world, arena_strdup(&arena, world->app.visit.submission.answer.qr));
    touch(world, "print.again");
    CHECK(prints(world, "补打"));
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    const struct catalogue *catalogue = world.app.setup.catalogue;
    const struct request_kind *ordinary = catalogue_find_request(catalogue, "appointment");
    CHECK(ordinary != NULL && !ordinary->is_confidential && ordinary->visitors != 0);
    for (int lang = 0; ordinary != NULL && lang < LANG_COUNT; lang++) {
        test_alike(catalogue, ordinary, (enum lang)lang);
    }
    test_a_booking_shows_no_facts(&world);
    test_a_changed_booking_is_no_reprint(&world);
    world_close(&world);
    return check_done();
}
