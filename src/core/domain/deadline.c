#include "core/domain/deadline.h"

int32_t deadline_find_minutes(const struct bookable *bookable, int32_t starts_s)
{
    int32_t usual = bookable->closes_minutes;
    int32_t counted = usual + (starts_s - bookable->starts_s) / MINUTE_S;
    return usual > 0 && bookable->slot_s == 0 && counted > 0 ? counted : usual;
}
