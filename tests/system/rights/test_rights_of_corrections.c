/* Tests which staff may, at a kiosk, correct a request, reply to it and enter the resident's rating
 * of it. */
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "support/check.h"
#include "support/hire.h"

static struct verdict send(struct world *world, const struct intent *intent)
{
    struct op_maker maker = maker_of(&world->kiosks[0]);
    struct intent_answer answer;
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    world_settle(world);
    return work_verdict(world, &answer.op);
}

static enum reason sign(struct world *world, const struct clerk *clerk, enum op_kind kind,
                        const char *ticket, const char *fields)
{
    struct intent intent = {
        .kind = kind, .is_signed = true, .is_whole = true, .signer = clerk->keys};
    str_copy(intent.whole.by, sizeof intent.whole.by, clerk->member.id);
    (void)snprintf(intent.whole.body, sizeof intent.whole.body,
                   "{\"ticket\":\"%s\",\"by\":\"%s\",%s}", ticket, clerk->member.id, fields);
    return send(world, &intent).reason;
}

static int64_t read_rating(struct world *world)
{
    return world_int(world->hub.store,
                     "SELECT coalesce(rating, 0) FROM request ORDER BY op DESC LIMIT 1");
}

static void check_member(struct world *world, const struct clerk *clerk, const struct clerk *head,
                         bool may, char *ticket)
{
    enum reason expected = may ? REASON_NONE : REASON_NO_RIGHT;
    CHECK_INT(file_as(world, "hazard", "g2", "", ticket).code, VERDICT_ACCEPTED);
    const struct clerk *handler = may ? clerk : head;
    CHECK_INT(work(world, handler, OP_TAKE, ticket, "").reason, REASON_NONE);
    CHECK_INT(sign(world, clerk, OP_CONTACT, ticket, "\"amends\":1,\"fields\":{\"floor\":3}"),
              expected);
    CHECK_INT(sign(world, clerk, OP_REPLY, ticket, "\"note\":\"Which entrance?\""), REASON_NONE);
    CHECK_INT(work(world, handler, OP_DONE, ticket, "Mended").reason, REASON_NONE);
    CHECK_INT(work(world, clerk, OP_FOLLOW_UP, ticket, "satisfied").reason, expected);
    CHECK_STR(world_state(world->kiosks[0].store, ticket), may ? "confirmed" : "done");
    CHECK_INT(read_rating(world), may ? 4 : 0);
}

static void check_the_resident_replaces_a_noted_rating(struct world *world, const char *ticket)
{
    struct intent intent = {.kind = OP_RATE, .move.rating = 1};
    struct ticket slip = {.kind = TICKET_REQUEST, .issued_at = TEST_NOW};
    str_copy(intent.move.ticket, sizeof intent.move.ticket, ticket);
    str_copy(slip.number, sizeof slip.number, ticket);
    struct kiosk_keys others;
    kiosk_keys_make(&world->hub.env, &others);
    ticket_sign(&slip, &others, intent.move.token);
    CHECK_INT(send(world, &intent).reason, REASON_NOT_PROVEN);
    CHECK_INT(read_rating(world), 4);
    ticket_sign(&slip, &world->kiosks[0].keys, intent.move.token);
    CHECK_INT(send(world, &intent).code, VERDICT_ACCEPTED);
    CHECK_INT(read_rating(world), 1);
}

int main(void)
{
    struct world world;
    struct clerk greeter, officer, head;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    hire(&world, "li", MEMBER_GREETER, "demo", &greeter);
    hire(&world, "zhao", MEMBER_OFFICER, "demo", &officer);
    hire(&world, "wang", MEMBER_HEAD, "demo", &head);
    check_member(&world, &greeter, &head, false, ticket);
    /* The request is neither assigned to this community worker nor in her area. */
    check_member(&world, &officer, &head, false, ticket);
    check_member(&world, &officer, &head, true, ticket);
    check_member(&world, &head, &head, true, ticket);
    check_the_resident_replaces_a_noted_rating(&world, ticket);
    world_stop(&world);
    return check_done();
}
