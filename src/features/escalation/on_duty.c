#include "features/escalation/on_duty.h"

#include "core/domain/phone.h"
#include "features/escalation/content.h"

struct on_duty on_duty_of_rota(struct present_duty present)
{
    return (struct on_duty){ON_DUTY_ROTA, present.duty, present.phone, present.duty->member,
                            .is_certain = present.is_certain};
}

size_t on_duty_list(const struct catalogue *catalogue, const char *station, instant at,
                    struct on_duty out[ON_DUTY_MAX])
{
    const struct station *found =
        catalogue != nullptr ? catalogue_find_station(catalogue, station) : nullptr;
    if (found == nullptr) {
        return 0;
    }
    struct station_presence presence = presence_find(catalogue, found, at);
    struct present_duty duties[PRESENCE_DUTIES_MAX];
    const struct on_duty night = {ON_DUTY_NIGHT, nullptr, found->night_phone, "",
                                  .is_certain = true};
    size_t n = 0, len = presence_list_duties(catalogue, found, at, duties);
    if (presence.closure != nullptr && night.phone[0] != '\0') {
        out[n++] = night;
    }
    for (size_t i = 0; i < len && n < ON_DUTY_MAX - 1; i++) {
        if (duties[i].duty->is_vacant) {
            continue;
        }
        out[n] = on_duty_of_rota(duties[i]);
        /* A rota entry without a public phone number gets the service desk's. The person on duty is
         * not at the desk, so only their own phone can reach them. */
        if (out[n].phone[0] == '\0') {
            out[n].phone = found->phone;
            out[n].is_certain = out[n].is_certain && out[n].member[0] != '\0';
            out[n].is_unanswered = true;
        }
        n++;
    }
    if (presence.phone.duty == nullptr && presence.is_desk_time) {
        out[n++] = (struct on_duty){ON_DUTY_DESK, nullptr, found->phone, "",
                                    .is_certain = presence.is_there};
    } else if (presence.phone.is_night && presence.closure == nullptr) {
        out[n++] = night;
    }
    return n;
}

const char *on_duty_phone(const struct catalogue *catalogue, const char *station, instant at)
{
    struct on_duty duties[ON_DUTY_MAX];
    size_t n = on_duty_list(catalogue, station, at, duties);
    for (size_t i = 0; i < n; i++) {
        if (duties[i].is_certain && !duties[i].is_unanswered && duties[i].phone[0] != '\0') {
            return duties[i].phone;
        }
    }
    return "";
}

bool on_duty_is_mobile(const char *phone)
{
    char dialled[PHONE_SIZE];
    return phone_dial(phone, dialled) && phone_is_mobile(dialled);
}

enum station_door on_duty_find_door(const struct catalogue *catalogue, const char *station,
                                    instant at)
{
    const struct station *found =
        catalogue != nullptr ? catalogue_find_station(catalogue, station) : nullptr;
    const struct escalation *settings = catalogue_find_escalation(catalogue, station);
    enum station_door door =
        found != nullptr ? presence_find(catalogue, found, at).door : STATION_DOOR_UNKNOWN;
    if (door != STATION_DOOR_UNKNOWN) {
        return door;
    }
    if (!settings->has_open_hours) {
        return STATION_DOOR_UNKNOWN;
    }
    return escalation_is_open(settings, at) ? STATION_DOOR_OPEN : STATION_DOOR_SHUT;
}
