/* The last lines of the kiosk's own log, for remote help. The kiosk's user cannot read the system's
 * journal, so the lines are also kept in the file `recent.log` of the data directory. Ticket
 * numbers and long runs of digits are replaced by asterisks before a line is kept. */
#ifndef KIOSK_RECENT_LOG_H
#define KIOSK_RECENT_LOG_H

#include "base/buf.h"

struct recent_log;

/* Collects every line that is logged from now on, at first in memory only. */
struct recent_log *recent_log_start(void);
/* Loads the lines of earlier runs from the file, in front of the lines collected so far, and keeps
 * the file up to date from now on. */
void recent_log_use_file(struct recent_log *log, const char *dir);
/* Adds lines to the recent log without masking ticket numbers and runs of digits. The text must
 * hold nothing personal. */
void recent_log_add(struct recent_log *log, const char *text);
/* Appends the recent log to `out`, as whole lines of valid UTF-8 and at most REMOTE_LOG_MAX
 * bytes. */
void recent_log_read(struct recent_log *log, struct buf *out);
/* Stops collecting and frees the recent log. Call it when no other thread logs any more. */
void recent_log_end(struct recent_log *log);

#endif
