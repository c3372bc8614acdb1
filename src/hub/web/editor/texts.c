/* The editor's field for a list of texts, typed one per line. The English has a field of its own
 * with matching lines, in which NO_ENGLISH marks an untranslated one. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/editor.h"
#include "hub/form/pasted.h"
#include "hub/web/editor/sheet.h"

#define NO_ENGLISH "-"

/* Joins the list's texts in one language into lines. Returns "" if no entry has this language. */
static const char *join_lines(const json_t *list, enum lang lang, struct arena *arena)
{
    SCOPED_BUF lines = {};
    bool has_any = false;
    for (size_t i = 0; i < json_array_size(list); i++) {
        const char *line = json_text_only(json_array_get(list, i), lang);
        has_any = has_any || line[0] != '\0';
        buf_printf(&lines, "%s%s", i > 0 ? "\n" : "", line[0] != '\0' ? line : NO_ENGLISH);
    }
    return has_any ? arena_strdup(arena, lines.data) : "";
}

void sheet_fill_texts(const struct sheet *sheet, json_t *values, const char *path,
                      const json_t *list)
{
    values_set(values, path, join_lines(list, LANG_ZH, sheet->arena));
    values_set(values, values_path(sheet->arena, path, "en"),
               join_lines(list, LANG_EN, sheet->arena));
}

/* Splits the text into lines, which the caller owns. It stops at one more than `most`, which is
 * enough for the content checker to object. */
static json_t *split_lines(const char *typed, int32_t most, struct arena *arena)
{
    json_t *lines = json_array();
    const char *at = pasted_tidy(typed, strlen(typed), true, arena);
    for (; *at != '\0' && json_array_size(lines) <= (size_t)most; at += strspn(at, "\n")) {
        json_array_append_new(lines, json_stringn(at, strcspn(at, "\n")));
        at += strcspn(at, "\n");
    }
    return lines;
}

static const char *find_old_english(const json_t *seen, const char *chinese)
{
    for (size_t i = 0; i < json_array_size(seen); i++) {
        if (str_equal(json_text_only(json_array_get(seen, i), LANG_ZH), chinese)) {
            return json_text_only(json_array_get(seen, i), LANG_EN);
        }
    }
    return "";
}

/* Parses the Chinese and English fields into a list of texts. If the English field is unchanged,
 * each Chinese line keeps its old English even when the lines were reordered. */
json_t *sheet_read_texts(struct sheet *sheet, const json_t *values, struct level level,
                         const struct rule *rule)
{
    struct arena *arena = sheet->arena;
    const char *path = sheet_path(sheet, level, rule->key);
    const json_t *seen = json_object_get(level.seen, rule->key);
    json_auto_t *zh = split_lines(values_get(values, path), rule->max, arena);
    json_auto_t *en =
        split_lines(values_get(values, values_path(arena, path, "en")), rule->max, arena);
    json_auto_t *old = split_lines(join_lines(seen, LANG_EN, arena), rule->max, arena);
    bool is_untouched = json_equal(en, old);
    size_t n = json_array_size(zh), english_n = json_array_size(en);
    json_t *list = n > 0 ? json_array() : nullptr;
    if (!is_untouched && english_n > 0 && english_n != n && values == sheet->values) {
        sheet_add_problem(sheet, path,
                          text_fmt(arena, sheet->lang, MSG_EDITOR_ENGLISH_LINES_DIFFER,
                                   text_number(arena, (int64_t)english_n),
                                   text_number(arena, (int64_t)n)));
    }
    for (size_t i = 0; i < n; i++) {
        const char *chinese = json_string_value(json_array_get(zh, i));
        const char *english = is_untouched ? find_old_english(seen, chinese)
                                           : json_text_only(json_array_get(en, i), LANG_ZH);
        json_array_append_new(
            list, json_make_text(chinese, str_equal(english, NO_ENGLISH) ? "" : english));
    }
    return list;
}
