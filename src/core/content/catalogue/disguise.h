/* Finds the neutral title that hides the subject of a confidential service. A service is as
 * confidential as the form or event that it opens. */
#ifndef CORE_CONTENT_CATALOGUE_DISGUISE_H
#define CORE_CONTENT_CATALOGUE_DISGUISE_H

#include "core/content/catalogue/catalogue.h"

/* Returns the neutral title of the form or event that the service opens, or NULL if that is not
 * confidential. */
const struct text *disguise_find_for_service(const struct catalogue *catalogue,
                                             const struct service *service, const char *station);

#endif
