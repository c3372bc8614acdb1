/* Keeps the forms for inviting or joining a community team in step with the teams in the content.
 * These forms have one choice for each team, and the team's key `settles` holds the id of that
 * choice. */
#ifndef CORE_CONTENT_FACTS_TEAM_CHOICES_H
#define CORE_CONTENT_FACTS_TEAM_CHOICES_H

#include "core/content/diff/copy.h"

/* Adds, renames and removes the forms' choices for the teams that `after` has added, renamed or
 * removed. A question needs at least one choice, so the last team's is replaced by a choice that
 * names no team. */
void team_choices_follow(const json_t *before, json_t *after, struct arena *arena);

#endif
