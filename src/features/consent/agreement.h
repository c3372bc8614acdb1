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
    bool has_no_data; /* The request has no personal part, or that is erased. */
    /* The outside reader filed the request itself, which counts as consent. */
    bool is_own;
    /* The staff member who recorded a later yes or no from the resident, or "" if the resident gave
     * it when filing the request. */
    char member[CONTENT_ID_SIZE];
    instant at;
};

/* Returns whether the resident has agreed that this outside reader (another system or a partner
 * organisation) gets the request's personal data. Every path by which such data leaves the hub must
 * call this first. Hub only. */
struct agreement agreement_find(struct store *store, const char *ticket, const char *reader);
/* Returns, in the arena, the outside systems and partners that could now be given this request's
 * personal data if the resident agrees. Hub only. */
struct outside_readers agreement_list_readers(struct store *store, const char *ticket,
                                              struct arena *arena);
/* Returns how many times staff have recorded the resident's yes or no to sharing this request's
 * data with an outside reader. */
int64_t agreement_count_noted(struct store *store, const char *ticket);
/* Returns whether a staff member of this role may record the resident's yes or no to sharing a
 * request's data with an outside reader. Recording a yes needs the right to read the request, but
 * any member who answers the phone may record a no. */
bool agreement_may_note(enum member_role role, bool is_agreed, const struct right_matter *request);

#endif
