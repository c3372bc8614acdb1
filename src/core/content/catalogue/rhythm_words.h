/* Puts days and hours into words, so that content need not repeat them in a sentence. */
#ifndef CORE_CONTENT_CATALOGUE_RHYTHM_WORDS_H
#define CORE_CONTENT_CATALOGUE_RHYTHM_WORDS_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"

/* Returns the entry at index `place` of a message whose entries are separated by "|", or "". */
const char *rhythm_pick_word(struct arena *arena, enum lang lang, enum msg list, int place);
/* Returns the days of a recurrence as text, such as "Tuesdays and Saturdays". Returns "" for single
 * dates, which screens list by themselves. */
const char *rhythm_say_days(struct arena *arena, enum lang lang, const struct recurrence *days);
/* Formats a time of day, given in seconds after midnight, as in "9:00". */
const char *rhythm_say_clock(struct arena *arena, int32_t second);
/* Formats a session's hours, as in "9:00–11:00". */
const char *rhythm_say_hours(struct arena *arena, struct session_hours hours);
/* Returns the time of day at which booking closes, if that is on the day before the session.
 * Otherwise returns NULL. */
const char *rhythm_say_eve(struct arena *arena, const struct bookable *bookable);
/* Returns the text of a booking deadline, such as "Book by 16:00 the day before", for a session
 * that starts `starts_s` seconds after midnight. It is empty if booking is open until the start,
 * and for a room, whose slots each have their own deadline. */
struct text rhythm_say_deadline(struct arena *arena, const struct bookable *bookable,
                                int32_t starts_s);
/* Returns the text of the booking deadline that all of an event's days share. It is empty if there
 * is none, or if `other_hours` makes it differ between days. */
struct text rhythm_say_common_deadline(struct arena *arena, const struct bookable *bookable);
/* Returns the day of the first session on or after `from`, which need not be one of the days
 * itself. Returns `from` if no session follows within a year. */
day_number rhythm_find_first_day(const struct calendar *calendar, const struct recurrence *days);
/* Returns as text an event's days and hours, and its first and last day if it has them. The
 * calendar is NULL if the holidays are not known. */
struct text rhythm_say(struct arena *arena, const struct calendar *calendar,
                       const struct bookable *bookable);

/* Returns as text the days that a request form lets every visitor choose, if the form lists
 * them. */
struct text rhythm_say_form(struct arena *arena, const struct request_kind *kind);

#endif
