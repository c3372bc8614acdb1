/* Runs the preview program once. It is started without a shell, gets an empty environment, and
 * inherits none of the hub's files or sockets. */
#ifndef HUB_PREVIEW_PROGRAM_H
#define HUB_PREVIEW_PROGRAM_H

#include "base/buf.h"
#include "base/env.h"

enum { PREVIEW_LIMIT_MS = 20000, PREVIEW_OUTPUT_MAX = 16 << 20 };

enum preview_outcome {
    PREVIEW_DONE,
    PREVIEW_MISSING, /* The program is not installed. */
    PREVIEW_FAILED,  /* It failed or took too long, and the log says why. */
    PREVIEW_BUSY,    /* Too many previews are being drawn. */
    PREVIEW_UNKNOWN, /* The member has no such preview, or no longer has it. */
};

/* `words` is the program's path and its arguments, with NULL after them. The program reads `input`,
 * and its output is appended to `out`. */
enum preview_outcome preview_program_run(const struct env *env, const char *const *words,
                                         const char *input, struct buf *out);

#endif
