/* The search's check for a crisis, applied to the free text of forms. The result is only shown. It
 * must reach no op, slip, message, API or export. */
#ifndef SERVICE_SEARCH_CRISIS_FORM_H
#define SERVICE_SEARCH_CRISIS_FORM_H

#include "core/content/catalogue/catalogue.h"
#include "service/search/crisis.h"

struct json_t;

/* The text may be any bytes, and as long as a few answers together. */
enum crisis crisis_form_find(const char *text);
/* Checks what the visitor has typed in this decrypted envelope, which may be NULL. */
bool crisis_form_is_in_envelope(const struct json_t *person);
/* Says when staff will read what is sent now. With a NULL station, it says that this is unknown. */
const char *crisis_form_say_reading(const struct catalogue *catalogue,
                                    const struct station *station, instant now, enum lang lang,
                                    struct arena *arena);

#endif
