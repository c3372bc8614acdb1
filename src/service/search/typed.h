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

/* How the typed text differs from a symbol. */
enum slip {
    SLIP_NONE,
    SLIP_RARE_READING, /* not the character's usual syllable */
    SLIP_ACCENT,       /* z for zh, in for ing, l for n and the like */
    SLIP_UNFINISHED,   /* the text ends within the syllable or word */
    SLIP_LONGER,       /* the same, although what was typed is a syllable or word itself */
    SLIP_INITIAL,      /* only the syllable's first letter */
    SLIP_HEARD_SAME,   /* a transcript has another character with the same sound */
    SLIP_HEARD_ACCENT, /* … or with a sound that differs as in SLIP_ACCENT */
    SLIP_HOMOPHONE,    /* another character with the same sound */
    SLIP_NEXT_KEY,     /* a neighbouring key, or one letter wrong in a long English word */
    SLIP_TYPO,         /* any other wrong, missing, extra or swapped letter */
    SLIP_OTHER_SOUND,  /* either of those two, although what was typed is a syllable itself */
    SLIP_HEARD_NEAR,   /* a transcript has a character with a similar sound */
    SLIP_COUNT,
};

/* The text from start to end may be read as a symbol or a sound. */
struct step {
    uint8_t start, end;
    enum slip slip;
    const struct step *next;
};

/* The positions at which a symbol's steps start. */
struct step_starts {
    uint64_t plain, initial, typo; /* by slip; plain are all that are neither of the others */
    uint64_t ends;                 /* where any of the steps ends */
};

struct typed {
    enum lang lang;
    size_t len;
    char letters[POSITIONS];       /* 0 at a Chinese character */
    float width_before[POSITIONS]; /* in letters; a character counts as three */
    /* Where a piece between spaces, or a run of letters, begins and ends. */
    uint64_t piece_bounds, run_bounds;
    uint64_t in_words; /* the characters of a transcript that belong to dictionary words */
    uint64_t syllable_ends[POSITIONS]; /* by start; of correctly spelt syllables */
    uint64_t skip_ends[POSITIONS];     /* by start; of skipped words, which matches_find adds */
    const struct step **of_symbol;
    const struct step *(*of_sound)[POSITIONS]; /* by sound and start */
    struct step_starts *starts;                /* by symbol, including the steps of its sounds */
};

/* The result is in the arena, which the caller must wipe. */
struct typed *typed_scan(struct arena *arena, const struct search_index *index, enum lang lang,
                         const char *text, bool is_heard);

/* A long text is read in parts that overlap by half, so that no phrase is lost at a cut. Returns
 * NULL if the part that begins here reaches the end of the text. */
const char *typed_find_next_part(const char *at);

static inline float typed_width(const struct typed *typed, size_t start, size_t end)
{
    return typed->width_before[end] - typed->width_before[start];
}

#endif
