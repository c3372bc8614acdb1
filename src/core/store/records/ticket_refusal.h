/* Finds why the hub refused a slip that a kiosk printed offline. Such a slip has no record but its
 * op. */
#ifndef CORE_STORE_RECORDS_TICKET_REFUSAL_H
#define CORE_STORE_RECORDS_TICKET_REFUSAL_H

#include "base/lang.h"
#include "core/store/store.h"

/* Returns why the op that made this ticket was refused, or REASON_NONE if it was not. */
enum reason ticket_find_refusal(struct store *store, const char *number);
/* Returns the reason for a refusal as a sentence for the holder of the slip. */
const char *ticket_say_refusal(enum lang lang, enum reason reason);

#endif
