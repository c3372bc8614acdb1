/* Installs example programmes into a copy of one station's content (core/content/diff/copy.h). The
 * wizard and the content editor both do it this way. The head of programmes.yaml has the rules for
 * what a programme brings. Objects that the station has already are kept as they are, and only gain
 * the entries that lead to the new ones. Nothing is checked or stored here. */
#ifndef SERVICE_SETUP_INSTALLER_H
#define SERVICE_SETUP_INSTALLER_H

#include "service/setup/examples.h"

struct installer {
    struct examples *examples; /* only one installer at a time may use these examples */
    const char *station;
    const json_t *content;
    struct node *station_keys;
    struct node *taken; /* the names of the objects that each programme installs, by its key */
};
void installer_begin(struct installer *installer, struct examples *examples, const char *station,
                     const json_t *content);
/* Returns whether the station already had all objects of this programme when the installer
 * began. */
bool installer_has(const struct installer *installer, const struct programme *programme);
void installer_take(struct installer *installer, const struct programme *programme);

/* The result of an installation. The struct owns all its members. */
struct addition {
    json_t *content;  /* a copy of the content with the programmes added */
    json_t *reused;   /* KIND/ID of the station's own objects that the new ones lead to */
    json_t *left_out; /* the tiles that were left out because a home screen had no room */
};
/* Returns the content with the programmes that were chosen by installer_take, and with the
 * installation record of each (service/setup/origin.h). */
struct addition installer_finish(const struct installer *installer);
void addition_fini(struct addition *addition);
/* Returns an example object as the station would get it today. The example must have an id at the
 * station. The caller owns the result. */
json_t *installer_make_object(const struct installer *installer, struct example *example);

/* ---- for the files behind this header ---- */

/* Returns the example object that a reference points to, or NULL (installer.c). */
struct example *installer_resolve(const struct examples *examples,
                                  const struct reference *reference);
/* Records the example's references to other objects, and returns the example as a JSON object,
 * which the caller owns. */
json_t *installer_read_example(const struct examples *examples, struct example *example);
/* Returns the reference to another object that this scalar `node` of the example holds, or NULL if
 * it holds none. */
const struct reference *installer_find_reference(const struct examples *examples,
                                                 struct example *example, const struct node *node);
/* Defined in addition.c. Returns whether a home screen with these tiles has room for another. */
bool installer_has_room(const json_t *tiles, const json_t *tile);
/* Returns whether the station has declined this shared form, which then counts as one that it does
 * not have. */
bool installer_is_declined(const struct installer *installer, const struct example *example);
/* installer_list_needs lists the examples that installing these names requires, beginning with that
 * of the first name. */
struct need {
    struct example *example;
    struct need *next;
};
struct need *installer_list_needs(const struct examples *examples, const struct node *names);
/* Returns whether the station has all of the named objects. With `with_new`, the examples that are
 * being installed count too. */
bool installer_holds(const struct installer *installer, const struct node *names, bool with_new);

#endif
