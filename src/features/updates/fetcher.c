#include "features/updates/fetcher.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/version.h"
#include "core/store/body.h"

#define LOG_MODULE "update"
#include "base/log.h"

enum {
    LINE_SIZE = 512,
    PART_MIN = 4096,
    /* If a part of the download arrives within this time, the next part is made larger. */
    QUICK_MS = 500,
    SYNC_GAP_MS = 1000,
    PAUSE_MS = 20 * 1000,
    RETRY_MS = HOUR_S * 1000,
    DOWNLOADS_MAX = 2,
};

/* The kiosk's progress with one offered update since the program started. */
struct progress {
    struct update update; /* The offered update. Its id is "" if nothing is offered. */
    enum update_state state;
    int64_t fetched, part_bytes;
    int64_t paused_until_ms, requested_ms;
    int bad_downloads;
    bool is_complete, is_requested;
};

struct update_fetcher {
    const struct env *env;
    const char *data, *installer;
    char platform[VITALS_WORD_SIZE];
    char hub[LINE_SIZE];
    struct progress progress;
    int64_t synced_ms, asked_ms;
    bool has_synced, has_marked_online, has_asked_since_sync;
};

struct path {
    char text[PATH_MAX];
};

static struct path path_of(const struct update_fetcher *fetcher, const char *name)
{
    struct path path;
    (void)snprintf(path.text, sizeof path.text, "%s/update/%s", fetcher->data, name);
    return path;
}

static int64_t now_ms(const struct update_fetcher *fetcher)
{
    return fetcher->env->mono_ms(fetcher->env->ctx);
}

/* Reads one line from the file into `out`. A missing file gives "". */
static void read_line(const char *folder, const char *name, char out[LINE_SIZE])
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    memset(out, 0, LINE_SIZE);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd >= 0) {
        out[read(fd, out, LINE_SIZE - 1) > 0 ? strcspn(out, "\n") : 0] = '\0';
        close(fd);
    }
}

struct update_fetcher *update_fetcher_open(const char *data, const char *installer,
                                           const struct env *env)
{
    char line[LINE_SIZE] = "";
    struct update_fetcher opened = {.env = env, .data = data, .installer = installer};
    if (installer != nullptr) {
        read_line(installer, "platform", line);
    }
    if (!vitals_copy_word(opened.platform, line)) {
        return nullptr;
    }
    struct update_fetcher *fetcher = xalloc(sizeof *fetcher);
    *fetcher = opened;
    return fetcher;
}

void update_fetcher_close(struct update_fetcher *fetcher)
{
    free(fetcher);
}

void update_fetcher_set_hub(struct update_fetcher *fetcher, const char *url)
{
    (void)str_copy(fetcher->hub, sizeof fetcher->hub, url);
}

void update_fetcher_fill_vitals(const struct update_fetcher *fetcher, struct vitals *vitals)
{
    memcpy(vitals->platform, fetcher->platform, sizeof vitals->platform);
    memcpy(vitals->update_id, fetcher->progress.update.id, sizeof vitals->update_id);
    vitals->update_state = fetcher->progress.state;
}

/* ---- the files ---- */

