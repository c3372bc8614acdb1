/* The alarm for a cry for help, which service/cries finds in a resident's text. It is discreet, so
 * no kiosk receives it, and it quotes none of the text. Nobody has to go anywhere: the alarm ends
 * when a member takes it or its request. Hub only. */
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

/* Raises the alarm, inside a batch. The caller has set the alarm's id, station, kiosk, ticket and
 * `raised_at`. */
void cry_raise(struct store *store, struct alarm *alarm, instant now);
/* Returns whether any text of this ticket has ever raised a cry-for-help alarm. */
bool cry_was_raised(struct store *store, const char *ticket);
/* Returns whether no active member may read the text behind this open alarm, and `member` is a
 * manager of its station. That happens when the text is a complaint about the manager and its only
 * reader has left. */
bool cry_lacks_reader(struct store *store, const struct alarm *alarm, const struct member *member);
/* Fills the alarm's page, whose only button leads to the resident's text. */
void cry_show(struct ledger_call *call, const struct alarm *alarm);

#endif
