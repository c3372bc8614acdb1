#include "core/parse/mend.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/text.h"
#include "core/parse/sign.h"

enum { KEY_SIZE = 32, ZERO_WIDTH = 0x200B, BYTE_ORDER_MARK = 0xFEFF };

/* What the lines belong to that are indented further than `parent`. */
enum going_on { GOES_NOTHING, GOES_PLAIN, GOES_BLOCK };

struct mender {
    struct arena *arena;
    const struct yaml_reader *reader;
    const uint32_t *in;
    size_t len, at, line_begin;
    size_t next; /* the sign that was found behind the comments which are being passed */
    int line, wide, parent;
    enum going_on going_on;
    struct mended *out;
};

/* ---- looking ---- */

/* The end reads as that of a line. */
static uint32_t point_at(const struct mender *m, size_t at)
{
    return at < m->len ? m->in[at] : '\n';
}

static uint32_t sign_at(const struct mender *m, size_t at)
{
    return sign_meant(point_at(m, at));
}

static bool is_sign(const struct mender *m, size_t at, const char *signs)
{
    uint32_t sign = sign_at(m, at);
    while (*signs != '\0' && (uint32_t)*signs != sign) {
        signs++;
    }
    return *signs != '\0';
}

static bool is_ascii(const struct mender *m, size_t at, const char *signs)
{
    return point_at(m, at) < 0x80 && is_sign(m, at, signs);
}

#define LINE_END "\r\n"
#define BLANK " \t"

static size_t skip(const struct mender *m, size_t at, const char *signs)
{
    while (at < m->len && (is_sign(m, at, signs) || m->in[at] == BYTE_ORDER_MARK)) {
        at++;
    }
    return at;
}

/* Passes small letters and Chinese characters, which never mean a sign. */
static size_t skip_letters(const struct mender *m, size_t at)
{
    while (at < m->len && ((m->in[at] >= 'a' && m->in[at] <= 'z') || utf8_is_chinese(m->in[at]))) {
        at++;
    }
    return at;
}

static size_t line_end(const struct mender *m, size_t at)
{
    while (!is_sign(m, at, LINE_END)) {
        at++;
    }
    return at;
}

/* Over blanks, line ends and comments. */
static size_t next_sign(const struct mender *m, size_t at)
{
    at = skip(m, at, BLANK LINE_END);
    while (is_sign(m, at, "#")) {
        at = skip(m, line_end(m, at), BLANK LINE_END);
    }
    return at;
}

/* Where the colon is of a key that begins here; 0: none does. */
static size_t colon_of_key(const struct mender *m, size_t at, char key[KEY_SIZE])
{
    size_t n = 0;
    for (; n + 1 < KEY_SIZE && sign_at(m, at) < 0x80; n++, at++) {
        int sign = (int)sign_at(m, at);
        if (!isalnum(sign) && sign != '_') {
            break;
        }
        key[n] = (char)tolower(sign);
    }
    key[n] = '\0';
    at = skip(m, at, BLANK);
    return n > 0 && is_sign(m, at, ":") && m->reader->is_key(m->reader->ctx, key) ? at : 0;
}

static bool is_key(const struct mender *m, size_t at)
{
    char key[KEY_SIZE];
    return colon_of_key(m, at, key) != 0;
}

static bool is_entry(const struct mender *m, size_t at)
{
    size_t next = skip(m, at + 1, BLANK);
    return is_sign(m, at, "-") && (is_key(m, next) || is_sign(m, next, "{"));
}

static bool is_number(const struct mender *m, size_t at)
{
    return is_sign(m, skip(m, at, BLANK), "0123456789");
}

/* inside: the bracket that it stands in, or 0. */
static bool is_comma(const struct mender *m, size_t at, char inside)
{
    return inside != 0 &&
           (is_ascii(m, at, ",") || (is_sign(m, at, ",;") && !is_ascii(m, at, ";") &&
                                     (inside == '[' || is_key(m, next_sign(m, at + 1)))));
}

static bool is_value_end(const struct mender *m, size_t at, char inside)
{
    at = skip(m, at, BLANK);
    return is_sign(m, at, "#" LINE_END) || is_comma(m, at, inside) ||
           (inside != 0 && is_sign(m, at, "]}"));
}

