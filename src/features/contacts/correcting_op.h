/* The rule and the effect of the op `add_words`, by which a ticket's holder adds a message to the
 * ticket or corrects it (correcting.h). */
#ifndef FEATURES_CONTACTS_CORRECTING_OP_H
#define FEATURES_CONTACTS_CORRECTING_OP_H

#include "core/store/store.h"

struct application;

void correcting_decide(struct application *a);
/* Applies the op's correction, if it is one. Returns whether the hub must still write it into the
 * ticket's envelope. */
bool correcting_apply(struct application *a);

/* Returns whether the phone number of this ticket was entered within the present visit to this
 * kiosk, or on a phone if `kiosk` is NULL. Hub only. */
bool correcting_is_same_visit(struct store *store, const char *ticket, const char *kiosk,
                              instant now);

/* The member of an op's body that identifies the browser from which a ticket was made on a phone.
 * It is needed because a ticket's link can be forwarded to others. Its value is a hash of the web
 * form's random seed (service/intent/outside.h). */
#define CORRECTING_SENDER "sender"
enum { CORRECTING_SENDER_SIZE = 33 };
void correcting_hash_sender(const struct env *env, const char *seed,
                            char out[CORRECTING_SENDER_SIZE]);
/* Returns whether the ticket was made by the web form with this random seed, and so from the same
 * browser. Hub only. */
bool correcting_is_sender(struct store *store, const char *ticket, const char *seed);

struct correcting_outcome {
    /* the id of the corrected question, or "" if the op only added words */
    char corrects[CONTENT_ID_SIZE];
    bool waits;
    int64_t op;
    instant at;
};
/* Finds the ticket's latest accepted op `add_words` from a phone. Returns false if there is none.
 * Hub only. */
bool correcting_find_by_phone(struct store *store, const char *ticket,
                              struct correcting_outcome *out);

#endif
