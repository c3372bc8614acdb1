/* What the hub can say of a booking before it is made, so that nobody fills in a form in vain. */
#ifndef FEATURES_BOOKING_ADVICE_H
#define FEATURES_BOOKING_ADVICE_H

#include "base/buf.h"
#include "core/store/store.h"

/* Whether this contact has booked the session, or as much as one may: {"reason": WORD, "limit": N};
 * "none" also of what is confidential, for anybody may type anybody's number. Appends. */
void advice_put_limit(struct store *store, const char *session,
                      const unsigned char contact[HASH_SIZE], instant now, struct buf *out);

/* The first session with a free place, of an activity of the same name at another station, from the
 * day of this one on: {"name": TEXT, "address": TEXT, "phone": …, "starts_at": …}, else {}. */
void advice_put_elsewhere(struct store *store, const char *session, instant now, struct buf *out);

/* Whether a room's booking can have the hours from the slot `session` until `until` instead. */
bool advice_may_have_hours(struct store *store, const char *ticket, const char *session,
                           instant until, instant now);

/* Hub: why the dates on the op's slip could not have been booked with this contact, by the limits
 * of booking; or REASON_NONE. */
struct application;
enum reason advice_check_contact(struct application *application, const unsigned char *contact);

#endif
