/* Riders' cards and check-ins between kiosks and the hub: who is known where, what counts, and what
 * is forgotten. */
#include <stdio.h>
#include <string.h>

#include "core/crypto/card.h"
#include "core/domain/number.h"
#include "features/riders/card.h"
#include "features/riders/rules.h"
#include "lib/sqlite/db.h"
#include "service/staff_api/rider.h"
#include "support/check.h"
#include "support/world.h"

static struct verdict submit(struct test_kiosk *kiosk, enum op_kind kind, const char *body,
                             int whose, int32_t erase_days)
{
    struct verdict verdict = {.code = VERDICT_PARKED};
    struct apply_context context = {.arrived_at = kiosk->env.wall(kiosk->env.ctx)};
    struct envelope envelope = {.key_id = "0011223344556677",
                                .box = (const unsigned char *)"sealed",
                                .box_len = 6,
                                .has_contact = true,
                                .erase_days = erase_days};
    memset(envelope.contact, whose, sizeof envelope.contact);
    CHECK_INT(store_submit(kiosk->store, kind, body, whose != 0 ? &envelope : NULL, &context, NULL,
                           &verdict),
              OK);
    return verdict;
}

/* A card for a phone number; id: CARD_ID_SIZE. */
static struct verdict make(struct test_kiosk *kiosk, int phone, char id[CARD_ID_SIZE])
{
    char body[80];
    struct code code;
    card_make(&kiosk->env, &code);
    card_id(&code, id);
    (void)snprintf(body, sizeof body, "{\"card\":\"%s\"}", id);
    return submit(kiosk, OP_CARD, body, phone, 0);
}

static struct verdict check_in(struct test_kiosk *kiosk, int card)
{
    return submit(kiosk, OP_PRESENT, "{\"what\":\"rider\"}", card, PRESENCE_DAYS);
}

static int standing(struct world *world, int kiosk, const char *id)
{
    struct store *store = kiosk < 0 ? world->hub.store : world->kiosks[kiosk].store;
    return (int)card_find(store, id, world->clock.wall);
}

static int64_t count(struct world *world, const char *sql)
{
    return world_int(world->hub.store, sql);
}

static void file_with(struct test_kiosk *kiosk, const char *card, char ticket[TICKET_SIZE])
{
    static uint32_t tickets;
    char body[160];
    struct verdict verdict;
    struct apply_context context = {.arrived_at = kiosk->env.wall(kiosk->env.ctx)};
    struct envelope envelope = {.key_id = "0011223344556677",
                                .box = (const unsigned char *)"sealed",
                                .box_len = 6,
                                .has_contact = true};
    memcpy(envelope.contact, card, sizeof envelope.contact);
    number_make(1, ++tickets, ticket);
    (void)snprintf(
        body, sizeof body,
        "{\"ticket\":\"%s\",\"request\":\"hazard\",\"grid\":\"\",\"urgency\":\"urgent\"}", ticket);
    CHECK_INT(store_submit(kiosk->store, OP_FILE, body, &envelope, &context, NULL, &verdict), OK);
}

static void put_reports(struct world *world, const char *card, struct buf *out)
{
    rider_put_reports(world->hub.store, &world->hub.keys, card, 0, world->clock.wall, out);
}

static void test_known_everywhere(void)
{
    struct world world;
    char first[CARD_ID_SIZE], second[CARD_ID_SIZE], other[CARD_ID_SIZE];
    world_start(&world, 2);
    CHECK_INT(make(&world.kiosks[0], 7, first).code, VERDICT_PROVISIONAL);
    CHECK_INT(standing(&world, 0, first), CARD_IN_FORCE);
    CHECK_INT(standing(&world, 1, first), CARD_UNKNOWN);
    world_settle(&world);
    CHECK_INT(standing(&world, 1, first), CARD_IN_FORCE);
    CHECK_INT(standing(&world, -1, first), CARD_IN_FORCE);

    /* Lost: the same number at another terminal. Somebody else's card has nothing to do with it. */
    world.clock.wall += HOUR_S;
    CHECK_INT(make(&world.kiosks[1], 7, second).code, VERDICT_PROVISIONAL);
    CHECK_INT(make(&world.kiosks[1], 8, other).code, VERDICT_PROVISIONAL);
    world_settle(&world);
    for (int i = -1; i < 2; i++) {
        CHECK_INT(standing(&world, i, first), CARD_REPLACED);
        CHECK_INT(standing(&world, i, second), CARD_IN_FORCE);
        CHECK_INT(standing(&world, i, other), CARD_IN_FORCE);
    }
    world_hub_time(&world); /* its phone number goes with it */
    CHECK_INT(count(&world, "SELECT count(*) FROM envelope WHERE contact IS NOT NULL"), 2);

    world.clock.wall += CARD_DAYS * (int64_t)DAY_S;
    CHECK_INT(standing(&world, 0, second), CARD_EXPIRED);
    CHECK_INT(standing(&world, 0, first), CARD_REPLACED);
    world_stop(&world);
}

