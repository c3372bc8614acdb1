/* The places where a resident in care can be, and the statements that an entry of the care file can
 * make about them. */
#ifndef FEATURES_CARE_WHEREABOUTS_H
#define FEATURES_CARE_WHEREABOUTS_H

#include "features/care/result.h"

enum care_place { CARE_AT_HOME, CARE_IS_AWAY, CARE_IN_HOSPITAL, CARE_IS_EVACUATED };

/* An entry says only what the words on its button said. */
enum care_says {
    /* Version 0.7 or an earlier one made it, and the result alone decides: `seen` ends every
     * absence, `phoned` all but a stay in hospital, and `away` ends no such stay. */
    CARE_SAYS_BY_RESULT,
    CARE_SAYS_NOTHING,   /* If it is a contact during an absence, the steward is asked. */
    CARE_SAYS_STILL_OUT, /* The absence goes on as it was recorded. */
    CARE_SAYS_HOME,
    CARE_SAYS_AWAY, /* away or evacuated, as the result has it, and not in hospital */
    CARE_SAYS_HOSPITAL,
    CARE_SAYS_COUNT,
};

const char *care_says_word(enum care_says says);
/* A word of a later release says nothing. */
enum care_says care_says_parse(const char *word);
/* What a button for this result says on a page that shows the resident in this place. */
enum care_says care_find_says(enum care_result result, enum care_place shown);
/* Whether an op may give this word with this result. */
bool care_says_fits(const char *word, enum care_result result);

const char *care_place_word(enum care_place place);
/* -1 when word is none of them. */
int care_place_parse(const char *word);

/* The state (enum person_state) that the entry gives the resident in the register, or -1. */
int care_find_told_state(int result, enum care_says says);

#endif
