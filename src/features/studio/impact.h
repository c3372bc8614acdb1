/* Finds the side effects of a draft of content, which its review page shows: a draft may change
 * other stations, stop a form from raising an alarm, or promise time limits that the station's
 * hours cannot keep. */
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
    /* Whether the hub serves pages for phones. It is set only if the draft edits an event. */
    bool has_phones;
};

/* Whether the member has chosen to publish the draft to this other station too. */
bool impact_goes_to(const struct studio *studio, const char *station);
/* Predicts the result of publishing the draft at another station, whose content is `before`. The
 * draft's new shared objects are added to `before`. */
struct edit_outcome impact_try_at(const struct studio *studio, const char *station, json_t *before);

/* Finds the side effects of the studio's draft. The result is allocated in the arena. */
const struct impact *impact_read(const struct studio *studio, struct store *store,
                                 struct arena *arena);

#endif
