/* Puts a station's weekly hours into words. */
#ifndef CORE_I18N_OPENING_WORDS_H
#define CORE_I18N_OPENING_WORDS_H

#include "core/domain/opening.h"
#include "core/i18n/text.h"

/* Returns the name of a row of the weekly hours, such as "Mon" or "Holidays". */
const char *opening_say_row(enum lang lang, int row);
/* Formats one day's hours, as in "10:00–14:00". Returns NULL if the day has no hours. */
const char *opening_say_day(struct arena *arena, enum lang lang, const struct opening_day *day);
/* Formats the week's opening hours or staffed hours, without the holidays, as in "Mon, Wed, Fri
 * 10:00–14:00". Returns "" if there are no such hours. */
const char *opening_say(struct arena *arena, enum lang lang, const struct opening_week *week,
                        enum opening_kind kind);
/* Formats the week's opening hours or staffed hours in full, as in "Staffed Mon, Wed, Fri
 * 10:00–14:00, except on holidays". */
const char *opening_say_fully(struct arena *arena, enum lang lang, const struct opening_week *week,
                              enum opening_kind kind);
/* Returns the opening hours and the staffed hours as one line of text. */
const char *opening_say_week(struct arena *arena, enum lang lang, const struct opening_week *week);
/* Returns a text on the days whose hours differ between the old and the new weekly hours, or "" if
 * none does. */
const char *opening_say_change(struct arena *arena, enum lang lang, const struct opening_week *was,
                               const struct opening_week *now);

#endif
