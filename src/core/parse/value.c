#include "core/parse/value.h"

#include <ctype.h>
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/text.h"
#include "core/parse/sign.h"

const char *typed_word(struct arena *arena, const char *text)
{
    size_t len = strlen(text), n = 0;
    char *word = arena_alloc(arena, len + 1);
    for (size_t i = 0, bytes = 0; i < len; i += bytes) {
        uint32_t sign = sign_meant(utf8_next(text + i, len - i, &bytes));
        if (sign == '#' && n > 0) {
            break;
        }
        if (sign_is_unseen(sign)) {
            continue;
        }
        if (sign >= 0x80) {
            memcpy(word + n, text + i, bytes);
            n += bytes;
        } else if (n > 0 || sign != ' ') {
            word[n++] = (char)tolower((int)sign);
        }
    }
    while (n > 0 && word[n - 1] == ' ') {
        word[--n] = '\0';
    }
    return word;
}

/* ---- taking from the front; each leaves *at as it was when it is false ---- */

static void pass(const char **at, size_t n)
{
    *at += n + strspn(*at + n, " ");
}

static bool take_sign(const char **at, const char *signs)
{
    bool is_there = **at != '\0' && strchr(signs, **at) != NULL;
    pass(at, is_there);
    return is_there;
}

/* The longest of a message's words, which have | between them, in any language. *place: which. */
static bool take_nth(const char **at, enum msg msg, int *place)
{
    size_t longest = 0;
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        const char *word = text_get((enum lang)lang, msg);
        for (int i = 0; *word != '\0'; i++) {
            size_t len = strcspn(word, "|");
            if (len > longest && strncmp(*at, word, len) == 0) {
                longest = len;
                *place = i;
            }
            word += len + (word[len] == '|');
        }
    }
    pass(at, longest);
    return longest > 0;
}

static bool take(const char **at, enum msg msg)
{
    int place = 0;
    return take_nth(at, msg, &place);
}

struct number {
    int32_t value;
    size_t digits; /* 0: in words */
};

/* 二〇二六 digit by digit, 二十五 by tens. */
static bool take_spelt(const char **at, int32_t *out)
{
    enum { TEN = 10, TWO_OF = 11, NAUGHT = 12, PLACES_MAX = 4 };
    int place = 0, n = 0;
    bool has_ten = false;
    for (*out = 0; n < PLACES_MAX && take_nth(at, MSG_TYPED_DIGITS, &place); n++) {
        int digit = place == TWO_OF ? 2 : place == NAUGHT ? 0 : place;
        *out = digit == TEN ? (n == 0 ? 1 : *out) * TEN : *out * (has_ten ? 1 : TEN) + digit;
        has_ten = digit == TEN;
    }
    return n > 0;
}

static bool take_number(const char **at, struct number *out)
{
    enum { DIGITS_MAX = 8 };
    *out = (struct number){.digits = ascii_count_digits(*at)};
    if (out->digits == 0 || out->digits > DIGITS_MAX) {
        return take_spelt(at, &out->value);
    }
    for (size_t i = 0; i < out->digits; i++) {
        out->value = out->value * 10 + ((*at)[i] - '0');
    }
    pass(at, out->digits);
    return true;
}

static bool take_weekday(const char **at, enum weekday *out)
{
    static const enum msg days[] = {MSG_TYPED_MON, MSG_TYPED_TUE, MSG_TYPED_WED, MSG_TYPED_THU,
                                    MSG_TYPED_FRI, MSG_TYPED_SAT, MSG_TYPED_SUN};
    for (int day = MONDAY; day <= SUNDAY; day++) {
        if (take(at, days[day])) {
            *out = (enum weekday)day;
            return true;
        }
    }
    return false;
}

bool typed_weekday(const char *word, enum weekday *out)
{
    return take_weekday(&word, out) && *word == '\0';
}

bool typed_is_house_number(const char *before, const char *behind)
{
    enum { DIGITS_MAX = 3 };
    size_t digits = ascii_count_digits(behind), len = strlen(before);
    bool has_number = (digits > 0 && digits <= DIGITS_MAX) ||
                      (digits == 0 && len > 0 && isalnum((unsigned char)before[len - 1]));
    behind += digits;
    return has_number && ((digits > 0 && *behind == '\0') || take(&behind, MSG_TYPED_HOUSE));
}

