/* Reads the example programmes that a station can install. They are read from the folder `examples`
 * beside the program: a copy of kiosk-config, and programmes.yaml, which says which of its objects
 * are offered and how they lose what belongs to the demo. Everything lies in the arena. */
#ifndef SERVICE_SETUP_EXAMPLES_H
#define SERVICE_SETUP_EXAMPLES_H

#include "core/content/load/check.h"
#include "core/store/store.h"

/* One object of content. */
struct example {
    const struct section *section;
    const char *id;
    struct node *node;
    bool is_shared; /* The first station brings it for all stations. */
    bool has_references;
    struct reference *references;
    /* These two are set by an installer (service/setup/installer.h). */
    const char *own; /* its id at the station, or NULL if the station does not have it */
    bool is_new;
    struct example *next;
};

struct programme {
    const char *key; /* names it in a form or an address */
    const char *group, *name, *line;
    bool is_dropped;            /* Stations may have the programme, but it is no longer offered. */
    const struct node *entry;   /* of the plan */
    const struct node *takes;   /* a list of names */
    const struct node *station; /* keys for the station itself, or NULL */
};

struct examples {
    struct arena *arena;
    struct store *store;
    const struct mechanism *const *features;
    struct sections sections;
    day_number today;
    const struct content_row *in_force; /* of all stations; none before the first */
    size_t in_force_len;
    struct node *plan; /* programmes.yaml */
    size_t mistakes;   /* names and paths of the plan that lead nowhere; each is logged */
    struct example *all;
    struct example *in_files; /* of all stations, as kiosk-config has them */
    const char *folder;
    struct programme *programmes;
    size_t programmes_len;
};

/* Reads the examples and the store's content. Logs the reason for a failure. */
enum status examples_read(struct store *store, day_number today, enum lang lang,
                          struct arena *arena, struct examples *out) MUST_CHECK;
/* Like examples_read, but without a store and its content, which is enough unless a programme is to
 * be taken. */
enum status examples_read_shipped(const struct mechanism *const *features, day_number today,
                                  enum lang lang, struct arena *arena,
                                  struct examples *out) MUST_CHECK;
/* Returns examples for an installer of their own. They share the trees, which nobody may change. */
struct examples examples_borrow(const struct examples *shipped, day_number today, enum lang lang,
                                struct arena *arena);
/* Adds the store and its content to shipped or borrowed examples. */
enum status examples_read_in_force(struct examples *examples, struct store *store) MUST_CHECK;
/* Reads another YAML file of the folder. Returns NULL if that fails. */
struct node *examples_read_tree(const struct examples *examples, const char *name);
struct checker examples_make_checker(const struct examples *examples);

/* Returns the next example after `after` that SECTION/ID or SECTION names, or NULL. `after` may be
 * NULL. */
struct example *examples_find(const struct examples *examples, const char *name,
                              const struct example *after);
const struct programme *examples_find_programme(const struct examples *examples, const char *key);
/* These walk a node of the plan that is a list of names, a single name, or NULL. */
const struct node *examples_first(const struct node *names);
const struct node *examples_next(const struct node *names, const struct node *name);
const char *examples_text(const struct node *text, enum lang lang);

#endif
