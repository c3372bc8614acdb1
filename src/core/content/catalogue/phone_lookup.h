/* Who may see a station's tickets under a phone number. The hub enforces it, and kiosks offer it.
 */
#ifndef CORE_CONTENT_CATALOGUE_PHONE_LOOKUP_H
#define CORE_CONTENT_CATALOGUE_PHONE_LOOKUP_H

#include "core/content/catalogue/catalogue.h"

enum phone_lookup {
    PHONE_LOOKUP_OPEN,    /* anybody who types the number */
    PHONE_LOOKUP_BY_CODE, /* only a visitor with its texted code */
    PHONE_LOOKUP_OFF,     /* the same, and the station's own kiosks offer no look-up */
};

static inline enum phone_lookup phone_lookup_find(const struct catalogue *catalogue, const char *id)
{
    const struct station *station = catalogue_find_station(catalogue, id);
    if (station == NULL) {
        return PHONE_LOOKUP_OPEN;
    }
    return station->has_no_phone_lookup ? PHONE_LOOKUP_OFF
           : station->confirms_phones   ? PHONE_LOOKUP_BY_CODE
                                        : PHONE_LOOKUP_OPEN;
}

#endif
