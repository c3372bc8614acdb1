/* yizhanctl's English sentences in a Chinese locale. A sentence is looked up, with its values in
 * place, in assets/lang/ctl/sentences.zh.po, so the reasons that lower layers give are found too.
 * One that is not there stays English.
 *
 * Errors, warnings and help follow the locale. Standard output does so only on a terminal, because
 * scripts read it from a pipe or a file. Print codes, keys and JSON with printf. */
#ifndef CTL_COMMON_SAY_H
#define CTL_COMMON_SAY_H

#include <stddef.h>

#include "base/arena.h"
#include "base/lang.h"

enum lang ctl_lang_of_locale(void);
enum lang ctl_lang_of_output(void);

/* Returns the text in the locale's language; that may be `english` itself. */
const char *ctl_translate(struct arena *arena, const char *english);

/* Like printf, but translates the text into the locale's language. */
void ctl_say(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Like ctl_say, but prints to stderr. */
void ctl_tell(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* An English sentence and its Chinese. The build makes the table of these from the translation
 * catalogue. */
struct ctl_sentence {
    const char *english, *chinese;
};
extern const struct ctl_sentence ctl_sentences[];
extern const size_t ctl_sentences_len;

#endif
