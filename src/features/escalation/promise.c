#include "features/escalation/promise.h"

#include "core/content/catalogue/presence.h"
#include "core/store/records/query.h"
#include "features/escalation/reach.h"
#include "features/requests/outside_ticket.h"

/* Returns the request's earliest time limit. A concern (a request with public deadlines) also
 * promises a first answer, which the station's weekly hours and closures must allow. */
static instant find_first_limit(const struct station *station, const struct request_kind *kind,
                                instant since, instant due_at)
{
    if (station == nullptr || kind == nullptr || kind->answer_hours == 0) {
        return due_at;
    }
    instant answer_by = since + (instant)kind->answer_hours * HOUR_S;
    bool is_exact = station_find_hours(station, since).week != nullptr ||
                    station_find_closure(station, since, answer_by) != nullptr;
    return is_exact && answer_by < due_at ? answer_by : due_at;
}

static instant foretell(const struct catalogue *catalogue, const struct station *station,
                        const struct urgency *urgency, instant now)
{
    instant due_at = catalogue_due(catalogue, station, &urgency->term, now);
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        for (size_t k = 0; k < kind->urgencies_len; k++) {
            if (&kind->urgencies[k] == urgency) {
                return find_first_limit(station, kind, now, due_at);
            }
        }
    }
    return due_at;
}

static bool is_message_read(const struct catalogue *catalogue, const struct station *station,
                            instant from, instant until)
{
    return presence_holds_between(catalogue, station, PRESENCE_PHONE, from, until) ||
           presence_holds_between(catalogue, station, PRESENCE_WORKING, from, until);
}

bool promise_rests_on_message(const struct catalogue *catalogue, const struct station *station,
                              const struct urgency *urgency, instant now)
{
    return !presence_find(catalogue, station, now).phone.is_unanswered ||
           is_message_read(catalogue, station, now, foretell(catalogue, station, urgency, now));
}

const struct station *promise_find_unreached(struct store *store, const struct catalogue *catalogue,
                                             const struct untaken_request *request, instant now)
{
    struct kiosk_row kiosk;
    struct reach reach;
    if (catalogue == nullptr || request->due_at == 0) {
        return nullptr;
    }
    /* Find the station at which the public filed the request. One that staff entered themselves
     * gives NULL, because they already know of it. */
    const struct station *station =
        query_ticket_key(store, request->number, &kiosk) != nullptr
            ? catalogue_find_station(catalogue, kiosk.station)
            : outside_ticket_find_station(store, catalogue, request->number);
    instant due_at = find_first_limit(station, catalogue_find_request(catalogue, request->kind),
                                      request->since, request->due_at);
    instant until = now < due_at ? due_at : now + 1;
    if (station == nullptr ||
        presence_holds_between(catalogue, station, PRESENCE_THERE, request->since, until)) {
        return nullptr;
    }
    reach_find(store, REACH_REQUEST, request->number, &reach);
    bool can_learn = reach.state == REACH_SENT || reach.state == REACH_POSTED ||
                     (reach.state != REACH_FAILED && reach_is_possible(store, station->id, now));
    return can_learn && is_message_read(catalogue, station, request->since, until) ? nullptr
                                                                                   : station;
}

bool promise_is_staffed(const struct catalogue *catalogue, const struct station *station,
                        const struct urgency *urgency, instant now)
{
    instant due_at = foretell(catalogue, station, urgency, now);
    return presence_holds_between(catalogue, station, PRESENCE_THERE, now, due_at);
}
