/* Single values: is it in the form, and what is its JSON. */
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"

bool id_is_valid(const char *id)
{
    size_t len = strlen(id);
    if (len == 0 || len > CONTENT_NAME_MAX) {
        return false;
    }
    for (size_t i = 0; i < len; i++) {
        bool is_letter = id[i] >= 'a' && id[i] <= 'z';
        bool is_digit = id[i] >= '0' && id[i] <= '9';
        if (!is_letter && !is_digit && id[i] != '-') {
            return false;
        }
    }
    return true;
}

bool clock_parse(const char *text, int32_t *second)
{
    int64_t hour;
    int64_t minute;
    char hours[3] = {0};
    if (strlen(text) != 5 || text[2] != ':') {
        return false;
    }
    memcpy(hours, text, 2);
    if (ascii_count_digits(hours) != 2 || ascii_count_digits(text + 3) != 2 ||
        !str_to_int(hours, 0, 24, &hour) || !str_to_int(text + 3, 0, 59, &minute)) {
        return false;
    }
    *second = (int32_t)(hour * HOUR_S + minute * MINUTE_S);
    return *second <= DAY_S;
}

bool phone_is_valid(const char *text)
{
    size_t len = strlen(text);
    return len >= 3 && len <= 20 && strspn(text, "0123456789-") == len && text[0] != '-' &&
           text[len - 1] != '-';
}

static bool icon_is_known(const char *name)
{
    for (size_t i = 0; content_icons[i] != NULL; i++) {
        if (strcmp(content_icons[i], name) == 0) {
            return true;
        }
    }
    /* A build without pictures cannot judge their names. */
    return content_icons[0] == NULL && id_is_valid(name);
}

static const char *word_list(const struct checker *checker, const struct vocabulary *words)
{
    const char *list = "";
    for (size_t i = 0; i < words->len; i++) {
        list = check_join(checker, list, words->list[i]);
    }
    return list;
}

/* The one that was mistyped, those of that Chinese name, or else all. */
static const char *icons_for(const struct checker *checker, const char *typed)
{
    struct near near = {.typed = typed};
    const char *named = "", *all = "";
    for (size_t i = 0; content_icons[i] != NULL; i++) {
        const char *icon = content_icons[i], *name = text_word(LANG_ZH, "icon", icon);
        near_offer(&near, icon);
        all = check_join(checker, all, icon);
        if (str_starts(typed, icon) ||
            (name != NULL && (strstr(name, typed) != NULL || strstr(typed, name) != NULL))) {
            named = check_join(checker, named, icon);
        }
    }
    return near.word != NULL ? near.word : named[0] != '\0' ? named : all;
}

/* On a screen, such a value is picked from a list, and its spelling in a file is never seen. */
static bool is_chosen(const struct rule *rule)
{
    return rule->type == VALUE_WORD || rule->type == VALUE_REF || rule->type == VALUE_NAME ||
           (rule->type == VALUE_ID && rule->key != NULL && strcmp(rule->key, "id") != 0);
}

