/* An event's own question (features/booking/own_answer.h) while a booking is drafted. */
#ifndef SERVICE_INTENT_OWN_QUESTION_H
#define SERVICE_INTENT_OWN_QUESTION_H

#include "features/booking/own_answer.h"
#include "service/intent/draft.h"

enum { OWN_QUESTION_POINTS_MAX = 60 };

/* Returns the question of the event that the draft books, or an empty text. The draft has the
 * answer as its `addition`. */
struct text own_question_find(const struct draft *draft, const struct catalogue *catalogue);

#endif
