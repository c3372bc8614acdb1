/* A booking's answers to its event's questions (core/content/catalogue/event_form.h). Only staff
 * who may open the booking read them.
 *
 * The booking's envelope has them in "fields" and "shown", as a request's has, and always in
 * Chinese. Its "question" lists the labels of all that were asked. A booking without a label was
 * not asked that: it was made at the door, or before the event had the question. */
#ifndef FEATURES_BOOKING_ANSWERS_H
#define FEATURES_BOOKING_ANSWERS_H

#include <jansson.h>

#include "core/content/catalogue/catalogue.h"

#define BOOKING_ANSWERS_ASKED "question"
/* The member of a booking's envelope that held the visitor's answer up to release 0.9, when an
 * event could ask only one question. */
#define BOOKING_ANSWERS_OLD_TEXT "answer"

/* Converts a booking's decrypted envelope from release 0.9 or earlier, which holds one answer to
 * the event's question, to the present format. Any other envelope stays as it is. */
void booking_answers_upgrade(json_t *person);

/* These three read the visitor's answer to the event's question `id` from a decrypted envelope that
 * booking_answers_upgrade has converted: the question's label, the answer's text, and whether it is
 * free text. The first two return "" if there is no answer. */
const char *booking_answers_get_label(const json_t *person, const char *id);
const char *booking_answers_get_words(const json_t *person, const char *id);
bool booking_answers_is_text(const json_t *person, const char *id);

enum booking_answer_state {
    BOOKING_ANSWER_GIVEN,
    BOOKING_ANSWER_REWORDED, /* The answer is to a question that the event has reworded since. */
    BOOKING_ANSWER_SKIPPED,
    BOOKING_ANSWER_NOT_ASKED,
    BOOKING_ANSWER_ERASED,
};

struct booking_answer {
    const char *id;
    const struct field *field; /* NULL if the event no longer has the question */
    enum booking_answer_state state;
    const char *asked, *words; /* the question and the answer as they are stored, or "" */
};

struct booking_answers {
    /* the event's questions in their order, and then the removed ones */
    const struct booking_answer *all;
    size_t n;
};

/* Reads the visitor's answers to an event's questions from the booking's decrypted envelope
 * `person`, which it first converts to the present format. `form` and `person` may be NULL. The
 * arena receives personal data. */
struct booking_answers booking_answers_read(const struct request_kind *form, json_t *person,
                                            bool is_erased, struct arena *arena);
/* Returns the text of a visitor's answer to an event's question, or a note on why there is none. */
const char *booking_answer_say(const struct booking_answer *answer, enum lang lang,
                               struct arena *arena);
/* Returns all of a visitor's answers to an event's questions as one line, with the questions if
 * there are several. Returns NULL if there are no answers. */
const char *booking_answers_say(struct booking_answers answers, enum lang lang,
                                struct arena *arena);

#endif
