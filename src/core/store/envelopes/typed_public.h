/* Typed texts that are for everybody (`is_public` in core/store/envelopes/typed.h). Their envelope
 * has no secret key, so rules and rebuilds read them as if the body had them. Such a kind of op has
 * one typed member. */
#ifndef CORE_STORE_ENVELOPES_TYPED_PUBLIC_H
#define CORE_STORE_ENVELOPES_TYPED_PUBLIC_H

#include "base/arena.h"
#include "core/store/store.h"

struct application;

/* Returns that member of the op in this row, or NULL if it has been erased. */
const char *typed_public_read(struct store *store, int64_t op, const char *member,
                              struct arena *arena);
/* Puts the op's public text back into its parsed body. An erased one says that it was struck. */
void typed_public_restore(struct application *a);

#endif
