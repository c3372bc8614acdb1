/* Opens libpinyin, which tells reading.c how words are pronounced. It uses Debian's data, and an
 * empty user dictionary that is never written. */
#ifndef LIB_IME_PINYIN_DATA_H
#define LIB_IME_PINYIN_DATA_H

#include <stdbool.h>

/* libpinyin's header defines these instead of declaring them; weak, they may stand in every file
 * that includes it. */
#pragma weak null_token
#pragma weak sentence_start
#pragma weak token_min
#pragma weak token_max
#pragma weak c_separate

#include <glib.h>
#include <pinyin.h>

#include "base/status.h"

/* The library is loaded when it is first needed, because it and the libraries behind it would slow
 * every start. It then stays loaded. */
struct pinyin_calls {
    __typeof__(pinyin_init) *init;
    __typeof__(pinyin_fini) *fini;
    __typeof__(pinyin_alloc_instance) *alloc_instance;
    __typeof__(pinyin_free_instance) *free_instance;
    __typeof__(pinyin_phrase_segment) *phrase_segment;
    __typeof__(pinyin_get_phrase_token) *get_phrase_token;
    __typeof__(pinyin_get_pinyin_string) *get_pinyin_string;
    __typeof__(pinyin_token_get_phrase) *token_get_phrase;
    __typeof__(pinyin_token_get_n_pronunciation) *token_get_n_pronunciation;
    __typeof__(pinyin_token_get_nth_pronunciation) *token_get_nth_pronunciation;
};

/* dir NULL: this build's. 2 ms, some 7 MB; calls->fini gives them back. ERR_NOT_FOUND: a file is
 * missing, its path is on the log; ERR_PARSE: libpinyin does not take the data, said likewise. */
enum status pinyin_data_open(const char *dir, struct pinyin_calls *calls,
                             pinyin_context_t **out) MUST_CHECK;

#endif
