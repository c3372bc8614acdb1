/* Checks in a visitor who has typed her phone number at the session's own station:
 *
 *   check_in  session slip [seats] [offline]
 *
 * The op names no ticket. Its envelope holds only the number's contact key, by which the hub finds
 * the bookings. The verdict lists the checked-in tickets in `next`, so a replay needs no envelope.
 *
 * For a room, `session` is any slot that takes check-ins now. It stands for all bookings of the
 * room that do, because a visitor need not know in which slot hers began.
 *
 * Several bookings may share a number. The hub then refuses with REASON_PARTY_SIZE, and the kiosk
 * asks how many of the `limit` people have come and sends that as `seats`. If the number is shared,
 * an accepted verdict has the number of people whom it checks in as `rank`.
 *
 * Every number without a place gets REASON_UNKNOWN_TICKET. After too many of those, the kiosk gets
 * REASON_TOO_MANY_HERE for every number, until `until`.
 *
 * Nobody waits for the answer to an op that was made offline or arrives late. It is therefore no
 * guess, and it checks in all bookings of the number. */
#ifndef FEATURES_BOOKING_ARRIVAL_H
#define FEATURES_BOOKING_ARRIVAL_H

#include "core/content/catalogue/catalogue.h"

/* After a check-in by phone number, the hub keeps the hash of that phone number (the contact key)
 * for this many days. */
constexpr int ARRIVAL_CONTACT_DAYS = 1;

struct application;

/* Returns whether visitors can check in for this session of an event or a room at this time. */
bool arrival_is_open(const struct session_plan *plan, instant now);
/* Returns whether visitors may check in for this event with only a phone number. A neighbour may
 * know that phone number, so it is not allowed for a confidential event, or to sign a child in. */
bool arrival_takes_number(const struct series *series);

/* Returns whether the op is a check-in by phone number, which names no ticket. */
bool arrival_is_in_op(const struct application *a);
void arrival_judge(struct application *a);
void arrival_effect(struct application *a);
/* Handles a booking that another kiosk made offline, and that reaches the hub after its holder has
 * tried to check in by phone number. That attempt is then remembered like a refused check-in scan
 * (absence_scan.h). This is the hook `heard` of struct mechanism. */
void arrival_follow_late_booking(struct application *a);

#endif
