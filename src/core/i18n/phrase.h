/* A phrase is a translated message whose text is stored in records, such as a ready-made note. The
 * stored text is frozen in assets/lang/phrases.tsv and serves as the phrase's identifier, while
 * kiosks of any version can still display it. Rewording the message therefore changes no record and
 * no decision. Write phrases with phrase_get, test them with phrase_is, and show them with
 * text_said. */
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

/* Returns the frozen text under which this message is stored in records. The message must be in
 * phrase_table. */
const char *phrase_get(enum lang lang, enum msg msg);
/* Like phrase_get, for a phrase with the placeholder {1}, and perhaps a later {2}. */
const char *phrase_fill(struct arena *arena, enum lang lang, enum msg msg, const char *first,
                        const char *second);

/* Returns the message whose present or former text is `stored`, or MSG_COUNT if there is none. */
enum msg phrase_find(enum lang lang, const char *stored);
/* These test whether a record's stored Chinese text is this phrase. phrase_begins compares only up
 * to the first placeholder. */
bool phrase_is(const char *stored, enum msg msg);
bool phrase_begins(const char *stored, enum msg msg);

#endif
