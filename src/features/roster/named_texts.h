/* Finds the content that contains any of some names, in one pass however many they are. */
#ifndef FEATURES_ROSTER_NAMED_TEXTS_H
#define FEATURES_ROSTER_NAMED_TEXTS_H

#include "core/store/store.h"

struct named_text {
    const char *kind, *id, *body;
    const struct named_text *next;
};

/* Returns the content objects that contain any of the names, in the order of kinds and ids. */
const struct named_text *named_texts_find(struct store *store, const char *const *names, size_t n,
                                          struct arena *arena);

#endif
