/* The fields in which a manager answers a programme's questions. They need no script. */
#ifndef HUB_WEB_SETUP_QUESTION_FIELDS_H
#define HUB_WEB_SETUP_QUESTION_FIELDS_H

#include "hub/html/components.h"
#include "service/setup/questions.h"

struct turn;

/* Writes the fields with their problems. The caller writes the form around them. */
void question_fields_put(struct html *html, const struct questions *questions);
/* Reads the answers from a URL-encoded form into `questions`. A question whose field was not sent
 * keeps its answer. Returns false if no question's field was sent. */
bool question_fields_read(const char *form, struct questions *questions);
/* Like question_fields_read, from the request's form or else its query. */
bool question_fields_take(struct turn *turn, struct questions *questions);

#endif
