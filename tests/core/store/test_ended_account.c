/* After a staff account has ended, the hub and the kiosk must be as if it had never existed, apart
 * from the records of who did what. The test compares two simulated worlds (twins.h). */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/linked_phone.h"
#include "features/notifications/staff_phone.h"
#include "service/staff_api/sign_in.h"
#include "support/check.h"

#include "sqlite_pool.h"
#include "twins.h"

constexpr int SEED_OF_WU = 77;
enum slot { TAKEN = 4, WORKED, WAITING, OF_WU };

#define A_CHANNEL                                                                                  \
    "'channel':'c','station':'demo','service':'aliyun','text':{'t':'SMS_1','staff_alarm':'SMS_2'}"

static const struct likeness likeness = {
    /* The allowed differences. The ended account's row stays, so that its past work has a name, and
     * so do the histories of that work. */
    "+member +member_key +ticket_event +care_event"
    /* A kiosk gets a request's first due time only with the hub's first update of that request. */
    " +request_promise"
    /* The ended account's care files are left without a responsible worker (steward), while in the
     * world without that account they stay with the manager. */
    " care_file.steward"
    /* The public board still shows when the staff member whose account has ended first replied to a
     * request. */
    " concern.answered_at board:demo/concerns"
    /* Escalation of the ended account's requests starts again from the time at which they became
     * unassigned. */
    " ladder.began_at ladder.round ladder.next_at ladder.written_at",
    /* No secret is left with which the ended member's badge and PIN could unlock the keys. */
    "SELECT id FROM member WHERE is_active = 1 OR secret <> zeroblob(length(secret));"
    "SELECT person FROM care_file WHERE steward NOT IN('', 'head');"
    "SELECT body ->> '$.voice[0].state' FROM board WHERE key = 'demo/concerns';"
    "SELECT member FROM member_key WHERE is_ended = 0;"
    "SELECT op FROM envelope WHERE box IS NOT NULL"};

/* The ops that both simulated worlds begin with: two care files, of which one is closed later, and
 * four requests. */
static const struct step scene[] = {
    {OP_RESIDENT, A_RESIDENT, 30},
    {OP_CARE_OPEN, "'person':'$0'", 0},
    {OP_RESIDENT, A_RESIDENT, 30},
    {OP_CARE_OPEN, "'person':'$2'", 0},
    [TAKEN] = {OP_FILE, A_REQUEST, 3},
    [WORKED] = {OP_FILE, "'request':'voice','grid':'g1','urgency':'u'", 3},
    [WAITING] = {OP_FILE, A_REQUEST, 3},
    [OF_WU] = {OP_FILE, A_REQUEST, 3},
};
enum { SPARE = sizeof scene / sizeof scene[0] };
static_assert(SPARE + 4 <= STEPS_MAX, "the steps after the scene have slots too");

/* Creates a staff member who has a phone number and a linked phone, and lets that member take the
 * request that step `request` filed. */
