/* Reads the residents of one row. A row can list a whole household, and it can list people who do
 * not live there: an owner who lets the flat, or someone who has died. */
#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/parse/person_name.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/import/account.h"
#include "features/residents/import/grammar.h"
#include "features/residents/import/sheet_people.h"

/* Returns a copy of the row in which `at` maps each field to its column, so that the fields of one
 * of the row's people can be read. */
static struct sheet_row row_with(const struct sheet_row *row, const int *at)
{
    struct sheet_row view = *row;
    view.at = at;
    return view;
}

static struct cell cell_at(const struct sheet_row *row, int column)
{
    return sheet_cell(row->sheet, row->row, (size_t)column);
}

/* Marks a cell as understood. Call it once every character of the cell is accounted for. */
static void understand(const struct sheet_row *row, int field)
{
    account_mark(row->import, row->row, row->at[field], MARK_UNDERSTOOD);
}

/* ---- classes ---- */

static const char *classes_expected(struct import *import)
{
    const char *names[24];
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(import->catalogue, CONTENT_HARDSHIP) &&
                       n < sizeof names / sizeof names[0];
         i++) {
        const struct hardship *one = &catalogue_hardships(import->catalogue)[i];
        names[n] = text_in(one->name, import->lang);
        n += catalogue_is_for(one->station, import->request->station);
    }
    return say(import, MSG_CELL_CLASS, text_join(import->arena, import->lang, names, n));
}

static const char *take_classes(const struct sheet_row *row)
{
    struct import *import = row->import;
    struct cell_text text, list;
    const char *classes = "";
    str_copy(text.word, sizeof text.word, row_cell(row, FIELD_CLASSES));
    for (char *at = text.word; (at = strchr(at, ' ')) != nullptr; at++) {
        *at = (unsigned char)at[-1] >= 0x80 ? ',' : ' ';
    }
    for (const char *at = sheet_word_in(&list, text.word); *(at += strspn(at, ",;/+")) != '\0';) {
        const char *word = text.word;
        (void)snprintf(text.word, sizeof text.word, "%.*s", (int)strcspn(at, ",;/+"), at);
        const struct hardship *hardship = people_class_called(import, word);
        if (hardship != nullptr) {
            classes = classes_with(classes, hardship->id, true, import->arena);
        } else if (!sheet_is_among(word, MSG_CELL_NO_CLASS)) {
            row_mistake(row, FIELD_CLASSES, classes_expected(import));
            break;
        }
        at += strlen(word);
    }
    understand(row, FIELD_CLASSES);
    return classes;
}

static bool says_no(const struct sheet_row *view)
{
    struct cell_text word;
    return row_cell(view, 0)[0] == '\0' ||
           sheet_is_among(sheet_word_in(&word, row_cell(view, 0)), MSG_CELL_NO);
}

static const char *add_ticks(const struct sheet_row *row, const struct people_table *table,
                             const char *classes)
{
    for (int i = (int)table->left; i < (int)table->right; i++) {
        struct sheet_row view = row_with(row, &i);
        struct cell_text text;
        if (table->columns[i].field != FIELD_TICK) {
            continue;
        }
        understand(&view, 0);
        if (says_no(&view)) {
            continue;
        }
        const char *word = sheet_word_in(&text, row_cell(&view, 0));
        const struct hardship *named = people_class_called(row->import, word);
        bool is_grade = sheet_ends(word, MSG_CELL_GRADES) > 0 &&
                        sheet_find(word, MSG_TITLE_NOT_ALL) == nullptr &&
                        WORD_IS_MADE_OF(row->import, word, GRAMMAR_NUMBERS, MSG_CELL_GRADES,
                                        MSG_CELL_PLAIN_FACTS);
        if (is_grade || sheet_is_among(word, MSG_CELL_YES) || str_equal(word, "1") ||
            (named != nullptr && str_equal(named->id, table->columns[i].class_id))) {
            classes = classes_with(classes, table->columns[i].class_id, true, row->import->arena);
        } else {
            row_mistake(&view, 0, say(row->import, MSG_CELL_TICK));
        }
    }
    return classes;
}

