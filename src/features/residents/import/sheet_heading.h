/* Interprets the individual column headings of an imported sheet of people. sheet_header.c combines
 * them into tables. */
#ifndef FEATURES_RESIDENTS_IMPORT_SHEET_HEADING_H
#define FEATURES_RESIDENTS_IMPORT_SHEET_HEADING_H

#include "features/residents/import/sheet_people.h"

struct heading {
    const char *text, *word;
    size_t row;
    int field;
    struct party whose; /* the person whom the heading names; its columns are not set */
    bool is_grouped;    /* the person is named in the row above */
    /* the heading is only a role, such as 监护人 (guardian), so the column holds names */
    bool is_role_only;
    bool is_read;
    bool is_unclear; /* the heading has words that are not understood */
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
/* Reads the headings 楼, 门 and 号 (building, entrance, number). They are too short to mean
 * anything alone, so they count only beside each other. */
void headings_read_short(struct finding *f);
/* Reads 村 (village) and 组别 (group) as the estate and the building, but only if the row `below`
 * lies in one of the station's village groups. In other tables they say where somebody came from,
 * or name a team. */
void headings_read_village(struct finding *f, size_t below);
bool heading_is_registered_address(const struct heading *heading);
/* Returns what the cells of this column may hold without a remark, if the column is not
 * imported. */
enum column_form heading_form(struct finding *f, const struct heading *heading);

#endif
