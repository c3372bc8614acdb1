/* The sessions of a series or room as staff can offer them to a caller. */
#ifndef SERVICE_STAFF_API_SESSION_OFFERS_H
#define SERVICE_STAFF_API_SESSION_OFFERS_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct session_offer {
    char id[CONTENT_ID_SIZE];
    const struct series *series; /* the event as it is defined on that date */
    instant starts_at, ends_at;
    struct text where;
    struct booking_offer offer; /* If the offer is a refusal, the session is full. */
};

/* Lists the sessions that are open for booking now, the earliest first, in the arena. */
size_t session_offers_list(struct store *store, const struct series *series, instant now,
                           struct arena *arena, struct session_offer **out);

#endif
