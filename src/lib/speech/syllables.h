/* The recorded Mandarin syllables of Debian's package gcin-voice, prepared so that they can be
 * played one after another. Each is decoded when it is needed. The variable YIZHAN_SYLLABLES may
 * name another folder of the same layout. One thread uses a struct syllables. */
#ifndef LIB_SPEECH_SYLLABLES_H
#define LIB_SPEECH_SYLLABLES_H

#include <stddef.h>
#include <stdint.h>

#include "base/status.h"

struct syllables;

/* Whether the recordings and their libraries are installed. It loads nothing. */
bool syllables_are_installed(char *why, size_t why_size);
/* Loads the libraries that decode the recordings and change their tempo. If something is not
 * installed, returns ERR_NOT_FOUND with a sentence in `why`. */
enum status syllables_open(struct syllables **out, char *why, size_t why_size) MUST_CHECK;
/* Frees `syllables`, which may be NULL. */
void syllables_close(struct syllables *syllables);

/* Makes the sound of a syllable such as "fa4", at VOICE_RATE_HZ. `pace` is 1 for the usual speed,
 * and at least 0.4. The samples are valid until the next call. ERR_NOT_FOUND: the syllable is
 * recorded in no tone. ERR_PARSE: its file is damaged. */
enum status syllables_make(struct syllables *syllables, const char *pinyin, size_t len, float pace,
                           const int16_t **samples, size_t *n) MUST_CHECK;
/* Wipes the last syllable's samples from memory, because they may be part of a person's name.
 * `syllables` may be NULL. */
void syllables_wipe(struct syllables *syllables);

#endif