/* Made without a network, heard of after a later one. */
static void test_late(void)
{
    struct world world;
    char early[CARD_ID_SIZE], late[CARD_ID_SIZE];
    world_start(&world, 2);
    CHECK_INT(make(&world.kiosks[0], 7, early).code, VERDICT_PROVISIONAL);
    world.clock.wall += HOUR_S;
    CHECK_INT(make(&world.kiosks[1], 7, late).code, VERDICT_PROVISIONAL);
    CHECK(link_settle(&world.kiosks[1], &world.hub));
    CHECK_INT(standing(&world, -1, late), CARD_IN_FORCE);
    CHECK_INT(standing(&world, 0, early), CARD_IN_FORCE);
    world_settle(&world);
    for (int i = -1; i < 2; i++) {
        CHECK_INT(standing(&world, i, early), CARD_REPLACED);
        CHECK_INT(standing(&world, i, late), CARD_IN_FORCE);
    }
    world_stop(&world);
}

/* The card that came out last counts, though the terminal's clock was put back between the two. */
static void test_clock_put_back(void)
{
    struct world world;
    char first[CARD_ID_SIZE], second[CARD_ID_SIZE];
    world_start(&world, 2);
    world.clock.wall += HOUR_S;
    make(&world.kiosks[0], 7, first);
    world.clock.wall -= MINUTE_S;
    make(&world.kiosks[0], 7, second);
    world.clock.wall += HOUR_S;
    world_settle(&world);
    for (int i = -1; i < 2; i++) {
        CHECK_INT(standing(&world, i, first), CARD_REPLACED);
        CHECK_INT(standing(&world, i, second), CARD_IN_FORCE);
    }
    world_stop(&world);
}

/* A hub that was set back hears again what ended which. */
static void test_restored_hub(void)
{
    struct world world;
    char first[CARD_ID_SIZE], second[CARD_ID_SIZE];
    world_start(&world, 2);
    make(&world.kiosks[0], 7, first);
    world_settle(&world);
    world_copy(&world, "hub");
    world.clock.wall += 60;
    make(&world.kiosks[1], 7, second);
    world_settle(&world);
    CHECK_INT(standing(&world, 0, first), CARD_REPLACED);
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    link_hub_start(&world.hub, world.folder, &world.clock);
    CHECK_INT(standing(&world, -1, first), CARD_IN_FORCE);
    CHECK(link_settle(&world.kiosks[0], &world.hub));
    CHECK_INT(standing(&world, 0, first), CARD_REPLACED); /* dead where it was known as such */
    world_settle(&world);
    for (int i = -1; i < 2; i++) {
        CHECK_INT(standing(&world, i, first), CARD_REPLACED);
        CHECK_INT(standing(&world, i, second), CARD_IN_FORCE);
    }
    world_stop(&world);
}

/* The op that replaced the card is lost at the hub and at its own kiosk. The backup is older or
 * younger than the first card. */
