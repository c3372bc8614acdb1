/* Lists the corrections of the shipped content that one station lacks. An update is what a manager
 * takes or declines at once, such as a service with its form. assets/setup/updates.yaml has the
 * rules. Nothing is stored here; service/updates/proposal.h makes the content to be published. */
#ifndef SERVICE_UPDATES_UPDATES_H
#define SERVICE_UPDATES_UPDATES_H

#include "core/content/diff/words.h"
#include "service/updates/base_versions.h"

/* One key, tile or new object. */
struct update_change {
    struct thing thing;
    const json_t *base, *own, *shipped; /* each may be NULL */
    bool has_clash;                     /* Both sides have changed the same part of it. */
    bool is_promise;
    /* The manager's choices: */
    bool is_kept;  /* all of it stays as it is */
    bool prevails; /* the shipped value wins at the clash */
    /* Why the station's content cannot take it, or NULL. A proposal sets it. */
    const char *obstacle;
    struct update_change *next;
};

struct update_object {
    const struct installed_copy *of;
    struct update *update; /* NULL if it only comes with an object that refers to it */
    struct update_change *changes;
    const char *own_key; /* of its usual update, if it comes with the errands instead; or NULL */
    size_t step;         /* the step of a proposal that has chosen it, from 1; or 0 */
    struct questions *questions; /* service/updates/new_questions.h; may be NULL */
    const char *hold;            /* service/updates/holds.h; may be NULL */
    struct update_object *next;
};

struct update {
    const char *key;
    const char *name[LANG_COUNT], *reason[LANG_COUNT]; /* The reason may be "". */
    const char *icon;
    const char *stamp; /* changes when the shipped content of its objects does */
    bool is_shared, is_declined, is_held, has_promise, has_clash;
    /* A year's official holidays. They may call off bookings, so they are published alone. */
    bool is_urgent;
    size_t changes;
    /* Of a shared form: the update of the station's own version, which stands for both in lists and
     * brings this one along. Otherwise NULL. */
    const struct update *behind;
    struct update *next;
};

/* It lies in the editions' arena, and must not be moved. */
struct updates {
    struct base_versions bases;
    struct wording wording; /* knows the new objects too */
    struct update *all;     /* The urgent ones come first, and then the shared ones. */
    struct update_object *objects;
};

/* `content` is a copy of one station's content. It fails if the editions cannot be read. Call
 * updates_fini in either case. */
enum status updates_list(struct editions *editions, const char *station, const json_t *content,
                         enum lang lang, struct updates *out) MUST_CHECK;
void updates_fini(struct updates *updates);
struct update *updates_find(const struct updates *updates, const char *key);

/* Returns the station's value with the correction. It may be NULL, and belongs to the updates. */
const json_t *updates_merge(const struct updates *updates, const struct update_change *change,
                            bool prevails);
/* Returns the edits by which staff have changed the object. They belong to the updates. */
const json_t *updates_list_own_edits(const struct updates *updates,
                                     const struct installed_copy *of);

#endif
