/* Tells a visitor or a caller which of the wanted times and dates a new booking did not get. */
#ifndef HUB_FORM_LOSSES_H
#define HUB_FORM_LOSSES_H

#include "core/store/records/query.h"
#include "hub/html/components.h"

/* Writes a notice for the time slot and the dates that the booking did not get. `wanted` and
 * `missed` come from the page's address (outside_put_losses), and may be NULL or any text. Returns
 * whether the chosen time slot was no longer free. */
bool losses_put(struct html *html, const struct ticket_view *view, const char *wanted,
                const char *missed, enum msg turn_gone);
/* Returns the sentence for a refused booking, including the limit that was reached. Returns NULL if
 * this reason has no sentence. */
const char *losses_say_refusal(const struct html *html, enum reason reason, int64_t limit);

#endif
