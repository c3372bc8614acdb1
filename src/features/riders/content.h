/* The content for riders: amenities, and gifts at check-in. The rules of catalogue.h hold. */
#ifndef FEATURES_RIDERS_CONTENT_H
#define FEATURES_RIDERS_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "features/riders/rules_amenity.h"

struct amenity {
    const char *id, *station, *icon;
    struct text name, line, found_by;
    enum essential essential; /* ESSENTIAL_COUNT: it is none of them */
    const char *things;       /* how the codes on its things begin (core/domain/code.h), or "" */
    struct amenity_use use;
    day_number broken_until; /* of no use until this day is over; 0: staff have said nothing */
};

struct gift {
    const char *id, *station, *icon;
    struct text name, line;
    day_number from, until; /* on these days; 0: no limit */
    int32_t closes_s;       /* it is over at this second of the day; 0: it lasts all day */
    uint32_t weekday_mask;  /* bit 0 Monday … */
};

const struct amenity *catalogue_find_amenity(const struct catalogue *catalogue, const char *id);
/* The n-th of what there is now or later today for who checks in there; NULL: no more. */
const struct gift *catalogue_gift(const struct catalogue *catalogue, const char *station,
                                  instant now, size_t n);

CATALOGUE_LIST(catalogue_amenities, struct amenity, CONTENT_AMENITY)
CATALOGUE_LIST(catalogue_gifts, struct gift, CONTENT_GIFT)

extern const struct schema riders_schema;
extern const struct catalogue_part riders_catalogue;

#endif
