/* The state in which the rows of one sheet are read. list.c makes errands of the rows, facts.c
 * reads their cells, and lines.c explains the rows that are no errands. Private to this folder. */
#ifndef FEATURES_ERRANDS_READING_H
#define FEATURES_ERRANDS_READING_H

#include "features/errands/marks.h"

/* Formats a text that will be stored in an imported errand. Errands are stored in Chinese, whatever
 * the language in which the user sees the import's preview. */
#define ERRAND_WRITE(reading, ...) text_fmt((reading)->list->arena, LANG_ZH, __VA_ARGS__)

/* The user's answer to a yes-or-no question that is asked only once a row needs it. */
struct late_answer {
    bool is_asked, is_yes;
};

/* What a sheet's titles and notes say about its errands. */
struct errand_lines {
    const char *topic;               /* the topic of the rows from here on, or NULL */
    size_t topic_row;                /* the row of the title that gave the topic */
    const char *hours;               /* opening hours for errands that have none, or NULL */
    bool hours_differ;               /* `hours` is not known to hold for the whole sheet. */
    const char *facts[ERRAND_FACTS]; /* facts that hold for every errand, or NULL */
    struct errand_mark *footnotes;
    /* how many of the sheet's titles and notes were not understood, so that the user was asked
     * about them */
    size_t unexplained;
    /* the row and column of the first title or note that was not understood */
    size_t first_row, first_at;
};

/* The latest row with a plain serial number. Rows such as (1) or 2.1 below it are its parts. */
struct errand_parent {
    const char *serial; /* NULL if there is no such row */
    const char *name;
    struct errand_mark *marks;
    bool is_heading; /* The row has only a name, and nothing about it is doubtful. */
};

struct errand_reading {
    struct errand_list *list;
    const struct errand_header *header;
    size_t row;
    size_t first_errand; /* the index of the sheet's first errand among the list's rows */
    struct errand_lines lines;
    /* `cells` has each column's text in the current row. `above` has each column's text in the
     * previous errand, to which ditto marks and blank cells may refer. */
    const char *cells[SPREADSHEET_COLUMNS_MAX], *above[SPREADSHEET_COLUMNS_MAX];
    /* For each column, whether the previous errand has several texts in it, so that `above` holds
     * only a part. */
    bool is_above_partial[SPREADSHEET_COLUMNS_MAX];
    /* the footnote mark of each column's latest text, or NULL */
    const char *marks[SPREADSHEET_COLUMNS_MAX];
    struct errand_parent parent;
    struct late_answer fills_blanks, fills_names;
    struct errand_row errand; /* the errand that is being read; its name is NULL if there is none */
    bool is_bare;             /* `errand` has only a name so far. */
    struct applicant_group *groups;
    json_t *names; /* Maps an errand's name to its latest index in `list->rows`. */
};

/* ---- lines.c ---- */

/* A sheet with more rows that are not understood than this is refused, instead of asking the user
 * about each. */
constexpr int ERRAND_LINES_MOST = 20;
/* Whether the current row is no errand: it is a title, a note or a total. */
bool errand_lines_has_row(const struct errand_reading *reading);
/* Interprets the current row, which is not an errand, or asks the user about it. */
void errand_lines_read(struct errand_reading *reading);
/* Applies what the sheet's titles and notes say to its errands. */
void errand_lines_finish(struct errand_reading *reading);

/* ---- facts.c ---- */

/* Copies the row's texts into `cells`, with the text above for a ditto mark and "" for a dash. */
void errand_facts_read_cells(struct errand_reading *reading);
const char *errand_facts_get_cell(const struct errand_reading *reading, int role);
const char *errand_facts_read_name(struct errand_reading *reading);
const char *errand_facts_join_names(const struct errand_reading *reading, const char *first,
                                    const char *part);
/* Adds the row's cells to the errand, and flags those that are doubtful. */
void errand_facts_add(struct errand_reading *reading, bool is_first_row);
/* Flags a field as doubtful, or the whole row if `field` is ERRAND_FIELDS. */
void errand_facts_doubt(struct errand_reading *reading, int field, const char *why);
const char *errand_facts_join_lines(const struct errand_reading *reading, const char *lines);

#endif
