/* Writes the content editor's form field for one key of an object: its label, its control, its hint
 * and its error. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/look.h"
#include "core/content/diff/copy.h"
#include "core/content/load/typed_key.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/stock_answers.h"
#include "hub/html/moment_field.h"
#include "hub/web/editor/notice_pictures.h"
#include "hub/web/editor/picture_tick_field.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/pictures/field.h"
#include "hub/web/shell/html.h"

/* A string that may be longer than LINE_MOST gets a text area, and more than CHIPS_MOST choices get
 * a drop-down list. */
constexpr int LINE_MOST = 200;
constexpr int CHIPS_MOST = 8;

struct box {
    struct sheet *sheet;
    struct html *html;
    struct level level;
    const struct rule *rule;
    const char *path, *label, *note, *hint;
    bool is_required, is_wrong;
};

const char *sheet_label(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    struct content_key key = content_key_of(level.shape, rule->key);
    const char *label = content_key_label(&key, sheet->lang);
    return label != nullptr ? sheet_fit_words(sheet, level, label) : rule->key;
}

const char *sheet_mark_chinese(const struct sheet *sheet, const char *label)
{
    return sheet->lang == LANG_ZH
               ? label
               : text_fmt(sheet->arena, sheet->lang, MSG_EDITOR_IN_CHINESE, label);
}

static bool concerns(const struct sheet_problem *problem, const char *path, bool with_inner)
{
    return with_inner ? values_is_within(problem->path, path) : str_equal(problem->path, path);
}

/* Whether this form requires the key, and its field is still empty. */
static bool is_unfilled(const struct sheet *sheet, const char *path)
{
    return sheet->asked != nullptr && key_list_has(sheet->asked, path) &&
           !values_has_any(sheet->values, path);
}

void sheet_put_problems(struct sheet *sheet, struct html *html, const char *path, bool with_inner)
{
    bool is_first = true;
    for (size_t i = 0; i < sheet->problems_len; i++) {
        if (concerns(&sheet->problems[i], path, with_inner)) {
            html_write(html, "%s%s",
                       is_first ? html_format(html, "<p class=\"error\" id=\"error-%s\">", path)
                                : MARKUP(" "),
                       sheet->problems[i].text);
            sheet->problems[i].is_shown = true;
            sheet->marks++;
            is_first = false;
        }
    }
    html_write(html, "%s", is_first ? MARKUP("") : MARKUP("</p>"));
    for (size_t i = 0; i < sheet->warnings_len; i++) {
        if (concerns(&sheet->warnings[i], path, with_inner)) {
            html_write(html, "<p class=\"caution\"%a>%s</p>",
                       html_flag(is_unfilled(sheet, path), "data-unfilled"),
                       sheet->warnings[i].text);
            sheet->warnings[i].is_shown = true;
            sheet->marks++;
        }
    }
}

void sheet_put_tick(const struct sheet *sheet, struct html *html, const char *path, bool is_fixed,
                    const char *label)
{
    html_write(html,
               "<label class=\"check\">"
               "<input type=\"checkbox\" name=\"" VALUES_PREFIX "%s\" value=\"1\"%a%a>%s</label>",
               path, html_flag(is_fixed || values_get(sheet->values, path)[0] != '\0', "checked"),
               html_flag(is_fixed, "disabled"), label);
}

struct attributes sheet_take_focus(struct sheet *sheet, const char *path)
{
    if (sheet->focus != nullptr &&
        (sheet->focus[0] == '\0' || values_is_within(path, sheet->focus))) {
        sheet->focus = nullptr;
        sheet->marks++;
        return ATTRIBUTES(" autofocus");
    }
    return ATTRIBUTES("");
}

static struct attributes describe(const struct box *box)
{
    struct attributes about = ATTRIBUTES("");
    if (box->is_wrong) {
        about = html_attributes(box->html, " aria-invalid=\"true\" aria-describedby=\"error-%s\"",
                                box->path);
    } else if (box->hint != nullptr) {
        about = html_attributes(box->html, " aria-describedby=\"hint-%s\"", box->path);
    }
    return html_attributes(box->html, "%a%a", about, sheet_take_focus(box->sheet, box->path));
}

static const char *name_field(const struct box *box, const char *path)
{
    return arena_printf(box->html->arena, VALUES_PREFIX "%s", path);
}

static struct markup make_note(const struct box *box)
{
    return html_some(box->html, " <small>%s</small>", box->note);
}

