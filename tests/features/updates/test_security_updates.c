/* Tests when a machine that runs the project's disk image is reported as no longer getting security
 * updates. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include <fcntl.h>
#include <ftw.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/scope.h"
#include "features/updates/security_updates.h"
#include "support/check.h"
#include "support/folder.h"

constexpr int NOW = 1800000000;

#define SOURCES "etc/apt/sources.list"
#define LISTS "var/lib/apt/lists/mirror_debian"
#define HEAD "# Each boot writes this file.\n"
#define MIRROR HEAD "deb http://mirror/debian-security bookworm-security main\n"

static void put_file(const char *root, const char *name, const char *text, int days_ago)
{
    SCOPED_ARENA arena = {};
    char *path = arena_printf(&arena, "%s/%s", root, name);
    for (char *slash = path + strlen(root); (slash = strchr(slash + 1, '/')) != nullptr;) {
        *slash = '\0';
        (void)mkdir(path, 0700);
        *slash = '/';
    }
    const struct timespec at = {.tv_sec = NOW - days_ago * (instant)DAY_S};
    CHECK_INT(file_replace(path, text, strlen(text), 0644), OK);
    CHECK_INT(utimensat(AT_FDCWD, path, (struct timespec[]){at, at}, 0), 0);
}

static int remove_entry(const char *path, [[maybe_unused]] const struct stat *info,
                        [[maybe_unused]] int kind, [[maybe_unused]] struct FTW *walk)
{
    return remove(path);
}

int main(void)
{
    char root[FOLDER_SIZE];
    folder_make(root);
    put_file(root, SOURCES, MIRROR, 100);
    /* A machine that is not the project's disk image is left to its owner, so it is never
     * reported. */
    CHECK(!security_updates_are_overdue(root, NOW));

    put_file(root, "usr/local/lib/yizhan-image/upkeep.py", "", 100);
    CHECK(security_updates_are_overdue(root, NOW));
    put_file(root, SOURCES, HEAD, 100);
    /* an image built with MIRROR=none has no package source, and is not reported */
    CHECK(!security_updates_are_overdue(root, NOW));
    put_file(root, SOURCES, MIRROR, 13);
    CHECK(!security_updates_are_overdue(root, NOW));

    put_file(root, SOURCES, MIRROR, 100);
    put_file(root, LISTS "_dists_bookworm_InRelease", "", 1);
    CHECK(security_updates_are_overdue(root, NOW));
    put_file(root, LISTS "-security_dists_bookworm-security_InRelease", "", 7);
    CHECK(!security_updates_are_overdue(root, NOW));
    CHECK(security_updates_are_overdue(root, NOW + 8 * DAY_S));
    CHECK_INT(nftw(root, remove_entry, 8, FTW_DEPTH | FTW_PHYS), 0);
    return check_done();
}
