/* Kiosks cannot draw emoji, so the editors refuse them. */
#ifndef FEATURES_STUDIO_EMOJI_H
#define FEATURES_STUDIO_EMOJI_H

#include "base/arena.h"

/* Returns the text's first emoji in the arena, or NULL. */
const char *studio_find_emoji(const char *text, struct arena *arena);

#endif
