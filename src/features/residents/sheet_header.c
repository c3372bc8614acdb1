/* Finds out what the columns of a sheet of people hold. A heading names a field (电话) and may name
 * a person (子女电话). If it names none, the column belongs to the person named above it, or else
 * to the person named last before it. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "features/residents/content.h"
#include "features/residents/sheet_people.h"

enum { PHONE_DIGITS_LEAST = 7 };

static const enum msg role_words[PARTY_ROLES] = {
    [PARTY_RESIDENT] = MSG_ROLE_RESIDENT, [PARTY_HEAD] = MSG_ROLE_HEAD,
    [PARTY_OWNER] = MSG_ROLE_OWNER,       [PARTY_MEMBER] = MSG_ROLE_MEMBER,
    [PARTY_TENANT] = MSG_ROLE_TENANT,     [PARTY_CONTACT] = MSG_ROLE_CONTACT,
    [PARTY_OTHER] = MSG_ROLE_OTHER};

static const struct {
    int field;
    enum msg words;
} field_words[] = {{COLUMN_ADDRESS, MSG_COLUMN_ADDRESS},   {COLUMN_ESTATE, MSG_COLUMN_ESTATE},
                   {COLUMN_BUILDING, MSG_COLUMN_BUILDING}, {COLUMN_UNIT, MSG_COLUMN_UNIT},
                   {COLUMN_FLOOR, MSG_COLUMN_FLOOR},       {COLUMN_ROOM, MSG_COLUMN_ROOM},
                   {FIELD_NAME, MSG_COLUMN_NAME},          {FIELD_PHONE, MSG_COLUMN_PHONE},
                   {FIELD_BORN, MSG_COLUMN_BORN},          {FIELD_SEX, MSG_COLUMN_SEX},
                   {FIELD_IDENTITY, MSG_COLUMN_IDENTITY},  {FIELD_CLASSES, MSG_COLUMN_CLASSES},
                   {FIELD_RELATION, MSG_COLUMN_RELATION},  {FIELD_NOTE, MSG_COLUMN_NOTE},
                   {FIELD_DOOR, MSG_COLUMN_DOOR}};

struct heading {
    const char *text, *word;
    size_t row;
    int field;
    struct party whose; /* without columns */
    bool is_grouped;    /* the person is named in the row above */
    bool is_role_only;  /* 监护人, which is a column of names */
    bool is_read;
    const char *class_id;
};

struct finding {
    struct import *import;
    const struct sheet *sheet;
    struct arena *scratch;
    bool tells;
    struct heading headings[SPREADSHEET_COLUMNS_MAX];
};

/* ---- one heading ---- */

/* The person who is named last in the words counts: 老人子女 is a child of the resident. */
static bool read_role(const char *word, struct arena *arena, struct party *out)
{
    const char *end = NULL;
    for (const char *at = word; *at != '\0'; at++) {
        for (enum party_role role = PARTY_RESIDENT; role < PARTY_ROLES; role++) {
            size_t len = sheet_begins(at, role_words[role]);
            if (len > 0 && (end == NULL || at + len > end)) {
                *out = (struct party){.role = role, .word = arena_strndup(arena, at, len)};
                end = at + len;
            }
        }
    }
    if (end != NULL) {
        const char *number = end;
        out->number = sheet_take_numerals(&number);
        out->number = out->number > 0 ? out->number : (int)(strtol(end, NULL, 10) % 100);
    }
    return end != NULL;
}

/* Passes a number at the end of the word: 电话2 is a phone. */
static const char *without_number(const char *word, struct arena *arena)
{
    size_t len = strlen(word);
    while (len > 0 && word[len - 1] >= '0' && word[len - 1] <= '9') {
        len--;
    }
    for (size_t at = 1; at < len; at++) {
        const char *rest = word + at;
        len = sheet_take_numerals(&rest) > 0 && *rest == '\0' ? at : len;
    }
    return arena_strndup(arena, word, len);
}

