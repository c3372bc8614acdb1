#include "features/lending/due.h"

#include "core/content/catalogue/staffing.h"

instant loan_find_due(const struct catalogue *catalogue, const char *station,
                      const struct loan_term *term, instant lent_at)
{
    enum { LAST_S = DAY_S - MINUTE_S };
    const struct station *found =
        catalogue != NULL ? catalogue_find_station(catalogue, station) : NULL;
    instant due_at = loan_due(term, lent_at);
    if (found == NULL || found->week == NULL || staffing_is_open(catalogue, found, due_at - 1)) {
        return due_at;
    }
    for (day_number first = day_of_instant(due_at), day = first; day < first + STAFFING_DAYS;
         day++) {
        const struct opening_day *open =
            opening_find_day(found->week, &catalogue->calendar, day, OPENING_OPEN);
        for (int32_t i = 0; i < open->n; i++) {
            int32_t until_s = open->spans[i].until_s;
            instant end =
                instant_of_day(day, term->days > 0 || until_s > LAST_S ? LAST_S : until_s);
            if (end >= due_at) {
                return end;
            }
        }
    }
    return due_at;
}
