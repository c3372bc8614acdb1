/* How the content editor's form presents the keys of a shape, which is an object type of the schema
 * (core/content/load/check.h): which keys come first, which values a new object starts with, and
 * which keys depend on others. A key that is not named here still gets a field. It comes last if it
 * is required, and is in a collapsed section if it is optional. */
#ifndef CORE_CONTENT_LOAD_KEY_FORMS_H
#define CORE_CONTENT_LOAD_KEY_FORMS_H

#include "core/content/load/check.h"

/* All members but `shape` are lists of words with spaces between them, and may be NULL. */
struct key_form {
    const char *shape;
    /* The keys whose fields are always visible. "|" begins a row, and "#NAME" begins a group with
     * the heading editor_group.NAME. "KEY?" goes into a collapsed section, unless the object
     * already has that key, or the key selects a grid (a community worker's area) and there is a
     * choice of grids. */
    const char *front;
    /* KEY=VALUE for a new object or entry. "@NAME" is the message editor_default.NAME, "$today" is
     * the date, "$first" is the first choice, "$only" is that choice if there is no other, and each
     * "+" adds an entry to a list. */
    const char *defaults;
    /* keys that the editor fills in by itself; a copied object gets new values */
    const char *automatic;
    const char *locked;   /* KEY=VALUE pairs that cannot be changed once they are published */
    const char *category; /* the kind (`of`) of the categories that such an object may name */
    /* The order of the keys in the collapsed sections. Each "#NAME" begins a new section, with the
     * label event_fold.NAME. The unlisted keys come last. */
    const char *rest;
    /* If set, each visible text field has a box for its English beside it. The empty boxes are
     * hidden until the key named here has an English text. It is "name" for every kind that a menu
     * tile can open. */
    const char *english;
    bool explains; /* whether hints are also shown for the keys that are always in view */
    bool has_tile; /* whether a tile of a home screen can lead to such an object */
};
/* The name of the editing form for a page of the errand guide, which explains an official
 * procedure. */
#define KEY_FORM_ERRAND "errand"
/* Returns how the editing form presents the shape's keys. No list in the result is NULL. */
struct key_form key_form_of(const struct shape *shape);

/* A condition for showing keys in a form. `keys` apply only while the key `on` of the same object
 * has one of `words`, or with is_unless none of them. "-" stands for an empty value, and "1" for a
 * flag that is set. */
struct key_condition {
    const char *shapes, *keys, *on, *words;
    bool is_unless;
    const char *fallback; /* the value of a key that applies and was left empty, or NULL */
};
/* Returns the condition under which the key applies, or NULL if it always does. */
const struct key_condition *key_condition_of(const struct shape *shape, const char *key);
bool key_condition_holds(const struct key_condition *condition, const char *value);
/* Returns the next condition in the table, after `after`, that gives this key a fallback value, or
 * NULL. Pass NULL as `after` to begin. */
const struct key_condition *key_fallback_next(const struct shape *shape, const char *key,
                                              const struct key_condition *after);

bool key_list_has(const char *list, const char *word);
/* Returns the list's next word in the arena and moves past it, or returns NULL at the end. */
const char *key_list_next(const char **list, struct arena *arena);

#endif