/* A heading without a field: a class to tick, a date of death, or a person alone. */
static void read_other_heading(struct finding *f, const char *word, struct heading *out)
{
    const struct hardship *hardship =
        people_class_called(f->import, word + sheet_begins(word, MSG_COLUMN_WHETHER));
    struct party whose;
    if (hardship != NULL) {
        out->field = FIELD_TICK;
        out->class_id = hardship->id;
    } else if (sheet_is_among(word, MSG_COLUMN_SERVED)) {
        out->field = FIELD_NAME;
        out->is_role_only = true;
    } else if (sheet_begins(word + sheet_begins(word, MSG_COLUMN_WHETHER), MSG_CELL_DEPARTED) > 0) {
        out->field = FIELD_DEPARTED;
    } else if (sheet_begins(word, MSG_COLUMN_WHETHER) > 0 &&
               sheet_is_among(word + sheet_begins(word, MSG_COLUMN_WHETHER), MSG_COLUMN_PRESENT)) {
        out->field = FIELD_PRESENT;
    } else if (sheet_begins(word, MSG_COLUMN_WHETHER) == 0 &&
               read_role(out->word, f->scratch, &whose) && whose.role != PARTY_RESIDENT &&
               sheet_ends(word, role_words[whose.role]) > 0 &&
               sheet_ends(word, MSG_ROLE_INSTITUTION) == 0) {
        out->field = FIELD_NAME;
        out->whose = whose;
        out->is_role_only = true;
    }
}

static struct heading read_heading(struct finding *f, const char *text)
{
    const char *whole = sheet_word(f->scratch, text);
    whole += *whole == '*';
    struct heading heading = {.text = text,
                              .field = FIELD_NONE,
                              .word = arena_strndup(f->scratch, whole, strcspn(whole, "(*:"))};
    const char *word = without_number(heading.word, f->scratch);
    size_t longest = 0;
    for (size_t i = 0; i < sizeof field_words / sizeof field_words[0]; i++) {
        size_t len = sheet_ends(word, field_words[i].words);
        heading.field = len > longest ? field_words[i].field : heading.field;
        longest = len > longest ? len : longest;
    }
    const char *before = arena_strndup(f->scratch, word, strlen(word) - longest);
    before = sheet_is_among(before, MSG_COLUMN_FILLER) ? "" : before;
    if (longest == 0) {
        read_other_heading(f, word, &heading);
    } else if (heading.field == FIELD_RELATION) {
        heading.field = before[0] == '\0' ? FIELD_RELATION : FIELD_NONE;
    } else if (before[0] == '\0' && (heading.field == FIELD_NAME || heading.field == FIELD_PHONE)) {
        read_role(whole + strlen(heading.word), f->scratch, &heading.whose); /* 电话(子女) */
    } else if (before[0] != '\0' && !read_role(before, f->scratch, &heading.whose)) {
        /* 户籍地址 is no address of ours, and an unknown person is no resident. */
        heading.whose = (struct party){.role = PARTY_OTHER, .word = before};
        heading.field = heading.field == FIELD_NAME ? FIELD_NAME : FIELD_NONE;
    }
    return heading;
}

/* ---- one or two rows ---- */

static bool has_own_text(struct cell cell)
{
    return cell.text[0] != '\0' && !cell.is_merged;
}

/* Whether the row has headings that group those of the next row. */
static bool is_upper_row(struct finding *f, size_t row)
{
    size_t own = 0, known = 0, below = 0;
    for (size_t i = 0; i < f->sheet->columns; i++) {
        struct cell upper = sheet_cell(f->sheet, row, i), lower = sheet_cell(f->sheet, row + 1, i);
        const char *word = sheet_word(f->scratch, upper.text);
        struct party unused;
        if (strchr(word, ':') != NULL ||
            (word[0] != '\0' && sheet_longest_number(word) == strlen(word)) ||
            sheet_longest_number(word) >= PHONE_DIGITS_LEAST ||
            sheet_longest_number(sheet_word(f->scratch, lower.text)) > 1) {
            return false;
        }
        if (has_own_text(upper)) {
            own++;
            known += read_heading(f, upper.text).field != FIELD_NONE ||
                     sheet_is_among(word, MSG_COLUMN_SERIAL) ||
                     read_role(word, f->scratch, &unused);
        }
        if (has_own_text(lower)) {
            struct heading heading = read_heading(f, lower.text);
            bool is_plain = heading.field != FIELD_NONE && heading.field != FIELD_DEPARTED &&
                            !heading.is_role_only && sheet_longest_number(heading.word) == 0 &&
                            heading.whose.role != PARTY_OTHER;
            below += is_plain && (heading.field != FIELD_TICK || !has_own_text(upper));
        }
    }
    return own > 1 && known > 0 && below > 0;
}

/* Under 联系方式, the headings 本人 and 子女 say whose phone a column holds. */
static bool is_phone_of(struct finding *f, const char *group, const char *word)
{
    return (sheet_is_among(word, MSG_ROLE_RESIDENT) || sheet_is_among(word, MSG_ROLE_CONTACT)) &&
           !sheet_is_among(word, MSG_ROLE_ANY_CONTACT) &&
           read_heading(f, group).field == FIELD_PHONE;
}