/* ---- one person ---- */

/* Returns the first blank that separates two words, or NULL. Blanks beside a name's middle dot, as
 * in 古丽 · 艾山, do not count. */
static const char *find_parting_blank(const char *text)
{
    const char *blank = nullptr;
    bool has_dot = false;
    for (size_t bytes = 0; *text != '\0'; text += bytes) {
        bool is_gap = person_name_fold_point(utf8_next(text, strnlen(text, 4), &bytes)) == 0;
        if (!is_gap && blank != nullptr && !has_dot) {
            return blank;
        }
        has_dot = is_gap && (has_dot || *text != ' ');
        if (*text != ' ') {
            blank = nullptr;
        } else if (blank == nullptr) {
            blank = text;
        }
    }
    return nullptr;
}

/* Returns whether a cell holds several names. Two words of two characters or more are two names,
 * but 李 梅 is one. */
static bool has_several_names(const char *text, const char *word)
{
    const char *blank = find_parting_blank(text);
    size_t bytes = 0;
    bool is_chinese = utf8_is_chinese(utf8_next(text, strlen(text), &bytes));
    if (!is_chinese) {
        return strpbrk(word, ";/+") != nullptr;
    }
    return strpbrk(word, ",;/+") != nullptr || sheet_longest_number(word) >= 7 ||
           (blank != nullptr && (size_t)(blank - text) > bytes && strchr(word, '(') == nullptr &&
            utf8_count(blank + 1) > 1);
}

/* Returns the name in the row's name cell, or "" with a remark if the cell names no resident. */
static const char *take_name(const struct sheet_row *row)
{
    struct cell_text text;
    const char *word = sheet_word_in(&text, row_cell(row, FIELD_NAME));
    char *bracket = strchr(text.word, '(');
    bool has_departed = sheet_find(word, MSG_CELL_DEPARTED) != nullptr;
    if (cell_at(row, row->at[FIELD_NAME]).is_struck) {
        row_remark(row, FIELD_NAME, MSG_CELL_STRUCK_NAME);
        return "";
    }
    if (cell_at(row, row->at[FIELD_NAME]).has_struck) {
        row_mistake(row, FIELD_NAME, say(row->import, MSG_CELL_UNSTRUCK_NAME));
        return "";
    }
    if (has_several_names(row_cell(row, FIELD_NAME), word)) {
        row_mistake(row, FIELD_NAME, say(row->import, MSG_CELL_ONE_NAME));
        return "";
    }
    if (bracket != nullptr) {
        *bracket = '\0';
    }
    /* English words for "dead" or "moved" count only with a bracket, because they also occur within
     * names. */
    has_departed = has_departed && (bracket != nullptr || (unsigned char)word[0] >= 0x80);
    if (has_departed || word[0] == '\0' || sheet_is_among(word, MSG_CELL_VACANT) ||
        sheet_is_among(word, MSG_CELL_LET) || sheet_is_among(word, MSG_CELL_NO_SPOUSE)) {
        row_remark(row, FIELD_NAME, MSG_CELL_NO_RESIDENT);
        return "";
    }
    if (sheet_find(word, MSG_CELL_MASKED) != nullptr || sheet_ends(word, MSG_CELL_KIN) > 0 ||
        ((unsigned char)word[0] >= 0x80 && people_class_called(row->import, word) != nullptr)) {
        row_mistake(row, FIELD_NAME, say(row->import, MSG_CELL_REAL_NAME));
        return "";
    }
    const char *name = row_name(row, FIELD_NAME);
    if (name[0] != '\0' && !grammar_is_name(word)) {
        row_remark(row, FIELD_NAME, MSG_CELL_ODD_NAME);
    }
    if (bracket == nullptr || name[0] == '\0') {
        understand(row, FIELD_NAME);
        return name;
    }
    row_remark(row, FIELD_NAME, MSG_CELL_NAME_WORDS);
    size_t len = strcspn(name, "(");
    const char *wide = strstr(name, "\xEF\xBC\x88"); /* the full-width bracket */
    len = wide != nullptr && (size_t)(wide - name) < len ? (size_t)(wide - name) : len;
    return arena_strndup(row->import->arena, name, len - (len > 0 && name[len - 1] == ' '));
}

