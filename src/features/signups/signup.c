/* Divides the pasted text into its heading and its lines. */
#include "features/signups/signup.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/scope.h"
#include "base/utf8.h"
#include "core/parse/numerals.h"
#include "core/parse/sign.h"
#include "features/signups/cells.h"
#include "features/signups/comparison.h"
#include "features/signups/numbers.h"
#include "features/signups/run_on.h"
#include "features/signups/words.h"

#define BLANKS " \t"

constexpr size_t LINES_MAX = SIGNUPS_MAX + SIGNUP_HEADING_LINES_MAX;
constexpr size_t NUMBER_DIGITS_MAX = 3;
/* A list number without punctuation after it counts only if it skips at most this many numbers
 * after the previous one. */
constexpr int SKIPPED_MAX = 2;
/* A line with more bytes than this is taken for an announcement, and is not parsed. */
constexpr size_t LINE_BYTES_MAX = 600;
constexpr uint32_t CIRCLED_ONE = 0x2460;
constexpr uint32_t CIRCLED_TWENTY = 0x2473;

const char *signup_doubt_word(enum signup_doubt doubt)
{
    static const char *const words[] = {
#define SIGNUP_DOUBT_WORD(name, word) word,
        SIGNUP_DOUBT_LIST(SIGNUP_DOUBT_WORD)
#undef SIGNUP_DOUBT_WORD
    };
    return words[doubt];
}

enum signup_batch signup_find_batch(const struct signup *line)
{
    bool has_phone = line->phone[0] != '\0';
    if (line->doubt == SIGNUP_STRAY && !has_phone && !line->has_name) {
        return SIGNUP_BATCH_LEAVE;
    }
    return line->doubt == SIGNUP_UNEXPLAINED && line->has_name && has_phone &&
                   !line->has_more_doubts &&
                   !signup_words_occur(line->about, MSG_SIGNUP_WORD_HINTS_OTHERS)
               ? SIGNUP_BATCH_TAKE
               : SIGNUP_BATCH_NONE;
}

/* ---- lines ---- */

struct pasted_line {
    const char *whole, *text; /* the line with and without its list number */
    int number;               /* the list number with which the line begins, or 0 */
    bool follows_gap;
};

static uint32_t normalise(uint32_t point)
{
    constexpr uint32_t TIMES = 0x00D7;
    constexpr uint32_t KEYCAP = 0x20E3;
    constexpr uint32_t HEAVY_PLUS = 0x2795;
    bool chooses_look = point >= 0xFE00 && point <= 0xFE0F;
    if (point == '\r' || point == '\v' || point == 0x2028 || point == 0x2029) {
        return '\n';
    }
    if (sign_is_unseen(point) || chooses_look || (point < ' ' && point != '\t' && point != '\n')) {
        return 0;
    }
    if (point == KEYCAP) {
        return '.';
    }
    if (point == TIMES) {
        return '*';
    }
    return point == HEAVY_PLUS ? '+' : sign_meant(point);
}

static char *normalise_text(const char *text, struct arena *arena)
{
    SCOPED_SECRET_BUF out = {};
    buf_puts(&out, "");
    for (size_t len = 0; *text != '\0'; text += len) {
        char bytes[4];
        uint32_t point = normalise(utf8_next(text, strnlen(text, sizeof bytes), &len));
        if (point != 0 && !(text[0] == '\r' && text[1] == '\n')) {
            buf_append(&out, bytes, utf8_put(point, bytes));
        }
    }
    return arena_strdup(arena, out.data);
}

/* Returns whether the digits before `at` are the line's list number, and not a date such as 1.30 or
 * a count of people. */
static bool ends_number(const char *at, bool is_next)
{
    struct signup_piece piece = {};
    if (*at != '\0' && strchr(".,):", *at) != nullptr) {
        size_t digits = ascii_count_digits(at + 1);
        return digits != 2 || signup_read_flat(at + 1, &(struct signup_piece){}) != nullptr;
    }
    bool is_apart = *at == ' ' || *at == '\0' || signup_pieces_begin_with_name(at);
    return *at == '\t' || (is_next && is_apart && signup_read_total(at - 1, &piece) == nullptr);
}