static void read_two_rows(struct finding *f, size_t row)
{
    const char *group = "";
    for (size_t i = 0; i < f->sheet->columns; i++) {
        struct cell upper = sheet_cell(f->sheet, row, i), lower = sheet_cell(f->sheet, row + 1, i);
        struct heading *heading = &f->headings[i];
        bool is_single = lower.text[0] == '\0' || lower.text == upper.text;
        /* A CSV has no merged cells, so there a group reaches over the empty cells to its right. */
        group = is_single ? "" : upper.text[0] != '\0' ? upper.text : group;
        *heading = read_heading(f, is_single ? upper.text : lower.text);
        if (is_phone_of(f, group, heading->word)) {
            *heading = read_heading(f, arena_printf(f->scratch, "%s%s", heading->word, group));
        } else if (heading->field == FIELD_NONE && !is_single &&
                   read_heading(f, group).field == FIELD_NONE) {
            *heading = read_heading(f, arena_printf(f->scratch, "%s%s", group, lower.text));
            heading->text = lower.text;
        }
        heading->row = is_single ? row : row + 1;
        if (heading->whose.role == PARTY_UNSAID) {
            heading->is_grouped =
                read_role(sheet_word(f->scratch, group), f->scratch, &heading->whose);
        }
        if (heading->is_grouped) {
            heading->text = arena_printf(f->scratch, "%s %s", group, lower.text);
        }
        if (heading->field < ADDRESS_COLUMNS && sheet_find(group, MSG_COLUMN_REGISTERED) != NULL) {
            heading->field = FIELD_NONE;
        }
    }
}

/* ---- whose a column is ---- */

static void tell_about(const struct finding *f, size_t column, enum msg remark)
{
    int at = (int)column;
    if (f->tells) {
        row_remark(
            &(struct sheet_row){
                .import = f->import, .sheet = f->sheet, .at = &at, .row = f->headings[column].row},
            0, remark);
    }
}

static struct party *add_party(struct people_table *table, struct party party)
{
    if (table->n == TABLE_PARTIES_MAX) {
        return NULL;
    }
    memset(party.at, -1, sizeof party.at);
    table->parties[table->n] = party;
    return &table->parties[table->n++];
}

/* An office hides a column that a newer one has replaced. */
static bool is_replaced(const struct finding *f, const struct people_table *table, size_t column)
{
    const struct heading *own = &f->headings[column];
    for (size_t i = table->left; f->sheet->is_column_hidden[column] && i < table->right; i++) {
        if (!f->sheet->is_column_hidden[i] && own->field < FIELDS &&
            f->headings[i].field == own->field && f->headings[i].whose.role == own->whose.role) {
            return true;
        }
    }
    return false;
}

/* Gives each column of names a party, and returns the one that the rows are about. */
static struct party *find_parties(struct finding *f, struct people_table *table)
{
    struct party *main = NULL;
    for (size_t i = table->left; i < table->right; i++) {
        struct party *party = f->headings[i].field == FIELD_NAME && !is_replaced(f, table, i)
                                  ? add_party(table, f->headings[i].whose)
                                  : NULL;
        if (party == NULL) {
            continue;
        }
        party->at[FIELD_NAME] = (int)i;
        bool is_better = main == NULL ||
                         (party->role < main->role && main->role != PARTY_RESIDENT) ||
                         (party->role == PARTY_RESIDENT && main->role == PARTY_UNSAID);
        main = party->role < PARTY_CONTACT && is_better ? party : main;
    }
    return main;
}

/* The party that a heading such as 子女电话 names. */
static struct party *party_named(struct people_table *table, struct party *main,
                                 const struct party *whose, size_t column)
{
    struct party *best = NULL;
    int most = 0;
    if (whose->role == PARTY_RESIDENT) {
        return main;
    }
    for (struct party *party = table->parties; party < table->parties + table->n; party++) {
        if (party->role != whose->role) {
            continue;
        }
        bool is_same = str_equal(party->word, whose->word);
        bool may_be = whose->role < PARTY_CONTACT ||
                      sheet_is_among(whose->word, MSG_ROLE_ANY_CONTACT) ||
                      sheet_is_among(party->word, MSG_ROLE_ANY_CONTACT);
        int likeness = is_same ? 2 + (party->number == whose->number) : may_be;
        if (likeness > most ||
            (likeness == most && most > 0 && party->at[FIELD_NAME] < (int)column)) {
            best = party;
            most = likeness;
        }
    }
    return best != NULL ? best : add_party(table, *whose);
}

