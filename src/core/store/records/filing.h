/* Reads the subject of a request from the data with which the request was filed.
 *
 * A request that answers a posting, such as the claim of a wish, shows that posting's words among
 * its answers. Its op does not hold them, because staff may have to erase them. */
#ifndef CORE_STORE_RECORDS_FILING_H
#define CORE_STORE_RECORDS_FILING_H

#include "base/buf.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* Members of the "shown" object in the op that files a request: the name and fee of the service
 * that led to the form, where they differ from the form's. Each is [label, Chinese text, the
 * service's id]. An empty fee means that the form's fee does not apply. */
#define FILING_SERVICE "_service"
#define FILING_COST "_cost"

struct json_t;

/* If the request responds to a public posting, such as a wish, writes the posting's current text
 * into `part`, the unencrypted part of the request. */
void filing_add_posting(struct store *store, struct json_t *part);

enum { FILING_NAME_SIZE = 256, FILING_COST_SIZE = 512 };

/* The heading and fee of a request on its holder's own page and slip. Messages, webhooks and the
 * card keep the form's name. */
struct filing_subject {
    /* the service or choice that the holder picked; "" means the form's name */
    char heading[LANG_COUNT][FILING_NAME_SIZE];
    char cost[LANG_COUNT][FILING_COST_SIZE];
    bool has_own_cost; /* If true, `cost` replaces the form's fee, even if it is empty. */
};

/* Reads a request's heading and fee from `filing`, the body of the op that filed it. The result is
 * empty if the form is NULL or must hide its subject (discreet.h), and never uses an answer that is
 * personal data. */
struct filing_subject filing_read_subject(const struct catalogue *catalogue,
                                          const struct request_kind *form,
                                          const struct json_t *filing);
/* filing_put_subject appends a request's heading and fee to a ticket's JSON, and
 * filing_parse_subject reads them from there. */
void filing_put_subject(const struct filing_subject *subject, struct buf *out);
struct filing_subject filing_parse_subject(const struct json_t *ticket);

#endif
