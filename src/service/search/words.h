/* Splits a text into Chinese characters and Latin words, and stems English words. */
#ifndef SERVICE_SEARCH_WORDS_H
#define SERVICE_SEARCH_WORDS_H

#include <stddef.h>
#include <stdint.h>

enum { TOKEN_SIZE = 64 };

/* What stands between a token and the one before it. */
enum token_gap { GAP_NONE, GAP_HYPHEN, GAP_SPACE, GAP_PUNCTUATION };

/* One Chinese character, a run of letters, or a run of digits. */
struct token {
    uint32_t point;        /* the character's code point; 0 for a run */
    char text[TOKEN_SIZE]; /* a run is in lower case ASCII, with v for ü and without apostrophes */
    size_t len;
    enum token_gap gap;
};

/* Reads the token at *at and moves on. Returns false at the end. The text may be any bytes. */
bool token_next(const char **at, const char *end, struct token *out);

struct sb_stemmer;
struct sb_stemmer *stemmer_open(void);
/* Closes the stemmer and overwrites the words that it still holds. */
void stemmer_close(struct sb_stemmer *stemmer);
void stemmer_stem(struct sb_stemmer *stemmer, const char *word, char out[TOKEN_SIZE]);

/* Whether one changed, added, missing or swapped letter turns a into b. */
bool words_differ_by_one(const char *a, size_t a_len, const char *b, size_t b_len);

enum { SPELT_MAX = 7 }; /* the letters of the longest syllable, plus one extra */

bool words_is_syllable(const char *letters, size_t len);
/* Spells a syllable so that the sounds which many speakers do not tell apart are the same. */
void words_spell_plainly(const char *letters, size_t len, char out[SPELT_MAX + 1]);

#endif
