/* Examples of what a kiosk will say with the given weekly hours, computed by the kiosk's own
 * rules. */
#ifndef HUB_WEB_HOURS_SENTENCES_H
#define HUB_WEB_HOURS_SENTENCES_H

#include "core/domain/opening.h"
#include "hub/html/markup.h"

void hours_put_sentences(struct html *html, const struct opening_week *week,
                         const char *night_phone);

#endif
