/* Reads the date and time fields of all staff forms. A form takes every spelling that a content
 * file takes (value.h), and also short ones that depend on today's date or suit a keypad. Any
 * thread may call these functions. */
#ifndef CORE_PARSE_MOMENT_H
#define CORE_PARSE_MOMENT_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/domain/calendar.h"

enum moment_kind { MOMENT_NONE, MOMENT_DAY, MOMENT_DAYS, MOMENT_TIME };

/* The context for reading a typed date. A date without a year is taken as the first such day from
 * `earliest` on. */
struct moment_window {
    day_number today, earliest;
};
/* These return the moment_window for a field that expects a coming day, a past day, or either. The
 * first two reach a month to the other side of today, so that a date mistyped by some days is
 * refused, and not silently read as one in another year. */
struct moment_window moment_look_ahead(day_number today);
struct moment_window moment_look_back(day_number today);
struct moment_window moment_look_around(day_number today);

/* The moment_read functions return NULL on success. Otherwise they return a sentence that says what
 * is wrong, and leave `out` unchanged. */
const char *moment_read_day(const char *text, struct moment_window window, enum lang lang,
                            struct arena *arena, day_number *out);
/* Reads a time of day, up to 24:00, as seconds from midnight. */
const char *moment_read_time(const char *text, enum lang lang, struct arena *arena, int32_t *out);
/* Replaces the typed date or time in `*text` by the spelling that content uses, such as
 * "2027-01-19, 2027-01-20" or "09:30". Returns NULL, or a sentence that says what is wrong. */
const char *moment_respell(enum moment_kind kind, struct moment_window window, enum lang lang,
                           struct arena *arena, const char **text);

/* Returns the year of birth from "1946", "1946年", or an age such as "80" or "80岁", as typed_word
 * normalises them. Returns 0 for other texts. */
int32_t moment_read_birth_year(const char *word, day_number today);

const char *moment_write_day(day_number day, struct arena *arena);
const char *moment_write_time(int32_t second, struct arena *arena);

#endif
