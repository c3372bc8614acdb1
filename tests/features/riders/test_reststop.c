/* Hand-outs, amenities, sightings and concerns between terminals and the hub. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "core/domain/number.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/passed_words.h"
#include "core/pages/ledger.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "features/lending/content.h"
#include "features/lending/hand_out.h"
#include "features/lending/receipts.h"
#include "features/lending/shelf.h"
#include "features/lending/thing.h"
#include "features/requests/matter.h"
#include "features/riders/amenity.h"
#include "features/riders/concern.h"
#include "features/riders/confirmation.h"
#include "features/riders/sighting.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/world.h"

static const char content[] =
    "[\"supply\",\"parcels\",{\"id\":\"parcels\",\"station\":\"demo\",\"group\":\"parcel\","
    "\"name\":\"P\",\"count\":90,\"signed\":true,\"quota\":{\"times\":1,\"per\":\"season\"}}],"
    "[\"supply\",\"gloves\",{\"id\":\"gloves\",\"station\":\"demo\",\"group\":\"glove\","
    "\"name\":\"G\",\"count\":3,\"quota\":{\"times\":1,\"per\":\"day\"}}],[\"lendable\","
    "\"chairs\",{\"id\":\"chairs\",\"station\":\"demo\",\"group\":\"chair\",\"name\":\"C\","
    "\"count\":4,\"lent\":\"scanned\",\"days\":3,\"pause_after_days\":7,\"pause_days\":7}],"
    "[\"amenity\",\"seats\",{\"id\":\"seats\",\"station\":\"demo\",\"name\":\"S\","
    "\"places\":8}],[\"request\",\"voice\",{\"id\":\"voice\",\"station\":\"demo\","
    "\"name\":\"V\",\"in_public\":{\"answer_hours\":12},\"urgencies\":[{\"id\":\"usual\","
    "\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":168}}]}]";

#define ASKED "{\"item\":\"gloves\",\"group\":\"glove\",\"n\":1}"
#define PARCEL "\"item\":\"parcels\",\"group\":\"parcel\",\"n\":1"
#define GIVEN "{\"item\":\"gloves\",\"group\":\"glove\",\"n\":1,\"is_given\":1}"
#define HAZARD ",\"request\":\"hazard\",\"urgency\":\"urgent\""
#define BY ",\"by\":\"li\",\"note\":\"seen to\""

/* who: the contact key is this byte throughout, so that 'a' … 'f' are cards; 0: nobody. */
static struct op_id say(struct world *world, int kiosk, enum op_kind kind, const char *body,
                        int who)
{
    struct op_id id = {{0}};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world->clock.wall};
    struct envelope envelope = {.key_id = "0011223344556677",
                                .box = (const unsigned char *)"sealed",
                                .box_len = 6,
                                .has_contact = true,
                                .erase_days = 1};
    memset(envelope.contact, who, sizeof envelope.contact);
    CHECK_INT(store_submit(world->kiosks[kiosk].store, kind, body, who != 0 ? &envelope : NULL,
                           &context, &id, &verdict),
              OK);
    return id;
}

/* Why the hub refused it, once it has heard. */
static const char *heard(struct world *world, struct op_id id)
{
    struct verdict verdict = {0};
    bool is_final = false;
    world_settle(world);
    CHECK(query_op_verdict(world->hub.store, &id, &verdict, &is_final));
    return reason_word(verdict.reason);
}

/* kiosk -1: staff at the hub. */
static void about(struct world *world, int kiosk, enum op_kind kind, uint32_t number,
                  const char *more)
{
    char ticket[TICKET_SIZE];
    number_make(1, number, ticket);
    struct store *store = kiosk < 0 ? world->hub.store : world->kiosks[kiosk].store;
    CHECK(world_do(store, &world->kiosks[0].env, kind, ticket, more, PROOF_NONE).code !=
          VERDICT_REFUSED);
}

static void expect_shelf(struct world *world, const char *kinds)
{
    struct ledger_asker asker = {.store = world->hub.store,
                                 .now = world->clock.wall,
                                 .member = &(struct member){.station = "demo"}};
    struct shelf *shelf = xalloc(sizeof *shelf);
    struct buf text = {0};
    world_settle(world);
    shelf_put(&asker, NULL, &text);
    json_t *answer = json_loads(text.data, 0, NULL);
    shelf_take(answer, shelf);
    buf_clear(&text);
    for (int i = 0; i < shelf->rows_n; i++) {
        buf_printf(&text, "%s%s", i > 0 ? " " : "", shelf_kind_word(shelf->rows[i].kind));
    }
    CHECK_STR(text.data, kinds);
    json_decref(answer);
    buf_fini(&text);
    free(shelf);
}

