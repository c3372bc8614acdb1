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
    /* the ids of the housing estate and its area; `grid` is "" if the estate is no longer in the
     * content */
    const char *estate, *grid;
    int32_t number;
};

enum listing_flag {
    LISTING_HAS_FILE = 1,    /* the resident has an open care file */
    LISTING_IS_PARTIAL = 2,  /* The sex, the date of birth or the flat's number is not known. */
    LISTING_BEGINS_HOME = 4, /* the first resident of a household who still lives there */
    LISTING_IS_IN_HOSPITAL = 8,
    LISTING_HAS_ENDED = 16,
};

struct listing_row {
    const struct listing_building *building;
    const char *name, *phone, *classes;
    int32_t number;
    int32_t born;  /* the date of birth, encoded as by details_read_birth */
    uint32_t door; /* a hash that is equal for the same unit and room; 0 if they are unknown */
    unsigned flags;
};

struct listing {
    /* sorted by estate in the content's order, then by building and door */
    struct listing_row *rows;
    size_t n;
};

/* Returns the residents whom the member may see, including those who have moved away or died and
 * are not erased yet. The list is empty at a kiosk. The call's arena holds their names. */
struct listing listing_read(struct ledger_call *call);
/* Returns a row for somebody who is not in the register yet. The row points into `details`. */
struct listing_row listing_make_row(const struct listing_building *building,
                                    const struct person_details *details);

/* A search of the register: a part of the name, the resident number, or the whole phone number or
 * its last four digits. */
struct listing_words {
    const char *name, *digits;
    int64_t number;
};
struct listing_words listing_parse_words(const char *typed, struct arena *arena);
bool listing_has_words(const struct listing_row *row, const struct listing_words *words);

/* ---- writing ---- */

/* Drops the cached list of this building's residents. Call it from the effect of an op that changes
 * them. */
void listing_drop(struct store *store, const char *station, const char *estate, int32_t building);
/* In the writer thread's transaction: if `has_time`, builds and stores the cached list of residents
 * for one building that lacks it. Returns whether any building lacked it. */
bool listing_catch_up(struct store *store, const struct hub_keys *keys, bool has_time);

#endif
