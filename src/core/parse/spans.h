/* The hours of one day as people write them: "8:30–12:00 14:00–17:30", "9点到下午5点" or "全天". */
#ifndef CORE_PARSE_SPANS_H
#define CORE_PARSE_SPANS_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/domain/opening.h"
#include "core/i18n/text.h"

/* Parses one day's hours. Returns NULL on success. Otherwise returns a static sentence that says
 * what is wrong, and *out has no spans. An empty text means no hours. */
const char *spans_read(const char *text, enum lang lang, struct opening_day *out);
/* Like spans_read, but returns the problem as a message id, or MSG_COUNT on success. */
enum msg spans_find_problem(const char *text, struct opening_day *out);
/* Returns a text that spans_read reads as the same day. `dash` is "-" or "–". */
const char *spans_write(struct arena *arena, const struct opening_day *day, const char *dash);

#endif