/* Card, phone number and the next card are one person. */
static void test_quota(struct world *world)
{
    heard(world, say(world, 0, OP_CARD, "{\"card\":\"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\"}", 7));
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, ASKED, 'a')), "none");
    expect_shelf(world, "short"); /* At one a day, the other two do not last a week. */
    struct op_id refused = say(world, 1, OP_HAND_OUT, ASKED, 7);
    CHECK_STR(heard(world, refused), "quota");
    struct store *hub = world->hub.store;
    CHECK_INT(
        hand_out_find_last(hub, catalogue_find_supply(store_catalogue(hub), "gloves"), &refused),
        world_int(hub, "SELECT op FROM hand_out"));
    heard(world, say(world, 1, OP_CARD, "{\"card\":\"bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb\"}", 7));
    CHECK_STR(heard(world, say(world, 1, OP_HAND_OUT, ASKED, 'b')), "quota");
    world->clock.wall += DAY_S;
    world_hub_time(world);
    CHECK_INT(world_int(world->hub.store,
                        "SELECT count(e.contact) FROM hand_out h JOIN envelope e ON e.op = h.op"),
              0);
    /* Anybody may have typed the number, so her cards still have their share, and only that. */
    CHECK_STR(heard(world, say(world, 1, OP_HAND_OUT, ASKED, 7)), "none");
    CHECK_STR(heard(world, say(world, 1, OP_HAND_OUT, ASKED, 7)), "quota");
    CHECK_STR(heard(world, say(world, 1, OP_HAND_OUT, ASKED, 'b')), "none");
    CHECK_STR(heard(world, say(world, 1, OP_HAND_OUT, ASKED, 'a')), "quota");
    expect_shelf(world, "short");
}

static void test_making_or_erasing_a_card_renews_no_share(struct world *world)
{
    static const char first[] = "{\"card\":\"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\"}";
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, ASKED, 7)), "none");
    world->clock.wall += MINUTE_S;
    heard(world, say(world, 0, OP_CARD, first, 7));
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, ASKED, 'a')), "quota");

    heard(world,
          say(world, 0, OP_CARD, "{\"card\":\"bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb\",\"parts\":1}", 8));
    heard(world,
          say(world, 0, OP_CARD, "{\"card\":\"cccccccccccccccccccccccccccccccc\",\"parts\":1}", 8));
    world->clock.wall += MINUTE_S;
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, ASKED, 'b')), "none");
    world->clock.wall += MINUTE_S;
    heard(world, say(world, 0, OP_CARD_END, "{\"card\":\"bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb\"}", 0));
    world_hub_time(world);
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, ASKED, 'c')), "quota");
}

static int32_t ask_for_number(struct world *world, const char *body, int who)
{
    struct verdict verdict = {0};
    bool is_final = false;
    struct op_id id = say(world, 1, OP_HAND_OUT, body, who);
    world_settle(world);
    CHECK(query_op_verdict(world->kiosks[1].store, &id, &verdict, &is_final));
    return verdict.rank;
}

/* The number by which goods are collected is told again only to the same card, or a confirmed one.
 */
static void test_number_stays_with_its_card(struct world *world)
{
    static const char second[] = "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb";
    unsigned char phone[HASH_SIZE];
    memset(phone, 7, sizeof phone);
    heard(world, say(world, 0, OP_CARD, "{\"card\":\"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\"}", 7));
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, ASKED, 'a')), "none");
    int32_t number = (int32_t)world_int(world->hub.store, "SELECT number FROM hand_out");
    CHECK(number > 0);
    CHECK_INT(ask_for_number(world, ASKED, 'a'), number);
    CHECK_INT(ask_for_number(world, ASKED, 7), 0);
    heard(world, say(world, 1, OP_CARD, "{\"card\":\"bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb\"}", 7));
    CHECK_INT(ask_for_number(world, ASKED, 'b'), 0);
    CHECK_INT(card_confirm_number(world->hub.store, second, phone, world->clock.wall), OK);
    CHECK_INT(ask_for_number(world, ASKED, 'b'), number);
    /* Another station's number collects nothing here. */
    db_run(store_db(world->hub.store), "UPDATE hand_out SET station = 'far'", "");
    CHECK_INT(ask_for_number(world, ASKED, 'b'), 0);
    db_run(store_db(world->hub.store), "UPDATE hand_out SET station = 'demo'", "");
}

