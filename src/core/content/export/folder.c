/* The directory of an export: what is in it, and changing that. */
#define _DEFAULT_SOURCE /* realpath */
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/str.h"
#include "core/content/export/parts.h"

void export_names_add(struct arena *arena, struct export_names *names, const char *name)
{
    if ((names->len & (names->len - 1)) == 0) { /* full at every power of two */
        const char **list = arena_array(arena, 2 * names->len + 1, sizeof *list);
        for (size_t i = 0; i < names->len; i++) {
            list[i] = names->list[i];
        }
        names->list = list;
    }
    names->list[names->len++] = name;
}

/* ---- reading ---- */

struct listing {
    struct arena *arena;
    struct export_names paths, stations; /* of each file */
    struct export_result *out;
};

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void fail_path(struct listing *listing, const char *path, const char *why)
{
    export_names_add(listing->arena, &listing->out->problems,
                     arena_printf(listing->arena, "%s: cannot be read (%s)", path, why));
}

/* Sorted, without hidden ones. False: see errno. */
static bool list_names(struct arena *arena, const char *path, struct export_names *yaml,
                       struct export_names *others)
{
    DIR *dir = opendir(path);
    if (dir == NULL) {
        return false;
    }
    for (const struct dirent *entry = readdir(dir); entry != NULL; entry = readdir(dir)) {
        if (entry->d_name[0] != '.' && !str_starts(entry->d_name, "~$")) {
            export_names_add(arena, folder_stem_len(entry->d_name) > 0 ? yaml : others,
                             arena_strdup(arena, entry->d_name));
        }
    }
    closedir(dir);
    if (yaml->len > 0) {
        qsort(yaml->list, yaml->len, sizeof *yaml->list, compare_names);
    }
    if (others->len > 0) {
        qsort(others->list, others->len, sizeof *others->list, compare_names);
    }
    return true;
}

/* Returns the names of what else is in it. */
static struct export_names add_folder(struct listing *listing, const char *path,
                                      const char *station)
{
    struct export_names yaml = {0}, others = {0};
    if (!list_names(listing->arena, path, &yaml, &others) && errno != ENOENT) {
        fail_path(listing, path, strerror(errno));
    }
    for (size_t i = 0; i < yaml.len; i++) {
        if (folder_rival(yaml.list, yaml.len, yaml.list[i]) != NULL) {
            continue;
        }
        export_names_add(listing->arena, &listing->paths,
                         arena_printf(listing->arena, "%s/%s", path, yaml.list[i]));
        export_names_add(listing->arena, &listing->stations, station);
    }
    return others;
}

static bool has_name(const struct export_names *names, const char *name)
{
    for (size_t i = 0; i < names->len; i++) {
        if (str_equal(names->list[i], name)) {
            return true;
        }
    }
    return false;
}

enum status export_list(struct arena *arena, const char *dir, const struct export_names *known,
                        struct content_file **files, size_t *files_len, struct export_result *out)
{
    struct listing listing = {.arena = arena, .out = out};
    if (folder_has(arena, dir, "station")) {
        export_names_add(
            arena, &out->problems,
            arena_printf(
                arena, "%s is one station's folder; expected the content directory above it", dir));
    }
    struct export_names folders = add_folder(&listing, dir, "");
    for (size_t i = 0; i < folders.len; i++) {
        const char *name = folders.list[i], *path = arena_printf(arena, "%s/%s", dir, name);
        struct export_names yaml = {0}, others = {0};
        if (has_name(known, name)) {
            (void)add_folder(&listing, path, name);
        } else if (list_names(arena, path, &yaml, &others) && yaml.len > 0) {
            export_names_add(arena, &out->strangers, name);
        }
    }
    *files_len = listing.paths.len;
    *files = arena_array(arena, *files_len, sizeof **files);
    for (size_t i = 0; i < *files_len; i++) {
        char *text = NULL;
        size_t len = 0;
        enum status status = file_read(arena, listing.paths.list[i], YAML_BYTES_MAX, &text, &len);
        if (status != OK) {
            fail_path(&listing, listing.paths.list[i], status_text(status));
        }
        (*files)[i] =
            (struct content_file){listing.paths.list[i], listing.stations.list[i], text, len};
    }
    return out->problems.len > 0 ? ERR_IO : OK;
}

/* ---- writing ---- */

/* Whoever could read and write the directory still can, also after root has exported into it. As
 * far as the file system and our rights allow: the content is what counts. */
static void give_rights(const char *path, const struct stat *like, mode_t mask)
{
    if (chown(path, like->st_uid, like->st_gid) != 0 && chown(path, (uid_t)-1, like->st_gid) != 0) {
        mask &= (mode_t)~S_IWGRP; /* it is another group's now */
    }
    (void)chmod(path, like->st_mode & mask);
}

/* The folder that path stands in, made if need be; like the one above it for so many levels. */
static bool make_folder_of(const char *path, int levels, struct stat *info)
{
    char folder[PATH_MAX];
    struct stat above;
    if (!str_copy(folder, sizeof folder, path)) {
        return false;
    }
    char *slash = strrchr(folder, '/');
    if (slash == NULL || slash == folder) {
        return stat(slash == NULL ? "." : "/", info) == 0;
    }
    *slash = '\0';
    if (stat(folder, info) == 0) {
        return true;
    }
    if (!make_folder_of(folder, levels - 1, &above) ||
        (mkdir(folder, 0777) != 0 && errno != EEXIST) || file_sync_folder(folder) != OK) {
        return false;
    }
    if (levels > 0) {
        give_rights(folder, &above, 02775);
    }
    return stat(folder, info) == 0;
}

enum status export_write(const struct content_file *change)
{
    char real[PATH_MAX];
    struct stat like;
    if (change->text == NULL) {
        return unlink(change->path) == 0 ? file_sync_folder(change->path) : ERR_IO;
    }
    /* A link stays one. */
    bool is_there = realpath(change->path, real) != NULL && stat(real, &like) == 0;
    const char *path = is_there ? real : change->path;
    if (!is_there && !make_folder_of(path, change->station[0] != '\0', &like)) {
        return ERR_IO;
    }
    enum status status = file_replace(path, change->text, change->len, 0600);
    if (status == OK) {
        give_rights(path, &like, is_there ? 0777 : 0664);
    }
    return status;
}
