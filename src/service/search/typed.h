/* The typed text of a search, with every symbol of the index that a part of the text may stand for.
 * A position counts letters and characters, not spaces; a set of positions is a bit mask. Private
 * to this folder. */
#ifndef SERVICE_SEARCH_TYPED_H
#define SERVICE_SEARCH_TYPED_H

#include "service/search/index.h"

enum { POSITIONS = SEARCH_TYPED_MAX + 1 };

static inline uint64_t position_bit(size_t position)
{
    return UINT64_C(1) << position;
}

/* The ways in which the typed text can differ from a symbol. A slip is a typing or hearing
 * error. */
enum slip {
    SLIP_NONE,
    SLIP_RARE_READING, /* not the character's usual syllable */
    SLIP_ACCENT,       /* z for zh, in for ing, l for n and the like */
    SLIP_UNFINISHED,   /* the text ends within the syllable or word */
    /* the text ends early, although what was typed is a syllable or word itself */
    SLIP_LONGER,
    SLIP_INITIAL,      /* only the syllable's first letter */
    SLIP_HEARD_SAME,   /* a transcript has another character with the same sound */
    SLIP_HEARD_ACCENT, /* a transcript has a character whose sound differs as in SLIP_ACCENT */
    SLIP_HOMOPHONE,    /* another character with the same sound */
    SLIP_NEXT_KEY,     /* a neighbouring key, or one letter wrong in a long English word */
    SLIP_TYPO,         /* any other wrong, missing, extra or swapped letter */
    /* like SLIP_NEXT_KEY or SLIP_TYPO, but what was typed is a syllable itself */
    SLIP_OTHER_SOUND,
    SLIP_HEARD_NEAR, /* a transcript has a character with a similar sound */
    SLIP_COUNT,
};

/* One way to read the text from `start` to `end` as a symbol or a sound. */
struct step {
    uint8_t start, end;
    enum slip slip;
    const struct step *next;
};

/* The positions at which a symbol's steps start. */
struct step_starts {
    /* bit masks of the start positions, by the kind of error: only an initial letter, a typo, or
     * any other (plain) */
    uint64_t plain, initial, typo;
    uint64_t ends; /* where any of the steps ends */
};

struct typed {
    enum lang lang;
    size_t len;
    char letters[POSITIONS]; /* 0 at a Chinese character */
    /* the width of the text before each position, in letters; a character counts as three */
    float width_before[POSITIONS];
    /* Where a piece between spaces, or a run of letters, begins and ends. */
    uint64_t piece_bounds, run_bounds;
    uint64_t in_words; /* the characters of a transcript that belong to dictionary words */
    /* for each start position, the ends of correctly spelt syllables */
    uint64_t syllable_ends[POSITIONS];
    /* for each start position, the ends of skipped words; matches_find adds these */
    uint64_t skip_ends[POSITIONS];
    const struct step **of_symbol;
    const struct step *(*of_sound)[POSITIONS]; /* indexed by sound and start position */
    /* indexed by symbol; includes the steps of the symbol's sounds */
    struct step_starts *starts;
};

/* Analyses a search text into the symbols that each of its parts may stand for. `is_heard` says
 * that it is a speech transcript. The result is in the arena, which the caller must wipe. */
struct typed *typed_scan(struct arena *arena, const struct search_index *index, enum lang lang,
                         const char *text, bool is_heard);

/* Returns the start of the next part of a long text, or NULL if the part at `at` reaches the end.
 * Parts overlap by half, so that no phrase is lost at a cut. */
const char *typed_find_next_part(const char *at);

static inline float typed_width(const struct typed *typed, size_t start, size_t end)
{
    return typed->width_before[end] - typed->width_before[start];
}

#endif
