/* The phone number at which the police accept SMS. Many cities want the last three digits of their
 * area code after this national number, so a station can set its own (content.h). */
#ifndef FEATURES_EMERGENCY_POLICE_TEXT_H
#define FEATURES_EMERGENCY_POLICE_TEXT_H

#include "core/content/catalogue/catalogue.h"

#define POLICE_TEXT_NATIONAL "12110"

/* Returns `words` with the station's police SMS number in place of the national one,
 * POLICE_TEXT_NATIONAL. Stations share forms and messages, so the number is substituted only when a
 * text is shown. */
const char *police_text_insert(struct arena *arena, const struct catalogue *catalogue,
                               const char *station, const char *words);

#endif