/* ---- writing ---- */

static void put(struct mender *m, uint32_t point)
{
    char bytes[4];
    int column = (int)(m->at - m->line_begin) + 1;
    buf_append(&m->out->text, bytes, utf8_put(point, bytes));
    buf_append(&m->out->columns, &column, sizeof column);
}

static void copy_to(struct mender *m, size_t end)
{
    for (; m->at < end && m->at < m->len; m->at++) {
        put(m, m->in[m->at]);
        if (m->in[m->at] == '\n' || (m->in[m->at] == '\r' && point_at(m, m->at + 1) != '\n')) {
            m->line++;
            m->line_begin = m->at + 1;
        }
    }
}

static void put_sign(struct mender *m)
{
    put(m, sign_at(m, m->at));
    m->at++;
}

static void put_blanks(struct mender *m)
{
    for (size_t end = skip(m, m->at, BLANK); m->at < end; m->at++) {
        put(m, is_ascii(m, m->at, BLANK) ? m->in[m->at] : ' ');
    }
}

static void put_comment(struct mender *m)
{
    if (m->at > m->line_begin && !is_sign(m, m->at - 1, BLANK)) {
        put(m, ' ');
    }
    put_sign(m);
    copy_to(m, line_end(m, m->at));
}

static struct place place_here(const struct mender *m)
{
    return (struct place){m->line, (int)(m->at - m->line_begin) + 1};
}

static void fail(struct mender *m, struct place at, const char *mistake)
{
    m->out->mistake = mistake;
    m->out->at = at;
    m->at = m->len;
}

static const char *text_of(const struct mender *m, size_t at, size_t end)
{
    enum { SHOWN_MAX = 24 };
    char *text = arena_alloc(m->arena, 4 * SHOWN_MAX + 1), *to = text;
    for (size_t i = at; i < end && i < at + SHOWN_MAX; i++) {
        to += utf8_put(m->in[i], to);
    }
    utf8_strip_controls(text, false);
    return text;
}

/* Wide spaces behind an ordinary one, before Chinese or a number, indent a paragraph. */
static void put_after_colon(struct mender *m)
{
    size_t next = skip(m, m->at, BLANK);
    if (is_ascii(m, m->at, " ") && (utf8_is_chinese(point_at(m, next)) || is_number(m, next))) {
        while (is_ascii(m, m->at, BLANK)) {
            put_sign(m);
        }
    } else if (next == m->at && !is_sign(m, next, LINE_END)) {
        put(m, ' ');
    } else {
        put_blanks(m);
    }
}

/* False: none stands here. */
static bool put_key(struct mender *m)
{
    char key[KEY_SIZE];
    size_t colon = colon_of_key(m, m->at, key);
    if (colon == 0) {
        return false;
    }
    for (const char *letter = key; *letter != '\0'; letter++, m->at++) {
        put(m, (uint32_t)*letter);
    }
    put_blanks(m);
    put_sign(m);
    put_after_colon(m);
    return true;
}

/* ---- texts in quotes ---- */

/* As YAML has it. The end of all: there is none before the next line that is a key or an entry, and
 * no deeper than its own. */
static size_t closing_quote(const struct mender *m)
{
    uint32_t quote = m->in[m->at];
    for (size_t at = m->at + 1; at < m->len; at++) {
        size_t next = is_sign(m, at, LINE_END) ? skip(m, at + 1, BLANK) : 0;
        if (next != 0 && (int)(next - at - 1) <= m->parent &&
            (is_key(m, next) || is_entry(m, next))) {
            break;
        }
        bool is_escape =
            quote == '"' ? m->in[at] == '\\' : m->in[at] == quote && point_at(m, at + 1) == quote;
        if (m->in[at] == quote && !is_escape) {
            return at;
        }
        at += is_escape;
    }
    return m->len;
}

/* A quote of any shape that ends the value in this line; 0: none. Double ones with another between
 * them are those of a sentence, single ones may have apostrophes. */
