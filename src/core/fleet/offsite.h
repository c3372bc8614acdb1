/* What the nightly backup last reported about its copy on another machine. */
#ifndef CORE_FLEET_OFFSITE_H
#define CORE_FLEET_OFFSITE_H

#include "core/store/store.h"

/* The key of the report in the table meta. Its value is "", "passed TIME TEXT", "failed TIME TEXT"
 * or "restored TIME TEXT". */
#define META_OFFSITE "offsite"

/* A nightly job counts as late when it has missed two nights. */
enum { BACKUP_LATE_S = 2 * DAY_S, OFFSITE_TEXT_SIZE = 448 };

/* OFFSITE_RESTORED: the hub was restored at the report's time, and no backup has reported since. */
enum offsite_state {
    OFFSITE_UNUSED,
    OFFSITE_PASSED,
    OFFSITE_FAILED,
    OFFSITE_LATE,
    OFFSITE_RESTORED
};

struct offsite_report {
    enum offsite_state state;
    instant at;
    char text[OFFSITE_TEXT_SIZE]; /* where the copy was stored, or why it failed */
};

/* These read and write the last report on the off-site backup. A success that is too old is read as
 * OFFSITE_LATE. */
struct offsite_report offsite_read(struct store *store, instant now);
enum status offsite_write(struct store *store, const struct offsite_report *report) MUST_CHECK;

/* Like offsite_read and offsite_write, for another job's report that is stored under `key` in the
 * table meta. A success older than `late_s` seconds is read as OFFSITE_LATE. */
struct offsite_report offsite_read_from(struct store *store, const char *key, instant now,
                                        int64_t late_s);
enum status offsite_write_to(struct store *store, const char *key,
                             const struct offsite_report *report) MUST_CHECK;

#endif
