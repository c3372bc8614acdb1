/* Makes the version that each edition has of a station's object, and scores how much the object has
 * in common with it. */
#ifndef SERVICE_UPDATES_VERSIONS_H
#define SERVICE_UPDATES_VERSIONS_H

#include "service/updates/base_versions.h"

/* Staff may choose an earlier edition's number or flag by chance, but not its sentence. */
enum { VALUE_SCORE = 1, TEXT_SCORE = 3 };

int versions_score_value(const json_t *own, const json_t *shipped, bool is_text);
/* Returns the keys of the object that an update may change. */
const json_t *versions_strip(const struct base_versions *bases, const struct installed_copy *one,
                             const json_t *object);
bool versions_equal(const struct base_versions *bases, const struct installed_copy *one,
                    const json_t *version);
/* Lists grow in the order in which programmes are added, so their order does not count. */
bool versions_have_same_entries(const json_t *a, const json_t *b);
/* `earlier` is the tree of that edition, or NULL for the current one. */
json_t *versions_make(const struct base_versions *bases, const struct installed_copy *one,
                      int edition, struct node *earlier);
bool versions_score_current(const struct base_versions *bases, struct installed_copy *one);
/* Making a version is slow, so scoring stops at the newest one that the object equals. */
void versions_score_earlier(const struct base_versions *bases, struct installed_copy *one);
/* Returns the oldest edition from `least` on that has the highest score. */
int versions_find_closest(const struct base_versions *bases, const struct installed_copy *one,
                          int least);
/* Whether the scored object has more in common with a later edition than with this earlier one. It
 * is false if this edition lacked the object. */
bool versions_is_later(const struct base_versions *bases, const struct installed_copy *one,
                       int edition);

#endif