static struct web_field make_field(const struct box *box)
{
    return (struct web_field){box->label, name_field(box, box->path), .beside = make_note(box),
                              .more = describe(box)};
}

/* Writes a text input or text area. It has no maxlength, because a browser would silently cut
 * pasted text. */
static void put_typed(const struct box *box, struct attributes more)
{
    const struct rule *rule = box->rule;
    bool has_lines =
        rule->type == VALUE_BODY || sheet_control(rule) == CONTROL_LINES ||
        sheet_control(rule) == CONTROL_TEXTS ||
        ((rule->type == VALUE_STRING || rule->type == VALUE_TEXT) && rule->max > LINE_MOST);
    struct web_field field = make_field(box);
    field.value = values_get(box->sheet->values, box->path);
    field.more = html_attributes(
        box->html, "%a%a%a%a%a", html_attribute(box->html, "rows", has_lines ? "4" : nullptr),
        field.more, html_moment(box->html, typed_key_find_moment(rule)), more,
        html_attribute(box->html, "aria-required", box->is_required ? "true" : nullptr));
    (has_lines ? html_textarea : html_input)(box->html, field);
}

/* Returns the label of a drop-down list's empty choice, which if possible says what happens when it
 * is chosen. */
static const char *say_empty(const struct box *box)
{
    enum lang lang = box->html->lang;
    const char *usual = key_words(lang, "editor_usual", box->level.shape->word, box->rule->key);
    bool has_default = box->rule->type == VALUE_WORD && box->rule->presence == OPTIONAL;
    if (box->is_required) {
        return text_get(lang, MSG_EDITOR_CHOOSE);
    }
    if (usual != nullptr) {
        return usual;
    }
    return text_get(lang, has_default ? MSG_EDITOR_AS_USUAL : MSG_EDITOR_NONE);
}

static void put_options(const struct box *box, struct choices choices, const char *value)
{
    struct html *html = box->html;
    const char *group = nullptr, *target = sheet_value(box->sheet, box->level, "target");
    bool is_found = value[0] == '\0';
    if (!box->is_required || value[0] == '\0') {
        html_option(html, "", say_empty(box), false);
    }
    for (size_t i = 0; i < choices.n; i++) {
        const struct choice *choice = &choices.all[i];
        if (choice->group != group) {
            html_write(html, "%s<optgroup data-kind=\"%s\" label=\"%s\">",
                       group != nullptr ? MARKUP("</optgroup>") : MARKUP(""), choice->group,
                       html_say_word(html, "file_kind", choice->group));
            group = choice->group;
        }
        /* Objects of two kinds may have the same id. After a first match, a further option with
         * that id is selected only if its group is the kind of object that `target` names. */
        bool is_chosen = str_equal(choice->value, value) &&
                         (!is_found || (group != nullptr && str_equal(group, target)));
        is_found = is_found || is_chosen;
        html_option(html, choice->value, choice->label, is_chosen);
    }
    html_write(html, "%s", group != nullptr ? MARKUP("</optgroup>") : MARKUP(""));
    if (!is_found) {
        html_option(html, value, html_say(html, MSG_EDITOR_GONE), true);
    }
}

static void put_select(const struct box *box, struct choices choices)
{
    const struct web_field field = make_field(box);
    html_select_begin(box->html, &field);
    put_options(box, choices, values_get(box->sheet->values, box->path));
    html_select_end(box->html, &field);
}

/* Writes one drop-down list for each chosen value, and an empty one for adding another. */
static void put_selects(const struct box *box, struct choices choices)
{
    const json_t *values = box->sheet->values;
    size_t most = (size_t)box->rule->max, n = 1;
    for (size_t i = 0; i < most; i++) {
        n = json_object_get(values, values_entry(box->html->arena, box->path, i)) != nullptr ? i + 2
                                                                                             : n;
    }
    html_write(box->html,
               "<fieldset class=\"stack close\" data-selects=\"%d\"><legend>%s%s</legend>", most,
               box->label, make_note(box));
    for (size_t i = 0; i < n && i < most; i++) {
        const char *name = values_entry(box->html->arena, box->path, i);
        html_write(box->html, "<select aria-label=\"%s %d\" name=\"%s\"%a>", box->label, i + 1,
                   name_field(box, name), describe(box));
        put_options(box, choices, values_get(values, name));
        html_write(box->html, "</select>");
    }
    html_write(box->html, "</fieldset>");
}

