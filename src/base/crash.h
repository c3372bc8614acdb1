/* Writes a crash report when a fatal signal ends the program. A report goes to stderr and to the
 * end of a file. It holds no data from memory, only code addresses:
 *
 *   crash SECONDS SIGSEGV VERSION /counter/requests
 *     BUILD_ID 0x1b2c3d yizhan-hub
 *
 * assets/package/read_crash.py turns them into source lines. */
#ifndef BASE_CRASH_H
#define BASE_CRASH_H

#include <pthread.h>
#include <stdint.h>

/* The crash report file is named like the database, with this ending added. */
#define CRASH_ENDING ".crash"

/* Installs the signal handlers that write crash reports to `path`. Call it once, before other
 * threads start. The file's folder need not exist yet. */
void crash_watch(const char *path);
/* Like pthread_create, but the thread can report an overflow of its stack. */
int crash_start_thread(pthread_t *id, void *(*run)(void *ctx), void *ctx);

/* Marks the calling thread as the one that the watchdog watches. The watchdog signals the whole
 * process, and the crash report then shows the stack of the thread that called this last. */
void crash_note_watched_thread(void);

/* Tells a crash report what a thread was working on. The texts must be constants, so that they hold
 * nothing personal. */
struct crash_place {
    const char *prefix, *name; /* a route's pattern or a screen; either may be NULL */
    /* Identifies the work, or is 0. A crash during work with a nonzero mark leaves a marker file
     * named after it, so that the next process can avoid that work. */
    uint64_t mark;
};
/* Records what the calling thread is working on. After its first call, a thread that a library
 * started can also report an overflow of its stack. */
void crash_set_place(struct crash_place place);
struct crash_place crash_get_place(void);

/* These test for and remove the marker files by which a crash tells the next process which work to
 * avoid (see crash_place.mark). Each is an empty file beside the crash reports, so it can be
 * created even on a full disk. */
bool crash_has_mark(uint64_t mark);
void crash_remove_mark(uint64_t mark);
void crash_remove_all_marks(void);

#endif
