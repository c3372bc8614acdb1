/* Judged time, and what happens by time: absent parties, places lent, envelopes erased. */
#include <stdio.h>
#include <string.h>

#include "core/store/ops/replica.h"
#include "core/store/records/query.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

/* "large" and "small" begin at 02:00 UTC, an hour after TEST_NOW; an hour later they end. */
enum { TODAY_START = TEST_NOW + HOUR_S, NO_SHOW_S = 15 * MINUTE_S };
static const char small_today[] = "small.2026-11-24";

static int64_t reasons(struct world *world, const char *reason)
{
    return db_int(store_db(world->hub.store), 0, "SELECT count(*) FROM op WHERE reason = ?1", "s",
                  reason);
}

/* Made in time and heard of late: it counts when the finger tapped. */
static void test_late_but_in_time(void)
{
    struct world world;
    char in_time[TICKET_SIZE];
    char too_late[TICKET_SIZE];
    world_start(&world, 1);
    world.clock.wall = TODAY_START - 60;
    link_book(&world.kiosks[0], small_today, 1, "hub", 1, in_time);
    world.clock.wall = TODAY_START + 60;
    CHECK_INT(link_book(&world.kiosks[0], small_today, 1, "hub", 2, too_late).reason,
              REASON_CLOSED);
    world.clock.wall = TODAY_START + 600;
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, in_time), "booked");
    CHECK_STR(world_state(world.hub.store, too_late), "");
    CHECK_INT(world_int(world.hub.store, "SELECT judged_at FROM op WHERE kind = 'book'"),
              TODAY_START - 60);
    world_stop(&world);
}

/* A kiosk cannot reach back behind the moment when it last had nothing to say, be it that this was
 * only a poll. */
static void test_not_before_contact(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    world.clock.wall = TODAY_START + 60;
    CHECK(link_settle(&world.kiosks[0], &world.hub));
    db_script(store_db(world.kiosks[0].store),
              "UPDATE meta SET value = '-600' WHERE key = 'offset'");
    CHECK_INT(link_book(&world.kiosks[0], small_today, 1, "hub", 1, ticket).code,
              VERDICT_PROVISIONAL);
    CHECK(link_exchange(&world.kiosks[0], &world.hub, false));
    CHECK_INT(reasons(&world, "closed"), 1);
    CHECK_STR(world_state(world.kiosks[0].store, ticket), "refused");
    world_stop(&world);
}

/* A kiosk whose clock runs ahead does not book what is not open yet. */
static void test_clock_ahead(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    struct test_clock ahead;
    world_start(&world, 1);
    ahead = world.clock;
    ahead.wall += 3 * DAY_S;
    world.kiosks[0].env.ctx = &ahead;
    CHECK_INT(link_book(&world.kiosks[0], "large.2026-12-10", 1, "hub", 1, ticket).code,
              VERDICT_PROVISIONAL);
    CHECK(link_exchange(&world.kiosks[0], &world.hub, false));
    CHECK_INT(reasons(&world, "not_open"), 1);
    CHECK_INT(world_int(world.hub.store, "SELECT judged_at FROM op WHERE kind = 'book'"), TEST_NOW);
    /* The offset is measured anew with that exchange. */
    CHECK_INT(link_book(&world.kiosks[0], large, 1, "hub", 2, ticket).judged_at, TEST_NOW);
    world.kiosks[0].env.ctx = &world.clock;
    world_stop(&world);
}

/* ---- what time does ---- */

static void check_in(struct world *world, int kiosk, const char *ticket)
{
    world_do(world->kiosks[kiosk].store, &world->kiosks[kiosk].env, OP_CHECK_IN, ticket, "",
             PROOF_NONE);
    world_settle(world);
    CHECK_STR(world_state(world->hub.store, ticket), "checked_in");
}

