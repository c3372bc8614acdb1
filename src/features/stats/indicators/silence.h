/* Warns that the statistics lack some days, because a kiosk has been out of contact and has not
 * uploaded its records. */
#ifndef FEATURES_STATS_INDICATORS_SILENCE_H
#define FEATURES_STATS_INDICATORS_SILENCE_H

#include "core/i18n/text.h"
#include "core/store/store.h"
#include "features/stats/indicators/months.h"

struct silence_question {
    struct store *store; /* The store must have a catalogue. */
    const char *station; /* "": all stations */
    struct months months;
    instant now;
    enum lang lang;
};

/* Returns a warning with one sentence for each out-of-contact kiosk that may still hold records of
 * these months, or NULL if there is none. */
const char *silence_say(struct silence_question question, struct arena *arena);

#endif
