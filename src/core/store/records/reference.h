/* Finds the records whose references a change of the content would leave dangling. Each feature
 * lists how its live records refer to the content: staff to their area (grid), a loan to its item,
 * a due time to a working day. A reference dangles if the catalogue before the change has its
 * target and the one after it does not. */
#ifndef CORE_STORE_RECORDS_REFERENCE_H
#define CORE_STORE_RECORDS_REFERENCE_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

struct reference_target {
    const struct catalogue *catalogue;
    const char *station, *id;
    enum lang lang;
    struct arena *arena;
    const struct catalogue *before; /* the catalogue in force before the change */
};

/* Describes one way in which a feature's records refer to the content. An empty row ends the
 * feature's list `references`. */
struct reference_row {
    uint64_t kinds; /* a mask of the kinds of content whose change can break the reference */
    /* Selects the station, the target's id, the number of records, and details such as the names
     * of staff or ''. It may use ?1, which is the current time. */
    const char *sql;
    /* Returns the target's name, or NULL if the catalogue does not have the target. Returns "" if
     * another reference_row reports on this target. */
    const char *(*find)(const struct reference_target *target);
    /* the warning, in which {1} is the target's name and {2} the number of records */
    enum msg message;
};

/* Functions for `find` that several features need. The id of a day is its day number. */
const char *reference_find_station(const struct reference_target *target);
const char *reference_find_grid(const struct reference_target *target);
const char *reference_find_estate(const struct reference_target *target);
/* The `find` function for a building, whose id is its number, a space and its estate's id. */
const char *reference_find_building(const struct reference_target *target);
const char *reference_find_working_day(const struct reference_target *target);

struct reference {
    const struct reference_row *row;
    const char *station, *id, *details;
    int64_t records;
    struct reference *next;
};
/* Reads into the arena all references that a change of these kinds of content can break. Returns
 * NULL if there is none. A kiosk knows only some of the records. */
const struct reference *references_read(struct store *store, uint64_t kinds, instant now,
                                        struct arena *arena);
/* Returns a sentence about the reference if the change leaves it dangling, and otherwise NULL. */
const char *reference_describe_dangling(const struct reference *reference,
                                        const struct catalogue *before,
                                        const struct catalogue *after, enum lang lang,
                                        struct arena *arena);

#endif
