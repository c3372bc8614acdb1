/* Says which days the figures lack, because a kiosk has not handed over its records. */
#ifndef FEATURES_STATS_INDICATORS_SILENCE_H
#define FEATURES_STATS_INDICATORS_SILENCE_H

#include "core/i18n/text.h"
#include "core/store/store.h"
#include "features/stats/indicators/months.h"

struct silence_question {
    struct store *store; /* It has a catalogue. */
    const char *station; /* "": all stations */
    struct months months;
    instant now;
    enum lang lang;
};

/* Returns a sentence for each kiosk that may hold records of these months, or NULL. */
const char *silence_say(struct silence_question question, struct arena *arena);

#endif
