/* What a resident reads while an outside party has her request, at a kiosk and on her phone. */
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

#endif
