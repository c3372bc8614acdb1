/* The kinds of content that staff edit as whole objects, and their keys. The keys come from the
 * schema, so a new key is editable unless its kind's row lists it as fixed. Any thread may call. */
#ifndef CORE_CONTENT_DIFF_EDITABLE_H
#define CORE_CONTENT_DIFF_EDITABLE_H

#include "core/content/diff/copy.h"

struct section;
struct shape;

/* The groups in which the kinds are offered. */
#define EDITABLE_SHELF_LIST(X)                                                                     \
    X(OFFERS, "offers")                                                                            \
    X(STATION, "station")                                                                          \
    X(TOGETHER, "together")                                                                        \
    X(SAFETY, "safety")                                                                            \
    X(PLACES, "places")                                                                            \
    X(FIGURES, "figures")                                                                          \
    X(WORDING, "wording")
#define X(name, word) SHELF_##name,
enum editable_shelf { EDITABLE_SHELF_LIST(X) EDITABLE_SHELVES };
#undef X

struct editable_kind {
    enum content_kind kind;
    bool is_for_heads;   /* officers may edit only its daily keys */
    bool comes_and_goes; /* staff create and retire its objects */
    enum editable_shelf shelf;
    const char *fixed; /* keys that only files change, with a space on each side of each */
};
/* Returns the n-th kind in the order in which they are offered, or NULL after the last. */
const struct editable_kind *editable_at(size_t n);
/* Returns NULL if the kind is not editable. Forms for staff only count as request forms. */
const struct editable_kind *editable_find(enum content_kind kind);
bool editable_is_fixed(const struct editable_kind *editable, const char *key);
const struct section *editable_section(const struct mechanism *const *features,
                                       enum content_kind kind);
const struct shape *editable_shape(const struct mechanism *const *features, enum content_kind kind);
/* Whether an object of this kind can belong to one station, or else to all of them. */
bool editable_can_belong(const struct mechanism *const *features, enum content_kind kind,
                         bool to_all);
/* Whether a station has at most one object of this kind. */
bool editable_is_single(const struct mechanism *const *features, enum content_kind kind);
/* Whether its objects have `picture`, which is a hash, and `width` and `height` beside it. */
bool editable_has_picture(enum content_kind kind);
/* Whether the id of a new object means something, so that the editor chooses it. */
bool editable_has_chosen_id(enum content_kind kind);
/* Calls `name` for each entry of the object's lists that needs an id and has none. */
struct editable_namer {
    void (*name)(const void *context, const char *shape, const json_t *list, json_t *entry);
    const void *context;
};
void editable_name_entries(const struct mechanism *const *features, enum content_kind kind,
                           json_t *object, struct editable_namer namer);
bool editable_is_id(const char *id);
/* Returns the word of the kind whose ids must differ from this one's, or of this kind itself. */
const char *editable_rival(enum content_kind kind);

enum { EDITABLE_KEYS_MAX = 64, EDITABLE_KEY_SIZE = 48 };
/* An outermost key. A required key that holds an object is split into its members, such as
 * "repeat.weekdays", so that two editors can change one each. */
struct editable_key {
    char name[EDITABLE_KEY_SIZE];
    const struct shape *shape; /* that has the rule */
    const struct rule *rule;
};
/* Returns their number, which is 0 for a kind that is not editable. */
size_t editable_keys(const struct mechanism *const *features, enum content_kind kind,
                     struct editable_key out[EDITABLE_KEYS_MAX]);
bool editable_find_key(const struct mechanism *const *features, const struct thing *thing,
                       struct editable_key *out);

#endif
