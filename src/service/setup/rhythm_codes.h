/* Short codes for an event's `repeat`, as a form's list sends them: "tue", "mon,thu",
 * "working-day", "month-day:25", "month-weekday:2:sat". Results are in the arena. */
#ifndef SERVICE_SETUP_RHYTHM_CODES_H
#define SERVICE_SETUP_RHYTHM_CODES_H

#include "core/content/facts/stated.h"

/* Sets *out to the n-th of all possible repetition patterns, apart from lists of single dates.
 * Returns false if n is past the last. */
bool rhythm_get(int n, struct recurrence *out);
/* Returns the short code for a repetition pattern, or NULL for a list of single dates. */
const char *rhythm_encode(const struct recurrence *days, struct arena *arena);
bool rhythm_decode(const char *code, struct recurrence *out);
/* Replaces the repetition pattern in the object's `repeat`, and keeps its exceptions and its first
 * and last day. */
void rhythm_store(json_t *object, const struct recurrence *days);
/* Returns the weekdays in `mask` as a JSON array, which the caller owns. */
json_t *rhythm_list_weekdays(unsigned mask);

/* A service without dates has its days and hours only in the sentence `when`. rhythm_unpack
 * converts that into the keys of an event, unless staff have reworded it, and rhythm_pack converts
 * them back. */
void rhythm_unpack(json_t *service, struct arena *arena);
void rhythm_pack(json_t *service, struct arena *arena);

#endif
