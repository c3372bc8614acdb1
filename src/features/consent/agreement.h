/* Whether a resident has agreed that an outside reader gets the personal part of her request. Her
 * first answers are in the op that filed it (features/consent/answers.h). Staff note later ones:
 *
 *   consent  ticket by reader number   `number` is 1 if she agrees, and 0 if not or no longer.
 *
 * The latest answer counts. Only the hub knows them all. */
#ifndef FEATURES_CONSENT_AGREEMENT_H
#define FEATURES_CONSENT_AGREEMENT_H

#include "core/domain/member.h"
#include "features/consent/answers.h"

struct agreement {
    enum consent_answer answer;
    bool has_no_data;             /* The request has no personal part, or that is erased. */
    bool is_own;                  /* The reader filed the request itself, which counts as a yes. */
    char member[CONTENT_ID_SIZE]; /* who noted a later answer; "": it came with the request */
    instant at;
};

/* Hub. Every way by which personal data reaches an outside reader must ask this first. */
struct agreement agreement_find(struct store *store, const char *ticket, const char *reader);
/* Hub: returns the readers that this request can have now, in the arena. */
struct outside_readers agreement_list_readers(struct store *store, const char *ticket,
                                              struct arena *arena);
/* Counts the answers that staff have noted. */
int64_t agreement_count_noted(struct store *store, const char *ticket);
/* A yes needs the right to read the request. Whoever answers the phone may note a no. */
bool agreement_may_note(enum member_role role, bool is_agreed, const struct right_matter *request);

#endif
