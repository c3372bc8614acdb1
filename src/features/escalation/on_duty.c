#include "features/escalation/on_duty.h"

#include "core/content/catalogue/staffing.h"
#include "core/domain/phone.h"
#include "features/escalation/content.h"

enum { DUTIES_OF_DAY_MAX = 32 };

/* Adds the duties that began on this day and last until after `at`. One place is left free. */
static size_t add_duties(const struct catalogue *catalogue, const char *station, day_number day,
                         instant at, struct on_duty out[ON_DUTY_MAX], size_t n)
{
    const struct calendar *calendar = &catalogue->calendar;
    const struct duty *duties[DUTIES_OF_DAY_MAX];
    size_t len = catalogue_list_duties(catalogue, station, day, duties, DUTIES_OF_DAY_MAX);
    bool is_holiday = days_contain(calendar->holidays, calendar->holidays_len, day);
    instant second = at - instant_of_day(day, 0);
    for (size_t i = 0; i < len && n < ON_DUTY_MAX - 1; i++) {
        if (duties[i]->starts_s <= second && second < duties[i]->ends_s) {
            out[n++] = (struct on_duty){.kind = ON_DUTY_ROTA,
                                        .duty = duties[i],
                                        .phone = duties[i]->phone,
                                        .member = duties[i]->member,
                                        .is_certain = !is_holiday || duties[i]->dates_len > 0};
        }
    }
    return n;
}

size_t on_duty_list(const struct catalogue *catalogue, const char *station, instant at,
                    struct on_duty out[ON_DUTY_MAX])
{
    const struct station *found =
        catalogue != NULL ? catalogue_find_station(catalogue, station) : NULL;
    if (found == NULL) {
        return 0;
    }
    day_number today = day_of_instant(at);
    size_t n = add_duties(catalogue, station, today, at, out, 0);
    n = add_duties(catalogue, station, today - 1, at, out, n);
    for (size_t i = 0; i < n; i++) {
        if (out[i].is_certain) {
            return n;
        }
    }
    int32_t second = second_of_instant(at);
    struct opening_day desk = staffing_find_desk(catalogue, found, today);
    if (opening_day_covers(&desk, second, second + 1)) {
        out[n++] = (struct on_duty){
            .kind = ON_DUTY_DESK, .phone = found->phone, .member = "", .is_certain = true};
    } else if (found->night_phone[0] != '\0') {
        out[n++] = (struct on_duty){
            .kind = ON_DUTY_NIGHT, .phone = found->night_phone, .member = "", .is_certain = true};
    }
    return n;
}

const char *on_duty_phone(const struct catalogue *catalogue, const char *station, instant at)
{
    struct on_duty duties[ON_DUTY_MAX];
    size_t n = on_duty_list(catalogue, station, at, duties);
    for (size_t i = 0; i < n; i++) {
        if (duties[i].is_certain && duties[i].phone[0] != '\0') {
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
        catalogue != NULL ? catalogue_find_station(catalogue, station) : NULL;
    const struct escalation *settings = catalogue_find_escalation(catalogue, station);
    if (found != NULL && found->week != NULL) {
        return staffing_is_open(catalogue, found, at) ? STATION_DOOR_OPEN : STATION_DOOR_SHUT;
    }
    return !settings->has_open_hours          ? STATION_DOOR_UNKNOWN
           : escalation_is_open(settings, at) ? STATION_DOOR_OPEN
                                              : STATION_DOOR_SHUT;
}
