/* The forms for inviting and joining teams have one choice for each team, which the team's
 * `settles` names. */
#ifndef CORE_CONTENT_FACTS_TEAM_CHOICES_H
#define CORE_CONTENT_FACTS_TEAM_CHOICES_H

#include "core/content/diff/copy.h"

/* Adds, renames and removes the choices of the teams that `after` has added, renamed or removed.
 * A question needs a choice, so the last team's gives way to one that names no team. */
void team_choices_follow(const json_t *before, json_t *after, struct arena *arena);

#endif
