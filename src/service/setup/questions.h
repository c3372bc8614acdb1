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
    /* The caller may set this station, so that time limits are worded for its opening hours. */
    const struct station *station;
};

/* Lists a programme's questions. Required ones have no answer yet, and the others have a suggested
 * one. */
struct questions questions_list(const struct examples *examples, const struct programme *programme,
                                enum lang lang);
/* Takes the answers from a station's objects. Call it before you change an installed programme. A
 * question is removed if staff have changed its object so that it no longer applies. */
void questions_read(struct questions *questions, const json_t *content);
/* Whether all questions have a usable answer. Sets each question's problem. */
bool questions_check(struct questions *questions);
/* Writes the answers, and the values that follow from them, into the content. If it returns false,
 * the content is unchanged and some questions have a problem. */
bool questions_fill(struct questions *questions, json_t *content);
/* Returns the object that holds this question's answer, or NULL. */
const json_t *questions_find_object(const struct question *question, const json_t *content);
/* Returns the answers to the programme's questions on one line, or the programme's own subtitle if
 * it has none. The answers are read from `content`, or are those typed so far if `content` is
 * NULL. */
const char *questions_summarise(const struct questions *questions, const json_t *content);

/* questions_save returns the answers as {name: typed}, which the caller owns. questions_load
 * ignores unknown names. */
json_t *questions_save(const struct questions *questions);
void questions_load(struct questions *questions, const json_t *answers);

#endif
