/* The way back: rows to the files of a content directory (core/content/load/content.h), as a person
 * would keep them. Where files are there already, only what differs is changed: comments, order,
 * spelling and line ends of all else stay byte for byte. What the files have and the rows do not,
 * goes; folders of stations that the rows do not have are left alone.
 *
 * First all changes are worked out and read back in memory, then they are written one by one, so a
 * refusal leaves the directory as it was. Everything lies in the arena. */
#ifndef CORE_CONTENT_EXPORT_EXPORT_H
#define CORE_CONTENT_EXPORT_EXPORT_H

#include <stddef.h>

#include "core/content/load/content.h"
#include "core/domain/mechanism.h"

struct export_names {
    const char **list;
    size_t len;
};

struct export_result {
    /* Files that get other bytes, in the order to write them in; text NULL: the file goes. */
    struct content_file *changes;
    size_t changes_len;
    struct export_names strangers;  /* stations of the directory that the rows do not have */
    struct export_names recordings; /* paths of missing ones that an earlier release loaded */
    struct export_names problems; /* why it failed, mostly "FILE:LINE:COLUMN: what; expected …" */
};

/* Writes nothing; dir need not exist. rows: in any order, pictures and recordings among them.
 * ERR_PARSE: a file is no YAML or has something else than sections, or the files would not read
 * back as these rows. ERR_IO: something cannot be read. After both, out has problems and no
 * changes. */
enum status export_prepare(const struct mechanism *const *features, const char *dir,
                           const struct content_row *rows, size_t rows_len, day_number today,
                           struct arena *arena, struct export_result *out) MUST_CHECK;
/* The same on texts in memory, sorted as content_read reads them, without pictures and recordings.
 * Paths are "./FILE" and "./STATION/FILE". */
enum status export_prepare_files(const struct mechanism *const *features,
                                 const struct content_file *files, size_t files_len,
                                 const struct content_row *rows, size_t rows_len, day_number today,
                                 struct arena *arena, struct export_result *out) MUST_CHECK;

/* Returns what the checker says about the files that these rows would give in an empty directory.
 * The report is empty if this release cannot write them as files at all. */
struct content_report export_check_rows(const struct mechanism *const *features,
                                        const struct content_row *rows, size_t rows_len,
                                        day_number today, enum lang lang, struct arena *arena);

/* Makes one change, and the folders that it needs. A file keeps its owner and rights; a new one
 * gets those of its folder. ERR_IO, ERR_FULL: that file is as it was. */
enum status export_write(const struct content_file *change) MUST_CHECK;

#endif
