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

/* Notes the duties and sessions that would not count, and the duties that keep a former phone. */
void survey_note_presence(struct survey *survey);
/* Notes the events that need one room at once, and those that nobody could book at the station. */
void survey_note_events(struct survey *survey);

#endif
