/* Reads the subject of a request from the data with which the request was filed.
 *
 * A request that answers a posting, such as the claim of a wish, shows that posting's words among
 * its answers. Its op does not hold them, because staff may have to erase them. */
#ifndef CORE_STORE_RECORDS_FILING_H
#define CORE_STORE_RECORDS_FILING_H

#include "base/buf.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* Members of "shown": the name and fee of the service that led to the form, where they
 * differ from the form's. Each is [label, Chinese words, the service's id]. An empty fee only voids
 * the form's. */
#define FILING_SERVICE "_service"
#define FILING_COST "_cost"

struct json_t;

/* Writes the posting's present words into this open part of a request, if it answers one. */
void filing_add_posting(struct store *store, struct json_t *part);

enum { FILING_NAME_SIZE = 256, FILING_COST_SIZE = 512 };

/* For the holder's own page and slip. Messages, webhooks and the card keep the form's name. */
struct filing_subject {
    char heading[LANG_COUNT][FILING_NAME_SIZE]; /* her service or choice; "": the form's name */
    char cost[LANG_COUNT][FILING_COST_SIZE];
    bool has_own_cost; /* `cost`, even if it is empty, replaces the form's. */
};

/* It is empty for a form that is NULL or discreet, and takes nothing from a personal answer. */
struct filing_subject filing_read_subject(const struct catalogue *catalogue,
                                          const struct request_kind *form,
                                          const struct json_t *filing);
/* Appends it to a ticket's JSON, and reads it from there. */
void filing_put_subject(const struct filing_subject *subject, struct buf *out);
struct filing_subject filing_parse_subject(const struct json_t *ticket);

#endif
