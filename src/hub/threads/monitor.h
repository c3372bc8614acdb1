/* The thread that watches the hub's health. Once a minute it has a reader thread run all checks and
 * the writer thread report them (features/health/report.h). It then calls the heartbeat URL, unless
 * the hub cannot serve. The same pass extends the backup copy (features/backup_copies/copy.h). It
 * also keeps the hub's status flags (features/health/signs.h) up to date. */
#ifndef HUB_THREADS_MONITOR_H
#define HUB_THREADS_MONITOR_H

#include "hub/threads/readers.h"
#include "hub/threads/recorder.h"
#include "hub/threads/shell.h"

struct monitor;

/* Everything that this struct points to must outlive the monitor. */
struct monitor_setup {
    const char *db;
    const char *heartbeat_url; /* may be NULL */
    const struct env *env;
    const struct hub_keys *keys;
    struct shell *shell;
    struct readers *readers;
    struct recorder *recorder;
};

enum status monitor_start(const struct monitor_setup *setup, struct monitor **out) MUST_CHECK;
/* Updates the hub's status flags (signs) now, from any thread. This and the following functions
 * accept NULL. */
void monitor_refresh(struct monitor *monitor);
/* Has the writer note when the hub stops. Call it before shell_stop. */
void monitor_note_stop(struct monitor *monitor);
/* Ends the monitor's thread. Call it after the writer thread has ended, and before the reader
 * threads do. */
void monitor_end(struct monitor *monitor);
void monitor_destroy(struct monitor *monitor);

#endif
