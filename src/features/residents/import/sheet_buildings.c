/* A sheet of buildings: what content does not know of them. An empty cell leaves what is known. */
#include <string.h>

#include <jansson.h>

#include "core/i18n/msg/register.h"
#include "features/residents/details.h"
#include "features/residents/import/sheet.h"

enum { LIFT = ADDRESS_COLUMNS, FLOORS, HOUSEHOLDS, COLUMNS };
static const enum msg columns[COLUMNS] = {ADDRESS_HEADERS, MSG_COLUMN_LIFT, MSG_COLUMN_FLOORS,
                                          MSG_COLUMN_HOUSEHOLDS};

static bool fits(const int *at)
{
    /* A table with rooms is about flats, whatever it says of floors. */
    return (at[COLUMN_ADDRESS] >= 0 || at[COLUMN_BUILDING] >= 0) && at[COLUMN_ROOM] < 0 &&
           (at[LIFT] >= 0 || at[FLOORS] >= 0 || at[HOUSEHOLDS] >= 0);
}

/* 无 is an answer here, and so is a number of lifts. */
static enum building_lift take_lift(const struct sheet_row *row)
{
    const char *word = sheet_word(row->import->arena,
                                  sheet_cell(row->sheet, row->row, (size_t)row->at[LIFT]).text);
    if (sheet_is_among(word, MSG_CELL_NO)) {
        return LIFT_NONE;
    }
    if (sheet_is_among(word, MSG_CELL_YES) ||
        (word[0] >= '1' && word[0] <= '9' &&
         (word[1] == '\0' || sheet_is_among(word + 1, MSG_CELL_MEASURES)))) {
        return LIFT_THERE;
    }
    if (row_cell(row, LIFT)[0] != '\0') {
        row_mistake(row, LIFT, IT(row->import, MSG_CELL_LIFT));
    }
    return LIFT_UNKNOWN;
}

static void plan_row(const struct sheet_row *row, const struct address *address)
{
    struct import *import = row->import;
    struct building was, is = {.lift = take_lift(row)};
    is.floors = row_count(row, FLOORS, BUILDING_FLOORS_MOST);
    is.households = row_count(row, HOUSEHOLDS, BUILDING_HOUSEHOLDS_MOST);
    people_building(import->request->store, address->estate->id, address->building, &was);
    is.lift = is.lift != LIFT_UNKNOWN ? is.lift : was.lift;
    is.floors = is.floors != 0 ? is.floors : was.floors;
    is.households = is.households != 0 ? is.households : was.households;
    if (is.lift == was.lift && is.floors == was.floors && is.households == was.households) {
        import->plan.same++;
        return;
    }
    import_tell(import, IMPORT_CHANGED,
                people_building_words(import->catalogue, import->lang, address->estate->id,
                                      address->building, import->arena),
                building_facts(&is, import->lang, import->arena));
    import_step(import, OP_BUILDING, building_body(address->estate, address->building, &is), NULL);
}

/* A sheet can have a title for each estate, so the lines between its rows count too. */
static void follow_titles(const struct sheet_row *row, const struct sheet_row *before,
                          struct whereabouts *titles)
{
    struct whereabouts later = {0};
    struct cell_text word;
    if (before == NULL || before->sheet != row->sheet) {
        *titles = later;
        whereabouts_read(row->import, row->title, titles);
    }
    size_t first = before != NULL && before->sheet == row->sheet ? before->row : row->header;
    for (size_t line = first + 1; line < row->row; line++) {
        for (size_t i = 0; i < row->sheet->columns; i++) {
            whereabouts_read(row->import,
                             sheet_word_in(&word, sheet_cell(row->sheet, line, i).text), &later);
        }
    }
    whereabouts_follow(titles, &later);
    titles->building = titles->unit = 0;
    titles->building_name = NULL;
}

static void plan(struct import *import, const struct sheet_row *rows, size_t n)
{
    struct address *all = arena_array(import->arena, n, sizeof *all);
    struct whereabouts titles = {0};
    for (size_t i = 0; i < n && !import_gives_up(import); i++) {
        int column = rows[i].at[COLUMN_BUILDING] >= 0 ? COLUMN_BUILDING : COLUMN_ADDRESS;
        size_t first = 0;
        int at[SHEET_COLUMNS_MAX];
        struct sheet_row place = rows[i];
        /* Here 单元 and 楼层 are no part of an address. */
        place.at = memcpy(at, rows[i].at, sizeof at);
        at[COLUMN_UNIT] = at[COLUMN_FLOOR] = -1;
        follow_titles(&rows[i], i > 0 ? &rows[i - 1] : NULL, &titles);
        bool is_placed = row_address(&place, &titles, &all[i]);
        if (is_placed && all[i].room[0] != '\0') {
            row_mistake(&rows[i], column, IT(import, MSG_CELL_WHOLE_BUILDING));
        }
        if (!is_placed || all[i].room[0] != '\0') {
            all[i].estate = NULL;
            continue;
        }
        while (all[first].estate != all[i].estate || all[first].building != all[i].building) {
            first++;
        }
        if (first < i) {
            row_mistake(&rows[i], column,
                        IF(import, MSG_CELL_TWICE,
                           text_number(import->arena, (int64_t)rows[first].row + 1)));
        } else {
            plan_row(&rows[i], &all[i]);
        }
    }
}

const struct sheet_kind sheet_of_buildings = {.columns = columns,
                                              .columns_len = COLUMNS,
                                              .fits = fits,
                                              .plan = plan,
                                              .help = MSG_IMPORT_COLUMNS};
