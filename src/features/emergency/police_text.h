/* The number at which the police take texts. Many cities want the last three digits of their area
 * code after the national number, so a station can set its own (content.h). */
#ifndef FEATURES_EMERGENCY_POLICE_TEXT_H
#define FEATURES_EMERGENCY_POLICE_TEXT_H

#include "core/content/catalogue/catalogue.h"

#define POLICE_TEXT_NATIONAL "12110"

/* Returns the words with the station's number wherever they have the national one. Stations share
 * forms and messages, so the number is put in only when a text is shown. */
const char *police_text_insert(struct arena *arena, const struct catalogue *catalogue,
                               const char *station, const char *words);

#endif
