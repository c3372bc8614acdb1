#include "features/residents/import/sheet_heading.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/utf8.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "core/parse/numerals.h"
#include "features/residents/content.h"
#include "features/residents/import/grammar.h"

constexpr int PHONE_DIGITS_LEAST = 7;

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

/* ---- one heading ---- */

/* Finds the person whom a heading names. The last one named counts: 老人子女 (elder's child) is a
 * child of the resident. */
static bool read_role(const char *word, struct arena *arena, struct party *out)
{
    const char *end = nullptr;
    for (const char *at = word; *at != '\0'; at++) {
        if (utf8_is_continuation(*at)) {
            continue; /* No word begins inside a UTF-8 character. */
        }
        for (enum party_role role = PARTY_RESIDENT; role < PARTY_ROLES; role++) {
            size_t len = sheet_begins(at, role_words[role]);
            if (len > 0 && (end == nullptr || at + len > end)) {
                *out = (struct party){.role = role, .word = arena_strndup(arena, at, len)};
                end = at + len;
            }
        }
    }
    if (end != nullptr) {
        const char *number = end;
        out->number = numerals_take(&number);
        out->number = out->number > 0 ? out->number : (int)(strtol(end, nullptr, 10) % 100);
    }
    return end != nullptr;
}

/* Returns the word without a number at its end, so that 电话2 (phone 2) is read as 电话. */
static const char *without_number(const char *word, struct arena *arena)
{
    size_t len = strlen(word);
    while (len > 0 && word[len - 1] >= '0' && word[len - 1] <= '9') {
        len--;
    }
    for (size_t at = 1; at < len; at++) {
        const char *rest = word + at;
        len = numerals_take(&rest) > 0 && *rest == '\0' ? at : len;
    }
    return arena_strndup(arena, word, len);
}

/* Skips a leading question number, as in 1、您的姓名 (1. Your name). Online forms export their
 * questions as headings. */
static const char *without_question_number(const char *word)
{
    const char *rest = word + ascii_count_digits(word);
    return rest > word && (*rest == ',' || *rest == '.') && sheet_longest_number(rest) == 0
               ? rest + 1
               : word;
}

/* Reads a heading that names no field: a class of need to tick, a date of death, or only a
 * person. */