static void test_miss_frees_and_promotes(void)
{
    struct world world;
    char comes[TICKET_SIZE];
    char absent[TICKET_SIZE];
    char waits[TICKET_SIZE];
    char behind[TICKET_SIZE];
    world_start(&world, 2);
    link_book(&world.kiosks[0], small_today, 1, "hub", 1, comes);
    link_book(&world.kiosks[0], small_today, 1, "hub", 2, absent);
    world_settle(&world);
    link_book(&world.kiosks[1], small_today, 1, "hub", 3, waits);
    world_settle(&world);
    link_book(&world.kiosks[1], small_today, 1, "hub", 4, behind);
    world_settle(&world);
    world.clock.wall = TODAY_START;
    check_in(&world, 0, comes);
    world.clock.wall = TODAY_START + NO_SHOW_S - 1;
    world_hub_time(&world);
    CHECK_STR(world_state(world.hub.store, absent), "booked");
    world.clock.wall++;
    world_hub_time(&world);
    CHECK_STR(world_state(world.hub.store, absent), "missed");
    world_settle(&world); /* No kiosk has a scan to send. */
    world.clock.wall += MINUTE_S;
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, waits), "booked");
    CHECK_STR(world_state(world.hub.store, behind), "waiting");
    world_settle(&world);
    CHECK_STR(world_state(world.kiosks[1].store, waits), "booked");
    check_in(&world, 1, waits);
    world.clock.wall = TODAY_START + HOUR_S;
    world_hub_time(&world);
    world_hub_time(&world);
    CHECK_STR(world_state(world.hub.store, waits), "checked_in");
    CHECK_STR(world_state(world.hub.store, behind), "waiting"); /* and not absent */
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM due WHERE kind = 'miss'"
                                         " AND key = 'small.2026-11-24'"),
              0);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op WHERE kind = 'miss'"), 1);
    world_settle(&world);
    CHECK(world_agrees(&world, 0));
    CHECK(world_agrees(&world, 1));
    world_stop(&world);
}

/* Both came, and there was nothing to check in with: neither loses the place to who waits. */
static void test_no_way_to_check_in(void)
{
    struct world world;
    char ticket[3][TICKET_SIZE];
    world_start(&world, 1);
    for (int i = 0; i < 3; i++) {
        link_book(&world.kiosks[0], small_today, 1, "hub", 1 + i, ticket[i]);
        world_settle(&world);
    }
    static const instant looked_at[] = {TODAY_START + NO_SHOW_S, TODAY_START + HOUR_S,
                                        TODAY_START + DAY_S};
    for (int i = 0; i < 3; i++) {
        world.clock.wall = looked_at[i];
        world_hub_time(&world);
        CHECK_STR(world_state(world.hub.store, ticket[0]), "booked");
        CHECK_STR(world_state(world.hub.store, ticket[1]), "booked");
        CHECK_STR(world_state(world.hub.store, ticket[2]), "waiting");
    }
    world_stop(&world);
}

