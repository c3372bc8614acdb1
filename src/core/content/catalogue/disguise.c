#include "core/content/catalogue/disguise.h"

#include "core/content/catalogue/services.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"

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

struct facts disguise_facts(const struct series *series, struct facts facts)
{
    if (!series->is_confidential) {
        return facts;
    }
    return (struct facts){.where = {.zh = text_get(LANG_ZH, MSG_TICKET_ASK_FOR_ROOM),
                                    .en = text_get(LANG_EN, MSG_TICKET_ASK_FOR_ROOM)}};
}
