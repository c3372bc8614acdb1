#include "hub/public/frame/allow.h"

#include <inttypes.h>

#include "core/store/records/retired.h"
#include "hub/public/frame/page.h"

const char *public_address(const struct public_visit *visit)
{
    return arena_printf(visit->html.arena, "%" PRIx64, visit->call->client);
}

static bool answer_if_waiting(struct public_visit *visit, int wait_s)
{
    if (wait_s > 0) {
        (void)public_notice_too_often(visit, wait_s);
    }
    return wait_s == 0;
}

bool public_allow(struct public_visit *visit, enum public_limit kind, const char *key)
{
    const struct public_use use = {kind, key};
    return answer_if_waiting(visit, public_limits_take(visit->call->ctx, &use, 1));
}

bool public_allow_entry(struct public_visit *visit, const char *station, struct public_use link,
                        struct public_entry entry)
{
    bool is_discreet = retired_is_discreet(visit->html.store, entry.is_request, entry.programme);
    const struct public_use uses[] = {{LIMIT_ADDRESS_ENTRIES, public_address(visit)},
                                      {LIMIT_STATION, station},
                                      link,
                                      {LIMIT_PHONE, is_discreet ? "" : entry.phone}};
    return answer_if_waiting(
        visit, public_limits_take(visit->call->ctx, uses, sizeof uses / sizeof uses[0]));
}

bool public_allow_guess(struct public_visit *visit)
{
    const struct public_use use = {LIMIT_ADDRESS_GUESSES, public_address(visit)};
    return answer_if_waiting(visit, public_limits_peek(visit->call->ctx, use));
}

void public_count_guess(struct public_visit *visit)
{
    const struct public_use use = {LIMIT_ADDRESS_GUESSES, public_address(visit)};
    (void)public_limits_take(visit->call->ctx, &use, 1);
}
