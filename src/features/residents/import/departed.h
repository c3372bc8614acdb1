/* The residents who have moved away, died or been erased, so that importing an old table does not
 * bring them back. They are known only by short hashes of their details (quick_copy.h). */
#ifndef FEATURES_RESIDENTS_IMPORT_DEPARTED_H
#define FEATURES_RESIDENTS_IMPORT_DEPARTED_H

#include "features/residents/import/people_plan.h"
#include "features/residents/quick_copy.h"

struct departed {
    const struct copy_key *key;
    struct lookup entries;               /* by building and name, and by name and day of birth */
    struct departed_building *buildings; /* the buildings in which any departed resident lived */
};

/* Adds a current or former register entry of a departed resident. The arguments must outlive
 * `departed`. */
void departed_add(struct departed *departed, const struct person *person, const char *estate,
                  int32_t building, struct person_marks marks);

struct departed_match {
    const struct person *person; /* NULL if no departed resident can be this person */
    /* Besides the name, the birth date, phone number or building agrees, which is the test used for
     * living residents. Otherwise the row may be about a namesake. */
    bool is_sure;
};
struct departed_match departed_find(const struct departed *departed,
                                    const struct listed_person *listed);

#endif
