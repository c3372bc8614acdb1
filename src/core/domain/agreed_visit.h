/* Decides whether a visit that was agreed with a resident (features/requests/agreed.h) is still to
 * take place. Slips, text messages and staff pages all use this rule. */
#ifndef CORE_DOMAIN_AGREED_VISIT_H
#define CORE_DOMAIN_AGREED_VISIT_H

#include "core/domain/passed.h"

enum { AGREE_AHEAD_DAYS = 60 };

/* The ticket event that is recorded when the hub replaces the password of a coming home visit. */
#define EVENT_DOOR_WORD "door_word"

/* Returns whether the request has been passed as a job to an outside party, such as a repairer.
 * That party's home visit takes place whichever staff member looks after the request. */
static inline bool agreed_visit_has_party(const struct request_status *status)
{
    return status->passed != PASSED_NO && !status->has_system;
}

/* Returns whether the home visit agreed for a request is on hold, because the request is neither
 * taken, nor assigned to a staff member, nor with an outside party. Nobody will come until staff
 * take the request. */
static inline bool agreed_visit_is_on_hold(const struct request_status *status)
{
    return request_is_untaken(status->state) && !status->is_assigned &&
           !agreed_visit_has_party(status);
}

#endif
