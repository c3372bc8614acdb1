/* Brings a form up to date when its object has changed since the form was opened. */
#include "base/str.h"
#include "hub/web/editor/sheet.h"

static bool is_same(const json_t *a, const json_t *b)
{
    return a == b || json_equal(a, b);
}

static void refill(struct sheet *sheet, const char *path, const struct rule *rule,
                   const json_t *value)
{
    const char *name = NULL;
    json_t *text = NULL;
    void *next = NULL;
    json_object_foreach_safe(sheet->values, next, name, text)
    {
        if (values_is_within(name, path)) {
            json_object_del(sheet->values, name);
        }
    }
    sheet_fill_key(sheet, sheet->values, path, rule, value);
}

static const char *say_conflict(const struct sheet *sheet, const struct rule *rule,
                                const json_t *theirs)
{
    enum control control = sheet_control(rule);
    bool has_words = control == CONTROL_TEXT || control == CONTROL_TYPED;
    const char *words = has_words ? sheet_spell(sheet, rule, theirs) : "";
    return words[0] != '\0' ? text_fmt(sheet->arena, sheet->lang, MSG_EDITOR_CHANGED_TO, words)
                            : text_get(sheet->lang, MSG_EDITOR_CHANGED_MEANWHILE);
}

struct versions {
    const json_t *mine, *theirs;
};

/* `unread` has the problems of the fields whose text could not be read. */
static void merge_level(struct sheet *sheet, const struct sheet *unread, struct level level,
                        struct versions of)
{
    for (size_t i = 0; i < level.shape->len; i++) {
        const struct rule *rule = &level.shape->rules[i];
        const char *path = sheet_path(sheet, level, rule->key);
        const json_t *seen = json_object_get(level.seen, rule->key);
        struct versions key = {json_object_get(of.mine, rule->key),
                               json_object_get(of.theirs, rule->key)};
        bool is_untouched = is_same(key.mine, seen);
        for (size_t k = 0; k < unread->problems_len; k++) {
            is_untouched = is_untouched && !values_is_within(unread->problems[k].path, path);
        }
        if (is_same(key.theirs, seen) || is_same(key.theirs, key.mine)) {
            continue;
        }
        if (is_untouched) {
            refill(sheet, path, rule, key.theirs);
        } else if (rule->type == VALUE_OBJECT) {
            merge_level(sheet, unread, sheet_inner(sheet, level, rule), key);
        } else {
            sheet_add_problem(sheet, path, say_conflict(sheet, rule, key.theirs));
        }
    }
}

void sheet_merge(struct sheet *sheet, const json_t *now)
{
    if (json_equal(now, sheet->seen)) {
        return;
    }
    struct sheet unread = *sheet;
    json_t *mine = sheet_read(&unread);
    merge_level(sheet, &unread, sheet_top(sheet), (struct versions){mine, now});
    json_decref(mine);
    json_decref(sheet->seen);
    sheet->seen = json_deep_copy(now);
    sheet_note_seen(sheet);
}
