/* Installs example programmes into a copy of one station's content (core/content/diff/copy.h). The
 * wizard and the content editor both do it this way. The head of programmes.yaml has the rules for
 * what a programme brings. Objects that the station has already are kept as they are, and only gain
 * the entries that lead to the new ones. Nothing is checked or stored here. */
#ifndef SERVICE_SETUP_INSTALLER_H
#define SERVICE_SETUP_INSTALLER_H

#include "service/setup/examples.h"

struct installer {
    struct examples *examples; /* serves one installer at a time */
    const char *station;
    const json_t *content;
    struct node *station_keys;
    struct node *taken; /* what each programme takes, by its key */
};
void installer_begin(struct installer *installer, struct examples *examples, const char *station,
                     const json_t *content);
/* Whether the station had all that the programme takes when the installer began. */
bool installer_has(const struct installer *installer, const struct programme *programme);
void installer_take(struct installer *installer, const struct programme *programme);

/* All members are owned. */
struct addition {
    json_t *content;  /* the copy with the programmes */
    json_t *reused;   /* KIND/ID of the station's own objects that the new ones lead to */
    json_t *left_out; /* the tiles for which a home screen had no room */
};
/* Returns the content with the taken programmes, and with the record of each programme
 * (service/setup/origin.h). */
struct addition installer_finish(const struct installer *installer);
void addition_fini(struct addition *addition);
/* Returns an example that has an id at the station as the station would get it today. The caller
 * owns the result. */
json_t *installer_make_object(const struct installer *installer, struct example *example);

/* ---- for the files behind this header ---- */

/* installer.c: the example that a reference means, or NULL. */
struct example *installer_resolve(const struct examples *examples,
                                  const struct reference *reference);
/* Notes the example's references, and returns it as an object. The caller owns that. */
json_t *installer_read_example(const struct examples *examples, struct example *example);
/* The reference that this scalar of the example is, or NULL. */
const struct reference *installer_find_reference(const struct examples *examples,
                                                 struct example *example, const struct node *node);
/* addition.c: whether a home screen with these tiles has room for another. */
bool installer_has_room(const json_t *tiles, const json_t *tile);
/* A shared form that the station has declined counts as one that it does not have. */
bool installer_is_declined(const struct installer *installer, const struct example *example);
/* Lists the examples that these names bring, beginning with the first name's own. */
struct need {
    struct example *example;
    struct need *next;
};
struct need *installer_list_needs(const struct examples *examples, const struct node *names);
/* Whether the station has all of the names, with or without the new examples. */
bool installer_holds(const struct installer *installer, const struct node *names, bool with_new);

#endif
