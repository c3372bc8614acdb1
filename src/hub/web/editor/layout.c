/* Arranges the fields of an editor form in groups, rows, lists and collapsed sections
 * (core/content/load/key_forms.h). */
#include <string.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/editing.h"
#include "core/i18n/msg/editor.h"
#include "hub/web/editor/front.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/shell/html.h"

static void put_rows(struct sheet *sheet, struct html *html, struct level level);
static void put_rest(struct sheet *sheet, struct html *html, struct level level);
static void put_english(struct sheet *sheet, struct html *html, struct level level);

/* ---- collapsed sections (folds) ---- */

struct fold {
    size_t begin, marks;
    struct markup label;
};

static struct fold begin_fold(const struct sheet *sheet, struct html *html, enum msg label)
{
    return (struct fold){html_mark(html), sheet->marks,
                         html_format(html, "%s", html_say(html, label))};
}

/* Ends a collapsed section. An empty one is dropped, and one that holds a problem or the focus
 * starts open. */
static void end_fold(const struct sheet *sheet, struct html *html, struct fold fold)
{
    struct markup inside = html_cut(html, fold.begin);
    if (!markup_is_empty(inside)) {
        html_write(
            html,
            "<details class=\"fold\"%a><summary>%s%s</summary><div class=\"folded\">%s</div></details>\n",
            html_flag(sheet->marks > fold.marks, "open"), fold.label,
            markup_icon_as(html, "down", "i caret"), inside);
    }
}

/* ---- one key ---- */

/* Opens the element around one key's field, with its condition. editor.js hides or shows the
 * element by that condition while staff type. */
static void begin_cell(const struct sheet *sheet, struct html *html, struct level level,
                       const struct rule *rule, const char *classes, bool is_opposite)
{
    const struct key_condition *condition = key_condition_of(level.shape, rule->key);
    const char *path = sheet_path(sheet, level, rule->key);
    bool is_shown = sheet_applies(sheet, level, rule) != is_opposite;
    for (size_t i = 0; !is_opposite && i < sheet->problems_len; i++) {
        is_shown = is_shown || values_is_within(sheet->problems[i].path, path);
    }
    if (condition == nullptr) {
        html_write(html, "<div class=\"%s\">", classes);
        return;
    }
    html_write(html, "<div class=\"%s\" data-on=\"" VALUES_PREFIX "%s\" data-words=\"%s\"%a%a>",
               classes, sheet_path(sheet, level, condition->on), condition->words,
               html_flag(condition->is_unless != is_opposite, "data-unless"),
               html_flag(!is_shown, "hidden"));
}

static void put_tool(struct html *html, const char *verb, const char *path, const char *icon,
                     const char *label)
{
    html_button(html,
                (struct web_button){"", icon, "plain little", .name = "do",
                                    .value = arena_printf(html->arena, "%s:%s", verb, path),
                                    .more = html_attributes(html, " aria-label=\"%s\" title=\"%s\"",
                                                            label, label)});
}

static const char *noun_of(const struct sheet *sheet, const struct shape *shape)
{
    const char *noun = text_word(sheet->lang, "editor_entry", shape->word);
    return noun != nullptr ? noun : text_get(sheet->lang, MSG_EDITOR_ENTRY);
}

static void put_entry(struct sheet *sheet, struct html *html, struct level entry, size_t place,
                      size_t n)
{
    struct arena *arena = sheet->arena;
    const char *name = arena_printf(arena, "%s %zu", noun_of(sheet, entry.shape), place + 1);
    html_write(html, "<li><div class=\"entry\" role=\"group\" aria-label=\"%s\">", name);
    html_hidden(html, arena_printf(arena, VALUES_PREFIX "%s", entry.path),
                values_get(sheet->values, entry.path));
    html_hidden(html, arena_printf(arena, VALUES_PREFIX "%s.id", entry.path),
                sheet_value(sheet, entry, "id"));
    sheet_put_problems(sheet, html, entry.path, false);
    put_rows(sheet, html, entry);
    struct fold fold = begin_fold(sheet, html, MSG_EDITOR_ENTRY_MORE);
    put_rest(sheet, html, entry);
    put_english(sheet, html, entry);
    end_fold(sheet, html, fold);
    html_write(html, "</div><div class=\"entry-tools\">");
    if (place > 0) {
        put_tool(html, "up", entry.path, "up", html_say(html, MSG_EDITOR_UP, name));
    }
    if (place + 1 < n) {
        put_tool(html, "down", entry.path, "down", html_say(html, MSG_EDITOR_DOWN, name));
    }
    put_tool(html, "remove", entry.path, "trash", html_say(html, MSG_EDITOR_REMOVE, name));
    html_write(html, "</div></li>\n");
}