static void take_number(struct pasted_line *line, int previous)
{
    const char *at = line->text + (line->text[0] == '(');
    size_t digits = ascii_count_digits(at), len = 0;
    uint32_t first = utf8_next(line->text, strlen(line->text), &len);
    int number = 0;
    if (first >= CIRCLED_ONE && first <= CIRCLED_TWENTY) {
        number = (int)(first - CIRCLED_ONE) + 1;
        at += len;
    } else if (digits == 0) {
        number = numerals_take(&at);
        number = *at == ',' ? number : 0;
    } else if (digits <= NUMBER_DIGITS_MAX) {
        number = (int)strtol(at, nullptr, 10);
        at += digits;
        number =
            ends_number(at, number > previous && number <= previous + SKIPPED_MAX + 1) ? number : 0;
    }
    if (number > 0) {
        line->number = number;
        line->text = at + strspn(at, BLANKS ".,):");
    }
}

/* Splits the text into its non-blank lines. Returns how many there are, or LINES_MAX + 1 if there
 * are too many. */
static size_t split(char *text, struct pasted_line *lines)
{
    size_t n = 0;
    int previous = 0;
    bool follows_gap = false;
    for (char *next = text; *next != '\0' && n <= LINES_MAX;) {
        char *whole = next, *end = whole + strcspn(whole, "\n");
        next = end + (*end != '\0');
        while (end > whole && strchr(BLANKS, end[-1]) != nullptr) {
            end--;
        }
        *end = '\0';
        if (end > whole) {
            lines[n] = (struct pasted_line){whole, whole + strspn(whole, BLANKS), 0, follows_gap};
            take_number(&lines[n], previous);
            previous = lines[n].number > 0 ? lines[n].number : previous;
            n++;
        }
        follows_gap = end == whole;
    }
    return n;
}

/* ---- the list ---- */

struct pasted_list {
    const struct pasted_line *lines;
    size_t n, first; /* `n` is the number of lines, of which the first `first` are the heading. */
    const char *heading;
    struct signup_format format;
    struct arena *arena;
    struct signups *out;
};

static struct signup explain(const struct pasted_list *list, const struct pasted_line *line)
{
    struct signup one = {.number = line->number, .text = line->text};
    struct signup_pieces pieces = {};
    if (strlen(line->text) <= LINE_BYTES_MAX) {
        signup_pieces_cut(line->text, list->arena, &pieces);
    } else {
        one.doubt = SIGNUP_STRAY;
    }
    signup_explain(&list->format, &pieces, list->arena, &one);
    return one;
}

static void add_stray(const struct pasted_list *list, struct signup line)
{
    if (line.doubt != SIGNUP_WITHDRAWN) {
        line.doubt = SIGNUP_STRAY;
    }
    list->out->all[list->out->n++] = line;
}

/* Looks for sign-ups among the heading's lines. People may have signed up above the first numbered
 * line, which is likely if its number is not 1. But a heading may also hold an example entry and
 * the organiser's phone number. */
static void read_heading(const struct pasted_list *list)
{
    for (size_t i = 0; i < list->first; i++) {
        struct signup one = explain(list, &list->lines[i]);
        bool is_notice = signup_words_occur(one.text, MSG_SIGNUP_WORD_EXAMPLES) ||
                         signup_words_occur(one.text, MSG_SIGNUP_WORD_ORGANISERS) ||
                         signup_words_have(one.text, MSG_SIGNUP_WORD_CHAIN);
        bool may_lack_number = list->first - i < (size_t)list->lines[list->first].number;
        if (!is_notice && (one.has_name || one.phone[0] != '\0' || may_lack_number ||
                           (list->out->n > 0 && !list->lines[i].follows_gap))) {
            add_stray(list, one);
        }
    }
}

static void doubt_all(struct signups *list, const char *about)
{
    for (size_t i = 0; i < list->n; i++) {
        signup_doubt(&list->all[i], SIGNUP_SECTION, about);
    }
}

/* Handles a list whose numbering starts again. If no line so far is a clear sign-up, the earlier
 * numbered lines were items of the announcement, and are flagged as not part of the list. */
static void doubt_notice(struct signups *list)
{
    for (size_t i = 0; i < list->n; i++) {
        if (list->all[i].doubt == SIGNUP_CLEAR) {
            return;
        }
    }
    for (struct signup *one = list->all; one < list->all + list->n; one++) {
        if (one->doubt == SIGNUP_UNEXPLAINED && !one->has_name && one->phone[0] == '\0') {
            one->doubt = SIGNUP_STRAY;
        }
    }
}

