/* Two entries of the register that are one person. The op `resident` (people.h) settles it:
 *
 *   merge merge_version   This entry, at this version, is a duplicate of `person` and leaves the
 *                         register. Every feature moves its records to `person`, in its `attend`.
 *   [state]               With a merge: here or in_hospital, whatever the visits of both have
 * found. apart                 This entry is somebody else, however alike the two look.
 *
 * Both entries as they were before a merge stay encrypted, and are erased with the resident.
 * Tickets are found by phone number, so the number that was not chosen is still needed. An op that
 * was on its way and names the duplicate counts for the resident. Only the hub has these rows. */
#ifndef FEATURES_RESIDENTS_MERGED_H
#define FEATURES_RESIDENTS_MERGED_H

#include "features/residents/lookup.h"
#include "features/residents/people.h"

/* Finds the resident into whom the entry with this id was merged. Returns false if it was not
 * merged. */
bool merged_find_kept(struct store *store, const char *id, struct person *out);

struct former_entries {
    struct former_entry {
        const char *duplicate; /* the id of the duplicate entry that the merge removed */
        struct person_details details;
    } *all;
    size_t n;
};
/* Returns the resident's entries from before merges, two for each merge. Details that cannot be
 * decrypted are empty. The caller checks the member's right. */
struct former_entries merged_list(struct store *store, const struct hub_keys *keys,
                                  const char *person, struct arena *arena);
bool merged_has_name(struct former_entries entries, const char *name);

/* For an import: the station's former entries, each under its merged_make_key. */
struct lookup merged_index(struct store *store, const struct hub_keys *keys, const char *station,
                           struct arena *arena);
uint64_t merged_make_key(const char *estate, int32_t building,
                         const struct person_details *details);

/* For an `attend` hook: returns the id that this op has merged into its `person`, or NULL for any
 * other op. */
const char *merged_find_duplicate(struct application *a);
/* Removes the merged duplicate's row of this table from the feed, so that kiosks delete it. */
void merged_recall(struct application *a, const char *table);

/* ---- for the mechanism ---- */

enum reason merged_why_not(struct application *a, const struct person *kept);
/* Applies a merge of two register entries. `kept` is the remaining resident as before the op.
 * Returns whether that entry's previous envelope must be kept instead of erased. */
bool merged_apply(struct application *a, const struct person *kept);
void merged_note_apart(struct application *a, const char *person);
void merged_redirect(struct application *a);

#endif
