/* Protects staff pages that name people, with a record of each reading and a title that a kiosk may
 * speak aloud. */
#ifndef CORE_PAGES_PRIVACY_H
#define CORE_PAGES_PRIVACY_H

#include "core/pages/ledger.h"
#include "core/staff/access.h"

/* Describes the reading of this page, if an envelope was opened to make it. */
void privacy_describe_reading(const struct ledger_page *page, const struct member *member,
                              struct access *out);

/* After that: a ledger shows another page in the place of one that the member may not open. This
 * adds the refusal, if the path that was asked for names a resident. */
void privacy_describe_refusal(struct store *store, const struct ledger_page *page,
                              const struct member *member, const char *asked, struct access *out);

/* Sets a title and a line that tell who somebody is. A browser shows them as they are. A kiosk
 * speaks its titles, so it gets `spoken` as the title, and these two as a row that is not spoken.
 */
void privacy_set_title(struct ledger_call *call, const char *title, const char *line,
                       const char *spoken);
/* Makes that change to a finished page. */
void privacy_move_title(struct ledger_call *call);

#endif
