/* What the single headings of a sheet of people say. sheet_header.c makes tables of them. */
#ifndef FEATURES_RESIDENTS_IMPORT_SHEET_HEADING_H
#define FEATURES_RESIDENTS_IMPORT_SHEET_HEADING_H

#include "features/residents/import/sheet_people.h"

struct heading {
    const char *text, *word;
    size_t row;
    int field;
    struct party whose; /* without columns */
    bool is_grouped;    /* the person is named in the row above */
    bool is_role_only;  /* 监护人, which is a column of names */
    bool is_read;
    bool is_unclear; /* it has words that are not understood */
    const char *class_id;
};

struct finding {
    struct import *import;
    const struct sheet *sheet;
    struct arena *scratch;
    bool tells;
    struct heading headings[SPREADSHEET_COLUMNS_MAX];
};

struct heading heading_read(struct finding *f, const char *text);
/* Whether the row has headings that group those of the next row. */
bool headings_have_two_rows(struct finding *f, size_t row);
void headings_read_two_rows(struct finding *f, size_t row);
/* 楼, 门 and 号 are too short to mean anything alone, so they count only beside each other. */
void headings_read_short(struct finding *f);
/* 村 and 组别 are the estate and the building only if the row `below` lies in one of the station's
 * village groups. In other tables they say where somebody came from, or name a team. */
void headings_read_village(struct finding *f, size_t below);
bool heading_is_registered_address(const struct heading *heading);
/* The form of a column, supposing that it is not imported. */
enum column_form heading_form(struct finding *f, const struct heading *heading);

#endif