static void give_column(struct finding *f, struct party *party, int field, size_t column)
{
    int *at = &party->at[field];
    if (field == FIELD_PHONE && *at >= 0 && party->at[FIELD_SPARE_PHONE] < 0) {
        bool is_own = f->headings[column].whose.role == PARTY_RESIDENT &&
                      f->headings[*at].whose.role != PARTY_RESIDENT;
        /* After a column that is not understood, a second 电话 may be somebody else's. */
        if (party->role < PARTY_CONTACT && f->headings[column].whose.role == PARTY_UNSAID &&
            f->headings[column - 1].field == FIELD_NONE) {
            tell_about(f, column, MSG_CELL_WHOSE_COLUMN);
        }
        party->at[FIELD_SPARE_PHONE] = is_own ? -1 : (int)column;
        *at = is_own ? (int)column : *at;
    } else if (*at < 0 || (field == COLUMN_ADDRESS &&
                           sheet_find(f->headings[column].word, MSG_COLUMN_ADDRESS_NOW) != NULL &&
                           sheet_find(f->headings[*at].word, MSG_COLUMN_ADDRESS_NOW) == NULL)) {
        *at = (int)column;
    }
}

/* The party of a column whose heading names nobody; `last` was named last before it. */
static struct party *party_implied(struct finding *f, struct party *main, struct party *last,
                                   size_t column)
{
    int field = f->headings[column].field;
    bool is_reference = last != main && last->role != PARTY_MEMBER && last->role != PARTY_TENANT;
    if (field == FIELD_CLASSES || (field == FIELD_RELATION && !is_reference)) {
        return is_reference ? main : last;
    }
    if (field < ADDRESS_COLUMNS) {
        if (last->role == PARTY_CONTACT && main->at[field] < 0 &&
            (int)column > main->at[FIELD_NAME]) {
            tell_about(f, column, MSG_CELL_WHOSE_COLUMN);
        }
        return last->role == PARTY_CONTACT && main->at[field] >= 0 ? last : main;
    }
    /* After 联系人电话, a plain 电话 is probably not a second number of the contact. */
    if (is_reference && main->at[field] < 0 && last->at[field] >= 0 &&
        f->headings[last->at[field]].whose.role != PARTY_UNSAID &&
        !f->headings[column].is_grouped) {
        tell_about(f, column, MSG_CELL_WHOSE_COLUMN);
        return main;
    }
    return last;
}

static bool is_unknown(const struct heading *heading)
{
    return heading->field == FIELD_NONE && heading->whose.role != PARTY_CONTACT &&
           !sheet_is_among(heading->word, MSG_COLUMN_SERIAL);
}

static bool is_registered_address(const struct heading *heading)
{
    return sheet_begins(heading->word, MSG_COLUMN_REGISTERED) > 0 &&
           sheet_ends(heading->word, MSG_COLUMN_REGISTERED_PLACE) > 0;
}

static void share_columns(struct finding *f, struct people_table *table, struct party *main)
{
    struct party *last = main, *next = table->parties;
    int door = -1;
    bool was_grouped = false;
    for (size_t i = table->left; i < table->right; i++) {
        const struct heading *heading = &f->headings[i];
        last = was_grouped && !heading->is_grouped ? main : last;
        was_grouped = heading->is_grouped;
        table->columns[i] =
            (struct table_column){FIELD_NONE, heading->class_id, is_unknown(heading)};
        if (table->registered < 0 && is_registered_address(heading)) {
            table->registered = (int)i;
        }
        if (next < table->parties + table->n && next->at[FIELD_NAME] == (int)i) {
            last = next++;
        } else if (heading->field == FIELD_DOOR) {
            door = (int)i;
        } else if (heading->field >= FIELDS) {
            table->columns[i].field = heading->whose.role < PARTY_CONTACT
                                          ? (enum people_field)heading->field
                                          : FIELD_NONE;
        } else if (heading->field != FIELD_NAME && !is_replaced(f, table, i)) {
            struct party *party = heading->whose.role == PARTY_UNSAID
                                      ? party_implied(f, main, last, i)
                                      : party_named(table, main, &heading->whose, i);
            if (party != NULL) {
                give_column(f, party, heading->field, i);
                last = heading->whose.role == PARTY_RESIDENT && heading->field >= ADDRESS_COLUMNS
                           ? main
                           : last;
            }
        }
    }
    if (main->at[COLUMN_ROOM] < 0 && main->at[COLUMN_ADDRESS] < 0 &&
        (main->at[COLUMN_FLOOR] >= 0 || main->at[COLUMN_UNIT] >= 0)) {
        main->at[COLUMN_ROOM] = door;
    }
}

