/* The bytes of a text file as Notepad, office programs and phones save them. Any thread. */
#ifndef CORE_PARSE_ENCODING_H
#define CORE_PARSE_ENCODING_H

#include <stddef.h>

#include "base/arena.h"

#define ENCODING_BOM "\xef\xbb\xbf"

enum encoding_result {
    ENCODING_READ,
    ENCODING_DAMAGED,  /* UTF-8 or UTF-16 up to a place */
    ENCODING_UNKNOWN,  /* none of these, nor GB 18030 */
    ENCODING_DOCUMENT, /* of a word processor or a spreadsheet */
};

/* UTF-8 in the arena, with a NUL that does not count. UTF-8 stays as it is; UTF-16 and GB 18030
 * come with a byte order mark, by which an editor knows them if they are written back. Unless it
 * was read: as much as is good, to tell the place. */
struct encoding_text {
    const char *text;
    size_t len;
};
enum encoding_result encoding_read(struct arena *arena, const char *bytes, size_t len,
                                   struct encoding_text *out);

#endif