/* Returns the icon or the colour that a choice stands for. */
static struct markup make_sample(const struct box *box, const char *value)
{
    if (box->sheet->kind != CONTENT_LOOK) {
        return markup_icon(box->html, box->rule->type == VALUE_ICON ? value : nullptr);
    }
    uint32_t deep = look_get_shades(look_parse_colour(value)).deep;
    return html_format(box->html,
                       "<svg class=\"i\" viewBox=\"0 0 2 2\" aria-hidden=\"true\">"
                       "<circle cx=\"1\" cy=\"1\" r=\"1\" stroke=\"none\" fill=\"%s\"/></svg>",
                       arena_printf(box->html->arena, "#%06x", deep & 0xFFFFFFU));
}

static void put_chip(const struct box *box, const struct choice *choice)
{
    bool is_tick = box->rule->type == VALUE_LIST;
    const char *name =
        is_tick ? values_path(box->html->arena, box->path, choice->value) : box->path;
    const char *value = is_tick ? "1" : choice->value;
    html_choose(box->html,
                (struct web_choice){
                    "", name_field(box, name), value, .before = make_sample(box, choice->value),
                    .after = html_format(box->html, "<span>%s</span>", choice->label),
                    .is_tick = is_tick,
                    .is_chosen = str_equal(values_get(box->sheet->values, name), value),
                    .more = describe(box)});
}

static void put_chips(const struct box *box, struct choices choices)
{
    html_write(box->html, "<fieldset><legend>%s%s</legend><div class=\"choices\">", box->label,
               make_note(box));
    for (size_t i = 0; i < choices.n; i++) {
        put_chip(box, &choices.all[i]);
    }
    html_write(box->html, "</div></fieldset>");
}

static void put_icons(const struct box *box, struct choices choices)
{
    struct html *html = box->html;
    const char *value = values_get(box->sheet->values, box->path);
    struct choice now = {value, .label = text_word(html->lang, "icon", value)};
    html_write(
        html,
        "<fieldset><legend>%s%s</legend><details class=\"icon-picker\"%a>"
        "<summary class=\"btn\"><span class=\"icon-now\">%s%s</span><small>%s</small></summary>"
        "<div class=\"choices\">",
        box->label, make_note(box), html_flag(box->is_wrong, "open"), markup_icon(html, value),
        html_some(html, "<span>%s</span>", now.label), html_say(html, MSG_EDITOR_OTHER_ICON));
    if (now.label == nullptr && value[0] != '\0') {
        now.label = text_get(html->lang, MSG_EDITOR_AS_BEFORE);
        put_chip(box, &now);
    }
    for (size_t i = 0; i < choices.n; i++) {
        put_chip(box, &choices.all[i]);
    }
    html_write(html, "</div></details></fieldset>");
}

static void put_flag(const struct box *box)
{
    html_write(
        box->html,
        "<label class=\"check\"><input type=\"checkbox\" value=\"1\" name=\"%s\"%a%a>%s</label>",
        name_field(box, box->path), describe(box),
        html_flag(json_object_get(box->sheet->values, box->path) != nullptr, "checked"),
        box->label);
}

void sheet_put_locked(struct html *html, const char *label, const char *value, const char *why)
{
    html_write(
        html,
        "<div class=\"fixed-field\"><span>%s</span><p class=\"locked\">%s%s<small>%s</small></p></div>",
        label, markup_icon(html, "lock"), html_some(html, "<b>%s</b>", value), why);
}

static void put_locked(const struct box *box)
{
    struct html *html = box->html;
    struct content_key key = content_key_of(box->level.shape, box->rule->key);
    const char *value = sheet_find_lock(box->sheet, box->level, box->rule);
    html_hidden(html, name_field(box, box->path), value);
    sheet_put_locked(html, box->label,
                     key.type == VALUE_WORD ? content_key_word(&key, html->lang, value) : nullptr,
                     html_say(html, MSG_EDITOR_LOCKED));
}

static void put_choice(const struct box *box)
{
    struct choices choices = sheet_choices(box->sheet, box->level, box->rule);
    enum control control = sheet_control(box->rule);
    /* A field inside a list entry, recognised by the index in its path, has less room on the
     * page. */
    bool is_in_list = strpbrk(box->level.path, "0123456789") != nullptr;
    /* Staff must choose a value for `essential` when creating an object. The key is optional only
     * because content from earlier releases lacks it. */
    bool is_asked =
        box->is_required || (box->sheet->is_new && str_equal(box->rule->key, "essential"));
    if (box->rule->type == VALUE_ICON) {
        put_icons(box, choices);
    } else if (control == CONTROL_CHOICES) {
        put_selects(box, choices);
    } else if (control == CONTROL_TICKS || (box->rule->type == VALUE_WORD && is_asked &&
                                            choices.n <= CHIPS_MOST && !is_in_list)) {
        put_chips(box, choices);
    } else {
        put_select(box, choices);
    }
    if (sheet_choices_follow(box->rule)) {
        html_button(box->html, (struct web_button){
                                   html_say(box->html, MSG_EDITOR_REFRESH), nullptr, "plain little",
                                   .name = "do",
                                   .value = arena_printf(box->html->arena, "show:%s", box->path)});
    }
}

