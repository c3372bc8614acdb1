#include "core/content/catalogue/disguise.h"

#include "core/content/catalogue/services.h"

const struct text *disguise_find_for_service(const struct catalogue *catalogue,
                                             const struct service *service, const char *station)
{
    if (service->action == SERVICE_ACTION_SERIES) {
        const struct series *series = catalogue_find_bookable(catalogue, service->action_ref);
        return series != nullptr && series->is_confidential ? &series->shown : nullptr;
    }
    const struct request_kind *form = services_find_form(catalogue, service, station);
    return form != nullptr && form->is_confidential ? &form->shown : nullptr;
}