/* Returns what a digit means according to a heading such as 性别(1男2女) (sex: 1 male, 2 female),
 * or else the word itself. The heading's list must begin with a digit, because 男1女2 contains 1女
 * too. */
static const char *decode_sex(const struct sheet_row *row, const char *word)
{
    struct cell_text text;
    if (strlen(word) != 1 || sheet_longest_number(word) != 1) {
        return word;
    }
    const char *heading = sheet_cell(row->sheet, row->header, (size_t)row->at[FIELD_SEX]).text;
    const char *list = strchr(sheet_word_in(&text, heading), '(');
    const char *at =
        list != nullptr && ascii_count_digits(list + 1) == 1 ? strchr(list, word[0]) : nullptr;
    if (at == nullptr) {
        return word;
    }
    at += 1 + strspn(at + 1, "=:.-");
    size_t len = sheet_begins(at, MSG_CELL_FEMALE) + sheet_begins(at, MSG_CELL_MALE);
    return len > 0 ? arena_strndup(row->import->arena, at, len) : word;
}

static const char *take_sex(const struct sheet_row *row)
{
    struct cell_text text;
    const char *word = decode_sex(row, sheet_word_in(&text, row_cell(row, FIELD_SEX)));
    if (sheet_is_among(word, MSG_CELL_FEMALE) || sheet_is_among(word, MSG_CELL_MALE)) {
        understand(row, FIELD_SEX);
        return sheet_is_among(word, MSG_CELL_MALE) ? "m" : "f";
    }
    if (word[0] != '\0') {
        row_mistake(row, FIELD_SEX, say(row->import, MSG_CELL_SEX));
    }
    return "";
}

/* Returns `value`, with a remark if it came from a merged cell, because it may be another person's.
 * An emergency contact may be merged over the rows of a household without a remark, but not with
 * the column beside it. */
static const char *tell_merged(const struct sheet_row *row, int field, const char *value,
                               bool is_contact)
{
    struct cell cell = cell_at(row, row->at[field]);
    if (value[0] != '\0' && cell.is_merged &&
        (!is_contact || str_equal(cell.text, cell_at(row, row->at[field] - 1).text))) {
        row_remark(row, field, MSG_CELL_SHARED);
    }
    return value;
}

static const char *take_phone(const struct sheet_row *row, bool is_contact)
{
    const char *phone = tell_merged(row, FIELD_PHONE, row_phone(row, FIELD_PHONE), is_contact);
    const char *spare = row_cell(row, FIELD_SPARE_PHONE);
    understand(row, FIELD_PHONE);
    if (phone[0] == '\0' || str_equal(spare, phone)) {
        understand(row, FIELD_SPARE_PHONE);
        return phone[0] != '\0' ? phone
                                : tell_merged(row, FIELD_SPARE_PHONE,
                                              row_phone(row, FIELD_SPARE_PHONE), is_contact);
    }
    if (spare[0] != '\0' && spare[strspn(spare, "0123456789- ")] == '\0') {
        row_remark(row, FIELD_SPARE_PHONE, MSG_CELL_SECOND_PHONE);
    }
    return phone;
}

/* Reads the birth date and sex. An ID number in a cell that is merged over a household is only that
 * of its first person. */
