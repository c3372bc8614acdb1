/* Tests that after a ticket's phone number is corrected, the new number finds the ticket and the
 * old one finds nothing. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/envelope.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/internal.h"
#include "core/store/repair/examine.h"
#include "features/contacts/contact.h"
#include "features/record_search/find.h"
#include "service/staff_api/guests.h"
#include "support/check.h"
#include "support/hire.h"

#define WRONG "13800000001"
#define RIGHT "13900000002"
#define OTHER "13700000003"
#define PERSON                                                                                     \
    {.json = "{\"name\":\"Zhao\",\"phone\":\"" WRONG "\"}", .phone = WRONG, .erase_days = 2}

static const char content[] =
    "[\"series\",\"class\",{\"id\":\"class\",\"station\":\"demo\",\"name\":\"C\",\"capacity\":2,"
    "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"11:00\","
    "\"contact\":{\"phone\":\"required\"}}]"
    ",[\"estate\",\"yard\",{\"id\":\"yard\",\"station\":\"demo\",\"name\":\"Yard\",\"grid\":\"g1\","
    "\"buildings\":[{\"first\":1,\"last\":9}]}]"
    ",[\"request\",\"gas\",{\"id\":\"gas\",\"station\":\"demo\",\"name\":\"G\",\"fields\":[{\"id\":"
    "\"at\",\"kind\":\"place\",\"place\":\"spot\",\"class\":\"open\",\"label\":\"At\"}],\"urgencies\":"
    "[{\"id\":\"now\",\"name\":\"N\",\"danger_to_life\":true,\"within\":{\"unit\":\"hours\",\"n\":1}}]}]";

static struct world world;
static struct clerk head;

static struct intent_answer submit(int kiosk, const struct intent *intent)
{
    struct op_maker maker = maker_of(&world.kiosks[kiosk]);
    struct intent_answer answer;
    world.clock.wall++;
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    return answer;
}

static enum reason settle(struct intent_answer answer)
{
    world_settle(&world);
    CHECK(intent_read_verdict(world.kiosks[0].store, &answer));
    return answer.verdict.reason;
}

static struct intent_answer correct(int kiosk, const char *ticket, const char *phone)
{
    struct intent intent = {.kind = OP_CONTACT,
                            .is_signed = true,
                            .is_whole = true,
                            .signer = head.keys,
                            .whole.by = "li",
                            .person.erase_days = 2};
    (void)snprintf(intent.whole.body, sizeof intent.whole.body, "{\"ticket\":\"%s\",\"by\":\"li\"}",
                   ticket);
    (void)snprintf(intent.person.json, sizeof intent.person.json, "{\"phone\":\"%s\"}", phone);
    (void)str_copy(intent.person.phone, sizeof intent.person.phone, phone);
    return submit(kiosk, &intent);
}

static size_t count_found(const char *words)
{
    SCOPED_ARENA arena = {};
    struct record_search search = {world.hub.store, &world.hub.keys,
                                   &head.member,    world.clock.wall,
                                   &arena,          {[RECORD_BOOKING] = 9, [RECORD_REQUEST] = 9}};
    struct record_results results = record_search_run(&search, words);
    return results.of[RECORD_BOOKING].n + results.of[RECORD_REQUEST].n;
}

/* Counts the envelopes of personal data that have this phone number's contact key (its hash).
 * Look-ups at kiosks and on phones, limits per person and a resident's history all use that key. */
static int64_t count_keyed(const char *phone)
{
    unsigned char key[HASH_SIZE];
    CHECK_INT(envelope_contact(world.hub.store, &contact_cost_least, phone, key), OK);
    return db_int(world.hub.store->db, 0, "SELECT count(*) FROM envelope WHERE contact = ?1", "b",
                  key, sizeof key);
}

