/* Keeps the copies of a fact in step when an edit changes it:
 *
 * - A service and the event or form that it opens share the details in which they agreed.
 * - A new name also replaces a longer or shorter form of the old one, such as 理发日 for 理发.
 * - The English of a plain price follows the Chinese.
 * - A `when` that only stated the days and hours states the new ones.
 * - "Within 3 working days" in a form's, service's or tile's sentences follows the time limit.
 * - A form's choice of teams follows the teams (team_choices.h).
 *
 * A text that the edit has changed itself is left alone, and so is another station's object. */
#ifndef CORE_CONTENT_FACTS_FOLLOW_H
#define CORE_CONTENT_FACTS_FOLLOW_H

#include "core/content/diff/copy.h"

/* Whether an edit's consequences may reach request forms. They must not unless the editor is a
 * manager, because only managers may change forms. */
enum follow_scope { FOLLOW_EVERYWHERE, FOLLOW_OUTSIDE_FORMS };

/* Carries the changes between `before` and `after` over to the other objects in `after` that repeat
 * the changed facts. */
void follow_changes(const json_t *before, json_t *after, enum follow_scope scope,
                    struct arena *arena);
/* Rewrites each of the form's texts that promise a time limit so that it matches the present limit,
 * provided that the text is still the one copied from `model` or suggested by the content editor.
 * This is for new forms and urgency levels, which have no earlier version. `model` may be NULL. */
void follow_new_limits(const json_t *model, json_t *form, struct arena *arena);
/* Returns whether the service opens only the object `target` (KIND/ID), and no other service opens
 * it. */
bool follow_is_only_way(const json_t *content, const json_t *service, const char *target);
/* Returns whether the service is the only way to an event, and states no detail that the event
 * lacks or words differently. Staff then edit both in the event's form. */
bool follow_is_part_of_event(const json_t *content, const char *service);

#endif