static void take_birth_and_sex(const struct sheet_row *row, struct person_details *out)
{
    const char *born = "", *sex = "";
    if (!cell_at(row, row->at[FIELD_IDENTITY]).is_merged) {
        row_identity(row, FIELD_IDENTITY, &born, &sex);
    }
    out->born = cell_at(row, row->at[FIELD_BORN]).is_merged ? "" : row_birth(row, FIELD_BORN);
    understand(row, FIELD_BORN);
    out->sex = take_sex(row);
    if (born[0] != '\0' && !str_starts(born, out->born)) {
        row_mistake(row, FIELD_BORN, say(row->import, MSG_CELL_UNLIKE_IDENTITY));
    }
    if (sex[0] != '\0' && !str_starts(sex, out->sex)) {
        row_mistake(row, FIELD_SEX, say(row->import, MSG_CELL_UNLIKE_IDENTITY));
    }
    out->born = born[0] != '\0' ? born : out->born;
    out->sex = sex[0] != '\0' ? sex : out->sex;
}

static void take_contact(const struct sheet_row *row, const struct people_table *table,
                         struct person_details *out)
{
    for (size_t i = 0; i < table->n && out->contact[0] == '\0' && out->contact_phone[0] == '\0';
         i++) {
        struct sheet_row view = row_with(row, table->parties[i].at);
        struct cell_text word;
        if (table->parties[i].role != PARTY_CONTACT) {
            continue;
        }
        const char *name = sheet_word_in(&word, row_cell(&view, FIELD_NAME));
        if (((unsigned char)name[0] >= 0x80 && sheet_find(name, MSG_CELL_DEPARTED) != nullptr) ||
            sheet_is_among(name, MSG_CELL_DEPARTED) || sheet_is_among(name, MSG_CELL_NO_SPOUSE)) {
            row_remark(&view, FIELD_NAME, MSG_CELL_CONTACT_DEPARTED);
        } else {
            out->contact = tell_merged(&view, FIELD_NAME, row_name(&view, FIELD_NAME), true);
            out->contact_phone = take_phone(&view, true);
            if (out->contact[0] != '\0' && !grammar_is_contact(row->import, name)) {
                row_remark(&view, FIELD_NAME, MSG_CELL_ODD_NAME);
            }
        }
    }
}

/* Reports the struck-through cells that are read for a resident. For the first resident of a row
 * these include the address, the ticked categories of need and the emergency contact. */
static void tell_struck(const struct sheet_row *view, const struct people_table *table,
                        bool is_first)
{
    for (int i = (int)table->left; i < (int)table->right && view->sheet->struck > 0; i++) {
        bool is_read = is_first && table->columns[i].field == FIELD_TICK;
        for (int field = is_first ? 0 : FIELD_NAME; field < FIELDS; field++) {
            is_read = is_read || view->at[field] == i;
            for (size_t j = 0; is_first && j < table->n; j++) {
                const struct party *party = &table->parties[j];
                is_read = is_read || (party->role == PARTY_CONTACT && party->at[field] == i);
            }
        }
        if (is_read && cell_at(view, i).has_struck) {
            struct sheet_row cell = row_with(view, &i);
            row_remark(&cell, 0, MSG_CELL_STRUCK);
        }
    }
}

static void add_listed(const struct sheet_row *view, const struct address *address,
                       struct person_details details)
{
    struct arena *arena = view->import->arena;
    struct people_reading *people = view->import->people;
    struct sheet_row *row = arena_alloc(arena, sizeof *row);
    if (people->n == people->room) {
        people->room = people->room > 0 ? 2 * people->room : 64;
        struct listed_person *all = arena_array(arena, people->room, sizeof *all);
        for (size_t i = 0; i < people->n; i++) {
            all[i] = people->all[i];
        }
        people->all = all;
    }
    *row = *view;
    details.unit = address->unit;
    details.room = address->room;
    people->all[people->n++] = (struct listed_person){.estate = address->estate,
                                                      .building = address->building,
                                                      .details = details,
                                                      .row = row,
                                                      .name_column = FIELD_NAME};
}

