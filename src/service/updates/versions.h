/* Builds a station's content object as each edition (release) of the shipped content would have it,
 * and scores how much the station's actual object has in common with each of these versions. */
#ifndef SERVICE_UPDATES_VERSIONS_H
#define SERVICE_UPDATES_VERSIONS_H

#include "service/updates/base_versions.h"

/* A matching text scores higher than a matching value, because staff may choose an earlier
 * edition's number or flag by chance, but not its sentence. */
enum { VALUE_SCORE = 1, TEXT_SCORE = 3 };

int versions_score_value(const json_t *own, const json_t *shipped, bool is_text);
/* Returns the object reduced to the keys that a content update may change. */
const json_t *versions_strip(const struct base_versions *bases, const struct installed_copy *one,
                             const json_t *object);
bool versions_equal(const struct base_versions *bases, const struct installed_copy *one,
                    const json_t *version);
/* Returns whether two lists have the same entries in any order. Order is ignored because it only
 * reflects when the station added each programme. */
bool versions_have_same_entries(const json_t *a, const json_t *b);
/* Builds the station's object as this edition of the shipped content would have it. `earlier` is
 * the example's YAML tree in that edition, or NULL for the current edition. */
json_t *versions_make(const struct base_versions *bases, const struct installed_copy *one,
                      int edition, struct node *earlier);
bool versions_score_current(const struct base_versions *bases, struct installed_copy *one);
/* Scores how closely the station's object matches its version in each earlier edition of the
 * shipped content, newest first. Building a version is slow, so this stops at the first one that
 * equals the object. */
void versions_score_earlier(const struct base_versions *bases, struct installed_copy *one);
/* Returns the edition of the shipped content, no older than `least`, that matches the station's
 * object best. A tie goes to the oldest. */
int versions_find_closest(const struct base_versions *bases, const struct installed_copy *one,
                          int least);
/* Returns whether the station's object, which must have been scored, matches some later edition of
 * the shipped content better than `edition`. Returns false if `edition` lacked the object. */
bool versions_is_later(const struct base_versions *bases, const struct installed_copy *one,
                       int edition);

#endif
