#include "hub/html/markup.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "base/url.h"
#include "base/wipe.h"

constexpr int SAY_VALUES_MAX = 9;

/* The HTML context at the current position in a format string, which decides how a value is
 * escaped. */
struct format_place {
    bool is_in_tag;
    const char *quoted; /* where the value of the open attribute begins, or NULL */
    bool is_address;    /* The open attribute holds a URL. */
    bool is_plain;      /* The output is a plain URL, not HTML. */
};

struct html_value html_value_string(const char *string)
{
    return (struct html_value){.type = HTML_STRING, .string = string};
}

struct html_value html_value_text(struct text text)
{
    return (struct html_value){.type = HTML_TEXT, .text = text};
}

struct html_value html_value_number(int64_t number)
{
    return (struct html_value){.type = HTML_NUMBER, .number = number};
}

struct html_value html_value_size(size_t number)
{
    return html_value_number((int64_t)number);
}

struct html_value html_value_markup(struct markup markup)
{
    return (struct html_value){.type = HTML_MARKUP, .string = markup.html};
}

struct html_value html_value_attributes(struct attributes attributes)
{
    return (struct html_value){.type = HTML_ATTRIBUTES, .string = attributes.html};
}

struct html_value html_value_encoded(struct encoded encoded)
{
    return (struct html_value){.type = HTML_ENCODED, .string = encoded.text};
}

static const char *get_string(const struct html *html, const struct html_value *value)
{
    if (value->type == HTML_NUMBER) {
        return text_number(html->arena, value->number);
    }
    const char *string =
        value->type == HTML_TEXT ? text_in(value->text, html->lang) : value->string;
    return string != nullptr ? string : "";
}

static void put_escaped(struct buf *out, const char *text)
{
    static const char signs[] = "&<>\"";
    static const char *const entities[] = {"&amp;", "&lt;", "&gt;", "&quot;"};
    for (;;) {
        size_t len = strcspn(text, signs);
        buf_append(out, text, len);
        if (text[len] == '\0') {
            return;
        }
        buf_puts(out, entities[strchr(signs, text[len]) - signs]);
        text += len + 1;
    }
}

/* Returns whether the address has no scheme or an allowed one. Browsers ignore spaces and control
 * characters in a scheme, so any text before a colon is treated as a scheme. */
static bool has_safe_scheme(const char *address)
{
    static const char *const safe[] = {
        "http:", "https:", "tel:", "sms:", "data:image/png;", "data:image/jpeg;"};
    bool is_safe = address[strcspn(address, ":/?#")] != ':';
    for (size_t i = 0; !is_safe && i < sizeof safe / sizeof safe[0]; i++) {
        is_safe = strncasecmp(address, safe[i], strlen(safe[i])) == 0;
    }
    return is_safe;
}

static bool names_address(const char *format, const char *quote)
{
    static const char *const names[] = {"href=", "src=", "action="};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        size_t len = strlen(names[i]);
        if ((size_t)(quote - format) >= len && memcmp(quote - len, names[i], len) == 0) {
            return true;
        }
    }
    return false;
}

/* Writes one value, escaped for its context. `at` points to the value's placeholder in the
 * format. */
static void put_value(struct html *html, const struct format_place *place, const char *at,
                      const struct html_value *value)
{
    if (value->type == HTML_NUMBER) {
        buf_printf(&html->out, "%" PRId64, value->number);
        return;
    }
    const char *text = get_string(html, value);
    if (place->quoted == nullptr &&
        value->type == (place->is_in_tag ? HTML_ATTRIBUTES : HTML_MARKUP)) {
        buf_puts(&html->out, text);
        return;
    }
    assert(!place->is_in_tag || place->quoted != nullptr);
    if (place->is_address && at == place->quoted) {
        text = has_safe_scheme(text) ? text : "about:invalid";
    } else if (place->is_address && value->type != HTML_ENCODED) {
        bool is_in_query = place->quoted + strcspn(place->quoted, "?&#=") < at;
        url_put_encoded(&html->out, text, strlen(text), is_in_query ? "" : "/+");
        return;
    }
    (place->is_plain ? buf_puts : put_escaped)(&html->out, text);
}

