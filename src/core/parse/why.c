#include "core/parse/why.h"

#include <stdbool.h>
#include <string.h>

#include "base/utf8.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/text.h"

static size_t line_begin(const char *text, size_t at)
{
    while (at > 0 && text[at - 1] != '\n' && text[at - 1] != '\r') {
        at--;
    }
    return at;
}

static size_t first_sign(const char *text, size_t at)
{
    size_t begin = line_begin(text, at);
    return begin + strspn(text + begin, " ");
}

/* The first sign of the line before that says something; of this one, if there is none. */
static size_t line_before(const char *text, size_t at)
{
    for (size_t begin = line_begin(text, at); begin > 0;) {
        size_t first = first_sign(text, begin - 1);
        if (strchr("#\r\n", text[first]) == NULL) {
            return first;
        }
        begin = line_begin(text, first);
    }
    return first_sign(text, at);
}

/* Where its key ends, or the line if it has none. */
static size_t colon_of_line(const char *text, size_t at)
{
    while (strchr("\r\n", text[at]) == NULL &&
           (text[at] != ':' || strchr(" \r\n", text[at + 1]) == NULL)) {
        at++;
    }
    return at;
}

static const char *sign_at(struct arena *arena, const char *text, size_t at)
{
    size_t bytes = 0;
    if (text[at] != '\0') {
        (void)utf8_next(text + at, strnlen(text + at, 4), &bytes);
    }
    return arena_strndup(arena, text + at, bytes);
}

static const char *say_indent(struct arena *arena, enum lang lang, const char *text, size_t *at)
{
    *at = first_sign(text, *at);
    size_t before = line_before(text, *at);
    size_t begun = before + (text[before] == '-' ? 1 + strspn(text + before + 1, " ") : 0);
    size_t above = line_begin(text, *at) > 1 ? first_sign(text, line_begin(text, *at) - 2) : *at;
    if (text[above] == '#' && *at - line_begin(text, *at) == begun - line_begin(text, before)) {
        *at = above;
        return text_get(lang, MSG_YAML_REMARK_INSIDE);
    }
    if (text[*at] == '-') {
        return text_fmt(arena, lang, MSG_YAML_INDENT_ENTRY,
                        text_number(arena, (int64_t)(*at - line_begin(text, *at))));
    }
    return text_fmt(arena, lang, MSG_YAML_INDENT,
                    text_number(arena, (int64_t)(*at - line_begin(text, *at))),
                    text_number(arena, (int64_t)(begun - line_begin(text, before))));
}

/* A colon where no key may end: in a text, or behind a line that was taken for one. */
static const char *say_colon(struct arena *arena, enum lang lang, const char *text, size_t *at)
{
    size_t before = line_before(text, *at);
    if (colon_of_line(text, first_sign(text, *at)) != *at) {
        return text_get(lang, MSG_YAML_COLON);
    }
    if (text[colon_of_line(text, before)] != ':') {
        *at = before;
        return text_get(lang, MSG_YAML_NO_COLON);
    }
    return say_indent(arena, lang, text, at);
}

static bool says(const struct objection *objection, const char *words)
{
    return strstr(objection->problem, words) != NULL;
}

/* Of a value in this line that begins with a sign of YAML; 0: there is none. */
static size_t sign_of_value(const char *text, size_t at)
{
    size_t colon = colon_of_line(text, first_sign(text, at));
    size_t value = text[colon] == ':' ? colon + 1 + strspn(text + colon + 1, " ") : 0;
    return value != 0 && value <= at && strchr("[|>&*!%@`,?-", text[value]) != NULL ? value : 0;
}

/* NEL, LS and PS end a line for the parser, and for no editor. 0: none stands in this line before.
 */
static size_t unseen_break(const char *text, size_t at)
{
    for (size_t i = line_begin(text, at), bytes = 0; i < at; i += bytes) {
        uint32_t point = utf8_next(text + i, at - i, &bytes);
        if (point == 0x85 || point == 0x2028 || point == 0x2029) {
            return i;
        }
    }
    return 0;
}

const char *why_not_yaml(struct arena *arena, enum lang lang, const struct objection *objection,
                         size_t *at)
{
    const char *text = objection->text;
    size_t first = first_sign(text, objection->at), value = sign_of_value(text, objection->at);
    *at = objection->at;
    if (text[first] == '\t') {
        *at = first;
        return text_get(lang, MSG_YAML_TAB);
    }
    size_t unseen =
        unseen_break(text, says(objection, "could not find") ? objection->context : *at);
    if (unseen != 0) {
        *at = unseen;
        return text_get(lang, MSG_YAML_CONTROL);
    }
    if (says(objection, "could not find expected ':'")) {
        *at = objection->context;
        return text_get(lang, MSG_YAML_NO_COLON);
    }
    if (says(objection, "mapping values are not allowed")) {
        return say_colon(arena, lang, text, at);
    }
    if (says(objection, "escape") || says(objection, "hexdecimal")) {
        return text_get(lang, MSG_YAML_BACKSLASH);
    }
    if (says(objection, "expected ',' or")) {
        return text_fmt(arena, lang, MSG_YAML_COMMA, sign_at(arena, text, *at));
    }
    if (*at == first && strchr("]}%@`\t", text[*at]) == NULL) {
        return say_indent(arena, lang, text, at);
    }
    if (strchr("]}", text[*at]) == NULL && (value != 0 || says(objection, "cannot start"))) {
        *at = value != 0 ? value : *at;
        return text[*at] == '\t' ? text_get(lang, MSG_YAML_TAB)
                                 : text_fmt(arena, lang, MSG_YAML_SIGN, sign_at(arena, text, *at));
    }
    return text_fmt(arena, lang, MSG_YAML_STRAY, sign_at(arena, text, *at));
}
