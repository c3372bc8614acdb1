/* Dates, times, numbers and phone numbers as people write them, in Chinese or English, with signs
 * of any width. What may mean two things is not guessed at. The words stand in the catalogues,
 * under typed. Any thread. */
#ifndef CORE_PARSE_VALUE_H
#define CORE_PARSE_VALUE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/arena.h"
#include "core/domain/calendar.h"

enum typed_result {
    TYPED_READ,
    TYPED_UNFIT,       /* nothing of the kind */
    TYPED_NO_SUCH,     /* 30 February, 25:00 */
    TYPED_AMBIGUOUS,   /* 5/12/2026; 2:30, which may be in the afternoon */
    TYPED_OTHER_DAY,   /* a date with a weekday that is not its own */
    TYPED_SPREADSHEET, /* 46361 for a date, 1.38E+10 for a phone number */
};

/* With signs as ASCII has them, small letters, no blanks at its ends, and without a remark from #
 * on. In the arena. */
const char *typed_word(struct arena *arena, const char *text);

/* These take what typed_word gives, and fill in `out` when it was read. */

/* Without a year it is the first such day from `earliest` on, and *has_year false. */
enum typed_result typed_date(const char *word, day_number earliest, day_number *out,
                             bool *has_year);
/* Seconds from midnight, to 24:00. */
enum typed_result typed_clock(const char *word, int32_t *out);
/* Digits and single dashes, as it is dialled within China. */
enum typed_result typed_phone(struct arena *arena, const char *word, const char **out);
/* 12.0 and 1,200 as 12 and 1200; whatever else as it is. */
const char *typed_number(struct arena *arena, const char *word);
/* Whether the # between these two is that of 6 #楼 or of Room #3. */
bool typed_is_house_number(const char *before, const char *behind);
bool typed_flag(const char *word, bool *out);
bool typed_weekday(const char *word, enum weekday *out);

#endif
