/* Finds out what the columns of a sheet of people hold. A heading names a field (电话) and may name
 * a person (子女电话). If it names none, the column belongs to the person named above it, or else
 * to the person named last before it. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "features/residents/import/grammar.h"
#include "features/residents/import/sheet_heading.h"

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
        return nullptr;
    }
    memset(party.at, -1, sizeof party.at);
    table->parties[table->n] = party;
    return &table->parties[table->n++];
}

/* Returns whether this column is hidden and a visible one has the same meaning. Offices hide
 * outdated columns instead of deleting them. */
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

/* Creates a party (a person with columns in the table) for each column of names, and returns the
 * one that the rows are about. */
static struct party *find_parties(struct finding *f, struct people_table *table)
{
    struct party *main = nullptr;
    for (size_t i = table->left; i < table->right; i++) {
        struct party *party = f->headings[i].field == FIELD_NAME && !is_replaced(f, table, i)
                                  ? add_party(table, f->headings[i].whose)
                                  : nullptr;
        if (party == nullptr) {
            continue;
        }
        party->at[FIELD_NAME] = (int)i;
        bool is_better = main == nullptr ||
                         (party->role < main->role && main->role != PARTY_RESIDENT) ||
                         (party->role == PARTY_RESIDENT && main->role == PARTY_UNSAID);
        main = party->role < PARTY_CONTACT && is_better ? party : main;
    }
    return main;
}

/* Returns the person whom a heading such as 子女电话 (child's phone) names. */
static struct party *party_named(struct people_table *table, struct party *main,
                                 const struct party *whose, size_t column)
{
    struct party *best = nullptr;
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
    return best != nullptr ? best : add_party(table, *whose);
}

static bool is_unknown(struct finding *f, size_t column)
{
    return f->headings[column].word[0] != '\0' &&
           heading_form(f, &f->headings[column]) == FORM_UNKNOWN;
}

static bool holds_names(const struct finding *f, size_t column)
{
    constexpr int ROWS_SAMPLED = 20;
    struct cell_text word;
    for (size_t i = 1; i <= ROWS_SAMPLED; i++) {
        const char *text = sheet_cell(f->sheet, f->headings[column].row + i, column).text;
        if (grammar_is_name(sheet_word_in(&word, text))) {
            return true;
        }
    }
    return false;
}

/* Returns whether a column of names with an unknown heading comes between this column and the last
 * known person, as in 护工, 关系, 电话 (carer, relation, phone). */
static bool follows_stranger(struct finding *f, size_t column)
{
    for (size_t i = column; i-- > 0 && f->headings[i].field != FIELD_NAME;) {
        if (is_unknown(f, i) && holds_names(f, i)) {
            return true;
        }
    }
    return false;
}

static void give_column(struct finding *f, struct people_table *table, struct party *party,
                        size_t column)
{
    int field = f->headings[column].field;
    int *at = &party->at[field];
    bool is_unowned = f->tells && f->headings[column].whose.role == PARTY_UNSAID &&
                      field > FIELD_NAME && field < FIELD_CLASSES && column > 0;
    if (is_unowned && *at >= 0 && follows_stranger(f, column)) {
        /* The known person already has such a column, so this one belongs to the person under the
         * unknown heading. */
        table->columns[column].form = FORM_UNKNOWN;
        return;
    }
    /* Warn that it is unclear whose column this is: a preceding column that is not understood may
     * name a person, whose 电话 (phone) then follows. */
    if (is_unowned && party->role < PARTY_CONTACT &&
        (is_unknown(f, column - 1) || follows_stranger(f, column))) {
        tell_about(f, column, MSG_CELL_WHOSE_COLUMN);
    }
    if (field == FIELD_PHONE && *at >= 0 && party->at[FIELD_SPARE_PHONE] < 0) {
        bool is_own = f->headings[column].whose.role == PARTY_RESIDENT &&
                      f->headings[*at].whose.role != PARTY_RESIDENT;
        party->at[FIELD_SPARE_PHONE] = is_own ? -1 : (int)column;
        *at = is_own ? (int)column : *at;
    } else if (*at < 0 ||
               (field == COLUMN_ADDRESS &&
                sheet_find(f->headings[column].word, MSG_COLUMN_ADDRESS_NOW) != nullptr &&
                sheet_find(f->headings[*at].word, MSG_COLUMN_ADDRESS_NOW) == nullptr)) {
        *at = (int)column;
    }
}

