/* Tests check-in scans that the hub decides, the places of absent visitors, and which members of a
 * party came. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/ops/fleet.h"
#include "core/store/records/query.h"
#include "features/booking/absence_hold.h"
#include "features/booking/party.h"
#include "features/teams/unrecorded.h"
#include "support/check.h"
#include "support/world.h"

/* The test event "small" has two places from 10:00 to 11:00, and visitors who have not checked in
 * are marked absent at 10:15. */
constexpr int START = TEST_NOW + DAY_S + HOUR_S;
constexpr int ABSENT_AT = START + 15 * MINUTE_S;
#define SCAN ",\"slip\":1"
#define BY_STAFF ",\"by\":\"wang\""
#define CHECK_STATE(scene, ticket, state)                                                          \
    CHECK_STR(world_state((scene)->world.hub.store, ticket), state)

/* Three bookings, all made at kiosk 0, so kiosk 1 knows none of them. */
struct scene {
    struct world world;
    char comes[TICKET_SIZE], scans[TICKET_SIZE], waits[TICKET_SIZE];
};

static void wait_until(struct scene *scene, instant at)
{
    scene->world.clock.mono_ms += (at - scene->world.clock.wall) * 1000;
    scene->world.clock.wall = at;
    world_hub_time(&scene->world);
    world_hub_time(&scene->world);
}

static struct verdict do_at(struct scene *scene, int kiosk, enum op_kind kind, const char *ticket,
                            const char *more)
{
    struct test_kiosk *at = &scene->world.kiosks[kiosk];
    return world_do(at->store, &at->env, kind, ticket, more, PROOF_GENUINE);
}

static struct verdict check_in_at_hub(struct scene *scene, const char *ticket, const char *more)
{
    return world_do(scene->world.hub.store, &scene->world.hub.env, OP_CHECK_IN, ticket, more,
                    PROOF_NONE);
}

static void sync_kiosk(struct scene *scene, int kiosk)
{
    CHECK(link_settle(&scene->world.kiosks[kiosk], &scene->world.hub));
}

static void begin(struct scene *scene, const char *small_keys)
{
    struct world *world = &scene->world;
    world_start(world, 2);
    fixture_publish_changed(world->hub.store, 2, nullptr, small_keys, "");
    world_settle(world);
    link_book(&world->kiosks[0], small, 1, "hub", 1, scene->comes);
    link_book(&world->kiosks[0], small, 1, "hub", 2, scene->scans);
    link_book(&world->kiosks[0], small, 1, "hub", 3, scene->waits);
    world_settle(world);
}

/* Plays the scene up to the session's start. The visitor `comes` checks in at kiosk 0, and kiosk 1
 * syncs for the last time after check-in has opened. */
static void begin_session(struct scene *scene)
{
    begin(scene, nullptr);
    wait_until(scene, START - 5 * MINUTE_S);
    do_at(scene, 0, OP_CHECK_IN, scene->comes, "");
    world_settle(&scene->world);
    wait_until(scene, START);
}

/* Passes the check-in deadline, at which the hub marks the visitor `scans` as absent. Kiosk 0 syncs
 * afterwards, but kiosk 1 does not. */
static void pass_deadline(struct scene *scene)
{
    wait_until(scene, ABSENT_AT);
    wait_until(scene, ABSENT_AT + MINUTE_S);
    sync_kiosk(scene, 0);
    wait_until(scene, ABSENT_AT + 2 * MINUTE_S);
    CHECK_STATE(scene, scene->scans, "missed");
}

