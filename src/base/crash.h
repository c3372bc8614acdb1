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

/* The file's name is that of the database with this ending. */
#define CRASH_ENDING ".crash"

/* Call it once, before other threads start. The file's folder need not exist yet. */
void crash_watch(const char *path);
/* Like pthread_create, but the thread can report an overflow of its stack. */
int crash_start_thread(pthread_t *id, void *(*run)(void *ctx), void *ctx);

/* A watchdog signals the whole process. Its report then shows the thread that called this last. */
void crash_note_watched_thread(void);

/* What a thread is working on. The texts must be constants, so that they hold nothing personal. */
struct crash_place {
    const char *prefix, *name; /* a route's pattern or a screen; either may be NULL */
    uint64_t mark;             /* A crash leaves this mark, unless it is 0. */
};
/* From its first call on, a library's thread also reports an overflow of its stack. */
void crash_set_place(struct crash_place place);
struct crash_place crash_get_place(void);

/* Marks tell the next process which work to avoid. Each is an empty file beside the reports, so a
 * full disk can still take it. */
bool crash_has_mark(uint64_t mark);
void crash_remove_mark(uint64_t mark);
void crash_remove_all_marks(void);

#endif