static void check_erased_in_time(const char *ticket)
{
    static const char kept[] = "SELECT count(*) FROM envelope WHERE box IS NOT NULL";
    CHECK(world_int(world.hub.store, kept) > 0);
    world.clock.wall += 6 * DAY_S;
    world_settle(&world);
    CHECK_INT(world_int(world.hub.store, kept), 0);
    CHECK_INT(settle(correct(0, ticket, RIGHT)), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(count_found(RIGHT), 0);
}

static void test_every_date_follows(void)
{
    struct intent book = {
        .kind = OP_BOOK,
        .book = {.session = "large.2026-11-25",
                 .seats = 1,
                 .extras = {.dates = {{.day = day_of_instant(world.clock.wall) + 2}},
                            .dates_n = 1}},
        .person = PERSON};
    struct intent entrust = {.kind = OP_ENTRUST, .move.who = "adult", .person = PERSON};
    struct intent_answer slip = submit(0, &book);
    (void)str_copy(entrust.move.ticket, sizeof entrust.move.ticket, slip.ticket);
    CHECK_INT(settle(submit(0, &entrust)), REASON_NONE);
    /* Further ops fill a block of the search index, which is then stored. */
    CHECK_INT(store_begin(world.hub.store), OK);
    for (int i = 0; i < SEARCH_BLOCK_OPS; i++) {
        (void)world_do(world.hub.store, &world.hub.env, OP_CONFIRM, slip.ticket, "", PROOF_GENUINE);
    }
    CHECK_INT(store_commit(world.hub.store), OK);
    world_hub_time(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT count(box) FROM search_block"), 1);
    CHECK_INT(count_found(WRONG), 2);

    /* The older of two corrections arrives last. */
    (void)correct(1, slip.ticket, OTHER);
    CHECK_INT(settle(correct(0, slip.ticket, RIGHT)), REASON_NONE);
    CHECK_INT(count_found(RIGHT), 2);
    CHECK_INT(count_found("Zhao"), 2);
    CHECK_INT(count_found(WRONG) + count_found(OTHER), 0);
    CHECK_INT(count_keyed(WRONG) + count_keyed(OTHER), 0);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM audit a JOIN op o ON o.n = a.op"
                                         " WHERE o.kind = 'contact' AND a.member = 'li'"),
              2);
    char damage[DAMAGE_REASON_SIZE];
    CHECK_INT(examine_store(world.hub.store, damage), OK);
    CHECK_INT(settle(submit(0, &entrust)), REASON_OTHER_PHONE);
    (void)str_copy(entrust.person.phone, sizeof entrust.person.phone, RIGHT);
    CHECK_INT(settle(submit(0, &entrust)), REASON_NONE);
    check_erased_in_time(slip.ticket);
}

static bool is_marked_offline(const char *ticket)
{
    struct desk desk = {
        .store = world.kiosks[0].store, .now = world.clock.wall, .member = head.member};
    struct access_shown shown = {};
    SCOPED_BUF list = {};
    guests_put_today(&desk, "", &shown, &list);
    CHECK(strstr(list.data, ticket) != nullptr);
    return strstr(list.data, "lacks_contact") != nullptr;
}

static void test_an_offline_walk_in(void)
{
    struct intent_answer slip = submit(
        0, &(struct intent){.kind = OP_BOOK,
                            .helper = "li",
                            .book = {.session = "class.2026-11-24", .seats = 1, .is_there = true}});
    CHECK(is_marked_offline(slip.ticket));
    struct intent_answer added = correct(0, slip.ticket, RIGHT);
    CHECK(!is_marked_offline(slip.ticket));
    CHECK_INT(settle(added), REASON_NONE);
    CHECK_STR(world_state(world.hub.store, slip.ticket), "checked_in");
    CHECK_INT(count_found(RIGHT), 1);
    check_erased_in_time(slip.ticket);
}

static void test_details_that_were_added_elsewhere(void)
{
    const struct intent walk_in = {
        .kind = OP_BOOK,
        .helper = "li",
        .book = {.session = "class.2026-11-24", .seats = 1, .is_there = true}};
    struct intent_answer first = submit(0, &walk_in), second = submit(0, &walk_in);
    CHECK_INT(settle(second), REASON_NONE);
    (void)correct(1, first.ticket, RIGHT);
    world_settle(&world);
    CHECK(!contact_is_missing(world.kiosks[0].store, first.ticket));
    CHECK(is_marked_offline(second.ticket));
}

