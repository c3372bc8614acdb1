/* The link: enrolment, verdicts, the feed, lost answers, a hub killed and restored, pools. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "core/crypto/ticket.h"
#include "core/store/ops/fleet.h"
#include "core/store/ops/replica.h"
#include "core/store/records/gauges.h"
#include "core/store/records/query.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/link.h"

static const char large[] = "large.2026-11-25";
static const char small[] = "small.2026-11-25";

struct world {
    char folder[FOLDER_SIZE];
    struct test_clock clock;
    struct test_hub hub;
    struct test_kiosk a, b;
};

static void world_start(struct world *world)
{
    char token[96];
    *world = (struct world){.clock = {.wall = TEST_NOW, .random = 7}};
    folder_make(world->folder);
    link_hub_start(&world->hub, world->folder, &world->clock);
    fixture_publish(world->hub.store, 1, 12);
    link_token(&world->hub, token);
    link_kiosk_start(&world->a, world->folder, "a.db", &world->clock, token);
    link_token(&world->hub, token);
    link_kiosk_start(&world->b, world->folder, "b.db", &world->clock, token);
    CHECK(link_settle(&world->a, &world->hub));
    CHECK(link_settle(&world->b, &world->hub));
    CHECK(link_settle(&world->a, &world->hub));
}

static void world_stop(struct world *world)
{
    bool same = false;
    char difference[200] = "";
    CHECK_INT(store_rebuild(world->hub.store, &same, difference, sizeof difference), OK);
    CHECK(same);
    CHECK_STR(difference, "");
    link_kiosk_stop(&world->a);
    link_kiosk_stop(&world->b);
    link_hub_stop(&world->hub);
    fixture_remove(world->folder);
}

static void test_enrolment_and_feed(void)
{
    struct world world;
    struct kiosk_row row;
    char text[META_VALUE_MAX] = "";
    world_start(&world);
    CHECK(store_meta_get(world.a.store, "kiosk", text, sizeof text));
    CHECK_STR(text, "demo-1");
    CHECK(query_kiosk(world.a.store, "demo-2", &row));
    CHECK(store_setting_get(world.a.store, "public_url", text, sizeof text));
    CHECK_STR(text, "HTTPS://YIZHAN.INVALID");
    CHECK_INT(sync_client_state(world.a.client), SYNC_ONLINE);
    world_stop(&world);
}

/* Staff see which terminal is silent: one that only listens is not. */
static void test_who_listens_is_in_contact(void)
{
    struct world world;
    struct fleet_chain chain = {0};
    world_start(&world);
    world.clock.wall += HOUR_S;
    CHECK(link_exchange(&world.a, &world.hub, false));
    CHECK(fleet_chain_get(world.hub.store, "demo-1", &chain));
    CHECK_INT(chain.last_contact, world.clock.wall);
    CHECK(fleet_chain_get(world.hub.store, "demo-2", &chain));
    CHECK(chain.last_contact < world.clock.wall);
    world_stop(&world);
}

static void test_last_place(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    char other[TICKET_SIZE];
    world_start(&world);
    struct verdict verdict = link_book(&world.a, small, 2, "hub", 1, ticket);
    CHECK_INT(verdict.code, VERDICT_PROVISIONAL);
    CHECK_INT(verdict.reason, REASON_AWAITING_HUB);
    CHECK(link_settle(&world.a, &world.hub));
    CHECK_INT(query_outbox_len(world.a.store), 0);
    CHECK(link_settle(&world.b, &world.hub));
    CHECK_INT(query_session_counts(world.b.store, small, 2).left, 0);

    verdict = link_book(&world.b, small, 1, "hub", 2, other);
    CHECK(link_settle(&world.b, &world.hub));
    struct arena arena = {0};
    struct buf json = {0};
    struct ticket_view view;
    CHECK(query_ticket_json(world.b.store, other, &json, NULL));
    CHECK_INT(ticket_view_parse(json.data, &arena, &view), OK);
    CHECK_STR(view.state, "waiting");
    arena_fini(&arena);
    buf_fini(&json);
    world_stop(&world);
}

