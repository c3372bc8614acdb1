/* Tells editors of the services that still lead to an activity whose last date has passed. Tiles
 * and the search drop such an activity by themselves, but a service's text needs a person. */
#include "core/content/catalogue/ended.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"

/* Returns a warning if the service leads to an activity that has ended, and otherwise NULL. */
static const char *describe(struct ledger_call *call, const struct service *service)
{
    const struct series *series = service->action == SERVICE_ACTION_SERIES
                                      ? catalogue_find_series(call->catalogue, service->action_ref)
                                      : nullptr;
    return series != nullptr && catalogue_is_for(series->station, call->station) &&
                   ended_is_object(call->catalogue, CONTENT_SERIES, series->id, call->now)
               ? say(call, MSG_ENDED_SERVICE, text_in(service->name, call->lang),
                     text_in(series->name, call->lang))
               : nullptr;
}

static void remind(struct ledger_call *call)
{
    for (size_t i = 0; i < call->catalogue->services_len; i++) {
        const char *label = describe(call, &call->catalogue->services[i]);
        if (label != nullptr && member_may_publish(call->member)) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = "ended",
                                                   .icon = "calendar",
                                                   .label = label,
                                                   .line = say(call, MSG_ENDED_LINE),
                                                   .go = "ended"});
            return;
        }
    }
}

static bool show(struct ledger_call *call)
{
    size_t n = 0;
    if (!member_may_publish(call->member) || call->args[0][0] != '\0') {
        return false;
    }
    ledger_title(call, say(call, MSG_ENDED_TITLE), nullptr);
    call->page.up = LEDGER_TO_DESK;
    for (size_t i = 0; i < call->catalogue->services_len; i++) {
        const char *label = describe(call, &call->catalogue->services[i]);
        if (label != nullptr) {
            ledger_note(call, OUTLINE_CAUTION, label, say(call, MSG_ENDED_HELP));
            n++;
        }
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_GOOD, say(call, MSG_ENDED_NONE), nullptr);
    }
    return true;
}

/* Adds no menu entry, because only the reminder leads to this page. */
static void offer([[maybe_unused]] struct ledger_call *call)
{
}

static const struct ledger pages = {
    .word = "ended", .offer = offer, .remind = remind, .show = show};
const struct mechanism mechanism_ended_services = {.ledger = &pages};
