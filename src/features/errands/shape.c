#include "features/errands/shape.h"

#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"
#include "features/errands/roles.h"

#define DIGITS "0123456789"

constexpr int LOCAL_LEAST = 7;
constexpr int LOCAL_MOST = 8;
/* the number of digits in a mobile phone number, and in most landline numbers with their area
 * code */
constexpr int NATIONAL = 11;

static bool has(enum msg words, const char *word)
{
    return word_list_find(words, word) != nullptr;
}

static bool begins(enum msg words, const char *word)
{
    return word_list_measure_start(words, word) > 0;
}

static bool ends(enum msg words, const char *word)
{
    return word_list_measure_end(words, word) > 0;
}

/* ---- phone numbers ---- */

/* Returns whether the digits form a plausible phone number. `groups` is the number of separate
 * groups in which they were written. */
static bool is_phone(const char *digits, int groups)
{
    constexpr int HOTLINE = 5;
    size_t n = strlen(digits);
    if (digits[0] == '0') {
        return n == NATIONAL || n == NATIONAL + 1;
    }
    if (n == NATIONAL - 1) {
        return str_starts(digits, "400") || str_starts(digits, "800");
    }
    if (digits[0] == '1') {
        return (n == NATIONAL && digits[1] >= '3') ||
               (groups == 1 && (n == 3 || n == HOTLINE) && strchr("012", digits[1]) != nullptr);
    }
    if (n == LOCAL_LEAST || n == LOCAL_MOST) {
        /* Two groups that begin with 20 are probably two years, as in 2024-2025. */
        return groups == 1 || (groups == 2 && !str_starts(digits, "20"));
    }
    return groups == 1 && digits[0] == '9' && (n == HOTLINE || n == HOTLINE + 1);
}

/* Returns the length of the longest phone number at the start of a text of half-width characters,
 * or 0. */
static size_t measure_phone(const char *text)
{
    char digits[NATIONAL + 2] = "";
    const char *at = text + (str_starts(text, "+86") ? 3 + strspn(text + 3, " -") : 0);
    size_t longest = 0, n = 0;
    at += *at == '(';
    for (int groups = 1; ascii_is_digit(*at); groups++) {
        size_t len = ascii_count_digits(at);
        if (n + len >= sizeof digits) {
            break;
        }
        memcpy(digits + n, at, len);
        n += len;
        at += len;
        longest = is_phone(digits, groups) ? (size_t)(at - text) : longest;
        at += strspn(at, " -)");
    }
    return longest;
}

struct phones {
    int n, long_ones;
    /* the span of the phone numbers, including an extension after the last */
    const char *from, *end;
    bool has_other_digits, has_other_words;
};

static struct phones find_phones(const char *narrow)
{
    constexpr int EXTENSION_MOST = 4;
    struct phones found = {};
    bool follows_sign = false;
    for (const char *at = narrow; *at != '\0';) {
        size_t len = measure_phone(at), digits = ascii_count_digits(at);
        size_t word = word_list_measure_start(MSG_ERRAND_SIGNS_PHONE_WORDS, at);
        if (len > 0 && !(follows_sign && len <= EXTENSION_MOST)) {
            found.from = found.n++ == 0 ? at : found.from;
            found.long_ones += len >= LOCAL_LEAST;
            found.end = at + len;
        } else if (digits > 0) {
            bool is_extension = follows_sign && digits <= EXTENSION_MOST && !found.has_other_words;
            found.has_other_digits |= !is_extension;
            found.end = is_extension ? at + digits : found.end;
            len = digits;
        } else {
            found.has_other_words |= word == 0 && strchr(" \n:;,/-().", *at) == nullptr;
            len = word > 0 ? word : 1;
        }
        follows_sign = found.n > 0 && (*at == '-' || begins(MSG_ERRAND_SIGNS_EXTENSIONS, at));
        at += len;
    }
    return found;
}

static enum errand_shape check_phone(const char *narrow, struct arena *arena)
{
    struct phones found = find_phones(narrow);
    if (found.n == 0 && find_phones(arena_printf(arena, "0%s", narrow)).long_ones > 0) {
        return SHAPE_LACKS_ZERO;
    }
    if (found.n == 0 || (found.has_other_digits && !found.has_other_words)) {
        return SHAPE_OTHER;
    }
    return found.has_other_words ? SHAPE_SEVERAL : SHAPE_FITS;
}

const char *errand_shape_take_phone(const char *text, bool must_be_one, struct arena *arena)
{
    const char *narrow = errand_cell_narrow(text, arena);
    struct phones found = find_phones(narrow);
    if (found.n == 0 || (must_be_one && (found.n > 1 || found.has_other_digits ||
                                         has(MSG_ERRAND_SIGNS_COMPLAINTS, narrow)))) {
        return "";
    }
    return arena_strndup(arena, found.from, (size_t)(found.end - found.from));
}

