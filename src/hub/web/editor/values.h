/* The contents of the editor's fields, as a flat JSON object of strings. A name is the path of a
 * key, as in "repeat.every" or "fields.2.label". An empty field has no member.
 *
 * - A text has its English under PATH.en.
 * - A list of words has "1" under PATH.WORD for each word that is ticked.
 * - A list of objects has one member PATH.N for each entry. It holds the place that the entry had
 *   when the form was opened, or VALUES_NEW. */
#ifndef HUB_WEB_EDITOR_VALUES_H
#define HUB_WEB_EDITOR_VALUES_H

#include <jansson.h>

#include "base/arena.h"

/* A form field's name is this prefix plus its path. The prefix makes hub/web/drafts/draft_forms.h
 * save the field in a draft. */
#define VALUES_PREFIX "f."
/* The hidden field that holds, as JSON, the object as it was when the form was opened. */
#define VALUES_SEEN "_seen"
#define VALUES_NEW "new"

/* Parses the URL-encoded fields of a posted form into a JSON object keyed by path, and cleans up
 * pasted text. The caller owns the result. */
json_t *values_parse(const char *form, struct arena *arena);
const char *values_encode(const json_t *values, struct arena *arena);

/* Returns the text of the field at this path, or "" if it is empty. */
const char *values_get(const json_t *values, const char *path);
void values_set(json_t *values, const char *path, const char *text);
/* Returns PATH.KEY, or KEY if the path is "". */
const char *values_path(struct arena *arena, const char *path, const char *key);
const char *values_entry(struct arena *arena, const char *list, size_t place);
/* Whether the path is `top` or lies below it. */
bool values_is_within(const char *path, const char *top);

/* Counts the entries of a list, up to `most`. */
size_t values_count(const json_t *values, const char *list, size_t most, struct arena *arena);
/* Swaps the entry at index `place` of the form's list `list` with the next entry. */
void values_swap(json_t *values, const char *list, size_t place, struct arena *arena);
void values_remove(json_t *values, const char *list, size_t place, struct arena *arena);
/* These test and clear the field at this path and all fields below it. */
bool values_has_any(json_t *values, const char *path);
void values_clear(json_t *values, const char *path);

#endif
