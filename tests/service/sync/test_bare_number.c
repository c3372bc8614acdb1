/* Tests what the hub reveals and allows to a kiosk that presents only a ticket's number, without
 * the signed token from its slip. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/badge.h"
#include "core/crypto/member.h"
#include "core/crypto/ticket.h"
#include "core/domain/calendar.h"
#include "core/domain/number.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/ops/submit.h"
#include "support/check.h"
#include "support/world.h"

#define REQUEST(id, more)                                                                          \
    "[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"contact\":{\"phone\":"      \
    "\"optional\"},\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\",\"within\":{\"unit\":"         \
    "\"hours\",\"n\":72}}]," more "}],"

#define HAIRCUTS                                                                                   \
    "[\"series\",\"hair\",{\"id\":\"hair\",\"station\":\"demo\",\"name\":\"H\",\"repeat\":"        \
    "{\"every\":\"day\"},\"starts\":\"15:00\",\"ends\":\"16:00\",\"capacity\":9}],"

static const char content[] =
    REQUEST("harm", "\"name\":\"V\",\"confidential\":true,\"shown\":\"M\"")
        REQUEST("feedback", "\"name\":\"F\",\"fields\":[{\"id\":\"kind\",\"kind\":\"choice\","
                            "\"label\":\"K\",\"options\":[{\"id\":\"complaint\",\"name\":\"C\"}]}]")
            REQUEST("meet", "\"name\":\"M\"") REQUEST("repair", "\"name\":\"Repair\"") HAIRCUTS
    "[\"series\",\"talk\",{\"id\":\"talk\",\"station\":\"demo\",\"name\":\"T\",\"confidential\":true,"
    "\"shown\":\"M\",\"repeat\":{\"every\":\"day\"},\"starts\":\"15:00\",\"ends\":\"16:00\","
    "\"capacity\":9,\"dates_max\":4}]";

struct stage {
    struct world world;
    struct arena arena;
    int phone;
};

static void hire(struct stage *s, const char *id, enum member_role role)
{
    struct member member = {.role = role, .station = "demo"};
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    struct verdict verdict;
    SCOPED_BUF body = {};
    char badge[BADGE_CODE_SIZE];
    str_copy(member.id, sizeof member.id, id);
    str_copy(member.name, sizeof member.name, id);
    badge_make(&s->world.hub.env, badge);
    CHECK_INT(member_lock(&s->world.hub.env, badge, "190283", &contact_cost_least, &member), OK);
    member_put_body(&member, &body);
    CHECK_INT(store_submit(s->world.hub.store, OP_MEMBER, body.data, nullptr, &context, nullptr,
                           &verdict),
              OK);
}

static const char *file(struct stage *s, const char *kind)
{
    char *ticket = arena_alloc(&s->arena, TICKET_SIZE);
    CHECK_INT(link_file(&s->world.kiosks[0], kind, ++s->phone, ticket).code, VERDICT_ACCEPTED);
    world_settle(&s->world);
    return ticket;
}

/* Books the session that is `days` days ahead. If `lead` is not "", the booking joins that ticket's
 * slip. */
static const char *book(struct stage *s, int days, const char *lead)
{
    char date[DATE_TEXT_SIZE], *ticket = arena_alloc(&s->arena, TICKET_SIZE);
    date_write(day_of_instant(s->world.clock.wall) + days, date);
    link_book_with(&s->world.kiosks[0], arena_printf(&s->arena, "talk.%s", date), 1, "hub",
                   ++s->phone, arena_printf(&s->arena, ",\"lead\":\"%s\"", lead), ticket);
    world_settle(&s->world);
    CHECK_STR(world_state(s->world.hub.store, ticket), "booked");
    return ticket;
}

static const char *make_token(struct stage *s, const char *number, enum ticket_kind kind)
{
    char *token = arena_alloc(&s->arena, TOKEN_TEXT_SIZE);
    struct ticket ticket = {.kind = kind, .issued_at = s->world.clock.wall};
    str_copy(ticket.number, sizeof ticket.number, number);
    ticket_sign(&ticket, &s->world.kiosks[0].keys, token);
    return token;
}

