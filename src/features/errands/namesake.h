/* Finds the existing errand in the guide that a new errand may duplicate. Both imported lists and
 * errands that staff add by hand use this. */
#ifndef FEATURES_ERRANDS_NAMESAKE_H
#define FEATURES_ERRANDS_NAMESAKE_H

#include <jansson.h>

#include "base/arena.h"

/* Returns an errand's Chinese name without its verb and commas, so that names from spreadsheets
 * which differ in these can be compared. */
const char *namesake_simplify(const char *name, struct arena *arena);
/* Returns whether two simplified names may mean the same errand, so that staff should be asked.
 * `old_words` are the everyday search words of the old errand. */
bool namesake_is_likely(const char *name, const char *old_name, const char *old_words);
/* Copies the English name, search words and topic from the replaced errand `old` to the new errand
 * `page`, where that lacks its own. */
void namesake_take_over(json_t *page, const json_t *old, struct arena *arena);

/* The icon of an imported errand that has not inherited one from an errand that it replaces. */
#define NAMESAKE_USUAL_ICON "doc"

#endif
