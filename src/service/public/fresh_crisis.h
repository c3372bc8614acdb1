/* Decides whether a ticket's page offers help because the resident has just sent words of a crisis
 * from a phone. The words are checked anew, so neither the address nor the database needs a
 * mark. */
#ifndef SERVICE_PUBLIC_FRESH_CRISIS_H
#define SERVICE_PUBLIC_FRESH_CRISIS_H

#include "core/store/envelopes/open_envelope.h"
#include "service/search/crisis_form.h"

struct fresh_crisis {
    enum crisis crisis;
    const struct urgency *urgency; /* may be NULL */
};

/* Finds one only in the first minutes, because others may open the page later. */
struct fresh_crisis fresh_crisis_find(struct store *store, const struct hub_keys *keys,
                                      const char *ticket, instant now);

#endif
