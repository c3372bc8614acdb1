/* Adds example programmes to a copy of one station's content (core/content/diff/copy.h). The wizard
 * and the content editor both do it this way. The head of programmes.yaml has the rules for what a
 * programme brings. Objects that the station has already are kept as they are, and only gain the
 * entries that lead to the new ones. Nothing is checked or stored here. */
#ifndef SERVICE_SETUP_ADOPTION_H
#define SERVICE_SETUP_ADOPTION_H

#include "service/setup/examples.h"

struct adoption {
    struct examples *examples; /* serves one adoption at a time */
    const char *station;
    const json_t *content;
    struct node *station_keys;
    struct node *taken; /* what each programme takes, by its key */
};
void adoption_begin(struct adoption *adoption, struct examples *examples, const char *station,
                    const json_t *content);
/* Whether the station had all that the programme takes when the adoption began. */
bool adoption_has(const struct adoption *adoption, const struct programme *programme);
void adoption_take(struct adoption *adoption, const struct programme *programme);

/* All members are owned. */
struct addition {
    json_t *content;  /* the copy with the programmes */
    json_t *reused;   /* KIND/ID of the station's own objects that the new ones lead to */
    json_t *left_out; /* the tiles for which a home screen had no room */
};
/* It also writes the record of each programme (service/setup/origin.h). */
struct addition adoption_finish(const struct adoption *adoption);
void addition_fini(struct addition *addition);
/* Returns an example that has an id at the station as the station would get it today. The caller
 * owns the result. */
json_t *adoption_make_object(const struct adoption *adoption, struct example *example);

/* ---- for the files behind this header ---- */

/* adoption.c: the example that a reference means, or NULL. */
struct example *adoption_resolve(const struct examples *examples,
                                 const struct reference *reference);
/* Notes the example's references, and returns it as an object. The caller owns that. */
json_t *adoption_read_example(const struct examples *examples, struct example *example);
/* The reference that this scalar of the example is, or NULL. */
const struct reference *adoption_find_reference(const struct examples *examples,
                                                struct example *example, const struct node *node);
/* addition.c: whether a home screen with these tiles has room for another. */
bool adoption_has_room(const json_t *tiles, const json_t *tile);
/* A shared form that the station has declined counts as one that it does not have. */
bool adoption_is_declined(const struct adoption *adoption, const struct example *example);
/* Lists the examples that these names bring, beginning with the first name's own. */
struct need {
    struct example *example;
    struct need *next;
};
struct need *adoption_list_needs(const struct examples *examples, const struct node *names);
/* Whether the station has all of the names, with or without the new examples. */
bool adoption_holds(const struct adoption *adoption, const struct node *names, bool with_new);

#endif
