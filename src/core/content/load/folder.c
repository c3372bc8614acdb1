/* Which files of a content directory are read, and a word on each that is not. */
#define _DEFAULT_SOURCE /* realpath */
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/str.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"

enum { FILES_MAX = 500 };

#define WHOLE_FILE ((struct place){1, 1})

/* ---- names ---- */

static bool ends_in(const char *name, size_t len, const char *end)
{
    return len > strlen(end) && strncasecmp(name + len - strlen(end), end, strlen(end)) == 0;
}

size_t folder_stem_len(const char *name)
{
    size_t len = strlen(name);
    len -= ends_in(name, len, ".txt") ? strlen(".txt") : 0; /* Notepad adds it unseen */
    return ends_in(name, len, ".yaml")  ? len - strlen(".yaml")
           : ends_in(name, len, ".yml") ? len - strlen(".yml")
                                        : 0;
}

const char *folder_rival(const char *const *names, size_t n, const char *name)
{
    size_t stem = folder_stem_len(name);
    const char *first = NULL;
    for (size_t i = 0; i < n; i++) {
        if (folder_stem_len(names[i]) == stem && strncmp(names[i], name, stem) == 0 &&
            (first == NULL || str_equal(names[i] + stem, ".yaml"))) {
            first = names[i];
        }
    }
    return first != NULL && !str_equal(first, name) ? first : NULL;
}

/* Nobody takes these for content, or content names them. */
static bool goes_without_saying(const char *name)
{
    static const char *const ends[] = {".png", ".jpg", ".jpeg", ".wav", ".md"};
    bool is_known = strncasecmp(name, "readme", strlen("readme")) == 0 ||
                    strcasecmp(name, "thumbs.db") == 0 || strcasecmp(name, "desktop.ini") == 0;
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        is_known = is_known || ends_in(name, strlen(name), ends[i]);
    }
    return is_known;
}

struct names {
    const char **list; /* NULL: it cannot be read, see errno */
    size_t len;
};

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Sorted, without hidden ones and the locks of office programs. */
static struct names list_names(struct arena *arena, const char *path)
{
    struct names names = {0};
    DIR *dir = opendir(path);
    if (dir == NULL) {
        return names;
    }
    names.list = arena_array(arena, FILES_MAX, sizeof *names.list);
    const struct dirent *entry = readdir(dir);
    for (; entry != NULL && names.len < FILES_MAX; entry = readdir(dir)) {
        if (entry->d_name[0] != '.' && !str_starts(entry->d_name, "~$")) {
            names.list[names.len++] = arena_strdup(arena, entry->d_name);
        }
    }
    bool is_whole = entry == NULL;
    closedir(dir);
    qsort(names.list, names.len, sizeof *names.list, compare_names);
    errno = EFBIG;
    return is_whole ? names : (struct names){0};
}

bool folder_has(struct arena *arena, const char *path, const char *stem)
{
    struct names names = list_names(arena, path);
    for (size_t i = 0; i < names.len; i++) {
        if (folder_stem_len(names.list[i]) == strlen(stem) &&
            strncasecmp(names.list[i], stem, strlen(stem)) == 0) {
            return true;
        }
    }
    return false;
}

/* ---- reading ---- */

static void fail_path(struct checker *checker, struct folder_files *folder, enum status status,
                      enum msg msg)
{
    folder->status = status;
    checker->has_unread = true;
    check_say(checker, WHOLE_FILE, (int)msg);
}

static void add_file(struct checker *checker, struct folder_files *folder, const char *station)
{
    char *text = NULL;
    size_t len = 0;
    if (folder->len == FILES_MAX) {
        fail_path(checker, folder, ERR_LIMIT, MSG_FILE_TOO_MANY);
        return;
    }
    enum status status = file_read(checker->arena, checker->file, YAML_BYTES_MAX, &text, &len);
    if (status != OK) {
        fail_path(checker, folder, status,
                  status == ERR_LIMIT ? MSG_YAML_LARGE : MSG_FILE_UNREADABLE);
        return;
    }
    folder->files[folder->len++] = (struct content_file){checker->file, station, text, len};
}

