/* Reads the rows of a sheet of people. people_plan.c compares them with the register. */
#include <string.h>

#include "base/str.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/people_plan.h"

enum {
    NAME = ADDRESS_COLUMNS,
    PHONE,
    BORN,
    SEX,
    IDENTITY,
    CLASSES,
    CONTACT,
    CONTACT_PHONE,
    COLUMNS
};
static const enum msg columns[COLUMNS] = {
    ADDRESS_HEADERS,    MSG_COLUMN_NAME,    MSG_COLUMN_PHONE,
    MSG_COLUMN_BORN,    MSG_COLUMN_SEX,     MSG_COLUMN_IDENTITY,
    MSG_COLUMN_CLASSES, MSG_COLUMN_CONTACT, MSG_COLUMN_CONTACT_PHONE};

static bool fits(const int *at)
{
    return at[NAME] >= 0 && address_has_columns(at);
}

static bool is_called(const struct hardship *hardship, const char *word, struct arena *arena)
{
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        if (str_equal(word, sheet_word(arena, text_in(hardship->name, (enum lang)lang))) ||
            classes_have(text_in(hardship->found_by, (enum lang)lang), word)) {
            return true;
        }
    }
    return false;
}

/* NULL: the station has none that is called so, and that is told. */
static const char *find_class(const struct sheet_row *row, const char *word)
{
    struct import *import = row->import;
    const struct catalogue *catalogue = import->catalogue;
    const char *names[24], *id = NULL;
    struct arena scratch = {0};
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_HARDSHIP) && id == NULL; i++) {
        const struct hardship *one = &catalogue_hardships(catalogue)[i];
        if (catalogue_is_for(one->station, import->request->station)) {
            id = is_called(one, word, &scratch) ? one->id : NULL;
            names[n] = text_in(one->name, import->lang);
            n += n + 1 < sizeof names / sizeof names[0];
        }
    }
    arena_fini(&scratch);
    if (id == NULL) {
        row_mistake(row, CLASSES,
                    IF(import, MSG_CELL_CLASS, text_join(import->arena, import->lang, names, n)));
    }
    return id;
}

/* Offices also keep a list for each class, which its title names. */
static const char *take_classes(const struct sheet_row *row)
{
    struct import *import = row->import;
    const char *classes = "";
    for (size_t i = 0;
         row->at[CLASSES] < 0 && i < catalogue_len(import->catalogue, CONTENT_HARDSHIP); i++) {
        const struct hardship *one = &catalogue_hardships(import->catalogue)[i];
        if (catalogue_is_for(one->station, import->request->station) &&
            strstr(row->title, text_in(one->name, LANG_ZH)) != NULL) {
            if (classes[0] != '\0') {
                return ""; /* it does not say who is which */
            }
            classes = one->id;
        }
    }
    char *text = arena_strdup(import->arena, row_cell(row, CLASSES));
    for (char *at = text; (at = strchr(at, ' ')) != NULL; at++) {
        *at = (unsigned char)at[-1] >= 0x80 ? ',' : ' ';
    }
    for (const char *at = sheet_word(import->arena, text); *(at += strspn(at, ",;/+")) != '\0';) {
        const char *word = arena_strndup(import->arena, at, strcspn(at, ",;/+"));
        const char *id = sheet_is_among(word, MSG_CELL_NO_CLASS) ? "" : find_class(row, word);
        if (id == NULL) {
            break;
        }
        classes = id[0] != '\0' ? classes_with(classes, id, true, import->arena) : classes;
        at += strlen(word);
    }
    return classes;
}

static const char *take_sex(const struct sheet_row *row)
{
    const char *word = sheet_word(row->import->arena, row_cell(row, SEX));
    if (sheet_is_among(word, MSG_CELL_FEMALE) || sheet_is_among(word, MSG_CELL_MALE)) {
        return sheet_is_among(word, MSG_CELL_MALE) ? "m" : "f";
    }
    if (word[0] != '\0') {
        row_mistake(row, SEX, IT(row->import, MSG_CELL_SEX));
    }
    return "";
}

/* False: it is not known who that is. */
static bool read_row(const struct sheet_row *row, struct listed_person *out)
{
    struct address address;
    struct person_details details = {.name = row_name(row, NAME)};
    const char *born, *sex;
    if (row_cell(row, NAME)[0] == '\0') {
        row_mistake(row, NAME, IT(row->import, MSG_CELL_NAME));
    }
    bool is_placed = row_address(row, &address);
    details.unit = address.unit;
    details.room = address.room;
    details.phone = row_phone(row, PHONE);
    row_identity(row, IDENTITY, &born, &sex);
    details.born = row_birth(row, BORN);
    details.born = details.born[0] != '\0' && !str_starts(born, details.born) ? details.born : born;
    details.sex = take_sex(row);
    details.sex = details.sex[0] != '\0' ? details.sex : sex;
    details.classes = take_classes(row);
    details.contact = row_name(row, CONTACT);
    details.contact_phone = row_phone(row, CONTACT_PHONE);
    *out = (struct listed_person){address.estate, address.building, details, row, NAME};
    return is_placed && details.name[0] != '\0';
}

static void plan(struct import *import, const struct sheet_row *rows, size_t n)
{
    struct listed_person *people = arena_array(import->arena, n, sizeof *people);
    size_t len = 0;
    for (size_t i = 0; i < n; i++) {
        if (import_gives_up(import)) {
            return;
        }
        if (sheet_cell(rows[i].sheet, rows[i].row, (size_t)rows[i].at[NAME]).is_merged) {
            import_tell(import, IMPORT_REMARK, row_place(&rows[i], NAME),
                        IT(import, MSG_CELL_MERGED));
        } else {
            len += read_row(&rows[i], &people[len]);
        }
    }
    people_plan(import, people, len);
}

const struct sheet_kind sheet_of_people = {.columns = columns,
                                           .columns_len = COLUMNS,
                                           .fits = fits,
                                           .plan = plan,
                                           .help = MSG_IMPORT_COLUMNS};
