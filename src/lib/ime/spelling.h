/* Turns letters into candidates. libime's general language model (decoder.h) is mixed with a model
 * of the local wording (wording.h). Nothing is learned from questions or saved. One thread. */
#ifndef LIB_IME_SPELLING_H
#define LIB_IME_SPELLING_H

#include "lib/ime/entry.h"

struct spelling;

/* ERR_NOT_FOUND: the module or its data cannot be loaded, and the log says why. */
enum status spelling_create(const struct entry_options *options, struct spelling **out) MUST_CHECK;
/* letters has at most ENTRY_LETTERS_MAX bytes. ERR_IO: the library failed. */
enum status spelling_ask(struct spelling *spelling, const char *letters, enum entry_fuzzy fuzzy,
                         enum entry_purpose purpose, struct entry_answer *out) MUST_CHECK;
void spelling_destroy(struct spelling *spelling);

#endif