static void read_other_heading(struct finding *f, const char *word, struct heading *out)
{
    const struct hardship *hardship =
        people_class_called(f->import, word + sheet_begins(word, MSG_COLUMN_WHETHER));
    struct party whose;
    if (hardship != nullptr) {
        out->field = FIELD_TICK;
        out->class_id = hardship->id;
        /* 情况 (situation) alone heads a column of notes, but 就业情况 (employment) does not. */
    } else if (sheet_is_among(word, MSG_COLUMN_BARE_NOTE)) {
        out->field = FIELD_NOTE;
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

/* Whether the words around a field's name only say whose it is and how to fill it in. */
static bool is_qualifier(struct finding *f, const char *word)
{
    return word[0] == '\0' ||
           WORD_IS_MADE_OF(f->import, word + (word[0] == '*'), GRAMMAR_NUMBERS,
                           MSG_COLUMN_QUALIFIERS, MSG_COLUMN_FILLER, MSG_ROLE_RESIDENT,
                           MSG_ROLE_HEAD, MSG_ROLE_OWNER, MSG_ROLE_MEMBER, MSG_ROLE_TENANT,
                           MSG_ROLE_CONTACT, MSG_ROLE_OTHER, MSG_COLUMN_PHONE, MSG_COLUMN_BUILDING,
                           MSG_COLUMN_UNIT, MSG_COLUMN_ROOM, MSG_COLUMN_ESTATE, MSG_COLUMN_NAME,
                           MSG_COLUMN_CLASSES, MSG_COLUMN_ADDRESS, MSG_SHEET_PIECES);
}

/* Marks a heading that has unknown extra words. A column of names or addresses is still read, with
 * a remark, because no table works without them. A column of notes stays one, and any other such
 * column is not imported. */
static void set_unclear(struct heading *heading)
{
    heading->is_unclear = true;
    if (heading->field > FIELD_NAME && heading->field != FIELD_NOTE) {
        heading->field = FIELD_NONE;
    }
}

struct heading heading_read(struct finding *f, const char *text)
{
    const char *whole = sheet_word(f->scratch, text);
    whole = without_question_number(whole + (*whole == '*'));
    struct heading heading = {.text = text,
                              .field = FIELD_NONE,
                              .word = arena_strndup(f->scratch, whole, strcspn(whole, "(*:"))};
    const char *word = without_number(heading.word, f->scratch);
    const char *after = whole + strlen(heading.word);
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
    } else if (before[0] == '\0' && heading.field < FIELDS) {
        /* The person may follow in brackets, as in 电话(子女): phone (child). */
        read_role(after, f->scratch, &heading.whose);
    } else if (before[0] != '\0' && !read_role(before, f->scratch, &heading.whose)) {
        /* An unknown prefix means that the column is not the resident's. For example, 户籍地址
         * (registered address) is not where the resident lives. */
        heading.whose = (struct party){.role = PARTY_OTHER, .word = before};
        heading.field = heading.field == FIELD_NAME ? FIELD_NAME : FIELD_NONE;
    }
    /* Headings such as 电话(本人/家属) (phone: own or family) and 联系人员电话 do not say whose
     * phone number a cell holds. */
    bool is_either =
        (sheet_find(after, MSG_ROLE_RESIDENT) != nullptr &&
         sheet_find(after, MSG_ROLE_CONTACT) != nullptr) ||
        (heading.whose.role == PARTY_RESIDENT && sheet_find(whole, MSG_ROLE_CONTACT) != nullptr);
    if (heading.field != FIELD_NONE &&
        (is_either || !is_qualifier(f, after) ||
         (longest > 0 ? !is_qualifier(f, before)
                      : heading.whose.role != PARTY_UNSAID && !is_qualifier(f, word)))) {
        set_unclear(&heading);
    }
    return heading;
}

/* ---- one or two rows ---- */

static bool has_own_text(struct cell cell)
{
    return cell.text[0] != '\0' && !cell.is_merged;
}

bool headings_have_two_rows(struct finding *f, size_t row)
{
    size_t own = 0, known = 0, below = 0;
    for (size_t i = 0; i < f->sheet->columns; i++) {
        struct cell upper = sheet_cell(f->sheet, row, i), lower = sheet_cell(f->sheet, row + 1, i);
        const char *word = sheet_word(f->scratch, upper.text);
        struct party unused;
        if (strchr(word, ':') != nullptr || sheet_ends(word, MSG_TITLE_LIST) > 0 ||
            address_estate_begins(f->import, word) > 0 ||
            (word[0] != '\0' && sheet_longest_number(word) == strlen(word)) ||
            sheet_longest_number(word) >= PHONE_DIGITS_LEAST ||
            sheet_longest_number(sheet_word(f->scratch, lower.text)) > 1) {
            return false;
        }
        if (has_own_text(upper)) {
            own++;
            known += heading_read(f, upper.text).field != FIELD_NONE ||
                     sheet_is_among(word, MSG_COLUMN_SERIAL) ||
                     read_role(word, f->scratch, &unused);
        }
        if (has_own_text(lower)) {
            struct heading heading = heading_read(f, lower.text);
            bool is_plain = heading.field != FIELD_NONE && heading.field != FIELD_DEPARTED &&
                            !heading.is_role_only && sheet_longest_number(heading.word) == 0 &&
                            heading.whose.role != PARTY_OTHER;
            below += is_plain && (heading.field != FIELD_TICK || !has_own_text(upper));
        }
    }
    return own > 1 && known > 0 && below > 0;
}

/* Returns whether the heading says whose phone a column holds, as 本人 (self) and 子女 (child) do
 * under 联系方式 (contact details). */
static bool is_phone_of(struct finding *f, const char *group, const char *word)
{
    return (sheet_is_among(word, MSG_ROLE_RESIDENT) || sheet_is_among(word, MSG_ROLE_CONTACT)) &&
           !sheet_is_among(word, MSG_ROLE_ANY_CONTACT) &&
           heading_read(f, group).field == FIELD_PHONE;
}

void headings_read_two_rows(struct finding *f, size_t row)
{
    const char *group = "";
    for (size_t i = 0; i < f->sheet->columns; i++) {
        struct cell upper = sheet_cell(f->sheet, row, i), lower = sheet_cell(f->sheet, row + 1, i);
        struct heading *heading = &f->headings[i];
        bool is_single = lower.text[0] == '\0' || lower.text == upper.text;
        /* A CSV file has no merged cells, so there an upper heading also covers the empty cells to
         * its right. */
        if (is_single) {
            group = "";
        } else if (upper.text[0] != '\0') {
            group = upper.text;
        }
        *heading = heading_read(f, is_single ? upper.text : lower.text);
        if (is_phone_of(f, group, heading->word)) {
            *heading = heading_read(f, arena_printf(f->scratch, "%s%s", heading->word, group));
        } else if (heading->field == FIELD_NONE && !is_single &&
                   heading_read(f, group).field == FIELD_NONE) {
            *heading = heading_read(f, arena_printf(f->scratch, "%s%s", group, lower.text));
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
        if (heading->field != FIELD_NONE && !is_qualifier(f, sheet_word(f->scratch, group))) {
            heading->text = heading->is_grouped
                                ? heading->text
                                : arena_printf(f->scratch, "%s %s", group, lower.text);
            heading->row = upper.text[0] != '\0' ? row : heading->row;
            set_unclear(heading);
        }
        if (heading->field < ADDRESS_COLUMNS &&
            sheet_find(group, MSG_COLUMN_REGISTERED) != nullptr) {
            heading->field = FIELD_NONE;
        }
    }
}

void headings_read_short(struct finding *f)
{
    for (size_t i = 1; i < f->sheet->columns; i++) {
        struct heading *before = &f->headings[i - 1], *own = &f->headings[i];
        bool is_unit =
            own->field == COLUMN_UNIT || sheet_is_among(own->word, MSG_COLUMN_SHORT_UNIT);
        if (is_unit && (before->field == COLUMN_BUILDING ||
                        sheet_is_among(before->word, MSG_COLUMN_SHORT_BUILDING))) {
            before->field = COLUMN_BUILDING;
            own->field = COLUMN_UNIT;
        } else if ((before->field == COLUMN_UNIT || before->field == COLUMN_FLOOR) &&
                   sheet_is_among(own->word, MSG_COLUMN_SHORT_ROOM)) {
            own->field = COLUMN_ROOM;
        }
    }
}

/* Returns whether the text names one of the station's village groups. A bare number counts only if
 * it cannot be a building of another estate. */
static bool names_group(const struct import *import, const char *text)
{
    bool is_group = false;
    for (size_t i = 0; i < import->catalogue->estates_len; i++) {
        const struct estate *estate = &import->catalogue->estates[i];
        int32_t number = building_read(estate, text);
        if (number != 0 && catalogue_is_for(estate->station, import->request->station)) {
            is_group = building_is_group(estate, number);
            if (!is_group) {
                break;
            }
        }
    }
    return is_group;
}

void headings_read_village(struct finding *f, size_t below)
{
    struct heading *group = nullptr, *village = nullptr;
    bool has_estate = false;
    for (size_t i = 0; i < f->sheet->columns; i++) {
        struct heading *own = &f->headings[i];
        if (own->field == COLUMN_BUILDING) {
            return;
        }
        has_estate = has_estate || own->field == COLUMN_ESTATE || own->field == COLUMN_ADDRESS;
        if (sheet_is_among(own->word, MSG_COLUMN_VILLAGE) &&
            address_estate_begins(
                f->import, sheet_word(f->scratch, sheet_cell(f->sheet, below, i).text)) > 0) {
            village = own;
        } else if (sheet_is_among(own->word, MSG_COLUMN_GROUP) &&
                   names_group(f->import, sheet_cell(f->sheet, below, i).text)) {
            group = own;
        }
    }
    if (group != nullptr) {
        group->field = COLUMN_BUILDING;
    }
    if (group != nullptr && village != nullptr && !has_estate) {
        village->field = COLUMN_ESTATE;
    }
}

bool heading_is_registered_address(const struct heading *heading)
{
    return sheet_begins(heading->word, MSG_COLUMN_REGISTERED) > 0 &&
           sheet_ends(heading->word, MSG_COLUMN_REGISTERED_PLACE) > 0;
}

enum column_form heading_form(struct finding *f, const struct heading *heading)
{
    const char *word = heading->word;
    if (sheet_is_among(word, MSG_COLUMN_LAST_VISIT)) {
        return FORM_DAY;
    }
    if (heading->field == FIELD_NAME) {
        return FORM_NAME;
    }
    if (heading->field < ADDRESS_COLUMNS || heading_is_registered_address(heading) ||
        sheet_is_among(word, MSG_COLUMN_PLACES)) {
        return FORM_PLACE;
    }
    if (heading->field == FIELD_NOTE || heading->field == FIELD_PRESENT) {
        return FORM_NOTE;
    }
    if (sheet_ends(word, MSG_COLUMN_RELATION) > 0) {
        return FORM_KIN;
    }
    if (heading->field == FIELD_TICK || heading->field == FIELD_DEPARTED) {
        return FORM_READ;
    }
    return heading->field != FIELD_NONE || sheet_is_among(word, MSG_COLUMN_SERIAL) ||
                   (sheet_ends(word, MSG_COLUMN_PLAIN) > 0 &&
                    is_qualifier(f,
                                 arena_strndup(f->scratch, word,
                                               strlen(word) - sheet_ends(word, MSG_COLUMN_PLAIN))))
               ? FORM_FACT
               : FORM_UNKNOWN;
}
