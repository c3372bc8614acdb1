#include "core/domain/session_off.h"

struct verdict session_off_judge(const struct session_off_facts *facts, bool is_off,
                                 const char *why, instant judged_at)
{
    struct verdict verdict = {.code = VERDICT_REFUSED, .judged_at = judged_at, .left = -1};
    if (!facts->is_known) {
        verdict.reason = REASON_UNKNOWN_SESSION;
    } else if (!facts->may) {
        verdict.reason = REASON_NO_RIGHT;
    } else if (facts->is_settled || facts->ends_at <= judged_at) {
        verdict.reason = REASON_NOT_ALLOWED_NOW;
    } else if (is_off && why[0] == '\0') {
        verdict.reason = REASON_NEEDS_NOTE;
    } else {
        verdict.code = VERDICT_ACCEPTED;
    }
    return verdict;
}