/* ---- who lives there ---- */

enum use { USE_LIVED_IN, USE_LET, USE_NOBODY };

static enum use read_note(const struct sheet_row *view, const struct people_table *table)
{
    struct cell_text text;
    const char *word = sheet_word_in(&text, row_cell(view, 0));
    bool has_departed = sheet_find(word, MSG_CELL_DEPARTED) != nullptr;
    if (sheet_is_among(word, MSG_CELL_VACANT) ||
        (has_departed && sheet_find(word, MSG_CELL_RELATIVES) == nullptr)) {
        row_remark(view, 0, MSG_CELL_NO_RESIDENT);
        return USE_NOBODY;
    }
    bool is_let = sheet_is_among(word, MSG_CELL_LET);
    if (has_departed || sheet_find(word, MSG_CELL_AWAY) != nullptr ||
        (is_let && table->main->role != PARTY_OWNER)) {
        row_remark(view, 0, MSG_CELL_NOTE_DOUBT);
    } else if (people_class_is_mentioned(view->import, row_cell(view, 0))) {
        row_remark(view, 0, MSG_CELL_NOTE_CLASS);
    }
    if (is_let) {
        understand(view, 0);
    }
    return is_let ? USE_LET : USE_LIVED_IN;
}

static enum use read_notes(const struct sheet_row *row, const struct people_table *table)
{
    struct cell_text word;
    enum use use = USE_LIVED_IN;
    for (int i = (int)table->left; i < (int)table->right && use != USE_NOBODY; i++) {
        struct sheet_row view = row_with(row, &i);
        if (table->columns[i].field == FIELD_DEPARTED && !says_no(&view)) {
            row_remark(&view, 0, MSG_CELL_NO_RESIDENT);
            use = USE_NOBODY;
        } else if (table->columns[i].field == FIELD_PRESENT && row_cell(&view, 0)[0] != '\0' &&
                   says_no(&view)) {
            row_remark(&view, 0, MSG_CELL_NOT_PRESENT);
            use = USE_NOBODY;
        } else if (table->columns[i].field == FIELD_DEPARTED ||
                   (table->columns[i].field == FIELD_PRESENT &&
                    sheet_is_among(sheet_word_in(&word, row_cell(&view, 0)), MSG_CELL_YES))) {
            understand(&view, 0);
        } else if (table->columns[i].field == FIELD_NOTE ||
                   table->columns[i].field == FIELD_PRESENT) {
            enum use said = read_note(&view, table);
            use = said > use ? said : use;
        }
    }
    for (size_t i = 0; i < table->n && use == USE_LIVED_IN; i++) {
        struct sheet_row view = row_with(row, table->parties[i].at);
        use = table->parties[i].role == PARTY_TENANT && row_cell(&view, FIELD_NAME)[0] != '\0'
                  ? USE_LET
                  : use;
    }
    return use;
}

static bool is_resident_role(const struct people_table *table, const struct party *party)
{
    return party == table->main || party->role == PARTY_MEMBER || party->role == PARTY_TENANT;
}

static const struct party *first_member(const struct people_table *table)
{
    for (size_t i = 0; i < table->n; i++) {
        if (table->parties[i].role == PARTY_MEMBER && !table->parties[i].is_spouse &&
            &table->parties[i] != table->main) {
            return &table->parties[i];
        }
    }
    return nullptr;
}

/* Returns whether the household head's name in this row only labels a household of several rows,
 * beside a column of members. The head is a resident only in the first of those rows, and only if
 * not listed among the members too. */
