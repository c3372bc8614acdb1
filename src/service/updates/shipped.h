/* The shipped examples and their earlier editions change only with the program, so a hub parses
 * them once, when a page first needs them. Any thread may call these functions. */
#ifndef SERVICE_UPDATES_SHIPPED_H
#define SERVICE_UPDATES_SHIPPED_H

#include "service/updates/editions.h"

struct shipped;

struct shipped *shipped_create(const struct env *env);
void shipped_destroy(struct shipped *shipped);

/* Works like examples_read. */
enum status shipped_read_examples(struct shipped *shipped, struct store *store, enum lang lang,
                                  struct arena *arena, struct examples *out) MUST_CHECK;
/* These work like editions_read and editions_fini. */
enum status shipped_begin_editions(struct shipped *shipped, struct store *store, enum lang lang,
                                   struct arena *arena, struct editions *out) MUST_CHECK;
void shipped_end_editions(struct shipped *shipped, struct editions *editions);

#endif
