/* Who may count what is lent: staff of that station, signed in. */
#include <string.h>

#include "base/str.h"
#include "features/lending/thing.h"
#include "support/check.h"
#include "support/hire.h"

static struct verdict count(struct world *world, const struct clerk *clerk, int32_t n,
                            struct verdict *there)
{
    struct op_maker maker = maker_of(&world->kiosks[0]);
    static struct intent intent;
    struct intent_answer answer;
    memset(&intent, 0, sizeof intent);
    intent.kind = OP_COUNT;
    intent.is_signed = true;
    intent.signer = clerk->keys;
    intent.thing.n = n;
    str_copy(intent.thing.group, sizeof intent.thing.group, "coat");
    str_copy(intent.thing.station, sizeof intent.thing.station, "demo");
    str_copy(intent.thing.by, sizeof intent.thing.by, clerk->member.id);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    *there = answer.verdict;
    CHECK_INT(stock_left(world->kiosks[0].store, "demo", "coat", 5),
              there->code == VERDICT_REFUSED ? 5 : n);
    world_settle(world);
    return work_verdict(world, &answer.op);
}

int main(void)
{
    struct world world;
    struct clerk here, elsewhere;
    struct verdict there;
    world_start(&world, 1);
    hire(&world, "li", MEMBER_GREETER, "demo", &here);
    hire(&world, "zhao", MEMBER_HEAD, "elsewhere", &elsewhere);
    struct verdict verdict = count(&world, &elsewhere, 9, &there);
    CHECK_INT(verdict.code, VERDICT_REFUSED);
    CHECK_INT(verdict.reason, REASON_NO_RIGHT);
    verdict = count(&world, &here, 7, &there);
    CHECK_INT(there.code, VERDICT_PROVISIONAL);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    CHECK_INT(stock_left(world.hub.store, "demo", "coat", 5), 7);
    /* Signed with another's keys. */
    here.keys = elsewhere.keys;
    verdict = count(&world, &here, 3, &there);
    CHECK_INT(verdict.code, VERDICT_REFUSED);
    CHECK_INT(stock_left(world.hub.store, "demo", "coat", 5), 7);
    world_stop(&world);
    return check_done();
}
