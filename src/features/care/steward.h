/* Finds the steward (the responsible staff member) of each open care file, and whether that person
 * still holds a post that may look after the file. Hub only. */
#ifndef FEATURES_CARE_STEWARD_H
#define FEATURES_CARE_STEWARD_H

#include "base/arena.h"
#include "core/content/catalogue/departed.h"
#include "core/store/store.h"

enum care_cover {
    /* looked after by a community worker of the resident's area (grid), or by a manager */
    CARE_COVERED,
    CARE_OTHER_GRID, /* looked after by a community worker of another area, such as a stand-in */
    /* The care file has no responsible staff member, or one who may not look after it. */
    CARE_UNCOVERED,
};

struct care_pairing {
    const char *person, *grid;
    /* the id of the responsible staff member; "" if `cover` is CARE_UNCOVERED */
    const char *steward;
    const char *former; /* the previous steward, or "" */
    enum care_cover cover;
};

struct care_pairings {
    const struct care_pairing *all; /* by estate, building and number */
    size_t n;
};

/* Lists the station's open care files, each with the staff member responsible for it. It decrypts
 * nothing. */
struct care_pairings care_list_pairings(struct store *store, const char *station,
                                        struct colleagues staff, struct arena *arena);

#endif
