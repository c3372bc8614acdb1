#include "features/riders/rules.h"

#include "support/check.h"

enum { AT = 1795500000 };

static void test_card(void)
{
    CHECK_INT(card_stands(AT, 0, AT), CARD_IN_FORCE);
    CHECK_INT(card_stands(AT, 0, AT - DAY_S), CARD_IN_FORCE); /* a clock that stands behind */
    CHECK_INT(card_stands(AT, 0, AT + CARD_DAYS * (instant)DAY_S - 1), CARD_IN_FORCE);
    CHECK_INT(card_stands(AT, 0, AT + CARD_DAYS * (instant)DAY_S), CARD_EXPIRED);
    CHECK_INT(card_stands(AT, AT + 1, AT + 1), CARD_REPLACED);
}

static void test_presence(void)
{
    static const struct {
        struct presence_facts facts;
        enum verdict_code code;
    } table[] = {
        {{.stay_s = HOUR_S}, VERDICT_ACCEPTED},
        {{true, AT, HOUR_S}, VERDICT_REFUSED},
        {{true, AT - HOUR_S + 1, HOUR_S}, VERDICT_REFUSED},
        {{true, AT - HOUR_S, HOUR_S}, VERDICT_ACCEPTED},
        {{true, AT + HOUR_S - 1, HOUR_S}, VERDICT_REFUSED}, /* heard of late */
        {{true, AT + HOUR_S, HOUR_S}, VERDICT_ACCEPTED},
    };
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        struct verdict verdict = presence_judge(&table[i].facts, AT);
        CHECK_INT(verdict.code, table[i].code);
        CHECK_INT(verdict.judged_at, AT);
        bool is_refused = table[i].code == VERDICT_REFUSED;
        CHECK_INT(verdict.reason, is_refused ? REASON_ALREADY_HERE : REASON_NONE);
        CHECK_INT(verdict.until, is_refused ? table[i].facts.last_at + HOUR_S : 0);
    }
}

int main(void)
{
    test_card();
    test_presence();
    return check_done();
}
