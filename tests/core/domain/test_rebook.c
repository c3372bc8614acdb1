#include "core/domain/rebook.h"

#include "support/check.h"

enum { NOW = 5000, CLOSES = 9000, STARTS = 10000, ENDS = 20000 };

/* Two places of a session whose hub has three left, and another date that is as free. */
static struct rebook_facts plain_facts(bool is_same_session)
{
    return (struct rebook_facts){.held = {.is_known = true,
                                          .is_proven = true,
                                          .has_clock = true,
                                          .state = BOOKING_BOOKED,
                                          .starts_at = STARTS,
                                          .ends_at = ENDS},
                                 .held_seats = 2,
                                 .is_same_session = is_same_session,
                                 .is_same_series = true,
                                 .to = {.session_exists = true,
                                        .starts_at = STARTS,
                                        .ends_at = ENDS,
                                        .opens_at = 1000,
                                        .closes_at = CLOSES,
                                        .party_max = 6,
                                        .waiting_max = 6,
                                        .pool_left = 3,
                                        .owns_pool = true,
                                        .is_drawn_on_hub = true,
                                        .has_clock = true,
                                        .has_contact = true,
                                        .limits = {.open_per_contact = 3}}};
}

static void expect(int line, const struct rebook_facts *facts, int32_t seats, instant at,
                   enum verdict_code code, enum reason reason)
{
    struct verdict verdict = rebook_judge(facts, seats, at);
    check_str(__FILE__, line, "code", verdict_code_word(verdict.code), verdict_code_word(code));
    check_str(__FILE__, line, "reason", reason_word(verdict.reason), reason_word(reason));
    CHECK_INT(verdict.judged_at, at);
}
#define EXPECT(facts, seats, at, code, reason)                                                     \
    expect(__LINE__, &(facts), seats, at, VERDICT_##code, REASON_##reason)

static void test_party(void)
{
    struct rebook_facts facts = plain_facts(true);
    EXPECT(facts, 1, NOW, ACCEPTED, NONE);
    EXPECT(facts, 5, NOW, ACCEPTED, NONE); /* the three, and the two they have */
    EXPECT(facts, 6, NOW, REFUSED, FULL);
    CHECK_INT(rebook_judge(&facts, 6, NOW).left, 5);
    EXPECT(facts, 7, NOW, REFUSED, PARTY_SIZE);
    EXPECT(facts, 0, NOW, REFUSED, BAD_BODY);
    /* Fewer when nobody can book any more, and whatever content allows by now; not when it is over.
     */
    EXPECT(facts, 1, CLOSES, ACCEPTED, NONE);
    EXPECT(facts, 3, CLOSES, REFUSED, CLOSED);
    EXPECT(facts, 1, ENDS, REFUSED, CLOSED);
    facts.to.party_max = 1;
    facts.held_seats = 3;
    EXPECT(facts, 2, NOW, ACCEPTED, NONE);
    /* The larger party needs turns in a row. */
    facts = plain_facts(true);
    facts.to.has_turns = true;
    facts.to.turn_most = 2;
    EXPECT(facts, 3, NOW, REFUSED, FULL);
    EXPECT(facts, 1, NOW, ACCEPTED, NONE);
}

static void test_date(void)
{
    struct rebook_facts facts = plain_facts(false);
    EXPECT(facts, 2, NOW, ACCEPTED, NONE);
    EXPECT(facts, 3, NOW, ACCEPTED, NONE);
    /* The list has room, and yet nobody is put on it who has a place. */
    EXPECT(facts, 4, NOW, REFUSED, FULL);
    CHECK_INT(rebook_judge(&facts, 4, NOW).left, 3);
    EXPECT(facts, 2, CLOSES, REFUSED, CLOSED);
    facts.to.contact_in_session = 1;
    EXPECT(facts, 2, NOW, REFUSED, ALREADY_BOOKED);
    facts.to.contact_in_session = 0;
    facts.to.contact_open = 3;
    EXPECT(facts, 2, NOW, ACCEPTED, NONE); /* A change adds no booking. */
    facts = plain_facts(false);
    facts.is_same_series = false;
    EXPECT(facts, 2, NOW, REFUSED, UNKNOWN_SESSION);
    facts = plain_facts(false);
    facts.to.is_withdrawn = true;
    EXPECT(facts, 2, NOW, REFUSED, UNKNOWN_SESSION);
    facts = plain_facts(false);
    facts.is_outdated = true;
    EXPECT(facts, 2, NOW, REFUSED, NOT_ALLOWED_NOW);
    facts = plain_facts(false);
    facts.to.owns_pool = false;
    EXPECT(facts, 2, NOW, PROVISIONAL, AWAITING_HUB);
}

/* On the list of a full session, as the first of two. */
static void test_waiting(void)
{
    struct rebook_facts facts = plain_facts(true);
    facts.held.state = BOOKING_WAITING;
    facts.to.pool_left = 0;
    facts.to.waiting_parties = 2;
    facts.to.waiting_seats = 4;
    EXPECT(facts, 1, NOW, ACCEPTED, NONE);
    EXPECT(facts, 4, NOW, ACCEPTED, NONE);
    EXPECT(facts, 5, NOW, REFUSED, FULL);
    facts = plain_facts(false);
    facts.held.state = BOOKING_WAITING;
    EXPECT(facts, 2, NOW, ACCEPTED, NONE);
    facts.to.pool_left = 1;
    EXPECT(facts, 2, NOW, REFUSED, FULL); /* not from one list to the end of another */
}

static void test_holder(void)
{
    static const enum booking_state over[] = {BOOKING_CANCELLED, BOOKING_CHECKED_IN, BOOKING_MISSED,
                                              BOOKING_REFUSED};
    struct rebook_facts facts = plain_facts(true);
    for (size_t i = 0; i < sizeof over / sizeof over[0]; i++) {
        facts.held.state = over[i];
        EXPECT(facts, 1, NOW, REFUSED, NOT_ALLOWED_NOW);
    }
    facts = plain_facts(true);
    facts.held.is_proven = false;
    EXPECT(facts, 1, NOW, REFUSED, NOT_PROVEN);
    facts = plain_facts(true);
    facts.held.has_clock = false;
    EXPECT(facts, 1, NOW, PROVISIONAL, NO_CLOCK);
}

int main(void)
{
    test_party();
    test_date();
    test_waiting();
    test_holder();
    return check_done();
}