static void put_picture(const struct box *box)
{
    struct sheet *sheet = box->sheet;
    struct picture_field field = sheet_picture_field(sheet, box->level, box->rule);
    const char *text = nullptr;
    for (size_t i = sheet->problems_len; i-- > 0;) {
        if (concerns(&sheet->problems[i], box->path, true)) {
            text = sheet->problems[i].text;
            sheet->problems[i].is_shown = true;
            sheet->marks++;
        }
    }
    picture_field_put(sheet->turn, box->html, &field, text);
}

static const char *say_most(const struct sheet *sheet, const struct rule *rule, enum lang of)
{
    return text_fmt(sheet->arena, sheet->lang, MSG_EDITOR_MOST,
                    text_number(sheet->arena, rule_most(rule, of)));
}

/* Returns whether a field outside the collapsed sections shows its hint. Most such fields explain
 * themselves, but numbers, switches and dates do not, and a phone number's hint says who sees
 * it. */
static bool needs_hint(struct level level, const struct rule *rule)
{
    enum control control = sheet_control(rule);
    return (key_form_of(level.shape).explains &&
            key_words(LANG_ZH, "key_hint", level.shape->word, rule->key) != nullptr) ||
           (control == CONTROL_FLAG && level.path[0] == '\0') || rule->type == VALUE_INT ||
           rule->type == VALUE_TENTHS || (control == CONTROL_STRING && rule->type != VALUE_ID) ||
           rule->type == VALUE_PHONE || (rule->type == VALUE_LIST && control == CONTROL_TYPED);
}

/* Returns whether this is a list entry other than the first. Only the first entry shows the
 * hints. */
static bool is_later_entry(struct level level)
{
    const char *last = strrchr(level.path, '.');
    return last != nullptr && last[1] >= '1' && last[1] <= '9';
}

static void choose_hint(struct box *box, const struct content_key *key, bool is_front)
{
    struct sheet *sheet = box->sheet;
    /* A content file may omit a question's privacy class, but a new question must have one
     * (read.c). */
    if (str_equal(box->rule->key, "class") && box->level.seen == nullptr) {
        box->is_required = true;
        box->hint = text_get(sheet->lang, MSG_ANSWER_CLASS_CHOOSE);
    } else if (!is_front || (needs_hint(box->level, box->rule) && !is_later_entry(box->level))) {
        box->hint = sheet_fit_words(sheet, box->level, content_key_hint(key, sheet->lang));
    }
}

static const char *choose_text_note(const struct box *box, bool is_front)
{
    if (box->is_required && box->sheet->kind == CONTENT_NOTICE) {
        /* A notice's title shows no length limit, because the end of a long title is moved into the
         * body. */
        return nullptr;
    }
    if (box->is_required || !is_front) {
        return say_most(box->sheet, box->rule, LANG_ZH);
    }
    return text_get(box->sheet->lang, MSG_EDITOR_OPTIONAL);
}

static void put_notice_pictures(const struct box *box, const char *hint)
{
    if (str_equal(box->rule->key, "pictures")) {
        notice_pictures_put_field(box->html, box->label, hint,
                                  values_get(box->sheet->values, box->path));
    } else {
        picture_tick_put_field(box->sheet, box->html, box->label, hint);
    }
    sheet_put_problems(box->sheet, box->html, box->path, true);
}

