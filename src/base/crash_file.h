/* Reads the reports that base/crash.h has left. */
#ifndef BASE_CRASH_FILE_H
#define BASE_CRASH_FILE_H

#include "base/arena.h"
#include "base/instant.h"

struct crashes {
    /* The number of crashes. The other fields describe the last crash, and are not set if this is
     * 0. */
    int64_t count;
    instant at;
    /* the signal, the program's version, and the route or screen that crashed */
    const char *summary;
    const char *report;
};

/* Returns whether a crash is less than a day old, which is how long users are told of it. */
bool crash_is_recent(instant at, instant now);
struct crashes crash_file_read_recent(struct arena *arena, const char *path, instant now);
/* Drops the oldest reports of a file that has grown large. */
void crash_file_trim(const char *path);

#endif
