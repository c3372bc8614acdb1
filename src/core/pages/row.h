/* Shorthand for a list that a kiosk shows as plain rows, and a browser as a table
 * (core/pages/table.h) whose last column has each row's status tag. */
#ifndef CORE_PAGES_ROW_H
#define CORE_PAGES_ROW_H

#include "core/pages/table.h"

#define ROW_LIST(type, ...)                                                                        \
    (const type[]){__VA_ARGS__}, sizeof((const type[]){__VA_ARGS__}) / sizeof(type)

/* Adds the table's column heads, given as messages. */
#define ROW_HEADS(call, ...) row_add_heads((call), ROW_LIST(enum msg, __VA_ARGS__))
/* Adds a row. The further arguments are the texts of the columns between its label and its tag. */
#define ROW_ADD(call, row, ...) row_add((call), (row), ROW_LIST(char *, __VA_ARGS__))

void row_add_heads(struct ledger_call *call, const enum msg *heads, size_t n);
void row_add(struct ledger_call *call, struct outline_part row, const char *const *values,
             size_t n);
/* Adds a button to the last row, for browsers only, which opens the page `go` below that row. The
 * button's id is the row's id, a dot and `word`. */
void row_add_opener(struct ledger_call *call, const struct outline_part *row, const char *word,
                    const char *label, const char *go);
/* Like row_add, for a row that performs an action (deed) when tapped. In a browser, a button with
 * this label performs it instead. */
void row_add_doing(struct ledger_call *call, struct outline_part row, enum msg label,
                   const char *const *values, size_t n);

#endif
