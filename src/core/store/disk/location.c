#include "core/store/disk/location.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"

bool location_is_url(const char *db)
{
    return str_starts(db, "postgresql://") || str_starts(db, "postgres://");
}

/* Reads the first line of the file `db`, which may hold a PostgreSQL URL. Returns false if the file
 * is missing, empty, or large enough to be a SQLite database. */
static bool read_line(const char *db, char out[LOCATION_URL_SIZE])
{
    static const char byte_order_mark[] = "\xef\xbb\xbf";
    char text[LOCATION_URL_SIZE] = "";
    struct stat info;
    /* The size is checked first, because a SQLite file must not be opened here: closing it would
     * drop this process's locks on it. */
    if (stat(db, &info) != 0 || !S_ISREG(info.st_mode) || info.st_size == 0 ||
        info.st_size >= LOCATION_URL_SIZE) {
        return false;
    }
    int fd = open(db, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    bool is_read = read(fd, text, sizeof text - 1) > 0;
    close(fd);
    char *line = text + (str_starts(text, byte_order_mark) ? strlen(byte_order_mark) : 0);
    line += strspn(line, " \t\r\n");
    size_t len = strcspn(line, "\r\n");
    while (len > 0 && (line[len - 1] == ' ' || line[len - 1] == '\t')) {
        len--;
    }
    line[len] = '\0';
    return is_read && str_copy(out, LOCATION_URL_SIZE, line);
}

bool location_find_url(const char *db, char url[LOCATION_URL_SIZE])
{
    return location_is_url(db) ? str_copy(url, LOCATION_URL_SIZE, db)
                               : read_line(db, url) && location_is_url(url);
}

bool location_is_postgres(const char *db)
{
    char url[LOCATION_URL_SIZE];
    return location_find_url(db, url);
}

const char *location_check(const char *db)
{
    char line[LOCATION_URL_SIZE];
    if (read_line(db, line) && !location_is_url(line) && strpbrk(line, "/@=#") != nullptr &&
        utf8_is_valid(line, strlen(line))) {
        return "the file is not a database; expected postgresql://USER@HOST/DATABASE on its first line";
    }
    bool is_no_path = strstr(db, "://") != nullptr || strstr(db, "host=") != nullptr ||
                      strstr(db, "dbname=") != nullptr || str_starts(db, "postgresql:");
    if (is_no_path && !location_is_url(db)) {
        return "only SQLite and PostgreSQL are supported; expected the path of a SQLite file, or "
               "postgresql://USER@HOST/DATABASE";
    }
    return strlen(db) + 1 >= LOCATION_URL_SIZE ? "expected a path or URL of at most 4094 bytes"
                                               : nullptr;
}

void location_name_file(char out[PATH_MAX], const char *db, const char *ending)
{
    const char *name = "";
    if (location_is_url(db)) {
        const char *folder = getenv("YIZHAN_FILES");
        db = folder != nullptr && folder[0] != '\0' ? folder : "/var/lib/yizhan-hub";
        name = "/hub.db";
    }
    snprintf(out, PATH_MAX, "%.*s%s%.23s", PATH_MAX - 32, db, name, ending);
}

void location_follow_link(char out[PATH_MAX], const char *db)
{
    constexpr int LINKS_MAX = 16;
    char target[PATH_MAX];
    ssize_t len = 0;
    location_name_file(out, db, "");
    for (int i = 0; i < LINKS_MAX && (len = readlink(out, target, sizeof target)) > 0; i++) {
        const char *slash = strrchr(out, '/');
        size_t kept = target[0] != '/' && slash != nullptr ? (size_t)(slash + 1 - out) : 0;
        snprintf(out + kept, PATH_MAX - kept, "%.*s", (int)len, target);
    }
}

/* Decodes the percent-encoded password between `password` and `end` into $PGPASSWORD, and removes
 * the text between `from` and `end` from the URL. */
static void move_password(char *from, const char *password, const char *end)
{
    SCOPED_SECRET_BUF plain = {};
    for (const char *at = password; at < end; at++) {
        if (at[0] == '%' && strspn(at + 1, "0123456789abcdefABCDEF") >= 2) {
            buf_putc(&plain, (char)strtol((char[]){at[1], at[2], '\0'}, nullptr, 16));
            at += 2;
        } else {
            buf_putc(&plain, at[0]);
        }
    }
    if (plain.len > 0) {
        setenv("PGPASSWORD", plain.data, 1);
    }
    size_t kept = strlen(end);
    memmove(from, end, kept + 1);
    memset(from + kept, 0, (size_t)(end - from));
}

void location_hide_password(char *text)
{
    static const char parameter[] = "password=";
    char *url = strstr(text, "postgres");
    if (url == nullptr || !location_is_url(url)) {
        return;
    }
    char *user = strstr(url, "://") + strlen("://");
    char *colon = user + strcspn(user, ":@/"), *host = user + strcspn(user, "@/");
    if (colon[0] == ':' && host[0] == '@') {
        /* The password extends to the last @, because a host's name cannot contain one. */
        while (host[1 + strcspn(host + 1, "@/?")] == '@') {
            host = strchr(host + 1, '@');
        }
        move_password(colon, colon + 1, host);
    }
    for (char *at = strchr(user, '?'); at != nullptr; at = strchr(at + 1, '&')) {
        if (str_starts(at + 1, parameter)) {
            char separator = at[0];
            move_password(at, at + 1 + strlen(parameter), at + 1 + strcspn(at + 1, "&"));
            if (at[0] != '\0') {
                at[0] = separator;
            }
            return;
        }
    }
}
