/* From an intent to its ticket: what is stored, what is sealed, what is signed. */
#include "support/check.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/file.h"
#include "base/str.h"
#include "core/store/records/query.h"
#include "kiosk/screens/world.h"
#include "lib/sqlite/db.h"
#include "service/intent/body.h"
#include "service/intent/compose.h"

static const char phone[] = "13800376021";
static const char secret_name[] = "陈小明";

static struct intent booking(void)
{
    struct intent intent = {.id = 7,
                            .kind = OP_BOOK,
                            .link = INTENT_LINK_ALONE,
                            .book.seats = 2,
                            .person.erase_days = 90};
    (void)str_copy(intent.book.session, sizeof intent.book.session, "photo-class.2026-11-25");
    return intent;
}

static void add_person(struct intent *intent)
{
    (void)snprintf(intent->person.json, sizeof intent->person.json,
                   "{\"name\":\"%s\",\"phone\":\"%s\"}", secret_name, phone);
    (void)str_copy(intent->person.phone, sizeof intent->person.phone, phone);
}

static void submit(struct world *world, const struct intent *intent, struct intent_answer *answer)
{
    intent_submit(&world->maker, intent, answer);
    while (!intent_check(&world->maker, answer)) {
        world->mono_ms += 10;
    }
}

static void test_a_booking_gets_a_signed_ticket(struct world *world)
{
    struct intent intent = booking();
    struct intent_answer answer;
    struct kiosk_row kiosk;
    struct ticket said;
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    submit(world, &intent, &answer);
    CHECK_INT(answer.status, OK);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    CHECK(answer.hub_answered);
    CHECK(strlen(answer.qr) <= QR_TEXT_MAX);
    CHECK(ticket_parse_scan(answer.qr, number, token));
    CHECK_STR(number, answer.ticket);
    const unsigned char *key = query_ticket_key(world->store, number, &kiosk);
    CHECK(key != NULL);
    CHECK_INT(ticket_verify(number, token, key, &said), PROOF_GENUINE);
    CHECK_INT(said.verdict, VERDICT_ACCEPTED);
    CHECK_INT(said.kind, TICKET_BOOKING);
}

static void test_a_refusal_gives_no_ticket(struct world *world)
{
    struct intent intent = booking();
    struct intent_answer answer;
    intent.book.seats = 4; /* one more than a party may have */
    submit(world, &intent, &answer);
    CHECK_INT(answer.status, OK);
    CHECK_INT(answer.verdict.code, VERDICT_REFUSED);
    CHECK_INT(answer.verdict.reason, REASON_PARTY_SIZE);
    CHECK_STR(answer.qr, "");
}

static int64_t kept_by(struct world *world, const unsigned char contact[HASH_SIZE])
{
    return db_int(store_db(world->store), 0, "SELECT count(*) FROM envelope WHERE contact = ?1",
                  "b", contact, (size_t)HASH_SIZE);
}

/* What stands on the disk for a phone number is made with the salt that the whole fleet has: any
 * terminal finds it, and nobody who lacks the salt can try numbers against it. */
