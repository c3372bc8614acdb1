/* A phrase is a message whose words are stored in records, such as a ready-made note. Its stored
 * words are frozen in assets/lang/phrases.tsv and serve as its code, which kiosks of every release
 * can also show. Rewording the message therefore changes no record and no decision. Write phrases
 * with phrase_get, test them with phrase_is, and show them with text_said. */
#ifndef CORE_I18N_PHRASE_H
#define CORE_I18N_PHRASE_H

#include <stddef.h>

#include "base/arena.h"
#include "base/lang.h"
#include "core/i18n/msg.h"

struct phrase {
    enum msg msg;
    const char *words[LANG_COUNT];
};
extern const struct phrase phrase_table[];
extern const size_t phrase_table_len;

/* Returns the words to store. The message must be in the table. */
const char *phrase_get(enum lang lang, enum msg msg);
/* The same for a phrase with the placeholder {1}, and perhaps a later {2}. */
const char *phrase_fill(struct arena *arena, enum lang lang, enum msg msg, const char *first,
                        const char *second);

/* Returns the message that has or had these words, or MSG_COUNT. */
enum msg phrase_find(enum lang lang, const char *stored);
/* These take the stored Chinese. phrase_begins compares up to the first placeholder. */
bool phrase_is(const char *stored, enum msg msg);
bool phrase_begins(const char *stored, enum msg msg);

#endif