static int open_to_write(const struct update_fetcher *fetcher, const char *name)
{
    (void)mkdir(path_of(fetcher, "").text, 0700);
    return open(path_of(fetcher, name).text, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
}

/* Deletes every downloaded update except the one named `kept`. The file that asks the installer to
 * run is deleted too, unless the download `kept` exists. */
static void clear_folder(const struct update_fetcher *fetcher, const char *kept)
{
    DIR *folder = opendir(path_of(fetcher, "").text);
    if (folder == nullptr) {
        return;
    }
    bool has_kept = faccessat(dirfd(folder), kept, F_OK, 0) == 0;
    for (struct dirent *file = readdir(folder); file != nullptr; file = readdir(folder)) {
        const char *name = file->d_name;
        if (str_equal(name, "request") ? !has_kept
                                       : update_id_is_valid(name) && !str_equal(name, kept)) {
            (void)unlinkat(dirfd(folder), name, 0);
        }
    }
    closedir(folder);
}

/* Reads the installer's status for the current update. Returns UPDATE_OFFERED if the installer has
 * reported nothing about it. */
static enum update_state read_status(const struct update_fetcher *fetcher)
{
    char line[LINE_SIZE];
    read_line(fetcher->installer, "status", line);
    return str_starts(line, fetcher->progress.update.id) ? update_state_parse(line + UPDATE_ID_SIZE)
                                                         : UPDATE_OFFERED;
}

static bool is_installer_unfinished(const struct update_fetcher *fetcher)
{
    char path[PATH_MAX];
    struct stat info;
    (void)snprintf(path, sizeof path, "%s/job/phase", fetcher->installer);
    return lstat(path, &info) == 0;
}

static bool is_download_sound(const struct update_fetcher *fetcher)
{
    const char *expected = fetcher->progress.update.id;
    char id[UPDATE_ID_SIZE] = "", *bytes = nullptr;
    size_t len = 0;
    SCOPED_ARENA arena = {};
    if (file_read(&arena, path_of(fetcher, expected).text, UPDATE_FILE_MAX, &bytes, &len) == OK) {
        update_file_compute_id(fetcher->env, bytes, len, id);
    }
    return str_equal(id, expected);
}

/* ---- the next step ---- */

/* Checks the download's progress, and verifies it once it is complete. Parts are not synced to
 * disk, so a power cut can damage a download. */
static enum update_state check_download(struct update_fetcher *fetcher)
{
    struct progress *progress = &fetcher->progress;
    struct stat info;
    bool is_begun = stat(path_of(fetcher, progress->update.id).text, &info) == 0;
    progress->fetched = is_begun ? info.st_size : 0;
    if (progress->fetched >= progress->update.size) {
        if (progress->is_complete || is_download_sound(fetcher)) {
            progress->is_complete = true;
            return UPDATE_WAITING;
        }
        LOG_WARN("the download of version %s is damaged", progress->update.version);
        clear_folder(fetcher, "");
        progress->fetched = 0;
        progress->bad_downloads++;
    }
    progress->is_complete = false;
    if (progress->bad_downloads >= DOWNLOADS_MAX) {
        return UPDATE_DAMAGED;
    }
    /* Keep a reserve of disk space, so that the download cannot keep bookings from being stored. */
    int64_t needed = progress->update.size - progress->fetched + DISK_FULL_BYTES;
    return file_disk_free(fetcher->data) < needed ? UPDATE_NO_SPACE : UPDATE_FETCHING;
}

/* Writes the file "request", which starts the installer. The installer misses a request that comes
 * while it is running, so the file is written again at intervals. */
static enum update_state request_installation(struct update_fetcher *fetcher,
                                              enum update_state status)
{
    struct progress *progress = &fetcher->progress;
    int64_t gap_ms = update_state_is_retried(status) ? RETRY_MS : PAUSE_MS;
    if (!progress->is_requested || now_ms(fetcher) - progress->requested_ms >= gap_ms) {
        char line[UPDATE_ID_SIZE + LINE_SIZE + 1];
        (void)snprintf(line, sizeof line, "%s %s\n", progress->update.id, fetcher->hub);
        if (file_replace(path_of(fetcher, "request").text, line, strlen(line), 0600) != OK) {
            return UPDATE_NO_SPACE;
        }
        progress->is_requested = true;
        progress->requested_ms = now_ms(fetcher);
    }
    return status == UPDATE_OFFERED ? UPDATE_WAITING : status;
}

static enum update_state take_next_step(struct update_fetcher *fetcher)
{
    enum update_state status = read_status(fetcher);
    if (status == UPDATE_ON_TRIAL) {
        return status;
    }
    if (str_equal(fetcher->progress.update.version, version_text)) {
        status = is_installer_unfinished(fetcher) ? UPDATE_ON_TRIAL : UPDATE_INSTALLED;
    } else if (status == UPDATE_INSTALLED) {
        status = UPDATE_NOT_NEWER; /* Another version has since been installed by hand. */
    }
    if (status == UPDATE_OFFERED || status == UPDATE_WAITING || update_state_is_retried(status)) {
        enum update_state download = check_download(fetcher);
        return download == UPDATE_WAITING ? request_installation(fetcher, status) : download;
    }
    if (status != fetcher->progress.state) {
        clear_folder(fetcher, "");
    }
    return status;
}

static void advance(struct update_fetcher *fetcher)
{
    struct progress *progress = &fetcher->progress;
    enum update_state state = take_next_step(fetcher);
    if (state != progress->state) {
        char reason[LINE_SIZE] = "";
        if (update_state_is_failure(state) && state == read_status(fetcher)) {
            read_line(fetcher->installer, "reason", reason);
        }
        LOG_INFO("version %s: %s%s%s", progress->update.version, update_state_name(state),
                 reason[0] != '\0' ? ": " : "", reason);
    }
    progress->state = state;
}

void update_fetcher_take_offer(struct update_fetcher *fetcher, const struct json_t *offer)
{
    struct update update = {.size = row_int(offer, "size")};
    if (update.size > 0 && update.size <= UPDATE_FILE_MAX &&
        vitals_copy_word(update.version, row_text(offer, "version")) &&
        update_id_is_valid(row_text(offer, "id"))) {
        (void)str_copy(update.id, sizeof update.id, row_text(offer, "id"));
    }
    if (!fetcher->has_marked_online) {
        int fd = open_to_write(fetcher, "online");
        fetcher->has_marked_online = fd >= 0 && close(fd) == 0;
    }
    if (!fetcher->has_synced || !str_equal(update.id, fetcher->progress.update.id)) {
        clear_folder(fetcher, update.id);
        fetcher->progress = (struct progress){.update = update, .part_bytes = PART_MIN};
    }
    fetcher->has_synced = true;
    fetcher->has_asked_since_sync = false;
    fetcher->synced_ms = now_ms(fetcher);
    if (update.id[0] != '\0') {
        advance(fetcher);
    }
}

/* ---- downloading ---- */

bool update_fetcher_is_sync_due(const struct update_fetcher *fetcher)
{
    return fetcher->has_asked_since_sync && now_ms(fetcher) - fetcher->synced_ms >= SYNC_GAP_MS;
}

bool update_fetcher_put_question(struct update_fetcher *fetcher, struct buf *out)
{
    const struct progress *progress = &fetcher->progress;
    if (progress->state != UPDATE_FETCHING || now_ms(fetcher) < progress->paused_until_ms) {
        return false;
    }
    fetcher->asked_ms = now_ms(fetcher);
    fetcher->has_asked_since_sync = true;
    buf_clear(out);
    buf_printf(out, "{\"ask\":\"update\",\"id\":\"%s\",\"from\":%" PRId64 ",\"max\":%" PRId64 "}",
               progress->update.id, progress->fetched, progress->part_bytes);
    return true;
}

static bool write_part(const struct update_fetcher *fetcher, const unsigned char *bytes, size_t len)
{
    int fd = open_to_write(fetcher, fetcher->progress.update.id);
    bool is_written = fd >= 0 && pwrite(fd, bytes, len, fetcher->progress.fetched) == (ssize_t)len;
    if (!is_written) {
        LOG_WARN("the download cannot be written: %s", strerror(errno));
    }
    if (fd >= 0) {
        close(fd);
    }
    return is_written;
}

void update_fetcher_take_part(struct update_fetcher *fetcher, const struct json_t *answer)
{
    struct progress *progress = &fetcher->progress;
    const char *hex = row_text(answer, "bytes");
    size_t len = strlen(hex) / 2;
    SCOPED_FREE unsigned char *bytes = xalloc(len + 1);
    if (len == 0 || !hex_decode(hex, bytes, len) || !write_part(fetcher, bytes, len)) {
        progress->paused_until_ms = now_ms(fetcher) + PAUSE_MS;
    }
    bool is_quick = now_ms(fetcher) - fetcher->asked_ms < QUICK_MS;
    int64_t next = is_quick ? 2 * progress->part_bytes : progress->part_bytes / 2;
    if (next >= PART_MIN && next <= UPDATE_CHUNK_BYTES) {
        progress->part_bytes = next;
    }
    advance(fetcher);
}