static void test_a_contact_is_made_with_the_salt(struct world *world)
{
    static const unsigned char no_salt[SALT_SIZE];
    unsigned char salt[SALT_SIZE], expected[HASH_SIZE], unsalted[HASH_SIZE], asked[HASH_SIZE];
    char hex[META_VALUE_MAX] = "";
    struct intent intent = booking();
    struct intent_answer answer;
    (void)str_copy(intent.book.session, sizeof intent.book.session, "photo-class.2026-12-02");
    add_person(&intent);
    submit(world, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    CHECK(store_setting_get(world->store, "salt", hex, sizeof hex));
    CHECK(hex_decode(hex, salt, sizeof salt) && memcmp(salt, no_salt, sizeof salt) != 0);
    CHECK_INT(contact_key(phone, salt, world->maker.cost, expected), OK);
    CHECK_INT(contact_key(phone, no_salt, world->maker.cost, unsalted), OK);
    CHECK_INT(kept_by(world, expected), 1);
    CHECK_INT(kept_by(world, unsalted), 0);
    /* It is looked for by the same. */
    CHECK_INT(intent_contact(&world->maker, phone, asked), OK);
    CHECK_MEM(asked, expected, sizeof asked);
}

static void test_the_same_phone_only_once(struct world *world)
{
    struct intent intent = booking();
    struct intent_answer answer;
    intent.book.seats = 1;
    add_person(&intent);
    submit(world, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    submit(world, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_REFUSED);
    CHECK_INT(answer.verdict.reason, REASON_ALREADY_BOOKED);
}

static bool file_holds(const char *dir, const char *name, const char *text)
{
    struct arena arena = {0};
    char path[128], *data = NULL;
    size_t len = 0, text_len = strlen(text);
    bool is_there = false;
    (void)snprintf(path, sizeof path, "%s/%s", dir, name);
    if (file_read(&arena, path, 64 << 20, &data, &len) == OK) {
        for (size_t i = 0; i + text_len <= len && !is_there; i++) {
            is_there = memcmp(data + i, text, text_len) == 0;
        }
    }
    arena_fini(&arena);
    return is_there;
}

static void test_nothing_personal_in_clear(struct world *world)
{
    static const char *const files[] = {"yizhan.db", "yizhan.db-wal"};
    for (size_t i = 0; i < 2; i++) {
        CHECK(!file_holds(world->dir, files[i], phone));
        CHECK(!file_holds(world->dir, files[i], secret_name));
    }
    /* The same look finds what is meant to be there. */
    CHECK(file_holds(world->dir, files[0], "photo-class") ||
          file_holds(world->dir, files[1], "photo-class"));
}

static void test_moves_need_a_good_token(struct world *world)
{
    struct intent intent = booking(), cancel = {.id = 8, .kind = OP_CANCEL};
    struct intent_answer made, answer;
    intent.book.seats = 1;
    submit(world, &intent, &made);
    CHECK_INT(made.verdict.code, VERDICT_ACCEPTED);
    memcpy(cancel.move.ticket, made.ticket, sizeof cancel.move.ticket);
    memcpy(cancel.move.token, made.token, sizeof cancel.move.token);
    cancel.move.token[50] = cancel.move.token[50] == '7' ? '8' : '7';
    submit(world, &cancel, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_REFUSED);
    CHECK_INT(answer.verdict.reason, REASON_NOT_PROVEN);
    memcpy(cancel.move.token, made.token, sizeof cancel.move.token);
    submit(world, &cancel, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    CHECK_STR(answer.qr, "");
}

/* What staff may read and what is sealed, byte for byte. */
static void test_a_draft_becomes_an_intent(struct world *world)
{
    const struct catalogue *catalogue = world->app.setup.catalogue;
    const struct buf no_note = {0};
    day_number today = day_of_instant(world->app.setup.now);
    struct draft draft;
    struct intent intent;
    draft_begin(&draft, DRAFT_REQUEST, "repair");
    draft.answers[0].chosen = 1;
    draft.answers[1].has_number = true;
    draft.answers[1].number = 2;
    draft.answers[2].chosen = 1 << 1 | 1 << 2;
    draft.answers[3].place = (struct draft_place){
        .way = PLACE_WAY_HOME, .estate = "garden", .building = 3, .unit = 1, .room = "502"};
    draft.contact.choice = PHONE_CHOICE_GIVEN;
    (void)str_copy(draft.contact.phone, sizeof draft.contact.phone, phone);
    (void)str_copy(draft.contact.name, sizeof draft.contact.name, "陈");
    CHECK(intent_compose(&draft, catalogue, today, &no_note, &intent));
    CHECK_INT(intent.kind, OP_FILE);
    CHECK_STR(intent.file.request, "repair");
    CHECK_STR(intent.file.urgency, "soon");
    CHECK_STR(intent.file.fields,
              "{\"what\":\"leak\",\"count\":2,\"times\":[\"2026-11-24.pm\",\"2026-11-25.am\"]}");
    CHECK_STR(
        intent.person.json,
        "{\"name\":\"陈\",\"phone\":\"13800376021\",\"fields\":{\"door\":{\"estate\":\"garden\",\"building\":3,\"unit\":1,\"room\":\"502\"}}}");
    CHECK_STR(intent.person.phone, phone);
    CHECK_INT(intent.revision, catalogue->revision);
    /* What was read goes along, what is sealed in the sealed part. */
    const struct draft_words words[DRAFT_ANSWERS_MAX] = {
        {"修什么", "漏水"}, {"几处", "2"}, {"方便的半天", "明天上午"}, {"哪一户", "3 栋 502"}};
    CHECK(intent_show(&draft, catalogue_find_request(catalogue, "repair"), words, &intent));
    CHECK_STR(intent.file.shown, "{\"what\":[\"修什么\",\"漏水\"],\"count\":[\"几处\",\"2\"],"
                                 "\"times\":[\"方便的半天\",\"明天上午\"]}");
    CHECK(strstr(intent.person.json, "\"room\":\"502\"}},"
                                     "\"shown\":{\"door\":[\"哪一户\",\"3 栋 502\"]}}") != NULL);
    draft_begin(&draft, DRAFT_BOOKING, "photo-class.2026-11-25");
    draft.seats = 3;
    CHECK(intent_compose(&draft, catalogue, today, &no_note, &intent));
    CHECK_INT(intent.kind, OP_BOOK);
    CHECK_STR(intent.book.session, "photo-class.2026-11-25");
    CHECK_INT(intent.book.seats, 3);
    CHECK_STR(intent.person.json, "");
}

static int64_t ops_with(struct world *world, const char *words)
{
    return db_int(store_db(world->store), 0, "SELECT count(*) FROM op WHERE instr(body, ?1) > 0",
                  "s", words);
}

static void test_a_number_has_one_key(struct world *world)
{
    unsigned char plain[HASH_SIZE], written[HASH_SIZE];
    CHECK_INT(intent_contact(&world->maker, "13800138000", plain), OK);
    CHECK_INT(intent_contact(&world->maker, "+86 138 0013 8000", written), OK);
    CHECK(memcmp(plain, written, HASH_SIZE) == 0);
}

/* Words may hold anything, though the question is open to all. */
static void test_a_place_in_words_is_sealed(struct world *world)
{
    const struct buf no_note = {0};
    struct draft draft;
    struct intent intent;
    draft_begin(&draft, DRAFT_REQUEST, "fire-risk");
    draft.answers[0].place = (struct draft_place){
        .way = PLACE_WAY_HOME, .estate = "yard", .is_in_words = true, .words = "老王家\"门口"};
    draft.answers[1].chosen = 1;
    CHECK(intent_compose(&draft, world->app.setup.catalogue, 0, &no_note, &intent));
    CHECK_STR(intent.file.fields, "{\"what\":\"blocked\"}");
    CHECK_STR(intent.file.grid, "g1");
    CHECK(strstr(intent.person.json, "{\"estate\":\"yard\",\"words\":\"老王家\\\"门口\"}") != NULL);
}

/* The form was of older content, by which a door was no secret. */
static void test_sealed_by_the_content_in_force(struct world *world)
{
    struct intent intent = {
        .kind = OP_FILE,
        .revision = 7,
        .file = {.request = "repair",
                 .urgency = "usual",
                 .fields = "{\"what\":\"lamp\",\"door\":\"506\"}",
                 .shown = "{\"what\":[\"修什么\",\"灯\"],\"door\":[\"哪一户\",\"506 室\"]}"}};
    struct intent_answer answer;
    submit(world, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    CHECK_INT(ops_with(world, "\"fields\":{\"what\":\"lamp\"}"), 1);
    CHECK_INT(ops_with(world, "\"shown\":{\"what\":[\"修什么\",\"灯\"]}"), 1);
    CHECK_INT(ops_with(world, "506"), 0);
    CHECK_INT(db_int(store_db(world->store), 0,
                     "SELECT count(*) FROM op o JOIN envelope e ON e.op = o.n"
                     " WHERE o.revision = 7 AND e.box IS NOT NULL",
                     ""),
              1);
}

static void check_body(const struct intent *intent, const char *ticket, const char *expected)
{
    struct buf body = {0};
    intent_put_body(intent, ticket, "hub", &body);
    CHECK_STR(body.data, expected);
    buf_fini(&body);
}

/* Hubs of other releases read them, and chains hold their hashes. */
static void test_bodies(void)
{
    static const char number[] = "0041234560";
    struct intent book = {
        .kind = OP_BOOK, .helper = "wang", .book = {.session = "a.2026-11-25", .seats = 2}};
    struct intent file = {.kind = OP_FILE,
                          .file = {.request = "hazard", .urgency = "now", .fields = "{\"x\":1}"}};
    struct intent shown = {
        .kind = OP_FILE,
        .file = {.request = "hazard", .urgency = "now", .fields = "{}", .shown = "{\"x\":[]}"}};
    struct intent empty = {.kind = OP_FILE,
                           .file = {.request = "hazard", .grid = "g", .urgency = "now"}};
    struct intent cancel = {.kind = OP_CANCEL, .move = {.token = "77"}};
    struct intent rate = {.kind = OP_RATE, .move = {.token = "77", .rating = 4}};
    struct intent take = {.kind = OP_TAKE, .work = {.by = "li \"w\""}};
    struct intent transfer = {.kind = OP_TRANSFER,
                              .work = {.by = "li", .note = "a\nb", .to = "desk"}};
    struct intent call = {.kind = OP_CALL, .call = {.screen = "home"}};
    struct intent off = {.kind = OP_CALL_OFF, .call = {.op = {{1, 0xab}}}};
    struct intent close = {.kind = OP_CALL_CLOSE, .call = {.op = {{1, 0xab}}, .by = "li"}};
#define TICKET "{\"ticket\":\"0041234560\","
#define OP "{\"op\":\"01ab0000000000000000000000000000\""
    check_body(&book, number,
               TICKET
               "\"session\":\"a.2026-11-25\",\"seats\":2,\"pool\":\"hub\",\"helper\":\"wang\"}");
    check_body(&file, number,
               TICKET
               "\"request\":\"hazard\",\"grid\":\"\",\"urgency\":\"now\",\"fields\":{\"x\":1}}");
    check_body(&empty, number,
               TICKET "\"request\":\"hazard\",\"grid\":\"g\",\"urgency\":\"now\",\"fields\":{}}");
    check_body(&shown, number,
               TICKET "\"request\":\"hazard\",\"grid\":\"\",\"urgency\":\"now\",\"fields\":{},"
                      "\"shown\":{\"x\":[]}}");
    check_body(&cancel, number, TICKET "\"token\":\"77\"}");
    check_body(&rate, number, TICKET "\"token\":\"77\",\"rating\":4}");
    check_body(&take, number, TICKET "\"by\":\"li \\\"w\\\"\"}");
    check_body(&transfer, number, TICKET "\"by\":\"li\",\"note\":\"a\\nb\",\"to\":\"desk\"}");
    check_body(&call, "", "{\"screen\":\"home\"}");
    check_body(&off, "", OP "}");
    check_body(&close, "", OP ",\"by\":\"li\"}");
#undef TICKET
#undef OP
}

int main(void)
{
    struct world *world = xalloc(sizeof *world);
    text_init();
    test_bodies();
    world_open(world, "tests/kiosk/screens/content", &world_measure, 1080, 1920);
    test_a_draft_becomes_an_intent(world);
    test_a_booking_gets_a_signed_ticket(world);
    test_a_refusal_gives_no_ticket(world);
    test_a_contact_is_made_with_the_salt(world);
    test_the_same_phone_only_once(world);
    test_moves_need_a_good_token(world);
    test_nothing_personal_in_clear(world);
    test_a_number_has_one_key(world);
    test_a_place_in_words_is_sealed(world);
    test_sealed_by_the_content_in_force(world);
    world_close(world);
    free(world);
    return check_done();
}