static void test_late_scan_removes_absence(void)
{
    struct scene scene;
    char kind[OP_KIND_SIZE];
    begin_session(&scene);
    CHECK_INT(do_at(&scene, 1, OP_CHECK_IN, scene.scans, SCAN).code, VERDICT_PROVISIONAL);
    CHECK_INT(do_at(&scene, 1, OP_CHECK_IN, scene.scans, SCAN).code, VERDICT_PROVISIONAL);
    query_pending_move(scene.world.kiosks[1].store, scene.scans, kind);
    CHECK_STR(kind, "");
    pass_deadline(&scene);
    CHECK_STATE(&scene, scene.waits, "waiting");
    CHECK(absence_is_held(scene.world.hub.store, scene.scans, small, scene.world.clock.wall));
    sync_kiosk(&scene, 1);
    wait_until(&scene, ABSENT_AT + 3 * MINUTE_S);
    CHECK_STATE(&scene, scene.scans, "checked_in");
    CHECK_STATE(&scene, scene.waits, "waiting");
    CHECK_INT(world_int(scene.world.hub.store,
                        "SELECT count(*) FROM ticket_event WHERE kind = 'check_in'"),
              2);
    CHECK_INT(world_staff(&scene.world, "excess", nullptr), 0);
    world_stop(&scene.world);
}

static void test_place_goes_when_all_have_synced(void)
{
    struct scene scene;
    begin_session(&scene);
    wait_until(&scene, ABSENT_AT - MINUTE_S);
    /* Sync before the deadline. Without this, the hub would not record the time of the kiosks' sync
     * after it. */
    world_settle(&scene.world);
    pass_deadline(&scene);
    CHECK_STATE(&scene, scene.waits, "waiting");
    sync_kiosk(&scene, 1);
    wait_until(&scene, ABSENT_AT + 3 * MINUTE_S);
    CHECK_STATE(&scene, scene.waits, "booked");
    world_stop(&scene.world);
}

/* A cancelled booking's place goes to the waiting list, but an absent visitor's place that the hub
 * still holds back does not. */
static void test_only_free_places_are_given(void)
{
    struct scene scene;
    char pair[TICKET_SIZE];
    begin(&scene, nullptr);
    do_at(&scene, 0, OP_CANCEL, scene.waits, "");
    link_book(&scene.world.kiosks[0], small, 2, "hub", 4, pair);
    wait_until(&scene, START);
    do_at(&scene, 0, OP_CHECK_IN, scene.comes, SCAN);
    world_settle(&scene.world);
    wait_until(&scene, START + 8 * MINUTE_S);
    do_at(&scene, 0, OP_CANCEL, scene.comes, SCAN);
    pass_deadline(&scene);
    CHECK_STATE(&scene, scene.comes, "cancelled");
    CHECK_STATE(&scene, pair, "waiting");
    sync_kiosk(&scene, 1);
    wait_until(&scene, ABSENT_AT + 3 * MINUTE_S);
    CHECK_STATE(&scene, pair, "booked");
    world_stop(&scene.world);
}

static void test_staff_give_the_place(void)
{
    struct scene scene;
    begin_session(&scene);
    do_at(&scene, 1, OP_CHECK_IN, scene.scans, SCAN);
    CHECK_INT(check_in_at_hub(&scene, scene.waits, BY_STAFF).code, VERDICT_REFUSED);
    pass_deadline(&scene);
    CHECK_INT(check_in_at_hub(&scene, scene.waits, "").code, VERDICT_REFUSED);
    CHECK_INT(check_in_at_hub(&scene, scene.waits, BY_STAFF).code, VERDICT_ACCEPTED);
    sync_kiosk(&scene, 1);
    CHECK_STATE(&scene, scene.waits, "checked_in");
    CHECK_STATE(&scene, scene.scans, "checked_in");
    CHECK_INT(world_staff(&scene.world, "excess", scene.scans), 1);
    world_stop(&scene.world);
}

static void test_kiosks_that_are_not_in_use(void)
{
    struct scene scene;
    struct verdict verdict;
    begin_session(&scene);
    struct store *hub = scene.world.hub.store;
    pass_deadline(&scene);
    instant now = scene.world.clock.wall, last = START - 5 * MINUTE_S;
    CHECK_INT(absence_count_held(hub, small, last + KIOSK_IN_USE_S - 1), 1);
    CHECK_INT(absence_count_held(hub, small, last + KIOSK_IN_USE_S), 0);
    CHECK_INT(store_submit(hub, OP_RETIRE, "{\"kiosk\":\"demo-2\"}", nullptr,
                           &(struct apply_context){.arrived_at = now, .by_staff = true}, nullptr,
                           &verdict),
              OK);
    wait_until(&scene, now + MINUTE_S);
    CHECK_STATE(&scene, scene.waits, "booked");
    world_stop(&scene.world);
}

