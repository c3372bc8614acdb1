/* One question that a manager answers when setting up a programme (questions.h), and how its answer
 * becomes the keys of a content object. */
#ifndef SERVICE_SETUP_QUESTION_H
#define SERVICE_SETUP_QUESTION_H

#include "core/parse/moment.h"
#include "service/setup/examples.h"

/* The types of answer to a setup question. Quoted texts in the comments below are example
 * answers. */
enum question_type {
    QUESTION_VALUE,    /* any value that its key accepts in a content file */
    QUESTION_TEXT,     /* a text, such as "Upstairs" */
    QUESTION_PRICE,    /* a text, in which a bare number means yuan; "" shows no cost */
    QUESTION_RHYTHM,   /* how an event repeats, as a code of rhythm_codes.h such as "tue" */
    QUESTION_HOURS,    /* a range of hours, such as "9:00-12:00" */
    QUESTION_WEEKDAYS, /* days of the week, such as "mon,thu" */
    QUESTION_LIMIT,    /* a promised time limit, such as "working-days:3" or "desk-hours:2" */
    QUESTION_PERIOD,   /* a length of time, such as "days:3" or "hours:6" */
    QUESTION_NAME,     /* a text, which a service shares with the event or form that it opens */
    QUESTION_TURNS,    /* a number of places, or "" for one in each time slot */
    /* a booking deadline on the day before, such as "16:00", which is stored as minutes before the
     * start */
    QUESTION_EVE,
    /* how many people fit in each time slot, such as "2", which is stored as the total number of
     * places */
    QUESTION_PEOPLE,
    QUESTION_OWN,   /* a text, or "" for the example's general words */
    QUESTION_LINES, /* a text of several lines */
    QUESTION_TYPES
};

struct question {
    const char *name; /* "f.PROGRAMME.QUESTION", which is also its field in a form */
    const char *label, *hint;
    const char *typed; /* the typed answer, or NULL if there is none */
    const char *problem;
    enum question_type type;
    bool is_required;
    bool is_optional; /* An empty answer removes the key. */
    bool is_long;     /* The question takes a whole line of a form. */
    bool is_folded;   /* A form shows the question only when the user expands it. */
    /* The remaining fields are private to this folder. */
    /* the answer that matches the object's current value, or NULL */
    const char *present[LANG_COUNT];
    const char *general[LANG_COUNT]; /* the example's words, for QUESTION_OWN */
    const struct examples *examples;
    const struct example *example;
    const struct node *entry; /* the question's entry in programmes.yaml */
    enum lang lang;
};

struct question_choice {
    const char *group; /* may be "" */
    const char *value, *label;
};
/* Sets *out to the choices of the drop-down list for a question about repetition, a time limit or a
 * period. Returns how many there are. */
size_t question_list_choices(const struct question *question, const struct question_choice **out);
/* Whether the answer is typed as a date, as dates or as a time. */
enum moment_kind question_find_moment(const struct question *question);

/* ---- for the other files of this folder ---- */

enum question_type question_parse_type(const char *word);
/* The value at a path such as "urgencies.usual.within" or "sections.0.body", or NULL. */
json_t *question_find_value(const json_t *object, const char *path, struct arena *arena);
/* Puts `value` at a path like those of question_find_value, and takes ownership of it. NULL removes
 * the key. */
void question_set_value(json_t *object, const char *path, json_t *value, struct arena *arena);
/* Returns the number of an event's time slots, or -1 if it has none. */
json_int_t question_count_turns(const json_t *event, struct arena *arena);
/* Returns the answer that the object currently implies, or NULL if the question does not apply to
 * it. */
const char *question_read(const struct question *question, const json_t *object, enum lang lang);
/* Writes the answer into the object. Returns what is wrong with the answer, or NULL. */
const char *question_write(const struct question *question, json_t *object);
/* Returns the answer that the content object currently implies, worded for display, or "". */
const char *question_say(const struct question *question, const json_t *object);

#endif
