#include "core/fleet/safekeeping.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/lock.h"
#include "core/store/disk/location.h"

bool restore_loss_read(struct store *store, instant now, struct restore_loss *out)
{
    char value[META_VALUE_MAX], *rest = value;
    *out = (struct restore_loss){};
    if (!store_meta_get(store, META_RESTORE_LOSS, value, sizeof value)) {
        return false;
    }
    out->restored_at = strtoll(rest, &rest, 10);
    out->from = strtoll(rest, &rest, 10);
    out->to = strtoll(rest, &rest, 10);
    out->is_counted = strtoll(rest, &rest, 10) != 0;
    out->bookings = strtoll(rest, &rest, 10);
    out->requests = strtoll(rest, &rest, 10);
    out->others = strtoll(rest, &rest, 10);
    return out->restored_at > now - RESTORE_LOSS_SHOWN_S &&
           out->restored_at < now + RESTORE_LOSS_SHOWN_S;
}

enum status restore_loss_write(struct store *store, const struct restore_loss *loss)
{
    char value[META_VALUE_MAX];
    (void)snprintf(value, sizeof value,
                   "%" PRId64 " %" PRId64 " %" PRId64 " %d %" PRId64 " %" PRId64 " %" PRId64,
                   loss->restored_at, loss->from, loss->to, loss->is_counted, loss->bookings,
                   loss->requests, loss->others);
    return store_meta_set(store, META_RESTORE_LOSS, value);
}

instant journal_set_aside_at(const char *db_path)
{
    char path[PATH_MAX];
    struct stat file;
    location_name_file(path, db_path, JOURNAL_DAMAGED_ENDING);
    return stat(path, &file) == 0 ? file.st_mtime : 0;
}

struct offsite_report journal_copy_read(struct store *store, instant now)
{
    return offsite_read_from(store, META_JOURNAL_COPY, now, JOURNAL_COPY_LATE_S);
}

enum status journal_copy_write(struct store *store, const struct offsite_report *report)
{
    return offsite_write_to(store, META_JOURNAL_COPY, report);
}

static instant read_time(struct store *store, const char *key)
{
    char value[META_VALUE_MAX];
    return store_meta_get(store, key, value, sizeof value) ? strtoll(value, nullptr, 10) : 0;
}

bool backup_lacks_keys(struct store *store)
{
    instant at = read_time(store, META_KEYLESS_AT);
    return at != 0 && at == read_time(store, "backed_up_at");
}

enum status backup_note_keys(struct store *store, instant at, bool has_keys)
{
    char value[32];
    (void)snprintf(value, sizeof value, "%" PRId64, has_keys ? 0 : at);
    return store_meta_set(store, META_KEYLESS_AT, value);
}

bool leader_is_here(const char *db_path)
{
    char path[PATH_MAX];
    int lock = -1;
    location_name_file(path, db_path, LEADING_ENDING);
    bool is_locked = access(path, F_OK) == 0 && lock_take(path, &lock) == ERR_BUSY;
    lock_release(lock);
    return is_locked;
}
