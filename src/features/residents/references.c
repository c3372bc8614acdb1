/* How residents refer to the content (core/store/reference.h). */
#include <stdlib.h>

#include "core/store/reference.h"
#include "features/residents/people.h"

/* The id is the building's number, a space and the estate. The buildings of a removed estate count
 * as found, because the estate itself is reported. */
static const char *find_building(const struct reference_target *target)
{
    char *estate_id = NULL;
    long number = strtol(target->id, &estate_id, 10);
    const struct estate *estate = catalogue_find_estate(target->catalogue, estate_id + 1);
    for (size_t i = 0; estate != NULL && i < estate->buildings_len; i++) {
        if (estate->buildings[i].first <= number && number <= estate->buildings[i].last) {
            return people_building_words(target->catalogue, target->lang, estate->id,
                                         (int32_t)number, target->arena);
        }
    }
    return estate == NULL ? "" : NULL;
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
    {0},
};
const struct mechanism mechanism_people_references = {.references = references};
