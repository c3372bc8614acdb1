/* Decides whether a ticket's page offers crisis help because of words that the resident has just
 * sent from a phone. The words are checked again each time, so neither the URL nor the database has
 * to record the crisis. */
#ifndef SERVICE_PUBLIC_FRESH_CRISIS_H
#define SERVICE_PUBLIC_FRESH_CRISIS_H

#include "core/store/envelopes/open_envelope.h"
#include "service/search/crisis_form.h"

struct fresh_crisis {
    enum crisis crisis;
    const struct urgency *urgency; /* may be NULL */
};

/* Looks for a crisis in the ticket's words, but only in the first minutes, because others may open
 * the page later. */
struct fresh_crisis fresh_crisis_find(struct store *store, const struct hub_keys *keys,
                                      const char *ticket, instant now);

#endif
