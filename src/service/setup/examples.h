/* Reads the example programmes that a station can install, from the folder `examples` beside the
 * program. That has a copy of kiosk-config, and programmes.yaml (the plan), which says which
 * objects are offered and how their demo details are removed. Everything is allocated in the
 * arena. */
#ifndef SERVICE_SETUP_EXAMPLES_H
#define SERVICE_SETUP_EXAMPLES_H

#include "core/content/load/check.h"
#include "core/store/store.h"

/* One content object of the shipped examples. */
struct example {
    const struct section *section;
    const char *id;
    struct node *node;
    /* The object is installed with the first station, and shared by all stations. */
    bool is_shared;
    bool has_references;
    struct reference *references;
    /* The next two fields are set by an installer (service/setup/installer.h). */
    const char *own; /* its id at the station, or NULL if the station does not have it */
    bool is_new;
    struct example *next;
};

struct programme {
    const char *key; /* identifies the programme in a form or a URL */
    const char *group, *name, *line;
    bool is_dropped;          /* Stations may have the programme, but it is no longer offered. */
    const struct node *entry; /* its entry in programmes.yaml */
    const struct node *takes; /* the names of the objects that the programme installs */
    /* settings that the programme adds to the station's own content object, or NULL */
    const struct node *station;
};

struct examples {
    struct arena *arena;
    struct store *store;
    const struct mechanism *const *features;
    struct sections sections;
    day_number today;
    /* the current content of all stations; empty before the first station */
    const struct content_row *in_force;
    size_t in_force_len;
    struct node *plan; /* programmes.yaml */
    /* how many names and paths in programmes.yaml match nothing; each is logged */
    size_t mistakes;
    struct example *all;
    struct example *in_files; /* the objects of all stations, unchanged as kiosk-config has them */
    const char *folder;
    struct programme *programmes;
    size_t programmes_len;
};

/* Reads the examples and the store's content. Logs the reason for a failure. */
enum status examples_read(struct store *store, day_number today, enum lang lang,
                          struct arena *arena, struct examples *out) MUST_CHECK;
/* Works like examples_read, but without a store and its content. That is enough unless a programme
 * is to be installed. */
enum status examples_read_shipped(const struct mechanism *const *features, day_number today,
                                  enum lang lang, struct arena *arena,
                                  struct examples *out) MUST_CHECK;
/* Returns a copy of the examples for one installer's use. It shares the YAML trees with `shipped`,
 * so these must not be changed. */
struct examples examples_borrow(const struct examples *shipped, day_number today, enum lang lang,
                                struct arena *arena);
/* Adds the store and its content to shipped or borrowed examples. */
enum status examples_read_in_force(struct examples *examples, struct store *store) MUST_CHECK;
/* Reads another YAML file of the folder. Returns NULL if that fails. */
struct node *examples_read_tree(const struct examples *examples, const char *name);
struct checker examples_make_checker(const struct examples *examples);

/* Returns the next example after `after` that matches `name`, which is SECTION/ID or only SECTION,
 * or NULL if there is none. Pass NULL as `after` to get the first. */
struct example *examples_find(const struct examples *examples, const char *name,
                              const struct example *after);
const struct programme *examples_find_programme(const struct examples *examples, const char *key);
/* examples_first and examples_next iterate over a node of programmes.yaml that is a list of names,
 * a single name, or NULL. */
const struct node *examples_first(const struct node *names);
const struct node *examples_next(const struct node *names, const struct node *name);
const char *examples_text(const struct node *text, enum lang lang);

#endif
