/* Asks the manager for facts about the station that objects need after a content update, and that
 * their old versions did not have. */
#ifndef SERVICE_UPDATES_NEW_QUESTIONS_H
#define SERVICE_UPDATES_NEW_QUESTIONS_H

#include "service/setup/questions.h"
#include "service/updates/updates.h"

/* Sets `questions` of each object chosen for updating that needs new facts from the manager.
 * `after` is the station's content with the updates applied. */
void new_questions_find(struct updates *updates, const json_t *after);
/* Writes the manager's answers to those questions into `after`, the content with the updates
 * applied. Returns false if any answer is invalid. */
bool new_questions_fill(struct updates *updates, json_t *after);

#endif
