/* A document (features/stats/reports/document.h) as the bytes of a file. One thread at a time. */
#ifndef FEATURES_STATS_WRITERS_PAPER_H
#define FEATURES_STATS_WRITERS_PAPER_H

#include "base/buf.h"
#include "base/status.h"
#include "features/stats/reports/order.h"

/* The fonts, from the first PDF on: fontconfig does not give back all that reading them takes, so a
 * program has one press. Zeroed by its owner. */
struct press {
    struct type *type;
};
void press_fini(struct press *press);

/* Into an empty `out`. ERR_NOT_FOUND: a PDF, and the fonts are not installed. ERR_IO: a library
 * failed, or has no folder for temporary files. Each is logged; `out` is of no use then. */
enum status paper_write(struct press *press, const struct document *document,
                        enum paper_format format, struct buf *out) MUST_CHECK;
/* Its media type. */
const char *paper_type(enum paper_format format);
/* What to call its file, on any system. */
const char *paper_file_name(const struct document *document, enum paper_format format,
                            struct arena *arena);

#endif
