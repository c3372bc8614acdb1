/* Describes any object of the content as one entry of a list, such as the services or a search's
 * results. */
#ifndef SERVICE_DESCRIBE_OFFER_ENTRY_H
#define SERVICE_DESCRIBE_OFFER_ENTRY_H

#include "service/describe/description.h"
#include "service/describe/offer_news.h"

/* Returns the list entry for a content object. It leads to the object's page, and its control's id
 * is "item.ID". It has no label if the content lacks the object. `id` must outlive the entry. */
struct description_line describe_offer_entry(const struct describer *by,
                                             const struct offer_news *news, enum content_kind kind,
                                             const char *id);
/* Returns the object's name. It is "" for a notice, and if the content lacks the object. */
const char *offer_entry_name(const struct describer *by, enum content_kind kind, const char *id);

#endif