/* Reads the lines of a 接龙 (a chat list to which each person adds a line). A line without a list
 * number may continue the one above it, or be the title of those below it. */
static void read_chain(const struct pasted_list *list)
{
    struct signups *out = list->out;
    const char *section = nullptr;
    bool is_numbered = list->first < list->n && list->lines[list->first].number > 0;
    for (size_t i = list->first; i < list->n; i++) {
        const struct pasted_line *line = &list->lines[i];
        struct signup one = explain(list, line);
        if (line->text[0] == '\0' || signup_words_have(line->text, MSG_SIGNUP_WORD_CHAIN)) {
            continue;
        }
        if (line->number == 0 && (is_numbered || !one.has_name) && out->n > 0 &&
            !line->follows_gap) {
            signup_doubt(&out->all[out->n - 1], SIGNUP_MENTIONED, line->text);
        }
        if (line->number == 0 && one.phone[0] == '\0' &&
            signup_words_occur(line->text, MSG_SIGNUP_WORD_SECTIONS) && out->n > 0) {
            section = line->text;
        }
        if (line->number == 0 && is_numbered) {
            add_stray(list, one);
            continue;
        }
        if (line->number == 1) {
            doubt_notice(out);
        }
        if (section != nullptr) {
            signup_doubt(&one, SIGNUP_SECTION, section);
        }
        /* The list has sections. The first one's title is in the heading, so the lines read so far
         * are doubtful too. */
        if (section != nullptr && line->number > 0 &&
            !signup_words_occur(section, MSG_SIGNUP_WORD_RESERVES)) {
            doubt_all(out, section);
        }
        out->all[out->n++] = one;
    }
}

static void read_sheet(const struct pasted_list *list, const char *heads)
{
    struct signups *out = list->out;
    const char *section = nullptr;
    for (size_t i = list->first + 1; i < list->n; i++) {
        struct signup *one = &out->all[out->n];
        const struct pasted_line *line = &list->lines[i];
        if (strlen(line->whole) > LINE_BYTES_MAX) {
            add_stray(list, explain(list, line));
        } else if (signup_cells_read(heads, line->whole, &list->format, list->arena, one)) {
            if (section != nullptr) {
                signup_doubt(one, SIGNUP_SECTION, section);
            }
            if (one->doubt != SIGNUP_CLEAR && one->phone[0] == '\0' && one->number == 0 &&
                signup_words_occur(one->text, MSG_SIGNUP_WORD_SECTIONS)) {
                section = one->text;
            }
            out->n++;
        }
    }
}

/* Finds the heading above the first numbered line, and reads the list's format from it. In a list
 * without numbering no line is skipped as a heading, but its text may still give the format. */
static void find_heading(struct pasted_list *list, bool is_for_children)
{
    SCOPED_SECRET_BUF heading = {};
    buf_puts(&heading, "");
    for (; list->first < list->n && list->lines[list->first].number == 0 &&
           !signup_cells_are_heads(list->lines[list->first].whole, list->arena);
         list->first++) {
        buf_printf(&heading, "%s ", list->lines[list->first].text);
    }
    list->format = signup_format_read(heading.data, is_for_children);
    list->first = list->first < list->n ? list->first : 0;
    list->heading = list->first > 0 ? arena_strdup(list->arena, heading.data) : "";
}

enum status signups_read(const char *text, bool is_for_children, struct arena *arena,
                         struct signups *out)
{
    *out = (struct signups){};
    if (strlen(text) > SIGNUP_TEXT_BYTES_MAX) {
        return ERR_LIMIT;
    }
    struct pasted_line *lines = arena_array(arena, LINES_MAX + 1, sizeof *lines);
    char *broken = signup_break_run_on(normalise_text(text, arena), arena);
    struct pasted_list list = {lines, split(broken, lines), .arena = arena, .out = out};
    if (list.n > LINES_MAX) {
        return ERR_LIMIT;
    }
    find_heading(&list, is_for_children);
    out->all = arena_array(arena, list.n + 1, sizeof *out->all);
    read_heading(&list);
    if (list.n > 0 && signup_cells_are_heads(lines[list.first].whole, arena)) {
        read_sheet(&list, lines[list.first].whole);
    } else {
        read_chain(&list);
    }
    if (out->n > SIGNUPS_MAX) {
        *out = (struct signups){};
        return ERR_LIMIT;
    }
    signups_compare(out, list.heading, arena);
    return OK;
}
