/* Erasing one envelope as the effect of another op. */
#ifndef CORE_STORE_ENVELOPES_ERASE_AT_ONCE_H
#define CORE_STORE_ENVELOPES_ERASE_AT_ONCE_H

#include <stdint.h>

struct application;

/* Hub. The envelope of the op in this row cannot be read from this transaction on. The op `erase`
 * follows by itself, and reaches its copies in the journal and at a kiosk. */
void erase_at_once(struct application *a, int64_t op);

#endif
