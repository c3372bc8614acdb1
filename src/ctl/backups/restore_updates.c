#include <stdlib.h>

#include "base/scope.h"
#include "ctl/backups/restoring.h"
#include "features/updates/offers.h"

/* Withdraws the kiosk software updates that the restored database offers. It may offer a bad
 * version that was withdrawn after the backup, and a kiosk that installed it could not be
 * downgraded. */
int restoring_withdraw_updates(struct restoring *r, struct store *store)
{
    SCOPED_ARENA arena = {};
    struct update *updates = nullptr;
    size_t n = update_list(store, &arena, &updates);
    enum status status = store_begin(store);
    for (size_t i = 0; status == OK && i < n; i++) {
        update_withdraw(store, &updates[i]);
        buf_printf(&r->said,
                   "the update %s for %s is no longer offered, because it may have been withdrawn "
                   "since; if kiosks still need it, run yizhanctl update add\n",
                   updates[i].version, updates[i].platform);
    }
    return status == OK && store_commit(store) == OK
               ? EXIT_SUCCESS
               : ctl_fail(r->place.program, "%s cannot be written: make room for it", r->fresh);
}
