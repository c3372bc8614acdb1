/* The parts of reading an imported sheet of people. sheet_header.c finds out what each column holds
 * and whose it is, sheet_people.c goes through the rows of a sheet, and sheet_person.c reads one
 * row. */
#ifndef FEATURES_RESIDENTS_IMPORT_SHEET_PEOPLE_H
#define FEATURES_RESIDENTS_IMPORT_SHEET_PEOPLE_H

#include "features/residents/import/people_plan.h"
#include "features/residents/lookup.h"

/* What a column can hold about one person. The values continue after those for the address columns,
 * which all people of a row share. */
enum people_field {
    FIELD_NAME = ADDRESS_COLUMNS,
    FIELD_PHONE,
    FIELD_SPARE_PHONE,
    FIELD_BORN,
    FIELD_SEX,
    FIELD_IDENTITY,
    FIELD_CLASSES,
    FIELD_RELATION,
    FIELDS,
    /* A table can have several columns of each of these. */
    FIELD_NOTE = FIELDS,
    FIELD_TICK,
    FIELD_DEPARTED,
    FIELD_PRESENT, /* 是否健在 (still alive?) */
    FIELD_DOOR,    /* 户号, which is either a room number or a household number */
    FIELD_NONE
};

enum party_role {
    PARTY_UNSAID,
    PARTY_RESIDENT,
    PARTY_HEAD,
    PARTY_OWNER,
    PARTY_MEMBER,
    PARTY_TENANT,
    PARTY_CONTACT,
    PARTY_OTHER,
    PARTY_ROLES
};

/* A person for whom the header has columns, such as the resident, a son or the community worker. */
struct party {
    enum party_role role;
    const char *word; /* the word that the heading uses for the person, such as 子女 (children) */
    /* the person's number in the heading, such as the 2 of 联系人2 (contact 2), or 0 */
    int number;
    /* the person is a spouse, and so never the head of the household listed again */
    bool is_spouse;
    int at[FIELDS]; /* the sheet's column for each field, or -1 */
};

/* What the cells of a column may hold without a remark, although they are not imported. */
enum column_form {
    FORM_UNKNOWN, /* nothing: every cell gets a remark, because the heading is not understood */
    FORM_READ,    /* only texts that the import has read */
    FORM_NOTE,
    FORM_FACT, /* a plain fact, such as an age, an amount or 汉族 (Han ethnicity) */
    FORM_DAY,
    FORM_KIN,
    FORM_NAME,
    FORM_PLACE,
};

enum { TABLE_PARTIES_MAX = 24, TABLES_ABREAST_MAX = 4 };

struct people_table {
    size_t left, right; /* its first column, and the one after its last */
    struct party parties[TABLE_PARTIES_MAX];
    size_t n;
    const struct party *main; /* the person whom a row is about */
    int registered;           /* the column of the registered address (户籍地址), or -1 */
    struct table_column {
        enum people_field field;
        const char *class_id; /* the class of need, for a FIELD_TICK column */
        enum column_form form;
    } columns[SPREADSHEET_COLUMNS_MAX];
};

/* One or two rows of headings, over one table or over several side by side. */
struct people_header {
    size_t row; /* the last row of the header */
    struct people_table *tables[TABLES_ABREAST_MAX];
    size_t n;
};

/* What the titles above a row say about it. */
struct people_titles {
    struct whereabouts place;
    const char *class_id; /* the class of need that the titles name, or NULL */
    bool is_skipped;      /* the titles say that the rows list people who have left, or staff */
};

/* The people of all sheets so far. */
struct people_reading {
    struct listed_person *all;
    size_t n, room;
    size_t rows, headers, titles;
    struct lookup left_out; /* by name: a struct sheet_row of somebody who is not imported */
    bool has_given_up;
    /* whether the file was searched for a text that explains cell colours, and whether it has
     * one */
    bool has_sought_legend, has_legend;
};

/* ---- sheet_header.c ---- */

/* Reads the header of a table of people if one begins in this row, and returns whether it does.
 * With `tells`, doubts about the header are reported to the clerk. */
bool people_header_read(struct import *import, const struct sheet *sheet, size_t row, bool tells,
                        struct people_header *out);

/* ---- sheet_rest.c ---- */

/* If the sheet was exported by this product, returns the row that says who made the export.
 * Otherwise returns 0. */
size_t people_find_export_stamp(const struct sheet *sheet);
/* Marks a cell that is not imported as understood if its text is of the kind `form`, so that it
 * gets no remark. `column` counts from the sheet's first column. */
void people_cell_settle(const struct sheet_row *row, int column, enum column_form form);
/* Calls people_cell_settle for each column of the row. If the clerk was told that the row is left
 * out, its cells need no further remark. */
void people_row_settle(const struct sheet_row *row, const struct people_table *table,
                       bool is_left_out);
/* Reports to the clerk the names in columns with unknown headings. Those people may live at the
 * address even if the row's main person does not. */
void people_strangers_tell(const struct sheet_row *row, const struct people_table *table);
/* Reports to the clerk everything in the sheet that was neither understood nor reported yet: texts,
 * comments, hidden rows, colours and the sheet's name. */
void people_rest_tell(struct import *import, const struct sheet *sheet);
/* After the last sheet, reports the imported people whom another row lists as dead or moved
 * away. */
void people_left_out_tell(struct import *import);

/* ---- sheet_classes.c ---- */

/* The station's class of need that is called by this word, or NULL. */
const struct hardship *people_class_called(const struct import *import, const char *word);
/* Finds the longest name of a class within a text, and returns what follows it, or NULL. */
const char *people_class_within(const struct import *import, const struct hardship *hardship,
                                const char *word, bool *is_full_name);
/* The class whose short English name is a whole word of the text, or NULL. */
const struct hardship *people_class_among_words(const struct import *import, const char *text);
/* Returns whether the text names one of the station's categories of need anywhere. */
bool people_class_is_mentioned(const struct import *import, const char *text);

/* ---- sheet_person.c ---- */

/* Adds the residents of a row to import->people. */
void people_row_read(const struct sheet_row *row, const struct people_table *table,
                     const struct people_titles *titles);

#endif
