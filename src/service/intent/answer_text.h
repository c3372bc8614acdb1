/* The answers of a request's form in words, as they are shown and as they are stored with it. */
#ifndef SERVICE_INTENT_ANSWER_TEXT_H
#define SERVICE_INTENT_ANSWER_TEXT_H

#include "base/arena.h"
#include "service/intent/draft.h"
#include "service/intent/intent.h"

struct phrasing {
    const struct catalogue *catalogue;
    struct arena *arena;
    enum lang lang;
    instant now;
};

const char *place_text(const struct phrasing *as, const struct draft_place *place);
/* Returns the answer to the question at `index` in words, or "" if it was not answered. */
const char *answer_text(const struct phrasing *as, const struct draft *draft,
                        const struct request_kind *kind, size_t index);
/* Adds the questions and answers to a composed request. Returns false if the request becomes too
 * large. */
bool answer_text_attach(const struct phrasing *as, const struct draft *draft,
                        const struct request_kind *kind, struct intent *intent);

#endif