static bool is_head_a_label(const struct sheet_row *row, const struct party *head,
                            const struct party *member)
{
    constexpr int HOUSEHOLD_ROWS_MOST = 30;
    size_t heads = (size_t)head->at[FIELD_NAME], members = (size_t)member->at[FIELD_NAME];
    const char *name = sheet_cell(row->sheet, row->row, heads).text;
    bool has_member = sheet_cell(row->sheet, row->row, members).text[0] != '\0';
    for (size_t i = 0; i < HOUSEHOLD_ROWS_MOST; i++) {
        const char *label = sheet_cell(row->sheet, row->row + i, heads).text;
        if (label[0] != '\0' && !person_name_equal(label, name)) {
            break;
        }
        if (person_name_equal(name, sheet_cell(row->sheet, row->row + i, members).text)) {
            return true;
        }
    }
    return has_member && person_name_equal(name, sheet_cell(row->sheet, row->row - 1, heads).text);
}

/* The columns of `party`, completed by those of `other` where it has none. */
static const int *joined(const struct sheet_row *row, const struct party *party,
                         const struct party *other)
{
    int *at = arena_array(row->import->arena, FIELDS, sizeof *at);
    for (int i = 0; i < FIELDS; i++) {
        at[i] = party->at[i] >= 0 ? party->at[i] : other->at[i];
    }
    return at;
}

/* Accounts for the cells of a person who is not imported from this row: an owner who lives
 * elsewhere, or a household head repeated from the row above. */
static void settle_unread(const struct sheet_row *row, const struct party *party)
{
    for (int field = FIELD_NAME; field < FIELDS; field++) {
        int column = party->at[field];
        if (field == FIELD_NAME || party->role == PARTY_OWNER ||
            str_equal(cell_at(row, column).text,
                      sheet_cell(row->sheet, row->row - 1, (size_t)column).text)) {
            people_cell_settle(row, column, field == FIELD_NAME ? FORM_NAME : FORM_FACT);
        }
    }
}

/* Returns the columns of this person if they are a resident in this row, and otherwise NULL. */
static const int *resident_columns(const struct sheet_row *row, const struct people_table *table,
                                   const struct party *party, enum use use)
{
    const struct party *main = table->main, *member = first_member(table);
    struct sheet_row view = row_with(row, party->at);
    const char *name = row_cell(&view, FIELD_NAME);
    if (name[0] == '\0' || !is_resident_role(table, party)) {
        return nullptr;
    }
    if (use == USE_LET && (party->is_spouse ? main : party)->role == PARTY_OWNER) {
        row_remark(&view, FIELD_NAME, MSG_CELL_OWNER_AWAY);
        settle_unread(row, party);
        return nullptr;
    }
    if (party == main && member != nullptr && is_head_a_label(row, main, member)) {
        settle_unread(row, party);
        return nullptr;
    }
    if (cell_at(row, party->at[FIELD_NAME]).is_merged) {
        row_remark(&view, FIELD_NAME, MSG_CELL_MERGED);
        return nullptr;
    }
    if (party == main && member != nullptr &&
        cell_at(row, member->at[FIELD_NAME]).text[0] == '\0') {
        return joined(row, main, member);
    }
    return party != main && person_name_equal(name, cell_at(row, main->at[FIELD_NAME]).text)
               ? joined(row, party, main)
               : party->at;
}

/* Returns whether the row has no resident's name, and reports that. A row with nothing but an
 * address is taken for an empty flat. */
static bool tell_nameless(const struct sheet_row *row, const struct people_table *table)
{
    struct cell_text word;
    bool has_details = false;
    for (size_t i = 0; i < table->n; i++) {
        struct sheet_row view = row_with(row, table->parties[i].at);
        if (is_resident_role(table, &table->parties[i]) && row_cell(&view, FIELD_NAME)[0] != '\0') {
            return false;
        }
        for (int field = FIELD_PHONE; table->parties[i].role < PARTY_CONTACT && field < FIELDS;
             field++) {
            has_details = has_details || row_cell(&view, field)[0] != '\0';
        }
    }
    int door = row_cell(row, COLUMN_ROOM)[0] != '\0' ? COLUMN_ROOM : COLUMN_ADDRESS;
    if (has_details || (door == COLUMN_ADDRESS &&
                        sheet_longest_number(sheet_word_in(&word, row_cell(row, door))) < 3)) {
        row_mistake(row, FIELD_NAME, say(row->import, MSG_CELL_NAME));
    } else {
        row_remark(row, door, MSG_CELL_NO_NAME);
    }
    return true;
}

