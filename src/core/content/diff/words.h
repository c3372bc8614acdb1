/* Things and edits as staff read them, the same at a terminal and at the counter's PC. All texts
 * are static or in the arena. */
#ifndef CORE_CONTENT_DIFF_WORDS_H
#define CORE_CONTENT_DIFF_WORDS_H

#include "core/content/diff/edit.h"

struct wording {
    const struct mechanism *const *features;
    const json_t *copy; /* where names are looked up */
    enum lang lang;
    day_number today;
    struct arena *arena;
};

/* "Mon 28 Dec", with the year where that is far. */
const char *words_of_day(const struct wording *wording, day_number day);
/* The text on one line, cut to so many characters. */
const char *words_brief(const struct wording *wording, const char *text, size_t most);
/* Quotes a text briefly, from just before the place where it differs from the other one. */
const char *words_quote_change(const struct wording *wording, const json_t *text,
                               const json_t *other);
/* From its `from` until its `until`; "" where it has neither. */
const char *words_of_span(const struct wording *wording, const json_t *object);
/* Of an object, whether the copy has it or not: "Home for riders", "Notice “…”". */
const char *words_of_object(const struct wording *wording, const char *kind, const json_t *object);
/* The same with its kind, as in: Room “Reading room”. */
const char *words_with_kind(const struct wording *wording, const char *kind, const json_t *object);
/* Of what has the thing: its object, or its tile or holiday. */
const char *words_of_holder(const struct wording *wording, const struct thing *thing);
/* value NULL: that it has none. */
const char *words_of_value(const struct wording *wording, const struct thing *thing,
                           const json_t *value);
/* When a tile is not shown, briefly; "": from today on it always is. */
const char *words_of_showing(const struct wording *wording, const json_t *tile);

/* What it does in one sentence, and where. */
struct edit_words {
    const char *what, *where;
};
struct edit_words words_of_edit(const struct wording *wording, const struct edit *edit);
/* The same of one that only files can make (core/content/diff/difference.h). */
struct edit_words words_of_difference(const struct wording *wording, const struct edit *edit);

#endif