static void test_lost_replacement(bool is_first_in_backup)
{
    struct world world;
    char first[CARD_ID_SIZE], second[CARD_ID_SIZE], bystander[CARD_ID_SIZE];
    world_start(&world, 3);
    make(&world.kiosks[0], 8, bystander);
    world_settle(&world);
    if (!is_first_in_backup) {
        world_copy(&world, "hub");
    }
    make(&world.kiosks[2], 7, first);
    world_settle(&world);
    if (is_first_in_backup) {
        world_copy(&world, "hub");
    }
    world_copy(&world, "k1");
    world.clock.wall += 60;
    make(&world.kiosks[1], 7, second);
    world_settle(&world);
    link_hub_stop(&world.hub);
    link_kiosk_stop(&world.kiosks[1]);
    world_put_back(&world, "hub");
    world_put_back(&world, "k1");
    link_hub_start(&world.hub, world.folder, &world.clock);
    link_kiosk_start(&world.kiosks[1], world.folder, "k1.db", &world.clock, NULL);
    CHECK_INT(standing(&world, 1, first), CARD_IN_FORCE);
    world_settle(&world);
    for (int i = -1; i < 3; i++) {
        CHECK_INT(standing(&world, i, first), CARD_REPLACED);
        CHECK_INT(standing(&world, i, second), CARD_UNKNOWN);
        CHECK_INT(standing(&world, i, bystander), CARD_IN_FORCE);
    }
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op WHERE kind = 'card_end'"), 1);
    world_stop(&world);
}

/* What became of the last request, for who holds a card that counts. */
static void test_last_request(void)
{
    struct world world;
    char card[CARD_ID_SIZE], next[CARD_ID_SIZE], ticket[TICKET_SIZE];
    struct buf out = {0};
    world_start(&world, 1);
    make(&world.kiosks[0], 7, card);
    link_file(&world.kiosks[0], "hazard", 8, ticket); /* somebody else's */
    link_file(&world.kiosks[0], "hazard", 7, ticket); /* with its number, but not with the card */
    world_settle(&world);
    put_reports(&world, card, &out);
    CHECK_STR(out.data, "{\"confirmed\":false}");
    world.clock.wall += 60;
    file_with(&world.kiosks[0], card, ticket);
    world_settle(&world);
    out.len = 0;
    put_reports(&world, card, &out);
    CHECK(strstr(out.data, "\"programme\":\"hazard\",\"state\":\"filed\",") != NULL);
    CHECK(strstr(out.data, ticket) == NULL);
    CHECK(strstr(out.data, "is_referred") == NULL);
    CHECK_INT(world_do(world.hub.store, &world.hub.env, OP_REFUSE, ticket,
                       ",\"by\":\"li\",\"note\":\"not ours\",\"referred\":1", PROOF_GENUINE)
                  .code,
              VERDICT_ACCEPTED);
    out.len = 0;
    put_reports(&world, card, &out);
    CHECK(strstr(out.data, "\"state\":\"refused\",\"is_referred\":1,\"what\"") != NULL);
    make(&world.kiosks[0], 7, next);
    world_settle(&world);
    static const char *const strangers[] = {"", "' or 1=1 --", NULL};
    for (size_t i = 0; i < 3; i++) {
        out.len = 0;
        put_reports(&world, strangers[i] ? strangers[i] : card, &out);
        CHECK_STR(out.data, "{}");
    }
    world.clock.wall += CARD_DAYS * (int64_t)DAY_S;
    out.len = 0;
    put_reports(&world, next, &out);
    CHECK_STR(out.data, "{}");
    buf_fini(&out);
    world_stop(&world);
}

/* The list has the reports that are due first, and counts those that it leaves out. */
static void test_many_reports(void)
{
    struct world world;
    char card[CARD_ID_SIZE], ticket[TICKET_SIZE];
    struct buf out = {0};
    world_start(&world, 1);
    make(&world.kiosks[0], 7, card);
    for (int i = 0; i < RIDER_REPORTS_MAX + 2; i++) {
        world.clock.wall += 60;
        file_with(&world.kiosks[0], card, ticket);
        world_settle(&world);
    }
    put_reports(&world, card, &out);
    CHECK(strstr(out.data, "\"more\":2,") != NULL);
    const char *rest = out.data;
    for (int i = 0; i < RIDER_REPORTS_MAX && rest != NULL; i++) {
        char at[40];
        snprintf(at, sizeof at, "\"at\":%lld,",
                 (long long)world.clock.wall - 60 * (RIDER_REPORTS_MAX + 1 - i));
        rest = strstr(rest, at);
    }
    CHECK(rest != NULL);
    buf_fini(&out);
    world_stop(&world);
}

