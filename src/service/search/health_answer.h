/* Checks a visitor's answer to a question on an event's booking form for signs of a crisis. People
 * describe lasting conditions there, such as an allergy, and that is no emergency. Only the phrases
 * and rules that crisis.txt marks for this case are ignored, and none is if the text says that it
 * is happening now. */
#ifndef SERVICE_SEARCH_HEALTH_ANSWER_H
#define SERVICE_SEARCH_HEALTH_ANSWER_H

#include "service/search/crisis.h"

struct json_t;

/* Signs in any part of an answer that change how the whole answer is read. */
struct health_signs {
    bool is_happening;
    bool has_occasion; /* the answer names a condition, such as "if he eats peanuts" */
};

/* crisis_add_health_signs adds the signs in a text to *signs, and crisis_find_in_health_answer
 * looks for a crisis given those signs. Like crisis_find, both read only as much text as a search
 * may have. */
void crisis_add_health_signs(const char *typed, struct health_signs *signs);
enum crisis crisis_find_in_health_answer(const char *typed, struct health_signs signs);
/* Checks a health answer of up to the length that crisis_form_find reads. */
enum crisis crisis_form_find_in_health_answer(const char *text);
/* Looks for a crisis in an op's body and its decrypted personal data, which may be NULL. The texts
 * of a booking, and of a correction to one, are read as answers about health. */
enum crisis crisis_form_find_in_op(const struct json_t *body, const struct json_t *person);

#endif
