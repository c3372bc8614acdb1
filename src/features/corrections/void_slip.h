/* Staff void a lost slip, so that its finder can do nothing with it.
 *
 *   void_slip   ticket by [word]
 *
 * The tokens and short codes of all copies so far stop working (core/staff/slip_code.h), and `word`
 * replaces the password of an agreed visit. The verdict's `until` is the time that later copies
 * bear. A kiosk that has not heard of it still accepts the old slip, but the hub refuses its move.
 */
#ifndef FEATURES_CORRECTIONS_VOID_SLIP_H
#define FEATURES_CORRECTIONS_VOID_SLIP_H

#include "core/pages/ledger.h"

/* The path of the staff page that asks for confirmation before a slip is voided. The caller appends
 * the ticket number. */
#define VOID_SLIP_PATH "corrections/slip/"

/* Returns whether the staff member may void the ticket's slip. This needs the right to print a new
 * slip with a signed QR code. */
bool void_slip_is_allowed(struct store *store, const struct member *member, const char *ticket);
/* Builds the page that asks whether to void a slip. Returns false if `typed` is not the number of a
 * ticket. */
bool void_slip_show(struct ledger_call *call, const char *typed);

#endif
