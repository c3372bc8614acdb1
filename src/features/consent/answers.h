/* A resident's yes or no to each outside reader, on its way from a form into the op. Plain bytes.
 */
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

/* The values in web forms. */
#define CONSENT_YES "yes"
#define CONSENT_NO "no"
enum consent_answer consent_answer_parse(const char *value);

enum consent_answer consent_answers_find(const struct consent_answers *answers, const char *reader);
/* If the list is full, because the readers have changed meanwhile, its oldest answer goes. */
void consent_answers_set(struct consent_answers *answers, const char *reader, bool is_agreed);
/* Appends the member "readers", {ID: 1 or 0}, to the body of an op `file`, unless it is empty. */
void consent_answers_put(const struct consent_answers *answers, struct buf *body);

#endif
