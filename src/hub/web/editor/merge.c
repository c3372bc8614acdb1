/* Brings a form up to date when its object has changed since the form was opened. */
#include "base/str.h"
#include "core/content/diff/describe.h"
#include "core/content/diff/edit_merge.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/studio.h"
#include "features/studio/draft_content.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/sheet.h"

static void refill(struct sheet *sheet, const char *path, const struct rule *rule,
                   const json_t *value)
{
    values_clear(sheet->values, path);
    sheet_fill_key(sheet, sheet->values, path, rule, value);
}

static const char *say_conflict(const struct sheet *sheet, const struct shape *shape,
                                const struct rule *rule, const json_t *seen, const json_t *theirs)
{
    if (rule->type == VALUE_LIST) {
        struct wording wording = {store_mechanisms(sheet->store),
                                  studio_draft_content(sheet->studio).copy, sheet->lang,
                                  sheet->today, sheet->arena};
        return text_fmt(sheet->arena, sheet->lang, MSG_DRAFTS_OF_OTHERS_IN_FORM,
                        describe_edit(&wording,
                                      &(struct editable_key){.shape = shape, .rule = rule},
                                      &(struct edit){{"", "", "", rule->key}, seen, theirs}));
    }
    enum control control = sheet_control(rule);
    bool has_words = control == CONTROL_TEXT || control == CONTROL_TYPED;
    const char *words = has_words ? sheet_spell(sheet, rule, theirs) : "";
    return words[0] != '\0' ? text_fmt(sheet->arena, sheet->lang, MSG_EDITOR_CHANGED_TO, words)
                            : text_get(sheet->lang, MSG_EDITOR_CHANGED_MEANWHILE);
}

/* Merges a colleague's change of one key into the form, keeping what was typed. Returns false if
 * the two changes clash. */
static bool merge_key(struct sheet *sheet, const char *path, const struct rule *rule,
                      struct merge_versions of)
{
    struct merge merge = {.rule = MERGE_PREVAIL, .is_for_editor = true};
    json_auto_t *merged =
        edit_merge_value(&merge, &(struct edit){{"", "", "", path}, of.base, of.mine}, of.current);
    /* If the two changes conflict, drop English text that may be outdated, because the form no
     * longer knows which Chinese text it was written for. */
    json_auto_t *shown =
        objects_drop_old_english(nullptr, merge.has_clash ? of.base : nullptr, merged);
    refill(sheet, path, rule, shown);
    return !merge.has_clash && !merge.has_stale_english;
}

struct versions {
    const json_t *mine, *theirs;
};

/* Merges a colleague's changes into each key of one nesting level of the edited object. `unread`
 * holds the errors of fields whose text could not be parsed. */
static void merge_level(struct sheet *sheet, const struct sheet *unread, struct level level,
                        struct versions of)
{
    for (size_t i = 0; i < level.shape->len; i++) {
        const struct rule *rule = &level.shape->rules[i];
        const char *path = sheet_path(sheet, level, rule->key);
        const json_t *seen = json_object_get(level.seen, rule->key);
        struct versions key = {json_object_get(of.mine, rule->key),
                               json_object_get(of.theirs, rule->key)};
        bool is_read = true;
        for (size_t k = 0; k < unread->problems_len; k++) {
            is_read = is_read && !values_is_within(unread->problems[k].path, path);
        }
        if (merge_is_same(key.theirs, seen) || merge_is_same(key.theirs, key.mine)) {
            continue;
        }
        if (is_read && merge_is_same(key.mine, seen)) {
            refill(sheet, path, rule, key.theirs);
        } else if (rule->type == VALUE_OBJECT) {
            merge_level(sheet, unread, sheet_inner(sheet, level, rule), key);
        } else if (!is_read || !merge_key(sheet, path, rule,
                                          (struct merge_versions){seen, key.mine, key.theirs})) {
            sheet_add_problem(sheet, path,
                              say_conflict(sheet, level.shape, rule, seen, key.theirs));
        }
    }
}

void sheet_merge(struct sheet *sheet, const json_t *now)
{
    if (json_equal(now, sheet->seen)) {
        return;
    }
    struct sheet unread = *sheet;
    json_t *typed = sheet_read(&unread), *mine = sheet_add_implied(sheet, typed);
    json_t *seen = sheet_add_implied(sheet, sheet->seen), *theirs = sheet_add_implied(sheet, now);
    struct level top = sheet_top(sheet);
    top.seen = seen;
    merge_level(sheet, &unread, top, (struct versions){mine, theirs});
    json_decref(theirs);
    json_decref(seen);
    json_decref(typed);
    json_decref(mine);
    json_decref(sheet->seen);
    sheet->seen = json_deep_copy(now);
    sheet_note_seen(sheet);
}
