/* The three-way merge of content. One person has changed `base` into `mine`, while others have
 * changed it into `current`. Lists are merged by entry, objects by member, and texts by language
 * and line. Ops replay through these rules, so a change to them needs a new mark in the verdict
 * (features/publishing/guard.h). */
#ifndef CORE_CONTENT_DIFF_MERGE_H
#define CORE_CONTENT_DIFF_MERGE_H

#include <jansson.h>

/* Decides a part that both sides have changed. */
enum merge_rule {
    MERGE_YIELD,   /* The current part stays. */
    MERGE_PREVAIL, /* Mine replaces it. */
    /* As MERGE_YIELD, but my translation of a text that others have reworded is a clash too. */
    MERGE_STRICT,
    /* Mine undoes an earlier edit. As MERGE_YIELD, but an entry that the edit added goes even if
     * others have corrected it, and a text takes its translation with it. */
    MERGE_UNDO,
};

/* The caller sets the first two members, and a merge sets the flags that apply. */
struct merge {
    enum merge_rule rule;
    /* No op replays this merge, so a date that both sides have changed is a clash under any rule.
     */
    bool is_for_editor;
    bool has_clash;
    bool has_lost_entry;    /* One clash is about an entry that others have removed. */
    bool has_stale_english; /* The result has an English text that was written for other words. */
};

/* NULL is an absent value, both here and as a result. */
struct merge_versions {
    const json_t *base, *mine, *current;
};

/* The caller owns a reference to the result, which shares parts with the versions. */
json_t *merge_values(struct merge *merge, struct merge_versions of);
/* The same for a value that has no independent parts. */
json_t *merge_whole(struct merge *merge, struct merge_versions of);
/* The same for the order of a list of ids. */
json_t *merge_ids(struct merge *merge, struct merge_versions of);

bool merge_is_same(const json_t *a, const json_t *b);

#endif