const char *rule_expects(const struct checker *checker, const struct rule *rule)
{
    struct arena *arena = checker->arena;
    enum lang lang = checker->lang;
    if (checker->is_edit && is_chosen(rule)) {
        return text_get(lang, MSG_ON_SCREEN_A_CHOICE);
    }
    switch (rule->type) {
    case VALUE_ID:
    case VALUE_NAME:
        return text_get(lang, MSG_EXPECTS_ID);
    case VALUE_TEXT:
    case VALUE_BODY:
        return text_fmt(arena, lang, checker->is_edit ? MSG_EXPECTS_TEXT : MSG_EXPECTS_TEXTS,
                        text_number(arena, rule->max));
    case VALUE_STRING:
        return text_fmt(arena, lang, MSG_EXPECTS_STRING, text_number(arena, rule->max));
    case VALUE_PHONE:
        return text_get(lang, MSG_EXPECTS_PHONE);
    case VALUE_INT:
        return text_fmt(arena, lang, MSG_EXPECTS_INT, text_number(arena, rule->min),
                        text_number(arena, rule->max));
    case VALUE_TENTHS:
        return text_fmt(arena, lang, MSG_EXPECTS_TENTHS, text_number(arena, rule->min / 10),
                        text_number(arena, rule->max / 10));
    case VALUE_FLAG:
        return text_get(lang, MSG_EXPECTS_FLAG);
    case VALUE_WORD:
        return text_fmt(arena, lang, MSG_EXPECTS_WORD, word_list(checker, &rule->words));
    case VALUE_DATE:
        return text_get(lang, checker->is_edit ? MSG_EXPECTS_DATE : MSG_EXPECTS_DATE_TYPED);
    case VALUE_CLOCK:
        return text_get(lang, MSG_EXPECTS_CLOCK);
    case VALUE_ICON:
        return text_get(lang, MSG_EXPECTS_ICON);
    case VALUE_REF:
        return text_get(lang, MSG_EXPECTS_REF);
    case VALUE_OBJECT:
        return text_fmt(arena, lang, MSG_EXPECTS_OBJECT, shape_keys(checker, rule->shape));
    case VALUE_LIST:
        return text_fmt(arena, lang, MSG_EXPECTS_LIST, text_number(arena, rule->min),
                        text_number(arena, rule->max));
    }
    return "";
}

/* Characters that could move the cursor, ring the bell, or turn the reading direction. */
static bool has_controls(const char *text, enum value_type type)
{
    size_t len = strlen(text);
    for (size_t i = 0; i < len;) {
        unsigned char lead = (unsigned char)text[i];
        if (lead >= 0x20 && lead != 0x7f && lead != 0xc2 && lead != 0xe2 && lead != 0xef) {
            i++; /* None of the characters below begins with this byte. */
            continue;
        }
        size_t bytes;
        uint32_t point = utf8_next(text + i, len - i, &bytes);
        bool is_control = point < 0x20 || (point >= 0x7f && point < 0xa0);
        bool is_bidi = (point >= 0x200e && point <= 0x200f) ||
                       (point >= 0x202a && point <= 0x202e) ||
                       (point >= 0x2066 && point <= 0x2069) || point == 0xfeff;
        if ((is_control && !(point == '\n' && type == VALUE_BODY)) || is_bidi) {
            return true;
        }
        i += bytes;
    }
    return false;
}

/* max counts characters of the language given; reports and answers false on a mistake. */
static bool text_is_good(struct checker *checker, const struct node *node, enum value_type type,
                         int32_t max, bool is_alone)
{
    size_t len = utf8_count(node->text);
    if (len == 0 && node->remark != NULL && node->remark[1] != ' ') {
        check_say(checker, node->at, MSG_YAML_SIGN, "#");
    } else if (len == 0) {
        check_say(checker, node->at, MSG_CHECK_EMPTY, text_number(checker->arena, max));
    } else if (has_controls(node->text, type)) {
        check_say(
            checker, node->at, MSG_CHECK_CONTROL,
            text_get(checker->lang, type == VALUE_BODY ? MSG_EXPECTS_LINES : MSG_EXPECTS_LINE));
    } else if (!check_typed_text(checker, node, is_alone)) {
        return false;
    } else if (len > (size_t)max) {
        check_say(checker, node->at, MSG_CHECK_LONG, text_number(checker->arena, (int64_t)len),
                  text_number(checker->arena, max));
    } else {
        return true;
    }
    return false;
}

static bool is_ascii(const char *text)
{
    for (; *text != '\0'; text++) {
        if ((unsigned char)*text >= 0x80) {
            return false;
        }
    }
    return true;
}

/* Latin letters are half as wide, and words need more of them. */
int32_t rule_most(const struct rule *rule, enum lang of)
{
    return of == LANG_ZH ? rule->max : rule->max * 5 / 2 + 6;
}

