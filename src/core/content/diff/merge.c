#include "core/content/diff/merge.h"

#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/merge_order.h"

bool merge_is_same(const json_t *a, const json_t *b)
{
    return a == b || json_equal(a, b);
}

static json_t *keep(const json_t *value)
{
    return json_incref((json_t *)value);
}

static bool is_contested(struct merge_versions of)
{
    return !merge_is_same(of.base, of.mine) && !merge_is_same(of.base, of.current) &&
           !merge_is_same(of.mine, of.current);
}

json_t *merge_whole(struct merge *merge, struct merge_versions of)
{
    if (!is_contested(of)) {
        return keep(merge_is_same(of.base, of.current) ? of.mine : of.current);
    }
    merge->has_clash = true;
    return keep(merge->rule == MERGE_PREVAIL ? of.mine : of.current);
}

static void add_flags(struct merge *merge, struct merge part)
{
    merge->has_clash |= part.has_clash;
    merge->has_lost_entry |= part.has_lost_entry;
    merge->has_stale_english |= part.has_stale_english;
}

/* ---- lists ---- */

/* Merges a list entry that one side has removed and the other has changed. */
static json_t *merge_removal(struct merge *merge, struct merge_entry entry, bool are_lines)
{
    struct merge_versions of = entry.of;
    if (json_is_string(of.base) && !are_lines) {
        return keep(of.mine != nullptr ? of.mine
                                       /* A changed string counts as a new entry, so it is kept. */
                                       : of.current);
    }
    if (merge->rule == MERGE_UNDO && (of.current == nullptr || !entry.is_guessed)) {
        return nullptr;
    }
    merge->has_lost_entry |= of.current == nullptr;
    return merge_whole(merge, of);
}

static json_t *merge_entry(struct merge *merge, struct merge_entry entry, bool are_lines)
{
    struct merge_versions of = entry.of;
    if (is_contested(of) && (of.mine == nullptr || of.current == nullptr)) {
        return merge_removal(merge, entry, are_lines);
    }
    if (!json_is_object(of.base)) {
        return merge_whole(merge, of);
    }
    struct merge part = {.rule = merge->rule, .is_for_editor = merge->is_for_editor};
    json_t *merged = merge_values(&part, of);
    add_flags(merge, part);
    /* After a clash, an entry without an id is kept whole from `current`. Otherwise a paragraph
     * could get one editor's heading above another editor's text. */
    if (part.has_clash && (part.rule == MERGE_YIELD || part.rule == MERGE_STRICT) &&
        json_object_get(of.base, "id") == nullptr) {
        json_decref(merged);
        return keep(of.current);
    }
    return merged;
}

static json_t *merge_lists(struct merge *merge, struct merge_versions of, bool are_lines)
{
    SCOPED_ARENA arena = {};
    struct merge_entry *entries = nullptr;
    json_t *list = json_array();
    for (size_t i = 0, n = merge_order_entries(merge, of, &arena, &entries); i < n; i++) {
        json_auto_t *value = merge_entry(merge, entries[i], are_lines);
        const char *word = are_lines ? nullptr : json_string_value(value);
        if (value != nullptr && (word == nullptr || json_place(list, word) < 0)) {
            json_array_append(list, value);
        }
    }
    if (json_array_size(list) == 0) {
        json_decref(list);
        return nullptr;
    }
    return list;
}

static void free_versions(struct merge_versions of)
{
    json_decref((json_t *)of.base);
    json_decref((json_t *)of.mine);
    json_decref((json_t *)of.current);
}

static json_t *wrap_ids(const json_t *ids)
{
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(ids); i++) {
        json_array_append_new(list, json_pack("{s:O}", "id", json_array_get(ids, i)));
    }
    return list;
}

json_t *merge_ids(struct merge *merge, struct merge_versions of)
{
    struct merge_versions lists = {wrap_ids(of.base), wrap_ids(of.mine), wrap_ids(of.current)};
    json_t *list = merge_values(merge, lists), *ids = json_array();
    for (size_t i = 0; i < json_array_size(list); i++) {
        json_array_append(ids, json_object_get(json_array_get(list, i), "id"));
    }
    json_decref(list);
    free_versions(lists);
    return ids;
}

/* ---- texts ---- */

static json_t *split_lines(const json_t *text, enum lang lang)
{
    json_t *lines = json_array();
    for (const char *at = json_text_only(text, lang); *at != '\0';) {
        size_t len = strcspn(at, "\n");
        json_array_append_new(lines, json_stringn(at, len));
        at += len + (at[len] == '\n');
    }
    return lines;
}

static const char *merge_language(struct merge *merge, struct merge_versions of, enum lang lang,
                                  struct arena *arena)
{
    struct merge_versions lines = {split_lines(of.base, lang), split_lines(of.mine, lang),
                                   split_lines(of.current, lang)};
    bool has_lines = json_array_size(lines.base) > 0 && json_array_size(lines.mine) > 0 &&
                     json_array_size(lines.current) > 0;
    json_auto_t *merged = has_lines && is_contested(lines) ? merge_lists(merge, lines, true)
                                                           : merge_whole(merge, lines);
    SCOPED_BUF joined = {};
    for (size_t i = 0; i < json_array_size(merged); i++) {
        buf_printf(&joined, "%s%s", i > 0 ? "\n" : "",
                   json_string_value(json_array_get(merged, i)));
    }
    const char *words;
    /* If the merged lines are those of one side, that side's own text is used, which keeps its
     * final line break. */
    if (json_equal(merged, lines.current)) {
        words = json_text_only(of.current, lang);
    } else if (json_equal(merged, lines.mine)) {
        words = json_text_only(of.mine, lang);
    } else {
        words = arena_strdup(arena, joined.len > 0 ? joined.data : "");
    }
    free_versions(lines);
    return words;
}

