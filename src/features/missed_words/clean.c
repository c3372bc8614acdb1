/* Removes phone numbers and house or flat numbers from a visitor's search text. The lists of
 * numerals, and of the words that follow such numbers, are kept with the translations because they
 * depend on the language. */
#include <string.h>

#include "base/scope.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "core/i18n/msg/search.h"
#include "features/missed_words/missed_words.h"

/* A run of numerals counts as a number if its weights add up to NUMBER_WEIGHT. A single character
 * (一个人) or two pinyin syllables (yisi) are more often part of a word. */
constexpr int NUMBER_WEIGHT = 3;
constexpr int CHARACTER_WEIGHT = 2;
constexpr int SYLLABLE_WEIGHT = 1;
constexpr int PLAIN_SIZE = 512;
constexpr int LEAST_BYTES = 3;

static bool is_letter(char c)
{
    return c >= 'a' && c <= 'z';
}

static bool is_vowel(char c)
{
    return c != '\0' && strchr("aeiouv", c) != nullptr;
}

static bool is_chinese(uint32_t point)
{
    return point == 0x3007 || (point >= 0x3400 && point <= 0x9FFF);
}

/* Normalises the search: keeps Chinese characters and letters, and turns every digit into 0 and
 * anything else into a space. */
static void make_plain(const char *typed, char out[PLAIN_SIZE])
{
    constexpr int FULL_WIDTH_FIRST = 0xFF01;
    constexpr int FULL_WIDTH_LAST = 0xFF5E;
    size_t n = 0;
    for (size_t left = strlen(typed), bytes; left > 0 && n + 4 < PLAIN_SIZE;
         typed += bytes, left -= bytes) {
        uint32_t point = utf8_next(typed, left, &bytes);
        if (point >= FULL_WIDTH_FIRST && point <= FULL_WIDTH_LAST) {
            point = point - FULL_WIDTH_FIRST + '!';
        }
        if (is_chinese(point)) {
            memcpy(out + n, typed, bytes);
            n += bytes;
        } else if (point < 0x80 && is_letter((char)(point | 0x20))) {
            out[n++] = (char)(point | 0x20);
        } else if (point != '\'') {
            out[n++] = point >= '0' && point <= '9' ? '0' : ' ';
        }
    }
    out[n] = '\0';
}

/* Returns the length of the longest entry of the space-separated `list` with which the text begins,
 * or 0. */
static size_t match_list(const char *text, const char *list)
{
    size_t longest = 0;
    for (; *list != '\0'; list += strspn(list, " ")) {
        size_t len = strcspn(list, " ");
        if (len > longest && strncmp(text, list, len) == 0) {
            longest = len;
        }
        list += len;
    }
    return longest;
}

/* Returns whether a pinyin syllable can end before this text. For example, "ba" is not a syllable
 * of "bao" or "bang". */
static bool ends_syllable(const char *rest)
{
    return rest[0] == 'n' ? is_vowel(rest[1]) : !is_vowel(rest[0]) || strncmp(rest, "er", 2) == 0;
}

static bool begins_word(const char *text, const char *at)
{
    return at == text || !is_letter(at[-1]);
}

/* Returns the length of the digit or spelt-out numeral at `at`, or 0, and adds its weight (see
 * NUMBER_WEIGHT) to *weight. */
static size_t match_numeral(const char *text, const char *at, int *weight)
{
    size_t len = *at == '0' ? 1 : match_list(at, text_get(LANG_EN, MSG_MISSED_WORDS_NUMERALS));
    if (*at == '0' || (len > 0 && begins_word(text, at) && !is_letter(at[len]))) {
        *weight += NUMBER_WEIGHT;
        return len;
    }
    len = match_list(at, text_get(LANG_ZH, MSG_MISSED_WORDS_NUMERALS));
    if (len == 0 || (is_letter(*at) && !ends_syllable(at + len))) {
        return 0;
    }
    *weight += is_letter(*at) ? SYLLABLE_WEIGHT : CHARACTER_WEIGHT;
    return len;
}

/* Returns the length of the phone, house or flat number that begins at `start`, or 0. */
static size_t match_number(const char *text, const char *start)
{
    const char *end = start, *next = start;
    int weight = 0;
    for (size_t len; (len = match_numeral(text, next, &weight)) > 0;) {
        end = next + len;
        next = end + strspn(end, " ");
    }
    /* The number must begin a word, so that "water lounge" is not read as "er lou" (second
     * floor). */
    bool may_have_unit =
        weight > 0 && (next == end || !is_letter(*start) || begins_word(text, start));
    bool is_door = may_have_unit && match_list(next, text_get(LANG_ZH, MSG_MISSED_WORDS_UNITS)) > 0;
    return weight >= NUMBER_WEIGHT || is_door ? (size_t)(end - start) : 0;
}

static void blank_numbers(char *text)
{
    for (char *at = text; *at != '\0'; at++) {
        size_t len = match_number(text, at);
        for (size_t i = 0; i < len; i++) {
            at[i] = ' ';
        }
    }
}

bool missed_words_clean(const char *typed, char out[MISSED_WORDS_SIZE])
{
    char plain[PLAIN_SIZE] = "";
    SCOPED_WIPE(plain);
    size_t n = 0;
    make_plain(typed, plain);
    blank_numbers(plain);
    for (const char *at = plain; *at != '\0' && n + 4 < MISSED_WORDS_SIZE;) {
        size_t gap = strspn(at, " "), bytes = 0;
        at += gap;
        if (gap > 0 && n > 0 && is_letter(out[n - 1]) && is_letter(*at)) {
            out[n++] = '-';
        }
        if (*at != '\0') {
            utf8_next(at, strlen(at), &bytes);
        }
        memcpy(out + n, at, bytes);
        n += bytes;
        at += bytes;
    }
    out[n] = '\0';
    return n >= LEAST_BYTES;
}