static json_t *check_text_map(struct checker *checker, const struct node *node,
                              const struct rule *rule)
{
    const struct node *zh = yaml_get(node, "zh");
    const struct node *en = yaml_get(node, "en");
    bool is_good = true;
    for (const struct node *child = node->first; child != NULL; child = child->next) {
        if (child != zh && child != en) {
            check_say(checker, child->key_at, child->is_bare ? MSG_FILE_COMMA : MSG_FILE_LANGUAGE,
                      check_quote(checker, child->key));
            return NULL;
        }
        if (child->kind != NODE_SCALAR) {
            check_say(checker, child->at, MSG_YAML_SIGN, child->kind == NODE_LIST ? "[" : "{");
            is_good = false;
        } else {
            int32_t max = rule_most(rule, child == zh ? LANG_ZH : LANG_EN);
            is_good = text_is_good(checker, child, rule->type, max, en == NULL) && is_good;
        }
    }
    if (zh == NULL) {
        check_say(checker, node->at, MSG_FILE_NO_CHINESE);
    }
    if (zh == NULL || !is_good) {
        return NULL;
    }
    if (en == NULL) {
        check_warn(checker, node->at, MSG_FILE_NO_ENGLISH);
    } else if (is_ascii(zh->text) &&
               utf8_is_chinese(utf8_next(en->text, strlen(en->text), &(size_t){0}))) {
        check_warn(checker, node->at, MSG_FILE_SWAPPED);
    }
    return en == NULL ? json_string(zh->text)
                      : json_pack("{s:s, s:s}", "zh", zh->text, "en", en->text);
}

static json_t *check_text(struct checker *checker, const struct node *node, const struct rule *rule)
{
    if (node->kind == NODE_MAP) {
        return check_text_map(checker, node, rule);
    }
    if (node->kind != NODE_SCALAR) {
        check_say(checker, node->at, MSG_FILE_LIST_FOR_TEXT, rule_expects(checker, rule));
        return NULL;
    }
    if (!text_is_good(checker, node, rule->type, rule->max, true)) {
        return NULL;
    }
    if (!is_ascii(node->text)) {
        check_warn(checker, node->at, MSG_FILE_NO_ENGLISH);
    }
    return json_string(node->text);
}

static bool word_is_known(const struct vocabulary *words, const char *word)
{
    for (size_t i = 0; i < words->len; i++) {
        if (strcmp(words->list[i], word) == 0) {
            return true;
        }
    }
    return false;
}

/* "21.5" or "21" as 215 or 210. */
static bool tenths_parse(const char *text, int64_t min, int64_t max, int64_t *tenths)
{
    char digits[16];
    size_t len = strlen(text);
    bool has_point = len >= 3 && text[len - 2] == '.';
    if (len + 2 > sizeof digits || text[0] == '-') {
        return false;
    }
    memcpy(digits, text, len);
    digits[has_point ? len - 2 : len] = has_point ? text[len - 1] : '0';
    digits[has_point ? len - 1 : len + 1] = '\0';
    return str_to_int(digits, min, max, tenths);
}

