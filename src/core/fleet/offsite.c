#include "core/fleet/offsite.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"

struct offsite_report offsite_read_from(struct store *store, const char *key, instant now,
                                        int64_t late_s)
{
    struct offsite_report report = {.state = OFFSITE_UNUSED};
    char value[META_VALUE_MAX], *text = nullptr;
    if (!store_meta_get(store, key, value, sizeof value) || value[0] == '\0') {
        return report;
    }
    report.at = strtoll(value + strcspn(value, " "), &text, 10);
    (void)str_copy(report.text, sizeof report.text, text + strspn(text, " "));
    /* A time that a wrong clock has put far ahead must not count as recent for years. */
    bool is_recent = report.at > now - late_s && report.at < now + late_s;
    if (str_starts(value, "restored ")) {
        report.state = OFFSITE_RESTORED;
    } else if (str_starts(value, "passed ")) {
        report.state = is_recent ? OFFSITE_PASSED : OFFSITE_LATE;
    } else {
        report.state = OFFSITE_FAILED;
    }
    return report;
}

static const char *stored_word(enum offsite_state state)
{
    switch (state) {
    case OFFSITE_RESTORED:
        return "restored";
    case OFFSITE_FAILED:
        return "failed";
    default:
        return "passed";
    }
}

enum status offsite_write_to(struct store *store, const char *key,
                             const struct offsite_report *report)
{
    char value[META_VALUE_MAX] = "";
    if (report->state != OFFSITE_UNUSED) {
        (void)snprintf(value, sizeof value, "%s %" PRId64 " %s", stored_word(report->state),
                       report->at, report->text);
    }
    return store_meta_set(store, key, value);
}

struct offsite_report offsite_read(struct store *store, instant now)
{
    return offsite_read_from(store, META_OFFSITE, now, BACKUP_LATE_S);
}

enum status offsite_write(struct store *store, const struct offsite_report *report)
{
    return offsite_write_to(store, META_OFFSITE, report);
}