static bool is_folder(const char *path)
{
    struct stat info;
    return stat(path, &info) == 0 && S_ISDIR(info.st_mode);
}

static struct names add_files(struct checker *checker, struct folder_files *folder,
                              const char *path, const char *station)
{
    struct names names = list_names(checker->arena, path);
    checker->file = path;
    if (names.list == NULL) {
        fail_path(checker, folder, errno == ENOENT || errno == ENOTDIR ? ERR_NOT_FOUND : ERR_IO,
                  errno == ENOTDIR  ? MSG_FILE_NO_FOLDER
                  : errno == ENOENT ? MSG_FILE_NOT_THERE
                  : errno == EFBIG  ? MSG_FILE_TOO_MANY
                                    : MSG_FILE_UNREADABLE);
        return (struct names){0};
    }
    for (size_t i = 0; i < names.len; i++) {
        const char *name = names.list[i], *rival = folder_rival(names.list, names.len, name);
        checker->file = arena_printf(checker->arena, "%s/%s", path, name);
        if (folder_stem_len(name) > 0 && rival == NULL) {
            add_file(checker, folder, station);
        } else if (folder_stem_len(name) > 0) {
            check_warn(checker, WHOLE_FILE, MSG_FILE_RIVAL, rival);
        } else if (is_folder(checker->file) && station[0] != '\0') {
            check_warn(checker, WHOLE_FILE, MSG_FILE_TOO_DEEP);
        } else if (!is_folder(checker->file) && !goes_without_saying(name)) {
            check_warn(checker, WHOLE_FILE, MSG_FILE_NOT_READ);
        }
    }
    return names;
}

/* What counts for every station comes before what one station adds. */
static void add_all(struct checker *checker, struct folder_files *folder, const char *dir)
{
    struct names names = add_files(checker, folder, dir, "");
    folder->has_shared = folder->len > 0;
    for (size_t i = 0; i < names.len; i++) {
        const char *inner = arena_printf(checker->arena, "%s/%s", dir, names.list[i]);
        bool is_of_sounds =
            str_equal(names.list[i], "sounds") && !folder_has(checker->arena, inner, "station");
        if (is_folder(inner) && folder_stem_len(names.list[i]) == 0 && !is_of_sounds) {
            (void)add_files(checker, folder, inner, names.list[i]);
        }
    }
}

static void add_station(struct checker *checker, struct folder_files *folder, const char *dir,
                        bool is_shared_known)
{
    char real[PATH_MAX];
    const char *whole = realpath(dir, real) != NULL ? real : dir, *slash = strrchr(whole, '/');
    const char *station = arena_strdup(checker->arena, slash != NULL ? slash + 1 : whole);
    slash = strrchr(dir, '/');
    checker->folder = slash != NULL && slash > dir && str_equal(slash + 1, station)
                          ? arena_strndup(checker->arena, dir, (size_t)(slash - dir))
                          : arena_printf(checker->arena, "%s/..", dir);
    if (!is_shared_known && folder_has(checker->arena, checker->folder, "categories")) {
        (void)add_files(checker, folder, checker->folder, "");
        folder->has_shared = true;
    }
    folder->is_of_station = true;
    (void)add_files(checker, folder, dir, station);
}

struct folder_files folder_read(struct checker *checker, const char *dir, bool is_shared_known)
{
    char *path = arena_strdup(checker->arena, dir);
    struct folder_files folder = {.files =
                                      arena_array(checker->arena, FILES_MAX, sizeof *folder.files)};
    for (size_t len = strlen(path); len > 1 && path[len - 1] == '/'; len--) {
        path[len - 1] = '\0';
    }
    checker->folder = path;
    checker->is_folder = true;
    if (folder_has(checker->arena, path, "station") &&
        !folder_has(checker->arena, path, "categories")) {
        add_station(checker, &folder, path, is_shared_known);
    } else {
        add_all(checker, &folder, path);
    }
    return folder;
}