static void test_bad_cards(void)
{
    static const char good[] = "{\"card\":\"00112233445566778899aabbccddeeff\"}";
    struct world world;
    world_start(&world, 1);
    struct test_kiosk *kiosk = &world.kiosks[0];
    CHECK_INT(submit(kiosk, OP_CARD, "{\"card\":\"YZC-1234\"}", 7, 0).reason, REASON_BAD_BODY);
    CHECK_INT(submit(kiosk, OP_CARD, good, 0, 0).reason, REASON_BAD_BODY); /* whose? */
    CHECK_INT(submit(kiosk, OP_CARD, good, 7, 0).code, VERDICT_PROVISIONAL);
    CHECK_INT(submit(kiosk, OP_CARD, good, 8, 0).reason, REASON_TAKEN);
    CHECK_INT(submit(kiosk, OP_PRESENT, "{\"what\":\"\"}", 0, 0).reason, REASON_BAD_BODY);
    world_stop(&world);
}

/* Once a stay at the station, whichever terminal; who has no card counts each time. */
static void test_counts(void)
{
    static const char counted[] = "SELECT count(*) FROM report_presence";
    struct world world;
    world_start(&world, 2);
    CHECK_INT(check_in(&world.kiosks[0], 5).code, VERDICT_PROVISIONAL);
    CHECK_INT(check_in(&world.kiosks[0], 5).reason, REASON_ALREADY_HERE);
    world_settle(&world);
    CHECK_INT(count(&world, counted), 1);
    world.clock.wall += HOUR_S;
    CHECK_INT(check_in(&world.kiosks[1], 5).code, VERDICT_PROVISIONAL);
    world_settle(&world);
    CHECK_INT(count(&world, counted), 1);
    check_in(&world.kiosks[1], 6);
    check_in(&world.kiosks[1], 0);
    check_in(&world.kiosks[1], 0);
    world.clock.wall += STAY_HOURS * (int64_t)HOUR_S;
    check_in(&world.kiosks[0], 5);
    world_settle(&world);
    CHECK_INT(count(&world, counted), 5);
    CHECK_INT(count(&world, "SELECT count(DISTINCT subject) FROM report_presence"
                            " WHERE subject <> ''"),
              2);
    CHECK_INT(count(&world, "SELECT count(*) FROM report_presence WHERE kind = 'rider'"
                            " AND kiosk LIKE 'demo-%' AND at LIKE '2026-11-24T%+08:00'"),
              5);

    /* A day later nobody can tell who it was; how many stays. */
    world.clock.wall += DAY_S;
    world_hub_time(&world);
    CHECK_INT(count(&world, "SELECT count(*) FROM report_presence WHERE subject <> ''"), 0);
    CHECK_INT(count(&world, counted), 5);
    CHECK_INT(
        world_int(world.kiosks[0].store, "SELECT count(*) FROM envelope WHERE contact IS NOT NULL"),
        0);
    world_stop(&world);
}

/* A terminal without a network forgets as well, and what it no longer can compare counts. */
static void test_forgets_alone(void)
{
    static const char known[] = "SELECT count(*) FROM envelope WHERE contact IS NOT NULL";
    struct world world;
    world_start(&world, 1);
    check_in(&world.kiosks[0], 5);
    world.clock.wall += DAY_S - 1;
    check_in(&world.kiosks[0], 6);
    CHECK_INT(world_int(world.kiosks[0].store, known), 2);
    world.clock.wall += 1;
    check_in(&world.kiosks[0], 0);
    CHECK_INT(world_int(world.kiosks[0].store, known), 1);
    world_settle(&world);
    CHECK_INT(count(&world, "SELECT count(*) FROM report_presence"), 3);
    CHECK_INT(count(&world, "SELECT count(*) FROM staff_item"), 0);
    world_stop(&world);
}

int main(void)
{
    test_known_everywhere();
    test_late();
    test_clock_put_back();
    test_restored_hub();
    test_lost_replacement(true);
    test_lost_replacement(false);
    test_last_request();
    test_many_reports();
    test_bad_cards();
    test_counts();
    test_forgets_alone();
    return check_done();
}