static bool read_table(struct finding *f, size_t left, size_t right, struct people_table *table)
{
    *table = (struct people_table){.left = left, .right = right, .registered = -1};
    struct party *main = find_parties(f, table);
    if (main == NULL) {
        return false;
    }
    share_columns(f, table, main);
    table->main = main;
    return main->at[COLUMN_ADDRESS] >= 0 || main->at[COLUMN_BUILDING] >= 0 ||
           main->at[COLUMN_ROOM] >= 0;
}

/* ---- telling ---- */

static bool is_field_read(const struct people_table *table, const struct party *party, int field)
{
    if (party == table->main) {
        return true;
    }
    if (party->role == PARTY_CONTACT) {
        return field == FIELD_NAME || field == FIELD_PHONE || field == FIELD_SPARE_PHONE;
    }
    return field >= FIELD_NAME && (party->role == PARTY_MEMBER || party->role == PARTY_TENANT);
}

static void tell_table(struct finding *f, const struct people_table *table)
{
    size_t contacts = 0;
    for (const struct party *party = table->parties; party < table->parties + table->n; party++) {
        int name = party->at[FIELD_NAME];
        for (int field = 0; field < FIELDS; field++) {
            if (party->at[field] >= 0 && is_field_read(table, party, field)) {
                f->headings[party->at[field]].is_read = true;
            }
        }
        if (party->role == PARTY_CONTACT && contacts++ > 0 && name >= 0) {
            tell_about(f, (size_t)name, MSG_CELL_ONE_CONTACT);
        }
        if (party != table->main && party->role == table->main->role &&
            party->role <= PARTY_RESIDENT) {
            row_mistake(&(struct sheet_row){.import = f->import,
                                            .sheet = f->sheet,
                                            .at = &name,
                                            .row = f->headings[name].row},
                        0, IT(f->import, MSG_CELL_WHOSE_NAME));
        }
    }
    const char *words[SPREADSHEET_COLUMNS_MAX];
    size_t n = 0;
    for (size_t i = table->left; i < table->right; i++) {
        const struct heading *heading = &f->headings[i];
        if (!heading->is_read && heading->text[0] != '\0' &&
            table->columns[i].field != FIELD_TICK &&
            !sheet_is_among(heading->word, MSG_COLUMN_SERIAL)) {
            words[n++] = arena_strdup(f->import->arena, heading->text);
        }
    }
    if (n > 0) {
        import_tell(f->import, IMPORT_REMARK, f->sheet->name,
                    IF(f->import, MSG_IMPORT_UNREAD,
                       text_join(f->import->arena, f->import->lang, words, n)));
    }
}

/* A second table begins where the first heading comes again, if both halves are whole tables. */
static size_t end_of_table(struct finding *f, size_t left, size_t right, struct people_table *trial)
{
    for (size_t i = left + 1; i < right; i++) {
        if (str_equal(f->headings[i].word, f->headings[left].word) &&
            f->headings[i].whose.role == f->headings[left].whose.role &&
            read_table(f, left, i, trial) && read_table(f, i, right, trial)) {
            return i;
        }
    }
    return right;
}

bool people_header_read(struct import *import, const struct sheet *sheet, size_t row, bool tells,
                        struct people_header *out)
{
    struct arena scratch = {0};
    struct finding f = {.import = import, .sheet = sheet, .scratch = &scratch};
    struct people_table trial;
    bool has_two_rows = is_upper_row(&f, row);
    size_t left = 0, right = sheet->columns, n = 0;
    for (size_t i = 0; i < sheet->columns && !has_two_rows; i++) {
        struct cell cell = sheet_cell(sheet, row, i);
        f.headings[i] = read_heading(
            &f, i > 0 && cell.text == sheet_cell(sheet, row, i - 1).text ? "" : cell.text);
        f.headings[i].row = row;
    }
    if (has_two_rows) {
        read_two_rows(&f, row);
    }
    while (left < right && f.headings[left].word[0] == '\0') {
        left++;
    }
    while (left < right && f.headings[right - 1].word[0] == '\0') {
        right--;
    }
    while (left < right && n < TABLES_ABREAST_MAX) {
        size_t end = n + 1 < TABLES_ABREAST_MAX ? end_of_table(&f, left, right, &trial) : right;
        if (!read_table(&f, left, end, &trial)) {
            break;
        }
        if (tells) {
            f.tells = true;
            out->tables[n] = arena_alloc(import->arena, sizeof trial);
            read_table(&f, left, end, out->tables[n]);
            tell_table(&f, out->tables[n]);
            f.tells = false;
            out->n = n + 1;
        }
        out->row = row + has_two_rows;
        n++;
        left = end;
    }
    arena_wipe(&scratch);
    arena_fini(&scratch);
    return n > 0;
}
