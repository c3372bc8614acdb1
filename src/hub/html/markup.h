/* The only way to write HTML: a format of whole tags, whose values are escaped for their place.
 *
 *     html_write(html, "<a href=\"/find?q=%s\"%a>%s%s</a>", words, html_flag(is_off, "hidden"),
 *                markup_icon(html, "search"), html_say(html, MSG_FIND));
 *
 *     %s   a string (NULL is empty), a struct text, a struct markup or a struct encoded
 *     %d   an integer of any width
 *     %a   a struct attributes, inside a tag
 *
 * Only a struct markup between tags is written as it is. In href, src, action and formaction, a
 * string at the start is a whole address, and is dropped if its scheme could run a script. A later
 * string is a part of the address and is percent-encoded; slashes stay until the query begins.
 *
 * The compiler checks the number and the types of the values, of which there may be eleven. The
 * style check "markup" checks the formats. */
#ifndef HUB_HTML_MARKUP_H
#define HUB_HTML_MARKUP_H

#include "base/buf.h"
#include "core/content/catalogue/text.h"
#include "core/i18n/text.h"
#include "core/pages/web_root.h"
#include "core/store/store.h"

#define COUNTER_TOKEN_SIZE 33

/* A piece of HTML that is already escaped. `struct html`, below, is a page that is being
 * written. */
struct markup {
    const char *html;
};

struct html {
    struct arena *arena;
    struct store *store; /* used only for reading */
    enum lang lang;
    instant now;
    /* the CSRF token, which rejects forms sent from other pages */
    char token[COUNTER_TOKEN_SIZE];
    /* the staff member whose unsent drafts fill the forms (hub/web/drafts/drafts.h) */
    const struct draft_author *author;
    /* the query string that the page's URL needs after its path, or NULL */
    const char *query;
    /* the selected station, on a staff page whose reader can choose one; else NULL */
    const char *station;
    /* Buttons that lead to related staff pages, which have no tab of their own and belong to the
     * open tab. */
    struct markup related;
    struct buf out;
};

/* HTML attributes that are already escaped. A zeroed value is empty, as it is for struct encoded
 * and struct markup. */
struct attributes {
    const char *html; /* each attribute begins with a space */
};
/* A part of a URL that is already percent-encoded, such as a path with its query. */
struct encoded {
    const char *text;
};

#define MARKUP(literal) ((struct markup){"" literal})
#define ATTRIBUTES(literal) ((struct attributes){"" literal})
#define ENCODED(text) ((struct encoded){(text)})

/* Appends formatted HTML to the page, escaping each value for its place in the format. */
#define html_write(html, ...) html_write_values((html), HTML_CHECKED(__VA_ARGS__))
/* Formats HTML as html_write does, but returns it as a struct markup in the page's arena. */
#define html_format(html, ...) html_format_values((html), HTML_CHECKED(__VA_ARGS__))
/* Like html_format, but the result is empty if the first value is empty: html_some(html,
 * "<small>%s</small>", hint). */
#define html_some(html, ...) html_some_values((html), HTML_CHECKED(__VA_ARGS__))
/* Returns a struct attributes: html_attributes(html, " id=\"%s\" required", id). */
#define html_attributes(html, ...) html_attribute_values((html), HTML_CHECKED(__VA_ARGS__))
/* Formats a URL and returns it as a string. The values are percent-encoded as in a link. */
#define html_address(arena, ...) html_address_values((arena), HTML_CHECKED(__VA_ARGS__))

/* Returns the attribute ` name="value"`, or nothing if the value is NULL or empty. The name must be
 * a string literal. */
#define html_attribute(html, name, value)                                                          \
    html_attribute_unless_empty((html), " " name "=\"%s\"", (value))
/* Returns the boolean attribute ` name` if `is_set`, or else nothing. The name must be a
 * literal. */
#define html_flag(is_set, name) ((struct attributes){(is_set) ? " " name : ""})

/* Returns a message in the page's language, with strings or integers for its placeholders. */
#define html_say(html, ...) html_say_values((html), HTML_VALUES(__VA_ARGS__))
/* Returns the translated message whose key is made of `group` and `word`, or `word` itself if there
 * is no such message. */
const char *html_say_word(const struct html *html, const char *group, const char *word);

/* html_mark returns the current position in the page. html_cut removes everything written since
 * that position, and returns it. */
size_t html_mark(const struct html *html);
struct markup html_cut(struct html *html, size_t mark);

