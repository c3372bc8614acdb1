/* The interface of the module pinyin.so, which wraps the C++ library libime. The module is loaded
 * at the first pinyin query, so it costs nothing on a kiosk where no visitor types. It keeps
 * nothing from one query to the next, and it writes no file. */
#ifndef LIB_IME_DECODER_H
#define LIB_IME_DECODER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

struct decoder;

enum decoder_find {
    DECODER_SENTENCE, /* a candidate for all the letters that are understood */
    DECODER_WORD,     /* one word or character at the beginning */
    DECODER_PREFIX,   /* the first words of the best sentence */
};

struct decoder_question {
    const char *letters; /* a to z, with single apostrophes between them */
    unsigned fuzzy;      /* a set of enum entry_fuzzy */
    size_t sentences;    /* the most sentences to report */
    /* The letters spell a personal name, so it does not matter how well the last character ends a
     * sentence. */
    bool is_name;
    void *ctx;
    /* Returns a word's log10 probability, adjusted from `general`, the value that libime's general
     * language model gives. *history describes the preceding words, and this function advances it.
     * It is `start` before the first word, and 0 where nothing is known. */
    float (*weigh)(void *ctx, uint32_t *history, const char *word, size_t len, float general);
    uint32_t start;
    /* Returns whether to call `weigh` for a word although libime's general language model does not
     * have it. */
    bool (*knows)(void *ctx, const char *word, size_t len);
    /* Receives a candidate for the letters before `end`. A higher score is better. */
    void (*found)(void *ctx, enum decoder_find kind, const char *text, size_t end, float score);
    /* Receives the offset in `letters` at which each syllable of the best sentence ends. */
    void (*divided)(void *ctx, size_t end);
};

/* Loads libime's dictionary and language model. Returns NULL if a file is missing or damaged, with
 * the reason in `why`. */
struct decoder *decoder_open(const char *dictionary, const char *model, char *why, size_t why_size);
/* Converts the question's pinyin letters, and reports the candidates through its callbacks. Returns
 * false if libime failed. */
bool decoder_ask(struct decoder *decoder, const struct decoder_question *question);
void decoder_close(struct decoder *decoder);

#ifdef __cplusplus
}
#endif

#endif
