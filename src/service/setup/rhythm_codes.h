/* Short codes for an event's `repeat`, as a form's list sends them: "tue", "mon,thu",
 * "working-day", "month-day:25", "month-weekday:2:sat". Results are in the arena. */
#ifndef SERVICE_SETUP_RHYTHM_CODES_H
#define SERVICE_SETUP_RHYTHM_CODES_H

#include "core/content/facts/stated.h"

/* Sets the n-th of all rhythms, apart from single dates. Returns false after the last. */
bool rhythm_get(int n, struct recurrence *out);
/* Returns NULL for single dates. */
const char *rhythm_encode(const struct recurrence *days, struct arena *arena);
bool rhythm_decode(const char *code, struct recurrence *out);
/* Replaces the rhythm in the object's `repeat`, and keeps its exceptions and its first and last
 * day. */
void rhythm_store(json_t *object, const struct recurrence *days);
/* The caller owns the list. */
json_t *rhythm_list_weekdays(unsigned mask);

/* A service without dates has its days and hours only in its `when`. The first of these gives it
 * the keys of an event, unless staff have reworded that sentence, and the second turns them back.
 */
void rhythm_unpack(json_t *service, struct arena *arena);
void rhythm_pack(json_t *service, struct arena *arena);

#endif
