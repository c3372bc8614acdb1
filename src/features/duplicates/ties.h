/* The things besides its resident that depend on a request. They decide whether it can get another
 * kind or be merged. Hub only. */
#ifndef FEATURES_DUPLICATES_TIES_H
#define FEATURES_DUPLICATES_TIES_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct request_ties {
    int64_t op;
    char kind[CONTENT_ID_SIZE], urgency[CONTENT_ID_SIZE], owner[CONTENT_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    char lead[TICKET_SIZE]; /* the request that it follows, or its own ticket */
    instant due_at, agreed_until;
    bool is_open;
    bool is_merged;      /* It follows another, or others follow it. */
    bool is_on_board;    /* A wall or the concerns board has it. */
    bool is_sighting;    /* Kiosks show its kind and its spot to everybody. */
    bool has_job;        /* An outside party works on it, or on the request that it follows. */
    bool is_with_others; /* That, or a partner has an order for it, or a system is its owner. */
};

/* False: there is no such request. */
bool request_ties_read(struct store *store, const char *ticket, struct request_ties *out);
/* Whether requests of this kind are meant for a wall, a board or a list of offers. */
bool request_kind_has_own_course(const struct catalogue *catalogue, const struct request_kind *kind,
                                 const char *station);

#endif
