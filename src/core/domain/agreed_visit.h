/* Decides whether a visit that was agreed with a resident (features/requests/agreed.h) is still to
 * take place. Slips, text messages and staff pages all use this rule. */
#ifndef CORE_DOMAIN_AGREED_VISIT_H
#define CORE_DOMAIN_AGREED_VISIT_H

#include "core/domain/passed.h"

enum { AGREE_AHEAD_DAYS = 60 };

/* The event of a coming visit whose password the hub has replaced. */
#define EVENT_DOOR_WORD "door_word"

/* A party's job goes on, whoever follows it at the station. */
static inline bool agreed_visit_has_party(const struct request_status *status)
{
    return status->passed != PASSED_NO && !status->has_system;
}

/* A visit goes with its request to a named colleague. Without one, nobody is going to come until
 * somebody takes the request. */
static inline bool agreed_visit_is_on_hold(const struct request_status *status)
{
    return request_is_untaken(status->state) && !status->is_assigned &&
           !agreed_visit_has_party(status);
}

#endif