static size_t closing_curl(const struct mender *m, char inside)
{
    uint32_t quote = sign_at(m, m->at);
    for (size_t at = m->at + 1; !is_sign(m, at, LINE_END); at++) {
        size_t next = skip(m, at + 1, BLANK);
        if (sign_at(m, at) == quote && is_value_end(m, next, inside) &&
            !(is_sign(m, next, "#") && is_number(m, next + 1))) {
            return at;
        }
        if ((sign_at(m, at) == quote && quote == '"') ||
            (is_comma(m, at, inside) && is_key(m, next))) {
            break;
        }
    }
    return 0;
}

static void put_curled(struct mender *m, size_t end)
{
    put(m, '"');
    for (m->at++; m->at < end; m->at++) {
        if (is_ascii(m, m->at, "\"\\")) {
            put(m, '\\');
        }
        put(m, m->in[m->at]);
    }
    put(m, '"');
    m->at++;
}

/* False: it is a text that only begins with a quote, or with none. */
static bool put_quoted(struct mender *m, char inside)
{
    if (!is_sign(m, m->at, "\"'")) {
        return false;
    }
    bool is_straight = is_ascii(m, m->at, "\"'");
    size_t end = is_straight ? closing_quote(m) : m->len, curl = closing_curl(m, inside);
    if (end < m->len &&
        (is_value_end(m, end + 1, inside) || is_sign(m, skip(m, end + 1, BLANK), ":") ||
         (inside != 0 && is_key(m, skip(m, end + 1, BLANK))))) {
        copy_to(m, end + 1);
    } else if (curl != 0) {
        put_curled(m, curl);
    } else if (is_straight) {
        enum msg msg = end < line_end(m, m->at) ? MSG_YAML_QUOTE_INSIDE : MSG_YAML_QUOTE_OPEN;
        fail(m, place_here(m),
             text_fmt(m->arena, m->reader->lang, msg, text_of(m, m->at, m->at + 1)));
    }
    return is_straight || curl != 0;
}

/* ---- texts without them ---- */

/* A wide # close before a word, or before a number, is that of 6＃楼 or ＃3 窗口. */
static bool is_comment(const struct mender *m, size_t at)
{
    if (!is_sign(m, at, "#") || at == 0 || !is_sign(m, at - 1, BLANK LINE_END)) {
        return false;
    }
    return is_ascii(m, at, "#") || is_sign(m, at - 1, LINE_END) ||
           (!is_number(m, at + 1) &&
            (is_sign(m, at + 1, BLANK LINE_END) || (at > 1 && is_sign(m, at - 2, BLANK))));
}

static bool ends_plain(const struct mender *m, size_t at, char inside, int brackets)
{
    if (is_sign(m, at, LINE_END) || is_comment(m, at)) {
        return true;
    }
    return inside != 0 && (is_ascii(m, at, ",[]{}") ||
                           (is_ascii(m, at, ":") && is_ascii(m, at + 1, BLANK LINE_END)) ||
                           (inside == '{' && is_comma(m, at, inside)) ||
                           (brackets == 0 && is_sign(m, at, inside == '{' ? "}" : "]") &&
                            is_value_end(m, at + 1, '{')));
}

static void put_plain(struct mender *m, char inside)
{
    size_t begin = m->at, end = begin + 1;
    int brackets = is_sign(m, begin, "[{"); /* wide ones of the text, still open */
    for (; !ends_plain(m, end, inside, brackets); end = skip_letters(m, end + 1)) {
        brackets += is_sign(m, end, "[{") - (brackets > 0 && is_sign(m, end, "]}"));
    }
    size_t last = end, rest = is_ascii(m, end, "#") ? line_end(m, end) : end;
    while (last > begin + 1 && is_sign(m, last - 1, BLANK)) {
        last--;
    }
    copy_to(m, last);
    put_blanks(m);
    while (inside != 0 && is_ascii(m, end, "#") && rest > end && is_sign(m, rest - 1, BLANK ",")) {
        rest--;
    }
    if (inside != 0 && is_ascii(m, end, "#") && end == last + 1 && is_ascii(m, rest - 1, "]}") &&
        !is_ascii(m, next_sign(m, end), ",]}")) {
        fail(m, place_here(m),
             text_fmt(m->arena, m->reader->lang, MSG_YAML_HASH, text_of(m, begin, last)));
    }
}

/* ---- brackets ---- */

