/* The whole register in memory, for filtering, counting and finding duplicates. Hub only.
 *
 * Opening 60,000 copies (quick_copy.h) one by one takes over 100 ms. So the hub also keeps
 * one encrypted block for each building, with what a filter needs of its residents. The disk then
 * shows neither a hash of a name nor who shares a class of need. An op that changes a building
 * drops its block in the same transaction. A reader makes a missing block for itself, and the
 * writer stores it when it is idle. */
#ifndef FEATURES_RESIDENTS_LISTING_H
#define FEATURES_RESIDENTS_LISTING_H

#include "core/pages/ledger.h"
#include "features/residents/people.h"

struct listing_building {
    const char *estate, *grid; /* the grid is "" if the content has lost the estate */
    int32_t number;
};

enum listing_flag {
    LISTING_HAS_FILE = 1,    /* an open care file */
    LISTING_IS_PARTIAL = 2,  /* The sex, the date of birth or the door is not known. */
    LISTING_BEGINS_HOME = 4, /* the first of a household who still lives there */
    LISTING_IS_IN_HOSPITAL = 8,
    LISTING_HAS_ENDED = 16,
};

struct listing_row {
    const struct listing_building *building;
    const char *name, *phone, *classes;
    int32_t number;
    int32_t born;  /* see details_read_birth */
    uint32_t door; /* equal for the same unit and room; 0: not known */
    unsigned flags;
};

struct listing {
    struct listing_row *rows; /* by estate as in the content, by building and by door */
    size_t n;
};

/* The residents whom the member may see, also those who have ended and are not erased yet. It is
 * empty at a kiosk. The call's arena holds their names. */
struct listing listing_read(struct ledger_call *call);
/* The row of somebody who is not in the register yet. It refers to the details. */
struct listing_row listing_make_row(const struct listing_building *building,
                                    const struct person_details *details);

/* A part of the name, the resident's number, or the whole phone number or its last four digits. */
struct listing_words {
    const char *name, *digits;
    int64_t number;
};
struct listing_words listing_parse_words(const char *typed, struct arena *arena);
bool listing_has_words(const struct listing_row *row, const struct listing_words *words);

/* ---- writing ---- */

/* From an effect: the residents of this building have changed. */
void listing_drop(struct store *store, const char *station, const char *estate, int32_t building);
/* In the writer's batch: stores one missing block if `has_time`. Returns whether it found one. */
bool listing_catch_up(struct store *store, const struct hub_keys *keys, bool has_time);

#endif
