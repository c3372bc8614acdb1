/* Finds the base version of each of a station's objects, which is the shipped edition that the
 * object was installed from.
 *
 * An object is recognised by its id. Its edition is the one with which it has most in common. If
 * several have as much, it is the oldest that the station can have had: a key that only later
 * editions have is then a correction, and not something that staff removed. Records of the kind
 * `origin` say how old the station's content is, and which updates it has taken. The shared content
 * is as old as the station unless it shows a later edition. Wording that later editions replaced
 * also shows an age. Without records, so do the old numbers and flags of several objects, if no
 * object has a newer one. An object that equals an edition is not compared with older ones.
 *
 * A station's own version of a shared form is recognised by its `replaces`, and is based on that
 * form. If the wizard has fitted a form to the station's hours, each edition is fitted alike. */
#ifndef SERVICE_UPDATES_BASE_VERSIONS_H
#define SERVICE_UPDATES_BASE_VERSIONS_H

#include "service/setup/handling.h"
#include "service/updates/editions.h"

/* The content record of an update (service/setup/origin.h) has, as its `programme`, this prefix
 * followed by the update's key. */
#define UPDATE_RECORD "update."
/* The key of the one update that adds or corrects all the guides to official errands. It is also
 * the target of their home screen tile. */
#define UPDATE_OF_ERRANDS "errands"

/* One of the station's objects, or one that an update would add, with its shipped versions. */
struct installed_copy {
    const char *kind, *id;
    const char *update; /* the key of the update that it belongs to */
    struct example *example;
    enum edition_way way;
    bool is_shared;
    bool is_copy;    /* The object is the station's own version of a shared form. */
    bool is_offered; /* The new object is offered even if no other object needs it. */
    enum handling handling;
    int edition;
    /* `own` is the station's object, `base` the version that it was installed from, and `shipped`
     * today's version. The last two have the station's ids, and no links to what the station lacks.
     * `own` and `base` are NULL for an object that is new to the station, and `shipped` for a
     * superseded one. */
    const json_t *own, *base, *shipped;
    const json_t *compared; /* the keys of `own` that an update may change */
    const json_t *versions[EDITIONS_MAX];
    int scores[EDITIONS_MAX];
    struct installed_copy *next;
};

/* The objects that one station has installed from the shipped examples, with their shipped
 * versions. They are allocated in the arena of `editions`, which serves one station at a time. */
struct base_versions {
    struct editions *editions;
    const char *station;
    const json_t *content;
    struct installer installers[EDITION_WAYS];
    struct station_kinds kinds;
    struct installed_copy *all, **tail;
    int since[2]; /* the oldest edition of the station's own content, and of the shared content */
    json_t *recognised; /* the set of the installed copies' names, as KIND/ID */
    json_t *held;       /* owns the JSON of all installed copies */
};

/* Works out from which shipped version each of the station's objects was installed. `content` is a
 * copy of one station's content, and must outlast the result. */
void base_versions_find(struct editions *editions, const char *station, const json_t *content,
                        struct base_versions *out);
void base_versions_fini(struct base_versions *bases);
/* Takes ownership of the value, which may be NULL, and keeps it until base_versions_fini. */
json_t *base_versions_hold(const struct base_versions *bases, json_t *value);
/* Whether staff have changed more of the object than its station-specific facts, such as times and
 * places. */
bool base_versions_is_changed(const struct base_versions *bases, const struct installed_copy *one);
/* Returns the station's content record for the update that this object belongs to, or NULL if there
 * is none. */
const json_t *base_versions_find_record(const struct base_versions *bases,
                                        const struct installed_copy *one);

#endif
