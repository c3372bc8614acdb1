/* Page checksums, as a layer between SQLite and its files. The last bytes of each page, which the
 * file's header declares as reserved, hold a hash of the page and of its position. Any SQLite
 * program can read such a file, but a page that another program writes counts as damaged.
 * Only this folder uses this header. */
#ifndef LIB_SQLITE_CHECKSUM_H
#define LIB_SQLITE_CHECKSUM_H

#include <sqlite3.h>

#include "base/status.h"

enum { CHECKSUM_PAGE_SIZE = 4096, CHECKSUM_SIZE = 8 };

/* A file's methods, of which some replace those of the VFS below. */
struct file_layer {
    /* the first member, so that the file's pMethods can be cast to this struct */
    sqlite3_io_methods methods;
    const sqlite3_io_methods *base;
};

static inline const struct file_layer *file_layer_of(const sqlite3_file *file)
{
    return (const struct file_layer *)file->pMethods;
}

/* Returns a layer that can take the place of a database file's methods, with or without checksums.
 */
struct file_layer checksum_copy_layer(const sqlite3_file *file);

struct checksum_vfs;

/* Registers a VFS on top of the named one (NULL: the system's). Through it, reading a damaged page
 * of the database or of its log fails with SQLITE_CORRUPT. */
struct checksum_vfs *checksum_vfs_create(const char *base_name);
const char *checksum_vfs_name(const struct checksum_vfs *vfs);
/* Unregisters and frees the VFS, which may be NULL. All connections that use it must be closed
 * first. */
void checksum_vfs_destroy(struct checksum_vfs *vfs);

/* Writes the checksums into a closed file whose pages have room for them. Returns ERR_IO on
 * failure. */
enum status checksum_stamp_file(const char *path) MUST_CHECK;

#endif
