/* The three-way merge of content. One editor has changed `base` into `mine`, while others have
 * changed it into `current`. Lists are merged by entry, objects by member, and texts by language
 * and line. Stored ops are replayed through these rules, so changed rules need a new flag in the
 * op's verdict that says which rules applied (features/publishing/guard.h). */
#ifndef CORE_CONTENT_DIFF_MERGE_H
#define CORE_CONTENT_DIFF_MERGE_H

#include <jansson.h>

/* The rule that decides a part which both sides have changed. */
enum merge_rule {
    MERGE_YIELD,   /* The version in `current` is kept. */
    MERGE_PREVAIL, /* The version in `mine` replaces it. */
    /* As MERGE_YIELD, but it is also a clash if `mine` translates a text that `current` has
     * reworded. */
    MERGE_STRICT,
    /* `mine` undoes an earlier edit. As MERGE_YIELD, but an entry that the edit added is removed
     * even if others have corrected it, and undoing a text also undoes its translation. */
    MERGE_UNDO,
};

/* The settings and the outcome of a merge. The caller sets the first two members, and the merge
 * sets the flags that apply. */
struct merge {
    enum merge_rule rule;
    /* True for a merge whose result is only shown in the content editor, and that no stored op
     * replays. A date that both sides have changed is then a conflict under any rule. */
    bool is_for_editor;
    bool has_clash;
    bool has_lost_entry; /* True if a clash is about an entry that others have removed. */
    /* True if the result has an English text that was written for different Chinese. */
    bool has_stale_english;
};

/* The three versions of a value. NULL means that the value is absent, both here and as a merge's
 * result. */
struct merge_versions {
    const json_t *base, *mine, *current;
};

/* Merges three versions of any value. The caller owns a reference to the result, which shares parts
 * with the versions. */
json_t *merge_values(struct merge *merge, struct merge_versions of);
/* Like merge_values, but for a value that has no independent parts and is taken whole from one
 * side. */
json_t *merge_whole(struct merge *merge, struct merge_versions of);
/* Like merge_values, but for the order of a list of ids. */
json_t *merge_ids(struct merge *merge, struct merge_versions of);

bool merge_is_same(const json_t *a, const json_t *b);

#endif