/* Returns the person to whom a column belongs if its heading names nobody. `last` is the person
 * named last before it. */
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
    /* After 联系人电话 (contact's phone), a plain 电话 (phone) is probably the resident's, not a
     * second number of the contact. */
    if (is_reference && main->at[field] < 0 && last->at[field] >= 0 &&
        f->headings[last->at[field]].whose.role != PARTY_UNSAID &&
        !f->headings[column].is_grouped) {
        tell_about(f, column, MSG_CELL_WHOSE_COLUMN);
        return main;
    }
    return last;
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
        /* 上次探访 (last visit) is about the resident, so the columns from here on no longer belong
         * to the visiting person named before it. */
        if (last->role == PARTY_OTHER && (int)i > main->at[FIELD_NAME] &&
            sheet_is_among(heading->word, MSG_COLUMN_LAST_VISIT)) {
            last = main;
        }
        table->columns[i] = (struct table_column){
            FIELD_NONE, heading->class_id, f->tells ? heading_form(f, heading) : FORM_UNKNOWN};
        if (table->registered < 0 && heading_is_registered_address(heading)) {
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
            if (party != nullptr) {
                give_column(f, table, party, i);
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

static bool is_described(const struct party *party)
{
    return party->at[FIELD_BORN] >= 0 || party->at[FIELD_IDENTITY] >= 0;
}

/* Treats a spouse as a resident if the table gives the spouse's birth. Such a table lists a couple,
 * not an emergency contact. */
static void admit_spouses(struct people_table *table)
{
    for (struct party *party = table->parties; party < table->parties + table->n; party++) {
        if (party->role == PARTY_CONTACT && sheet_is_among(party->word, MSG_ROLE_SPOUSE) &&
            party->at[FIELD_NAME] >= 0 && is_described(party)) {
            party->role = PARTY_MEMBER;
            party->is_spouse = true;
        }
    }
}

static bool read_table(struct finding *f, size_t left, size_t right, struct people_table *table)
{
    *table = (struct people_table){.left = left, .right = right, .registered = -1};
    struct party *main = find_parties(f, table);
    if (main == nullptr) {
        return false;
    }
    share_columns(f, table, main);
    admit_spouses(table);
    table->main = main;
    return main->at[COLUMN_ADDRESS] >= 0 || main->at[COLUMN_BUILDING] >= 0 ||
           main->at[COLUMN_ROOM] >= 0;
}

/* ---- reporting ---- */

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

/* Tells the clerk whether a relative in the table was imported as a resident or as a contact, since
 * a relative may or may not live in the home. */
static void tell_residence(const struct finding *f, const struct people_table *table,
                           const struct party *party)
{
    int name = party->at[FIELD_NAME];
    if (party->is_spouse) {
        tell_about(f, (size_t)name, MSG_CELL_SPOUSE_RESIDENT);
    } else if (party->role == PARTY_CONTACT && name >= 0 &&
               (is_described(party) || sheet_is_among(party->word, MSG_ROLE_SPOUSE) ||
                (table->main->role == PARTY_HEAD && party->at[FIELD_PHONE] < 0))) {
        tell_about(f, (size_t)name, MSG_CELL_ONLY_CONTACT);
    }
}

static void tell_table(struct finding *f, struct people_table *table)
{
    size_t contacts = 0;
    for (const struct party *party = table->parties; party < table->parties + table->n; party++) {
        int name = party->at[FIELD_NAME], first = name >= 0 ? name : party->at[FIELD_PHONE];
        for (int field = 0; field < FIELDS; field++) {
            if (party->at[field] >= 0 && is_field_read(table, party, field)) {
                f->headings[party->at[field]].is_read = true;
                if (party->role != PARTY_CONTACT && field != FIELD_RELATION) {
                    table->columns[party->at[field]].form = FORM_READ;
                }
            }
        }
        tell_residence(f, table, party);
        if (party->role == PARTY_CONTACT && contacts++ > 0 && first >= 0) {
            tell_about(f, (size_t)first, MSG_CELL_ONE_CONTACT);
        }
        if (party != table->main && party->role == table->main->role &&
            party->role <= PARTY_RESIDENT) {
            row_mistake(&(struct sheet_row){.import = f->import,
                                            .sheet = f->sheet,
                                            .at = &name,
                                            .row = f->headings[name].row},
                        0, say(f->import, MSG_CELL_WHOSE_NAME));
        }
    }
    const char *words[SPREADSHEET_COLUMNS_MAX];
    size_t n = 0;
    for (size_t i = table->left; i < table->right; i++) {
        const struct heading *heading = &f->headings[i];
        if (heading->is_unclear && heading->is_read) {
            tell_about(f, i, MSG_CELL_UNKNOWN_HEADING);
        }
        if (!heading->is_read && heading->text[0] != '\0' &&
            table->columns[i].field != FIELD_TICK &&
            !sheet_is_among(sheet_word(f->scratch, heading->text), MSG_COLUMN_SERIAL)) {
            words[n++] = arena_printf(f->import->arena, "%s (%s)", heading->text,
                                      sheet_cell_name(heading->row, i, f->scratch));
        }
    }
    if (n > 0) {
        import_tell(f->import, IMPORT_REMARK, f->sheet->name,
                    say(f->import, MSG_IMPORT_UNREAD,
                        text_join(f->import->arena, f->import->lang, words, n)));
    }
}

/* Returns the column at which the table ends. A second table begins where the first heading comes
 * again, if both halves are whole tables. */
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
    SCOPED_SECRET_ARENA scratch = {};
    struct finding f = {.import = import, .sheet = sheet, .scratch = &scratch};
    struct people_table trial;
    bool has_two_rows = headings_have_two_rows(&f, row);
    size_t left = 0, right = sheet->columns, n = 0;
    for (size_t i = 0; i < sheet->columns && !has_two_rows; i++) {
        struct cell cell = sheet_cell(sheet, row, i);
        f.headings[i] = heading_read(
            &f, i > 0 && cell.text == sheet_cell(sheet, row, i - 1).text ? "" : cell.text);
        f.headings[i].row = row;
    }
    if (has_two_rows) {
        headings_read_two_rows(&f, row);
    }
    headings_read_short(&f);
    headings_read_village(&f, row + 1 + has_two_rows);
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
    return n > 0;
}