/* Checked in at a kiosk without a network, marked as absent meanwhile: who came has come. */
static void test_check_in_after_miss(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    char other[TICKET_SIZE];
    char own[TICKET_SIZE];
    world_start(&world, 2);
    link_book(&world.kiosks[0], small_today, 1, "hub", 1, ticket);
    link_book(&world.kiosks[1], small_today, 1, "hub", 2, other);
    world_settle(&world);
    world.clock.wall = TODAY_START + 60;
    CHECK_INT(
        world_do(world.kiosks[0].store, &world.kiosks[0].env, OP_CHECK_IN, ticket, "", PROOF_NONE)
            .code,
        VERDICT_PROVISIONAL);
    world_do(world.kiosks[1].store, &world.kiosks[1].env, OP_CHECK_IN, other, "", PROOF_NONE);
    CHECK(link_settle(&world.kiosks[1], &world.hub));
    world.clock.wall = TODAY_START + NO_SHOW_S;
    world_hub_time(&world);
    CHECK_STR(world_state(world.hub.store, ticket), "missed");
    world.clock.wall = TODAY_START + 2 * HOUR_S;
    world_settle(&world);
    CHECK_STR(world_state(world.kiosks[0].store, ticket), "checked_in");
    CHECK_INT(query_session_counts(world.hub.store, small_today, 2).left, 0);

    /* Promised offline from the kiosk's own pool and heard of when all is over: marked an hour
     * later, when nothing more came. */
    world.clock.wall = TODAY_START + DAY_S - 60;
    CHECK_INT(link_book(&world.kiosks[0], large, 1, "demo-1", 1, own).code, VERDICT_ACCEPTED);
    link_book(&world.kiosks[1], large, 1, "hub", 2, other);
    world_do(world.kiosks[1].store, &world.kiosks[1].env, OP_CHECK_IN, other, "", PROOF_NONE);
    CHECK(link_settle(&world.kiosks[1], &world.hub));
    world.clock.wall = TODAY_START + DAY_S + 2 * HOUR_S;
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, own), "booked");
    world.clock.wall += HOUR_S;
    world_settle(&world);
    CHECK_STR(world_state(world.kiosks[0].store, own), "missed");
    world_stop(&world);
}

static int64_t lent_until(struct world *world)
{
    return world_int(world->hub.store,
                     "SELECT max(s.starts_at) FROM session s JOIN pool p ON p.session = s.id"
                     " WHERE p.owner = 'demo-1' AND p.granted > 0");
}

static void test_lend_again(void)
{
    struct world world;
    world_start(&world, 1);
    CHECK_INT(lent_until(&world), TODAY_START + 7 * DAY_S);
    int64_t ops = world_int(world.hub.store, "SELECT count(*) FROM op WHERE kind = 'grant'");
    world.clock.wall += 6 * HOUR_S;
    world_hub_time(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op WHERE kind = 'grant'"), ops);
    world.clock.wall += DAY_S;
    world_settle(&world);
    CHECK_INT(lent_until(&world), TODAY_START + 8 * DAY_S);
    CHECK_INT(query_session_counts(world.kiosks[0].store, "large.2026-12-02", 12).left_own, 2);
    CHECK_INT(world_staff(&world, "alarm", NULL), 0);
    world_stop(&world);
}

static int64_t boxes(struct world *world)
{
    return world_int(world->hub.store, "SELECT count(*) FROM envelope WHERE box IS NOT NULL");
}

/* Whether this request's envelope is there at a time. The hub runs all the while, so no leap of its
 * clock has to be proved. */
static bool has_box(struct world *world, instant at, const char *ticket)
{
    while (world->clock.wall < at) {
        instant next = world->clock.wall + 20 * DAY_S;
        world->clock.wall = next < at ? next : at;
        world_hub_time(world);
    }
    return db_int(store_db(world->hub.store), 0,
                  "SELECT count(*) FROM envelope e JOIN request r ON r.op = e.op"
                  " WHERE r.ticket = ?1 AND e.box IS NOT NULL",
                  "s", ticket) != 0;
}

/* Who it was from is known for 90 days after a request is settled, however it was, and as long as
 * it is open; opened again it is open. */
static void test_erase_requests(void)
{
    struct world world;
    static const char by[] = ",\"by\":\"s1\",\"note\":\"N\"";
    char withdrawn[TICKET_SIZE], reopened[TICKET_SIZE], open[TICKET_SIZE];
    world_start(&world, 1);
    struct test_kiosk *kiosk = &world.kiosks[0];
    link_file(kiosk, "hazard", 1, withdrawn);
    link_file(kiosk, "hazard", 2, reopened);
    link_file(kiosk, "hazard", 3, open);
    world_settle(&world);
    CHECK(has_box(&world, TEST_NOW + 30 * DAY_S, open));
    instant settled_at = world.clock.wall;
    world_do(kiosk->store, &kiosk->env, OP_WITHDRAW, withdrawn, "", PROOF_NONE);
    world_do(world.hub.store, &world.hub.env, OP_REFUSE, reopened, by, PROOF_NONE);
    world_settle(&world);
    world.clock.wall += DAY_S;
    world_do(kiosk->store, &kiosk->env, OP_REOPEN, reopened, "", PROOF_NONE);
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, withdrawn), "withdrawn");
    CHECK_STR(world_state(world.hub.store, reopened), "filed");

    instant day = settled_at + 90 * (instant)DAY_S;
    CHECK(has_box(&world, day - 1, withdrawn));
    CHECK(!has_box(&world, day, withdrawn));
    CHECK(has_box(&world, day + 100 * DAY_S, reopened));
    settled_at = world.clock.wall;
    world_do(world.hub.store, &world.hub.env, OP_REFUSE, reopened, by, PROOF_NONE);
    CHECK(has_box(&world, settled_at + 90 * (instant)DAY_S - 1, reopened));
    CHECK(!has_box(&world, settled_at + 90 * (instant)DAY_S, reopened));
    CHECK(has_box(&world, world.clock.wall, open));
    world_stop(&world);
}

