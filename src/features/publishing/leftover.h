/* The leftovers of a publication are the changes that its arrival, start or end could not make.
 * They are an array of edits that would still make them, each with its reason under "why". Its
 * author and the station's managers are reminded until the changes are made or dismissed.
 *
 *   edit_dismiss op station by      (the leftovers at that station may stay undone) */
#ifndef FEATURES_PUBLISHING_LEFTOVER_H
#define FEATURES_PUBLISHING_LEFTOVER_H

#include "core/content/diff/edit.h"

#define LEFTOVER_REASON_LIST(X)                                                                    \
    X(NONE, "")                                                                                    \
    X(CLASH, "clash")       /* A colleague has changed the same part. */                           \
    X(GONE, "gone")         /* A colleague has removed its object or tile. */                      \
    X(ERROR, "error")       /* The content would have an error, such as too many tiles. */         \
    X(PRIVATE, "private")   /* An answer would become less private. */                             \
    X(TOGETHER, "together") /* It belongs to another leftover. */                                  \
    X(ENGLISH, "english")   /* It was made, but an English text was written for other words. */    \
    X(COPIED, "copied")     /* The change was undone, but a seasonal menu still has a copy of it. */
#define X(name, word) LEFTOVER_##name,
enum leftover_reason { LEFTOVER_REASON_LIST(X) };
#undef X

/* Records as a leftover (a change still to be made) the part of the edit that `copy` lacks. It
 * replaces an earlier leftover about the same value. */
void leftover_add(json_t *leftovers, const json_t *copy, const struct edit *edit,
                  enum leftover_reason reason);
/* When a change to a regular menu is reverted, a seasonal menu may still hold the changed value.
 * Records a leftover (a change still to be made) for each such value, unless the season is over.
 * `undone` holds the edits that did the reverting, and `copy` is the whole content after them. */
void leftover_add_copies(json_t *leftovers, const json_t *copy, const json_t *undone,
                         day_number today);
enum leftover_reason leftover_read_reason(const json_t *leftovers, size_t i);
/* Returns whether staff can put a change that was left over for this reason into a draft and
 * publish it. */
bool leftover_can_be_drafted(enum leftover_reason reason);
/* Counts the leftovers that stand for a change which was not applied. */
int leftovers_count(const json_t *leftovers);
/* Returns whether later changes to the content in `copy` have dealt with all the leftovers. */
bool leftovers_are_done(const json_t *leftovers, const json_t *copy);

#endif