/* Reports a class of need that is given once for several people, because it may apply to only one
 * of them. */
static void tell_shared_classes(const struct sheet_row *row, const struct people_table *table,
                                size_t people)
{
    for (int i = (int)table->left; i < (int)table->right; i++) {
        struct sheet_row view = row_with(row, &i);
        bool is_tick = table->columns[i].field == FIELD_TICK;
        if ((!is_tick && i != row->at[FIELD_CLASSES]) || says_no(&view)) {
            continue;
        }
        if (cell_at(row, i).is_merged) {
            row_remark(&view, 0, MSG_CELL_SHARED);
        } else if (people > 1 && is_tick) {
            row_remark(&view, 0, MSG_CELL_FIRST_PERSON);
        }
    }
}

/* Accounts for the row's remaining cells. `has_name` tells whether a resident's name was read, and
 * `listed` how many residents were added. */
static void settle_row(const struct sheet_row *row, const struct people_table *table, bool has_name,
                       size_t listed)
{
    /* A mistake in the address, or a remark on a name, has already told the clerk why nobody was
     * imported from the row. */
    bool is_explained = has_name;
    for (const struct party *party = table->parties; party < table->parties + table->n; party++) {
        is_explained =
            is_explained || account_has(row->import, row->row, party->at[FIELD_NAME], MARK_NAMED);
    }
    if (listed > 0) {
        for (int field = 0; field < ADDRESS_COLUMNS; field++) {
            understand(row, field);
        }
        tell_shared_classes(row, table, listed);
    }
    if (listed == 0 && is_explained) {
        people_strangers_tell(row, table);
    }
    people_row_settle(row, table, listed == 0 && is_explained);
}

void people_row_read(const struct sheet_row *row, const struct people_table *table,
                     const struct people_titles *titles)
{
    struct address address = {};
    enum use use = read_notes(row, table);
    size_t before = row->import->people->n;
    bool is_first = true, is_placed = false;
    if (use == USE_NOBODY || tell_nameless(row, table)) {
        people_row_settle(row, table, true);
        return;
    }
    for (const struct party *party = table->parties; party < table->parties + table->n; party++) {
        struct sheet_row view = row_with(row, resident_columns(row, table, party, use));
        struct person_details details = details_none;
        if (view.at == nullptr || (details.name = take_name(&view))[0] == '\0') {
            continue;
        }
        is_placed = is_first ? row_address(row, &titles->place, &address) : is_placed;
        tell_struck(&view, table, is_first);
        details.phone = take_phone(&view, false);
        take_birth_and_sex(&view, &details);
        details.classes = take_classes(&view);
        /* A category of need from the title above the row applies only to the row's first
         * resident. */
        bool has_no_class =
            details.classes[0] == '\0' && cell_at(row, view.at[FIELD_CLASSES]).text[0] != '\0';
        if (is_first && titles->class_id != nullptr && !has_no_class &&
            (party == table->main || table->main->role == PARTY_HEAD)) {
            details.classes =
                classes_with(details.classes, titles->class_id, true, row->import->arena);
        } else if (titles->class_id != nullptr &&
                   cell_at(row, view.at[FIELD_CLASSES]).text[0] == '\0') {
            row_remark(&view, FIELD_NAME, MSG_CELL_CLASS_NOT_SHARED);
        }
        if (is_first) {
            details.classes = add_ticks(row, table, details.classes);
            take_contact(row, table, &details);
        }
        if (is_placed) {
            add_listed(&view, &address, details);
        }
        is_first = false;
    }
    settle_row(row, table, !is_first, row->import->people->n - before);
}
