/* YAML as it was typed, made into YAML as it was meant: signs of a Chinese input method become
 * syntax where they stand in its place, and stay text everywhere else. A colon or comma is taken
 * for syntax only beside a key that the reader knows, so that no sentence is taken apart. Lines
 * keep their numbers. Private to this folder. */
#ifndef CORE_PARSE_MEND_H
#define CORE_PARSE_MEND_H

#include "base/buf.h"
#include "core/parse/yaml.h"

struct mended {
    struct buf text;
    struct buf columns; /* for each of its characters an int: where it stood in its line */
    /* What the parser would notice some lines later, or not at all; NULL: nothing. */
    const char *mistake;
    struct place at;
};

/* text: valid UTF-8 without a byte order mark. wide: for how many spaces a wide one counts at the
 * beginning of a line. */
void mend_yaml(struct arena *arena, const char *text, size_t len, const struct yaml_reader *reader,
               int wide, struct mended *out);
void mend_fini(struct mended *mended);

#endif
