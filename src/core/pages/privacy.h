/* Protects staff pages that name people: each viewing is logged, and the page gets a neutral title
 * that a kiosk may read aloud. */
#ifndef CORE_PAGES_PRIVACY_H
#define CORE_PAGES_PRIVACY_H

#include "core/pages/ledger.h"
#include "core/staff/access.h"

/* Fills `out` with the access log entry for this page, if personal data was decrypted to build
 * it. */
void privacy_describe_reading(const struct ledger_page *page, const struct member *member,
                              struct access *out);

/* Adds a refusal to the access log entry, if the path `asked` names a resident whom the member may
 * not see, and another page was shown instead. Call it after privacy_describe_reading. */
void privacy_describe_refusal(struct store *store, const struct ledger_page *page,
                              const struct member *member, const char *asked, struct access *out);

/* Sets a page title and subtitle (`line`) that identify a person. A browser shows them as they are.
 * A kiosk reads its titles aloud, so it gets `spoken` as the title, and the other two as a row that
 * is not read aloud. */
void privacy_set_title(struct ledger_call *call, const char *title, const char *line,
                       const char *spoken);
/* For a kiosk, moves the personal title from privacy_set_title into the finished page's first row,
 * and uses the spoken title instead. */
void privacy_move_title(struct ledger_call *call);

#endif
