#include "features/stats/writers/writers.h"

enum { UPRIGHT_EM = 52 }; /* what fits between the margins of A4 */

uint32_t cell_ground(const struct paper_cell *cell)
{
    static const uint32_t grounds[ATTENTION_COUNT] = {[ATTENTION_NONE] = PAPER_WHITE,
                                                      [ATTENTION_BLUE] = 0xCFE2FA,
                                                      [ATTENTION_YELLOW] = 0xFFEE99,
                                                      [ATTENTION_RED] = 0xF8B4AE};
    return cell->kind == PAPER_LABEL ? 0xF0F0F0 : grounds[cell->attention];
}

const char *cell_marks(const struct paper_cell *cell, struct arena *arena)
{
    const char *sign = cell->is_supplemented ? "*" : "";
    return cell->attention_word != NULL ? arena_printf(arena, "%s %s", sign, cell->attention_word)
                                        : sign;
}

static double table_em(const struct paper_table *table)
{
    double em = 0;
    for (size_t i = 0; table != NULL && i < table->columns_len; i++) {
        em += table->columns[i].em;
    }
    return em;
}

const struct paper_table *sheet_widest(const struct paper_sheet *sheet)
{
    const struct paper_table *widest = NULL;
    for (const struct paper_block *block = sheet->first; block != NULL; block = block->next) {
        if (table_em(&block->table) > table_em(widest)) {
            widest = &block->table;
        }
    }
    return widest;
}

bool sheet_is_wide(const struct paper_sheet *sheet)
{
    return table_em(sheet_widest(sheet)) > UPRIGHT_EM;
}
