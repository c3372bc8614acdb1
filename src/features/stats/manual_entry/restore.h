/* Brings back the manually entered statistical amounts that an import replaced or removed, when
 * that import is undone. Each op of an import names the op whose amount it replaced, so the log has
 * all that is needed. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_RESTORE_H
#define FEATURES_STATS_MANUAL_ENTRY_RESTORE_H

struct application;

/* Restores the amounts that this import batch replaced. Call it in the op's effect, after deleting
 * the import's row in import_batch and before deleting its amounts. An amount that staff or a later
 * import have replaced since is left alone. */
void supplement_restore_replaced(struct application *a, const char *batch);

#endif
