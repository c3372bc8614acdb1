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
    X(COPIED, "copied")     /* It was undone, but a season has a copy of it. */
#define X(name, word) LEFTOVER_##name,
enum leftover_reason { LEFTOVER_REASON_LIST(X) };
#undef X

/* Adds the part of the edit that the copy lacks, in place of an earlier leftover of its thing. */
void leftover_add(json_t *leftovers, const json_t *copy, const struct edit *edit,
                  enum leftover_reason reason);
/* Adds the edits of usual menus among `undone` that a season would need too, if it is not over. */
void leftover_add_copies(json_t *leftovers, const json_t *copy, const json_t *undone,
                         day_number today);
enum leftover_reason leftover_read_reason(const json_t *leftovers, size_t i);
/* Whether staff can put such a leftover into a draft and publish it. */
bool leftover_can_be_drafted(enum leftover_reason reason);
/* Counts the changes that were not made. */
int leftovers_count(const json_t *leftovers);
/* Whether later changes to the copy have dealt with all of them. */
bool leftovers_are_done(const json_t *leftovers, const json_t *copy);

#endif
