/* What a draft does beyond the objects that it names: it may change other stations, silence an
 * alarm, promise more than the hours allow, or be misread by older kiosks. The review says so. */
#ifndef FEATURES_STUDIO_IMPACT_H
#define FEATURES_STUDIO_IMPACT_H

#include "features/studio/state.h"

struct impact_note {
    const char *label, *line;
    const struct impact_note *next;
};

struct impact {
    const struct impact_note *notes[LANG_COUNT];
    const char **stations; /* the ids of the other stations that have an edited shared object */
    size_t stations_len;
};

/* The result lies in the arena. */
const struct impact *impact_read(const struct studio *studio, struct store *store,
                                 struct arena *arena);

#endif