static void equip(struct script *script, const char *id, enum slot request, struct clerk *clerk)
{
    struct world *world = &script->world;
    struct linked_phone phone = {.linked_at = world->clock.wall};
    struct verdict verdict;
    hire(world, id, MEMBER_OFFICER, "demo", clerk);
    CHECK_INT(staff_phone_set(world->hub.store, id, "13900000001", &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    CHECK(str_copy(phone.id, sizeof phone.id, id));
    CHECK_INT(store_begin(world->hub.store), OK);
    linked_phone_add(world->hub.store, &clerk->member, &phone);
    CHECK_INT(store_commit(world->hub.store), OK);
    CHECK_INT(work(world, clerk, OP_TAKE, script->tickets[request], "").code, VERDICT_ACCEPTED);
}

/* Sets up the two simulated worlds that are compared. The staff member "wu" is in both and must
 * lose nothing. "li", whose account will be ended, is only in `twins->real`. */
static void begin(struct twins *twins, struct clerk *li)
{
    struct script *both[] = {&twins->real, &twins->twin}, *real = &twins->real;
    struct clerk wu;
    twins_start(twins, 2);
    for (size_t i = 0; i < SPARE; i++) {
        twins_play(twins, i, &scene[i], true);
    }
    twins_play(twins, SPARE, &(struct step){OP_CHANNEL_ADD, A_CHANNEL, 1}, true);
    for (size_t i = 0; i < 2; i++) {
        both[i]->world.clock.random = SEED_OF_WU;
        equip(both[i], "wu", OF_WU, &wu);
    }
    equip(real, "li", TAKEN, li);
    CHECK_INT(work(&real->world, li, OP_TAKE, real->tickets[WORKED], "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(&real->world, li, OP_WORK, real->tickets[WORKED], "").code, VERDICT_ACCEPTED);
    twins_play(twins, SPARE + 1, &(struct step){OP_CARE_STEWARD, "'person':'$0','to':'li'", 0},
               false);
    twins_play(twins, SPARE + 2, &(struct step){OP_CARE_STEWARD, "'person':'$2','to':'li'", 0},
               false);
    twins_play(twins, SPARE + 3, &(struct step){OP_CARE_CLOSE, "'person':'$2'", 0}, true);
}

static bool can_sign_in(struct world *world, const struct clerk *clerk)
{
    struct sign_in_unwritten unwritten = {};
    struct sign_in try = {};
    struct member member;
    struct member_keys keys;
    struct store *kiosk = world->kiosks[0].store;
    CHECK(str_copy(try.badge, sizeof try.badge, clerk->code) &&
          str_copy(try.pin, sizeof try.pin, pin));
    (void)sign_in_begin(kiosk, &unwritten, &try);
    return sign_in_end(kiosk, &unwritten, &try, &contact_cost_least, &member, &keys) ==
           SIGN_IN_GOOD;
}

static bool can_read(struct world *world, const struct clerk *clerk, const char *ticket)
{
    json_auto_t *answer = ask(world, clerk, "list", "", "");
    SCOPED_FREE char *text = json_dumps(answer, 0);
    return text != nullptr && strstr(text, ticket) != nullptr;
}

/* Checks that ops which name the staff member whose account has ended are refused. The later
 * comparison of the two simulated worlds shows that they changed nothing. */
static void expect_refusals(struct twins *twins, const struct clerk *li)
{
    static const struct step steps[] = {
        {OP_TRANSFER, "'ticket':'$#6','note':'N','to':'li'", 0},
        {OP_HAND_OVER, "'to':'li','note':'N'", 0},
        {OP_CARE_STEWARD, "'person':'$0','to':'li'", 0},
        {OP_STAFF_PHONE, "'member':'li'", 0},
    };
    struct script *real = &twins->real;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        CHECK_STR(verdict_code_word(script_play(real, SPARE, &steps[i]).code), "refused");
    }
    /* Even a retained copy of the ended member's keys allows nothing. */
    CHECK_INT(work(&real->world, li, OP_TAKE, real->tickets[WAITING], "").code, VERDICT_REFUSED);
    CHECK(!can_read(&real->world, li, real->tickets[WAITING]));
    CHECK(!can_sign_in(&real->world, li));
}

static void end_account(struct twins *twins)
{
    twins_expect_different(twins, likeness, "before the end");
    hire_end(&twins->real.world, "li");
    twins_wait(twins, 1);
}

static void test_nothing_is_left(void)
{
    struct twins twins;
    struct clerk li;
    begin(&twins, &li);
    CHECK(can_sign_in(&twins.real.world, &li));
    CHECK(can_read(&twins.real.world, &li, twins.real.tickets[WAITING]));
    end_account(&twins);
    expect_refusals(&twins, &li);
    twins_expect_same(&twins, likeness, "an ended account");
    twins_stop(&twins);
}

/* An offline kiosk has not heard that a staff account has ended, and lets that member take a
 * request. That op must leave no trace once it reaches the hub. */
static void test_a_late_op_leaves_nothing(bool is_made_before_end)
{
    struct twins twins;
    struct clerk li;
    struct verdict there;
    struct world *world = &twins.real.world;
    begin(&twins, &li);
    if (!is_made_before_end) {
        hire_end(world, "li");
        world->clock.wall += MINUTE_S;
        world->clock.mono_ms += MINUTE_S * INT64_C(1000);
    }
    struct op_id op = work_there(world, &li, OP_TAKE, twins.real.tickets[WAITING], "", &there);
    CHECK_INT(there.code, VERDICT_PROVISIONAL);
    if (is_made_before_end) {
        world->clock.wall += MINUTE_S;
        world->clock.mono_ms += MINUTE_S * INT64_C(1000);
        hire_end(world, "li");
    }
    script_wait_until(&twins.twin, world->clock.wall);
    world_settle(world);
    CHECK_INT(work_verdict(world, &op).code,
              is_made_before_end ? VERDICT_ACCEPTED : VERDICT_REFUSED);
    twins_wait(&twins, 1);
    twins_expect_same(&twins, likeness, "a late op");
    twins_stop(&twins);
}

int main(void)
{
    sqlite_pool_install();
    test_nothing_is_left();
    test_a_late_op_leaves_nothing(true);
    test_a_late_op_leaves_nothing(false);
    return check_done();
}
