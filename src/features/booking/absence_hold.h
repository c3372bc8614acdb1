/* Holds back the place of a visitor who is marked as absent, because the visitor may have scanned
 * at a kiosk that has not reported the scan yet. The hub waits until every kiosk in use at the
 * station has synced after the absence was marked. Staff can still give the place to someone who
 * stands before them.
 *
 * A kiosk is in use if it is not retired and has synced within KIOSK_IN_USE_S. The hub cannot tell
 * one that is switched off from one that is offline. */
#ifndef FEATURES_BOOKING_ABSENCE_HOLD_H
#define FEATURES_BOOKING_ABSENCE_HOLD_H

#include <stdint.h>

#include "core/domain/calendar.h"
#include "core/store/store.h"

enum { KIOSK_IN_USE_S = 7 * DAY_S };

/* Returns the earliest last contact among the station's kiosks that are in use; at most `now`. */
instant absence_find_heard_at(struct store *store, const char *station, instant now);
/* Returns the time up to which the station's kiosks have reported all check-in scans for this
 * session to the hub; at most `now`. */
instant absence_find_synced_at(struct store *store, const char *session, instant now);
/* Returns how many seats of visitors marked absent from the session are not yet released to others,
 * because a kiosk may still have an unreported check-in scan. */
int32_t absence_count_held(struct store *store, const char *session, instant now);
/* Returns whether the place of this booking, which is marked absent, is not yet released to others,
 * because a kiosk may still have an unreported check-in scan. */
bool absence_is_held(struct store *store, const char *ticket, const char *session, instant now);

/* Makes the hub record the next sync of every kiosk. Normally it records a sync without ops only
 * now and then. */
void absence_want_contacts(struct store *store, instant now);
/* Returns whether absence_want_contacts was called after `recorded_at`, when a kiosk's sync was
 * last recorded. */
bool absence_wants_contact(struct store *store, instant recorded_at, instant now);

#endif
