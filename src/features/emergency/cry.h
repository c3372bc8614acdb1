/* The alarm for a cry for help, which service/cries finds in a resident's text. It is discreet, so
 * no kiosk hears of it, and it has none of her words. Nobody has to go anywhere: the alarm ends
 * when a member takes it, or takes its request. Hub only. */
#ifndef FEATURES_EMERGENCY_CRY_H
#define FEATURES_EMERGENCY_CRY_H

#include "base/str.h"
#include "features/emergency/alarm.h"

struct ledger_call;

/* The alarm's kind. No id in the content can begin with an underscore. */
#define CRY_KIND "_message"

static inline bool cry_is(const struct alarm *alarm)
{
    return alarm != nullptr && str_equal(alarm->kind, CRY_KIND);
}

/* In a batch. The caller has set the alarm's id, station, kiosk, ticket and `raised_at`. */
void cry_raise(struct store *store, struct alarm *alarm, instant now);
/* Whether a text of this ticket has ever raised such an alarm. */
bool cry_was_raised(struct store *store, const char *ticket);
/* Whether the alarm waits although no active member may read its text, and this member is a manager
 * of its station. That happens when the only reader of a complaint about her has left. */
bool cry_lacks_reader(struct store *store, const struct alarm *alarm, const struct member *member);
/* Fills the alarm's page, whose only button leads to her words. */
void cry_show(struct ledger_call *call, const struct alarm *alarm);

#endif
