/* Checks in visitors whose punctual scan was refused, but whose booking has a place now. Staff had
 * called the session off, and have since restored it, or a restore from a backup has lost the
 * call-off. The refusal stands, but the party was there, so the hub checks it in with an op of its
 * own:
 *
 *   check_in  ticket scanned_at
 *
 * It does so only once somebody else is checked in. Otherwise a session that never took place would
 * get a visitor, and everybody else would count as absent. Until then the scan is a timer of the
 * kind SCAN_TIMER, whose key is the ticket. It ends a day after the scan. */
#ifndef FEATURES_BOOKING_ABSENCE_SCAN_H
#define FEATURES_BOOKING_ABSENCE_SCAN_H

#include "core/store/mechanism.h"

#define SCAN_TIMER "scan"

/* Remembers a punctual check-in scan that was refused, so that it can count later. This is the hook
 * `refused` of struct mechanism. */
void absence_keep_scan(struct application *application);
/* Remembers that the holder of this booking came to check in at `at`, so that the check-in can
 * count later. It is stored as a timer of the kind SCAN_TIMER. */
void absence_keep_arrival(struct store *store, const char *ticket, instant at);
/* Checks in the session's bookings whose holders scanned their slips in time, but whose check-ins
 * were refused then and only remembered. */
void absence_count_scans(struct store *store, const char *session, instant now);
/* Forgets a remembered check-in scan when its timer is due. */
void absence_forget_scan(struct store *store, const struct due_row *due, instant now);
/* Forgets the remembered check-in scans that a wrong clock has dated after `now`. */
void absence_forget_later_scans(struct store *store, const char *kind, instant now);
/* Like check_in_judge, but the op that the hub makes for a remembered check-in scan is judged as of
 * the time of that scan. */
void absence_judge_check_in(struct application *application);

#endif
