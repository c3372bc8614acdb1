/* Reads the facts, such as times and prices, that an object of a working copy
 * (core/content/diff/copy.h) states in its keys. */
#ifndef CORE_CONTENT_FACTS_STATED_H
#define CORE_CONTENT_FACTS_STATED_H

#include "core/content/catalogue/rhythm_words.h"
#include "core/content/diff/copy.h"

/* Reads `repeat`, `starts` and `ends`. Keys that are missing or wrong are left empty. */
struct bookable stated_read_times(const json_t *object, struct arena *arena);
/* Returns an event's days and hours as text. The holidays come from the calendars in `copy`. */
struct text stated_say_times(const json_t *copy, const json_t *event, struct arena *arena);
/* The days that a list of weekdays names, with bit 0 for Monday. */
unsigned stated_read_weekdays(const json_t *list);
/* Returns an urgency level's time limit `within` as text, such as "3 working days". Returns "" if
 * the limit is a time of day and not a duration. */
const char *stated_say_limit(const json_t *within, enum lang lang, struct arena *arena);
/* Turns "8", "8 yuan" or "free" into a price in both languages, which the caller owns. Any other
 * text gives NULL. */
json_t *stated_make_price(const char *text, struct arena *arena);
/* Returns where `words` occurs in `text`, or NULL. An occurrence that is only part of a longer
 * number does not count. */
const char *stated_find_words(const char *text, const char *words);
/* The entry of a list that has this id, or NULL. */
json_t *stated_find_entry(const json_t *list, const char *id);
bool stated_is_same(const json_t *a, const json_t *b, const char *key);
/* Whether this service or tile opens the object with the name "KIND/ID". */
bool stated_leads_to(const json_t *link, const char *name);
/* Returns the time of day at which an event's booking closes, if that is on the day before.
 * Otherwise returns NULL. */
const char *stated_say_eve(const json_t *event, struct arena *arena);

#endif
