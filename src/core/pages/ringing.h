/* The reminders that ring or chime on the staff web page. Every staff page shows them, so they all
 * come from one ledger (group of pages), and building a page need not query the other ledgers. */
#ifndef CORE_PAGES_RINGING_H
#define CORE_PAGES_RINGING_H

#include "core/pages/ledger.h"

/* The name of the only ledger (group of staff pages) whose reminders ring. ledger_put_reminders
 * asserts that no other one does. */
#define RINGING_LEDGER "alarm"

bool ledger_reminder_sounds(const struct outline_part *part);
/* Returns all reminders of RINGING_LEDGER, including the silent ones. */
struct outline ledger_list_ringing(const struct ledger_asker *asker, const char *station,
                                   struct arena *arena);

#endif
