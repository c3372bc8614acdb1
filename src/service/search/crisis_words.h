/* Finds the words of crisis_table.h in a typed text: as characters, as pinyin, in English or mixed.
 * Positions are those of typed.h. Private to this folder. */
#ifndef SERVICE_SEARCH_CRISIS_WORDS_H
#define SERVICE_SEARCH_CRISIS_WORDS_H

#include "service/search/crisis_table.h"
#include "service/search/typed.h"

enum { CRISIS_SPANS_MAX = 400 };

/* One place at which a word was found. */
struct crisis_span {
    const struct crisis_word *word;
    uint8_t start, end;
    /* The match is uncertain, because it has a typo or is a single syllable of pinyin. */
    bool is_faint;
    /* The match begins with Latin letters, or is a doubtful reading of a transcript. */
    bool is_spelt;
    bool is_misheard; /* The transcript has other characters that only sound like the word. */
};

struct crisis_spans {
    struct crisis_span all[CRISIS_SPANS_MAX];
    size_t n;
    size_t len; /* the length of the text */
    /* for each position, how many characters, syllables and English words precede it */
    uint8_t units_before[POSITIONS];
};

/* Returns every place at which a word of the crisis table occurs in the text. `is_heard` says that
 * the text is a speech transcript. The result is in the arena, which the caller must wipe. */
struct crisis_spans *crisis_words_find(struct arena *arena, const char *text, bool is_heard);

#endif
