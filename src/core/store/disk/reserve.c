/* for fallocate */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include "core/store/disk/reserve.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/arena.h"
#include "core/store/disk/location.h"

#define LOG_MODULE "reserve"
#include "base/log.h"

enum {
    MIB = 1 << 20,
    WHOLE_MAX = 32 * MIB,
    DISK_SHARE = 8, /* On a small disk, the reserve file takes an eighth of the disk. */
    WORK = 2 * MIB, /* This much space is kept free during a write. */
    SLACK = 64 * 1024,
    STAT_BLOCK = 512,
};

#define ENDING ".reserve"

struct disk_reserve {
    pthread_mutex_t mutex; /* protects the struct's last three fields */
    char path[PATH_MAX], log_path[PATH_MAX];
    int fd;
    int writers;
    bool is_short, has_warned;
};

struct space {
    int64_t free, held, whole;
};

/* Measures the disk's free space and the reserve file. Returns false if the file system does not
 * tell its size. */
static bool measure(const char *path, struct space *out)
{
    struct statvfs disk;
    struct stat file;
    if (statvfs(path, &disk) != 0 || disk.f_blocks == 0 || stat(path, &file) != 0) {
        return false;
    }
    int64_t share = (int64_t)(disk.f_blocks * disk.f_frsize / DISK_SHARE) / MIB * MIB;
    *out = (struct space){.free = (int64_t)(disk.f_bavail * disk.f_frsize),
                          .held = file.st_size,
                          .whole = share < WHOLE_MAX ? share : WHOLE_MAX};
    return true;
}

static bool is_short(const struct space *space)
{
    return space->free + space->held < space->whole + WORK;
}

struct reserve_state reserve_read(const char *db_path)
{
    char path[PATH_MAX];
    struct space space;
    location_name_file(path, db_path, ENDING);
    if (location_is_postgres(db_path) || !measure(path, &space)) {
        return (struct reserve_state){.exists = false};
    }
    return (struct reserve_state){true, is_short(&space), space.held, space.whole};
}

static void release(const char *path, const struct space *space, int64_t wanted)
{
    int64_t kept = space->held - (wanted - space->free);
    if (space->free < wanted && space->held > 0 && truncate(path, kept > 0 ? kept : 0) != 0) {
        LOG_ERR("%s cannot be shortened: %s", path, strerror(errno));
    }
}

void reserve_make_room(const char *db_path)
{
    char path[PATH_MAX];
    struct space space;
    location_name_file(path, db_path, ENDING);
    if (measure(path, &space)) {
        release(path, &space, 2 * (int64_t)WORK);
    }
}

static void warn_once(struct disk_reserve *reserve, const char *path, int error)
{
    if (error != ENOSPC && error != EDQUOT && error != EINTR && !reserve->has_warned) {
        LOG_WARN("no space can be reserved for alarms in %s: %s", path, strerror(error));
        reserve->has_warned = true;
    }
}

/* Reserves disk blocks for SQLite's write-ahead log. Opening the log a second time is safe, because
 * SQLite takes no lock on it that closing could lose. */
static void extend_log(struct disk_reserve *reserve, int64_t bytes)
{
    struct stat log;
    if (reserve->has_warned || stat(reserve->log_path, &log) != 0 ||
        (int64_t)log.st_blocks * STAT_BLOCK >= bytes) {
        return;
    }
    int fd = open(reserve->log_path, O_WRONLY | O_CLOEXEC);
    if (fd < 0 || fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, bytes) != 0) {
        warn_once(reserve, reserve->log_path, errno);
    }
    if (fd >= 0) {
        close(fd);
    }
}

static void refill(struct disk_reserve *reserve)
{
    struct space space;
    if (!measure(reserve->path, &space)) {
        return;
    }
    int64_t missing = space.whole - space.held, room = space.free - SLACK;
    int64_t added = missing < room ? missing : room;
    int error = added > 0 ? posix_fallocate(reserve->fd, space.held, added) : 0;
    if (error != 0) {
        warn_once(reserve, reserve->path, error);
    }
    /* Space is preallocated for SQLite's write-ahead log only if that does not make the disk run
     * short. */
    if (room - missing > WORK + space.whole / 2) {
        extend_log(reserve, space.whole / 2);
    }
}

struct disk_reserve *reserve_open(const char *db_path)
{
    if (location_is_postgres(db_path)) {
        return nullptr;
    }
    struct disk_reserve *reserve = xalloc(sizeof *reserve);
    location_name_file(reserve->path, db_path, ENDING);
    location_name_file(reserve->log_path, db_path, "-wal");
    reserve->fd = open(reserve->path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (reserve->fd < 0) {
        LOG_ERR("%s cannot be made, so a full disk will stop alarms: %s", reserve->path,
                strerror(errno));
        free(reserve);
        return nullptr;
    }
    pthread_mutex_init(&reserve->mutex, nullptr);
    return reserve;
}

void reserve_close(struct disk_reserve *reserve)
{
    if (reserve != nullptr) {
        close(reserve->fd);
        pthread_mutex_destroy(&reserve->mutex);
        free(reserve);
    }
}

static void log_change(struct disk_reserve *reserve, const struct space *space)
{
    if (is_short(space) && !reserve->is_short) {
        LOG_ERR("the disk is full, so the hub stores only what alarms need, using its reserve of "
                "%" PRId64 " MiB; make room on the disk",
                space->held / MIB);
    } else if (!is_short(space) && reserve->is_short) {
        LOG_INFO("the disk has room again, so the hub stores everything and renews its reserve");
    }
    reserve->is_short = is_short(space);
}

bool reserve_enter(struct disk_reserve *reserve)
{
    struct space space;
    if (reserve == nullptr) {
        return false;
    }
    pthread_mutex_lock(&reserve->mutex);
    reserve->writers++;
    bool is_known = measure(reserve->path, &space);
    if (is_known) {
        log_change(reserve, &space);
        release(reserve->path, &space, WORK);
    }
    pthread_mutex_unlock(&reserve->mutex);
    return is_known && is_short(&space);
}

void reserve_leave(struct disk_reserve *reserve)
{
    if (reserve == nullptr) {
        return;
    }
    pthread_mutex_lock(&reserve->mutex);
    if (--reserve->writers == 0) {
        refill(reserve);
    }
    pthread_mutex_unlock(&reserve->mutex);
}

bool reserve_covers(enum op_kind kind)
{
    switch (kind) {
    case OP_SOS:
    case OP_SOS_OFF:
    case OP_WHISTLE:
    case OP_ALARM_TAKE:
    case OP_ALARM_ARRIVE:
    case OP_ALARM_CLOSE:
    case OP_RESPOND:
    case OP_REACH:
    case OP_CARE_ENTER:
    case OP_CARE_LOOK:
    case OP_OPEN:
    case OP_TAKE:
        return true;
    default:
        return false;
    }
}
