/* Erasing one envelope as the effect of another op. */
#ifndef CORE_STORE_ENVELOPES_ERASE_AT_ONCE_H
#define CORE_STORE_ENVELOPES_ERASE_AT_ONCE_H

#include <stdint.h>

struct application;

/* Makes the envelope (encrypted personal data) of the op in this row unreadable, on the hub and
 * within this transaction. An `erase` op follows automatically, and removes the copies in the
 * journal and at a kiosk. */
void erase_at_once(struct application *a, int64_t op);

#endif
