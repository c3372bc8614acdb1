/* What staff write about a request without moving it. Only the hub keeps these.
 *
 *   request_note  ticket by          An internal note. The envelope is {"note": TEXT}.
 *   reply         ticket by note     Words for the resident, who reads them on the ticket's page.
 *   call_back     ticket by result   Staff have rung back after a bad rating. The result is
 *                                    "reached" or "unreachable". It may have a note's envelope.
 *                                    With "passed" and `to`, that colleague is to make the call.
 *
 * A staff member's move, such as `done`, may bring an internal note along in the same way. Internal
 * notes are never part of a ticket's events, so no kiosk and no resident receives them. A note is
 * erased with its request's envelope. If there is none, it goes `erase_days` after the request was
 * closed, or after it was written if that is later. */
#ifndef FEATURES_REQUESTS_NOTES_H
#define FEATURES_REQUESTS_NOTES_H

#include "core/domain/member.h"
#include "core/store/store.h"

#define CALL_BACK_PASSED "passed"
#define CALL_BACK_REACHED "reached"
#define CALL_BACK_UNREACHABLE "unreachable"

/* Returns whether a member with this role may make an op `request_note`, `reply` or `call_back`
 * about this request. */
bool request_notes_may_write(enum member_role role, enum op_kind kind,
                             const struct right_matter *request);
/* Returns the `erase_days` for the envelope of a new note, which are those of the request
 * itself. */
int32_t request_notes_erase_days(struct store *store, const char *ticket);

#endif