static void test_a_phone_number_does_not_reveal_a_parcel(struct world *world)
{
    heard(world, say(world, 0, OP_CARD, "{\"card\":\"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\"}", 8));
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, "{" PARCEL "}", 7)), "none");
    int64_t number = world_int(world->hub.store, "SELECT number FROM hand_out");
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, "{" PARCEL "}", 'a')), "none");
    CHECK_INT(ask_for_number(world, "{" PARCEL "}", 7), number);
    for (int day = 0; day < 2; day++) {
        world->clock.wall += day == 0 ? HOUR_S : DAY_S;
        CHECK_INT(ask_for_number(world, "{" PARCEL "}", 7), 0);
        CHECK_INT(ask_for_number(world, "{" PARCEL ",\"helper\":\"li\"}", 7), number);
        CHECK(ask_for_number(world, "{" PARCEL "}", 'a') > 0);
    }
}

/* Whoever was left waiting keeps their share. */
static void test_asked_too_late(struct world *world)
{
    struct op_id id = say(world, 0, OP_HAND_OUT, ASKED, 7);
    world->clock.wall += 2 * HAND_OUT_WAITS_S;
    CHECK_STR(heard(world, id), "too_late");
    CHECK_INT(stock_left(world->kiosks[0].store, "demo", "glove", 3), 3);
    CHECK_STR(heard(world, say(world, 0, OP_HAND_OUT, ASKED, 7)), "none");
}

static void test_given_without_a_line(struct world *world)
{
    say(world, 0, OP_HAND_OUT, GIVEN, 7);
    struct op_id again = say(world, 0, OP_HAND_OUT, GIVEN, 7);
    say(world, 1, OP_HAND_OUT, GIVEN, 7);
    say(world, 1, OP_HAND_OUT, GIVEN, 8);
    say(world, 1, OP_HAND_OUT, GIVEN, 9);
    struct op_id none = say(world, 1, OP_HAND_OUT, GIVEN, 10);
    world->clock.wall += HOUR_S;
    CHECK_STR(heard(world, again), "quota");
    CHECK_STR(heard(world, none), "out_of_stock");
    expect_shelf(world, "over_stock over_quota count");
    struct buf text = {0};
    receipts_put(&(struct ledger_asker){.member = &(struct member){.station = ""},
                                        .store = world->hub.store,
                                        .now = world->clock.wall},
                 "gloves", &text);
    CHECK(strstr(text.data, "\"is_twice\":1") != NULL);
    buf_fini(&text);
    about(world, -1, OP_COUNT, 0,
          ",\"group\":\"glove\",\"n\":50,\"station\":\"demo\",\"by\":\"li\"");
    expect_shelf(world, "");
}

static void test_loans(struct world *world)
{
    about(world, 0, OP_LEND, 1, ",\"group\":\"chair\",\"thing\":\"CHAIR001\"");
    expect_shelf(world, "soon");
    world->clock.wall += 5 * DAY_S;
    expect_shelf(world, "late");
    about(world, 1, OP_LEND, 2, ",\"group\":\"chair\",\"thing\":\"CHAIR001\"");
    expect_shelf(world, "lent_twice soon");
}

static struct amenity_state seats(struct world *world, int kiosk)
{
    struct arena arena = {0};
    struct store *store = world->kiosks[kiosk].store;
    struct amenity_state state =
        amenity_read(store, store_catalogue(store), "demo", world->clock.wall, &arena)->state;
    arena_fini(&arena);
    return state;
}

static void test_amenity(struct world *world)
{
    say(world, 0, OP_PRESENT, "{\"what\":\"rider\"}", 0);
    CHECK_INT(seats(world, 0).free, 7);
    CHECK_INT(seats(world, 1).free, 8);
    world_settle(world);
    CHECK_INT(seats(world, 0).free, 7);
    CHECK_INT(seats(world, 1).free, 7);
    /* What was said later counts, whichever is heard first. */
    say(world, 1, OP_CONDITION, "{\"amenity\":\"seats\",\"how\":\"full\"}", 0);
    about(world, 1, OP_FILE, 1, HAZARD ",\"spot\":\"amenity/seats\"");
    CHECK(seats(world, 1).is_full && seats(world, 1).is_broken);
    world->clock.wall += MINUTE_S;
    say(world, 0, OP_CONDITION, "{\"amenity\":\"seats\",\"how\":\"free\"}", 0);
    heard(world, say(world, 0, OP_CONDITION, "{\"amenity\":\"seats\",\"how\":\"mended\"}", 0));
    CHECK(!seats(world, 1).is_full && !seats(world, 1).is_broken);
    about(world, 0, OP_JOIN, 1, "");
    world_settle(world);
    CHECK(seats(world, 1).is_broken);
    about(world, -1, OP_TAKE, 1, BY);
    about(world, -1, OP_DONE, 1, BY);
    world_settle(world);
    CHECK(!seats(world, 1).is_broken);
}

