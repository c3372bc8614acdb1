/* Matters change hands: whoever takes all of somebody's over signs, too, and nobody is given what
 * they could not read or what is settled elsewhere. */
#include <string.h>

#include "base/str.h"
#include "core/store/records/query.h"
#include "features/requests/matter.h"
#include "support/check.h"
#include "support/hire.h"

/* As a terminal does once badge and PIN of whoever takes over were good. Returns the hub's verdict.
 */
static struct verdict hand_over(struct world *world, const struct clerk *from, const char *to,
                                const struct clerk *signer)
{
    static struct intent intent;
    struct intent_answer answer;
    struct op_maker maker = maker_of(&world->kiosks[0]);
    memset(&intent, 0, sizeof intent);
    intent.kind = OP_HAND_OVER;
    intent.is_signed = intent.is_received = true;
    intent.signer = from->keys;
    intent.receiver = signer->keys;
    str_copy(intent.work.by, sizeof intent.work.by, from->member.id);
    str_copy(intent.work.to, sizeof intent.work.to, to);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    world_settle(world);
    return work_verdict(world, &answer.op);
}

/* Its history tells staff who has it now, and visitors nothing. */
static bool has_event(struct world *world, const struct member *member, const char *ticket)
{
    struct buf matter = {0}, told = {0};
    bool is_there = matter_put(world->hub.store, member, ticket, &matter) &&
                    strstr(matter.data, "\"kind\":\"hand_over\",\"note\":\"李姐\"") != NULL &&
                    query_ticket_json(world->hub.store, ticket, &told, NULL) &&
                    strstr(told.data, "hand_over") == NULL;
    buf_fini(&matter);
    buf_fini(&told);
    return is_there;
}

static void test_both_sign(void)
{
    struct world world;
    struct clerk li, wang, zhao;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    hire(&world, "li", MEMBER_GREETER, "demo", &li);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    hire(&world, "zhao", MEMBER_GREETER, "demo", &zhao);
    file(&world, ticket);
    CHECK_INT(work(&world, &li, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(hand_over(&world, &li, "wang", &zhao).reason, REASON_NOT_PROVEN);
    CHECK_INT(hand_over(&world, &li, "wang", &li).reason, REASON_NOT_PROVEN);
    CHECK_INT(work(&world, &wang, OP_DONE, ticket, "N").reason, REASON_NO_RIGHT);
    CHECK_INT(hand_over(&world, &li, "wang", &wang).code, VERDICT_ACCEPTED);
    CHECK(has_event(&world, &wang.member, ticket));
    CHECK_INT(work(&world, &wang, OP_DONE, ticket, "N").code, VERDICT_ACCEPTED);
    world_stop(&world);
}

static void test_to_whom(void)
{
    static const char secret[] =
        ",[\"request\",\"secret\",{\"id\":\"secret\",\"name\":\"N\",\"confidential\":true,"
        "\"shown\":\"S\",\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\","
        "\"within\":{\"unit\":\"hours\",\"n\":2}}],\"fields\":[],"
        "\"contact\":{\"phone\":\"optional\",\"name\":\"surname\"}}]";
    struct world world;
    struct clerk head, greeter, officer, far;
    char open[TICKET_SIZE], told[TICKET_SIZE];
    world_start(&world, 1);
    fixture_publish_changed(world.hub.store, 2, NULL, NULL, secret);
    hire(&world, "head", MEMBER_HEAD, "demo", &head);
    hire(&world, "greeter", MEMBER_GREETER, "demo", &greeter);
    hire(&world, "officer", MEMBER_OFFICER, "demo", &officer);
    hire(&world, "far", MEMBER_HEAD, "elsewhere", &far);
    file(&world, open);
    CHECK_INT(file_as(&world, "secret", "", "", told).code, VERDICT_ACCEPTED);
    CHECK_INT(work(&world, &head, OP_TAKE, open, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(&world, &head, OP_TAKE, told, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work_to(&world, &head, OP_TRANSFER, told, "N", "greeter", 0).reason,
              REASON_TO_CONFIDENTIAL);
    CHECK_INT(work_to(&world, &head, OP_TRANSFER, open, "N", "far", 0).reason,
              REASON_TO_OTHER_STATION);
    struct verdict verdict = hand_over(&world, &head, "greeter", &greeter);
    CHECK_INT(verdict.reason, REASON_TO_CONFIDENTIAL);
    CHECK_STR(verdict.next, told); /* that one is to go to somebody else */
    /* One by one what is not confidential goes to anybody, and a desk is nobody's role. */
    CHECK_INT(work_to(&world, &head, OP_TRANSFER, open, "N", "greeter", 0).code, VERDICT_ACCEPTED);
    CHECK_INT(hand_over(&world, &head, "officer", &officer).code, VERDICT_ACCEPTED);
    CHECK_INT(work_to(&world, &officer, OP_TRANSFER, told, "N", "wuye", 0).code, VERDICT_ACCEPTED);
    world_stop(&world);
}

/* Who works at another station from now on, or may read less, has nothing left that nobody could
 * settle; a new badge alone changes nothing. */
static void test_moved(void)
{
    struct world world;
    struct clerk li, wang;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    hire(&world, "li", MEMBER_GREETER, "demo", &li);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    file(&world, ticket);
    CHECK_INT(work(&world, &li, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    hire(&world, "li", MEMBER_GREETER, "demo", &li);
    CHECK(work(&world, &wang, OP_TAKE, ticket, "").code != VERDICT_ACCEPTED);
    hire(&world, "li", MEMBER_GREETER, "elsewhere", &li);
    CHECK_STR(world_state(world.kiosks[0].store, ticket), "filed");
    CHECK_INT(work(&world, &wang, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    hire(&world, "wang", MEMBER_HEAD, "demo", &wang);
    CHECK_STR(world_state(world.hub.store, ticket), "taken");
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    CHECK_STR(world_state(world.hub.store, ticket), "filed");
    CHECK_INT(work(&world, &wang, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    world_stop(&world);
}

int main(void)
{
    test_both_sign();
    test_to_whom();
    test_moved();
    return check_done();
}
