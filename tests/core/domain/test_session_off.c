#include "core/domain/session_off.h"

#include "support/check.h"

enum { NOW = 1000, LATER = 2000 };

static void test_rule(void)
{
    static const struct {
        struct session_off_facts facts;
        bool is_off;
        const char *why;
        enum verdict_code code;
        enum reason reason;
    } rows[] = {
        {{true, false, true, LATER}, true, "ill", VERDICT_ACCEPTED, REASON_NONE},
        {{true, false, true, LATER}, false, "", VERDICT_ACCEPTED, REASON_NONE},
        {{true, false, true, LATER}, true, "", VERDICT_REFUSED, REASON_NEEDS_NOTE},
        {{false, false, true, 0}, true, "ill", VERDICT_REFUSED, REASON_UNKNOWN_SESSION},
        {{true, false, false, LATER}, true, "ill", VERDICT_REFUSED, REASON_NO_RIGHT},
        /* While it runs people can still be sent home; what is over took place. */
        {{true, false, true, NOW + 1}, true, "ill", VERDICT_ACCEPTED, REASON_NONE},
        {{true, false, true, NOW}, true, "ill", VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW},
        {{true, true, true, LATER}, true, "ill", VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW},
        {{true, true, true, LATER}, false, "", VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct verdict verdict =
            session_off_judge(&rows[i].facts, rows[i].is_off, rows[i].why, NOW);
        CHECK_INT(verdict.code, rows[i].code);
        CHECK_INT(verdict.reason, rows[i].reason);
        CHECK_INT(verdict.judged_at, NOW);
    }
}

int main(void)
{
    test_rule();
    return check_done();
}
