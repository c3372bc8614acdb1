/* Reads the date and time fields of all staff forms. A form takes every spelling that a content
 * file takes (value.h), and also the short ones that make sense only today or on a keypad. Any
 * thread. */
#ifndef CORE_PARSE_MOMENT_H
#define CORE_PARSE_MOMENT_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/domain/calendar.h"

enum moment_kind { MOMENT_NONE, MOMENT_DAY, MOMENT_DAYS, MOMENT_TIME };

/* A date without a year is the first such day from `earliest` on. */
struct moment_window {
    day_number today, earliest;
};
/* These are for a coming day, a past day, and either. The first two reach a month to the other
 * side, so that a slip of some days is refused and not moved by a year. */
struct moment_window moment_look_ahead(day_number today);
struct moment_window moment_look_back(day_number today);
struct moment_window moment_look_around(day_number today);

/* These return NULL, or a sentence that says what is wrong. They leave `out` alone then. */
const char *moment_read_day(const char *text, struct moment_window window, enum lang lang,
                            struct arena *arena, day_number *out);
/* The time is in seconds from midnight, up to 24:00. */
const char *moment_read_time(const char *text, enum lang lang, struct arena *arena, int32_t *out);
/* Replaces the text with its spelling in content, such as "2027-01-19, 2027-01-20" or "09:30". */
const char *moment_respell(enum moment_kind kind, struct moment_window window, enum lang lang,
                           struct arena *arena, const char **text);

/* Reads "1946", "1946年", or an age such as "80" or "80岁", as typed_word gives them. Returns 0 for
 * other texts. */
int32_t moment_read_birth_year(const char *word, day_number today);

const char *moment_write_day(day_number day, struct arena *arena);
const char *moment_write_time(int32_t second, struct arena *arena);

#endif
