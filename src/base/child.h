/* Runs one of the project's helper programs once. It is started without a shell, gets an empty
 * environment, and inherits none of the caller's files or sockets. Any thread may call this. */
#ifndef BASE_CHILD_H
#define BASE_CHILD_H

#include "base/buf.h"
#include "base/env.h"
#include "base/status.h"

enum { CHILD_LIMIT_MS = 20000 };

struct child_task {
    const char *const *words; /* the program's path and its arguments, with NULL after them */
    const char *input;
    size_t input_len, output_max;
};

/* Appends the program's output to `out`, and logs any failure. The result is ERR_NOT_FOUND if the
 * program is not installed, ERR_IO if it cannot be started, ERR_LIMIT if it took too long or wrote
 * too much, and ERR_PARSE if it failed or crashed. */
enum status child_run(const struct env *env, struct child_task task, struct buf *out) MUST_CHECK;

#endif
