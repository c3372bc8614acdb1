#include "features/escalation/promise.h"

#include "core/content/catalogue/staffing.h"
#include "core/store/query.h"
#include "features/escalation/reach.h"
#include "features/requests/outside_ticket.h"

static bool is_message_read(const struct catalogue *catalogue, const struct station *station,
                            instant from, instant until)
{
    if (station->week == NULL || station->night_phone[0] != '\0') {
        return true;
    }
    struct station office = *station;
    office.week = NULL;
    return !opening_has_any(station->week, OPENING_STAFFED) &&
           staffing_is_there_between(catalogue, &office, from, until);
}

bool promise_rests_on_message(const struct catalogue *catalogue, const struct station *station,
                              const struct urgency *urgency, instant now)
{
    return station->week == NULL ||
           is_message_read(catalogue, station, now,
                           catalogue_due(catalogue, station, &urgency->term, now));
}

const struct station *promise_find_unreached(struct store *store, const struct catalogue *catalogue,
                                             const struct untaken_request *request, instant now)
{
    struct kiosk_row kiosk;
    struct reach reach;
    if (catalogue == NULL || request->due_at == 0) {
        return NULL;
    }
    /* A request that staff entered themselves gets no station here, because they know of it. */
    const struct station *station =
        query_ticket_key(store, request->number, &kiosk) != NULL
            ? catalogue_find_station(catalogue, kiosk.station)
            : outside_ticket_find_station(store, catalogue, request->number);
    instant until = now < request->due_at ? request->due_at : now + 1;
    if (station == NULL || staffing_is_there_between(catalogue, station, request->since, until)) {
        return NULL;
    }
    reach_find(store, REACH_REQUEST, request->number, &reach);
    bool can_learn = reach.state == REACH_SENT || reach.state == REACH_POSTED ||
                     (reach.state != REACH_FAILED && reach_is_possible(store, station->id, now));
    return can_learn && is_message_read(catalogue, station, request->since, until) ? NULL : station;
}

bool promise_is_staffed(const struct catalogue *catalogue, const struct station *station,
                        const struct urgency *urgency, instant now)
{
    instant due_at = catalogue_due(catalogue, station, &urgency->term, now);
    return staffing_is_there_between(catalogue, station, now, due_at);
}
