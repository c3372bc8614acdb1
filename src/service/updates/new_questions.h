/* The facts that the chosen objects of a proposal need, and that their old editions did without. */
#ifndef SERVICE_UPDATES_NEW_QUESTIONS_H
#define SERVICE_UPDATES_NEW_QUESTIONS_H

#include "service/setup/questions.h"
#include "service/updates/updates.h"

/* Sets `questions` of each chosen object that has some. `after` is the proposed content. */
void new_questions_find(struct updates *updates, const json_t *after);
/* Writes the answers into the proposed content. False: some of them have a problem. */
bool new_questions_fill(struct updates *updates, json_t *after);

#endif
