/* A ledger that uses every part of tables and forms. Its records are the members of staff, and its
 * form stores all answers in the envelope of a member's phone number. */
#ifndef HUB_WEB_OUTLINE_SAMPLE_H
#define HUB_WEB_OUTLINE_SAMPLE_H

#include "core/store/store.h"

enum { SAMPLE_ROWS = 120, SAMPLE_MECHANISMS_MAX = 128 };

/* `room` must outlive the store. */
void sample_install(struct store *store, const struct mechanism *room[SAMPLE_MECHANISMS_MAX]);

#endif
