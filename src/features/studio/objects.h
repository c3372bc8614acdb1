/* Creating, changing and retiring whole objects of content in a member's draft: activities,
 * services, request forms and so on. An object is JSON with the keys that a content file has for
 * it. A text is a string, or {"zh", "en"} if it has English.
 *
 * These calls work on an open studio (features/studio/studio.h). As after a touch, the caller keeps
 * the draft afterwards (studio_take_draft). The review page, STUDIO_REVIEW, describes the draft,
 * settles conflicts and publishes it. All texts that are returned are static or in the arena. */
#ifndef FEATURES_STUDIO_OBJECTS_H
#define FEATURES_STUDIO_OBJECTS_H

#include <jansson.h>

#include "core/content/load/content.h"
#include "features/studio/studio.h"

/* ---- reading ---- */

/* Writes to `out` the kinds of content that the staff member may edit, in display order, and
 * returns their number. */
size_t objects_kinds(const struct studio *studio, enum content_kind out[CONTENT_KIND_COUNT]);
bool objects_may_edit(const struct studio *studio, enum content_kind kind);
/* Returns whether the staff member may create an object of this kind. It is false for a kind that
 * can only be changed, such as the station itself, and for a kind limited to one object if the
 * draft already has it. */
bool objects_may_create(const struct studio *studio, enum content_kind kind);
/* Returns whether the staff member can edit this top-level key. Keys that nobody can edit, such as
 * a station's printer, keep their values whatever is passed to objects_put. The id is never
 * editable, except that of a new calendar or text. */
bool objects_may_edit_key(const struct studio *studio, enum content_kind kind, const char *key);
/* Returns the number of the draft's objects of this kind, as objects_list would. */
size_t objects_count(const struct studio *studio, enum content_kind kind);

enum object_state { OBJECT_PUBLISHED, OBJECT_NEW, OBJECT_CHANGED };
struct object_entry {
    const char *id, *name;
    enum object_state state; /* the object's state in the draft */
    bool is_shared;          /* whether all stations share the object */
    bool may_edit, may_retire;
    /* bit mask: 1 << enum visitor for each non-seasonal home screen with a tile for the object */
    unsigned homes;
};
/* Lists the draft's objects of this kind in the order of their files, and returns their number. It
 * also works for a kind that cannot be edited. */
size_t objects_list(const struct studio *studio, enum content_kind kind, enum lang lang,
                    struct arena *arena, const struct object_entry **out);
/* Describes the draft's object with this id in *out. Returns false if there is no such object. */
bool objects_find(const struct studio *studio, enum content_kind kind, const char *id,
                  enum lang lang, struct arena *arena, struct object_entry *out);
bool objects_may_edit_one(const struct studio *studio, enum content_kind kind, const char *id);
/* Returns the draft's object without the internal fields that content files lack (`order`,
 * `station`), or NULL. The caller owns it and may change it. To duplicate an object, pass the
 * result to objects_put without an id. */
json_t *objects_get(const struct studio *studio, enum content_kind kind, const char *id);

struct object_tile {
    const char *id, *name;
};
struct object_home {
    /* the tiles in screen order, without those in the home screen's button bar */
    const struct object_tile *tiles;
    size_t n;
    bool is_full; /* whether a further tile would have to replace an existing one */
};
/* Describes the draft's usual home screen for these visitors. Returns false if there is none. */
bool objects_find_home(const struct studio *studio, enum visitor visitor, enum lang lang,
                       struct arena *arena, struct object_home *out);

/* ---- changing ---- */

/* Where a new tile goes on a home screen. */
struct object_place {
    /* the id of the tile whose place the new tile takes; NULL appends the new tile */
    const char *tile;
    bool replaces; /* whether the tile at that place is removed, instead of moving on by one */
};