static bool is_broken_after(struct world *world, enum op_kind kind, uint32_t number,
                            const char *more)
{
    world->clock.wall += MINUTE_S;
    if (kind == OP_DONE) {
        about(world, -1, OP_TAKE, number, BY);
    }
    about(world, kind == OP_FILE || kind == OP_CONDITION ? 0 : -1, kind, number, more);
    world_settle(world);
    return seats(world, 1).is_broken;
}

static bool is_broken_after_mending(struct world *world)
{
    world->clock.wall += MINUTE_S;
    say(world, 0, OP_CONDITION, "{\"amenity\":\"seats\",\"how\":\"mended\"}", 0);
    world_settle(world);
    return seats(world, 1).is_broken;
}

static void test_broken_until_somebody_says_it_works(struct world *world)
{
    static const char report[] = HAZARD ",\"spot\":\"amenity/seats\"";
    CHECK(is_broken_after(world, OP_FILE, 1, report));
    CHECK(is_broken_after(world, OP_REFUSE, 1, BY ",\"referred\":1"));
    CHECK(is_broken_after(world, OP_FILE, 2, HAZARD ",\"spot\":\"amenity/water\""));
    CHECK(is_broken_after(world, OP_DONE, 2, BY));
    CHECK(is_broken_after(world, OP_CONDITION, 0, ",\"amenity\":\"water\",\"how\":\"mended\""));
    CHECK(!is_broken_after(world, OP_CONDITION, 0, ",\"amenity\":\"seats\",\"how\":\"mended\""));
    /* The repair also ends a second report that was refused, but not a later one. */
    CHECK(is_broken_after(world, OP_FILE, 3, report));
    CHECK(is_broken_after(world, OP_FILE, 4, report));
    CHECK(is_broken_after(world, OP_REFUSE, 4, BY));
    CHECK(!is_broken_after(world, OP_DONE, 3, BY));
    CHECK(is_broken_after(world, OP_FILE, 5, report));
    CHECK(is_broken_after(world, OP_REFUSE, 5, BY));
    /* A report that is reopened outweighs what was said before. */
    CHECK(is_broken_after(world, OP_FILE, 6, report));
    CHECK(!is_broken_after_mending(world));
    CHECK(!is_broken_after(world, OP_DONE, 6, BY));
    CHECK(is_broken_after(world, OP_REOPEN, 6, ",\"note\":\"still\""));
    CHECK(!is_broken_after_mending(world));
}

/* The hub has the first report, and has heard of neither the second nor the withdrawals. */
static void test_a_withdrawal_counts_offline(struct world *world)
{
    for (uint32_t number = 1; number <= 2; number++) {
        about(world, 0, OP_FILE, number, HAZARD ",\"spot\":\"amenity/seats\"");
        if (number == 1) {
            world_settle(world);
        }
        CHECK(seats(world, 0).is_broken);
        char ticket[TICKET_SIZE];
        number_make(1, number, ticket);
        CHECK_INT(world_do(world->kiosks[0].store, &world->kiosks[0].env, OP_WITHDRAW, ticket, "",
                           PROOF_GENUINE)
                      .code,
                  VERDICT_PROVISIONAL);
        CHECK(!seats(world, 0).is_broken);
    }
}

static void test_sighting(struct world *world)
{
    struct arena arena = {0};
    const struct sighting *all = NULL;
    about(world, 0, OP_FILE, 1, HAZARD ",\"spot\":\"road/a/b\",\"what\":\"hole\"");
    world_settle(world);
    about(world, 1, OP_JOIN, 1, "");
    world_settle(world);
    CHECK(sighting_read(world->kiosks[1].store, "demo", &arena, &all) == 1 && all->n == 2);
    about(world, -1, OP_REFUSE, 1, BY);
    about(world, 1, OP_JOIN, 1, "");
    world_settle(world);
    CHECK(sighting_read(world->kiosks[1].store, "demo", &arena, &all) == 0);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM sighting"), 2);
    arena_fini(&arena);
}

