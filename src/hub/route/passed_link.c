#include "hub/route/passed_link.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "core/crypto/alarm_link.h"
#include "core/crypto/ticket.h"
#include "core/pages/web_root.h"
#include "features/jobs/link.h"
#include "service/public/report_code.h"
#include "service/public/station_pages.h"
#include "service/public/ticket.h"

#define LETTERS "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

constexpr int NUMBER_LEN = TICKET_SIZE - 1;
constexpr int HEX_LEN = 32;

/* The formats of the hub's links. After its prefix, a link has a code (such as a ticket number and
 * its token) of one or two parts joined by a dot, or further path segments, or both. Codes are
 * accepted in upper or lower case. */
static const struct shape {
    const char *start;
    size_t code_lens[2];
    bool has_words;
} shapes[] = {
    {"/T/", {NUMBER_LEN, TOKEN_TEXT_SIZE - 1}, false},
    {"/t/", {NUMBER_LEN, TOKEN_TEXT_SIZE - 1}, false},
    {"/T/" PUBLIC_TICKET_ENGLISH, {NUMBER_LEN, TOKEN_TEXT_SIZE - 1}, false},
    {"/t/en/t/", {NUMBER_LEN, TOKEN_TEXT_SIZE - 1}, false},
    {ALARM_LINK_PATH, {HEX_LEN, HEX_LEN}, false},
    {JOB_LINK_PATH, {HEX_LEN, HEX_LEN}, false},
    {REPORT_PATH, {HEX_LEN, HEX_LEN}, true},
    {STATION_PAGES_PATH, {0, 0}, true},
    {COUNTER_ROOT "/matter/", {NUMBER_LEN, 0}, true},
};

static const struct shape *find_shape(const char *path)
{
    const struct shape *found = nullptr;
    for (size_t i = 0; i < sizeof shapes / sizeof shapes[0]; i++) {
        const char *start = shapes[i].start;
        if (str_starts(path, start) ||
            (found == nullptr && strncasecmp(path, start, strlen(start)) == 0)) {
            found = &shapes[i];
        }
    }
    return found;
}

static const char *decode_again(struct arena *arena, const char *text)
{
    unsigned char *out = arena_alloc(arena, strlen(text) + 1);
    for (size_t len = 0; *text != '\0'; len++) {
        bool is_escape =
            text[0] == '%' && isxdigit((unsigned char)text[1]) && isxdigit((unsigned char)text[2]);
        if (is_escape) {
            const char digits[] = {(char)tolower(text[1]), (char)tolower(text[2]), '\0'};
            is_escape = hex_decode(digits, out + len, 1);
        }
        out[len] = is_escape ? out[len] : (unsigned char)*text;
        text += is_escape ? 3 : 1;
    }
    return (const char *)out;
}

/* The length of the space, line break or invisible sign at the start of the text, or 0. */
static size_t measure_blank(const char *text)
{
    static const char *const blanks[] = {
        " ", "\t", "\r", "\n", "\xC2\xA0", "\xE2\x80\x8B", "\xE3\x80\x80", "\xEF\xBB\xBF"};
    for (size_t i = 0; i < sizeof blanks / sizeof blanks[0]; i++) {
        if (str_starts(text, blanks[i])) {
            return strlen(blanks[i]);
        }
    }
    return 0;
}

/* Copies the code at the start of `text`, such as a ticket number and its token, to `out`, and
 * returns the text after it. `lens` are the lengths of the code's two parts. Blanks inside an
 * incomplete part are skipped. */
static const char *take_code(const char *text, const size_t lens[2], char *out)
{
    size_t part = 0, taken = 0, len = 0;
    for (; *text != '\0'; text++) {
        size_t blank = taken < lens[part] ? measure_blank(text) : 0;
        if (blank > 0) {
            text += blank - 1;
            continue;
        }
        if (strchr(LETTERS, *text) != nullptr) {
            taken++;
        } else if (*text == '.' && part == 0 && lens[1] > 0) {
            part = 1;
            taken = 0;
        } else if (*text != '-' || part != 0) {
            break;
        }
        out[len++] = *text;
    }
    while (len > 0 && strchr(".-", out[len - 1]) != nullptr) {
        len--;
    }
    out[len] = '\0';
    return text;
}

/* Copies the path segments at the start of `text` to `out`, in lower case and without doubled
 * slashes or trailing dots and slashes, as in all of the hub's own paths. */
static void take_words(const char *text, char *out)
{
    size_t len = 0, span = strspn(text, LETTERS "-_./");
    for (size_t i = 0; i < span; i++) {
        if (text[i] != '/' || len == 0 || out[len - 1] != '/') {
            out[len++] = (char)tolower(text[i]);
        }
    }
    while (len > 0 && strchr("./", out[len - 1]) != nullptr) {
        len--;
    }
    out[len] = '\0';
}

const char *passed_link_repair_path(struct arena *arena, const char *path)
{
    const struct shape *shape = find_shape(path);
    if (shape == nullptr) {
        return path;
    }
    const char *rest = decode_again(arena, path + strlen(shape->start));
    char *out = arena_alloc(arena, strlen(rest) + 1);
    rest += strspn(rest, "/");
    if (shape->code_lens[0] == 0) {
        take_words(rest, out);
    } else {
        rest = take_code(rest, shape->code_lens, out);
        if (shape->has_words && out[0] != '\0' && rest[0] == '/') {
            take_words(rest, out + strlen(out));
        }
    }
    return out[0] != '\0' ? arena_printf(arena, "%s%s", shape->start, out) : path;
}

void passed_link_repair_parameter(struct arena *arena, const char **name, const char **value)
{
    /* The known parameters and their letter case. `date` holds a ticket number, which is in upper
     * case. */
    static const struct {
        const char *name;
        int (*set_case)(int letter);
    } known[] = {{"lang", tolower}, {"day", tolower}, {"date", toupper}};
    /* what remains of "&amp;" in a link copied from a web page */
    static const char escaped[] = "amp;";
    const char *plain = *name + (str_starts(*name, escaped) ? strlen(escaped) : 0);
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (strcasecmp(plain, known[i].name) == 0) {
            char *word = arena_strndup(arena, *value, strspn(*value, LETTERS "-"));
            for (char *at = word; *at != '\0'; at++) {
                *at = (char)known[i].set_case(*at);
            }
            *name = known[i].name;
            *value = word;
        }
    }
}
