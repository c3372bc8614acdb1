/* The interface of the module pinyin.so, which wraps the C++ library libime. The module is loaded
 * by the first pinyin question, so a kiosk that nobody types on pays nothing for it. It keeps
 * nothing from one question to the next, and it writes no file. */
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
    DECODER_SENTENCE, /* stands for all the letters that are understood */
    DECODER_WORD,     /* one word or character at the beginning */
    DECODER_PREFIX,   /* the first words of the best sentence */
};

struct decoder_question {
    const char *letters; /* a to z, with single apostrophes between them */
    unsigned fuzzy;      /* a set of enum entry_fuzzy */
    size_t sentences;    /* how many are reported at most */
    bool is_name;        /* it does not matter how well its last character ends a sentence */
    void *ctx;
    /* Corrects the general model's log10 probability of a word. *history describes the words before
     * it, and is moved on. It is `start` before the first word and 0 where nothing is known. */
    float (*weigh)(void *ctx, uint32_t *history, const char *word, size_t len, float general);
    uint32_t start;
    /* Whether a word is worth weighing although the general model does not have it. */
    bool (*knows)(void *ctx, const char *word, size_t len);
    /* Receives a candidate for the letters before `end`. A higher score is better. */
    void (*found)(void *ctx, enum decoder_find kind, const char *text, size_t end, float score);
    /* Receives the end of each syllable of the best sentence. */
    void (*divided)(void *ctx, size_t end);
};

/* Returns NULL if a file is missing or damaged, with the reason in `why`. */
struct decoder *decoder_open(const char *dictionary, const char *model, char *why, size_t why_size);
/* Returns false if the library failed. */
bool decoder_ask(struct decoder *decoder, const struct decoder_question *question);
void decoder_close(struct decoder *decoder);

#ifdef __cplusplus
}
#endif

#endif
