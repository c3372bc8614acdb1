/* The content that this release and each earlier one shipped. Editions are counted from 1, and the
 * last is this release's. It comes from the folder `examples` (service/setup/examples.h), and the
 * earlier ones from editions.json.gz there, which assets/setup/record_editions.py describes. */
#ifndef SERVICE_UPDATES_EDITIONS_H
#define SERVICE_UPDATES_EDITIONS_H

#include "service/setup/examples.h"

enum { EDITIONS_MAX = 64 };

/* A station has an object either as kiosk-config has it, or as the wizard makes it. */
enum edition_way { EDITION_FILES, EDITION_WIZARD, EDITION_WAYS };

struct editions {
    struct arena *arena;
    int current;
    struct examples ways[EDITION_WAYS]; /* of the current edition */
    const struct node *rules;           /* updates.yaml */
    json_t *earlier;                    /* read when it is first needed */
    enum status status;                 /* of reading it */
};

/* It logs the reason for a failure. Call editions_fini in either case. */
enum status editions_read(const struct mechanism *const *features, day_number today, enum lang lang,
                          struct arena *arena, struct editions *out) MUST_CHECK;
/* The same with examples that have been read. */
enum status editions_begin(const struct examples *examples, struct editions *out) MUST_CHECK;
void editions_fini(struct editions *editions);

/* Sets out[N] to the example's tree in each earlier edition N, or to NULL if that edition lacked
 * it. Editions that did not change it share one tree. */
void editions_find_earlier(struct editions *editions, enum edition_way way,
                           const struct example *example, struct node *out[EDITIONS_MAX]);
/* Returns the words with which that edition's wizard fitted forms (service/setup/handling.h). It is
 * NULL for the current edition, and for one that fitted none. Call editions_find_earlier first. */
const json_t *editions_find_fitting(const struct editions *editions, int edition);
/* Returns the first edition that had the example. */
int editions_find_first(struct editions *editions, const struct example *example);

/* Whether this list of updates.yaml has the word. */
bool editions_lists(const struct editions *editions, const char *list, const char *word);
/* Whether updates leave this key alone. It may be a path such as "repeat.day". */
bool editions_is_fact(const struct editions *editions, const struct section *section,
                      const char *key);
/* Returns why the example has changed since that edition, or "". */
const char *editions_find_reason(const struct editions *editions, const struct example *example,
                                 int edition, enum lang lang);

#endif
