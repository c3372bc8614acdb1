/* Tests the kiosk's button 补一句 ("add a few words"), on a ticket's page and on a form's review
 * page. */
#include <jansson.h>

#include "base/str.h"
#include "core/store/envelopes/open_envelope.h"
#include "features/requests/additions.h"
#include "kiosk/visitor.h"
#include "lib/db/db.h"
#include "service/staff_api/card_row.h"

static void reach_review(struct world *world)
{
    begin(world, SCREEN_REQUEST, "street-light");
    touch(world, "item.go place.street place.wutong-road place.station field.what.out");
    for (int i = 0; i < PAGES_MAX && has(world, "form.next"); i++) {
        touch(world, "form.next");
    }
    touch(world, "contact.none");
    CHECK_STR(app_screen_name(&world->app), "review");
}

static struct intent_answer file(struct world *world)
{
    reach_review(world);
    touch(world, "submit");
    return world->app.visit.submission.answer;
}

/* Returns whether the words are in the last op's encrypted personal data, and in no op's
 * unencrypted body. */
static bool has_sealed(struct world *world, const char *words)
{
    struct db *db = store_db(world->store);
    char text[INTENT_JSON_MAX] = "";
    json_auto_t *opened = envelope_open(world->store, &world->hub_keys,
                                        db_int(db, 0, "SELECT max(op) FROM envelope", ""), nullptr);
    (void)json_dumpb(opened, text, sizeof text - 1, JSON_COMPACT);
    return strstr(text, words) != nullptr &&
           db_int(db, 0, "SELECT count(*) FROM op WHERE instr(body, ?1) > 0", "s", words) == 0;
}

static void test_an_answer_without_a_phone(struct world *world)
{
    struct intent_answer slip = file(world);
    CHECK(world_move_request(world, OP_REPLY, slip.ticket, "请问是几单元？"));
    CHECK_INT(card_row_find_need(world->store, slip.ticket, world->now), CARD_NEEDS_READING);
    scan(world, slip.qr);
    CHECK_INT(card_row_find_need(world->store, slip.ticket, world->now), CARD_NEEDS_NOTHING);
    CHECK(shows(world, "请问是几单元？") && !has(world, "ticket.done"));
    touch(world, "ticket.add correct._remark");
    type(world, "二单元");
    CHECK(shows(world, "请问是几单元？") && has(world, "field._addition"));
    touch(world, "nav.back nav.back ticket.add correct._remark addition.next");
    CHECK(shows(world, "90 天") && !has_sealed(world, "二单元"));
    touch(world, "field.agree");
    CHECK(has_sealed(world, "二单元"));
    CHECK(shows(world, "您补的话收到了") && !shows(world, "二单元") && has(world, "ticket.done"));

    /* On a later visit, the ticket's history still says that the added words have arrived. */
    scan(world, slip.qr);
    for (int i = 0; i < PAGES_MAX && !shows(world, "作了补充或更正"); i++) {
        (void)world_tap(world, "#nav.next");
    }
    CHECK(shows(world, "作了补充或更正") && !shows(world, "二单元"));

    scan(world, slip.qr);
    touch(world, "ticket.add correct._remark");
    type(world, "我不想活了");
    CHECK(shows(world, "12356"));
    touch(world, "addition.next");
    CHECK(has_sealed(world, "我不想活了") && shows(world, "12356"));

    begin(world, SCREEN_TICKET, "");
    lookup_number(&world->app, slip.ticket, "", &world->effects);
    CHECK_STR(app_screen_name(&world->app), "ticket");
    CHECK(!has(world, "ticket.withdraw") && !has(world, "ticket.add"));
}

static void test_a_recording(struct world *world)
{
    struct intent_answer slip = file(world);
    world->app.setup.can_record = true;
    world->note_s = 7;
    scan(world, slip.qr);
    touch(
        world,
        "ticket.add correct._remark note.open note.start note.stop note.keep addition.next field.agree");
    CHECK(has_sealed(world, "一段语音") && has_sealed(world, "},\"note\":\"T2dn"));
    CHECK(world->app.visit.note.ogg.data == nullptr);
}

static void test_a_note_on_the_review(struct world *world)
{
    reach_review(world);
    touch(world, "review.add");
    type(world, "三楼");
    touch(world, "nav.back");
    CHECK(shows(world, "三楼"));
    touch(world, "submit field.agree submit");
    CHECK(has_sealed(world, "\"" ADDITION_FIELD "\":\"三楼\""));
    CHECK(prints(world, "梧桐路") && !prints(world, "三楼"));
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "tests/support/station", &world_measure, 1080, 1920);
    test_an_answer_without_a_phone(&world);
    test_a_recording(&world);
    test_a_note_on_the_review(&world);
    world_close(&world);
    return check_done();
}
