/* What the readers of the formats share: cells are gathered as they come, and laid out when the
 * size of their sheet is known. */
#ifndef CORE_SPREADSHEET_GATHER_H
#define CORE_SPREADSHEET_GATHER_H

#include "base/buf.h"
#include "core/spreadsheet/spreadsheet.h"

struct gather {
    struct arena *arena;
    enum spreadsheet_result result; /* the first failure stays */
    struct buf cells;               /* of the sheet being read */
    size_t rows, columns;           /* … as far as it has any */
    size_t laid;                    /* cells of the sheets before */
    size_t strays;                  /* of the sheet being read */
    size_t kept;                    /* bytes of the arena that hold texts */
};

void gather_fail(struct gather *gather, enum spreadsheet_result result);
/* As struct cell has it, in the arena. */
const char *gather_text(struct gather *gather, const struct buf *text);
/* Nothing where it is empty. */
void gather_cell(struct gather *gather, size_t row, size_t column, struct cell cell);
/* Ends the sheet. */
void gather_lay_out(struct gather *gather, struct sheet *sheet);

void csv_read(struct gather *gather, const char *text, size_t len, struct workbook *book);
void xlsx_read(struct gather *gather, const void *bytes, size_t len, struct workbook *book);

#endif
