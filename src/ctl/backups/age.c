#include "ctl/backups/age.h"

#include <inttypes.h>

#include "core/store/journal/journal.h"
#include "ctl/common/ctl.h"

enum { OFFERED_DAYS = 45 }; /* assets/manual/protocol.md, “After a restore” */

static void put_count(struct buf *out, int64_t n, const char *noun)
{
    buf_printf(out, "%" PRId64 " %s%s", n, noun, n == 1 ? "" : "s");
}

static void put_span(struct buf *out, int64_t seconds)
{
    if (seconds >= 2 * DAY_S) {
        put_count(out, seconds / DAY_S, "day");
    } else if (seconds >= 2 * HOUR_S) {
        put_count(out, seconds / HOUR_S, "hour");
    } else if (seconds >= MINUTE_S) {
        put_count(out, seconds / MINUTE_S, "minute");
    } else {
        buf_puts(out, "less than a minute");
    }
}

void age_put_copy(struct store *store, instant now, struct buf *out)
{
    char when[CTL_TIME_SIZE];
    instant at = journal_last_at(store);
    if (at == 0) {
        buf_puts(out, "the copy contains no changes yet\n");
        return;
    }
    ctl_format_time(at, when);
    buf_printf(out, "the copy's last change was at %s, ", when);
    if (at > now + MINUTE_S) {
        /* The number of a new TLS key is the clock's. */
        buf_puts(out, "which is ahead of this machine's clock: correct the clock before starting "
                      "the hub, or kiosks may refuse the hub\n");
    } else {
        put_span(out, now - at);
        buf_puts(out, " ago\n");
    }
}

void age_put_against(struct store *store, const char *path, const char *what, struct buf *out)
{
    struct journal_lack lack = {0};
    instant at = journal_last_at(store);
    if (journal_count_lack(store, path, &lack) != OK) {
        buf_printf(out, "%s cannot be read, so the copy cannot be compared with it\n", what);
        return;
    }
    int64_t lacking = lack.of_kiosks + lack.of_hub;
    bool is_newer = at > lack.last_at;
    buf_puts(out, "the copy is ");
    if (lacking == 0 && at == lack.last_at) {
        buf_puts(out, "as new as ");
    } else {
        if (at != 0 && lack.last_at != 0) {
            put_span(out, is_newer ? at - lack.last_at : lack.last_at - at);
            buf_putc(out, ' ');
        }
        buf_puts(out, is_newer ? "newer than " : "older than ");
    }
    buf_puts(out, what);
    if (lacking > 0) {
        buf_puts(out, ", and lacks ");
        put_count(out, lacking, "change");
        buf_puts(out, " from it");
    }
    buf_putc(out, '\n');
}

void age_put_rest(struct store *store, const char *replaced, bool goes_on, instant now,
                  struct buf *out)
{
    char when[CTL_TIME_SIZE];
    struct journal_lack lack = {0};
    instant at = journal_last_at(store);
    ctl_format_time(at, when);
    if (replaced != NULL && journal_count_lack(store, replaced, &lack) == OK) {
        bool lacks = lack.of_kiosks + lack.of_hub > 0;
        if (!lacks && goes_on) {
            buf_puts(out, "nothing from the replaced database is lost\n");
            return;
        }
        if (lacks) {
            buf_printf(out,
                       "changes from the replaced database that are still missing: %" PRId64
                       " made at kiosks, %" PRId64 " at the hub\n",
                       lack.of_kiosks, lack.of_hub);
        }
    }
    buf_printf(out,
               "kiosks automatically resend the changes made on them %s%s; repeat any later "
               "changes made with yizhanctl or on the staff web page, such as retiring a kiosk\n",
               at != 0 ? "after " : "so far", at != 0 ? when : "");
    if (at != 0 && now - at > (int64_t)OFFERED_DAYS * DAY_S) {
        buf_printf(out,
                   "kiosks keep their changes for only %d days, so older changes that the copy "
                   "lacks are lost: restore a newer copy if there is one\n",
                   OFFERED_DAYS);
    }
}
