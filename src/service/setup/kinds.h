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

/* It logs the reason for a failure. */
enum status kinds_read(struct arena *arena, struct station_kinds *out) MUST_CHECK;
/* These two return NULL for an unknown id. */
const struct station_kind *kinds_find(const struct station_kinds *kinds, const char *id);
const struct node *kinds_find_bundle(const struct station_kinds *kinds, const char *id);
/* Whether a list of words, which may be NULL, has this one. */
bool kinds_list_has(const struct node *list, const char *word);

#endif
