/* Bookings by phone, and the places that are reserved for the kiosk. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "lib/db/db.h"
#include "service/intent/outside.h"
#include "service/staff_api/agenda.h"
#include "support/check.h"
#include "support/world.h"

#define DAILY                                                                                      \
    "\"station\":\"demo\",\"repeat\":{\"every\":\"day\"},\"starts\":\"15:00\",\"ends\":\"16:00\","
static const char content[] =
    "[\"series\",\"hair\",{\"id\":\"hair\"," DAILY "\"capacity\":5,\"party_max\":3,"
    "\"waiting_max\":4,\"by_phone\":true,\"kiosk_places\":2}],"
    "[\"series\",\"talk\",{\"id\":\"talk\"," DAILY "\"capacity\":1,\"waiting_max\":1,"
    "\"by_phone\":true}],"
    "[\"series\",\"hall\",{\"id\":\"hall\"," DAILY "\"capacity\":9,\"by_phone\":true}]";
static const char hair[] = "hair.2026-11-25", talk[] = "talk.2026-11-25";

static struct verdict by_phone(struct world *world, const char *session, int seats, char *ticket)
{
    SCOPED_ARENA arena = {};
    struct intent *intent = arena_alloc(&arena, sizeof *intent);
    int64_t ops = world_int(world->hub.store, "SELECT count(*) FROM op");
    struct outside_source source = {.store = world->hub.store,
                                    .env = &world->hub.env,
                                    .via = OUTSIDE_VIA_PHONE,
                                    .station = "demo",
                                    .seed = arena_printf(&arena, "%lld", (long long)ops)};
    struct outside_op op = {};
    intent->kind = OP_BOOK;
    intent->book.seats = seats;
    str_copy(intent->book.session, sizeof intent->book.session, session);
    CHECK_INT(outside_make(&source, intent, &op), OK);
    outside_submit(source.store, source.env, &op);
    CHECK_INT(op.status, OK);
    memcpy(ticket, op.jot.ticket, TICKET_SIZE);
    struct verdict verdict = op.verdict;
    outside_fini(&op);
    return verdict;
}

static const char *at_kiosk(struct world *world, const char *session, int seats, int phone,
                            char *ticket)
{
    link_book_with(&world->kiosks[0], session, seats, "hub", phone, "", ticket);
    world_settle(world);
    return world_state(world->hub.store, ticket);
}

static void cancel(struct world *world, const char *ticket)
{
    CHECK_INT(
        world_do(world->hub.store, &world->hub.env, OP_CANCEL, ticket, "", PROOF_GENUINE).code,
        VERDICT_ACCEPTED);
}

static int32_t shown_left(struct world *world, const char *session, bool is_by_phone)
{
    struct agenda_source source = {.catalogue = store_catalogue(world->hub.store),
                                   .station = "demo",
                                   .store = world->hub.store,
                                   .now = world->clock.wall,
                                   .is_by_phone = is_by_phone};
    struct session_info info = {};
    CHECK(agenda_find(&source, session, &info));
    return info.left;
}

static void test_phones_leave_the_reserved_places(void)
{
    struct world world;
    char first[TICKET_SIZE], waits[TICKET_SIZE], other[TICKET_SIZE];
    world_start_with(&world, 1, content);
    CHECK_INT(shown_left(&world, hair, true), 3);
    CHECK_INT(by_phone(&world, hair, 2, first).code, VERDICT_ACCEPTED);
    CHECK_INT(by_phone(&world, hair, 2, waits).code, VERDICT_WAITING);
    struct verdict refused = by_phone(&world, hair, 3, other);
    CHECK_INT(refused.reason, REASON_FULL);
    CHECK_INT(refused.left, 1);
    CHECK_STR(refused.next, "hair.2026-11-26");
    CHECK_INT(by_phone(&world, hair, 1, other).code, VERDICT_ACCEPTED);
    CHECK_INT(shown_left(&world, hair, true), 0);
    CHECK_INT(shown_left(&world, hair, false), 2);
    CHECK_STR(at_kiosk(&world, hair, 2, 1, other), "booked");
    cancel(&world, other);
    CHECK_STR(world_state(world.hub.store, waits), "waiting");
    cancel(&world, first);
    CHECK_STR(world_state(world.hub.store, waits), "booked");
    world_stop(&world);
}

static void test_fewer_reserved_places_let_a_phone_move_up(void)
{
    struct world world;
    SCOPED_BUF body = {};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = TEST_NOW, .by_staff = true};
    char first[TICKET_SIZE], waits[TICKET_SIZE];
    world_start_with(&world, 1, content);
    CHECK_INT(by_phone(&world, hair, 3, first).code, VERDICT_ACCEPTED);
    CHECK_INT(by_phone(&world, hair, 1, waits).code, VERDICT_WAITING);
    struct query *query = db_query(
        store_db(world.hub.store),
        "SELECT '[\"' || kind || '\",\"' || id || '\",'"
        " || replace(body, '\"kiosk_places\":2', '\"kiosk_places\":1') || ']' FROM content",
        "");
    while (query_next(query)) {
        buf_puts(&body, body.len == 0 ? "{\"revision\":3,\"objects\":[" : ",");
        buf_puts(&body, query_text(query, 0));
    }
    buf_puts(&body, "]}");
    CHECK_INT(
        store_submit(world.hub.store, OP_PUBLISH, body.data, nullptr, &context, nullptr, &verdict),
        OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, waits), "booked");
    world_stop(&world);
}

static void test_the_kiosk_may_take_all_and_phones_wait_for_their_share(void)
{
    struct world world;
    char big[TICKET_SIZE], waits[TICKET_SIZE], other[TICKET_SIZE];
    world_start_with(&world, 1, content);
    CHECK_STR(at_kiosk(&world, hair, 3, 1, big), "booked");
    CHECK_INT(shown_left(&world, hair, true), 2);
    CHECK_STR(at_kiosk(&world, hair, 2, 2, other), "booked");
    CHECK_INT(by_phone(&world, hair, 3, waits).code, VERDICT_WAITING);
    CHECK_INT(by_phone(&world, hair, 2, other).reason, REASON_FULL);
    cancel(&world, big);
    CHECK_STR(world_state(world.hub.store, waits), "booked");
    world_stop(&world);
}

static void test_the_last_place_is_given_once(void)
{
    struct world world;
    char ticket[TICKET_SIZE], phone[TICKET_SIZE];
    world_start_with(&world, 1, content);
    /* The kiosk's booking has not reached the hub yet when another visitor books by phone. */
    link_book_with(&world.kiosks[0], talk, 1, "hub", 1, "", ticket);
    CHECK_INT(by_phone(&world, talk, 1, phone).code, VERDICT_ACCEPTED);
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, ticket), "waiting");
    CHECK_STR(at_kiosk(&world, "talk.2026-11-26", 1, 2, ticket), "booked");
    CHECK_INT(by_phone(&world, "talk.2026-11-26", 1, phone).code, VERDICT_WAITING);
    world_stop(&world);
}

