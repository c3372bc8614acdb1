/* The records of an Excel 97 workbook (BIFF8). Reading beyond a record's end marks the file as
 * damaged and gives zeros, so callers need not check lengths. */
#ifndef HUB_XLS_RECORDS_H
#define HUB_XLS_RECORDS_H

#include "core/spreadsheet/gather.h"

struct records {
    struct gather *gather;
    const unsigned char *stream;
    size_t len;
    size_t at, end; /* the position within the current record, and where the next record begins */
    uint32_t id;
};

/* Unpacks the workbook of a compound file into the arena. */
struct records records_open(struct gather *gather, const void *bytes, size_t len);
/* Moves to the next record. Returns false after any failure. Reaching the end of the stream is one,
 * because a valid workbook has an end record before that. */
bool records_next(struct records *in);
/* Whether the record has unread bytes or a continuation. */
bool records_has_more(const struct records *in);
/* Reads an unsigned little-endian integer of `bytes` bytes, at most four. */
uint32_t records_take(struct records *in, size_t bytes);
void records_skip(struct records *in, size_t bytes);

struct record_text {
    const char *text;
    unsigned runs; /* a set of enum run */
};
/* Reads a string whose length prefix is `length_bytes` bytes long. `struck_fonts` says for each
 * font index whether that font is struck through. */
struct record_text records_take_text(struct records *in, size_t length_bytes,
                                     const bool struck_fonts[UINT16_MAX + 1]);

#endif