/* ---- periods, hours and fees, in a folded text ---- */

static size_t measure_number(const char *word)
{
    size_t len = 0;
    for (size_t step = 1; step > 0; len += step) {
        step = strspn(word + len, len > 0 ? DIGITS ".-~" : DIGITS);
        step += word_list_measure_start(MSG_ERRAND_SIGNS_NUMERALS, word + len + step);
    }
    return len;
}

/* Finds the first duration in the text: a number with a unit of time that is not a date or an age.
 * Returns its end, or NULL. */
static const char *find_period(const char *word, struct arena *arena)
{
    constexpr int YEAR_DIGITS = 4;
    for (const char *at = word; *at != '\0';) {
        size_t len = measure_number(at);
        size_t unit = len > 0 ? word_list_measure_start(MSG_ERRAND_SIGNS_PERIODS, at + len) : 0;
        if (unit > 0 && strspn(at, "0.") < len && ascii_count_digits(at) < YEAR_DIGITS &&
            !begins(MSG_ERRAND_SIGNS_AGES, at + len + unit) &&
            !ends(MSG_ERRAND_SIGNS_BEFORE_DAYS, arena_strndup(arena, word, (size_t)(at - word)))) {
            return at + len + unit;
        }
        at += len > 0 ? len : 1;
    }
    return nullptr;
}

static bool has_clock(const char *word)
{
    for (const char *at = word; (at = strpbrk(at, DIGITS)) != nullptr;) {
        at += ascii_count_digits(at);
        if ((*at == ':' && ascii_count_digits(at + 1) == 2) || begins(MSG_ERRAND_SIGNS_CLOCK, at)) {
            return true;
        }
    }
    return false;
}

static bool is_period(const char *word, struct arena *arena)
{
    return !has_clock(word) &&
           (has(MSG_ERRAND_SIGNS_AT_ONCE, word) || find_period(word, arena) != nullptr);
}

static bool is_hours(const char *word, struct arena *arena)
{
    return has_clock(word) || (has(MSG_ERRAND_SIGNS_TIMES, word) &&
                               (strstr(word, "24") != nullptr || !is_period(word, arena)));
}

bool errand_shape_is_number(const char *text, struct arena *arena)
{
    const char *word = errand_cell_fold(text, arena);
    size_t len = strspn(word, DIGITS ".-~");
    const char *narrow = errand_cell_narrow(text, arena), *rest = narrow + strspn(narrow, DIGITS);
    size_t next = *rest != '\0' ? ascii_count_digits(rest + 1) : 0;
    /* Rejects unclear numbers: "1.200" may be twelve hundred, and "15 30" two numbers. */
    bool is_unclear = (*rest == '.' && next == 3) || ((*rest == ' ' || *rest == '\n') && next > 0);
    return ascii_is_digit(word[0]) && word[len] == '\0' && len < LOCAL_LEAST && !is_unclear;
}

bool errand_shape_is_circled(const char *text)
{
    constexpr uint32_t CIRCLED_ONE = 0x2460;
    constexpr uint32_t CIRCLED_TWENTY = 0x2473;
    size_t len = 0;
    uint32_t point = text[0] != '\0' ? utf8_next(text, strlen(text), &len) : 0;
    return point >= CIRCLED_ONE && point <= CIRCLED_TWENTY && text[len] == '\0';
}

bool errand_shape_is_code(const char *text, struct arena *arena)
{
    constexpr int DIGITS_MOST = 3;
    const char *word = errand_cell_fold(text, arena);
    word += word[0] >= 'a' && word[0] <= 'z';
    size_t len = ascii_count_digits(word);
    return len > 0 && len <= DIGITS_MOST &&
           (word[len] == '\0' || word_list_has(MSG_ERRAND_SIGNS_CODE_ENDS, word + len));
}

bool errand_shape_is_value(const char *text, struct arena *arena)
{
    constexpr int TAIL_MOST = 3; /* 内办结 */
    constexpr int SHORT_MOST = 5;
    const char *word = errand_cell_fold(text, arena);
    const char *period = measure_number(word) > 0 ? find_period(word, arena) : nullptr;
    return word[strspn(word, DIGITS ".-~/:(),")] == '\0' ||
           (period != nullptr && utf8_count(period) <= TAIL_MOST &&
            !ends(MSG_ERRAND_SIGNS_PAPERS, word)) ||
           (begins(MSG_ERRAND_SIGNS_AT_ONCE, word) && utf8_count(word) < SHORT_MOST) ||
           word_list_has(MSG_ERRAND_SIGNS_FREE, word) ||
           (ascii_is_digit(word[0]) &&
            begins(MSG_ERRAND_SIGNS_YUAN, word + measure_number(word))) ||
           (has_clock(word) && (ascii_is_digit(word[0]) || begins(MSG_ERRAND_SIGNS_TIMES, word)));
}

