/* Finds the appointment times within a session that are overbooked. A hub restored from a backup
 * may give out a time again before a kiosk resends the first booking of it. Both bookings then keep
 * the time on their slips, and staff have to move one of them. */
#ifndef FEATURES_BOOKING_CROWDED_TURNS_H
#define FEATURES_BOOKING_CROWDED_TURNS_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/turn.h"
#include "core/store/store.h"

/* Lists, on the hub, the session's time slots in which more parties are to begin than can be
 * served, and returns their number. */
size_t crowded_turns_list(struct store *store, const char *session, const struct session_plan *plan,
                          instant out[TURNS_MAX]);

#endif
