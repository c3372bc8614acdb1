/* Page checksums, as a layer between SQLite and its files. The last bytes of each page, which the
 * file's header declares as reserved, hold a hash of the page and of its position. Any SQLite
 * program can read such a file, but a page that another program writes counts as damaged.
 * Only db.c uses this header. */
#ifndef LIB_SQLITE_CHECKSUM_H
#define LIB_SQLITE_CHECKSUM_H

#include <stdbool.h>

#include "base/status.h"

enum { CHECKSUM_PAGE_SIZE = 4096, CHECKSUM_SIZE = 8 };

struct checksum_vfs;

/* Registers a VFS on top of the named one (NULL: the system's). Through it, reading a damaged page
 * of the database or of its log fails with SQLITE_CORRUPT. */
struct checksum_vfs *checksum_vfs_create(const char *base_name);
const char *checksum_vfs_name(const struct checksum_vfs *vfs);
/* Its connections must be closed. NULL is allowed. */
void checksum_vfs_destroy(struct checksum_vfs *vfs);

/* Writes the checksums into a closed file whose pages have room for them. ERR_IO. */
enum status checksum_stamp_file(const char *path) MUST_CHECK;

#endif
