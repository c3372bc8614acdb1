/* Enables the locks that belong to an open file instead of a process. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include "features/health/signs.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "core/store/disk/location.h"

#define LOG_MODULE "health"
#include "base/log.h"

static struct flock describe_lock(int sign, int type)
{
    return (struct flock){.l_type = (short)type, .l_whence = SEEK_SET, .l_start = sign, .l_len = 1};
}

struct hub_signs hub_signs_read(const char *db)
{
    char path[PATH_MAX];
    location_name_file(path, db, ".lock");
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct hub_signs signs = {.is_known = fd >= 0 || errno == ENOENT};
    if (fd < 0) {
        return signs;
    }
    for (int sign = 0; sign < HUB_SIGNS; sign++) {
        struct flock lock = describe_lock(sign, F_WRLCK);
        signs.is_known = signs.is_known && fcntl(fd, F_OFD_GETLK, &lock) == 0;
        signs.is_set[sign] = signs.is_known && lock.l_type != F_UNLCK;
    }
    close(fd);
    return signs;
}

int hub_signs_open(const char *db)
{
    char path[PATH_MAX];
    location_name_file(path, db, ".lock");
    int fd = open(path, O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0) {
        LOG_WARN("%s cannot be opened, so the health checks will miss some troubles", path);
    }
    return fd;
}

void hub_sign_set(int fd, enum hub_sign sign, bool is_set)
{
    struct flock lock = describe_lock((int)sign, is_set ? F_RDLCK : F_UNLCK);
    if (fd >= 0) {
        (void)fcntl(fd, F_OFD_SETLK, &lock);
    }
}
