/* The example programmes that a new station can start with. They are read from the folder
 * `examples` beside the program: a copy of kiosk-config, and programmes.yaml, which says which of
 * its objects are offered and how they lose what belongs to the demo. Everything lies in the
 * arena. */
#ifndef SERVICE_SETUP_EXAMPLES_H
#define SERVICE_SETUP_EXAMPLES_H

#include "core/content/load/check.h"
#include "core/store/store.h"

/* One object of content. */
struct example {
    const struct section *section;
    const char *id;
    struct node *node; /* NULL: it is known only from the hub's content */
    bool is_shared;    /* It counts for all stations, so it keeps its id and is never copied. */
    bool is_taken;
    bool has_references;
    struct reference *references;
    struct example *next;
};

struct programme {
    const char *key; /* names it in a form */
    const char *group, *name, *line;
    const char *when; /* the times that the kiosk will promise, or "" */
    bool is_ticked;
    const struct node *node;
};

struct examples {
    struct arena *arena;
    const struct mechanism *const *features;
    struct sections sections;
    day_number today;
    const struct content_row *in_force; /* none before the first station */
    size_t in_force_len;
    struct node *plan; /* programmes.yaml */
    struct example *all;
    /* A programme is left out if it needs a category that the hub's content lacks. */
    struct programme *programmes;
    size_t programmes_len;
};

/* It logs the reason for a failure. */
enum status examples_read(struct store *store, day_number today, enum lang lang,
                          struct arena *arena, struct examples *out) MUST_CHECK;

/* Marks as taken the objects that a list of programmes.yaml names, and all that they refer to. An
 * entry that cannot be had whole is left out, and the answer is then false. */
bool examples_take(struct examples *examples, const struct node *names);
/* The object that a reference of an example means, or NULL. */
struct example *examples_resolve(const struct examples *examples,
                                 const struct reference *reference);

#endif