static void put_entries(struct sheet *sheet, struct html *html, struct level level,
                        const struct rule *rule)
{
    const char *path = sheet_path(sheet, level, rule->key);
    size_t n = sheet_count(sheet, level, rule);
    html_write(html, "%s", n > 0 ? MARKUP("<ol class=\"entries\">") : MARKUP(""));
    for (size_t i = 0; i < n; i++) {
        put_entry(sheet, html, sheet_entry(sheet, level, rule, i), i, n);
    }
    html_write(html, "%s", n > 0 ? MARKUP("</ol>") : MARKUP(""));
    if (n < (size_t)rule->max && sheet->kind != CONTENT_SOUNDS) {
        const char *label = html_say(html, MSG_EDITOR_ADD, noun_of(sheet, rule->item->shape));
        html_button(html, (struct web_button){label, "plus", "little", .name = "do",
                                              .value = arena_printf(html->arena, "add:%s", path),
                                              .more = sheet_take_focus(sheet, path)});
    }
}

/* Writes the fields of a nested object or a list of objects. If `in_front`, they go into the always
 * visible part of the form, and the object's less important keys are left for the collapsed
 * section. */
static void put_compound(struct sheet *sheet, struct html *html, struct level level,
                         const struct rule *rule, bool in_front)
{
    struct content_key key = content_key_of(level.shape, rule->key);
    bool is_object = rule->type == VALUE_OBJECT;
    /* Hide the legend visually if a group's heading already says what these fields are about. */
    bool is_named = !in_front || (!is_object && level.path[0] != '\0') ||
                    sheet_is_foldable(sheet, level, rule) ||
                    strchr(key_form_of(sheet->shape).front, '#') == nullptr;
    bool has_hint =
        !in_front || (!is_object && level.path[0] == '\0') || key_form_of(level.shape).explains;
    html_write(html, "<fieldset><legend%a>%s</legend>%s",
               html_attribute(html, "class", is_named ? nullptr : "unseen"),
               sheet_label(sheet, level, rule),
               html_some(html, "<p class=\"small\">%s</p>",
                         has_hint ? content_key_hint(&key, sheet->lang) : nullptr));
    sheet_put_problems(sheet, html, sheet_path(sheet, level, rule->key), false);
    if (!is_object) {
        put_entries(sheet, html, level, rule);
    } else {
        put_rows(sheet, html, sheet_inner(sheet, level, rule));
    }
    if (is_object && !in_front) {
        html_write(html, "<div class=\"folded\">");
        put_rest(sheet, html, sheet_inner(sheet, level, rule));
        html_write(html, "</div>");
    }
    html_write(html, "</fieldset>");
}

static void put_key(struct sheet *sheet, struct html *html, struct level level,
                    const struct rule *rule, bool in_front)
{
    enum control control = sheet_control(rule);
    bool is_compound = control == CONTROL_OBJECT || control == CONTROL_ENTRIES;
    const char *instead = key_words(sheet->lang, "editor_instead", level.shape->word, rule->key);
    if (!sheet_offers(sheet, level, rule) || sheet_is_event_photo(sheet, rule)) {
        return;
    }
    bool is_wide = rule->type == VALUE_BODY && !sheet_has_english_beside(sheet, level, rule);
    const char *classes = "key-cell";
    if (is_compound || is_wide || control == CONTROL_TEXTS || control == CONTROL_PICTURE ||
        str_equal(rule->key, "pictures") || (control == CONTROL_TICKS && !in_front)) {
        classes = "key-cell whole-row";
    } else if (control == CONTROL_FLAG || str_equal(rule->key, "pictures_on_phone")) {
        classes = "key-cell flag";
    }
    begin_cell(sheet, html, level, rule, classes, false);
    if (is_compound) {
        put_compound(sheet, html, level, rule, in_front);
    } else if (!sheet_put_event_control(sheet, html, level, rule)) {
        sheet_put_control(sheet, html, level, rule, in_front);
    }
    html_write(html, "</div>\n");
    if (instead != nullptr) {
        begin_cell(sheet, html, level, rule, "key-cell", true);
        sheet_put_locked(html, sheet_label(sheet, level, rule), nullptr, instead);
        html_write(html, "</div>\n");
    }
    if (in_front && str_equal(rule->key, "repeat")) {
        begin_cell(sheet, html, level, rule, "key-cell whole-row", false);
        sheet_put_dates(sheet, html);
        html_write(html, "</div>\n");
    }
}

