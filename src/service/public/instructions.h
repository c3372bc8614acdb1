/* What a ticket's holder is told besides its time and number. A kiosk's slip, the desk's slip and
 * the page on a phone all take it from here. */
#ifndef SERVICE_PUBLIC_INSTRUCTIONS_H
#define SERVICE_PUBLIC_INSTRUCTIONS_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/query.h"

/* Each text may be empty. All are if they would betray a confidential ticket. */
struct instructions {
    struct text where, who, bring, cost;
    struct text warning; /* Only instructions_read sets it. */
};

/* `series` and `kind` may be NULL. */
struct instructions instructions_for_booking(const struct catalogue *catalogue,
                                             const struct series *series, const char *session);
struct instructions instructions_for_request(const struct catalogue *catalogue,
                                             const struct request_kind *kind);
/* Hub: the same for a stored ticket. */
struct instructions instructions_read(struct store *store, const struct ticket_view *view,
                                      struct arena *arena);
/* Says how to check in for a start at `at`, which may be 0. Returns NULL if nobody checks in. */
const char *instructions_say_arrival(struct arena *arena, enum lang lang,
                                     const struct series *series, instant at);

#endif
