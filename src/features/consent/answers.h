/* Holds a resident's yes or no to each outside reader of personal data, on its way from a form into
 * the op. The struct has no pointers, so it can be copied as plain bytes. */
#ifndef FEATURES_CONSENT_ANSWERS_H
#define FEATURES_CONSENT_ANSWERS_H

#include "base/buf.h"
#include "core/domain/verdict.h"
#include "features/consent/outsiders.h"

enum consent_answer { CONSENT_NOT_ASKED, CONSENT_AGREED, CONSENT_DECLINED };

struct consent_answers {
    struct {
        char reader[CONTENT_ID_SIZE];
        bool is_agreed;
    } all[OUTSIDE_READERS_MAX];
    size_t n;
};

/* The values with which web forms submit a resident's yes or no. */
#define CONSENT_YES "yes"
#define CONSENT_NO "no"
enum consent_answer consent_answer_parse(const char *value);

enum consent_answer consent_answers_find(const struct consent_answers *answers, const char *reader);
/* Sets the resident's yes or no for one outside reader. If the list is full, because the set of
 * readers has changed while the form was open, its oldest entry is dropped. */
void consent_answers_set(struct consent_answers *answers, const char *reader, bool is_agreed);
/* Appends the member "readers", which maps each outside reader's id to 1 for yes or 0 for no, to
 * the body of the op `file` that files a request. Appends nothing if there are no answers. */
void consent_answers_put(const struct consent_answers *answers, struct buf *body);

#endif
