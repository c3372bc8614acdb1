/* Gives a new station the programmes, forms, guides to official errands and home screens of an
 * existing station, which is called its model. updates.yaml says what is not copied (`own`,
 * `uncopied`), and what the manager reviews (`facts`, `local`, `places`). Nothing is stored here,
 * and all texts are in the examples' arena. */
#ifndef SERVICE_SETUP_SECOND_H
#define SERVICE_SETUP_SECOND_H

#include "service/setup/answers.h"
#include "service/setup/questions.h"

struct second_station {
    const struct examples *examples;
    const char *id;
    const struct node *rules; /* updates.yaml */
    json_t *model;            /* a copy (core/content/diff/copy.h) of the model's content */
    const json_t *model_keys; /* the model's station object in that copy */
    json_t *objects;          /* the new station's objects, with their new ids */
};

/* Copies the content of the station `model` for the new station `id`. Returns false if the model
 * does not exist or updates.yaml cannot be read. Call second_fini in either case. */
bool second_begin(struct second_station *second, const struct examples *examples, const char *model,
                  const char *id);
void second_fini(struct second_station *second);
/* Removes the objects with these names (KIND/ID) from the content, and all that needs them. */
void second_leave_out(const struct second_station *second, json_t *content, const json_t *names);
/* Whether the new station's object `name` is removed if its object `other` is left out. */
bool second_needs(const struct second_station *second, const char *name, const char *other);
/* Whether this table of updates.yaml has the key, for the section or under `any`. */
bool second_lists(const struct second_station *second, const char *table,
                  const struct section *section, const char *key);

/* ---- second_review.c ---- */

/* One copied object for the manager to review, or all the guides to official errands together. */
struct second_part {
    /* identifies the part in a form; it does not depend on the new station's id */
    const char *key;
    const char *object; /* KIND/ID */
    const char *name, *line;
    bool is_optional; /* The manager may leave it out. */
    /* The part is suggested for copying, unless it is an event on the model station's own dates. */
    bool is_suggested;
    struct questions questions; /* Each question starts with the model station's answer. */
    struct second_part *next;
};

/* Lists the parts to review: what the station offers, and every other object that may state a fact
 * about the model station. In the suggested answers, the new station's name, address and phone
 * replace the model's. */
struct second_part *second_list_parts(const struct second_station *second,
                                      const struct setup_answers *answers, enum lang lang);
/* Writes the manager's answers for this part into `content`, like questions_fill. An answer about
 * one guide to an official errand applies to every such guide that had the same text. */
bool second_fill_part(const struct second_station *second, struct second_part *part,
                      json_t *content);

#endif
