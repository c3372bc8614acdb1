#include "service/intent/field_limits.h"

#include "core/content/catalogue/working_time.h"

constexpr int HALFDAYS_DAYS_MAX = 14;

unsigned field_find_halves(const struct field *field, const struct catalogue *catalogue,
                           const char *station, day_number day)
{
    return working_time_find_halves(catalogue, catalogue_find_station(catalogue, station),
                                    field->days, day);
}

static int32_t days_to_contact(const struct field *field, const struct catalogue *catalogue,
                               const char *station, day_number today)
{
    /* An answer can hold only FIELD_HALFDAYS_MAX half days. The wait is capped so that two weeks of
     * them remain to choose from. */
    enum { WAIT_DAYS_MAX = FIELD_HALFDAYS_MAX / 2 - HALFDAYS_DAYS_MAX - 1 };
    if (field->contact_days <= 0) {
        return -1;
    }
    int32_t days = working_time_add_days(catalogue, catalogue_find_station(catalogue, station),
                                         today, field->contact_days) -
                   today;
    return field->kind == FIELD_HALFDAYS && days > WAIT_DAYS_MAX ? WAIT_DAYS_MAX : days;
}

int32_t field_first_day(const struct field *field, const struct catalogue *catalogue,
                        const char *station, day_number today)
{
    int32_t after = days_to_contact(field, catalogue, station, today) + 1;
    return after > field->min ? after : field->min;
}

size_t field_list_days(const struct field *field, const struct catalogue *catalogue,
                       const char *station, day_number today, day_number out[FIELD_DAYS_MAX])
{
    size_t n = 0;
    int32_t ahead = 0, contact = days_to_contact(field, catalogue, station, today);
    /* At least one day is offered. If staff return only after the question's last day, it is the
     * first possible day after that. */
    bool must_offer = true;
    const struct station *found = catalogue_find_station(catalogue, station);
    for (int32_t d = 0; d < FIELD_DAYS_MAX && (ahead <= field->max || must_offer); d++) {
        bool works =
            working_time_find_halves(catalogue, found, (struct service_days){.are_working = true},
                                     today + d) != 0;
        ahead = field->days.are_working ? ahead + (d > 0 && works) : d;
        if (d > contact && ahead >= field->min && (ahead <= field->max || must_offer) &&
            field_find_halves(field, catalogue, station, today + d) != 0) {
            must_offer = false;
            out[n++] = today + d;
        }
    }
    return n;
}

/* Returns the halves of the day `days_ahead` that can still be chosen at this second of today. */
static uint64_t find_halves_ahead(int32_t days_ahead, int32_t second)
{
    if (days_ahead > 0 || second < 8 * HOUR_S) {
        return HALF_MORNING | HALF_AFTERNOON;
    }
    return second < 12 * HOUR_S ? HALF_AFTERNOON : 0;
}

uint64_t field_offer_halfdays(const struct field *field, const struct catalogue *catalogue,
                              const char *station, instant now)
{
    int32_t second = second_of_instant(now);
    int32_t left =
        field->max > 0 && field->max < HALFDAYS_DAYS_MAX ? field->max : HALFDAYS_DAYS_MAX;
    uint64_t offered = 0;
    for (int32_t d = field_first_day(field, catalogue, station, day_of_instant(now));
         d < FIELD_HALFDAYS_MAX / 2 && left > 0; d++) {
        uint64_t halves = field_find_halves(field, catalogue, station, day_of_instant(now) + d);
        if (halves == 0) {
            continue;
        }
        halves &= find_halves_ahead(d, second);
        offered |= halves << (2 * d);
        /* A day whose morning and afternoon have both passed still counts towards the number of
         * days offered, unless no day would remain. */
        left -= halves != 0 || left > 1;
    }
    return offered;
}