bool typed_flag(const char *word, bool *out)
{
    const char *yes = word, *no = word;
    *out = take(&yes, MSG_TYPED_YES) && *yes == '\0';
    return *out || (take(&no, MSG_TYPED_NO) && *no == '\0');
}

const char *typed_number(struct arena *arena, const char *word)
{
    size_t first = ascii_count_digits(word), len = strlen(word);
    if (first >= 1 && first <= 3 && word[first] == ',' &&
        ascii_count_digits(word + first + 1) == 3) {
        word = arena_printf(arena, "%.*s%s", (int)first, word, word + first + 1);
        len--;
    }
    const char *point = strchr(word, '.');
    while (point != NULL && word + len > point && strchr("0.", word[len - 1]) != NULL) {
        len--;
    }
    return arena_strndup(arena, word, len);
}

/* ---- dates ---- */

/* A year of 0: none was written. */
static enum typed_result take_date(const char **at, struct date *out)
{
    struct number first, second, third = {0};
    if (!take_number(at, &first)) {
        return TYPED_UNFIT;
    }
    if (**at == '\0' && first.digits == 8) {
        *out = (struct date){first.value / 10000, first.value / 100 % 100, first.value % 100};
        return TYPED_READ;
    }
    if (take(at, MSG_TYPED_MONTH)) {
        bool has_day = take_number(at, &second);
        *out = (struct date){0, first.value, second.value};
        return has_day ? TYPED_READ : TYPED_UNFIT;
    }
    bool is_year = take(at, MSG_TYPED_YEAR);
    if ((!is_year && !take_sign(at, "-/.")) || !take_number(at, &second)) {
        return first.digits == 5 && **at == '\0' ? TYPED_SPREADSHEET : TYPED_UNFIT;
    }
    bool has_day = (take(at, MSG_TYPED_MONTH) || take_sign(at, "-/.")) && take_number(at, &third);
    *out = (struct date){first.value + (first.value < 100 ? 2000 : 0), second.value, third.value};
    if (!is_year && first.digits != 4) {
        return TYPED_AMBIGUOUS;
    }
    return has_day ? TYPED_READ : TYPED_UNFIT;
}

enum typed_result typed_date(const char *word, day_number earliest, day_number *out, bool *has_year)
{
    struct date date, first = date_of_day(earliest);
    enum weekday weekday = MONDAY;
    int32_t second = 0;
    enum typed_result result = take_date(&word, &date);
    if (result != TYPED_READ) {
        return result;
    }
    (void)take(&word, MSG_TYPED_DAY);
    (void)take_sign(&word, "(");
    bool has_weekday = take_weekday(&word, &weekday);
    (void)take_sign(&word, ")");
    /* Spreadsheets add midnight. */
    if (*word != '\0' &&
        (typed_clock(word + (*word == 't'), &second) != TYPED_READ || second != 0)) {
        return TYPED_UNFIT;
    }
    *has_year = date.year != 0;
    if (!*has_year) {
        bool is_before =
            date.month != first.month ? date.month < first.month : date.day < first.day;
        date.year = first.year + is_before;
    }
    if (!date_is_valid(date)) {
        return TYPED_NO_SUCH;
    }
    *out = day_of_date(date);
    return has_weekday && weekday_of_day(*out) != weekday ? TYPED_OTHER_DAY : TYPED_READ;
}

/* ---- times ---- */

enum part { PART_NONE, PART_EARLY, PART_MORNING, PART_NOON, PART_AFTERNOON, PART_EVENING, PARTS };

static enum part take_part(const char **at)
{
    static const enum msg words[PARTS] = {
        [PART_EARLY] = MSG_TYPED_EARLY,     [PART_MORNING] = MSG_TYPED_MORNING,
        [PART_NOON] = MSG_TYPED_NOON,       [PART_AFTERNOON] = MSG_TYPED_AFTERNOON,
        [PART_EVENING] = MSG_TYPED_EVENING,
    };
    for (int part = PART_EARLY; part < PARTS; part++) {
        if (take(at, words[part])) {
            return (enum part)part;
        }
    }
    return PART_NONE;
}