void sheet_put_control(struct sheet *sheet, struct html *html, struct level level,
                       const struct rule *rule, bool is_front)
{
    struct content_key key = content_key_of(level.shape, rule->key);
    enum control control = sheet_control(rule);
    bool is_automatic = key_list_has(key_form_of(level.shape).automatic, rule->key);
    struct box box = {sheet,
                      html,
                      level,
                      rule,
                      sheet_path(sheet, level, rule->key),
                      .label = sheet_label(sheet, level, rule),
                      .is_required = key.is_required && !level.may_be_missing && !is_automatic};
    if (control == CONTROL_PICTURE) {
        put_picture(&box);
        return;
    }
    if (sheet->kind == CONTENT_NOTICE && key_list_has("pictures pictures_on_phone", rule->key)) {
        put_notice_pictures(&box, content_key_hint(&key, sheet->lang));
        return;
    }
    choose_hint(&box, &key, is_front);
    const char *fresh = key_words(sheet->lang, "editor_fresh", level.shape->word, rule->key);
    box.hint = fresh != nullptr && sheet_is_fresh(sheet) ? fresh : box.hint;
    const char *day = text_get(sheet->lang, MSG_HOURS_WORKING_DAY);
    if (str_equal(rule->key, "promise") && !str_equal(sheet_fit_words(sheet, level, day), day)) {
        box.hint = text_get(sheet->lang, MSG_HOURS_PROMISE_FITTED);
    }
    box.is_required =
        box.is_required || (sheet->asked != nullptr && key_list_has(sheet->asked, box.path));
    if (control == CONTROL_TEXTS || control == CONTROL_LINES) {
        box.note = text_get(sheet->lang, MSG_EDITOR_ONE_A_LINE);
    }
    if (control == CONTROL_TEXT || control == CONTROL_TEXTS) {
        box.label = sheet_mark_chinese(sheet, box.label);
    }
    if (control == CONTROL_TEXT) {
        box.note = choose_text_note(&box, is_front);
    }
    for (size_t i = 0; i < sheet->problems_len; i++) {
        box.is_wrong = box.is_wrong || concerns(&sheet->problems[i], box.path, true);
    }
    if (sheet_find_lock(sheet, level, rule) != nullptr) {
        put_locked(&box);
    } else if (control == CONTROL_FLAG) {
        put_flag(&box);
    } else if (control == CONTROL_CHOICE || control == CONTROL_TICKS ||
               control == CONTROL_CHOICES ||
               (sheet->kind == CONTENT_TEXT && rule->type == VALUE_ID)) {
        put_choice(&box);
    } else {
        put_typed(&box, html_attribute(html, "type", rule->type == VALUE_PHONE ? "tel" : nullptr));
    }
    sheet_put_problems(sheet, html, box.path, true);
    if (box.hint != nullptr && !box.is_wrong) {
        html_write(html, "<small id=\"hint-%s\">%s</small>", box.path, box.hint);
    }
}

static const char *choose_english_note(struct sheet *sheet, struct level level,
                                       const struct rule *rule)
{
    if (rule->type == VALUE_LIST) {
        return text_get(sheet->lang, MSG_EDITOR_ENGLISH_LINES);
    }
    if (sheet_has_english_beside(sheet, level, rule)) {
        /* Only the first English field is marked "optional", because the other labels have no room
         * for the note. */
        bool is_first =
            str_equal(sheet_path(sheet, level, rule->key), key_form_of(sheet->shape).english);
        return is_first ? text_get(sheet->lang, MSG_EDITOR_OPTIONAL) : nullptr;
    }
    return say_most(sheet, rule, LANG_EN);
}

void sheet_put_english(struct sheet *sheet, struct html *html, struct level level,
                       const struct rule *rule)
{
    const char *path = sheet_path(sheet, level, rule->key);
    /* The placeholder of an empty English box shows the stock translation that residents will
     * read. */
    const char *usual = stock_answers_translate(values_get(sheet->values, path), sheet->arena);
    if (usual[0] == '\0') {
        bool is_first = str_equal(path, key_form_of(sheet->shape).english);
        usual = is_first ? html_say(html, MSG_EDITOR_ENGLISH_FIRST) : nullptr;
    }
    put_typed(&(struct box){sheet, html, level, rule, values_path(sheet->arena, path, "en"),
                            .label = text_fmt(sheet->arena, sheet->lang, MSG_EDITOR_IN_ENGLISH,
                                              sheet_label(sheet, level, rule)),
                            .note = choose_english_note(sheet, level, rule)},
              html_attributes(html, " lang=\"en\"%a", html_attribute(html, "placeholder", usual)));
    /* An error or warning does not say which language of the text it is about. Count it in
     * `sheet->marks` for the English field too, which expands the collapsed English section. */
    if (json_object_get(sheet->values, values_path(sheet->arena, path, "en")) == nullptr) {
        return;
    }
    for (size_t i = 0; i < sheet->problems_len; i++) {
        sheet->marks += str_equal(sheet->problems[i].path, path);
    }
    for (size_t i = 0; i < sheet->warnings_len; i++) {
        sheet->marks += str_equal(sheet->warnings[i].path, path);
    }
}
