#include "core/store/disk/damage.h"

#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "core/store/disk/location.h"
#include "core/store/disk/reserve.h"

#define LOG_MODULE "store"
#include "base/log.h"

/* A disk counts as low when its free space is below both LOW_BYTES and LOW_PERCENT. */
#define FULL_BYTES (UINT64_C(1) << 20)
#define LOW_BYTES (UINT64_C(1) << 30)
constexpr int LOW_PERCENT = 5;

static void note_path(const char *db_path, char out[PATH_MAX])
{
    location_name_file(out, db_path, ".damage");
}

void damage_note(const char *db_path, const char *reason)
{
    char path[PATH_MAX];
    note_path(db_path, path);
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    if (fd < 0) {
        return; /* The damage marker file exists already, or this user may not create it. */
    }
    /* A failed write is only logged, because even an empty file marks the damage on a full disk. */
    if (write(fd, reason, strlen(reason)) < 0) {
        LOG_WARN("cannot write the details into %s", path);
    }
    close(fd);
}

bool damage_is_noted(const char *db_path)
{
    char path[PATH_MAX];
    note_path(db_path, path);
    return access(path, F_OK) == 0;
}

void damage_forget(const char *db_path)
{
    char path[PATH_MAX];
    note_path(db_path, path);
    unlink(path);
}

bool damage_read(const char *db_path, char out[DAMAGE_REASON_SIZE])
{
    char path[PATH_MAX];
    if (!damage_is_noted(db_path)) {
        return false;
    }
    note_path(db_path, path);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t len = fd >= 0 ? read(fd, out, DAMAGE_REASON_SIZE - 1) : 0;
    if (len > 0) {
        out[len] = '\0';
    } else {
        (void)snprintf(out, DAMAGE_REASON_SIZE, "a part of it cannot be read");
    }
    if (fd >= 0) {
        close(fd);
    }
    return true;
}

void damage_advise(const char *db_path, const char *reason, char *out, size_t size)
{
    (void)snprintf(out, size,
                   "the database is damaged (%.200s); stop the hub, restore the newest backup with "
                   "yizhanctl restore BACKUP --db %.200s, and have the disk checked",
                   reason, db_path);
}

static enum fault find_disk_fault(const char *db_path)
{
    struct statvfs disk;
    /* No fault is reported if the disk cannot be measured. Some file systems report a size of 0. */
    if (location_is_postgres(db_path) || statvfs(db_path, &disk) != 0 || disk.f_blocks == 0) {
        return FAULT_NONE;
    }
    uint64_t bytes = (uint64_t)disk.f_bavail * disk.f_frsize;
    if (bytes < FULL_BYTES || reserve_read(db_path).is_short) {
        return FAULT_DISK_FULL;
    }
    bool is_low = bytes < LOW_BYTES && disk.f_bavail < disk.f_blocks / 100 * LOW_PERCENT;
    return is_low ? FAULT_DISK_LOW : FAULT_NONE;
}

enum fault fault_find(const char *db_path, char advice[DAMAGE_ADVICE_SIZE])
{
    char reason[DAMAGE_REASON_SIZE];
    enum fault fault = damage_read(db_path, reason) ? FAULT_DAMAGED : find_disk_fault(db_path);
    if (advice != nullptr && fault == FAULT_DAMAGED) {
        damage_advise(db_path, reason, advice, DAMAGE_ADVICE_SIZE);
    } else if (advice != nullptr && fault != FAULT_NONE) {
        (void)snprintf(advice, DAMAGE_ADVICE_SIZE,
                       "the database's disk is %s; make room on it, for example by deleting old "
                       "backups, but delete no file whose name starts with %.200s",
                       fault == FAULT_DISK_FULL ? "full" : "nearly full", db_path);
    }
    return fault;
}

const char *fault_public_advice(enum fault fault)
{
    return fault == FAULT_DAMAGED
               ? "the database is damaged; restore the newest backup with yizhanctl restore\n"
               : "the database's disk is full; make room on it\n";
}

const char *fault_name(enum fault fault)
{
    static const char *const names[] = {[FAULT_NONE] = nullptr,
                                        [FAULT_DISK_LOW] = "hub_disk_low",
                                        [FAULT_DISK_FULL] = "hub_disk_full",
                                        [FAULT_DAMAGED] = "hub_damaged"};
    return names[fault];
}
