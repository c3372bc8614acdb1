/* What staff have typed into a form and not yet submitted. A draft belongs to its author and to one
 * form with one subject, never to a login, so it survives other tabs, the end of the login and a
 * restart of the hub.
 *
 * A change takes effect in memory at once and is then stored by the hub's writer
 * (core/staff/form_draft.h). If the writer cannot store it, it stays in memory. It is encrypted in
 * both places. Any thread may call these functions. */
#ifndef HUB_WEB_DRAFTS_DRAFTS_H
#define HUB_WEB_DRAFTS_DRAFTS_H

#include <pthread.h>

#include "base/buf.h"
#include "core/crypto/keys.h"
#include "core/staff/form_draft.h"

enum {
    DRAFT_KEY_SIZE = 400,
    DRAFT_LINK_SIZE = 400,
    /* the most draft changes that wait in memory for the database; the oldest are dropped first */
    DRAFTS_UNSTORED_MAX = 256,
};

/* A change of one draft, on its way to the database. */
struct draft_change {
    uint64_t serial; /* 0 if there is no change */
    char member[CONTENT_ID_SIZE], key[DRAFT_KEY_SIZE];
    struct buf box; /* the encrypted draft; empty if the draft is erased */
    instant at;
};

struct drafts {
    const struct env *env;
    const struct hub_keys *keys;
    pthread_mutex_t mutex; /* protects what follows */
    uint64_t serial;
    struct draft_change unstored[DRAFTS_UNSTORED_MAX];
};

/* The staff member whose drafts one request reads and writes. */
struct draft_author {
    struct drafts *drafts;
    struct store *store;
    struct arena *arena; /* holds every text that is returned */
    const char *member;
};

struct web_draft {
    /* the draft's key, which names the form and the record that it is about, by ids only */
    const char *key;
    const char *link; /* the page on which the draft is continued, as the path after COUNTER_ROOT */
    const char
        *title; /* in both languages, without anything personal; if "", the draft is not listed */
    const char *fields; /* the fields of that page's form, encoded as a browser sends them */
    const char *typed;  /* the answers from earlier steps as a JSON object, or "" */
    /* when the draft was saved; 0 if there is no such draft, and the strings are then empty */
    instant saved_at;
};

void drafts_init(struct drafts *drafts, const struct env *env, const struct hub_keys *keys);
void drafts_fini(struct drafts *drafts);
/* Erases the drafts in memory that are more than a day old. */
void drafts_tidy(struct drafts *drafts);

struct web_draft drafts_find(const struct draft_author *author, const char *key);
/* Sets *out to all of the author's saved drafts, and returns their number. */
size_t drafts_list(const struct draft_author *author, struct web_draft **out);
/* Replaces the draft, or erases it if it has no fields or answers. *change must be zeroed or hold
 * an earlier change of the same draft. Pass it to drafts_store and then to drafts_finish. */
void drafts_put(const struct draft_author *author, const struct web_draft *draft,
                struct draft_change *change);

/* Writes the change to the database, within a transaction of the writer thread. `is_used` means
 * that the form was submitted, so its draft is erased. */
void drafts_store(struct store *store, const struct draft_change *change, bool is_used);
/* Frees the change. `is_stored` says whether the transaction was committed. */
void drafts_finish(struct drafts *drafts, struct draft_change *change, bool is_stored);

#endif
