#include "hub/web/usage.h"

#include "features/lending/content.h"
#include "features/riders/content.h"

unsigned usage_find(const struct catalogue *catalogue, const char *station)
{
    const struct station *own =
        catalogue != nullptr ? catalogue_find_station(catalogue, station) : nullptr;
    if (own == nullptr) {
        return 0;
    }
    unsigned uses = (own->check_in.hours > 0 ? USES_CHECK_INS : 0U) |
                    (catalogue_has_stock(catalogue, station) ? USES_STOCK : 0U);
    for (size_t i = 0; i < catalogue->series_len; i++) {
        uses |= catalogue_is_for(catalogue->series[i].station, station) ? USES_BOOKINGS : 0U;
    }
    for (size_t i = 0; i < catalogue->rooms_len; i++) {
        uses |= catalogue_is_for(catalogue->rooms[i].station, station) ? USES_BOOKINGS | USES_ROOMS
                                                                       : 0U;
    }
    for (size_t i = 0; i < catalogue->queues_len; i++) {
        uses |= catalogue_is_for(catalogue->queues[i].station, station) ? USES_QUEUES : 0U;
    }
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        uses |= catalogue_is_for(catalogue->grids[i].station, station) ? USES_GRIDS : 0U;
    }
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        uses |= catalogue_is_for(catalogue->estates[i].station, station) ? USES_ESTATES : 0U;
    }
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        uses |= catalogue_is_for(catalogue->duties[i].station, station) ? USES_ROTA : 0U;
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_AMENITY); i++) {
        uses |= catalogue_is_for(catalogue_amenities(catalogue)[i].station, station)
                    ? USES_AMENITIES
                    : 0U;
    }
    return uses;
}