static bool differs(const json_t *a, const json_t *b, enum lang lang)
{
    return !str_equal(json_text_only(a, lang), json_text_only(b, lang));
}

/* Returns whether one side has translated the old Chinese, while the other side has reworded the
 * Chinese. */
static bool misses_rewording(const json_t *base, const json_t *translated, const json_t *reworded)
{
    return differs(base, translated, LANG_EN) && differs(base, reworded, LANG_ZH) &&
           !differs(base, reworded, LANG_EN) && differs(translated, reworded, LANG_ZH);
}

static json_t *merge_texts(struct merge *merge, struct merge_versions of)
{
    /* If `mine` undoes or removes the Chinese, and others have at most translated it, `mine`
     * wins. */
    if (differs(of.base, of.mine, LANG_ZH) && !differs(of.base, of.current, LANG_ZH) &&
        (merge->rule == MERGE_UNDO || of.mine == nullptr)) {
        return keep(of.mine);
    }
    SCOPED_ARENA arena = {};
    struct merge chinese = {.rule = merge->rule}, english = chinese;
    if (differs(of.base, of.mine, LANG_ZH) && !differs(of.base, of.current, LANG_ZH)) {
        english.rule = MERGE_PREVAIL;
    }
    const char *zh = merge_language(&chinese, of, LANG_ZH, &arena);
    const char *en = merge_language(&english, of, LANG_EN, &arena);
    bool is_late = misses_rewording(of.base, of.mine, of.current);
    const json_t *winner = merge->rule == MERGE_PREVAIL ? of.mine : of.current;
    json_t *text = nullptr;
    if (zh[0] == '\0' || (is_late && merge->rule == MERGE_STRICT) ||
        (chinese.has_clash && str_equal(zh, json_text_only(winner, LANG_ZH)))) {
        text = merge_whole(merge, of);
    } else {
        text = json_make_text(zh, en);
        merge->has_clash |= chinese.has_clash || (english.has_clash && english.rule == merge->rule);
        merge->has_stale_english |=
            en[0] != '\0' && (is_late || misses_rewording(of.base, of.current, of.mine));
    }
    return text;
}

/* ---- any value ---- */

static json_t *merge_members(struct merge *merge, struct merge_versions of)
{
    json_t *keys = json_copy((json_t *)of.current), *object = json_object(), *unused = nullptr;
    const char *key = nullptr;
    json_object_update(keys, (json_t *)of.mine);
    json_object_foreach(keys, key, unused)
    {
        json_t *member =
            merge_values(merge, (struct merge_versions){json_object_get(of.base, key),
                                                        json_object_get(of.mine, key),
                                                        json_object_get(of.current, key)});
        if (member != nullptr) {
            json_object_set_new(object, key, member);
        }
    }
    json_decref(keys);
    return object;
}

static bool is_text(const json_t *value)
{
    return value == nullptr || json_is_string(value) ||
           json_is_string(json_object_get(value, "zh"));
}

/* Returns whether the value is a list that is merged entry by entry. A list of numbers or of lists
 * is not, because it may be a point or an outline, whose parts belong together. */
static bool is_list(const json_t *value)
{
    const json_t *first = json_array_get(value, 0);
    return value == nullptr ||
           (json_is_array(value) && !json_is_number(first) && !json_is_array(first));
}

/* Returns whether the value is an object that is merged member by member. A number with its unit,
 * and a reference with its kind of target, are merged whole instead. */
static bool has_members(const json_t *value)
{
    return json_is_object(value) && (json_object_get(value, "id") != nullptr ||
                                     (json_object_get(value, "unit") == nullptr &&
                                      json_object_get(value, KEY_TARGET) == nullptr));
}

static bool are_all(struct merge_versions of, bool (*test)(const json_t *))
{
    return test(of.base) && test(of.mine) && test(of.current);
}

/* Returns whether the value is a date that must be taken whole from one side. That is not done
 * under MERGE_PREVAIL and MERGE_UNDO outside the editor, where two different new dates are merged
 * as a text, into two lines. The invalid result makes an undo or a scheduled publication leave the
 * object as it is, and stored ops must replay with that outcome. */
static bool is_one_date(const struct merge *merge, struct merge_versions of)
{
    return (merge->is_for_editor || merge->rule == MERGE_YIELD || merge->rule == MERGE_STRICT) &&
           (json_day(of.base) != 0 || json_day(of.mine) != 0 || json_day(of.current) != 0);
}

json_t *merge_values(struct merge *merge, struct merge_versions of)
{
    if (!is_contested(of) || is_one_date(merge, of)) {
        return merge_whole(merge, of);
    }
    if (are_all(of, is_text)) {
        return merge_texts(merge, of);
    }
    if (are_all(of, is_list)) {
        return merge_lists(merge, of, false);
    }
    if (are_all(of, has_members)) {
        return merge_members(merge, of);
    }
    return merge_whole(merge, of);
}
