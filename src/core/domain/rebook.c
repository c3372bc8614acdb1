#include "core/domain/rebook.h"

static struct verdict answer(enum verdict_code code, enum reason reason, instant judged_at)
{
    return (struct verdict){.code = code, .reason = reason, .judged_at = judged_at, .left = -1};
}

/* What the session they have would offer if they did not have it. */
static void give_back(const struct rebook_facts *facts, struct booking_facts *to)
{
    if (facts->held.state == BOOKING_WAITING) {
        to->waiting_seats -= facts->held_seats;
        to->waiting_parties--;
    } else {
        to->pool_left += facts->held_seats;
    }
}

bool rebook_joins_late(const struct booking_facts *to, bool is_room, instant now)
{
    return to->by_staff && !is_room && to->starts_at <= now && now < to->ends_at;
}

struct verdict rebook_judge(const struct rebook_facts *facts, int32_t seats, instant judged_at)
{
    struct booking_facts to = facts->to;
    struct verdict verdict = booking_judge_cancel(&facts->held, judged_at);
    if (verdict.code != VERDICT_ACCEPTED) {
        return verdict;
    }
    if (facts->is_outdated) {
        return answer(VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW, judged_at);
    }
    if (!facts->is_same_series) {
        return answer(VERDICT_REFUSED, REASON_UNKNOWN_SESSION, judged_at);
    }
    bool stays = facts->is_same_session && to.session_exists && !to.is_withdrawn;
    if (stays && seats >= 1 && seats <= facts->held_seats) {
        return answer(VERDICT_ACCEPTED, REASON_NONE, judged_at);
    }
    to.limits = (struct booking_limits){0}; /* A change adds no booking. */
    to.is_closed_to_phones = false;
    if (stays) {
        give_back(facts, &to);
    }
    verdict = booking_judge(&to, seats, judged_at);
    if (verdict.code != VERDICT_WAITING) {
        return verdict;
    }
    if (stays && facts->held.state == BOOKING_WAITING) {
        return answer(VERDICT_ACCEPTED, REASON_NONE, judged_at);
    }
    verdict = answer(VERDICT_REFUSED, REASON_FULL, judged_at);
    verdict.left = booking_count_room(&to);
    return verdict;
}
