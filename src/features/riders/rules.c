#include "features/riders/rules.h"

int card_lacks(int parts)
{
    int children = (parts & CARD_CHILDREN) == 0 ? CARD_CHILDREN : 0;
    return parts == 0 ? 0 : (~parts & (CARD_SURNAME | CARD_FULL_NAME | CARD_DOOR)) | children;
}

enum card_standing card_stands(instant made_at, instant ended_at, instant now)
{
    if (ended_at != 0) {
        return CARD_REPLACED;
    }
    return now - made_at >= CARD_DAYS * (int64_t)DAY_S ? CARD_EXPIRED : CARD_IN_FORCE;
}

struct verdict presence_judge(const struct presence_facts *facts, instant judged_at)
{
    struct verdict verdict = {.code = VERDICT_ACCEPTED, .judged_at = judged_at, .left = -1};
    /* One made without a network may arrive after a later one of the same stay. */
    int64_t between =
        judged_at > facts->last_at ? judged_at - facts->last_at : facts->last_at - judged_at;
    if (facts->was_there && between < facts->stay_s) {
        verdict.code = VERDICT_REFUSED;
        verdict.reason = REASON_ALREADY_HERE;
        verdict.until = facts->last_at + facts->stay_s;
    }
    return verdict;
}
