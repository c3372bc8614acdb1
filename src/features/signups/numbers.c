#include "features/signups/numbers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/parse/numerals.h"
#include "features/signups/words.h"

constexpr size_t NUMERAL_BYTES = 3;
constexpr size_t SMALL_DIGITS = 2;
constexpr size_t ROOM_DIGITS_LEAST = 3;
constexpr size_t ROOM_DIGITS_MOST = 4;
constexpr int FLOOR_ROOMS_MAX = 20;
constexpr int ROOMS_PER_FLOOR_NUMBER = 100;

static const char *skip_spaces(const char *at)
{
    return at + strspn(at, " ");
}

/* Reads a number of one or two digits, or one Chinese numeral. Two numerals, as in 两三个 (two or
 * three), are only an estimate. */
static bool take_small(const char **at, int *out)
{
    size_t digits = ascii_count_digits(*at);
    const char *end = *at + digits;
    *out = digits > 0 && digits <= SMALL_DIGITS ? (int)strtol(*at, nullptr, 10) : -1;
    if (digits == 0) {
        *out = numerals_take(&end);
    }
    if (*out < 0 || (digits == 0 && (size_t)(end - *at) != NUMERAL_BYTES)) {
        return false;
    }
    *at = skip_spaces(end);
    return true;
}

/* ---- phone numbers and flats ---- */

/* Matches groups of digits, and returns their end or NULL. Each digit of `shape` is the length of a
 * group; "b" and "c" stand for 11 and 12. */
static const char *match_groups(const char *at, const char *shape)
{
    for (; *shape != '\0'; shape++) {
        size_t len = (size_t)strtol((char[]){*shape, '\0'}, nullptr, 16);
        if (ascii_count_digits(at) != len) {
            return nullptr;
        }
        at += len;
        at += shape[1] != '\0' && (*at == ' ' || *at == '-');
    }
    return at;
}

/* Accepts only the usual groupings of a phone number. Others could join a flat number or a count to
 * a phone number that lacks a digit. */
const char *signup_read_phone(const char *at, char out[PHONE_SIZE])
{
    static const char *const mobile[] = {"b", "344", "38", nullptr};
    static const char *const landline[] = {"b", "c", "38", "47", "48", "344", "444", nullptr};
    if (str_starts(at, "+86")) {
        at += strlen("+86");
        at += *at == ' ' || *at == '-';
    }
    for (const char *const *shape = *at == '0' ? landline : mobile; *shape != nullptr; shape++) {
        char typed[PHONE_SIZE];
        const char *end = match_groups(at, *shape);
        if (end != nullptr) {
            (void)snprintf(typed, sizeof typed, "%.*s", (int)(end - at), at);
            return phone_is_national(typed) && phone_dial(typed, out) ? end : nullptr;
        }
    }
    return nullptr;
}

/* Matches a room number, which is a floor and two digits, such as 501 or 1203. Returns its end, or
 * NULL. */
static const char *read_room(const char *at)
{
    char phone[PHONE_SIZE];
    size_t len = ascii_count_digits(at);
    if (len < ROOM_DIGITS_LEAST || len > ROOM_DIGITS_MOST || *at == '0' ||
        signup_read_phone(at, phone) != nullptr) {
        return nullptr;
    }
    long on_floor = strtol(at, nullptr, 10) % ROOMS_PER_FLOOR_NUMBER;
    at += len;
    (void)signup_words_take(&at, MSG_SIGNUP_WORD_ROOM);
    return on_floor >= 1 && on_floor <= FLOOR_ROOMS_MAX ? at : nullptr;
}

static bool take_building(const char **at)
{
    int number = 0;
    bool has_letter = **at >= 'A' && **at <= 'H';
    *at += has_letter;
    return take_small(at, &number) || has_letter;
}

const char *signup_read_flat(const char *at, struct signup_piece *out)
{
    const char *worded = nullptr; /* the end of the last part with a word, such as 3栋 */
    for (const char *next = at; take_building(&next); at = next) {
        if (signup_words_take(&next, MSG_SIGNUP_WORD_BUILDING)) {
            worded = next;
            next += *next == '-';
        } else if (*next == '-' || *next == '#') {
            next++;
        } else {
            break;
        }
    }
    const char *end = read_room(at);
    out->lacks_room = end == nullptr && worded != nullptr;
    return end != nullptr ? end : worded;
}

/* ---- people ---- */

/* Reads a number with one of these nouns, such as 2个大人 (2 adults). */
static bool take_counted(const char **at, enum msg nouns, int *out)
{
    const char *end = *at;
    if (!take_small(&end, out)) {
        return false;
    }
    (void)signup_words_take(&end, MSG_SIGNUP_WORD_MEASURES);
    bool is_counted = signup_words_take(&end, nouns);
    *at = is_counted ? end : *at;
    return is_counted;
}

static const char *read_mixed(const char *at, struct signup_piece *out)
{
    int children = 0;
    if (!take_counted(&at, MSG_SIGNUP_WORD_ADULTS, &out->value)) {
        return nullptr;
    }
    const char *end = at + strspn(at, " +,");
    if (!take_counted(&end, MSG_SIGNUP_WORD_CHILDREN, &children)) {
        out->is_group = true;
        return at;
    }
    out->kind = PIECE_MIXED;
    out->value += children;
    return end;
}

const char *signup_read_total(const char *at, struct signup_piece *out)
{
    const char *end = at;
    out->kind = PIECE_TOTAL;
    if (signup_words_take(&end, MSG_SIGNUP_WORD_PAIRS)) {
        out->value = 2;
        out->is_group = true;
        return end;
    }
    (void)signup_words_take(&end, MSG_SIGNUP_WORD_BEFORE_TOTAL);
    bool is_labelled = signup_words_take(&end, MSG_SIGNUP_WORD_TOTAL_LABELS);
    end += end != at ? strspn(end, " :") : 0;
    const char *mixed = read_mixed(end, out);
    if (mixed != nullptr) {
        return mixed;
    }
    if (!take_small(&end, &out->value)) {
        return nullptr;
    }
    return signup_words_take(&end, MSG_SIGNUP_WORD_PEOPLE) || is_labelled ? end : nullptr;
}

/* Reads a piece that says who comes along, such as 带两个孩子 (with two children). A word such as
 * 孩子 may mean one or several people, so it counts only with a number. */
const char *signup_read_companions(const char *at, struct signup_piece *out)
{
    out->kind = PIECE_COMPANIONS;
    if (!signup_words_take(&at, MSG_SIGNUP_WORD_WITH)) {
        return nullptr;
    }
    at = skip_spaces(at);
    if (take_counted(&at, MSG_SIGNUP_WORD_ONE_COMPANION, &out->value) ||
        take_counted(&at, MSG_SIGNUP_WORD_SOME_COMPANIONS, &out->value)) {
        return out->value > 0 ? at : nullptr;
    }
    out->value = 1;
    return signup_words_take(&at, MSG_SIGNUP_WORD_ONE_COMPANION) ? at : nullptr;
}

const char *signup_read_age(const char *at, struct signup_piece *out)
{
    out->kind = PIECE_AGE;
    out->value = 0;
    if (signup_words_take(&at, MSG_SIGNUP_WORD_SCHOOL_YEARS)) {
        return at;
    }
    return take_small(&at, &out->value) && signup_words_take(&at, MSG_SIGNUP_WORD_YEARS) ? at
                                                                                         : nullptr;
}