#define OTHER(id, keys)                                                                            \
    ",[\"series\",\"" id "\",{\"id\":\"" id "\",\"name\":\"O\",\"capacity\":2,\"opens_days\":14,"  \
    "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"11:00\"," keys ","             \
    "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}}]"

static void book_at_hub(struct scene *scene, const char *ticket, const char *session)
{
    char more[128];
    (void)snprintf(more, sizeof more, ",\"session\":\"%s\",\"seats\":1,\"pool\":\"hub\"", session);
    CHECK_INT(
        world_do(scene->world.hub.store, &scene->world.hub.env, OP_BOOK, ticket, more, PROOF_NONE)
            .code,
        VERDICT_ACCEPTED);
}

static void test_scans_that_do_not_count(void)
{
    struct scene scene;
    const char *const sessions[] = {"far.2026-11-25", "plain.2026-11-25", "large.2026-11-26",
                                    large};
    char tickets[4][TICKET_SIZE];
    begin(&scene, nullptr);
    fixture_publish_changed(scene.world.hub.store, 3, nullptr, nullptr,
                            OTHER("far", "\"station\":\"west\",\"check_in\":true")
                                OTHER("plain", "\"station\":\"demo\""));
    for (int i = 0; i < 4; i++) {
        number_make(NUMBER_OF_HUB, 1000 + (uint32_t)i, tickets[i]);
        book_at_hub(&scene, tickets[i], sessions[i]);
    }
    do_at(&scene, 0, OP_CANCEL, scene.waits, "");
    do_at(&scene, 0, OP_CANCEL, scene.comes, "");
    world_settle(&scene.world);
    do_at(&scene, 1, OP_CHECK_IN, scene.scans, SCAN); /* a day early */
    wait_until(&scene, START);
    for (int i = 0; i < 4; i++) {
        do_at(&scene, 1, OP_CHECK_IN, tickets[i], SCAN);
    }
    do_at(&scene, 1, OP_CHECK_IN, scene.comes, SCAN);
    do_at(&scene, 1, OP_CHECK_IN, scene.scans, SCAN ",\"token\":\"AAAA\"");
    world_settle(&scene.world);
    for (int i = 0; i < 4; i++) {
        CHECK_STATE(&scene, tickets[i], i == 1 || i == 3 ? "checked_in" : "booked");
    }
    CHECK_STATE(&scene, scene.comes, "cancelled");
    CHECK_STATE(&scene, scene.scans, "booked");
    world_stop(&scene.world);
}

/* The holder of an offered place came and scanned, but the offer lapsed at the session's start
 * while the kiosk was offline. */
static void test_scan_before_an_offer_lapses(void)
{
    struct scene scene;
    begin(&scene, "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"11:00\","
                  "\"answer_hours\":48");
    do_at(&scene, 0, OP_CANCEL, scene.scans, "");
    world_settle(&scene.world);
    world_do(scene.world.hub.store, &scene.world.hub.env, OP_TELL, scene.waits,
             BY_STAFF ",\"note\":\"told\"", PROOF_NONE);
    wait_until(&scene, START - MINUTE_S);
    do_at(&scene, 1, OP_CHECK_IN, scene.waits, SCAN);
    wait_until(&scene, START + MINUTE_S);
    CHECK_STATE(&scene, scene.waits, "cancelled");
    world_settle(&scene.world);
    CHECK_STATE(&scene, scene.waits, "checked_in");
    world_stop(&scene.world);
}

static void check_party(struct store *store, const char *ticket, int32_t came, int64_t which)
{
    struct party party;
    party_read(store, nullptr, ticket, &party);
    CHECK_INT(party.seats, 3);
    CHECK_INT(party.came, came);
    CHECK_INT(party.which, which);
}

static int64_t count_unrecorded(struct scene *scene)
{
    SCOPED_ARENA arena = {};
    struct unrecorded found = {};
    (void)unrecorded_find(scene->world.hub.store, "demo", large, &arena, &found);
    return found.came;
}

