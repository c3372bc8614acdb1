/* A service at one station, which may have copied or declined the shared form that it opens. */
#ifndef CORE_CONTENT_CATALOGUE_SERVICES_H
#define CORE_CONTENT_CATALOGUE_SERVICES_H

#include "core/content/catalogue/catalogue.h"

/* Returns the form that the service opens there, or NULL. */
const struct request_kind *services_find_form(const struct catalogue *catalogue,
                                              const struct service *service, const char *station);
/* A station does not offer a service that only opens a form which it has declined. */
bool services_is_offered(const struct catalogue *catalogue, const struct service *service,
                         const char *station);
/* Whether a later version of a form has changed a time limit or its words. Either may be NULL. */
bool services_promise_differs(const struct request_kind *was, const struct request_kind *now);
/* A shared service's line may state the shared form's promise or price in any words. Where the
 * station's copy has changed those, or a line that the service repeats, the copy's line is shown.
 */
struct text services_read_line(const struct catalogue *catalogue, const struct service *service,
                               const char *station);
/* Where the service repeats a fact of the shared form, the station's copy gives that fact. */
struct facts services_read_facts(const struct catalogue *catalogue, const struct service *service,
                                 const char *station);
/* Returns the facts of a form, or of a service that opens one, with their time worded like the
 * station's promises (promise_words.h). */
struct facts services_word_facts(const struct station *station, struct facts facts, instant at,
                                 struct arena *arena);

#endif