static void test_erase(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    link_book(&world.kiosks[0], small, 1, "hub", 1, ticket);
    CHECK_INT(
        world_int(world.kiosks[0].store, "SELECT count(*) FROM envelope WHERE contact IS NOT NULL"),
        1);
    world_settle(&world);
    CHECK_INT(
        world_int(world.kiosks[0].store, "SELECT count(*) FROM envelope WHERE contact IS NOT NULL"),
        0);
    int64_t at = world_int(world.hub.store, "SELECT erase_at FROM envelope");
    CHECK_INT(at, TODAY_START + DAY_S + HOUR_S + 90 * (int64_t)DAY_S);
    /* So far ahead the clock is believed after a day. */
    world.clock.wall = at - 2 * DAY_S;
    world_hub_time(&world);
    world.clock.wall = at - 1;
    world_hub_time(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM envelope WHERE box IS NOT NULL"), 1);
    world.clock.wall = at;
    world_hub_time(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM envelope WHERE box IS NULL AND"
                                         " contact IS NULL AND erase_at IS NULL"),
              1);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op WHERE kind = 'erase'"), 1);
    CHECK(world_holds(&world));
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM envelope WHERE box IS NULL"), 1);
    /* The kiosk keeps its sealed copy for a hub set back, and not for ever. */
    world_restart_kiosk(&world, 0);
    CHECK(link_settle(&world.kiosks[0], &world.hub));
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM envelope"), 0);
    world_stop(&world);
}

/* A hub that starts with a clock far ahead loses nothing if somebody sets it within a day. */
static void test_hub_leaps(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    char other[TICKET_SIZE];
    world_start(&world, 1);
    link_book(&world.kiosks[0], small, 1, "hub", 1, ticket);
    link_book(&world.kiosks[0], small, 1, "hub", 2, other);
    world_settle(&world);
    world.clock.wall = TODAY_START + DAY_S - HOUR_S;
    check_in(&world, 0, other);
    instant right = world.clock.wall;
    struct test_clock ahead = {.random = 8};
    world.hub.env.ctx = &ahead;
    for (int i = 0; i < 2; i++) {
        ahead.wall = right + 400 * (int64_t)DAY_S + i * HOUR_S;
        world_hub_time(&world);
        CHECK_STR(world_state(world.hub.store, ticket), "booked");
        CHECK_INT(boxes(&world), 2);
        /* Nor does a terminal that says hello meanwhile. */
        world_restart_kiosk(&world, 0);
        CHECK(link_settle(&world.kiosks[0], &world.hub));
        CHECK_STR(world_state(world.kiosks[0].store, ticket), "booked");
        CHECK_INT(query_session_counts(world.kiosks[0].store, "large.2026-11-30", 12).left_own, 2);
    }
    world.hub.env.ctx = &world.clock;
    world.clock.wall = right + HOUR_S;
    world_hub_time(&world);
    CHECK_STR(world_state(world.hub.store, ticket), "booked");
    /* A hub that was off for so long is believed after a day. */
    world.clock.wall = right + 400 * (int64_t)DAY_S;
    world_hub_time(&world);
    CHECK_INT(boxes(&world), 2);
    world.clock.wall += DAY_S;
    world_hub_time(&world);
    CHECK_STR(world_state(world.hub.store, ticket), "missed");
    world_hub_time(&world);
    CHECK_INT(boxes(&world), 0);
    world_stop(&world);
}

