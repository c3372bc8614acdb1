/* The text for an event in a ticket's history that a staff member performed on the visitor's
 * behalf. */
#ifndef CORE_I18N_HELPED_H
#define CORE_I18N_HELPED_H

#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"

/* Returns the history line for a ticket event of this `kind` that the staff member named `helper`
 * performed for the visitor. Returns NULL if `helper` is "", or if the kind has no such text. */
static inline const char *helped_event_words(struct arena *arena, enum lang lang, const char *kind,
                                             const char *helper)
{
    const char *words = helper[0] != '\0' ? text_word(lang, "helped_event", kind) : nullptr;
    return words != nullptr ? text_fmt(arena, lang, MSG_EVENT_HELPED, words, helper) : nullptr;
}

#endif
