/* The parts of reading a sheet of people. sheet_header.c finds out what each column holds and whose
 * it is, sheet_people.c goes through the lines of a sheet, and sheet_person.c reads one row. */
#ifndef FEATURES_RESIDENTS_IMPORT_SHEET_PEOPLE_H
#define FEATURES_RESIDENTS_IMPORT_SHEET_PEOPLE_H

#include "features/residents/import/people_plan.h"
#include "features/residents/lookup.h"

/* These follow the columns of the address, which all people of a row share. */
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
    FIELD_PRESENT, /* 是否健在 */
    FIELD_DOOR,    /* 户号, which is a room or the number of a household */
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

/* A person whom the header gives columns: the resident, a son, the grid officer. */
struct party {
    enum party_role role;
    const char *word; /* what the header calls the person */
    int number;       /* the 2 of 联系人2, or 0 */
    bool is_spouse;   /* a member who is never the head under another heading */
    int at[FIELDS];   /* the sheet's column for each field, or -1 */
};

/* What the cells of a column may hold without a remark, although they are not imported. */
enum column_form {
    FORM_UNKNOWN, /* nothing, because the heading is not understood */
    FORM_READ,    /* only what a reader has taken */
    FORM_NOTE,
    FORM_FACT, /* an age, an amount, 汉族 */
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
        const char *class_id; /* of FIELD_TICK */
        enum column_form form;
    } columns[SPREADSHEET_COLUMNS_MAX];
};

/* One or two rows of headings, over one table or over several side by side. */
struct people_header {
    size_t row; /* the last */
    struct people_table *tables[TABLES_ABREAST_MAX];
    size_t n;
};

/* What the titles above a row say about it. */
struct people_titles {
    struct whereabouts place;
    const char *class_id; /* NULL if they name none */
    bool is_skipped;      /* they list people who have left, or staff */
};

/* The people of all sheets so far. */
struct people_reading {
    struct listed_person *all;
    size_t n, room;
    size_t rows, headers, titles;
    struct lookup left_out; /* by name: a struct sheet_row of somebody who is not imported */
    bool has_given_up;
    bool has_sought_legend, has_legend; /* whether any text of the file speaks of colours */
};

/* ---- sheet_header.c ---- */

/* Whether a header of people begins in this row. If `tells`, its doubts go into the plan. */
bool people_header_read(struct import *import, const struct sheet *sheet, size_t row, bool tells,
                        struct people_header *out);

/* ---- sheet_rest.c ---- */

/* The row in which our own export says who made it, or 0 if the sheet is no such export. */
size_t people_find_export_stamp(const struct sheet *sheet);
/* Records a cell of the row as understood if it has this form. `column` is the sheet's. */
void people_cell_settle(const struct sheet_row *row, int column, enum column_form form);
/* Does so for each column. If the clerk was told that the row is left out, its cells need no more.
 */
void people_row_settle(const struct sheet_row *row, const struct people_table *table,
                       bool is_left_out);
/* Names the people under unknown headings, who may live where the row's own person does not. */
void people_strangers_tell(const struct sheet_row *row, const struct people_table *table);
/* Names all that is not accounted for: texts, comments, hidden rows, colours and the sheet's name.
 */
void people_rest_tell(struct import *import, const struct sheet *sheet);
/* After the last sheet, names the people whom another row lists as dead or moved away. */
void people_left_out_tell(struct import *import);

/* ---- sheet_classes.c ---- */

/* The station's class of need that is called by this word, or NULL. */
const struct hardship *people_class_called(const struct import *import, const char *word);
/* Finds the longest name of a class within a text, and returns what follows it, or NULL. */
const char *people_class_within(const struct import *import, const struct hardship *hardship,
                                const char *word, bool *is_full_name);
/* The class whose short English name is a whole word of the text, or NULL. */
const struct hardship *people_class_among_words(const struct import *import, const char *text);
/* Whether the text names a class anywhere. */
bool people_class_is_mentioned(const struct import *import, const char *text);

/* ---- sheet_person.c ---- */

/* Adds the residents of a row to import->people. */
void people_row_read(const struct sheet_row *row, const struct people_table *table,
                     const struct people_titles *titles);

#endif