/* What follows the hour; -1: nothing that tells minutes. */
static int32_t take_minutes(const char **at)
{
    struct number minutes = {0}, seconds = {0};
    if (take(at, MSG_TYPED_HOUR)) {
        if (take(at, MSG_TYPED_HALF)) {
            return 30;
        }
        bool has_number = take_number(at, &minutes);
        int32_t unit = has_number && take(at, MSG_TYPED_QUARTER) ? 15 : 1;
        (void)take(at, MSG_TYPED_MINUTE);
        return minutes.value * unit;
    }
    /* 8.5 may be half past. */
    bool has_minutes = take_sign(at, ":.") && take_number(at, &minutes) && minutes.digits == 2;
    if (take_sign(at, ":") && (!take_number(at, &seconds) || seconds.value != 0)) {
        return -1;
    }
    return has_minutes ? minutes.value : -1;
}

/* -1: that part of the day has no such hour. */
static int32_t hour_in(enum part part, int32_t hour)
{
    enum { DUSK = 5, EARLY_NOON = 10, LATE_NOON = 2 };
    switch (part) {
    case PART_EARLY:
        return hour <= 12 ? hour % 12 : -1;
    case PART_MORNING:
        return hour <= 12 ? hour : -1;
    case PART_NOON:
        return hour >= 1 && hour <= LATE_NOON                 ? hour + 12
               : hour >= EARLY_NOON && hour <= 12 + LATE_NOON ? hour
                                                              : -1;
    case PART_AFTERNOON:
        return hour < 12 ? hour + 12 : hour;
    case PART_EVENING:
        return hour >= DUSK && hour <= 12 ? hour + 12 : hour;
    default:
        return hour;
    }
}

enum typed_result typed_clock(const char *word, int32_t *out)
{
    enum { DAWN = 6 };
    struct number hour;
    enum part part = take_part(&word);
    bool has_zero = *word == '0';
    if (!take_number(&word, &hour)) {
        return TYPED_UNFIT;
    }
    const char *rest = word;
    enum part behind = take_part(&rest); /* 2 pm */
    int32_t minutes = behind != PART_NONE ? 0 : take_minutes(&word);
    behind = take_part(&word);
    if (minutes < 0 || *word != '\0' || (part != PART_NONE && behind != PART_NONE)) {
        return TYPED_UNFIT;
    }
    part = part != PART_NONE ? part : behind;
    int32_t hours = hour_in(part, hour.value);
    if (hours < 0 || hours > 24 || minutes > 59 || (hours == 24 && minutes > 0)) {
        return TYPED_NO_SUCH;
    }
    *out = hours * HOUR_S + minutes * MINUTE_S;
    /* Stations do more at half past two in the afternoon than in the night. */
    return part == PART_NONE && !has_zero && hours > 0 && hours < DAWN ? TYPED_AMBIGUOUS
                                                                       : TYPED_READ;
}

/* ---- phone numbers ---- */

enum typed_result typed_phone(struct arena *arena, const char *word, const char **out)
{
    enum { SHORTEST = 3, MOBILE_LEN = 11, LONGEST = 12 }; /* more are two numbers */
    size_t n = 0, digits = 0;
    char *number = arena_alloc(arena, strlen(word) + 2);
    if (strstr(word, "e+") != NULL) {
        return TYPED_SPREADSHEET;
    }
    word += *word == '(';
    bool has_country = str_starts(word, "+86") || str_starts(word, "0086");
    word += has_country ? strspn(word, "+0") + 2 : 0;
    for (; *word != '\0'; word++) {
        if (isdigit((unsigned char)*word)) {
            number[n++] = *word;
            digits++;
        } else if (strchr(" -()", *word) == NULL) {
            return TYPED_UNFIT;
        } else if (n > 0 && number[n - 1] != '-') {
            number[n++] = '-';
        }
    }
    number[n - (n > 0 && number[n - 1] == '-')] = '\0';
    bool is_area = has_country && number[0] != '0' && (digits != MOBILE_LEN || number[0] != '1') &&
                   !str_starts(number, "400") && !str_starts(number, "800");
    *out = is_area ? arena_printf(arena, "0%s", number) : number;
    return digits >= SHORTEST && digits <= LONGEST ? TYPED_READ : TYPED_UNFIT;
}
