#include "features/updates/security_updates.h"

#include <dirent.h>
#include <fnmatch.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/file.h"
#include "base/later.h"
#include "base/scope.h"

constexpr int SOURCES_MAX = 4096;

/* Returns the modification time of etc/apt/sources.list, which is when the present APT mirror was
 * set, or 0 if the file names no mirror. */
static instant find_mirror_named_at(const char *root, struct arena *arena)
{
    const char *path = arena_printf(arena, "%s/etc/apt/sources.list", root);
    char *text = nullptr;
    size_t len = 0;
    struct stat file;
    bool has_mirror = file_read(arena, path, SOURCES_MAX, &text, &len) == OK &&
                      strstr(text, "\ndeb ") != nullptr && stat(path, &file) == 0;
    return has_mirror ? file.st_mtime : 0;
}

/* Returns the modification time of the newest package list, or 0 if there is none. APT gives each
 * list the time that it has on the mirror. */
static instant find_newest_list(const char *root, struct arena *arena)
{
    DIR *folder = opendir(arena_printf(arena, "%s/var/lib/apt/lists", root));
    instant newest = 0;
    if (folder == nullptr) {
        return 0;
    }
    for (const struct dirent *entry; (entry = readdir(folder)) != nullptr;) {
        struct stat file;
        if (fnmatch("*-security_*Release", entry->d_name, 0) == 0 &&
            fstatat(dirfd(folder), entry->d_name, &file, 0) == 0) {
            newest = later_of(newest, file.st_mtime);
        }
    }
    closedir(folder);
    return newest;
}

bool security_updates_are_overdue(const char *root, instant now)
{
    SCOPED_ARENA arena = {};
    bool is_image = access(arena_printf(&arena, "%s/usr/local/lib/yizhan-image", root), F_OK) == 0;
    instant since = is_image ? find_mirror_named_at(root, &arena) : 0;
    if (since != 0) {
        instant listed_at = find_newest_list(root, &arena);
        since = listed_at != 0 ? listed_at : since;
    }
    return since != 0 && now - since > SECURITY_UPDATES_OVERDUE_DAYS * (instant)DAY_S;
}
