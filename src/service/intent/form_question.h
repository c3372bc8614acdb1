/* The model of one question of a form: its words, its limits, what can be chosen, and the check of
 * an answer. Kiosk, phone and desk lay it out and add only their words of navigation. The functions
 * are pure, and need no draft, so that a question can also be asked alone. */
#ifndef SERVICE_INTENT_FORM_QUESTION_H
#define SERVICE_INTENT_FORM_QUESTION_H

#include "service/intent/answer_text.h"

/* Where and when a question is asked. */
struct form_setting {
    struct phrasing as;
    const char *station;
    const struct request_kind *kind; /* NULL: the question belongs to no request's form */
};

/* An option, a day, a half day, or a phrase that can be added to a text. */
struct form_choice {
    int32_t value;               /* a date's day number, or else its bit of draft_answer.chosen */
    const struct option *option; /* NULL for a day or a half day */
    const char *label;
    const char *line; /* may be NULL */
};

struct form_question {
    struct form_setting setting;
    const struct field *field;
    const char *label;
    /* the hint from the content, or else a standard one such as "Optional", or NULL */
    const char *hint;
    const char *limit;     /* the range of a number or of the options to choose, or NULL */
    const char *no_choice; /* says that a closure has left no day to choose, or is NULL */
    bool is_optional;
    bool has_lines; /* The answer is a sentence or more, so its box has several lines. */
    /* The allowed range of a numeric answer, or of how many options are chosen. For a text, and for
     * a place in words, `most` is the length limit that is passed to field_text_fits. */
    int32_t least, most;
    const struct form_choice *choices; /* in the order in which they are shown */
    size_t choices_n;
};

struct form_question form_question_describe(const struct form_setting *setting,
                                            const struct field *field);
/* Returns the hint and the limit as one line, or NULL. */
const char *form_question_say_help(const struct form_question *question);
/* Returns the choice for the half day `bit` (2 * days from today, plus 1 for the afternoon), even
 * if it is no longer offered. */
struct form_choice form_question_name_halfday(const struct phrasing *as, int32_t bit);
/* Returns NULL if nothing is wrong with the answer, and otherwise tells the visitor what to do. */
const char *form_question_check(const struct form_question *question,
                                const struct draft_answer *answer);

/* Returns whether a question for a place also asks for the building's entrance. An address needs
 * that, and so does a report about a building, such as a dark stair light. `kind` may be NULL. */
bool form_asks_unit(const struct request_kind *kind, const struct field *field);

/* These two check a text or a name that is not the answer to a question in the content. Like
 * form_question_check, they return NULL or what the visitor must fix. */
const char *form_check_text(const struct phrasing *as, const char *text, int32_t most);
const char *form_check_name(const struct phrasing *as, const char *name);

#endif
