#include "lib/sqlite/checksum.h"

#include <assert.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sqlite3.h>

#include "base/arena.h"
#include "base/hash.h"

constexpr int PAGE = CHECKSUM_PAGE_SIZE;
constexpr int PAYLOAD = PAGE - CHECKSUM_SIZE;
/* The layout of the log is described in sqlite.org/fileformat2.html#walformat. */
constexpr int LOG_HEADER = 32;
constexpr int FRAME_HEADER = 24;
constexpr int FRAME = FRAME_HEADER + PAGE;
constexpr int FRAME_SUMS = 8;

struct checksum_vfs {
    sqlite3_vfs vfs; /* the first member, so that SQLite's pointer can be cast to this struct */
    sqlite3_vfs *base;
    char name[48];
};

/* The checksum layer's state for one file. It is stored right after the base VFS's file, and
 * replaces some of that file's methods. */
struct checked_file {
    /* the first member, so that the file's pMethods can be cast to this struct */
    struct file_layer layer;
    sqlite3_int64 unsynced_from; /* the lowest offset written to the log since the last sync */
};

static struct checked_file *checked_of(const sqlite3_file *file)
{
    return (struct checked_file *)(uintptr_t)file->pMethods; /* NOLINT(performance-no-int-to-ptr) */
}

/* ---- the database file ---- */

static uint64_t hash_page(const unsigned char *page, int64_t offset)
{
    return hash_words(hash_word(HASH_BEGIN, (uint64_t)offset), (const char *)page, PAYLOAD);
}

static void stamp_page(unsigned char *page, int64_t offset)
{
    uint64_t hash = hash_page(page, offset);
    memcpy(page + PAYLOAD, &hash, sizeof hash);
}

static int write_page(sqlite3_file *file, const void *data, int len, sqlite3_int64 offset)
{
    unsigned char page[PAGE];
    if (len != PAGE || offset % PAGE != 0) {
        return file_layer_of(file)->base->xWrite(file, data, len, offset);
    }
    memcpy(page, data, PAGE);
    stamp_page(page, offset);
    return file_layer_of(file)->base->xWrite(file, page, PAGE, offset);
}

static int read_whole_page(sqlite3_file *file, unsigned char *page, sqlite3_int64 offset)
{
    int code = file_layer_of(file)->base->xRead(file, page, PAGE, offset);
    if (code != SQLITE_OK) {
        return code;
    }
    uint64_t hash = hash_page(page, offset);
    return memcmp(page + PAYLOAD, &hash, sizeof hash) == 0 ? SQLITE_OK : SQLITE_CORRUPT;
}

static int read_page(sqlite3_file *file, void *out, int len, sqlite3_int64 offset)
{
    unsigned char page[PAGE];
    sqlite3_int64 within = offset % PAGE;
    if (len == PAGE && within == 0) {
        return read_whole_page(file, out, offset);
    }
    /* The first page is not checked, because SQLite peeks at its header without a lock while
     * another connection may be writing it. Nor is a read that spans pages. */
    if (offset < PAGE || within + len > PAGE) {
        return file_layer_of(file)->base->xRead(file, out, len, offset);
    }
    /* Newer versions of SQLite read parts of overflow pages directly. */
    int code = read_whole_page(file, page, offset - within);
    memcpy(out, page + within, (size_t)len);
    return code;
}

/* ---- the log ---- */

static uint32_t read_big_endian(const unsigned char *bytes)
{
    return (uint32_t)bytes[0] << 24 | (uint32_t)bytes[1] << 16 | (uint32_t)bytes[2] << 8 | bytes[3];
}

static void add_to_sums(uint32_t sums[2], const unsigned char *bytes, size_t len)
{
    for (size_t at = 0; at < len; at += 2 * sizeof(uint32_t)) {
        uint32_t words[2];
        memcpy(words, bytes + at, sizeof words);
        sums[0] += words[0] + sums[1];
        sums[1] += words[1] + sums[0];
    }
}

/* Reads from the log and verifies the frame's checksum, which continues the previous frame's.
 * SQLite itself verifies it only during recovery, so a checkpoint would otherwise give a damaged
 * page a valid page checksum. */
