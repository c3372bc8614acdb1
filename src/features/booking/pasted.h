/* Marks a booking that staff have pasted from a list of sign-ups (service/signups/plan.h). Its
 * holder was not present, and so has not seen whether it was accepted. */
#ifndef FEATURES_BOOKING_PASTED_H
#define FEATURES_BOOKING_PASTED_H

/* The member of an OP_BOOK body that marks a booking as pasted from a list of sign-ups. Its value
 * is the tag that service/signups/held.h describes. */
#define PASTED_FIELD "pasted"
/* The id under which the remark on a pasted sign-up line is stored among the booking's answers to
 * the event's questions. Free text that a resident adds to a request has the same id. */
#define PASTED_REMARK "_addition"

#endif
