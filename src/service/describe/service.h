/* Describes a service, and the introductory page of a request form, which is presented like a
 * service. */
#ifndef SERVICE_DESCRIBE_SERVICE_H
#define SERVICE_DESCRIBE_SERVICE_H

#include "service/describe/description.h"
#include "service/describe/offer_news.h"

struct agenda;
struct agenda_source;

/* Reads the coming sessions of the events to which the service leads. */
struct agenda service_load_dates(const struct agenda_source *source, const struct service *service,
                                 struct arena *arena);

/* Describes a service. An action of the kind LEADS_ON opens the list of bookable rooms. On paper
 * there are no dates, and `dates` may be NULL. */
struct description describe_service(const struct describer *by, const struct offer_news *news,
                                    const struct service *service, const struct agenda *dates);
/* Describes what a visitor wants to know before filling in a form. It includes only the time limits
 * that can be promised now. */
struct description describe_form_page(const struct describer *by, const struct offer_news *news,
                                      const struct request_kind *form);
/* Adds only the form's own facts, with its time worded like the station's promises. */
void describe_form_facts(const struct describer *by, const struct request_kind *form,
                         struct description *out);

#endif