static bool opens_bracket(const struct mender *m)
{
    return is_ascii(m, m->at, "[{") ||
           (is_sign(m, m->at, "{") && is_key(m, skip(m, m->at + 1, BLANK)));
}

/* A wide one is text, unless a comma in it would end that. */
static bool opens_wide_list(const struct mender *m, char inside)
{
    size_t at = m->at + 1;
    bool has_comma = false;
    for (; is_sign(m, m->at, "[") && !is_sign(m, at, "[]{}:" LINE_END); at++) {
        has_comma = has_comma || is_ascii(m, at, ",");
    }
    return has_comma && is_sign(m, at, "]") && is_value_end(m, at + 1, inside);
}

struct bracket {
    char sign;
    struct place at;
};

/* Whether the next line is of the blocks around it again. */
static bool is_left_open(struct mender *m, bool has_value)
{
    if (m->next <= m->at) {
        m->next = next_sign(m, m->at);
    }
    return m->next == m->len || is_entry(m, m->next) || (has_value && is_key(m, m->next));
}

static void put_brackets(struct mender *m)
{
    struct bracket open[YAML_DEPTH_MAX + 1] = {{0}};
    int depth = 0;
    bool has_value = false, wants_key = false;
    do {
        char inside = open[depth].sign;
        if (is_sign(m, m->at, BLANK) &&
            (has_value || !utf8_is_chinese(point_at(m, skip(m, m->at, BLANK))))) {
            put_blanks(m);
        } else if (is_sign(m, m->at, LINE_END) && is_left_open(m, has_value)) {
            fail(m, open[depth].at,
                 text_fmt(m->arena, m->reader->lang, MSG_YAML_BRACKET_OPEN,
                          inside == '{' ? "{" : "[", inside == '{' ? "}" : "]",
                          text_number(m->arena, m->line)));
            return;
        } else if (is_ascii(m, m->at, BLANK LINE_END)) {
            copy_to(m, is_sign(m, m->at, BLANK) ? m->at + 1 : skip(m, m->at, LINE_END));
        } else if (is_comment(m, m->at) || (has_value && is_sign(m, m->at, "#"))) {
            put_comment(m);
        } else if ((opens_bracket(m) || opens_wide_list(m, inside)) && depth < YAML_DEPTH_MAX) {
            open[++depth] = (struct bracket){(char)sign_at(m, m->at), place_here(m)};
            put_sign(m);
            has_value = false;
            wants_key = open[depth].sign == '{';
        } else if (is_ascii(m, m->at, "]}") || (has_value && is_sign(m, m->at, "]}"))) {
            put_sign(m);
            depth--;
            has_value = true;
        } else if (is_ascii(m, m->at, ",") || (has_value && is_sign(m, m->at, ",;"))) {
            put(m, ',');
            if (!is_ascii(m, m->at, ",") && !is_sign(m, m->at + 1, BLANK LINE_END)) {
                put(m, ' ');
            }
            m->at++;
            has_value = false;
            wants_key = inside == '{';
        } else if (has_value && is_sign(m, m->at, ":")) {
            put_sign(m);
            has_value = wants_key = false;
        } else if (wants_key && put_key(m)) {
            has_value = wants_key = false;
        } else {
            if (!put_quoted(m, inside)) {
                put_plain(m, inside);
            }
            has_value = true;
        }
    } while (depth > 0 && m->out->mistake == NULL);
}

/* ---- lines ---- */

static bool begins_block(const struct mender *m)
{
    return is_sign(m, m->at, "|>") && is_value_end(m, skip(m, m->at + 1, "+-123456789"), 0);
}

static void put_value(struct mender *m)
{
    bool is_remark =
        is_comment(m, m->at) || (is_sign(m, m->at, "#") && is_entry(m, next_sign(m, m->at)));
    if (is_remark || is_sign(m, m->at, LINE_END)) {
        return;
    }
    if (begins_block(m)) {
        put_sign(m);
        copy_to(m, skip(m, m->at, "+-123456789"));
        m->going_on = GOES_BLOCK;
    } else if (opens_bracket(m)) {
        put_brackets(m);
    } else if (!put_quoted(m, 0)) {
        put_plain(m, 0);
        m->going_on = GOES_PLAIN;
    }
}