static instant first_due(struct world *world)
{
    struct buf text = {0};
    matter_put_open(world->hub.store, &(struct member){.id = "li", .station = "demo"}, &text);
    json_t *list = json_loads(text.data, 0, NULL);
    instant due_at = row_int(json_array_get(list, 0), "due_at");
    json_decref(list);
    buf_fini(&text);
    return due_at;
}

static void test_concerns(struct world *world)
{
    struct arena arena = {0};
    struct concerns all;
    instant began = world->clock.wall;
    about(world, 0, OP_FILE, 1, ",\"request\":\"voice\",\"urgency\":\"usual\"");
    about(world, 0, OP_FILE, 2, ",\"request\":\"voice\",\"urgency\":\"usual\"");
    world_settle(world);
    about(world, -1, OP_TAKE, 1, BY);
    CHECK_INT(first_due(world), began + 12 * HOUR_S);
    world->clock.wall += 13 * HOUR_S;
    about(world, -1, OP_TAKE, 2, BY);
    about(world, -1, OP_DONE, 1, BY);
    CHECK_INT(first_due(world), began + 7 * DAY_S);
    world_settle(world);
    concern_read(world->kiosks[1].store, "demo", "voice", world->clock.wall, &arena, &all);
    CHECK(all.answered.kept == 1 && all.answered.missed == 1);
    CHECK(all.settled.kept == 1 && all.settled.missed == 0);
    CHECK_STR(all.last[0].words, "");
    CHECK_STR(request_state_word(all.last[1].status.state), "done");
    CHECK_STR(all.last[1].words, ""); /* The closing reply is private. */
    concern_read(world->kiosks[1].store, "demo", "voice", began + 8 * DAY_S, &arena, &all);
    CHECK_INT(all.settled.missed, 1);

    /* A concern that is withdrawn in time leaves the board, but an overdue one still counts. */
    world->clock.wall = began + 8 * DAY_S;
    about(world, 0, OP_FILE, 3, ",\"request\":\"voice\",\"urgency\":\"usual\"");
    about(world, 0, OP_WITHDRAW, 3, "");
    about(world, 0, OP_WITHDRAW, 2, "");
    world_settle(world);
    concern_read(world->kiosks[1].store, "demo", "voice", world->clock.wall, &arena, &all);
    CHECK(all.n == 2 && all.settled.kept == 1 && all.settled.missed == 1);
    CHECK_STR(request_state_word(all.last[0].status.state), "withdrawn");

    /* One that is referred or declined in time was answered, but nobody has settled it. */
    about(world, 0, OP_FILE, 4, ",\"request\":\"voice\",\"urgency\":\"usual\"");
    about(world, 0, OP_FILE, 5, ",\"request\":\"voice\",\"urgency\":\"usual\"");
    world_settle(world);
    about(world, -1, OP_REFUSE, 4, BY ",\"referred\":1");
    about(world, -1, OP_REFUSE, 5, BY);
    world_settle(world);
    concern_read(world->kiosks[1].store, "demo", "voice", began + 30 * DAY_S, &arena, &all);
    CHECK(all.n == 4 && all.answered.kept == 3);
    CHECK_STR(request_say(LANG_EN, &all.last[1].status, TOLD_LIST),
              text_get(LANG_EN, MSG_REQUEST_STATE_REFERRED));
    CHECK_STR(request_say(LANG_EN, &all.last[0].status, TOLD_LIST),
              text_get(LANG_EN, MSG_REQUEST_STATE_REFUSED));
    CHECK(all.settled.kept == 1 && all.settled.missed == 1);
    arena_fini(&arena);
}

int main(void)
{
    void (*const tests[])(struct world *) = {test_quota,
                                             test_making_or_erasing_a_card_renews_no_share,
                                             test_number_stays_with_its_card,
                                             test_a_phone_number_does_not_reveal_a_parcel,
                                             test_asked_too_late,
                                             test_given_without_a_line,
                                             test_loans,
                                             test_amenity,
                                             test_sighting,
                                             test_concerns,
                                             test_broken_until_somebody_says_it_works,
                                             test_a_withdrawal_counts_offline};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct world world;
        world_start_with(&world, 2, content);
        tests[i](&world);
        world_stop(&world);
    }
    return check_done();
}
