/* All that differs between two copies of content, of one station or of many: what staff could have
 * edited, and what only files can change. No clock, no I/O. */
#ifndef CORE_CONTENT_DIFF_DIFFERENCE_H
#define CORE_CONTENT_DIFF_DIFFERENCE_H

#include "core/content/diff/edit.h"

/* The order of a station's objects of one kind. The thing's id is the station's, "" for all; its
 * value their ids. */
#define KEY_PLACE "order"

struct differences {
    json_t *daily;  /* edits that a publication can carry */
    json_t *others; /* in the form of edits: whole objects, their outermost keys, KEY_PLACE */
};
/* End with differences_fini. Here `daily` has only the edits of the studio's own pages, so that all
 * other differences are described by the keys that the files have. */
struct differences differences_between(const struct mechanism *const *features,
                                       const json_t *before, const json_t *after);
/* The same with every edit that a publication can carry in `daily`. */
struct differences differences_to_publish(const struct mechanism *const *features,
                                          const json_t *before, const json_t *after);
void differences_fini(struct differences *differences);

/* edit_is_in and edit_station for one of the others. */
bool difference_is_in(const json_t *copy, const struct edit *edit);
const char *difference_station(const json_t *copy, const struct edit *edit);

/* Without pictures, and without the stations that `other` does not have. The caller's. */
json_t *copy_within(const json_t *copy, const json_t *other);

#endif