/* ---- other texts ---- */

/* Returns whether the text has two long lines, which may be two names. A single name may also be
 * wrapped by a narrow cell, so a line break alone is not enough. */
static bool has_two_long_lines(const char *text, struct arena *arena)
{
    constexpr int LONG_LEAST = 4;
    int n = 0;
    for (size_t len = 0; *text != '\0'; text += len + (text[len] == '\n')) {
        len = strcspn(text, "\n");
        const char *line = errand_cell_fold(arena_strndup(arena, text, len), arena);
        n += utf8_count(line) >= LONG_LEAST && line[0] != '(';
    }
    return n > 1;
}

/* Returns whether the text seems to name two documents: the first line names a whole one, and the
 * next line is not a remark on it. */
static bool has_two_papers(const char *text, struct arena *arena)
{
    size_t len = strcspn(text, "\n");
    return text[len] != '\0' &&
           ends(MSG_ERRAND_SIGNS_PAPER_ENDS, arena_strndup(arena, text, len)) &&
           !begins(MSG_ERRAND_SIGNS_BRACKETS, text + len + 1);
}

static bool is_of_role(int role, const char *word, struct arena *arena)
{
    bool is_place = ends(MSG_ERRAND_SIGNS_PLACE_ENDS, word);
    bool is_people = ends(MSG_ERRAND_SIGNS_PEOPLE_ENDS, word);
    switch (role) {
    case ERRAND_NAME:
    case COLUMN_SUBNAME:
        return !is_place && !is_people && !begins(MSG_ERRAND_SIGNS_PROSE_STARTS, word) &&
               !has(MSG_ERRAND_SIGNS_SENTENCE_ENDS, word) && strchr(word, ';') == nullptr;
    case ERRAND_BRING:
    case COLUMN_PAPER:
        return has(MSG_ERRAND_SIGNS_PAPERS, word) && !is_place && !is_people;
    case ERRAND_WHERE:
        return has(MSG_ERRAND_SIGNS_PLACES, word) && !is_people &&
               !ends(MSG_ERRAND_SIGNS_PAPER_ENDS, word);
    case ERRAND_WHOM:
        return !is_place &&
               !begins(MSG_ERRAND_SIGNS_PAPER_STARTS, word + strspn(word, DIGITS ".()"));
    case ERRAND_WHEN:
        return is_hours(word, arena);
    case ERRAND_TAKES:
    case COLUMN_LEGAL_TAKES:
        return is_period(word, arena);
    case ERRAND_COST:
        return has(MSG_ERRAND_SIGNS_MONEY, word);
    default:
        return true;
    }
}

/* Whether a text has a phone number, opening hours or a label that belongs to another field. */
static bool holds_other_facts(int field, const char *text, const char *word, struct arena *arena)
{
    for (const char *at = word; (at = strchr(at, ':')) != nullptr; at++) {
        if (errand_role_ends_text(arena_strndup(arena, word, (size_t)(at - word)), field)) {
            return true;
        }
    }
    return find_phones(errand_cell_narrow(text, arena)).long_ones > 0 ||
           (field != ERRAND_WHEN && has_clock(word)) ||
           (field == ERRAND_NAME && has_two_long_lines(text, arena));
}

enum errand_shape errand_shape_check(int role, const char *text, struct arena *arena)
{
    const char *word = errand_cell_fold(text, arena);
    int field = errand_role_find_field(role);
    if (field == ERRAND_FOUND_BY || field == ERRAND_FIELDS || errand_role_describes_paper(role)) {
        return SHAPE_FITS;
    }
    if (has(MSG_ERRAND_SIGNS_REFERENCES, word) ||
        (begins(MSG_ERRAND_SIGNS_SAME, word) && !begins(MSG_ERRAND_SIGNS_NOT_SAME, word))) {
        return SHAPE_REFERS;
    }
    if (has(MSG_ERRAND_SIGNS_UNSETTLED, word) ||
        ((field == ERRAND_NOTE || field == ERRAND_TOPIC) && has(MSG_ERRAND_SIGNS_STOPS, word))) {
        return SHAPE_UNSETTLED;
    }
    if (field == ERRAND_NOTE) {
        return SHAPE_FITS;
    }
    if (field == ERRAND_PHONE) {
        return check_phone(errand_cell_narrow(text, arena), arena);
    }
    bool may_be_value = field == ERRAND_WHEN || field == ERRAND_TAKES || field == ERRAND_COST;
    if (errand_role_read(text, arena) < COLUMN_UNUSED ||
        (!may_be_value && errand_shape_is_value(text, arena)) || !is_of_role(role, word, arena)) {
        return SHAPE_OTHER;
    }
    return holds_other_facts(field, text, word, arena) ||
                   (role == COLUMN_PAPER && has_two_papers(text, arena))
               ? SHAPE_SEVERAL
               : SHAPE_FITS;
}
