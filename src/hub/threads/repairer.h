/* Runs the repair of contact keys, the hashes by which phone numbers are looked up
 * (features/requests/jot_repair.h), beside the hub's other work. Its own thread derives the keys,
 * so the writer thread is occupied for only two short statements at a time. */
#ifndef HUB_THREADS_REPAIRER_H
#define HUB_THREADS_REPAIRER_H

#include "core/crypto/keys.h"
#include "hub/threads/shell.h"

struct repairer;

/* Starts the repair. Returns ERR_LIMIT if no thread can be created. Call repairer_end on *out in
 * either case. */
enum status repairer_start(struct shell *shell, const struct hub_keys *keys,
                           struct repairer **out) MUST_CHECK;
/* Waits for the repair thread and frees everything; NULL is ignored. Call it after shell_stop. */
void repairer_end(struct repairer *repairer);

#endif
