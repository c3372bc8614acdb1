/* Reads what is tied to a request, such as a public posting or an outside party's job. These ties
 * decide whether the request can be merged or changed to another kind. Hub only. */
#ifndef FEATURES_DUPLICATES_TIES_H
#define FEATURES_DUPLICATES_TIES_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct request_ties {
    int64_t op;
    char kind[CONTENT_ID_SIZE], urgency[CONTENT_ID_SIZE], owner[CONTENT_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    /* the ticket of the request that this one was merged into, or else its own ticket */
    char lead[TICKET_SIZE];
    instant due_at, agreed_until;
    bool is_open;
    bool is_merged;   /* The request was merged into another, or others were merged into it. */
    bool is_on_board; /* The request is on a public wall or on the concerns board. */
    /* The request is a hazard report, whose kind and place kiosks show to everybody. */
    bool is_sighting;
    /* An outside party works on the request, or on the one that it was merged into. */
    bool has_job;
    /* `has_job` is true, a partner has an order for the request, or an outside system owns it. */
    bool is_with_others;
};

/* Reads what depends on the request. Returns false if there is no such request. */
bool request_ties_read(struct store *store, const char *ticket, struct request_ties *out);
/* Returns whether requests of this kind are meant for a public wall, a board or a list of
 * offers. */
bool request_kind_has_own_course(const struct catalogue *catalogue, const struct request_kind *kind,
                                 const char *station);

#endif
