/* The days of which a figure tells. Pure. */
#ifndef FEATURES_STATS_INDICATORS_MONTHS_H
#define FEATURES_STATS_INDICATORS_MONTHS_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/domain/calendar.h"

enum months_length { A_MONTH = 1, A_QUARTER = 3, A_YEAR = 12 }; /* in months */

/* Whole months; both days are in it. Only the key figures also take a week, and the days of a year
 * up to a week's end. */
struct months {
    day_number first, last;
};

struct months months_around(day_number day, enum months_length length);
static inline bool months_equal(struct months a, struct months b)
{
    return a.first == b.first && a.last == b.last;
}
int months_count(struct months months);
/* As many months, so many months later or, below 0, earlier. */
struct months months_move(struct months months, int by);
/* From January to its end. A week that lies in two years gets the later one once that has begun. */
struct months months_of_year_so_far(struct months months, day_number today);
/* Whether it begins and ends with a month. */
bool months_are_whole(struct months months);
/* The days that both have. They must have some. */
struct months months_overlap(struct months a, struct months b);

/* The week from Monday to Sunday. */
struct months months_week_around(day_number day);
bool months_is_week(struct months months);
/* The period of the same length that ends just before this one. */
struct months months_before(struct months months);
/* A week's word is the date of its Monday. */
bool months_parse_week(const char *word, struct months *out);

/* As it stands in paths and commands: 2026-11, 2026-q4, 2026; of the years 2000 to 2099. */
bool months_parse(const char *word, struct months *out);
const char *months_word(struct months months, struct arena *arena);
/* 2026 年 11 月 */
const char *months_words(struct months months, enum lang lang, struct arena *arena);

#endif
