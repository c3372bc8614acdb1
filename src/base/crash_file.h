/* Reads the reports that base/crash.h has left. */
#ifndef BASE_CRASH_FILE_H
#define BASE_CRASH_FILE_H

#include "base/arena.h"
#include "base/instant.h"

struct crashes {
    int64_t count; /* If it is 0, the rest is not set. The rest is about the last crash. */
    instant at;
    const char *summary; /* the signal, the version and the place */
    const char *report;
};

/* People are told of a crash for a day. */
bool crash_is_recent(instant at, instant now);
struct crashes crash_file_read_recent(struct arena *arena, const char *path, instant now);
/* Drops the oldest reports of a file that has grown large. */
void crash_file_trim(const char *path);

#endif
