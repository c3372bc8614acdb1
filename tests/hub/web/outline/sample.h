/* A sample ledger (a feature's set of staff pages) that uses every part of tables and forms. Its
 * records are the staff members, and its form stores all answers in the encrypted data of a
 * member's phone number. */
#ifndef HUB_WEB_OUTLINE_SAMPLE_H
#define HUB_WEB_OUTLINE_SAMPLE_H

#include "core/store/store.h"

enum { SAMPLE_ROWS = 120, SAMPLE_MECHANISMS_MAX = 128 };

/* Adds the sample ledger to the store's list of features. `room` receives the extended list, and
 * must outlive the store. */
void sample_install(struct store *store, const struct mechanism *room[SAMPLE_MECHANISMS_MAX]);

#endif