/* Writes the English field beside the Chinese one. While empty, it is hidden until the object's
 * name has been given in English. */
static void put_english_beside(struct sheet *sheet, struct html *html, struct level level,
                               const struct rule *rule)
{
    const char *first = values_path(sheet->arena, key_form_of(sheet->shape).english, "en");
    const char *path = values_path(sheet->arena, sheet_path(sheet, level, rule->key), "en");
    const char *classes = rule->type == VALUE_LIST ? "key-cell whole-row" : "key-cell";
    bool waits = !str_equal(path, first) && values_get(sheet->values, path)[0] == '\0';
    if (waits) {
        html_write(
            html,
            "<div class=\"%s\" data-on=\"" VALUES_PREFIX "%s\" data-words=\"-\" data-unless%a>",
            classes, first, html_flag(values_get(sheet->values, first)[0] == '\0', "hidden"));
    }
    begin_cell(sheet, html, level, rule, waits ? "key-cell" : classes, false);
    sheet_put_english(sheet, html, level, rule);
    html_write(html, "</div>%s\n", waits ? MARKUP("</div>") : MARKUP(""));
}

static void put_front_key(struct sheet *sheet, struct html *html, struct level level,
                          const struct rule *rule)
{
    put_key(sheet, html, level, rule, true);
    if (sheet_offers(sheet, level, rule) && sheet_has_english_beside(sheet, level, rule)) {
        put_english_beside(sheet, html, level, rule);
    }
}

/* ---- the three passes over a level ---- */

static void put_rows(struct sheet *sheet, struct html *html, struct level level)
{
    const char *list = key_form_of(level.shape).front;
    bool is_first = true;
    for (const char *word; (word = key_list_next(&list, sheet->arena)) != nullptr;
         is_first = false) {
        if (word[0] == '#') {
            html_write(html, "%s<h2>%s</h2><div class=\"key-row\">",
                       is_first ? MARKUP("") : MARKUP("</div></div><div class=\"body\">"),
                       html_say_word(html, "editor_group", word + 1));
            continue;
        }
        html_write(html, "%s%s", is_first ? MARKUP("<div class=\"key-row\">") : MARKUP(""),
                   word[0] == '|' ? MARKUP("</div><div class=\"key-row\">") : MARKUP(""));
        const struct rule *rule =
            rule_find(level.shape, arena_strndup(sheet->arena, word, strcspn(word, "?")));
        if (rule != nullptr && sheet_is_listed(sheet, level, rule)) {
            put_front_key(sheet, html, level, rule);
        }
    }
    html_write(html, "%s", is_first ? MARKUP("<div class=\"key-row\">") : MARKUP(""));
    for (size_t i = 0; i < level.shape->len; i++) {
        const struct rule *rule = &level.shape->rules[i];
        if (sheet_is_front(sheet, level, rule) && !sheet_is_listed(sheet, level, rule)) {
            put_front_key(sheet, html, level, rule);
        }
    }
    html_write(html, "</div>");
}

static void put_folded_key(struct sheet *sheet, struct html *html, struct level level,
                           const struct rule *rule)
{
    if (!sheet_is_front(sheet, level, rule)) {
        put_key(sheet, html, level, rule, false);
        if (sheet_offers(sheet, level, rule) && sheet_has_english_beside(sheet, level, rule)) {
            put_english_beside(sheet, html, level, rule);
        }
    } else if (rule->type == VALUE_OBJECT && sheet_offers(sheet, level, rule)) {
        put_rest(sheet, html, sheet_inner(sheet, level, rule));
    }
}

