/* Content that is edited without files. A *copy* is a JSON object that has each object of content
 * under "KIND/ID", as its row has it but for a menu, whose tiles stand in one list again. It is
 * checked by the tables and rules that files are checked by. */
#ifndef CORE_CONTENT_LOAD_OBJECTS_H
#define CORE_CONTENT_LOAD_OBJECTS_H

#include "base/lang.h"
#include "core/content/load/content.h"

struct json_t;

/* A row's object for a copy; the caller owns it. NULL: the row is no JSON. */
struct json_t *content_object_of_row(const struct content_row *row);
/* A copy's object as a row holds it. The caller owns a reference, and must not change it. */
struct json_t *content_object_as_published(const char *kind, const struct json_t *object);
/* The same as text, in canonical form, in the arena. */
const char *content_object_to_row(const char *kind, const struct json_t *object,
                                  struct arena *arena);

/* What is wrong in a copy, or worth knowing. All texts are "" where they do not apply. */
struct content_problem {
    enum content_severity severity;
    const char *kind, *id;
    const char *item; /* a tile's id, or the place of a holiday from 0 */
    const char *key;
    const char *text; /* what is wrong; what to do */
    /* The keys and list places that lead to the value, as in "fields.2.label". For a missing key it
     * is the path that the key would have. */
    const char *path;
    const char *target; /* the id in a reference that leads nowhere */
    bool is_unheld;     /* It names a session that the timetable in this copy does not have. */
};
struct content_problems {
    const struct content_problem *all; /* errors first; in the arena */
    size_t n, errors;
};
/* Looks at the objects whose names are members of `touched`, and at what they can upset. */
struct content_problems content_check_copy(const struct mechanism *const *features,
                                           const struct json_t *copy, const struct json_t *touched,
                                           day_number today, enum lang lang, struct arena *arena);

#endif