static void test_content_must_offer_it(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start_with(&world, 1, content);
    CHECK_INT(by_phone(&world, large, 1, ticket).reason, REASON_NO_RIGHT);
    world_stop(&world);
}

static void test_bookings_without_a_number_are_limited_for_each_session(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start_with(&world, 1, content);
    int32_t limit = store_catalogue(world.hub.store)->limits.per_kiosk_10_min;
    CHECK(limit > 0 && limit < 9);
    for (int32_t i = 0; i < limit; i++) {
        CHECK_INT(by_phone(&world, "hall.2026-11-25", 1, ticket).code, VERDICT_ACCEPTED);
    }
    CHECK_INT(by_phone(&world, "hall.2026-11-25", 1, ticket).reason, REASON_TOO_MANY_HERE);
    CHECK_INT(by_phone(&world, talk, 1, ticket).code, VERDICT_ACCEPTED);
    world_stop(&world);
}

static void test_reports_name_the_station(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start_with(&world, 1, content);
    CHECK_INT(by_phone(&world, hair, 1, ticket).code, VERDICT_ACCEPTED);
    cancel(&world, ticket);
    CHECK_INT(
        world_int(world.hub.store,
                  "SELECT count(*) FROM report_booking WHERE kiosk = 'hub' AND station = 'demo'"),
        1);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM report_op"
                                         " WHERE kind IN('book', 'cancel') AND station = 'demo'"),
              2);
    world_stop(&world);
}

int main(void)
{
    test_reports_name_the_station();
    test_phones_leave_the_reserved_places();
    test_fewer_reserved_places_let_a_phone_move_up();
    test_the_kiosk_may_take_all_and_phones_wait_for_their_share();
    test_the_last_place_is_given_once();
    test_content_must_offer_it();
    test_bookings_without_a_number_are_limited_for_each_session();
    return check_done();
}
