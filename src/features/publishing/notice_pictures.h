/* The pictures of a notice: photographed sheets, which often name residents.
 *
 * A notice lists their hashes. The hub has their bytes only among its uploads (uploads.h), never in
 * an op or an export, so deleting that row erases a picture, whatever is taken back or rebuilt
 * later. A notice may therefore name a picture that no longer exists. A kiosk copies the pictures
 * of its own station's notices, and deletes them with the notice. */
#ifndef FEATURES_PUBLISHING_NOTICE_PICTURES_H
#define FEATURES_PUBLISHING_NOTICE_PICTURES_H

#include "base/hash.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* Returns those of the notice's pictures that this database has, in their order, in the arena. They
 * are JPEGs. Only their hashes and sizes are set. */
const struct photo *notice_pictures_read(struct store *store, const struct notice *notice,
                                         struct arena *arena, size_t *n);

/* ---- at a kiosk ---- */

/* Finds the next picture, in order of hash after `after`, that a notice needs and this kiosk has
 * yet to download. */
bool notice_pictures_find_wanted(struct store *store, const char *after, char hash[HASH_NAME_SIZE]);
/* Deletes the copies of this notice's pictures, or with NULL those of every notice. Call it before
 * the hub's row is merged, even an unchanged one: while the kiosk was offline, the notice may have
 * been taken down, have lost its pictures and have come back. The kiosk then fetches what is left.
 */
void notice_pictures_forget(struct store *store, const char *notice);

/* ---- at the hub ---- */

/* The stored pictures that one notice had, and that no content or planned publication has now. */
struct taken_pictures {
    const char *notice;
    struct text title;
    const char **hashes;
    size_t n;
};
/* Lists the pictures that were taken off the station's notices, in the arena, the latest change
 * first. */
const struct taken_pictures *notice_pictures_list_taken(struct store *store, const char *station,
                                                        struct arena *arena, size_t *n);
/* Like notice_pictures_list_taken for one notice. Returns NULL if no picture was taken off it. */
const struct taken_pictures *notice_pictures_find_taken(struct store *store, const char *station,
                                                        const char *notice, struct arena *arena);
/* Whether the picture was taken down, and only other stations' notices had it. The staff of
 * `station` must not get it then. "" stands for the staff of all stations. */
bool notice_pictures_is_withheld(struct store *store, const char *station, const char *hash);
/* Erases the pictures that were taken off this notice, and returns how many. Call it inside a
 * transaction, between store_begin and store_commit. */
size_t notice_pictures_erase(struct store *store, const char *station, const char *notice);

#endif
