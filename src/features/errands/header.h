/* Finds the header of a table, and what each column holds. Private to this folder. */
#ifndef FEATURES_ERRANDS_HEADER_H
#define FEATURES_ERRANDS_HEADER_H

#include "features/errands/roles.h"

struct errand_column {
    int role;
    const char *heading;
    const char *unit; /* the unit of a bare number in this column, or "" */
    /* The heading was not understood, and the user has chosen the column's role. */
    bool is_answered;
    bool is_labelled;  /* The column's texts make sense only together with its heading. */
    bool may_be_mixed; /* The user has said how to treat a cell that holds several facts. */
};

struct errand_header {
    const struct sheet *sheet;
    size_t number;    /* the number of the sheet */
    const char *key;  /* identifies the table in the ids of questions */
    size_t row;       /* the first row of the header */
    size_t first_row; /* the first row below the header */
    size_t end;       /* the row of the next table's header, or the sheet's number of rows */
    struct errand_column columns[SPREADSHEET_COLUMNS_MAX];
};

/* ---- header.c ---- */

/* Reads the header of the sheet's first table. Returns NULL on success, or else an error message
 * that names the first cell which does not fit a table of errands. With `takes_unknown`, a header
 * needs no known heading. */
const char *errand_header_find(const struct errand_list *list, struct errand_header *header,
                               bool takes_unknown);
/* Reads the header that begins in this row. */
void errand_header_read(struct errand_header *header, size_t row, struct arena *arena);
/* Whether the row repeats a row of the header, as on each page of a printed list. */
bool errand_header_is_repeated(const struct errand_header *header, size_t row, struct arena *arena);
/* Returns the first column with this role, or the sheet's number of columns. */
size_t errand_header_find_column(const struct errand_header *header, int role);
/* Returns the number of cells whose text begins in this row, not counting those with only a dash.
 * `first` gets the column of the first such cell. */
size_t errand_header_count_texts(const struct sheet *sheet, size_t row, size_t *first,
                                 struct arena *arena);
/* Returns the message `words` prefixed with the sheet's name, if it has one. */
const char *errand_header_say_place(const struct errand_list *list,
                                    const struct errand_header *header, const char *words);
/* Returns a message whose arguments are the name and the text of a cell, with the sheet's name. */
const char *errand_header_say_cell(const struct errand_list *list,
                                   const struct errand_header *header, enum msg msg, size_t row,
                                   size_t at);

/* ---- columns.c ---- */

/* Asks the user about columns whose meaning is unclear, and lists the understood ones in the list's
 * `columns`. */
void errand_columns_settle(struct errand_list *list, struct errand_header *header);
/* Returns the key (list_question's `about`) under which the user's answer to `question` is
 * remembered for every table with these headings. */
const char *errand_columns_describe(const struct errand_header *header, const char *question,
                                    struct arena *arena);
/* Returns whether the cell's text only numbers the kind of place that its heading names, such as a
 * service counter. */
bool errand_columns_numbers_place(const struct errand_column *column, const char *text,
                                  struct arena *arena);
/* Returns a unit of time as it is written after a number. */
const char *errand_columns_word_unit(const char *unit, struct arena *arena);

#endif
