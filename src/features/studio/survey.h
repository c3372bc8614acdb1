/* The state shared by the files that describe a draft's side effects (impact.h). Private to this
 * folder. */
#ifndef FEATURES_STUDIO_SURVEY_H
#define FEATURES_STUDIO_SURVEY_H

#include "core/i18n/text.h"
#include "features/studio/impact.h"

struct survey {
    const struct studio *studio;
    struct store *store;
    const struct catalogue *before, *after;
    struct arena *arena;
    enum lang lang;
    const struct impact_note **tail;
};

static inline void add_note(struct survey *survey, const char *label, const char *line)
{
    struct impact_note *note = arena_alloc(survey->arena, sizeof *note);
    *note = (struct impact_note){label, line, nullptr};
    *survey->tail = note;
    survey->tail = &note->next;
}

static inline const char *join(const struct survey *survey, const char *list, const char *more)
{
    return list == nullptr
               ? more
               : text_join(survey->arena, survey->lang, (const char *[]){list, more}, 2);
}

/* Warns about duties and sessions that would have no effect, and about duties that still have a
 * former phone number. */
void survey_note_presence(struct survey *survey);
/* Warns about events that need the same room at the same time, and events that nobody could book at
 * the station. */
void survey_note_events(struct survey *survey);

#endif
