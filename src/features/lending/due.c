#include "features/lending/due.h"

#include "core/content/catalogue/presence.h"

instant loan_find_due(const struct catalogue *catalogue, const char *station,
                      const struct loan_term *term, instant lent_at)
{
    const struct station *found =
        catalogue != nullptr ? catalogue_find_station(catalogue, station) : nullptr;
    instant due_at = loan_due(term, lent_at);
    instant from = term->days > 0 ? due_at - second_of_instant(due_at) : due_at - 1;
    if (found == nullptr || presence_holds_between(catalogue, found, PRESENCE_OPEN, from, due_at)) {
        return due_at;
    }
    /* A station without weekly hours is known to be open only during the desk's hours. */
    enum presence_aspect aspect =
        station_find_hours(found, due_at).week != nullptr ? PRESENCE_OPEN : PRESENCE_WORKING;
    instant opens_at = presence_find_change(catalogue, found, aspect, due_at - 1);
    /* Future weekly hours may apply by `opens_at`, and under them staff may be working while the
     * door is locked. */
    if (opens_at != 0 && station_find_hours(found, opens_at).week != nullptr) {
        aspect = PRESENCE_OPEN;
        if (presence_find(catalogue, found, opens_at).door == STATION_DOOR_SHUT) {
            opens_at = presence_find_change(catalogue, found, aspect, opens_at);
        }
    }
    instant last = instant_of_day(day_of_instant(opens_at), DAY_S - MINUTE_S);
    if (opens_at == 0) {
        return due_at;
    }
    if (term->days > 0 || opens_at >= last) {
        return last;
    }
    return presence_find_span(catalogue, found, aspect, opens_at, last).until;
}
