/* Lists, checks and stores the answers that a programme needs from its station: days, hours,
 * places, prices, names and time limits. The questions are listed in programmes.yaml. Each answer
 * is stored in one object's keys and nowhere else, so it can be read back whichever page has
 * changed it. All texts are in the examples' arena.
 *
 * A function that takes content finds the objects by the ids of the current installer. */
#ifndef SERVICE_SETUP_QUESTIONS_H
#define SERVICE_SETUP_QUESTIONS_H

#include "core/domain/opening.h"
#include "service/setup/question.h"

struct questions {
    struct question *all;
    size_t n;
    const struct examples *examples;
    const struct programme *programme;
    enum lang lang;
    const struct station *station; /* A page may set it, so that limits are worded for it. */
};

/* Required questions have no answer yet, and the others have a suggested one. */
struct questions questions_list(const struct examples *examples, const struct programme *programme,
                                enum lang lang);
/* Takes the answers from a station's objects. Call it before you change an installed programme. A
 * question is removed if staff have changed its object so that it no longer applies. */
void questions_read(struct questions *questions, const json_t *content);
/* Whether all questions have a usable answer. Sets each question's problem. */
bool questions_check(struct questions *questions);
/* Writes the answers, and what follows from them. After false the content is unchanged, and some
 * questions have a problem. */
bool questions_fill(struct questions *questions, json_t *content);
/* Returns the object that holds this question's answer, or NULL. */
const json_t *questions_find_object(const struct question *question, const json_t *content);
/* The facts on one line, or the programme's own line if it has none. If `content` is NULL, they are
 * taken from the answers given so far. */
const char *questions_summarise(const struct questions *questions, const json_t *content);

/* The answers as {name: typed}, which the caller owns. Loading passes over other names. */
json_t *questions_save(const struct questions *questions);
void questions_load(struct questions *questions, const json_t *answers);

#endif
