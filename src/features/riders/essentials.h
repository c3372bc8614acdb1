/* The five amenities that riders expect. A station says which of them it lacks, and where the
 * nearest one is. An amenity that is merely not listed is never called missing. */
#ifndef FEATURES_RIDERS_ESSENTIALS_H
#define FEATURES_RIDERS_ESSENTIALS_H

#include "features/riders/content.h"

/* Returns the word that content files use, such as "toilet". */
const char *essentials_get_word(enum essential essential);
struct text essentials_get_name(enum essential essential);
const char *essentials_get_icon(enum essential essential);
/* The allowed values of an amenity's content key `essential`. The last one stands for
 * ESSENTIAL_COUNT. */
#define ESSENTIAL_OR_OTHER_LIST(X) ESSENTIAL_LIST(X) X(OTHER, "other")
struct json_t;
struct reader;
/* Reads which essential an amenity is. One that does not say so is recognised by its icon. */
enum essential essentials_read(struct reader *reader, const struct json_t *amenity);

struct lacking_amenity {
    const char *id; /* such as "none.toilet", which cannot be the id of any content */
    const char *icon;
    struct text name, nearest; /* `nearest` may be empty. */
    enum essential essential;
};
/* Lists the essentials that the station says it lacks, except any that it has added as an amenity
 * since. */
size_t essentials_list_lacking(const struct catalogue *catalogue, const char *station_id,
                               struct lacking_amenity out[ESSENTIAL_COUNT]);

#endif