/* The JSON of a scalar that is not a text, NULL when it is not in the form. */
static json_t *scalar_json(const struct node *node, const struct rule *rule)
{
    int64_t number;
    int32_t second;
    struct date date;
    switch (rule->type) {
    case VALUE_INT:
        return !node->is_quoted && str_to_int(node->text, rule->min, rule->max, &number)
                   ? json_integer(number)
                   : NULL;
    case VALUE_TENTHS:
        return !node->is_quoted && tenths_parse(node->text, rule->min, rule->max, &number)
                   ? json_integer(number)
                   : NULL;
    case VALUE_FLAG:
        if (node->is_quoted ||
            (!str_equal(node->text, "true") && !str_equal(node->text, "false"))) {
            return NULL;
        }
        return json_boolean(str_equal(node->text, "true"));
    case VALUE_WORD:
        return word_is_known(&rule->words, node->text) ? json_string(node->text) : NULL;
    case VALUE_DATE:
        return date_parse(node->text, &date) ? json_string(node->text) : NULL;
    case VALUE_CLOCK:
        return clock_parse(node->text, &second) ? json_string(node->text) : NULL;
    case VALUE_PHONE:
        return phone_is_valid(node->text) ? json_string(node->text) : NULL;
    case VALUE_ICON:
        return icon_is_known(node->text) ? json_string(node->text) : NULL;
    case VALUE_ID:
    case VALUE_REF:
        return id_is_valid(node->text) ? json_string(node->text) : NULL;
    case VALUE_NAME:
        return !has_controls(node->text, VALUE_TEXT) ? json_string(node->text) : NULL;
    case VALUE_STRING:
        return node->text[0] != '\0' && !has_controls(node->text, VALUE_TEXT) &&
                       utf8_count(node->text) <= (size_t)rule->max
                   ? json_string(node->text)
                   : NULL;
    default:
        return NULL;
    }
}

static void say_unfit(struct checker *checker, const struct node *node, const struct rule *rule)
{
    const char *expected = rule_expects(checker, rule);
    if (node->kind != NODE_SCALAR) {
        check_say(checker, node->at, node->kind == NODE_LIST ? MSG_FILE_A_LIST : MSG_FILE_A_MAP,
                  expected);
    } else if (node->text[0] == '\0') {
        check_say(checker, node->at, MSG_CHECK_NOTHING, expected);
    } else if (rule->type == VALUE_REF && !checker->is_edit) {
        check_refer(checker, node,
                    rule->refs); /* a name, perhaps: it is told which ids there are */
    } else if (rule->key != NULL && str_equal(rule->key, "category")) {
        return; /* likewise, by its shape's check */
    } else if (rule->type == VALUE_ICON && !checker->is_edit) {
        check_say(checker, node->at, MSG_FILE_ICON, check_quote(checker, node->text),
                  icons_for(checker, node->text));
    } else if (checker->is_edit || !meant_explain(checker, node, rule)) {
        check_say(checker, node->at, MSG_CHECK_UNFIT, check_quote(checker, node->text), expected);
    }
}

json_t *check_scalar(struct checker *checker, const struct node *node, const struct rule *rule)
{
    if (rule->type == VALUE_TEXT || rule->type == VALUE_BODY) {
        return check_text(checker, node, rule);
    }
    json_t *json = node->kind == NODE_SCALAR ? scalar_json(node, rule) : NULL;
    if (json == NULL) {
        say_unfit(checker, node, rule);
    } else if (rule->type == VALUE_REF) {
        check_refer(checker, node, rule->refs);
    } else if (rule->type == VALUE_PHONE) {
        check_typed_phone(checker, node);
    } else if (rule->type == VALUE_STRING) {
        (void)check_typed_text(checker, node, false);
    }
    return json;
}

bool node_int(const struct node *map, const char *key, int32_t *out)
{
    const struct node *node = yaml_get(map, key);
    int64_t number;
    if (node == NULL || node->kind != NODE_SCALAR ||
        !str_to_int(node->text, INT32_MIN, INT32_MAX, &number)) {
        return false;
    }
    *out = (int32_t)number;
    return true;
}

bool node_clock(const struct node *map, const char *key, int32_t *second)
{
    return clock_parse(node_word(map, key), second);
}

bool node_day(const struct node *map, const char *key, day_number *out)
{
    struct date date;
    if (!date_parse(node_word(map, key), &date)) {
        return false;
    }
    *out = day_of_date(date);
    return true;
}

const char *node_word(const struct node *map, const char *key)
{
    const struct node *node = yaml_get(map, key);
    return node != NULL && node->kind == NODE_SCALAR ? node->text : "";
}

bool node_flag(const struct node *map, const char *key)
{
    return strcmp(node_word(map, key), "true") == 0;
}