static void test_a_request_and_a_restore(void)
{
    struct intent_answer slip = submit(
        0, &(struct intent){
               .kind = OP_FILE,
               .file = {.request = "hazard", .grid = "g1", .urgency = "urgent", .fields = "{}"},
               .person = PERSON});
    CHECK_INT(settle(slip), REASON_NONE);
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM desk_copy"), 1);
    world_copy(&world, "hub");
    CHECK_INT(settle(correct(0, slip.ticket, RIGHT)), REASON_NONE);
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM desk_copy"), 0);
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    link_hub_start(&world.hub, world.folder, &world.clock);
    CHECK_INT(count_found(WRONG), 1);
    world_settle(&world);
    CHECK_INT(count_found(RIGHT), 1);
    CHECK_INT(count_keyed(WRONG), 0);
}

static void correct_building(int kiosk, const char *ticket, int building)
{
    struct intent intent = {.kind = OP_CONTACT,
                            .is_signed = true,
                            .is_whole = true,
                            .signer = head.keys,
                            .whole.by = "li",
                            .person = {.json = "{\"note\":\"Former door\"}", .erase_days = 2}};
    (void)snprintf(
        intent.whole.body, sizeof intent.whole.body,
        "{\"ticket\":\"%s\",\"by\":\"li\",\"amends\":1,\"grid\":\"g%d\",\"spot\":\"estate/yard/%d\","
        "\"fields\":{\"at\":{\"estate\":\"yard\",\"building\":%d}}}",
        ticket, building, building, building);
    (void)submit(kiosk, &intent);
}

static void test_a_place_reaches_the_kiosk(void)
{
    static const char kept[] = "SELECT count(*) FROM envelope WHERE box IS NOT NULL";
    struct intent_answer slip = submit(
        0, &(struct intent){.kind = OP_FILE,
                            .helper = "li",
                            .file = {.request = "gas",
                                     .grid = "g1",
                                     .urgency = "now",
                                     .spot = "estate/yard/1",
                                     .fields = "{\"at\":{\"estate\":\"yard\",\"building\":1}}"},
                            .person = PERSON});
    CHECK_INT(settle(slip), REASON_NONE);
    correct_building(1, slip.ticket, 3); /* The older correction arrives last. */
    correct_building(0, slip.ticket, 2);
    world_settle(&world);
    struct store *stores[] = {world.hub.store, world.kiosks[0].store};
    for (size_t i = 0; i < sizeof stores / sizeof stores[0]; i++) {
        CHECK_INT(
            world_int(
                stores[i],
                "SELECT count(*) FROM request r, alarm a WHERE r.grid = 'g2'"
                " AND r.corrected_body LIKE '%\"building\":2%' AND a.where_en = 'Yard, No. 2'"),
            1);
    }
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM sighting WHERE spot LIKE '%/2'"), 1);
    bool is_same = false;
    char difference[200] = "";
    CHECK_INT(store_rebuild(world.hub.store, &is_same, difference, sizeof difference), OK);
    CHECK(is_same);

    /* The former values stay while the request is open, and are erased with it. */
    world.clock.wall += 40 * DAY_S;
    world_settle(&world);
    CHECK_INT(world_int(world.hub.store, kept), 3);
    (void)world_do(world.hub.store, &world.hub.env, OP_WITHDRAW, slip.ticket, "", PROOF_GENUINE);
    check_erased_in_time(slip.ticket);
}

int main(void)
{
    void (*const tests[])(void) = {test_every_date_follows, test_an_offline_walk_in,
                                   test_details_that_were_added_elsewhere,
                                   test_a_request_and_a_restore, test_a_place_reaches_the_kiosk};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        world_start_with(&world, 2, content);
        hire(&world, "li", MEMBER_HEAD, "demo", &head);
        tests[i]();
        world_stop(&world);
    }
    return check_done();
}