static void test_which_children_came(void)
{
    struct scene scene;
    char ticket[TICKET_SIZE];
    begin(&scene, nullptr);
    struct store *hub = scene.world.hub.store;
    fixture_publish_changed(hub, 3,
                            "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\","
                            "\"ends\":\"11:00\",\"collected\":true",
                            nullptr, "");
    link_book(&scene.world.kiosks[0], large, 3, "hub", 5, ticket);
    world_settle(&scene.world);
    wait_until(&scene, START);
    CHECK_INT(check_in_at_hub(&scene, ticket, ",\"came\":4").reason, REASON_PARTY_SIZE);
    CHECK_INT(check_in_at_hub(&scene, ticket, ",\"came\":0").reason, REASON_BAD_BODY);
    CHECK_INT(check_in_at_hub(&scene, ticket, ",\"came\":1,\"which\":3").reason, REASON_BAD_BODY);
    CHECK_INT(check_in_at_hub(&scene, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(count_unrecorded(&scene), 3);

    /* The parent checks in one person at an offline kiosk, and the teacher later records that two
     * came. The teacher's entry counts, although the parent's reaches the hub last. */
    do_at(&scene, 0, OP_CHECK_IN, ticket, ",\"came\":1");
    check_party(scene.world.kiosks[0].store, ticket, 1, 0);
    wait_until(&scene, START + MINUTE_S);
    check_in_at_hub(&scene, ticket, BY_STAFF ",\"came\":2,\"which\":5");
    world_settle(&scene.world);
    check_party(hub, ticket, 2, 5);
    check_party(scene.world.kiosks[0].store, ticket, 2, 5);
    CHECK_INT(check_in_at_hub(&scene, ticket, ",\"came\":2").code, VERDICT_ACCEPTED);
    check_party(hub, ticket, 2, 5);
    CHECK_INT(world_int(hub, "SELECT count(*) FROM ticket_event WHERE kind = 'check_in'"), 1);

    /* After the session's end, only staff can correct who came. */
    wait_until(&scene, START + 2 * HOUR_S);
    CHECK_INT(check_in_at_hub(&scene, ticket, ",\"came\":3").code, VERDICT_REFUSED);
    check_in_at_hub(&scene, ticket, BY_STAFF ",\"came\":1,\"which\":4");
    CHECK_INT(world_int(hub, "SELECT sum(came) FROM report_booking"), 1);
    CHECK_INT(count_unrecorded(&scene), 1);
    world_do(hub, &scene.world.hub.env, OP_CHECK_IN_UNDO, ticket, BY_STAFF, PROOF_NONE);
    check_party(hub, ticket, 0, 0);
    CHECK_INT(count_unrecorded(&scene), 0);
    world_stop(&scene.world);
}

static const char *list_labels(const struct party *party, struct arena *arena)
{
    struct party_answer *answers = nullptr;
    const char *all = "";
    size_t n = party_list_answers(party, LANG_EN, arena, &answers);
    for (size_t i = 0; i < n; i++) {
        all =
            arena_printf(arena, "%s%s %lld; ", all, answers[i].label, (long long)answers[i].value);
    }
    return all;
}

static void test_answers(void)
{
    SCOPED_ARENA arena = {};
    struct party party = {.seats = 2, .named = 3, .names = "Al\nBo\n"};
    CHECK_STR(list_labels(&party, &arena),
              "All are here 3; Only Al is here 1; Only Bo is here 2; ");
    party.came = 1;
    CHECK(party_is_unconfirmed(&party));
    party.which = 2;
    CHECK_STR(party_describe(&party, LANG_EN, &arena), "Here: Bo. Absent: Al");
    CHECK_STR(list_labels(&party, &arena), "Al is here too 3; It is Al instead 1; ");
    /* A booking whose number of places was reduced keeps all the names that were given. */
    party = (struct party){.seats = 1, .named = 3, .names = "Al\nBo\n"};
    CHECK_STR(list_labels(&party, &arena), "Only Al is here 1; Only Bo is here 2; ");
    party = (struct party){.seats = 2, .named = 1, .names = "Al\n"};
    CHECK_STR(list_labels(&party, &arena), "All are here -2; Only 1 came -1; ");
    party.seats = 1;
    CHECK_STR(list_labels(&party, &arena), "");
}

static void test_staff_admit_a_waiting_party_from_the_start(void)
{
    struct scene scene;
    begin(&scene, nullptr);
    wait_until(&scene, START - 1);
    world_settle(&scene.world);
    CHECK_INT(do_at(&scene, 0, OP_CHECK_IN, scene.waits, BY_STAFF).code, VERDICT_REFUSED);
    wait_until(&scene, START);
    CHECK_INT(do_at(&scene, 0, OP_CHECK_IN, scene.waits, BY_STAFF).code, VERDICT_PROVISIONAL);
    world_stop(&scene.world);
}

/* Checks in by a typed phone number, and returns the kiosk's own verdict. `phone` is a small
 * integer that stands for the phone number, as in link_book. */
static struct verdict type_number(struct scene *scene, int kiosk, int phone)
{
    struct test_kiosk *at = &scene->world.kiosks[kiosk];
    const unsigned char box[64] = {};
    char body[160];
    struct verdict verdict = {};
    struct envelope envelope = {.key_id = "0123456789abcdef",
                                .box = box,
                                .box_len = sizeof box,
                                .has_contact = true,
                                .erase_days = 1};
    memset(envelope.contact, phone, sizeof envelope.contact);
    (void)snprintf(body, sizeof body, "{\"session\":\"%s\"" SCAN ",\"offline\":1}", small);
    CHECK_INT(store_submit(at->store, OP_CHECK_IN, body, &envelope,
                           &(struct apply_context){.arrived_at = scene->world.clock.wall}, nullptr,
                           &verdict),
              OK);
    return verdict;
}

static void test_late_number_removes_absence(void)
{
    struct scene scene;
    begin_session(&scene);
    /* Phone numbers that are tried at an offline kiosk do not count towards the limit on wrong
     * guesses. */
    for (int phone = 30; phone >= 2; phone--) {
        CHECK_INT(type_number(&scene, 1, phone).code, VERDICT_PROVISIONAL);
    }
    pass_deadline(&scene);
    sync_kiosk(&scene, 1);
    wait_until(&scene, ABSENT_AT + 3 * MINUTE_S);
    CHECK_STATE(&scene, scene.scans, "checked_in");
    CHECK_STATE(&scene, scene.waits, "waiting");
    CHECK_INT(world_int(scene.world.hub.store, "SELECT count(*) FROM staff_item"), 0);
    world_stop(&scene.world);
}

/* Both kiosks were offline, and the check-in reaches the hub before the booking from the other
 * kiosk does. */
static void test_number_before_its_booking(void)
{
    struct scene scene;
    char late[TICKET_SIZE];
    begin(&scene, nullptr);
    do_at(&scene, 0, OP_CANCEL, scene.waits, "");
    do_at(&scene, 0, OP_CANCEL, scene.scans, "");
    world_settle(&scene.world);
    link_book(&scene.world.kiosks[0], small, 1, "hub", 4, late);
    wait_until(&scene, START - 5 * MINUTE_S);
    CHECK_INT(type_number(&scene, 1, 1).code, VERDICT_PROVISIONAL);
    CHECK_INT(type_number(&scene, 1, 4).code, VERDICT_PROVISIONAL);
    sync_kiosk(&scene, 1);
    sync_kiosk(&scene, 0);
    wait_until(&scene, ABSENT_AT + MINUTE_S);
    CHECK_STATE(&scene, late, "checked_in");
    world_stop(&scene.world);
}

int main(void)
{
    test_late_number_removes_absence();
    test_number_before_its_booking();
    test_late_scan_removes_absence();
    test_place_goes_when_all_have_synced();
    test_only_free_places_are_given();
    test_staff_give_the_place();
    test_kiosks_that_are_not_in_use();
    test_scans_that_do_not_count();
    test_scan_before_an_offer_lapses();
    test_which_children_came();
    test_answers();
    test_staff_admit_a_waiting_party_from_the_start();
    return check_done();
}
