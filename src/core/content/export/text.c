/* New YAML, in the manner of kiosk-config. */
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/utf8.h"
#include "core/content/export/parts.h"
#include "core/parse/sign.h"

enum { LINE_BYTES = 100 }; /* after which a list of words goes on in the next line */

void write_indent(struct writer *writer, size_t indent)
{
    buf_printf(&writer->out, "%*s", (int)indent, "");
}

/* ---- scalars ---- */

/* What YAML takes for a line break, or for no character at all. */
static bool needs_escape(uint32_t point)
{
    return point < 0x20 || (point >= 0x7f && point < 0xa0) || point == 0x2028 || point == 0x2029 ||
           point == 0xfeff || point == 0xfffe || point == 0xffff;
}

static bool has_escapes(const char *text, bool may_break)
{
    for (size_t i = 0, len = strlen(text), bytes = 0; i < len; i += bytes) {
        uint32_t point = utf8_next(text + i, len - i, &bytes);
        if (needs_escape(point) && !(may_break && point == '\n')) {
            return true;
        }
    }
    return false;
}

/* To people and to other programs; our reader goes by the schema. */
static bool looks_like_no_text(const char *text)
{
    static const char *const words[] = {"true", "false", "yes", "no", "on", "off", "null", "~"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strcasecmp(text, words[i]) == 0) {
            return true;
        }
    }
    return text[strspn(text, "0123456789+-.:")] == '\0';
}

/* Signs of a Chinese input method where the reader would take them for those of YAML. */
static bool has_wide_syntax(const struct wanted *wanted, bool is_inside)
{
    const char *text = wanted->text;
    uint32_t before = 0;
    for (size_t i = 0, len = strlen(text), bytes = 0; i < len; i += bytes) {
        uint32_t sign = sign_meant(utf8_next(text + i, len - i, &bytes));
        const char *signs[] = {"#", i == 0 ? " -{\"'|>" : "", i + bytes == len ? " " : "",
                               is_inside ? "}" : "", wanted->key == NULL ? ",;[]" : ""};
        for (size_t k = 0; k < sizeof signs / sizeof signs[0]; k++) {
            if ((bytes > 1 || wanted->key == NULL) && sign < 0x80 &&
                strchr(signs[k], (int)sign) != NULL) {
                return true;
            }
        }
        if (sign == ':' && before < 0x80 && (isalpha((int)before) || before == ' ')) {
            return true;
        }
        before = sign;
    }
    return false;
}

static bool needs_quotes(const struct wanted *wanted, bool is_inside)
{
    const char *text = wanted->text;
    enum value_type type = wanted->type;
    size_t len = strlen(text);
    if (len == 0 || has_escapes(text, false)) {
        return true;
    }
    if ((type == VALUE_TEXT || type == VALUE_BODY || type == VALUE_STRING) &&
        (looks_like_no_text(text) || has_wide_syntax(wanted, is_inside))) {
        return true;
    }
    bool is_negative = type == VALUE_INT && text[0] == '-';
    return (strchr(" -?:,[]{}#&*!|>'\"%@`", text[0]) != NULL && !is_negative) ||
           text[len - 1] == ' ' || text[len - 1] == ':' || strstr(text, ": ") != NULL ||
           strstr(text, " #") != NULL || (is_inside && strpbrk(text, ",[]{}?") != NULL);
}

static void write_quoted(struct buf *out, const char *text)
{
    buf_putc(out, '"');
    for (size_t i = 0, len = strlen(text), bytes = 0; i < len; i += bytes) {
        uint32_t point = utf8_next(text + i, len - i, &bytes);
        if (point == '\n') {
            buf_puts(out, "\\n");
        } else if (needs_escape(point)) {
            buf_printf(out, "\\u%04X", (unsigned)point);
        } else {
            buf_puts(out, point == '"' || point == '\\' ? "\\" : "");
            buf_append(out, text + i, bytes);
        }
    }
    buf_putc(out, '"');
}

