/* Resolves a service for one station, which may have copied or declined the shared form that the
 * service opens. */
#ifndef CORE_CONTENT_CATALOGUE_SERVICES_H
#define CORE_CONTENT_CATALOGUE_SERVICES_H

#include "core/content/catalogue/catalogue.h"

/* Returns the form that the service opens at this station, or NULL. */
const struct request_kind *services_find_form(const struct catalogue *catalogue,
                                              const struct service *service, const char *station);
/* Returns whether the station offers the service. It does not if the service only opens a form that
 * the station has declined. */
bool services_is_offered(const struct catalogue *catalogue, const struct service *service,
                         const char *station);
/* Returns whether the newer version of a request form differs from the older in a time limit or in
 * the text that promises it. Either form may be NULL. */
bool services_promise_differs(const struct request_kind *was, const struct request_kind *now);
/* Returns the service's one-line description for this station. A shared service's description may
 * state the time limit or price of the shared form that it opens. If the station's own copy of that
 * form has changed those, or has changed a form description that the service repeats, the copy's
 * description is returned instead. */
struct text services_read_line(const struct catalogue *catalogue, const struct service *service,
                               const char *station);
/* Returns the service's facts, such as time, place and cost, for this station. A fact that only
 * repeats that of the shared form which the service opens is taken from the station's own copy of
 * that form. */
struct facts services_read_facts(const struct catalogue *catalogue, const struct service *service,
                                 const char *station);
/* Returns the facts of a form, or of a service that opens one, with the time adapted to the
 * station's staffed days in the same way as promised time limits (promise_words.h). */
struct facts services_word_facts(const struct station *station, struct facts facts, instant at,
                                 struct arena *arena);

#endif
