/* The content for riders: amenities, and gifts at check-in. The rules of catalogue.h hold. */
#ifndef FEATURES_RIDERS_CONTENT_H
#define FEATURES_RIDERS_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "features/riders/rules_amenity.h"

struct amenity {
    const char *id, *station, *icon;
    struct text name, line, found_by;
    enum essential essential; /* ESSENTIAL_COUNT if the amenity is none of the essentials */
    /* the prefix of the label codes on the amenity's items (core/domain/code.h), or "" */
    const char *things;
    struct amenity_use use;
    /* the amenity is out of order until this day is over; 0 if staff have not said so */
    day_number broken_until;
};

struct gift {
    const char *id, *station, *icon;
    struct text name, line;
    day_number from, until; /* the days on which the gift is offered; 0 means no limit */
    /* the second of the day at which the offer ends; 0 if it lasts all day */
    int32_t closes_s;
    uint32_t weekday_mask; /* one bit for each weekday; bit 0 is Monday */
};

const struct amenity *catalogue_find_amenity(const struct catalogue *catalogue, const char *id);
/* Returns the n-th gift that riders who check in at the station can get now or later today, or NULL
 * after the last. */
const struct gift *catalogue_gift(const struct catalogue *catalogue, const char *station,
                                  instant now, size_t n);

CATALOGUE_LIST(catalogue_amenities, struct amenity, CONTENT_AMENITY)
CATALOGUE_LIST(catalogue_gifts, struct gift, CONTENT_GIFT)

extern const struct schema riders_schema;
extern const struct catalogue_part riders_catalogue;

#endif
