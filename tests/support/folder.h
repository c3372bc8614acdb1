/* A folder of its own for a test that leaves files: below TMPDIR, which ctest sets to a place in
 * memory (environment.cmake). The test removes it again. */
#ifndef SUPPORT_FOLDER_H
#define SUPPORT_FOLDER_H

#include <stdio.h>
#include <stdlib.h>

enum { FOLDER_SIZE = 128 };

static inline void folder_make(char out[FOLDER_SIZE])
{
    const char *base = getenv("TMPDIR");
    snprintf(out, FOLDER_SIZE, "%.90s/yizhan-test-XXXXXX", base != NULL ? base : "/tmp");
    if (mkdtemp(out) == NULL) {
        perror(out);
        abort();
    }
}

#endif
