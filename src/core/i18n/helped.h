/* The words for a step in a ticket's history that staff took for the visitor. */
#ifndef CORE_I18N_HELPED_H
#define CORE_I18N_HELPED_H

#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"

/* kind: of the event. helper: a name. Returns NULL if the visitor took the step alone. */
static inline const char *helped_event_words(struct arena *arena, enum lang lang, const char *kind,
                                             const char *helper)
{
    const char *words = helper[0] != '\0' ? text_word(lang, "helped_event", kind) : nullptr;
    return words != nullptr ? text_fmt(arena, lang, MSG_EVENT_HELPED, words, helper) : nullptr;
}

#endif
