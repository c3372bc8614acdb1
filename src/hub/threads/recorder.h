/* The thread that writes the hub's journal (core/store/journal/journal.h): twice a minute, whenever
 * somebody waits for it, and once more at the end. If the journal cannot be written, the log says
 * so once and the hub goes on. A damaged journal is set aside and written anew. On PostgreSQL the
 * thread only marks this machine as the leader's (core/fleet/safekeeping.h). */
#ifndef HUB_THREADS_RECORDER_H
#define HUB_THREADS_RECORDER_H

#include "base/env.h"
#include "base/status.h"

struct disk_reserve;
struct recorder;

/* Embedded in what the caller keeps for the request. */
struct recorder_waiter {
    /* Called once, on any thread. The waiter may be freed during the call. */
    void (*done)(struct recorder_waiter *waiter, bool is_written);
    struct recorder_waiter *next; /* private */
};

/* db_path and env outlive the recorder. */
enum status recorder_start(const char *db_path, const struct env *env, struct disk_reserve *reserve,
                           struct recorder **out) MUST_CHECK;
/* Calls the waiter when the journal holds everything that has been committed by now, or when
 * writing it has failed. All who wait together share one write. From any thread. */
void recorder_await(struct recorder *recorder, struct recorder_waiter *waiter);
/* Whether the last write failed. From any thread. */
bool recorder_is_failing(const struct recorder *recorder);
/* Writes a last time and calls all who wait. Call it after the last commit. NULL is fine. */
void recorder_end(struct recorder *recorder);
/* After recorder_end. NULL is fine. */
void recorder_destroy(struct recorder *recorder);

#endif
