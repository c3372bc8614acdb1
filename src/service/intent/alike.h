/* Finds out whether an open report is about the same problem as a new one, at a kiosk and on a
 * phone. */
#ifndef SERVICE_INTENT_ALIKE_H
#define SERVICE_INTENT_ALIKE_H

#include "service/intent/draft.h"
#include "service/search/crisis.h"

enum { ALIKE_MAX = 3 }; /* How many similar reports, at most, a visitor is offered to join. */

/* Returns whether this option of a hazard report's first choice means nothing without the text that
 * is asked after it. Such a report cannot be joined, and the quick report does not offer the
 * option. */
bool sighting_needs_words(const struct request_kind *kind, const struct option *what);
/* Returns whether two reports are about the same problem. `kind` must be a kind whose reports can
 * be joined. */
bool sighting_is_alike(const struct catalogue *catalogue, const struct request_kind *kind,
                       const struct draft_sighting *seen, const struct sighting *other);

/* Returns whether the field is a question about danger: a multiple-choice question after the first
 * in a form whose reports can be joined, with an option that has a warning or an urgency. It is
 * asked before joining an existing report is offered, because joining sends no answers. */
bool sighting_asks_of_danger(const struct request_kind *kind, size_t field);
/* Looks for a crisis in the free text that the visitor has typed so far, ignoring answers that
 * would not be sent. `kind` is NULL unless the draft is a request. */
enum crisis draft_find_crisis(const struct draft *draft, const struct request_kind *kind);
/* Returns whether the typed words suggest a crisis, or an answer about danger has a warning or
 * raises the urgency. The report must then be sent as a new request instead of joining another. */
bool sighting_tells_of_danger(const struct draft *draft, const struct request_kind *kind);
/* Returns whether the visitor has written or added an answer that joining an existing report would
 * drop. The report must then be sent as a new request. */
bool sighting_has_own_words(const struct draft *draft, const struct request_kind *kind);

#endif
