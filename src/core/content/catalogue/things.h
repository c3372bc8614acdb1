/* What stands ready at a station, and what it keeps stock of. Part of catalogue.h, whose rules
 * hold. */
#ifndef CORE_CONTENT_CATALOGUE_THINGS_H
#define CORE_CONTENT_CATALOGUE_THINGS_H

#include <stdint.h>

#include "core/content/catalogue/text.h"
#include "core/domain/amenity.h"
#include "core/domain/calendar.h"

struct amenity {
    const char *id, *station, *icon;
    struct text name, line, found_by;
    const char *things; /* how the codes on its things begin (core/domain/code.h), or "" */
    struct amenity_use use;
    day_number broken_until; /* of no use until this day is over; 0: staff have said nothing */
};

struct gift {
    const char *id, *station, *icon;
    struct text name, line;
    day_number from, until; /* on these days; 0: no limit */
    uint32_t weekday_mask;  /* bit 0 Monday … */
};

/* A group of things that a station keeps stock of. */
struct article {
    const char *id, *station, *icon;
    const char *group; /* the same word at all stations; codes on such things begin with it */
    struct text name, line, found_by;
    struct text instead; /* what would do as well when there is none */
    const char *unit;    /* the measure word in 还有 3 把, or "" */
    int32_t count;       /* that belong to this station */
};

#endif
