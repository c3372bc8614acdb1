/* Collects the changes that one staff form makes to a request's answers, and builds the op from
 * them (amendment.h). */
#ifndef FEATURES_CONTACTS_REVISION_H
#define FEATURES_CONTACTS_REVISION_H

#include <jansson.h>

#include "core/pages/ledger.h"

struct answer_revision {
    struct ledger_call *call;
    const char *ticket, *station, *urgency;
    const struct request_kind *form;
    json_t *filing;
    const json_t *person;   /* NULL: there is no personal part, or the member may not read it */
    json_t *body, *changes; /* the op's body and envelope */
    bool is_open;
    /* If true, the op carries unchanged answers too, because the resident's station card may lack
     * an address that the request has. */
    bool sends_unchanged;
    /* If true, options that were already chosen keep the names that they had then (kept_choice.h),
     * because staff are editing stored answers. */
    bool keeps_chosen_words;
};

/* Starts collecting staff's changes to the request's answers. Returns false if there is no such
 * request or its form is no longer known; otherwise the caller must call answer_revision_end. */
bool answer_revision_begin(struct ledger_call *call, const char *ticket, const json_t *person,
                           struct answer_revision *out);
void answer_revision_end(struct answer_revision *revision);

/* Returns the stored answer to the question `field` in `part`, the unencrypted or the personal part
 * of a request, or NULL. */
json_t *answer_revision_find(const json_t *part, const struct field *field);
/* Returns the part of the request that holds the answer to `field`: the unencrypted filing if it
 * has one, and otherwise the personal part, which may be NULL. */
const json_t *answer_revision_find_part(const struct answer_revision *revision,
                                        const struct field *field);
/* Sets the question's unencrypted (`open`) and personal values, and takes ownership of both. NULL
 * means no value. Returns whether the answer changed. */
bool answer_revision_set(struct answer_revision *revision, const struct field *field, json_t *open,
                         json_t *personal);
struct ledger_deed *answer_revision_make_op(const struct answer_revision *revision,
                                            const char *then);

#endif
