/* At the hub: reads a ticket's current terms, such as its time and status, from its rows. */
#ifndef FEATURES_NEWS_TRUTH_H
#define FEATURES_NEWS_TRUTH_H

#include "core/domain/terms.h"
#include "core/store/store.h"

/* The term `passwords` has this value, and no count, while a visit stands without a password,
 * because the one who comes does not get it (features/requests/agreed.h). It is stored. */
constexpr int32_t TRUTH_NO_PASSWORD = -1;

/* On entry `terms` has the former terms, or zeros. False: there is no such booking. */
bool truth_read_booking(struct store *store, const char *ticket, struct ticket_terms *terms);
/* Reads a request's current details, such as its state and due time. `quiet` gets the set of TERM_
 * bits whose changes need never be reported to the resident. */
bool truth_read_request(struct store *store, const char *ticket, struct ticket_terms *terms,
                        unsigned *quiet);

#endif
