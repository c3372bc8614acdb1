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

/* The staff page that asks first; the ticket follows. */
#define VOID_SLIP_PATH "corrections/slip/"

/* Only a member who may print a slip with a token may void the old one. */
bool void_slip_is_allowed(struct store *store, const struct member *member, const char *ticket);
/* Makes that page. False: the text is no ticket's number. */
bool void_slip_show(struct ledger_call *call, const char *typed);

#endif
