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
/* Returns the time up to which the hub has all scans for this session; at most `now`. */
instant absence_find_synced_at(struct store *store, const char *session, instant now);
/* Returns the seats of the session's absentees that are held back. */
int32_t absence_count_held(struct store *store, const char *session, instant now);
/* Whether the place of this absentee is held back. */
bool absence_is_held(struct store *store, const char *ticket, const char *session, instant now);

/* The hub records a sync without ops only now and then. After this call it records the next one of
 * every kiosk. */
void absence_want_contacts(struct store *store, instant now);
/* Whether that was asked for after a kiosk's sync was last recorded. */
bool absence_wants_contact(struct store *store, instant recorded_at, instant now);

#endif
