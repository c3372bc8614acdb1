/* Describes a station's facilities, which the content calls amenities, and the essential ones that
 * the station lacks. */
#ifndef SERVICE_DESCRIBE_FACILITY_H
#define SERVICE_DESCRIBE_FACILITY_H

#include "features/riders/amenity.h"
#include "service/describe/description.h"
#include "service/describe/offer_news.h"

enum facility_words { FACILITY_WHOLE, FACILITY_BRIEF };

struct listed_facility {
    /* The entry's tag has MOOD_GOOD if the facility can be used now, and no label if there is
     * nothing more to say. */
    struct description_line entry;
    const char *state; /* the tag's label, or else "available" */
    bool is_essential, is_lacking;
    enum essential lacks; /* the missing essential facility, if is_lacking */
    /* The facility is outdoors, so the site map shows its place better than words can. */
    bool is_outdoors;
};

/* Lists the station's facilities, and after them those that it lacks. */
const struct listed_facility *facility_list(const struct describer *by,
                                            const struct offer_news *news,
                                            enum facility_words words, size_t *n);
/* Describes a facility, with its state as its only fact, or an essential facility that the station
 * lacks. Returns false if the station has nothing with this id. */
bool describe_facility(const struct describer *by, const struct offer_news *news, const char *id,
                       struct description *out);

/* Returns the live state of this facility, such as a reported fault. Never returns NULL. */
const struct amenity_news *facility_find_news(const struct describer *by,
                                              const struct offer_news *news,
                                              const struct amenity *amenity);
/* Returns the facility's point on the site map, or NULL. */
const struct plan_point *facility_find_point(const struct describer *by,
                                             const struct amenity *amenity);

#endif
