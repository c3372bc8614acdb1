/* Lists the corrections to the shipped content that one station does not have yet. An update is a
 * group of corrections that a manager accepts or declines together, such as those to a service and
 * its form. assets/setup/updates.yaml has the rules. Nothing is stored here;
 * service/updates/proposal.h makes the content to be published. */
#ifndef SERVICE_UPDATES_UPDATES_H
#define SERVICE_UPDATES_UPDATES_H

#include "core/content/diff/words.h"
#include "service/updates/base_versions.h"

/* One change that a content update makes: to one key of an object, to one menu tile, or by adding a
 * whole object. */
struct update_change {
    struct thing thing;
    /* the value as installed, as the station has it now, and as shipped today; each may be NULL */
    const json_t *base, *own, *shipped;
    /* Since installation, both the station's staff and a newer release have changed the same part
     * of this value. */
    bool has_clash;
    bool is_promise;
    /* The manager's choices: */
    bool is_kept;  /* the station's value is kept entirely */
    bool prevails; /* the shipped value wins where both it and the station's value have changed */
    /* Why this change cannot be applied to the station's content, or NULL. proposal_choose sets
     * it. */
    const char *obstacle;
    struct update_change *next;
};

struct update_object {
    const struct installed_copy *of;
    /* the update that this object belongs to; NULL if the object is added only together with one
     * that refers to it */
    struct update *update;
    struct update_change *changes;
    /* If the object has been moved into the update of the guide to official errands, the key of the
     * update that it would otherwise belong to. Otherwise NULL. */
    const char *own_key;
    /* the number, from 1, of the batch in which proposal_choose chose this object; 0 if it is not
     * chosen */
    size_t step;
    /* what the manager must enter for this update (service/updates/new_questions.h); may be NULL */
    struct questions *questions;
    /* why the update is held back (service/updates/holds.h); may be NULL */
    const char *hold;
    struct update_object *next;
};

struct update {
    const char *key;
    /* the update's title and why it is offered, in each language; the reason may be "" */
    const char *name[LANG_COUNT], *reason[LANG_COUNT];
    const char *icon;
    /* a fingerprint that changes whenever the shipped content of its objects does */
    const char *stamp;
    bool is_shared, is_declined, is_held, has_promise, has_clash;
    /* Set for a year's official holidays. They may cancel bookings, so they are published alone. */
    bool is_urgent;
    size_t changes;
    /* If this update is of a shared form of which the station has its own version: the update of
     * that version. Lists show only that one, and accepting it accepts this one too. Otherwise
     * NULL. */
    const struct update *behind;
    struct update *next;
};

/* The content updates available to one station. The data is allocated in the arena of
 * `bases.editions`, and the struct must not be moved. */
struct updates {
    struct base_versions bases;
    /* for describing content in words, including the objects that the updates would add */
    struct wording wording;
    struct update *all; /* The urgent ones come first, and then the shared ones. */
    struct update_object *objects;
};

/* Lists in *out the content updates that the station lacks. `content` is a copy of that station's
 * content. Fails if the editions of the shipped content cannot be read. Call updates_fini in either
 * case. */
enum status updates_list(struct editions *editions, const char *station, const json_t *content,
                         enum lang lang, struct updates *out) MUST_CHECK;
void updates_fini(struct updates *updates);
struct update *updates_find(const struct updates *updates, const char *key);

/* Merges the shipped change into the station's value and returns the result, which may be NULL and
 * is owned by `updates`. With `prevails`, the shipped value wins where both have changed. */
const json_t *updates_merge(const struct updates *updates, const struct update_change *change,
                            bool prevails);
/* Returns the edits that staff have made to the object since it was installed. The result is owned
 * by `updates`. */
const json_t *updates_list_own_edits(const struct updates *updates,
                                     const struct installed_copy *of);

#endif
