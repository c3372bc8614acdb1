#include "ctl/common/say.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"

/* The first of these environment variables that is set decides the language. Only the locale's name
 * is read, so it works on a machine that has no such locale installed. The script yizhan-backup
 * sets LC_ALL for its tools, and passes the user's language on in YIZHAN_LANG. */
enum lang ctl_lang_of_locale(void)
{
    static const char *const names[] = {"YIZHAN_LANG", "LC_ALL", "LC_MESSAGES", "LANG"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *locale = getenv(names[i]);
        if (locale != nullptr && locale[0] != '\0') {
            return strncmp(locale, "zh", 2) == 0 ? LANG_ZH : LANG_EN;
        }
    }
    return LANG_EN;
}

enum lang ctl_lang_of_output(void)
{
    return ctl_lang_of_locale() == LANG_ZH && isatty(STDOUT_FILENO) ? LANG_ZH : LANG_EN;
}

/* ---- finding a sentence ---- */

enum { VALUES_MAX = 9, HOLE_LEN = sizeof "{1}" - 1 };

struct values {
    const char *at[VALUES_MAX];
    size_t len[VALUES_MAX];
};

static bool is_hole(const char *pattern)
{
    return pattern[0] == '{' && pattern[1] >= '1' && pattern[1] <= '9' && pattern[2] == '}';
}

static bool is_clause_end(const char *text)
{
    return (text[0] == ':' || text[0] == ';') && text[1] == ' ';
}

/* Matches a text against an English pattern, and collects the placeholders' values. A value stays
 * within its line. A value that begins the sentence also stays within its clause, so that "{1}
 * cannot be read" does not swallow the clauses before it. */
static bool match(const char *pattern, const char *text, bool is_start, struct values *out)
{
    for (; !is_hole(pattern); pattern++, text++, is_start = false) {
        if (*pattern != *text || *pattern == '\0') {
            return *pattern == *text;
        }
    }
    bool is_subject = is_start && pattern[HOLE_LEN] == ' ';
    for (const char *end = text;; end++) {
        if (match(pattern + HOLE_LEN, end, false, out)) {
            out->at[pattern[1] - '1'] = text;
            out->len[pattern[1] - '1'] = (size_t)(end - text);
            return true;
        }
        if (*end == '\0' || *end == '\n' || (is_subject && is_clause_end(end))) {
            return false;
        }
    }
}

/* Returns the Chinese translation of the first English pattern that matches the text, or NULL.
 * `out` gets the placeholders' values. The table has the sentences with the most words first, so
 * the most specific one wins. */
static const char *find_chinese(const char *english, struct values *out)
{
    for (size_t i = 0; i < ctl_sentences_len; i++) {
        if (match(ctl_sentences[i].english, english, true, out)) {
            return ctl_sentences[i].chinese;
        }
    }
    return nullptr;
}

/* ---- translating ---- */

static const char *translate(struct arena *arena, const char *english);

static const char *fill(struct arena *arena, const char *chinese, const struct values *values)
{
    struct buf out = {};
    while (*chinese != '\0') {
        if (is_hole(chinese)) {
            buf_append(&out, values->at[chinese[1] - '1'], values->len[chinese[1] - '1']);
            chinese += HOLE_LEN;
        } else if (chinese[0] == '{' && chinese[1] == '+') {
            const char *at = values->at[chinese[2] - '1'];
            size_t len = values->len[chinese[2] - '1'];
            while (len > 0 && at[len - 1] == ' ') { /* skips the spaces that pad a column */
                len--;
            }
            buf_puts(&out, translate(arena, arena_strndup(arena, at, len)));
            chinese += HOLE_LEN + 1;
        } else {
            buf_putc(&out, *chinese++);
        }
    }
    const char *filled = arena_strdup(arena, out.len > 0 ? out.data : "");
    buf_wipe(&out);
    buf_fini(&out);
    return filled;
}

static const char *translate_halves(struct arena *arena, const char *english, const char *between,
                                    size_t between_len)
{
    const char *left = translate(arena, arena_strndup(arena, english, (size_t)(between - english)));
    return arena_printf(arena, "%s%.*s%s", left, (int)between_len, between,
                        translate(arena, between + between_len));
}

/* Translates an English message into Chinese. A text that the translation table lacks as a whole is
 * translated line by line, and then clause by clause. */
static const char *translate(struct arena *arena, const char *english)
{
    struct values values = {};
    size_t len = strlen(english);
    if (len > 0 && english[len - 1] == '\n') {
        return translate_halves(arena, english, english + len - 1, 1);
    }
    const char *chinese = find_chinese(english, &values), *line_end = strchr(english, '\n');
    if (chinese != nullptr) {
        return fill(arena, chinese, &values);
    }
    if (line_end != nullptr) {
        return translate_halves(arena, english, line_end, 1);
    }
    for (const char *at = english; *at != '\0'; at++) {
        if (is_clause_end(at)) {
            return translate_halves(arena, english, at, 2);
        }
    }
    return english;
}

const char *ctl_translate(struct arena *arena, const char *english)
{
    return ctl_lang_of_locale() == LANG_ZH ? translate(arena, english) : english;
}

[[gnu::format(printf, 3, 0)]] static void print(FILE *to, enum lang lang, const char *format,
                                                va_list args)
{
    struct arena arena = {};
    const char *english = arena_vprintf(&arena, format, args);
    fputs(lang == LANG_ZH ? translate(&arena, english) : english, to);
    arena_wipe(&arena); /* The printed text may hold a badge code or a secret. */
    arena_fini(&arena);
}

void ctl_say(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    print(stdout, ctl_lang_of_output(), format, args);
    va_end(args);
}

void ctl_tell(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    print(stderr, ctl_lang_of_locale(), format, args);
    va_end(args);
}
