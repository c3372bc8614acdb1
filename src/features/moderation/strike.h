/* A manager strikes a text or a photo that should not be there. Only the hub does it.
 *
 *   strike  by station what ref part   It needs RIGHT_ADMINISTER at that station.
 *
 *   what     ref         part                       afterwards
 *   step     a ticket    the id of an op, in hex    That op's texts, note or photo are erased.
 *   concern  a ticket    words                      The board has no sentence about it.
 *   posting  its id      words, fund or step.ID     Its words say that they were struck; the other
 *                                                   parts are empty.
 *   offer    its id      what, employer, place, pay The part says that it was struck.
 *   recap    its event   words                      It has no sentence.
 *   session  its id      words                      It stays called off, for a neutral reason.
 *
 * The log keeps what no envelope held (public_words.h). The pages are strike[/WHAT[/YEAR]], which
 * lists the public texts, strike/step/TICKET, and strike/WHAT/REF/PART, which asks once more. */
#ifndef FEATURES_MODERATION_STRIKE_H
#define FEATURES_MODERATION_STRIKE_H

#include "core/pages/ledger.h"

enum strike_what {
    STRIKE_CONCERN,
    STRIKE_POSTING,
    STRIKE_OFFER,
    STRIKE_RECAP,
    STRIKE_SESSION,
    STRIKE_STEP,
    STRIKE_WHAT_COUNT
};
#define STRIKE_WHOLE "words" /* the value of `part` for a record that has only one text */

/* A text or photo that a manager can strike (erase). Its strings are in the arena. */
struct strike_target {
    const char *ref, *part;
    /* the text; "" for an entry in a request's history, whose text is in its op */
    const char *words;
    instant at;
    int64_t op; /* for an entry in a request's history: the row of its op */
};

const char *strike_what_word(enum strike_what what);
/* Parses the name of an enum strike_what. Returns -1 for an unknown word. */
int strike_what_parse(const char *word);

/* At the hub: lists the texts and photos that a manager can erase at this station, the newest
 * first, and returns how many. `ref` is the ticket number or id of the record that holds them.
 * Preset phrases are left out. */
size_t strike_list(struct store *store, enum strike_what what, const char *station, const char *ref,
                   struct arena *arena, struct strike_target **out);
/* Like strike_list, for all public texts from the day `from` until before the day `until`. */
size_t strike_list_between(struct store *store, enum strike_what what, const char *station,
                           day_number from, day_number until, struct arena *arena,
                           struct strike_target **out);
/* Returns the last day before `day` that may have a public text of this kind, or -1. */
day_number strike_find_earlier(struct store *store, enum strike_what what, const char *station,
                               day_number day);
/* Finds one text or photo that can be struck. Returns false if it does not exist, or no longer
 * does. */
bool strike_find(struct store *store, enum strike_what what, const char *station, const char *ref,
                 const char *part, struct arena *arena, struct strike_target *out);
/* At the hub: finds the station at which this request was filed. Returns false if there is no such
 * request. */
bool strike_find_station(struct store *store, const char *ticket, char out[KIOSK_ID_SIZE]);

extern const struct ledger strike_ledger;

#endif