static void cancel(struct test_kiosk *kiosk, const char *ticket)
{
    char body[64];
    struct verdict verdict;
    struct apply_context context = {.arrived_at = TEST_NOW};
    snprintf(body, sizeof body, "{\"ticket\":\"%s\"}", ticket);
    CHECK_INT(store_submit(kiosk->store, OP_CANCEL, body, NULL, &context, NULL, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_PROVISIONAL);
}

static void check_state(struct store *store, const char *ticket, const char *state)
{
    struct arena arena = {0};
    struct buf json = {0};
    struct ticket_view view = {0};
    CHECK(query_ticket_json(store, ticket, &json, NULL));
    CHECK_INT(ticket_view_parse(json.data, &arena, &view), OK);
    CHECK_STR(view.state, state);
    arena_fini(&arena);
    buf_fini(&json);
}

static void test_cancel_promotes(void)
{
    struct world world;
    char first[TICKET_SIZE];
    char second[TICKET_SIZE];
    world_start(&world);
    link_book(&world.a, small, 2, "hub", 1, first);
    CHECK(link_settle(&world.a, &world.hub));
    link_book(&world.b, small, 2, "hub", 2, second);
    CHECK(link_settle(&world.b, &world.hub));
    check_state(world.b.store, second, "waiting");
    cancel(&world.b, first); /* at another kiosk than it was booked at */
    CHECK(link_settle(&world.b, &world.hub));
    CHECK(link_settle(&world.b, &world.hub));
    CHECK(link_settle(&world.a, &world.hub));
    check_state(world.b.store, second, "booked");
    check_state(world.a.store, first, "cancelled");
    world_stop(&world);
}

/* The answer is lost, the hub starts anew: nothing is lost, nothing doubled. */
static void test_lost_answer(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start(&world);
    link_book(&world.a, small, 1, "hub", 1, ticket);
    CHECK(link_exchange(&world.a, &world.hub, true));
    CHECK_INT(query_outbox_len(world.a.store), 1);
    link_hub_stop(&world.hub);
    link_hub_start(&world.hub, world.folder, &world.clock);
    for (int i = 0; i < 5 && query_outbox_len(world.a.store) > 0; i++) {
        link_exchange(&world.a, &world.hub, false);
    }
    CHECK_INT(query_outbox_len(world.a.store), 0);
    CHECK_INT(query_session_counts(world.hub.store, small, 2).left, 1);
    check_state(world.a.store, ticket, "booked");
    world_stop(&world);
}

/* The hub's answer to the first question says that it is there; it does not wait for news. */
static void test_back_online_at_once(void)
{
    struct world world;
    world_start(&world);
    CHECK(!link_exchange(&world.a, NULL, false));
    CHECK_INT(sync_client_state(world.a.client), SYNC_OFFLINE);
    CHECK(link_exchange(&world.a, &world.hub, false));
    CHECK_INT(sync_client_state(world.a.client), SYNC_ONLINE);
    world_stop(&world);
}

/* A proxy in front of the hub may ask for an hour: its terminals are back sooner. */
static void test_a_long_pause(void)
{
    struct world world;
    struct sync_request request;
    int64_t until_ms = 0;
    world_start(&world);
    CHECK(sync_client_next(world.a.client, &request, &until_ms));
    sync_client_answer(world.a.client, 503, NULL, HOUR_S, "", 0);
    CHECK(!sync_client_next(world.a.client, &request, &until_ms));
    int64_t wait_ms = until_ms - world.clock.mono_ms;
    CHECK(wait_ms >= 60 * 1000 && wait_ms < 90 * 1000);
    CHECK(link_settle(&world.a, &world.hub));
    world_stop(&world);
}

/* A call to the desk with an envelope of that size. */
static enum status submit_large(struct world *world, size_t box_len)
{
    struct verdict verdict;
    unsigned char *box = calloc(1, box_len);
    struct apply_context context = {.arrived_at = TEST_NOW};
    struct envelope envelope = {.key_id = "0123456789abcdef",
                                .box = box,
                                .box_len = box_len,
                                .has_contact = true,
                                .erase_days = 90};
    enum status status = store_submit(world->a.store, OP_CALL, "{\"screen\":\"home\"}", &envelope,
                                      &context, NULL, &verdict);
    free(box);
    return status;
}

/* Large envelopes follow their ops, so that all ops go in one request. */
static void test_large_envelopes(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    struct buf ops = {0};
    struct gauges figures;
    int64_t last = 0, remaining = 0;
    world_start(&world);
    CHECK_INT(submit_large(&world, ENVELOPE_BOX_MAX + 1), ERR_LIMIT);
    link_book(&world.a, large, 1, "hub", 1, ticket);
    link_book(&world.a, large, 1, "hub", 2, ticket);
    CHECK_INT(submit_large(&world, ENVELOPE_BOX_MAX), OK);
    CHECK_INT(submit_large(&world, ENVELOPE_BOX_MAX), OK);
    CHECK_INT(submit_large(&world, 1000), OK);
    link_book(&world.a, large, 1, "hub", 3, ticket);
    CHECK_INT(outbox_read(world.a.store, 0, 50, 256 * 1024, &ops, &last, &remaining), OK);
    CHECK(last == 6 && remaining == 0 && ops.len < ENVELOPE_BOX_MAX);
    buf_fini(&ops);
    CHECK(link_settle(&world.a, &world.hub));
    CHECK_INT(query_outbox_len(world.a.store), 0);
    check_state(world.hub.store, ticket, "booked");
    CHECK_INT(gauges_read(world.hub.store, TEST_NOW, &figures), OK);
    CHECK_INT(figures.envelopes, 6);
    world_stop(&world);
}

static int64_t box_len(struct test_hub *hub, int64_t *items)
{
    struct db *db = store_db(hub->store);
    *items = db_int(db, -1, "SELECT count(*) FROM staff_item WHERE kind = 'arriving'", "");
    return db_int(db, -1, "SELECT max(length(box)) FROM envelope", "");
}

/* A spoken note holds up nothing: its op has its effect at once, a booking goes between its parts,
 * and after either side was away it goes on where it stopped. */
static void test_a_note_goes_in_parts(void)
{
    enum { NOTE_LEN = 100 * 1000 };
    struct world world;
    char ticket[TICKET_SIZE];
    int64_t items = 0, before;
    world_start(&world);
    CHECK_INT(submit_large(&world, NOTE_LEN), OK);
    CHECK(link_exchange(&world.a, &world.hub, false));
    CHECK_INT(query_outbox_len(world.a.store), 0);
    for (int i = 0; i < 5; i++) {
        CHECK(link_exchange(&world.a, &world.hub, i == 2));
    }
    before = box_len(&world.hub, &items);
    CHECK(before > 0 && before < NOTE_LEN / 2);
    CHECK_INT(items, 1);

    link_book(&world.a, small, 1, "hub", 1, ticket);
    CHECK(link_exchange(&world.a, &world.hub, false));
    check_state(world.hub.store, ticket, "booked");
    CHECK_INT(box_len(&world.hub, &items), before);

    link_hub_stop(&world.hub);
    link_hub_start(&world.hub, world.folder, &world.clock);
    link_kiosk_stop(&world.a);
    link_kiosk_start(&world.a, world.folder, "a.db", &world.clock, NULL);
    CHECK(link_exchange(&world.a, &world.hub, false)); /* hello */
    CHECK(link_exchange(&world.a, &world.hub, false));
    CHECK(link_exchange(&world.a, &world.hub, false));
    CHECK(box_len(&world.hub, &items) > before);
    CHECK(link_settle(&world.a, &world.hub));
    CHECK_INT(box_len(&world.hub, &items), NOTE_LEN);
    CHECK_INT(items, 0);
    CHECK_INT(db_int(store_db(world.hub.store), -1, "SELECT count(*) FROM staff_item", ""), 0);
    world_stop(&world);
}

/* Staff learn of a note that is not what was sealed, or that will never be whole. */
static void test_a_note_that_does_not_come(void)
{
    static const struct {
        const char *damage, *told;
    } cases[] = {{"UPDATE envelope SET box = randomblob(length(box))", "envelope_damaged"},
                 {"UPDATE envelope SET box = NULL", "envelope_lost"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct world world;
        int64_t items = 0;
        world_start(&world);
        CHECK_INT(submit_large(&world, 20 * 1000), OK);
        CHECK(link_exchange(&world.a, &world.hub, false));
        CHECK(link_exchange(&world.a, &world.hub, false));
        db_run(store_db(world.a.store), cases[i].damage, "");
        CHECK(link_settle(&world.a, &world.hub));
        box_len(&world.hub, &items);
        CHECK_INT(items, 0);
        CHECK_INT(db_int(store_db(world.hub.store), 0,
                         "SELECT count(*) FROM staff_item WHERE kind = 'alarm' AND detail = ?1",
                         "s", cases[i].told),
                  1);
        world_stop(&world);
    }
}

/* An op that names an envelope which does not come, or not as it was, has no effect: nobody could
 * be called. Staff see it, and what stands behind it is not held up. */
static void test_envelope_does_not_fit(void)
{
    static const char *const damage[] = {
        "DELETE FROM envelope", "UPDATE envelope SET box = zeroblob(64)",
        "UPDATE envelope SET contact = zeroblob(32)", "UPDATE envelope SET erase_days = 9000"};
    for (size_t i = 0; i < sizeof damage / sizeof damage[0]; i++) {
        struct world world;
        char damaged[TICKET_SIZE], whole[TICKET_SIZE];
        world_start(&world);
        link_book(&world.a, small, 2, "hub", 1, damaged);
        db_run(store_db(world.a.store), damage[i], "");
        link_book(&world.a, small, 2, "hub", 2, whole);
        CHECK(link_settle(&world.a, &world.hub));
        struct db *hub = store_db(world.hub.store);
        CHECK_INT(db_int(hub, 0,
                         "SELECT count(*) FROM op WHERE ticket = ?1 AND code = 'parked'"
                         " AND reason = 'other_content'",
                         "s", damaged),
                  1);
        CHECK_INT(db_int(hub, 0, "SELECT count(*) FROM booking WHERE ticket = ?1", "s", damaged),
                  0);
        CHECK_INT(db_int(hub, 0, "SELECT count(*) FROM staff_item WHERE kind = 'parked'", ""), 1);
        check_state(world.a.store, damaged, "refused");
        check_state(world.a.store, whole, "booked");
        world_stop(&world);
    }
}

/* Offline a kiosk promises from its own pool, and the hub keeps the promise. */
static void test_own_pool(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start(&world);
    CHECK_INT(query_session_counts(world.a.store, large, 12).left_own, 2);
    CHECK_INT(query_session_counts(world.hub.store, large, 12).left, 10);
    struct verdict verdict = link_book(&world.a, large, 2, "demo-1", 1, ticket);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    CHECK_INT(query_session_counts(world.a.store, large, 12).left_own, 0);
    verdict = link_book(&world.a, large, 1, "demo-1", 2, ticket);
    CHECK_INT(verdict.code, VERDICT_PROVISIONAL);
    CHECK_INT(verdict.reason, REASON_NO_ALLOTMENT);
    CHECK(link_settle(&world.a, &world.hub));
    check_state(world.hub.store, ticket, "booked");
    CHECK_INT(query_session_counts(world.hub.store, large, 12).left, 9);
    world_stop(&world);
}

static void back_up(struct world *world)
{
    char copy[300];
    char why[200] = "";
    snprintf(copy, sizeof copy, "%s/copy.db", world->folder);
    CHECK_INT(store_backup(world->hub.store, copy, why, sizeof why), OK);
}

static void restore(struct world *world)
{
    char copy[300];
    char live[300];
    link_hub_stop(&world->hub);
    snprintf(copy, sizeof copy, "%s/copy.db", world->folder);
    snprintf(live, sizeof live, "%s/hub.db", world->folder);
    CHECK_INT(rename(copy, live), 0);
    snprintf(live, sizeof live, "%s/hub.db-wal", world->folder);
    remove(live);
    link_hub_start(&world->hub, world->folder, &world->clock);
}

/* The hub goes back to a backup: kiosks offer what it has forgotten, verdicts stand. */
static void test_restored_hub(void)
{
    struct world world;
    char before[TICKET_SIZE];
    char after[TICKET_SIZE];
    world_start(&world);
    link_book(&world.a, small, 1, "hub", 1, before);
    CHECK(link_settle(&world.a, &world.hub));
    back_up(&world);
    link_book(&world.a, small, 1, "hub", 2, after);
    CHECK(link_settle(&world.a, &world.hub));
    check_state(world.a.store, after, "booked");
    restore(&world);
    for (int i = 0; i < 6; i++) {
        link_exchange(&world.a, &world.hub, false);
    }
    check_state(world.hub.store, after, "booked");
    CHECK_INT(query_session_counts(world.hub.store, small, 2).left, 0);
    CHECK(link_settle(&world.b, &world.hub) || link_settle(&world.b, &world.hub));
    world_stop(&world);
}

static int64_t count_ops(struct store *store, const char *kind, const char *code)
{
    return db_int(store_db(store), -1, "SELECT count(*) FROM op WHERE kind = ?1 AND code = ?2",
                  "ss", kind, code);
}

/* A cancellation waited at the hub for its booking. The restored hub has the booking first and
 * decides at once, but its answer is lost. */
static void test_undecided_op_after_restore(void)
{
    struct world world;
    struct ticket slip = {.kind = TICKET_BOOKING, .issued_at = TEST_NOW};
    char token[TOKEN_TEXT_SIZE];
    char body[256];
    struct verdict verdict;
    struct apply_context context = {.arrived_at = TEST_NOW, .proof = PROOF_GENUINE};
    world_start(&world);
    back_up(&world);
    link_book(&world.b, small, 1, "hub", 1, slip.number);
    ticket_sign(&slip, &world.b.keys, token);
    snprintf(body, sizeof body, "{\"ticket\":\"%s\",\"token\":\"%s\"}", slip.number, token);
    CHECK_INT(store_submit(world.a.store, OP_CANCEL, body, NULL, &context, NULL, &verdict), OK);
    CHECK(link_settle(&world.a, &world.hub));
    CHECK_INT(count_ops(world.hub.store, "cancel", "provisional"), 1);
    restore(&world);
    CHECK(link_settle(&world.b, &world.hub) || link_settle(&world.b, &world.hub));
    link_exchange(&world.a, &world.hub, false); /* The hub knows no session. */
    link_exchange(&world.a, &world.hub, false); /* The kiosk says hello. */
    link_exchange(&world.a, &world.hub, true);
    CHECK_INT(count_ops(world.hub.store, "cancel", "accepted"), 1);
    link_hub_stop(&world.hub);
    link_hub_start(&world.hub, world.folder, &world.clock);
    CHECK(link_settle(&world.a, &world.hub) || link_settle(&world.a, &world.hub));
    CHECK_INT(count_ops(world.a.store, "cancel", "accepted"), 1);
    world_stop(&world);
}

/* An SQL function that fails like a disk when its countdown reaches zero. */
static void read_disk(sqlite3_context *context, int count, sqlite3_value **values)
{
    int *countdown = sqlite3_user_data(context);
    (void)count;
    (void)values;
    if (--*countdown == 0) {
        sqlite3_result_error_code(context, SQLITE_IOERR);
    } else {
        sqlite3_result_int(context, 1);
    }
}

/* Each read of the kiosk's own row fails in turn while the request is made. */
static void test_failed_read_parks_nothing(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    int countdown = 0;
    world_start(&world);
    struct db *db = store_db(world.a.store);
    sqlite3_create_function(db_handle(db), "read_disk", 0, SQLITE_UTF8, &countdown, read_disk, NULL,
                            NULL);
    for (int read = 1; read <= 3; read++) {
        struct sync_request request;
        int64_t wait = 0;
        link_book(&world.a, large, 1, "hub", read, ticket);
        db_script(db, "CREATE TEMP VIEW kiosk AS SELECT * FROM main.kiosk WHERE read_disk()");
        countdown = read;
        bool is_sent = sync_client_next(world.a.client, &request, &wait);
        CHECK(!is_sent);
        if (is_sent) {
            break;
        }
        db_clear(db);
        db_script(db, "DROP VIEW temp.kiosk");
        CHECK(link_settle(&world.a, &world.hub));
        check_state(world.hub.store, ticket, "booked");
    }
    world_stop(&world);
}

int main(void)
{
    test_enrolment_and_feed();
    test_who_listens_is_in_contact();
    test_last_place();
    test_cancel_promotes();
    test_lost_answer();
    test_back_online_at_once();
    test_a_long_pause();
    test_large_envelopes();
    test_a_note_goes_in_parts();
    test_a_note_that_does_not_come();
    test_envelope_does_not_fit();
    test_own_pool();
    ON_SQLITE(test_restored_hub());
    ON_SQLITE(test_undecided_op_after_restore());
    ON_SQLITE(test_failed_read_parks_nothing());
    return check_done();
}
