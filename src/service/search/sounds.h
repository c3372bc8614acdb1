/* Says which characters a speech recogniser may have written in place of others. A sound is an
 * index into tone_names. Private to this folder. */
#ifndef SERVICE_SEARCH_SOUNDS_H
#define SERVICE_SEARCH_SOUNDS_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"

enum likeness {
    LIKENESS_NONE,
    LIKENESS_NEAR,   /* a similar initial or a similar final, as in ban and pan */
    LIKENESS_ACCENT, /* z for zh, in for ing, l for n and the like */
    LIKENESS_SAME,
};

struct sound_parts;

/* Splits every sound into its initial and its final, for sounds_compare. */
const struct sound_parts *sounds_split_all(struct arena *arena);
enum likeness sounds_compare(const struct sound_parts *parts, size_t a, size_t b);

/* Whether the character b can be read with the usual syllable and tone of a. */
bool sounds_share_tone(uint32_t a, uint32_t b);

/* Whether the character at this place of the text forms a dictionary word with a neighbour. Such a
 * character was probably heard correctly. */
bool sounds_is_in_word(const char *text, const char *at);

#endif
