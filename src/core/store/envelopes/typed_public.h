/* Typed texts that are public (`is_public` in core/store/envelopes/typed.h). Their envelope can be
 * opened without a secret key, so rules and rebuilds read them as if they were in the op's body. A
 * kind of op with a public text has only one typed member. */
#ifndef CORE_STORE_ENVELOPES_TYPED_PUBLIC_H
#define CORE_STORE_ENVELOPES_TYPED_PUBLIC_H

#include "base/arena.h"
#include "core/store/store.h"

struct application;

/* Returns the public text `member` of the op in this row, or NULL if it has been erased. */
const char *typed_public_read(struct store *store, int64_t op, const char *member,
                              struct arena *arena);
/* Puts the op's public text back into its parsed body. An erased text is replaced by a note that it
 * was struck out. */
void typed_public_restore(struct application *a);

#endif
