/* The three formats behind paper_write, and what they share. */
#ifndef FEATURES_STATS_WRITERS_WRITERS_H
#define FEATURES_STATS_WRITERS_WRITERS_H

#include "base/buf.h"
#include "base/status.h"
#include "features/stats/reports/document.h"

struct type;
enum status pdf_write(struct type *type, const struct document *document,
                      struct buf *out) MUST_CHECK;
/* Adds to cairo's file that it is tagged, and its language. False: it does not end as expected. */
bool pdf_declare(struct buf *pdf, enum lang lang, struct arena *arena) MUST_CHECK;
enum status xlsx_write(const struct document *document, struct buf *out) MUST_CHECK;
void csv_write(const struct paper_table *table, struct buf *out);

/* 0xRRGGBB behind the cell, light enough for black type in a grey copy; PAPER_WHITE: nothing. */
enum { PAPER_WHITE = 0xFFFFFF };
uint32_t cell_ground(const struct paper_cell *cell);
/* What follows its text: the sign of a supplement, the word of its colour. */
const char *cell_marks(const struct paper_cell *cell, struct arena *arena);
/* Its widest table; NULL: it has none. */
const struct paper_table *sheet_widest(const struct paper_sheet *sheet);
/* Whether it lies on its side. */
bool sheet_is_wide(const struct paper_sheet *sheet);

#endif
