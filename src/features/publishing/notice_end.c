#include "features/publishing/notice_end.h"

#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "core/content/load/key_forms.h"
#include "features/publishing/leftover.h"

#define WORD_KEYS "title body"
#define FACT_KEYS "until outage"

static bool is_of_keys(const struct edit *edit, const char *keys)
{
    return thing_kind(&edit->thing) == CONTENT_NOTICE && edit->thing.key[0] != '\0' &&
           key_list_has(keys, edit->thing.key);
}

static bool was_changed_since(const struct edit *edit, const json_t *copy)
{
    struct merge merge = {.rule = MERGE_UNDO};
    json_auto_t *current = copy_get(copy, &edit->thing);
    json_decref(
        edit_merge_value(&merge, &(struct edit){edit->thing, edit->now, edit->was}, current));
    return merge.has_clash;
}

/* Returns whether the ending publication's edits of this notice must not be undone, because they
 * changed its dates and its text has been edited again since. A notice that cancels sessions is
 * left to the rules for timetables. */
static bool must_stay(const json_t *edits, const char *id, const json_t *in_force)
{
    const json_t *notice = copy_object(in_force, content_kind_word(CONTENT_NOTICE), id);
    bool keeps_words = false, has_facts = false;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (str_equal(edit.thing.id, id)) {
            keeps_words |= is_of_keys(&edit, WORD_KEYS) && was_changed_since(&edit, in_force);
            has_facts |= is_of_keys(&edit, FACT_KEYS);
        }
    }
    return notice != nullptr && !notice_has_effect(notice) && keeps_words && has_facts;
}

json_t *notice_end_hold(json_t *edits, const json_t *in_force)
{
    json_auto_t *all = json_copy(edits);
    json_t *held = json_array();
    for (size_t i = json_array_size(all); i-- > 0;) {
        struct edit edit = edit_at(all, i);
        if (is_of_keys(&edit, WORD_KEYS " from " FACT_KEYS) &&
            must_stay(all, edit.thing.id, in_force)) {
            json_array_insert(held, 0, json_array_get(all, i));
            json_array_remove(edits, i);
        }
    }
    return held;
}

void notice_end_report(struct publication_row *row, const json_t *held, const json_t *after)
{
    for (size_t i = 0; i < json_array_size(held); i++) {
        struct edit edit = edit_at(held, i);
        if (edits_tell_of(held, &edit)) {
            leftover_add(row->leftovers, after, &(struct edit){edit.thing, edit.now, edit.was},
                         was_changed_since(&edit, after) ? LEFTOVER_CLASH : LEFTOVER_TOGETHER);
        }
    }
    row->left_out = leftovers_count(row->leftovers);
    row->needs_attention = json_array_size(row->leftovers) > 0;
}
