/* The kinds of content that staff edit as whole objects, and their keys. The keys come from the
 * schema, so a new key is editable unless the kind's `fixed` lists it. Any thread may call these
 * functions. */
#ifndef CORE_CONTENT_DIFF_EDITABLE_H
#define CORE_CONTENT_DIFF_EDITABLE_H

#include "core/content/diff/copy.h"

struct section;
struct shape;

/* The groups under which the editor lists the kinds of content. */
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
    /* only managers edit this kind, except for its keys for day-to-day matters, which community
     * workers may edit too */
    bool is_for_heads;
    bool comes_and_goes; /* staff can create and retire objects of this kind */
    enum editable_shelf shelf;
    /* The keys that only content files can change. Each has a space before and after it. */
    const char *fixed;
};
/* Returns the n-th editable kind of content, in the order in which the editor offers them, or NULL
 * after the last. */
const struct editable_kind *editable_at(size_t n);
/* Returns the editing rules for this kind of content, or NULL if staff cannot edit it. Forms that
 * only staff fill in count as request forms. */
const struct editable_kind *editable_find(enum content_kind kind);
bool editable_is_fixed(const struct editable_kind *editable, const char *key);
const struct section *editable_section(const struct mechanism *const *features,
                                       enum content_kind kind);
const struct shape *editable_shape(const struct mechanism *const *features, enum content_kind kind);
/* Returns whether an object of this kind can belong to one station or, if `to_all` is set, to all
 * stations. */
bool editable_can_belong(const struct mechanism *const *features, enum content_kind kind,
                         bool to_all);
/* Whether a station has at most one object of this kind. */
bool editable_is_single(const struct mechanism *const *features, enum content_kind kind);
/* Returns whether objects of this kind have the key `picture`, which is an image's hash, with
 * `width` and `height` beside it. */
bool editable_has_picture(enum content_kind kind);
/* Returns whether the id of a new object of this kind carries meaning, so that the person editing
 * chooses it and it is not generated. */
bool editable_has_chosen_id(enum content_kind kind);
/* editable_name_entries calls `name` for each entry of an object's lists that needs an id and has
 * none. */
struct editable_namer {
    void (*name)(const void *context, const char *shape, const json_t *list, json_t *entry);
    const void *context;
};
void editable_name_entries(const struct mechanism *const *features, enum content_kind kind,
                           json_t *object, struct editable_namer namer);
bool editable_is_id(const char *id);
/* Returns the name of the kind that shares its ids with this kind, as rooms do with events. If
 * there is none, returns this kind's own name. */
const char *editable_rival(enum content_kind kind);

enum { EDITABLE_KEYS_MAX = 64, EDITABLE_KEY_SIZE = 48 };
/* A top-level key of an object that staff can edit. A required key that holds an object is split
 * into its members, such as "repeat.weekdays", so that two editors can change one each. */
struct editable_key {
    char name[EDITABLE_KEY_SIZE];
    const struct shape *shape; /* the shape that contains the key's rule */
    const struct rule *rule;
};
/* Lists the kind's editable keys in `out` and returns their number, which is 0 for a kind that is
 * not editable. */
size_t editable_keys(const struct mechanism *const *features, enum content_kind kind,
                     struct editable_key out[EDITABLE_KEYS_MAX]);
bool editable_find_key(const struct mechanism *const *features, const struct thing *thing,
                       struct editable_key *out);

#endif
