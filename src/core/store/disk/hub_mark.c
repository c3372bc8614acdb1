#include "core/store/disk/hub_mark.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/store/disk/location.h"

#define INSTALLED_DB "/var/lib/yizhan-hub/hub.db"

struct hub_mark {
    const char *path; /* the marker file that shows that this hub has run before, or NULL */
    /* The database's absolute path, which is written into the marker file. It is NULL for a hub
     * installed in /var/lib/yizhan-hub, whose marker file is empty. */
    const char *db;
};

static struct hub_mark find_mark(const char *db, const char *content, struct arena *arena)
{
    char folder[PATH_MAX];
    if (location_is_url(db)) {
        return (struct hub_mark){};
    }
    if (db[0] != '/' && getcwd(folder, sizeof folder) != nullptr) {
        db = arena_printf(arena, "%s/%s", folder, db + (str_starts(db, "./") ? 2 : 0));
    }
    int root_len = (int)strlen(db) - (int)strlen(INSTALLED_DB);
    if (root_len >= 0 && str_equal(db + root_len, INSTALLED_DB) &&
        access(arena_printf(arena, "%.*s/etc/yizhan/hub.conf", root_len, db), F_OK) == 0) {
        return (struct hub_mark){arena_printf(arena, "%.*s/etc/yizhan/hub-has-run", root_len, db),
                                 nullptr};
    }
    return (struct hub_mark){
        content != nullptr ? arena_printf(arena, "%s/.hub-has-run", content) : nullptr, db};
}

static bool is_set(struct hub_mark mark, struct arena *arena)
{
    char *text = nullptr;
    size_t len = 0;
    if (mark.path == nullptr || mark.db == nullptr) {
        return mark.path != nullptr && access(mark.path, F_OK) == 0;
    }
    return file_read(arena, mark.path, PATH_MAX, &text, &len) == OK && str_equal(text, mark.db);
}

enum status hub_mark_write(const char *db, const char *content)
{
    SCOPED_ARENA arena = {};
    struct hub_mark mark = find_mark(db, content, &arena);
    const char *text = mark.db != nullptr ? mark.db : "";
    enum status status = OK;
    if (mark.path != nullptr && !is_set(mark, &arena)) {
        status = file_replace(mark.path, text, strlen(text), 0644);
        /* The hub's user must be able to read the file even if root wrote it. */
        (void)chmod(mark.path, 0644);
    }
    return status;
}

enum status hub_mark_check(const char *db, const char *content, char *why, size_t why_size)
{
    struct stat info;
    /* An empty file counts as missing, because SQLite would open it as a new database. */
    if (location_is_url(db) || (stat(db, &info) == 0 ? info.st_size > 0 : errno == EACCES)) {
        return OK;
    }
    SCOPED_ARENA arena = {};
    struct hub_mark mark = find_mark(db, content, &arena);
    const char *journal = arena_printf(&arena, "%s.journal", db);
    enum status status = ERR_NOT_FOUND;
    if (access(journal, F_OK) == 0) {
        snprintf(why, why_size,
                 "the database %.200s is missing or empty, but its journal %.200s exists: restore "
                 "a backup with yizhanctl restore, or move the journal away to start with an empty "
                 "database",
                 db, journal);
    } else if (is_set(mark, &arena)) {
        snprintf(why, why_size,
                 "the database %.200s is missing or empty, but this hub has run before: mount its "
                 "disk, or restore a backup with yizhanctl restore. To start a new station "
                 "instead, delete %.200s",
                 db, mark.path);
    } else {
        status = OK;
    }
    return status;
}