/* Writes the fields of the collapsed keys that the form's layout does not assign to any of its
 * named sections. */
static void put_rest(struct sheet *sheet, struct html *html, struct level level)
{
    for (size_t i = 0; i < level.shape->len; i++) {
        if (!key_list_has(key_form_of(level.shape).rest, level.shape->rules[i].key)) {
            put_folded_key(sheet, html, level, &level.shape->rules[i]);
        }
    }
}

static void put_english(struct sheet *sheet, struct html *html, struct level level)
{
    for (size_t i = 0; i < level.shape->len; i++) {
        const struct rule *rule = &level.shape->rules[i];
        if (!sheet_offers(sheet, level, rule) || sheet_is_event_place(sheet, level, rule) ||
            sheet_has_english_beside(sheet, level, rule)) {
            continue;
        }
        if (sheet_control(rule) == CONTROL_TEXT || sheet_control(rule) == CONTROL_TEXTS) {
            begin_cell(sheet, html, level, rule,
                       rule->type != VALUE_TEXT ? "key-cell whole-row" : "key-cell", false);
            sheet_put_english(sheet, html, level, rule);
            html_write(html, "</div>\n");
        } else if (rule->type == VALUE_OBJECT) {
            put_english(sheet, html, sheet_inner(sheet, level, rule));
        }
    }
}

void sheet_put_front(struct sheet *sheet, struct html *html)
{
    html_write(html, "<div class=\"body\">");
    put_rows(sheet, html, sheet_top(sheet));
    html_write(html, "</div>\n");
}

void sheet_fold_homes(struct sheet *sheet, struct html *html, unsigned has)
{
    struct fold fold = begin_fold(sheet, html, MSG_EDITOR_OWN_TILE);
    sheet_put_homes(sheet, html, has);
    end_fold(sheet, html, fold);
}

/* Returns the current texts of one collapsed section's `keys` as a summary, so that the closed
 * section still shows what visitors will read. */
static const char *quote_topic(const struct sheet *sheet, const char *keys)
{
    const char *texts = "";
    for (const char *key; (key = key_list_next(&keys, sheet->arena)) != nullptr && key[0] != '#';) {
        const struct rule *rule = rule_find(sheet->shape, key);
        const char *text = values_get(sheet->values, key);
        const char *english = values_get(sheet->values, values_path(sheet->arena, key, "en"));
        if (rule != nullptr && sheet_control(rule) == CONTROL_TEXT && text[0] != '\0' &&
            sheet_applies(sheet, sheet_top(sheet), rule)) {
            texts = arena_printf(sheet->arena, "%s%s%s", texts, texts[0] != '\0' ? " · " : "",
                                 sheet->lang == LANG_EN && english[0] != '\0' ? english : text);
        }
    }
    return texts;
}

static struct fold begin_topic(const struct sheet *sheet, struct html *html, const char *topic,
                               const char *keys)
{
    const char *label = str_equal(topic, "day") && sheet_is_fresh(sheet)
                            ? html_say(html, MSG_EVENT_FOLD_DAY_FRESH)
                            : html_say_word(html, "event_fold", topic);
    return (struct fold){
        html_mark(html), sheet->marks,
        html_format(html, "<span>%s%s</span>", label,
                    html_some(html, " <small>%s</small>", quote_topic(sheet, keys)))};
}

void sheet_put_folded(struct sheet *sheet, struct html *html)
{
    struct level top = sheet_top(sheet);
    struct fold fold = begin_fold(sheet, html, MSG_EDITOR_MORE);
    const char *list = key_form_of(top.shape).rest;
    for (const char *word; (word = key_list_next(&list, sheet->arena)) != nullptr;) {
        if (word[0] == '#') {
            end_fold(sheet, html, fold);
            fold = begin_topic(sheet, html, word + 1, list);
        } else if (rule_find(top.shape, word) != nullptr) {
            put_folded_key(sheet, html, top, rule_find(top.shape, word));
        }
    }
    put_rest(sheet, html, top);
    end_fold(sheet, html, fold);
    fold = begin_fold(sheet, html, MSG_EDITOR_ENGLISH);
    put_english(sheet, html, top);
    end_fold(sheet, html, fold);
}
