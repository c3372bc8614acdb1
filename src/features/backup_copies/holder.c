#include "features/backup_copies/holder.h"

#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <jansson.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/backup_seal.h"
#include "core/fleet/vitals.h"
#include "core/store/body.h"
#include "core/store/ops/replica.h"
#include "features/updates/update_file.h"

#define LOG_MODULE "backup"
#include "base/log.h"

constexpr int PAUSE_MS = 10 * MINUTE_S * 1000;
enum { HELD, NEXT, FILES };

struct held_file {
    char path[PATH_MAX];
    struct backup_head head; /* `head.id` is "" if the file is missing or unreadable. */
    int64_t size;
};

struct backup_holder {
    const struct env *env;
    const char *data;
    struct held_file files[FILES];
    int64_t paused_until_ms;
};

static void read_file(struct held_file *file)
{
    int fd = open(file->path, O_RDONLY | O_CLOEXEC);
    file->size = fd >= 0 ? lseek(fd, 0, SEEK_END) : 0;
    if (fd < 0 || backup_read_head(fd, 0, &file->head) != OK) {
        file->head = (struct backup_head){};
        file->size = 0;
    }
    if (fd >= 0) {
        close(fd);
    }
}

struct backup_holder *backup_holder_open(const char *data, const struct env *env)
{
    struct backup_holder *holder = xalloc(sizeof *holder);
    holder->env = env;
    holder->data = data;
    for (int i = 0; i < FILES; i++) {
        (void)snprintf(holder->files[i].path, PATH_MAX, "%s/" BACKUP_HOLDER_FILE "%s", data,
                       i == NEXT ? ".new" : "");
        read_file(&holder->files[i]);
    }
    return holder;
}

void backup_holder_close(struct backup_holder *holder)
{
    free(holder);
}

static void delete_file(struct held_file *file, const char *reason)
{
    if (file->size > 0 && unlink(file->path) == 0) {
        LOG_INFO("deleted the copy of the hub's backup, because %s", reason);
    }
    read_file(file);
}

/* Returns whether the kiosk's copy of the hub's backup is past `kept_until`. The kiosk's clock and
 * the hub's (the kiosk's plus the known offset) must agree, so that one wrong clock cannot delete
 * the backup. If the kiosk's clock is obviously unset, the hub's time alone decides. */
static bool has_expired(const struct backup_holder *holder, struct store *store, instant kept_until)
{
    int64_t offset_s = 0;
    instant own = holder->env->wall(holder->env->ctx);
    return (own > kept_until || own < EARLIEST_CLOCK) &&
           own + (replica_offset(store, &offset_s) ? offset_s : 0) > kept_until;
}

void backup_holder_tidy(struct backup_holder *holder, struct store *store, bool is_retired)
{
    for (int i = FILES - 1; i >= 0; i--) {
        struct held_file *file = &holder->files[i];
        if (file->size == 0) {
            continue;
        }
        int64_t free_bytes = file_disk_free(holder->data);
        if (is_retired) {
            delete_file(file, "this kiosk is retired");
        } else if (free_bytes >= 0 && free_bytes < DISK_LOW_BYTES) {
            delete_file(file, "the disk is nearly full");
        } else if (has_expired(holder, store, file->head.kept_until)) {
            delete_file(file, "it has expired");
        }
    }
}

static struct held_file *find_growing(struct backup_holder *holder)
{
    return &holder->files[holder->files[NEXT].size > 0 ? NEXT : HELD];
}

/* Appends the id and size of this kiosk's copy of the hub's backup, and the disk space available
 * for it, to the kiosk's report to the hub. Space for a software update is held back, because the
 * copy is deleted when the disk gets nearly full. */
void backup_holder_put_report(struct backup_holder *holder, struct buf *out)
{
    const struct held_file *file = find_growing(holder);
    int64_t room = file_disk_free(holder->data) - DISK_LOW_BYTES - UPDATE_FILE_MAX;
    if (holder->env->mono_ms(holder->env->ctx) >= holder->paused_until_ms) {
        buf_printf(out, ",\"backup\":{\"id\":\"%s\",\"size\":%" PRId64 ",\"room\":%" PRId64 "}",
                   file->head.id, file->size, room > 0 ? room : 0);
    }
}

/* Writes one piece of the hub's backup to the kiosk's file, and returns whether that worked. Each
 * piece is flushed to disk at once, because the kiosk cannot decrypt the file and so could not
 * detect a hole left by a power cut. */
static bool write_piece(struct held_file *file, const json_t *offer)
{
    const char *hex = row_text(offer, "bytes");
    int64_t from = row_int(offer, "from");
    size_t len = strlen(hex) / 2;
    SCOPED_FREE unsigned char *bytes = xalloc(len + 1);
    int fd = open(file->path, O_WRONLY | O_CREAT | O_CLOEXEC | (from == 0 ? O_TRUNC : 0), 0600);
    bool is_written = fd >= 0 && len > 0 && hex_decode(hex, bytes, len) &&
                      pwrite(fd, bytes, len, from) == (ssize_t)len && fdatasync(fd) == 0;
    if (fd >= 0) {
        close(fd);
    }
    read_file(file);
    return is_written && file->size > 0;
}

void backup_holder_take_offer(struct backup_holder *holder, const json_t *offer)
{
    struct held_file *next = &holder->files[NEXT], *held = &holder->files[HELD];
    int64_t from = row_int(offer, "from");
    struct held_file *file = from == 0 ? next : find_growing(holder);
    if (json_is_true(json_object_get(offer, "drop"))) {
        delete_file(next, "the hub no longer needs it here");
        delete_file(held, "the hub no longer needs it here");
        return;
    }
    if (offer == nullptr || (from != 0 && from != file->size)) {
        return;
    }
    bool is_good = write_piece(file, offer);
    if (is_good && file == next && next->size == row_int(offer, "size")) {
        is_good = file_move(next->path, held->path) == OK;
        read_file(next);
        read_file(held);
    }
    if (!is_good) {
        LOG_WARN("the copy of the hub's backup cannot be written to %s", file->path);
        delete_file(next, "it is incomplete");
        holder->paused_until_ms = holder->env->mono_ms(holder->env->ctx) + PAUSE_MS;
    }
}