static int read_log(sqlite3_file *file, void *out, int len, sqlite3_int64 offset)
{
    const struct checked_file *checked = checked_of(file);
    unsigned char header[FRAME_HEADER], before[FRAME_SUMS];
    sqlite3_int64 frame = offset - FRAME_HEADER;
    int code = checked->layer.base->xRead(file, out, len, offset);
    /* Only whole pages are verified. Frames of this connection's open transaction are skipped,
     * because their checksums are not final yet. */
    if (code != SQLITE_OK || len != PAGE || frame % FRAME != LOG_HEADER ||
        offset >= checked->unsynced_from) {
        return code;
    }
    sqlite3_int64 previous_end = frame == LOG_HEADER ? LOG_HEADER : frame - PAGE;
    code = checked->layer.base->xRead(file, before, sizeof before, previous_end - FRAME_SUMS);
    if (code == SQLITE_OK) {
        code = checked->layer.base->xRead(file, header, sizeof header, frame);
    }
    if (code != SQLITE_OK) {
        return code;
    }
    uint32_t sums[2] = {read_big_endian(before), read_big_endian(before + 4)};
    add_to_sums(sums, header, FRAME_SUMS);
    add_to_sums(sums, out, PAGE);
    const unsigned char *stored = header + FRAME_HEADER - FRAME_SUMS;
    bool is_intact = sums[0] == read_big_endian(stored) && sums[1] == read_big_endian(stored + 4);
    return is_intact ? SQLITE_OK : SQLITE_CORRUPT;
}

static int write_log(sqlite3_file *file, const void *data, int len, sqlite3_int64 offset)
{
    struct checked_file *checked = checked_of(file);
    checked->unsynced_from = offset < checked->unsynced_from ? offset : checked->unsynced_from;
    return checked->layer.base->xWrite(file, data, len, offset);
}

static int sync_log(sqlite3_file *file, int flags)
{
    checked_of(file)->unsynced_from = INT64_MAX;
    return file_layer_of(file)->base->xSync(file, flags);
}

/* ---- the VFS ---- */

static int base_size(const sqlite3_vfs *base)
{
    return (base->szOsFile + 7) / 8 * 8;
}

static int open_file(sqlite3_vfs *vfs, const char *name, sqlite3_file *file, int flags,
                     int *out_flags)
{
    sqlite3_vfs *base = ((struct checksum_vfs *)vfs)->base;
    int code = base->xOpen(base, name, file, flags, out_flags);
    if (code != SQLITE_OK || (flags & (SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_WAL)) == 0) {
        return code;
    }
    struct checked_file *checked = (void *)((char *)file + base_size(base));
    *checked = (struct checked_file){{*file->pMethods, file->pMethods}, INT64_MAX};
    if (checked->layer.methods.iVersion > 2) {
        /* Version 2 has no memory mapping, which would bypass the checks in xRead. */
        checked->layer.methods.iVersion = 2;
    }
    if ((flags & SQLITE_OPEN_WAL) != 0) {
        checked->layer.methods.xRead = read_log;
        checked->layer.methods.xWrite = write_log;
        checked->layer.methods.xSync = sync_log;
    } else {
        checked->layer.methods.xRead = read_page;
        checked->layer.methods.xWrite = write_page;
    }
    file->pMethods = &checked->layer.methods;
    return SQLITE_OK;
}

struct file_layer checksum_copy_layer(const sqlite3_file *file)
{
    return file->pMethods->xRead == read_page
               ? *file_layer_of(file)
               : (struct file_layer){*file->pMethods, file->pMethods};
}

struct checksum_vfs *checksum_vfs_create(const char *base_name)
{
    struct checksum_vfs *self = xalloc(sizeof *self);
    self->base = sqlite3_vfs_find(base_name);
    assert(self->base != nullptr);
    (void)snprintf(self->name, sizeof self->name, "checksum-%p", (void *)self);
    /* Copy the base VFS under SQLite's main mutex, because SQLite changes the links between its
     * VFSes under it. */
    sqlite3_mutex *mutex = sqlite3_mutex_alloc(SQLITE_MUTEX_STATIC_MAIN);
    sqlite3_mutex_enter(mutex);
    self->vfs = *self->base;
    sqlite3_mutex_leave(mutex);
    self->vfs.zName = self->name;
    self->vfs.szOsFile = base_size(self->base) + (int)sizeof(struct checked_file);
    self->vfs.xOpen = open_file;
    sqlite3_vfs_register(&self->vfs, 0);
    return self;
}

const char *checksum_vfs_name(const struct checksum_vfs *vfs)
{
    return vfs->name;
}

void checksum_vfs_destroy(struct checksum_vfs *vfs)
{
    if (vfs != nullptr) {
        sqlite3_vfs_unregister(&vfs->vfs);
        free(vfs);
    }
}

enum status checksum_stamp_file(const char *path)
{
    unsigned char page[PAGE];
    int fd = open(path, O_RDWR | O_CLOEXEC);
    if (fd < 0) {
        return ERR_IO;
    }
    ssize_t got = 0;
    for (off_t offset = 0; (got = pread(fd, page, PAGE, offset)) == PAGE; offset += PAGE) {
        stamp_page(page, offset);
        if (pwrite(fd, page + PAYLOAD, CHECKSUM_SIZE, offset + PAYLOAD) != CHECKSUM_SIZE) {
            break;
        }
    }
    close(fd);
    return got == 0 ? OK : ERR_IO;
}
