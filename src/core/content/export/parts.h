/* What the files of the export share. Private to this folder. */
#ifndef CORE_CONTENT_EXPORT_PARTS_H
#define CORE_CONTENT_EXPORT_PARTS_H

#include "base/buf.h"
#include "core/content/export/export.h"
#include "core/content/load/check.h"

/* ---- tree.c: what a file is to say ---- */

struct wanted {
    enum node_kind kind;
    enum value_type type;
    const char *key;             /* in its map, else NULL */
    const char *text;            /* SCALAR */
    bool is_block;               /* LIST, MAP: by lines, where it is new and there is no example */
    bool is_section;             /* a list that may stand without anything under its key */
    struct wanted *first, *next; /* keys in the schema's order */
};

/* Of object only what the shape has a rule for. In the arena, with nothing of object in it. */
struct wanted *wanted_object(struct arena *arena, const struct section *section,
                             const json_t *object);
/* Makes child the last one. */
void wanted_append(struct wanted *parent, struct wanted *child);
/* The child of this key, or NULL. */
struct wanted *wanted_get(const struct wanted *map, const char *key);

/* ---- text.c: new YAML ---- */

struct writer {
    struct buf out;
    const char *line_end;
    bool avoids_blocks; /* texts of several lines stand in quotes */
};

void write_indent(struct writer *writer, size_t indent);
/* On one line, without its key. is_inside: between brackets, where more signs need quotes. */
void write_inline(struct writer *writer, const struct wanted *wanted, bool is_inside);
/* Whether it is a text of several lines that can stand under a |. */
bool write_suits_block(const struct writer *writer, const struct wanted *wanted);
/* The lines under a |, each after a line end. */
void write_block_lines(struct writer *writer, const char *text, size_t indent);
/* "key: …" or "- …" with the end of its last line; the first line's indent is written already. */
void write_entry(struct writer *writer, const struct wanted *wanted, size_t indent, bool is_block);
/* All children as entries. */
void write_entries(struct writer *writer, const struct wanted *parent, size_t indent);

/* ---- patch.c: old YAML ---- */

/* text, which may be empty and is a map of sections else, changed as little as it takes to say
 * wanted. In the arena. */
const char *export_patch(struct arena *arena, const char *text, const struct wanted *wanted);

/* ---- folder.c, picture.c ---- */

void export_names_add(struct arena *arena, struct export_names *names, const char *name);
/* The files of dir that content_read would read, in its order, but for those of stations that are
 * not known, which go to out's strangers. ERR_IO: see out's problems. */
enum status export_list(struct arena *arena, const char *dir, const struct export_names *known,
                        struct content_file **files, size_t *files_len,
                        struct export_result *out) MUST_CHECK;
/* The name of a file in folder that loads as this picture: `named` if that does, else one that it
 * has or that is free and begins with `stem`; then *change is the file to write, else untouched.
 * row: of the picture, or NULL. NULL: no file would do. */
const char *export_picture(struct arena *arena, const char *folder, const char *named,
                           const char *stem, const char *hash, const struct content_row *row,
                           struct content_file *change);
/* The name of a file in folder that loads as this recording (*is_there), or that is free for it:
 * `named` if that does. NULL: no file would do. */
const char *export_recording(struct arena *arena, const char *folder, const char *named,
                             const char *hash, bool *is_there);
/* Gives file the text and len of the recording in row; false: it is damaged. */
bool export_recording_bytes(struct arena *arena, const struct content_row *row,
                            struct content_file *file);

#endif
