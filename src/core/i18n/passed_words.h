/* The words for a request that an outside party has, or that was referred. */
#ifndef CORE_I18N_PASSED_WORDS_H
#define CORE_I18N_PASSED_WORDS_H

#include "core/domain/passed.h"
#include "core/i18n/text.h"

struct passed_words {
    const char *title, *line;
};

/* `passed` is not PASSED_NO. `party` is "" for an office whose name is not told. */
struct passed_words passed_say(struct arena *arena, enum lang lang, enum passed passed,
                               const char *party, instant comes_at, instant now);

/* A stored state in the words of a group of messages, or NULL if the group has none for it. */
const char *passed_say_state(enum lang lang, const char *group, const char *state,
                             bool is_referred);
/* The same for the lists of reports and concerns. */
const char *passed_say_report_state(enum lang lang, const char *state, bool is_referred);

#endif