struct object_change {
    enum content_kind kind;
    const char
        /* the object to change; NULL or "" creates one. A new calendar or text gives its "id" in
         * `object`. */
        *id;
    /* The object's new state. Keys that are left out are removed. List entries that need an id and
     * have none get one, and a stock item's `group` and a queue's `letter` are generated too.
     * Free-text questions are marked as personal data. */
    const json_t *object;
    /* Optional: the object as the editor saw it when the form was opened. If given, only the keys
     * that differ from it are set, and a key that a colleague has changed meanwhile is reported as
     * a problem. For a new object this is the original that it was copied from, and the copy may
     * not be less private. */
    const json_t *seen;
    /* bit mask: 1 << enum visitor for each home screen that is to get a tile for the object */
    unsigned homes;
    struct object_place places[VISITOR_COUNT];
    /* whether the new object, or the change to a shared form, applies to all stations */
    bool is_shared;
};

struct object_problem {
    enum content_severity severity;
    /* The location of the problem, as keys and 0-based list indexes: "name", "repeat.weekdays" or
     * "fields.2.options.0.name". A missing key has the path that it would have, and a text's path
     * has no language. "" is the whole object, and OBJECT_PATH_HOMES its new tiles. */
    const char *path;
    const char *text;
};
#define OBJECT_PATH_HOMES "homes"

struct object_result {
    /* the object's id, which is generated for a new object */
    const char *id;
    const struct object_problem *problems; /* errors come first */
    /* the numbers of problems and of errors; any error leaves the draft unchanged */
    size_t n, errors;
    bool is_step; /* whether objects_put has changed the draft */
};

/* Checks the change against the rules of `yizhanctl check` and the staff member's rights, without
 * changing the draft. If `content` is not NULL, it gets a copy of the content
 * (core/content/diff/copy.h) with the draft and the change, for a preview. The caller owns that
 * copy, which is NULL if there are errors. */
struct object_result objects_try(const struct studio *studio, const struct object_change *change,
                                 enum lang lang, struct arena *arena, json_t **content);
/* Checks the change as objects_try does and, if it has no error, makes it one undoable step of the
 * draft. */
struct object_result objects_put(struct studio *studio, const struct object_change *change,
                                 enum lang lang, struct arena *arena);
/* Undoes the draft's last change. Call it if storing the changed draft has failed. */
void objects_undo(struct studio *studio);
/* Gives an id to each entry of the object's lists that needs one and has none. objects_put does
 * this too, but the editing page calls it earlier, so that a question's option can refer to an
 * urgency level that was just added. */
void objects_name_entries(const struct studio *studio, enum content_kind kind, json_t *object);

/* ---- retiring, and the people who are affected ---- */

struct object_sentences {
    const char *const *all;
    size_t n;
};
struct object_user {
    enum content_kind kind;
    const char *id, *name;
};
struct object_retirement {
    struct object_sentences obstacles; /* the reasons why the object cannot be retired */
    /* the other changes that retiring makes, such as removing the object's tiles */
    struct object_sentences also;
    /* the objects that block the retirement and that the member can edit or retire */
    const struct object_user *users;
    size_t users_len;
};
/* Returns the obstacles to retiring (removing) the object, and the other changes that this would
 * make. Changes nothing. */
struct object_retirement objects_try_retire(const struct studio *studio, enum content_kind kind,
                                            const char *id, enum lang lang, struct arena *arena);
/* Retires the object as one undoable step of the draft, unless there is an obstacle. */
struct object_retirement objects_retire(struct studio *studio, enum content_kind kind,
                                        const char *id, enum lang lang, struct arena *arena);

/* Says whose bookings, open requests, loans and queue numbers the draft affects. The review page
 * shows the same sentences. Call studio_follow after the last change. */
struct object_sentences objects_affected(const struct studio *studio, enum lang lang,
                                         struct arena *arena);

/* ---- publishing ---- */

/* Starts publishing the draft, as the review page's main button does. If the result's `body` is not
 * NULL, the caller submits it as an op and then calls studio_answered. Otherwise the result's
 * `path` is the review page, which says what prevents publishing. */
struct studio_next objects_publish(struct studio *studio, enum lang lang);

#endif
