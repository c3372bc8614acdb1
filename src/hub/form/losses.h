/* Tells a visitor or a caller what a new booking did not get. */
#ifndef HUB_FORM_LOSSES_H
#define HUB_FORM_LOSSES_H

#include "core/store/records/query.h"
#include "hub/html/components.h"

/* `wanted` and `missed` are the values that outside_put_losses has put into the page's address, and
 * may be NULL or any text. Returns whether the chosen turn had gone. */
bool losses_put(struct html *html, const struct ticket_view *view, const char *wanted,
                const char *missed, enum msg turn_gone);
/* The sentence for a refused booking, with the number of the limit that it has reached. NULL: there
 * is none for this reason. */
const char *losses_say_refusal(const struct html *html, enum reason reason, int64_t limit);

#endif