/* The hub answers a poll when its time is over. */
static void wait_for_poll(struct world *world, struct test_kiosk *kiosk)
{
    struct arena arena = {0};
    struct sync_request request;
    struct hub_answer answer;
    int64_t wait;
    bool changed;
    instant due;
    sync_client_retry_now(kiosk->client);
    CHECK(sync_client_next(kiosk->client, &request, &wait));
    CHECK(request.is_poll);
    world->clock.wall += 25;
    world->clock.mono_ms += 25000;
    struct hub_request call = {.path = request.path,
                               .session = request.session,
                               .counter = request.counter,
                               .mac = request.mac,
                               .body = request.body,
                               .body_len = request.body_len,
                               .is_last_chance = true};
    hub_step(world->hub.hub, &arena, &call, 1, &answer, &changed, &due);
    sync_client_answer(kiosk->client, answer.http_status, answer.mac, answer.retry_after_s,
                       answer.body, answer.body_len);
    arena_fini(&arena);
}

/* Nothing of a clock that was ahead stays when it is set right: what terminals do without a network
 * counts from when they did it, places are lent and runs begun as ever. */
static void test_hub_set_right(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    int64_t offset_s = 1;
    world_start(&world, 1);
    struct test_kiosk *kiosk = &world.kiosks[0];
    link_book(kiosk, small_today, 1, "hub", 1, ticket);
    world_settle(&world);
    struct test_clock ahead = {.wall = TEST_NOW + 400 * (int64_t)DAY_S, .random = 8};
    link_hub_stop(&world.hub);
    link_hub_start(&world.hub, world.folder, &ahead);
    CHECK(link_settle(kiosk, &world.hub));
    CHECK(world_int(world.hub.store, "SELECT max(last_contact) FROM kiosk") > world.clock.wall);
    world.hub.env.ctx = &world.clock;
    world_hub_time(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT max(last_contact) FROM kiosk"), world.clock.wall);
    wait_for_poll(&world, kiosk);
    CHECK(link_settle(kiosk, &world.hub));
    CHECK(replica_offset(kiosk->store, &offset_s));
    CHECK_INT(offset_s, 0);
    world.clock.wall = TODAY_START + 60;
    world_do(kiosk->store, &kiosk->env, OP_CHECK_IN, ticket, "", PROOF_NONE);
    world.clock.wall = TODAY_START + 2 * HOUR_S;
    world_settle(&world);
    CHECK_STR(world_state(world.hub.store, ticket), "checked_in");

    int64_t runs = world_int(world.hub.store, "SELECT count(*) FROM run");
    for (int day = 0; day < 8; day++) {
        world.clock.wall += DAY_S;
        world_settle(&world);
    }
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM run"), runs + 8);
    CHECK_INT(query_session_counts(kiosk->store, "large.2026-12-08", 12).left_own, 2);
    world_stop(&world);
}

int main(void)
{
    test_late_but_in_time();
    test_not_before_contact();
    test_clock_ahead();
    test_miss_frees_and_promotes();
    test_no_way_to_check_in();
    test_check_in_after_miss();
    test_lend_again();
    test_erase();
    test_erase_requests();
    test_hub_leaps();
    test_hub_set_right();
    return check_done();
}
