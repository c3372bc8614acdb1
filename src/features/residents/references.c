/* Lists the content that residents refer to (core/store/records/reference.h). */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/residents/content.h"

/* Looks up a building that residents refer to. The buildings of a removed estate count as found,
 * because the missing estate itself is reported. */
static const char *find_building(const struct reference_target *target)
{
    return catalogue_find_estate(target->catalogue, strchr(target->id, ' ') + 1) != nullptr
               ? reference_find_building(target)
               : "";
}

static const char *find_class(const struct reference_target *target)
{
    for (size_t i = 0; i < catalogue_len(target->catalogue, CONTENT_HARDSHIP); i++) {
        const struct hardship *hardship = &catalogue_hardships(target->catalogue)[i];
        if (str_equal(hardship->id, target->id) &&
            catalogue_is_for(hardship->station, target->station)) {
            return text_in(hardship->name, target->lang);
        }
    }
    return nullptr;
}

static const struct reference_row references[] = {
    {KIND(ESTATE),
     "SELECT station, estate, count(*), '' FROM resident"
     " WHERE state NOT IN('moved', 'died') GROUP BY 1, 2",
     reference_find_estate, MSG_DANGLING_RESIDENTS},
    {KIND(ESTATE),
     "SELECT station, building || ' ' || estate, count(*), '' FROM resident"
     " WHERE state NOT IN('moved', 'died') GROUP BY station, estate, building",
     find_building, MSG_DANGLING_RESIDENTS},
    /* A resident's classes of need are encrypted, so every resident counts as possibly referring to
     * each class. */
    {KIND(HARDSHIP),
     "SELECT p.station, c.id, p.n, '' FROM (SELECT station, count(*) AS n FROM resident"
     " WHERE state NOT IN('moved', 'died') GROUP BY 1) AS p JOIN content c ON c.kind = 'hardship'",
     find_class, MSG_DANGLING_CLASSES},
    {0},
};
const struct mechanism mechanism_people_references = {.references = references};
