/* One question of a programme (questions.h), and how its answer becomes the keys of an object. */
#ifndef SERVICE_SETUP_QUESTION_H
#define SERVICE_SETUP_QUESTION_H

#include "core/parse/moment.h"
#include "service/setup/examples.h"

/* The comments give examples of answers. */
enum question_type {
    QUESTION_VALUE,    /* whatever its key takes in a file */
    QUESTION_TEXT,     /* "Upstairs" */
    QUESTION_PRICE,    /* a text, in which a bare number means yuan; "" shows no cost */
    QUESTION_RHYTHM,   /* a code of rhythm_codes.h */
    QUESTION_HOURS,    /* "9:00-12:00" */
    QUESTION_WEEKDAYS, /* "mon,thu" */
    QUESTION_LIMIT,    /* "working-days:3", "desk-hours:2" */
    QUESTION_PERIOD,   /* "days:3", "hours:6" */
    QUESTION_NAME,     /* a text, which a service shares with the event or form that it opens */
    QUESTION_TURNS,    /* a number of places, or "" for one in each turn */
    QUESTION_EVE,      /* "16:00" on the day before, which is stored as minutes before the start */
    QUESTION_PEOPLE,   /* "2" in each turn, which is stored as the number of places */
    QUESTION_OWN,      /* a text, or "" for the example's general words */
    QUESTION_LINES,    /* a text of several lines */
    QUESTION_TYPES
};

struct question {
    const char *name; /* "f.PROGRAMME.QUESTION", which is also its field in a form */
    const char *label, *hint;
    const char *typed; /* NULL: it has no answer */
    const char *problem;
    enum question_type type;
    bool is_required;
    bool is_optional; /* An empty answer removes the key. */
    bool is_long;     /* A form gives it a whole line. */
    bool is_folded;   /* A form shows it on request. */
    /* The rest is private. */
    const char *present[LANG_COUNT]; /* the answer that changes nothing, or NULL */
    const char *general[LANG_COUNT]; /* the example's words, for QUESTION_OWN */
    const struct examples *examples;
    const struct example *example;
    const struct node *entry; /* of programmes.yaml */
    enum lang lang;
};

struct question_choice {
    const char *group; /* may be "" */
    const char *value, *label;
};
/* The answers that a list offers for a rhythm, a limit or a period. Returns their number. */
size_t question_list_choices(const struct question *question, const struct question_choice **out);
/* Whether the answer is typed as a date, as dates or as a time. */
enum moment_kind question_find_moment(const struct question *question);

/* ---- for the other files of this folder ---- */

enum question_type question_parse_type(const char *word);
/* The value at a path such as "urgencies.usual.within" or "sections.0.body", or NULL. */
json_t *question_find_value(const json_t *object, const char *path, struct arena *arena);
/* Takes `value`, and puts it at such a path. NULL removes the key. */
void question_set_value(json_t *object, const char *path, json_t *value, struct arena *arena);
/* Returns -1 for an event without turns. */
json_int_t question_count_turns(const json_t *event, struct arena *arena);
/* Returns NULL if the question cannot be asked of this object. */
const char *question_read(const struct question *question, const json_t *object, enum lang lang);
/* Changes the object in place. Returns what is wrong with the answer, or NULL. */
const char *question_write(const struct question *question, json_t *object);
/* The object's answer in words, or "". */
const char *question_say(const struct question *question, const json_t *object);

#endif
