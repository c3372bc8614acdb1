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

/* Fills in the kinds that this member may edit, in the order in which to offer them. Returns their
 * number. */
size_t objects_kinds(const struct studio *studio, enum content_kind out[CONTENT_KIND_COUNT]);
bool objects_may_edit(const struct studio *studio, enum content_kind kind);
/* False also for a kind that is only changed, such as the station itself, and for one of which the
 * draft has the only one that there can be. */
bool objects_may_create(const struct studio *studio, enum content_kind kind);
/* Whether the member can edit this outermost key. An object keeps its values of the keys that
 * nobody can edit, such as a station's printer, whatever is put. The id is never editable, except
 * that of a new calendar or text. */
bool objects_may_edit_key(const struct studio *studio, enum content_kind kind, const char *key);
/* Counts what objects_list would list. */
size_t objects_count(const struct studio *studio, enum content_kind kind);

enum object_state { OBJECT_PUBLISHED, OBJECT_NEW, OBJECT_CHANGED };
struct object_entry {
    const char *id, *name;
    enum object_state state; /* in the draft */
    bool is_shared;          /* all stations have it */
    bool may_edit, may_retire;
    unsigned homes; /* 1 << enum visitor for each usual home screen that has a tile for it */
};
/* Lists the draft's objects of any kind, also of one that cannot be edited, in the order of their
 * files. Returns their number. */
size_t objects_list(const struct studio *studio, enum content_kind kind, enum lang lang,
                    struct arena *arena, const struct object_entry **out);
/* Returns false if the draft has no such object. */
bool objects_find(const struct studio *studio, enum content_kind kind, const char *id,
                  enum lang lang, struct arena *arena, struct object_entry *out);
bool objects_may_edit_one(const struct studio *studio, enum content_kind kind, const char *id);
/* Returns the draft's object without the members that no file has (`order`, `station`), or NULL.
 * The caller owns it and may change it. To copy an object, put this with no id. */
json_t *objects_get(const struct studio *studio, enum content_kind kind, const char *id);

struct object_tile {
    const char *id, *name;
};
struct object_home {
    const struct object_tile *tiles; /* in the order of the screen, without the bar */
    size_t n;
    bool is_full; /* a further tile must replace one of them */
};
/* Describes the draft's usual home screen for these visitors. Returns false if there is none. */
bool objects_find_home(const struct studio *studio, enum visitor visitor, enum lang lang,
                       struct arena *arena, struct object_home *out);

/* ---- changing ---- */

/* Where a new tile goes on a home screen. */
struct object_place {
    const char *tile; /* the id of the tile whose place it takes; NULL: it comes last */
    bool replaces;    /* that tile is removed, instead of moving one place on */
};

struct object_change {
    enum content_kind kind;
    const char
        *id; /* NULL or "" creates an object. A new calendar or text has its "id" in object. */
    /* Keys that are left out are removed. Entries of lists that need an id and have none get one,
     * and so do a stock item's `group` and a queue's `letter`. Free text is made personal. */
    const json_t *object;
    /* Optional: the object as the editor saw it when the form was opened. Then only the keys that
     * differ from it are set, and a key that a colleague has changed meanwhile is a problem.
     * For a new object this is its model, and the copy may not be less private than that. */
    const json_t *seen;
    unsigned homes; /* 1 << enum visitor for each home screen that is to get a tile for it */
    struct object_place places[VISITOR_COUNT];
    bool is_shared; /* a new object, or the change of a shared form, is for all stations */
};

struct object_problem {
    enum content_severity severity;
    /* The keys and list places from 0 that lead to the value, as in "name", "repeat.weekdays" or
     * "fields.2.options.0.name". A missing key has the path that it would have. A text's path has
     * no language. "" is the object as a whole, and OBJECT_PATH_HOMES its new tiles. */
    const char *path;
    const char *text;
};
#define OBJECT_PATH_HOMES "homes"

struct object_result {
    const char *id;                        /* of the object, also of a new one */
    const struct object_problem *problems; /* errors come first */
    size_t n, errors;                      /* with an error, the draft is unchanged */
    bool is_step;                          /* objects_put has changed the draft */
};

/* Checks the change with the rules of `yizhanctl check` and the member's rights. If `content` is
 * not NULL, it gets a copy of the content (core/content/diff/copy.h) with the draft and the change,
 * for a preview. The caller owns that copy, which is NULL if there are errors. */
struct object_result objects_try(const struct studio *studio, const struct object_change *change,
                                 enum lang lang, struct arena *arena, json_t **content);
/* Checks the change in the same way and, if it has no error, makes it one step of the draft. */
struct object_result objects_put(struct studio *studio, const struct object_change *change,
                                 enum lang lang, struct arena *arena);
/* Undoes the draft's last step, after the caller has failed to store it. */
void objects_undo(struct studio *studio);
/* Gives an id to each entry of the object's lists that needs one and has none. objects_put does
 * this too; a form calls it earlier so that an option can name an urgency that was just added. */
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
    struct object_sentences obstacles; /* it cannot be retired while there is one */
    struct object_sentences also;      /* the changes that go with it, such as its tiles */
    const struct object_user *users;   /* the obstacles that the member can edit or retire */
    size_t users_len;
};
/* Says what retiring the object would do, and changes nothing. */
struct object_retirement objects_try_retire(const struct studio *studio, enum content_kind kind,
                                            const char *id, enum lang lang, struct arena *arena);
/* Retires it as one step of the draft, unless there is an obstacle. */
struct object_retirement objects_retire(struct studio *studio, enum content_kind kind,
                                        const char *id, enum lang lang, struct arena *arena);

/* Says whose bookings, open requests, loans and queue numbers the draft affects. The review page
 * shows the same sentences. Call studio_follow after the last change. */
struct object_sentences objects_affected(const struct studio *studio, enum lang lang,
                                         struct arena *arena);

/* ---- publishing ---- */

/* Does what the review page's main button does. If next.body is not NULL, the caller sends that op
 * and calls studio_answered. Otherwise next.path is the review page, which says what is in the way.
 */
struct studio_next objects_publish(struct studio *studio, enum lang lang);

#endif
