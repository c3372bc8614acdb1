/* The kinds of station that the wizard offers. They are read from kinds.yaml in the folder of the
 * examples, which explains its keys. Everything lies in the arena. */
#ifndef SERVICE_SETUP_KINDS_H
#define SERVICE_SETUP_KINDS_H

#include "base/status.h"
#include "core/domain/opening.h"
#include "core/parse/yaml.h"

struct station_kind {
    const char *id;
    const struct node *entry;
    struct opening_week week;
};

struct station_kinds {
    const struct node *root;
    struct station_kind *all;
    size_t n;
};

/* Reads kinds.yaml, and logs the reason for a failure. */
enum status kinds_read(struct arena *arena, struct station_kinds *out) MUST_CHECK;
/* These two return the kind of station, or the bundle of programmes, with this id, or NULL if there
 * is none. */
const struct station_kind *kinds_find(const struct station_kinds *kinds, const char *id);
const struct node *kinds_find_bundle(const struct station_kinds *kinds, const char *id);
/* Whether the YAML list `list`, which may be NULL, contains `word`. */
bool kinds_list_has(const struct node *list, const char *word);

#endif
