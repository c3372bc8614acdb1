/* The tick box by which an editor allows a notice's pictures on phones. The key `pictures_on_phone`
 * lists the pictures that the editor saw when ticking, so no merge or undo can extend the
 * permission to another picture. */
#ifndef CORE_CONTENT_CATALOGUE_PICTURE_TICK_H
#define CORE_CONTENT_CATALOGUE_PICTURE_TICK_H

#define PICTURE_TICK_KEY "pictures_on_phone"

/* `pictures_on_phone` stores only this many characters of each picture's hash, because a whole hash
 * would count as a use of the picture and keep it from being erased. pictures.js has the same
 * constant. */
constexpr int PICTURE_TICK_MARK_LEN = 16;

struct json_t;

/* Returns whether an editor has allowed each of the notice's current pictures on phones. */
bool picture_tick_covers(const struct json_t *notice);

#endif
