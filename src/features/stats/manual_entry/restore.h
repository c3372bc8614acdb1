/* Brings back the amounts that an import replaced or removed, when that import is dropped. Each op
 * of an import names the op whose amount it replaced, so the log has all that is needed. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_RESTORE_H
#define FEATURES_STATS_MANUAL_ENTRY_RESTORE_H

struct application;

/* Call it in the effect, after the import's row in import_batch is deleted and before its amounts
 * are. An amount that staff or a later import have replaced since is left alone. */
void supplement_restore_replaced(struct application *a, const char *batch);

#endif