static void pass_sign(struct format_place *place, const char *format, const char *at)
{
    if (place->is_in_tag && *at == '"') {
        place->quoted = place->quoted == nullptr ? at + 1 : nullptr;
        place->is_address = place->quoted != nullptr && names_address(format, at);
    } else if (place->quoted == nullptr) {
        place->is_in_tag = *at == '<' || (place->is_in_tag && *at != '>');
    }
}

static void write_from(struct html *html, struct format_place place,
                       const struct html_value *values, size_t n)
{
    const char *format = values[0].string, *unwritten = format;
    size_t next = 1;
    for (const char *at = strpbrk(format, "%<>\""); at != nullptr; at = strpbrk(at + 1, "%<>\"")) {
        if (*at != '%') {
            pass_sign(&place, format, at);
            continue;
        }
        buf_append(&html->out, unwritten, (size_t)(at - unwritten));
        if (at[1] == '%') {
            buf_putc(&html->out, '%');
        } else {
            assert(next < n && strchr("sda", at[1]) != nullptr);
            put_value(html, &place, at, &values[next++]);
        }
        unwritten = ++at + 1;
    }
    buf_puts(&html->out, unwritten);
}

void html_write_values(struct html *html, const struct html_value *values, size_t n)
{
    write_from(html, (struct format_place){.is_in_tag = false}, values, n);
}

size_t html_mark(const struct html *html)
{
    return html->out.len;
}

struct markup html_cut(struct html *html, size_t mark)
{
    assert(mark <= html->out.len);
    size_t len = html->out.len - mark;
    if (len == 0) {
        return MARKUP("");
    }
    struct markup cut = {arena_strndup(html->arena, html->out.data + mark, len)};
    wipe_memory(html->out.data + mark, len);
    html->out.len = mark;
    return cut;
}

static const char *format_from(struct html *html, struct format_place place,
                               const struct html_value *values, size_t n)
{
    size_t mark = html_mark(html);
    write_from(html, place, values, n);
    return html_cut(html, mark).html;
}

struct markup html_format_values(struct html *html, const struct html_value *values, size_t n)
{
    return (struct markup){format_from(html, (struct format_place){.is_in_tag = false}, values, n)};
}

struct markup html_some_values(struct html *html, const struct html_value *values, size_t n)
{
    assert(n > 1);
    return get_string(html, &values[1])[0] != '\0' ? html_format_values(html, values, n)
                                                   : MARKUP("");
}

struct attributes html_attribute_values(struct html *html, const struct html_value *values,
                                        size_t n)
{
    return (struct attributes){
        format_from(html, (struct format_place){.is_in_tag = true}, values, n)};
}

struct attributes html_attribute_unless_empty(struct html *html, const char *format,
                                              const char *value)
{
    const struct html_value values[] = {html_value_string(format), html_value_string(value)};
    return value != nullptr && value[0] != '\0' ? html_attribute_values(html, values, 2)
                                                : ATTRIBUTES("");
}

const char *html_address_values(struct arena *arena, const struct html_value *values, size_t n)
{
    struct html html = {.arena = arena};
    const struct format_place place = {
        .quoted = values[0].string, .is_address = true, .is_plain = true};
    const char *address = format_from(&html, place, values, n);
    buf_fini(&html.out);
    return address;
}

const char *html_say_values(const struct html *html, const struct html_value *values, size_t n)
{
    const char *strings[SAY_VALUES_MAX];
    assert(values[0].type == HTML_NUMBER && n - 1 <= SAY_VALUES_MAX);
    enum msg msg = (enum msg)values[0].number;
    for (size_t i = 1; i < n; i++) {
        strings[i - 1] = get_string(html, &values[i]);
    }
    return n == 1 ? text_get(html->lang, msg)
                  : text_fill(html->arena, html->lang, msg, strings, n - 1);
}

const char *html_say_word(const struct html *html, const char *group, const char *word)
{
    const char *text = word != nullptr ? text_word(html->lang, group, word) : "";
    return text != nullptr ? text : word;
}

struct markup markup_trust(const char *compiled_in)
{
    return (struct markup){compiled_in};
}

bool markup_is_empty(struct markup markup)
{
    return markup.html == nullptr || markup.html[0] == '\0';
}
