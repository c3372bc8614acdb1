/* Finds the side effects of a draft of content, which the draft's review shows: a draft may change
 * other stations, silence an alarm, or promise more than the hours allow. */
#ifndef FEATURES_STUDIO_IMPACT_H
#define FEATURES_STUDIO_IMPACT_H

#include "features/publishing/outcome.h"
#include "features/studio/state.h"

struct impact_note {
    const char *label, *line;
    const struct impact_note *next;
};

struct impact {
    const struct impact_note *notes[LANG_COUNT];
    const char **stations; /* the ids of the other stations that have an edited shared object */
    size_t stations_len;
    bool misses_stations; /* Some of the chosen stations cannot use all of the draft. */
    bool has_phones;      /* The hub serves pages for phones. Known only if an event is edited. */
};

/* Whether the member has chosen to publish the draft to this other station too. */
bool impact_goes_to(const struct studio *studio, const char *station);
/* Forecasts what becomes of the draft at another station, whose content is `before`. That gains the
 * draft's new shared objects. */
struct edit_outcome impact_try_at(const struct studio *studio, const char *station, json_t *before);

/* The result lies in the arena. */
const struct impact *impact_read(const struct studio *studio, struct store *store,
                                 struct arena *arena);

#endif