bool write_suits_block(const struct writer *writer, const struct wanted *wanted)
{
    if (writer->avoids_blocks || wanted->kind != NODE_SCALAR ||
        strchr(wanted->text, '\n') == NULL) {
        return false;
    }
    /* Blanks and breaks at the edges would be taken for layout, or trimmed by an editor. */
    const char *text = wanted->text;
    return strchr(" \n", text[0]) == NULL && strchr(" \n", text[strlen(text) - 1]) == NULL &&
           strstr(text, " \n") == NULL && !has_escapes(text, true);
}

void write_block_lines(struct writer *writer, const char *text, size_t indent)
{
    while (*text != '\0') {
        size_t len = strcspn(text, "\n");
        buf_puts(&writer->out, writer->line_end);
        write_indent(writer, len > 0 ? indent : 0);
        buf_append(&writer->out, text, len);
        text += len + (text[len] == '\n');
    }
}

/* ---- lists and maps ---- */

void write_inline(struct writer *writer, const struct wanted *wanted, bool is_inside)
{
    struct buf *out = &writer->out;
    if (wanted->kind == NODE_SCALAR) {
        if (needs_quotes(wanted, is_inside)) {
            write_quoted(out, wanted->text);
        } else {
            buf_puts(out, wanted->text);
        }
        return;
    }
    buf_putc(out, wanted->kind == NODE_MAP ? '{' : '[');
    for (const struct wanted *child = wanted->first; child != NULL; child = child->next) {
        if (child->key != NULL) {
            buf_printf(out, "%s: ", child->key);
        }
        write_inline(writer, child, true);
        buf_puts(out, child->next != NULL ? ", " : "");
    }
    buf_putc(out, wanted->kind == NODE_MAP ? '}' : ']');
}

static void write_wrapped(struct writer *writer, const struct wanted *list, size_t indent)
{
    struct buf *out = &writer->out;
    size_t line = out->len;
    buf_putc(out, '[');
    for (const struct wanted *child = list->first; child != NULL; child = child->next) {
        write_inline(writer, child, true);
        if (child->next != NULL && indent + out->len - line >= LINE_BYTES) {
            buf_printf(out, ",%s", writer->line_end);
            write_indent(writer, indent);
            line = out->len;
        } else if (child->next != NULL) {
            buf_puts(out, ", ");
        }
    }
    buf_putc(out, ']');
}

void write_entry(struct writer *writer, const struct wanted *wanted, size_t indent, bool is_block)
{
    struct buf *out = &writer->out;
    buf_printf(out, "%s%c", wanted->key != NULL ? wanted->key : "",
               wanted->key != NULL ? ':' : '-');
    if (is_block && wanted->first != NULL && wanted->key != NULL) {
        buf_puts(out, writer->line_end);
        write_entries(writer, wanted, indent + 2);
        return;
    }
    if (is_block && wanted->first != NULL) {
        for (const struct wanted *child = wanted->first; child != NULL; child = child->next) {
            write_indent(writer, child == wanted->first ? 1 : indent + 2);
            write_entry(writer, child, indent + 2, child->is_block);
        }
        return;
    }
    buf_putc(out, ' ');
    if (write_suits_block(writer, wanted)) {
        buf_putc(out, '|');
        write_block_lines(writer, wanted->text, indent + 2);
    } else if (wanted->kind == NODE_LIST && wanted->key != NULL) {
        write_wrapped(writer, wanted, indent + strlen(wanted->key) + strlen(": ["));
    } else {
        write_inline(writer, wanted, false);
    }
    buf_puts(out, writer->line_end);
}

void write_entries(struct writer *writer, const struct wanted *parent, size_t indent)
{
    /* The objects of a section look alike: a line each, or blocks with an empty line between. */
    bool are_blocks = false;
    for (const struct wanted *child = parent->first; child != NULL; child = child->next) {
        are_blocks = are_blocks || (parent->is_section && child->is_block);
    }
    for (const struct wanted *child = parent->first; child != NULL; child = child->next) {
        if (are_blocks && child != parent->first) {
            buf_puts(&writer->out, writer->line_end);
        }
        write_indent(writer, indent);
        write_entry(writer, child, indent, are_blocks || child->is_block);
    }
}