/* Treats a string as markup without escaping it. Use it only for files that are compiled into the
 * hub. */
struct markup markup_trust(const char *compiled_in);
bool markup_is_empty(struct markup markup);

/* ---- the functions that the macros call ---- */

struct html_value {
    enum { HTML_STRING, HTML_TEXT, HTML_NUMBER, HTML_MARKUP, HTML_ATTRIBUTES, HTML_ENCODED } type;
    union {
        const char *string;
        struct text text;
        int64_t number;
    };
};

struct html_value html_value_string(const char *string);
struct html_value html_value_text(struct text text);
struct html_value html_value_number(int64_t number);
struct html_value html_value_size(size_t number);
struct html_value html_value_markup(struct markup markup);
struct html_value html_value_attributes(struct attributes attributes);
struct html_value html_value_encoded(struct encoded encoded);

/* In these functions, values[0] is the format string (for html_say_values, the message id), and the
 * other values fill its placeholders. */
void html_write_values(struct html *html, const struct html_value *values, size_t n);
struct markup html_format_values(struct html *html, const struct html_value *values, size_t n);
struct markup html_some_values(struct html *html, const struct html_value *values, size_t n);
struct attributes html_attribute_values(struct html *html, const struct html_value *values,
                                        size_t n);
const char *html_address_values(struct arena *arena, const struct html_value *values, size_t n);
const char *html_say_values(const struct html *html, const struct html_value *values, size_t n);
struct attributes html_attribute_unless_empty(struct html *html, const char *format,
                                              const char *value);

/* Never called. It lets the compiler check a format, with each value replaced by one of the
 * matching printf type. */
[[gnu::format(printf, 1, 2)]] char html_check_format(const char *format, ...);

// clang-format off
#define HTML_STAND_IN(x) _Generic((x), struct text: "", struct markup: "", struct encoded: "", \
    struct attributes: 0.0, unsigned: 0, long: 0, unsigned long: 0, long long: 0, default: (x))
#define HTML_VALUE(x) _Generic((x), char *: html_value_string, const char *: html_value_string, \
    struct text: html_value_text, struct markup: html_value_markup, struct encoded: html_value_encoded, \
    struct attributes: html_value_attributes, size_t: html_value_size, default: html_value_number)(x)
// clang-format on
#define HTML_VALUES(...)                                                                           \
    (const struct html_value[]){HTML_EACH(HTML_VALUE, __VA_ARGS__)}, HTML_COUNT(__VA_ARGS__)
#define HTML_CHECKED(...)                                                                          \
    HTML_VALUES(__VA_ARGS__) * sizeof html_check_format(HTML_EACH(HTML_STAND_IN, __VA_ARGS__))

#define HTML_COUNT(...) HTML_13TH(__VA_ARGS__, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0)
#define HTML_13TH(a, b, c, d, e, f, g, h, i, j, k, l, n, ...) n
#define HTML_EACH(f, ...) HTML_EACH_OF(HTML_COUNT(__VA_ARGS__))(f, __VA_ARGS__)
#define HTML_EACH_OF(n) HTML_EACH_NAMED(n)
#define HTML_EACH_NAMED(n) HTML_EACH_##n
#define HTML_EACH_1(f, x) f(x)
#define HTML_EACH_2(f, x, ...) f(x), HTML_EACH_1(f, __VA_ARGS__)
#define HTML_EACH_3(f, x, ...) f(x), HTML_EACH_2(f, __VA_ARGS__)
#define HTML_EACH_4(f, x, ...) f(x), HTML_EACH_3(f, __VA_ARGS__)
#define HTML_EACH_5(f, x, ...) f(x), HTML_EACH_4(f, __VA_ARGS__)
#define HTML_EACH_6(f, x, ...) f(x), HTML_EACH_5(f, __VA_ARGS__)
#define HTML_EACH_7(f, x, ...) f(x), HTML_EACH_6(f, __VA_ARGS__)
#define HTML_EACH_8(f, x, ...) f(x), HTML_EACH_7(f, __VA_ARGS__)
#define HTML_EACH_9(f, x, ...) f(x), HTML_EACH_8(f, __VA_ARGS__)
#define HTML_EACH_10(f, x, ...) f(x), HTML_EACH_9(f, __VA_ARGS__)
#define HTML_EACH_11(f, x, ...) f(x), HTML_EACH_10(f, __VA_ARGS__)
#define HTML_EACH_12(f, x, ...) f(x), HTML_EACH_11(f, __VA_ARGS__)

#endif
