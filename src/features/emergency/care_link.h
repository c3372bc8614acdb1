/* The ops by which the hub keeps a resident's case in step with whistles and responses. */
#ifndef FEATURES_EMERGENCY_CARE_LINK_H
#define FEATURES_EMERGENCY_CARE_LINK_H

#include "core/store/mechanism.h"

/* The key of both timers is the whistle's alarm. */
#define CARE_LINK_DUE "care_taking"
#define CARE_LINK_UNDO_DUE "care_undoing"

/* Whoever takes a resident's case also takes the whistle about her, and the other way round.
 * Undoing the entry drops both takings. */
void care_link_hear(struct application *a);
void care_link_share_taking(struct store *store, const struct due_row *due, instant now);
void care_link_drop_taking(struct store *store, const struct due_row *due, instant now);
/* Enters each 没联系上 of a running response or of the last day that has no entry, because an
 * earlier release recorded it or a restored hub lacked the file. */
void care_link_adopt_checks(struct store *store, instant now);

#endif
