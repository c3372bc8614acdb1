/* Finds the neutral title and facts that hide the subject of a confidential service or booking. A
 * service is as confidential as the form or event that it opens. */
#ifndef CORE_CONTENT_CATALOGUE_DISGUISE_H
#define CORE_CONTENT_CATALOGUE_DISGUISE_H

#include "core/content/catalogue/catalogue.h"

/* Returns the neutral title of the form or event that the service opens, or NULL if that is not
 * confidential. */
const struct text *disguise_find_for_service(const struct catalogue *catalogue,
                                             const struct service *service, const char *station);

/* Returns which of a session's facts a booking shows, from its review to its slip and page. Any
 * fact could give a confidential event away, so its booking only says where to look up the room. */
struct facts disguise_facts(const struct series *series, struct facts facts);

#endif
