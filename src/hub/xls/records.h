/* The records of an Excel 97 workbook (BIFF8). Reading beyond a record's end marks the file as
 * damaged and gives zeros, so callers need not check lengths. */
#ifndef HUB_XLS_RECORDS_H
#define HUB_XLS_RECORDS_H

#include "core/spreadsheet/gather.h"

struct records {
    struct gather *gather;
    const unsigned char *stream;
    size_t len;
    size_t at, end; /* within the current record; the next one begins at `end` */
    uint32_t id;
};

/* Unpacks the workbook of a compound file into the arena. */
struct records records_open(struct gather *gather, const void *bytes, size_t len);
/* Returns false after any failure. The end of the stream is one, because a record marks the end. */
bool records_next(struct records *in);
/* Whether the record has unread bytes or a continuation. */
bool records_has_more(const struct records *in);
/* Reads a number of up to four bytes. */
uint32_t records_take(struct records *in, size_t bytes);
void records_skip(struct records *in, size_t bytes);

struct record_text {
    const char *text;
    unsigned runs; /* enum run */
};
/* Reads a text whose length takes `length_bytes`. `struck_fonts` has a flag for each font. */
struct record_text records_take_text(struct records *in, size_t length_bytes,
                                     const bool struck_fonts[UINT16_MAX + 1]);

#endif
