/* Whether an agreed visit (features/requests/agreed.h) stands. Slips, texts and staff ask here. */
#ifndef CORE_DOMAIN_AGREED_VISIT_H
#define CORE_DOMAIN_AGREED_VISIT_H

#include "core/domain/passed.h"

enum { AGREE_AHEAD_DAYS = 60 };

/* A party's job goes on, whoever follows it at the station. */
static inline bool agreed_visit_has_party(const struct request_status *status)
{
    return status->passed != PASSED_NO && !status->has_system;
}

/* Nobody is going to come, until somebody takes the request again. */
static inline bool agreed_visit_is_on_hold(const struct request_status *status)
{
    return request_is_untaken(status->state) && !agreed_visit_has_party(status);
}

#endif
