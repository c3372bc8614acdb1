/* Finds the steward (the responsible staff member) of each open care file, and whether that steward
 * is in post. Hub only. */
#ifndef FEATURES_CARE_STEWARD_H
#define FEATURES_CARE_STEWARD_H

#include "base/arena.h"
#include "core/content/catalogue/departed.h"
#include "core/store/store.h"

enum care_cover {
    CARE_COVERED,    /* by an officer of the file's grid, or by a manager */
    CARE_OTHER_GRID, /* by an officer of another grid, such as a stand-in */
    CARE_UNCOVERED,  /* The file has no steward, or one who may not look after it. */
};

struct care_pairing {
    const char *person, *grid;
    const char *steward; /* "": the file is uncovered */
    const char *former;  /* the last steward before that, or "" */
    enum care_cover cover;
};

struct care_pairings {
    const struct care_pairing *all; /* by estate, building and number */
    size_t n;
};

/* Lists the station's open files, and decrypts nothing. */
struct care_pairings care_list_pairings(struct store *store, const char *station,
                                        struct colleagues staff, struct arena *arena);

#endif
