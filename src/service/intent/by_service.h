/* Notes the service that led a visitor to a form, so that the request keeps the service's name and
 * fee (core/store/records/filing.h). */
#ifndef SERVICE_INTENT_BY_SERVICE_H
#define SERVICE_INTENT_BY_SERVICE_H

#include "base/buf.h"
#include "service/intent/draft.h"

/* The name of the parameter that carries the service's id in a phone form's URL and among its
 * values. */
#define BY_SERVICE_FIELD "service"

/* Records in the draft the service that opened its form. It clears the record if `id` is not a
 * service that opens this form at the station. A discreet form never has a service. */
void by_service_note(struct draft *draft, const struct catalogue *catalogue, const char *station,
                     const char *id);
/* Returns the service with this id if it may be the title of this form, or else NULL. */
const struct service *by_service_find(const struct catalogue *catalogue,
                                      const struct request_kind *kind, const char *station,
                                      const char *id);
/* The heading of the draft's form: the service's name, or else the form's own. */
struct text by_service_name(const struct draft *draft, const struct request_kind *kind,
                            const struct catalogue *catalogue);
/* Appends the service's JSON members to a "shown" object that is still being written. */
void by_service_put_shown(const struct draft *draft, const struct request_kind *kind,
                          struct buf *out);

#endif