static void operator_does(struct stage *s, enum op_kind kind, const char *ticket, const char *more)
{
    struct test_hub *hub = &s->world.hub;
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    struct envelope envelope;
    struct verdict verdict;
    SCOPED_BUF body = {};
    SCOPED_FREE unsigned char *box = nullptr;
    buf_printf(&body, "{\"ticket\":\"%s\",\"by\":\"wang\"%s}", ticket, more);
    CHECK_INT(envelope_seal_texts(hub->store, &hub->env, kind, &body, &box, &envelope), OK);
    CHECK_INT(store_submit(hub->store, kind, body.data, box != nullptr ? &envelope : nullptr,
                           &context, nullptr, &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

/* Makes the second kiosk look the ticket up at the hub, and returns the hub's JSON response. */
static const char *ask(struct stage *s, const char *ticket, const char *token, const char *staff)
{
    struct test_kiosk *kiosk = &s->world.kiosks[1];
    const char *more = arena_printf(&s->arena, ",\"staff\":\"%s\"", staff != nullptr ? staff : "");
    CHECK(sync_client_ask(kiosk->client,
                          arena_printf(&s->arena,
                                       "{\"ask\":\"ticket\",\"ticket\":\"%s\",\"token\":\"%s\"%s}",
                                       ticket, token, more)));
    CHECK(link_exchange(kiosk, &s->world.hub, false));
    return arena_strdup(&s->arena, sync_client_ask_answer(kiosk->client));
}

static bool has(const char *answer, const char *text)
{
    return strstr(answer, text) != nullptr;
}

/* Submits a visitor's op on the ticket at the second kiosk, with the field `name` set to `value` in
 * its body. Returns the ticket's state at the hub afterwards. */
static const char *move(struct stage *s, enum op_kind kind, const char *ticket, const char *name,
                        const char *value)
{
    struct test_kiosk *kiosk = &s->world.kiosks[1];
    const char *more = "";
    if (kind == OP_RATE) {
        more = ",\"rating\":1";
    } else if (kind == OP_REOPEN) {
        more = ",\"note\":\"again\"";
    }
    world_do(kiosk->store, &kiosk->env, kind, ticket,
             arena_printf(&s->arena, ",\"%s\":\"%s\"%s", name, value, more), PROOF_NONE);
    world_settle(&s->world);
    return world_state(s->world.hub.store, ticket);
}

static void test_replies_need_the_code(struct stage *s)
{
    const char *ticket = file(s, "repair");
    instant at = s->world.clock.wall + DAY_S;
    operator_does(s, OP_TAKE, ticket, "");
    operator_does(s, OP_REPLY, ticket, ",\"note\":\"the police will come\"");
    operator_does(s, OP_AGREE, ticket,
                  arena_printf(&s->arena, ",\"number\":%lld,\"until\":%lld,\"word\":\"lotus\"",
                               (long long)at, (long long)at + HOUR_S));
    const char *scanned = ask(s, ticket, make_token(s, ticket, TICKET_REQUEST), nullptr);
    const char *typed = ask(s, ticket, "", nullptr), *by_staff = ask(s, ticket, "", "li");
    static const char *const details[] = {"police", "lotus",  "agreed_at",
                                          "Repair", "repair", "due_at"};
    for (size_t i = 0; i < sizeof details / sizeof details[0]; i++) {
        CHECK(has(scanned, details[i]) && !has(typed, details[i]));
    }
    CHECK(has(typed, "\"state\":\"taken\"") && has(typed, "\"events\":[]"));
    CHECK(has(typed, "\"may_move\":false"));
    CHECK(has(by_staff, "Repair") && !has(by_staff, "door_word"));
    CHECK_STR(ask(s, ticket, "", "nobody"), typed);
    CHECK_STR(move(s, OP_WITHDRAW, ticket, "proof", "none"), "taken");
    CHECK_STR(move(s, OP_WITHDRAW, ticket, "proof", "phone"), "taken");
    CHECK_STR(move(s, OP_WITHDRAW, ticket, "proof", "card"), "taken");
}

/* Ops from a kiosk of release 0.8 have neither a token nor "proof". */
static void test_a_kiosk_of_release_0_8_only_takes_back(struct stage *s)
{
    const char *ticket = file(s, "repair");
    operator_does(s, OP_TAKE, ticket, "");
    operator_does(s, OP_DONE, ticket, ",\"note\":\"mended\"");
    CHECK_STR(move(s, OP_CONFIRM, ticket, "token", ""), "done");
    CHECK_STR(move(s, OP_REOPEN, ticket, "token", ""), "done");
    move(s, OP_RATE, ticket, "token", "");
    CHECK(has(ask(s, ticket, "", ""), "\"rating\":0"));
    CHECK_STR(move(s, OP_WITHDRAW, file(s, "repair"), "token", ""), "withdrawn");
}

/* The hub must refuse a voided slip itself, because the kiosk may have been offline and not know of
 * the voiding. */
static void test_the_hub_refuses_a_void_slip(struct stage *s)
{
    const char *ticket = file(s, "repair"), *token = make_token(s, ticket, TICKET_REQUEST);
    operator_does(s, OP_VOID_SLIP, ticket, "");
    CHECK(has(ask(s, ticket, token, ""), "\"forged\":true"));
    CHECK_STR(move(s, OP_WITHDRAW, ticket, "token", token), "filed");
    CHECK_STR(move(s, OP_WITHDRAW, ticket, "proof", "code"), "filed");
    char difference[256];
    bool is_same = false;
    CHECK_INT(store_rebuild(s->world.hub.store, &is_same, difference, sizeof difference), OK);
    CHECK(is_same);
}

static void test_a_discreet_request_is_moved_only_with_the_code(struct stage *s, const char *kind)
{
    const char *ticket = file(s, kind), *token = make_token(s, ticket, TICKET_REQUEST);
    const char *typed = ask(s, ticket, "", nullptr);
    CHECK(has(typed, "\"may_move\":false") && !has(typed, kind));
    CHECK_STR(ask(s, ticket, "", "li"), typed);
    CHECK(has(ask(s, ticket, "", "wang"), "\"may_move\":true"));
    CHECK_STR(move(s, OP_WITHDRAW, ticket, "token", ""), "filed");
    CHECK_STR(move(s, OP_WITHDRAW, ticket, "helper", "li"), "filed");
    operator_does(s, OP_TAKE, ticket, "");
    operator_does(s, OP_DONE, ticket, ",\"note\":\"talked\"");
    CHECK_STR(move(s, OP_CONFIRM, ticket, "token", ""), "done");
    CHECK_STR(move(s, OP_REOPEN, ticket, "token", ""), "done");
    move(s, OP_RATE, ticket, "token", "");
    CHECK(has(ask(s, ticket, token, nullptr), "\"rating\":0"));
    CHECK_STR(move(s, OP_CONFIRM, ticket, "token", token), "confirmed");
    CHECK_STR(move(s, OP_WITHDRAW, file(s, kind), "helper", "wang"), "withdrawn");
}

/* The short code of release 0.8, which is just the last digits of the ticket number, must not be
 * enough to withdraw a complaint, because the staff member complained about can see those
 * digits. */
static void test_a_plain_code_does_not_withdraw_a_complaint(struct stage *s)
{
    for (int is_old_kiosk = 0; is_old_kiosk < 2; is_old_kiosk++) {
        struct test_kiosk *kiosk = &s->world.kiosks[0];
        char ticket[TICKET_SIZE];
        int64_t enrolment = store_meta_int(kiosk->store, "number", 0);
        number_make((uint32_t)enrolment, (uint32_t)++s->phone, ticket);
        CHECK_INT(world_do(kiosk->store, &kiosk->env, OP_FILE, ticket,
                           ",\"request\":\"feedback\",\"grid\":\"\",\"urgency\":\"urgent\","
                           "\"fields\":{\"kind\":\"complaint\"}",
                           PROOF_NONE)
                      .code,
                  VERDICT_ACCEPTED);
        world_settle(&s->world);
        CHECK_STR(move(s, OP_WITHDRAW, ticket, is_old_kiosk ? "token" : "proof",
                       is_old_kiosk ? "" : "code"),
                  "filed");
        CHECK_STR(move(s, OP_WITHDRAW, ticket, "token", make_token(s, ticket, TICKET_REQUEST)),
                  "withdrawn");
    }
}

static void test_a_confidential_booking(struct stage *s)
{
    const char *ticket = book(s, 1, ""), *token = make_token(s, ticket, TICKET_BOOKING);
    CHECK(has(ask(s, ticket, token, nullptr), "starts_at"));
    const char *typed = ask(s, ticket, "", nullptr);
    CHECK(has(typed, "\"state\":\"booked\"") && !has(typed, "starts_at") && !has(typed, "talk"));
    CHECK_STR(move(s, OP_CANCEL, ticket, "token", ""), "booked");
    CHECK_STR(move(s, OP_CANCEL, ticket, "token", token), "cancelled");
}

static void test_a_scan_opens_the_other_dates_of_its_slip(struct stage *s)
{
    const char *first = book(s, 2, ""), *second = book(s, 3, first);
    CHECK(!has(ask(s, second, "", nullptr), "starts_at"));
    CHECK(has(ask(s, first, make_token(s, first, TICKET_BOOKING), nullptr), second));
    CHECK(has(ask(s, second, "", nullptr), "starts_at"));
    CHECK(!has(ask(s, first, "", nullptr), second));
    CHECK_STR(move(s, OP_CANCEL, second, "token", ""), "cancelled");
    s->world.clock.wall += HOUR_S;
    world_settle(&s->world);
    CHECK(!has(ask(s, second, "", nullptr), "starts_at"));
}

static const char *ask_by_code(struct stage *s, const char *ticket)
{
    struct test_kiosk *kiosk = &s->world.kiosks[1];
    CHECK(sync_client_ask(kiosk->client,
                          arena_printf(&s->arena, "{\"ask\":\"ticket\",\"short\":\"%08u\"}",
                                       (unsigned)number_short(ticket))));
    CHECK(link_exchange(kiosk, &s->world.hub, false));
    return arena_strdup(&s->arena, sync_client_ask_answer(kiosk->client));
}

/* The test's tickets are filed as release 0.8 files them, and the withdrawals are sent as a kiosk
 * of release 0.9 sends them. */
static void test_a_second_kiosk_finds_a_code(struct stage *s)
{
    const char *ticket = file(s, "repair");
    const char *found = ask_by_code(s, ticket);
    CHECK(has(found, ticket) && has(found, "\"token\":\"\""));
    CHECK_STR(move(s, OP_WITHDRAW, file(s, "harm"), "proof", "code"), "filed");
    CHECK_STR(move(s, OP_WITHDRAW, ticket, "proof", "code"), "withdrawn");
    s->world.clock.wall += 31 * (instant)DAY_S;
    world_settle(&s->world);
    CHECK_STR(ask_by_code(s, ticket), "{\"number\":\"\"}");
}

/* Returns the hub's reason for refusing a move that the second kiosk makes with this proof. */
static enum reason try_move(struct stage *s, enum op_kind kind, const char *ticket,
                            const char *proof)
{
    struct verdict verdict;
    move(s, kind, ticket, "proof", proof);
    struct query *row = db_query(s->world.hub.store->db,
                                 "SELECT data FROM op WHERE kind = ?1 ORDER BY n DESC LIMIT 1", "s",
                                 op_kind_word(kind));
    CHECK(query_next(row));
    CHECK_INT(verdict_from_json(query_text(row, 0), &verdict), OK);
    query_end(row);
    return verdict.reason;
}

static void test_an_old_code_only_checks_in(struct stage *s)
{
    char date[DATE_TEXT_SIZE], booking[TICKET_SIZE];
    day_number tomorrow = day_of_instant(s->world.clock.wall) + 1;
    date_write(tomorrow, date);
    link_book_with(&s->world.kiosks[0], arena_printf(&s->arena, "hair.%s", date), 1, "hub",
                   ++s->phone, "", booking);
    const char *confidential = book(s, 1, ""), *request = file(s, "repair");
    CHECK_INT(try_move(s, OP_WITHDRAW, request, "old_code"), REASON_NOT_PROVEN);
    operator_does(s, OP_TAKE, request, "");
    operator_does(s, OP_DONE, request, ",\"note\":\"mended\"");
    static const enum op_kind kinds[] = {OP_CONFIRM, OP_REOPEN, OP_RATE, OP_CANCEL};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        CHECK_INT(try_move(s, kinds[i], kinds[i] == OP_CANCEL ? booking : request, "old_code"),
                  REASON_NOT_PROVEN);
    }
    s->world.clock.wall = instant_of_day(tomorrow, 15 * HOUR_S);
    world_settle(&s->world);
    CHECK_INT(try_move(s, OP_CHECK_IN, confidential, "old_code"), REASON_NOT_PROVEN);
    CHECK_INT(try_move(s, OP_CHECK_IN, booking, "none"), REASON_NOT_PROVEN);
    CHECK_STR(move(s, OP_CHECK_IN, booking, "proof", "old_code"), "checked_in");
}

int main(void)
{
    static struct stage stage;
    world_start_with(&stage.world, 2, content);
    hire(&stage, "li", MEMBER_GREETER);
    hire(&stage, "wang", MEMBER_HEAD);
    test_replies_need_the_code(&stage);
    test_a_discreet_request_is_moved_only_with_the_code(&stage, "harm");
    test_a_discreet_request_is_moved_only_with_the_code(&stage, "meet");
    test_a_kiosk_of_release_0_8_only_takes_back(&stage);
    test_the_hub_refuses_a_void_slip(&stage);
    test_a_plain_code_does_not_withdraw_a_complaint(&stage);
    test_a_confidential_booking(&stage);
    test_a_scan_opens_the_other_dates_of_its_slip(&stage);
    test_a_second_kiosk_finds_a_code(&stage);
    test_an_old_code_only_checks_in(&stage);
    world_stop(&stage.world);
    arena_fini(&stage.arena);
    return check_done();
}
