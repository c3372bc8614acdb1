/* Protects the planned return of a programme that is stopped until a last day. Residents keep their
 * bookings for the time after that day, so no other stop may prevent the return unnoticed. */
#ifndef SERVICE_SETUP_STOPPING_PAUSED_H
#define SERVICE_SETUP_STOPPING_PAUSED_H

#include "service/setup/installer.h"

/* A stop would make `after` of the installer's content. Returns the key of a paused programme that
 * needs what this stop removes, or NULL. The key is in the examples' arena. */
const char *paused_find_hindered(struct store *store, const struct installer *now,
                                 const json_t *after);

#endif
