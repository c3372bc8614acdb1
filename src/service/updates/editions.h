/* The content that this release and each earlier one shipped. Each such version is an edition; they
 * are counted from 1, and the last is this release's. The current edition is read from the folder
 * `examples` (service/setup/examples.h), and the earlier ones from editions.json.gz there, which
 * assets/setup/record_editions.py describes. */
#ifndef SERVICE_UPDATES_EDITIONS_H
#define SERVICE_UPDATES_EDITIONS_H

#include "service/setup/examples.h"

enum { EDITIONS_MAX = 64 };

/* The two variants in which a station can have a shipped object: as in the example files of the
 * folder kiosk-config, or as the setup wizard makes it. */
enum edition_way { EDITION_FILES, EDITION_WIZARD, EDITION_WAYS };

struct editions {
    struct arena *arena;
    int current;
    /* the current edition's shipped examples, in each variant of enum edition_way */
    struct examples ways[EDITION_WAYS];
    /* the rules for content updates, parsed from updates.yaml */
    const struct node *rules;
    json_t *earlier;    /* the earlier editions, read when they are first needed */
    enum status status; /* the result of reading the earlier editions */
};

/* Reads the editions, and logs the reason for a failure. Call editions_fini in either case. */
enum status editions_read(const struct mechanism *const *features, day_number today, enum lang lang,
                          struct arena *arena, struct editions *out) MUST_CHECK;
/* Works like editions_read, with examples that have already been read. */
enum status editions_begin(const struct examples *examples, struct editions *out) MUST_CHECK;
void editions_fini(struct editions *editions);

/* Sets out[N] to the shipped example's YAML tree in each earlier edition N, or to NULL if that
 * edition lacked the example. Editions in which it is the same share one tree. */
void editions_find_earlier(struct editions *editions, enum edition_way way,
                           const struct example *example, struct node *out[EDITIONS_MAX]);
/* Returns the wording that the setup wizard of this edition used when it adapted the time limits of
 * forms to a station (service/setup/handling.h). Returns NULL for the current edition, and for one
 * whose wizard adapted no forms. Call editions_find_earlier first. */
const json_t *editions_find_fitting(const struct editions *editions, int edition);
/* Returns the first edition that had the example. */
int editions_find_first(struct editions *editions, const struct example *example);

/* Returns whether the list named `list` in updates.yaml contains `word`. */
bool editions_lists(const struct editions *editions, const char *list, const char *word);
/* Returns whether `key` of an object in this content section holds a fact that only the station can
 * know, such as a room, which content updates leave alone. `key` may be a path such as
 * "repeat.day". */
bool editions_is_fact(const struct editions *editions, const struct section *section,
                      const char *key);
/* Returns the explanation that updates.yaml gives for a change to the shipped example after
 * `edition`, or "" if it gives none. */
const char *editions_find_reason(const struct editions *editions, const struct example *example,
                                 int edition, enum lang lang);

#endif
