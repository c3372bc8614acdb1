/* Protects the planned restart of a programme that is paused until a set day. Residents keep their
 * bookings for the time after that day, so stopping another programme must not prevent the restart
 * unnoticed. */
#ifndef SERVICE_SETUP_STOPPING_PAUSED_H
#define SERVICE_SETUP_STOPPING_PAUSED_H

#include "service/setup/installer.h"

/* Returns the key of a paused programme that needs something that a stop would remove, or NULL.
 * `after` is the installer's content after that stop. The key is in the examples' arena. */
const char *paused_find_hindered(struct store *store, const struct installer *now,
                                 const json_t *after);

#endif
