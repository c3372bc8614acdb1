#include "kiosk/recent_log.h"

#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/file.h"
#include "base/log.h"
#include "base/scope.h"
#include "base/utf8.h"
#include "core/domain/number.h"
#include "features/remote_help/names.h"

/* Lines are appended to the file until it has this size. It is then rewritten with only the lines
 * that are still in memory. */
constexpr int FILE_MAX = 2 * REMOTE_LOG_MAX;
constexpr int FILE_MODE = 0600;
constexpr int PHONE_DIGITS_MIN = 7;

struct recent_log {
    struct log_copy copy;
    pthread_mutex_t mutex; /* protects what follows; nothing may be logged while it is held */
    struct buf lines;
    char path[PATH_MAX]; /* "": there is no file */
    size_t file_len;
};

static const char digits[] = "0123456789";

/* Whether the digits at `at` are the date in a version such as 0.1.0+20261228.155658. */
static bool is_version_date(const char *text, const char *at)
{
    constexpr int DATE_LEN = 8;
    constexpr int TIME_LEN = 6;
    return at - text >= 2 && at[-1] == '+' && strchr(digits, at[-2]) != nullptr &&
           strncmp(at, "20", 2) == 0 && strspn(at, digits) == DATE_LEN && at[DATE_LEN] == '.' &&
           strspn(at + DATE_LEN + 1, digits) == TIME_LEN;
}

static void mask_numbers(char *text)
{
    static const char in_ticket[] = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-";
    char word[NUMBER_SHOWN_SIZE], ticket[TICKET_SIZE];
    for (char *at = text; *(at += strcspn(at, in_ticket)) != '\0';) {
        size_t len = strspn(at, in_ticket);
        (void)snprintf(word, sizeof word, "%.*s", (int)len, at);
        if (len < sizeof word && number_parse(word, ticket)) {
            memset(at, '*', len);
        }
        at += len;
    }
    for (char *at = text; *(at += strcspn(at, digits)) != '\0';) {
        size_t len = strspn(at, digits);
        if (len >= PHONE_DIGITS_MIN && !is_version_date(text, at)) {
            memset(at, '*', len);
        }
        at += len;
    }
}

/* Appends the text as valid UTF-8. The input may be invalid, because the logger cuts a long line
 * anywhere and a power cut may leave anything in the file. */
static void append_valid(struct buf *out, const char *text, size_t len)
{
    constexpr int REPLACEMENT = 0xFFFD;
    for (size_t at = 0, bytes = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        bool is_good = point != REPLACEMENT && point != 0;
        buf_append(out, is_good ? text + at : "?", is_good ? bytes : 1);
    }
    if (len > 0 && text[len - 1] != '\n') {
        buf_putc(out, '\n');
    }
}

static void drop_old_lines(struct buf *lines)
{
    size_t from = 0;
    while (lines->len - from > REMOTE_LOG_MAX) {
        from += strcspn(lines->data + from, "\n") + 1;
    }
    if (from > 0) {
        lines->len -= from;
        memmove(lines->data, lines->data + from, lines->len + 1);
    }
}

/* Appends `added` to the log file, or rewrites the whole file if `added` is NULL or would make it
 * too large. After a failure the lines are still in memory, and the next logged line rewrites the
 * whole file. */
static void write_file(struct recent_log *log, const struct buf *added)
{
    bool is_whole = added == nullptr || log->file_len + added->len > FILE_MAX;
    const struct buf *text = is_whole ? &log->lines : added;
    int fd = open(log->path, O_WRONLY | O_CREAT | O_CLOEXEC | (is_whole ? O_TRUNC : O_APPEND),
                  FILE_MODE);
    bool is_written =
        fd >= 0 && (text->len == 0 || write(fd, text->data, text->len) == (ssize_t)text->len);
    if (fd >= 0) {
        close(fd);
    }
    if (!is_written) {
        log->file_len = FILE_MAX;
    } else if (is_whole) {
        log->file_len = text->len;
    } else {
        log->file_len += text->len;
    }
}

static void keep(struct recent_log *log, const char *text, size_t len, bool masks_numbers)
{
    struct buf line = {};
    append_valid(&line, text, len);
    if (line.len == 0) {
        return;
    }
    if (masks_numbers) {
        mask_numbers(line.data);
    }
    pthread_mutex_lock(&log->mutex);
    buf_append(&log->lines, line.data, line.len);
    drop_old_lines(&log->lines);
    if (log->path[0] != '\0') {
        write_file(log, &line);
    }
    pthread_mutex_unlock(&log->mutex);
    buf_fini(&line);
}

static void take_line(void *ctx, const char *text, size_t len)
{
    keep(ctx, text, len, true);
}

void recent_log_add(struct recent_log *log, const char *text)
{
    keep(log, text, strlen(text), false);
}

struct recent_log *recent_log_start(void)
{
    struct recent_log *log = xalloc(sizeof *log);
    *log = (struct recent_log){.copy = {log, take_line}};
    pthread_mutex_init(&log->mutex, nullptr);
    log_set_copy(&log->copy);
    return log;
}

void recent_log_use_file(struct recent_log *log, const char *dir)
{
    SCOPED_ARENA arena = {};
    struct buf all = {};
    char path[PATH_MAX], *earlier = nullptr;
    size_t len = 0;
    (void)snprintf(path, sizeof path, "%s/recent.log", dir);
    if (file_read(&arena, path, FILE_MAX, &earlier, &len) == OK) {
        append_valid(&all, earlier, len);
    }
    pthread_mutex_lock(&log->mutex);
    buf_append(&all, log->lines.data, log->lines.len);
    buf_fini(&log->lines);
    log->lines = all;
    drop_old_lines(&log->lines);
    memcpy(log->path, path, sizeof path);
    write_file(log, nullptr);
    pthread_mutex_unlock(&log->mutex);
}

void recent_log_read(struct recent_log *log, struct buf *out)
{
    pthread_mutex_lock(&log->mutex);
    buf_append(out, log->lines.data, log->lines.len);
    pthread_mutex_unlock(&log->mutex);
}

void recent_log_end(struct recent_log *log)
{
    if (log == nullptr) {
        return;
    }
    log_set_copy(nullptr);
    pthread_mutex_destroy(&log->mutex);
    buf_fini(&log->lines);
    free(log);
}
