/* The places where a resident in care can be, and the statements that an entry of the care file can
 * make about them. */
#ifndef FEATURES_CARE_WHEREABOUTS_H
#define FEATURES_CARE_WHEREABOUTS_H

#include "features/care/result.h"

enum care_place { CARE_AT_HOME, CARE_IS_AWAY, CARE_IN_HOSPITAL, CARE_IS_EVACUATED };

/* What a care entry says about where the resident is. It says no more than the label of the button
 * with which staff made the entry. */
enum care_says {
    /* The entry is from version 0.7 or earlier, and its result alone decides: `seen` ends every
     * absence, `phoned` all but a stay in hospital, and `away` ends no such stay. */
    CARE_SAYS_BY_RESULT,
    /* The entry does not say where the resident is. If it is a contact during an absence, the
     * community worker is asked to find out. */
    CARE_SAYS_NOTHING,
    CARE_SAYS_STILL_OUT, /* The absence goes on as it was recorded. */
    CARE_SAYS_HOME,
    CARE_SAYS_AWAY, /* away or evacuated, as the result has it, and not in hospital */
    CARE_SAYS_HOSPITAL,
    CARE_SAYS_COUNT,
};

const char *care_says_word(enum care_says says);
/* Returns the enum care_says that the word names. An unknown word from a newer software version
 * gives CARE_SAYS_NOTHING. */
enum care_says care_says_parse(const char *word);
/* Returns what the button for this result says about where the resident is, on a page that shows
 * the resident's whereabouts as `shown`. */
enum care_says care_find_says(enum care_result result, enum care_place shown);
/* Returns whether a care entry's op may combine this result with `word`, the name of an enum
 * care_says value. */
bool care_says_fits(const char *word, enum care_result result);

const char *care_place_word(enum care_place place);
/* Returns the enum care_place that the word names, or -1. */
int care_place_parse(const char *word);

/* Returns the state (enum person_state) that a care entry gives the resident in the register, or -1
 * if it gives none. */
int care_find_told_state(int result, enum care_says says);

#endif
