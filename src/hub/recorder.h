/* The thread that writes the hub's journal (core/store/journal.h): twice a minute, and once more at
 * the end. A journal that cannot be written is said once, and the hub goes on. */
#ifndef HUB_RECORDER_H
#define HUB_RECORDER_H

#include "base/env.h"
#include "base/status.h"

struct recorder;

/* db_path and env outlive it. ERR_LIMIT: the system gives no thread. */
enum status recorder_start(const char *db_path, const struct env *env,
                           struct recorder **out) MUST_CHECK;
/* NULL is none. Whoever changes the database has ended before. */
void recorder_end(struct recorder *recorder);

#endif
