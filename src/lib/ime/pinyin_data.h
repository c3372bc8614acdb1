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

/* dir NULL: this build's. 2 ms, some 7 MB; pinyin_fini gives them back. ERR_NOT_FOUND: a file is
 * missing, its path is on the log; ERR_PARSE: libpinyin does not take the data, said likewise. */
enum status pinyin_data_open(const char *dir, pinyin_context_t **out) MUST_CHECK;

#endif