static int put_indent(struct mender *m)
{
    int width = 0;
    bool is_empty = is_sign(m, skip(m, m->at, BLANK), "#" LINE_END); /* there tabs do no harm */
    for (size_t end = skip(m, m->at, is_empty ? BLANK : " "); m->at < end; m->at++) {
        uint32_t point = m->in[m->at];
        int n =
            point == SIGN_WIDE_SPACE ? m->wide : point != ZERO_WIDTH && point != BYTE_ORDER_MARK;
        for (width += n; n > 0; n--) {
            put(m, ' ');
        }
    }
    return width;
}

/* Returns the column behind them. */
static int put_dashes(struct mender *m, int column)
{
    for (bool is_first = true;
         is_entry(m, m->at) || ((is_first ? is_sign(m, m->at, "-") : is_ascii(m, m->at, "-")) &&
                                is_sign(m, m->at + 1, BLANK LINE_END));
         is_first = false) {
        size_t before = m->out->text.len;
        m->parent = column;
        put_sign(m);
        put_after_colon(m);
        column += (int)(m->out->text.len - before);
    }
    return column;
}

static void put_structure(struct mender *m, int indent)
{
    m->going_on = GOES_NOTHING;
    int column = put_dashes(m, indent);
    if (put_key(m)) {
        m->parent = column;
    } else {
        /* One that nobody knows, or one in quotes: what follows is a value all the same. */
        size_t colon = m->at;
        while (!is_ascii(m, colon, ":#[{" BLANK LINE_END)) {
            colon++;
        }
        if (is_ascii(m, colon, ":") && is_ascii(m, colon + 1, BLANK LINE_END) &&
            (!is_sign(m, m->at, "\"'") || is_sign(m, colon - 1, "\"'"))) {
            copy_to(m, colon + 1);
            put_blanks(m);
            m->parent = column;
        }
    }
    put_value(m);
}

/* Whether the line is more of the text before it. A key that is one space off has only slipped. */
static bool goes_on(const struct mender *m, int indent)
{
    char key[KEY_SIZE];
    if (indent <= m->parent || m->going_on != GOES_PLAIN) {
        return indent > m->parent && m->going_on == GOES_BLOCK;
    }
    if (is_sign(m, m->at, "#")) {
        return !is_ascii(m, m->at, "#") && is_number(m, m->at + 1);
    }
    return !is_entry(m, m->at) && (indent > m->parent + 1 || colon_of_key(m, m->at, key) == 0);
}

static void put_line(struct mender *m)
{
    int spaces = 0;
    while (point_at(m, m->at + (size_t)spaces) == ' ') {
        spaces++;
    }
    if (m->going_on != GOES_BLOCK || spaces <= m->parent) {
        int indent = put_indent(m);
        bool is_text = goes_on(m, indent);
        if (!is_text && indent == 0 && skip(m, m->at, "`") >= m->at + strlen("```")) {
            put(m, '#'); /* the fence around an example, copied with it */
        } else if (!is_text && !is_sign(m, m->at, "#" LINE_END)) {
            put_structure(m, indent);
            put_blanks(m);
        }
        if (!is_text && is_sign(m, m->at, "#")) {
            put_comment(m);
        }
    }
    copy_to(m, skip(m, line_end(m, m->at), LINE_END));
}

void mend_yaml(struct arena *arena, const char *text, size_t len, const struct yaml_reader *reader,
               int wide, struct mended *out)
{
    uint32_t *points = xalloc((len + 1) * sizeof *points);
    struct mender m = {
        .arena = arena, .reader = reader, .in = points, .line = 1, .wide = wide, .out = out};
    *out = (struct mended){0};
    buf_puts(&out->text, "");
    for (size_t i = 0, bytes = 0; i < len; i += bytes) {
        points[m.len++] = utf8_next(text + i, len - i, &bytes);
    }
    if (reader->is_key == NULL) {
        copy_to(&m, m.len);
    }
    while (m.at < m.len) {
        put_line(&m);
    }
    free(points);
}

void mend_fini(struct mended *mended)
{
    buf_fini(&mended->text);
    buf_fini(&mended->columns);
}
