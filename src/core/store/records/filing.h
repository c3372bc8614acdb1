/* A request that answers a posting, such as the claim of a wish, shows that posting's words among
 * its answers. Its op does not hold them, because staff may have to erase them. */
#ifndef CORE_STORE_RECORDS_FILING_H
#define CORE_STORE_RECORDS_FILING_H

#include "core/store/store.h"

struct json_t;

/* Writes the posting's present words into this open part of a request, if it answers one. */
void filing_add_posting(struct store *store, struct json_t *part);

#endif
