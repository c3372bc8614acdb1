#include "features/residents/import/people_file.h"

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/parse/person_name.h"

static void tell_mistake(const struct import_entry *one, const char *expected)
{
    row_mistake(one->row, one->name_column, expected);
    import_offer_skip(one->row);
}

void people_file_tell_unsure(const struct import_entry *one)
{
    tell_mistake(
        one, say(one->row->import, one->has_duplicates ? MSG_CELL_DUPLICATES : MSG_CELL_NAMESAKES));
}

static void tell_differences(const struct import_entry *first, const struct import_entry *later)
{
    struct import *import = later->row->import;
    for (enum detail detail = DETAIL_PHONE; detail < DETAILS; detail++) {
        if (detail != DETAIL_CLASSES &&
            !(detail == DETAIL_BORN ? entry_births_agree(first, later)
                                    : entry_values_agree(detail_get(&first->details, detail),
                                                         detail_get(&later->details, detail)))) {
            import_tell(import, IMPORT_REMARK, row_place(later->row, later->name_column),
                        say(import, MSG_CELL_SHEETS_DIFFER, later->details.name,
                            row_place(first->row, first->name_column),
                            detail_label(detail, import->lang)));
        }
    }
}

/* Adds a remark if the file seems to list this person at another address too. Only the latest row
 * with the same name and birth date, or name and phone, is compared. */
static void tell_two_doors(struct people_planner *p, struct import_entry *one)
{
    const char *marks[] = {one->details.born, one->details.phone};
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++) {
        const struct lookup_link *link =
            lookup_next(&p->in_file, hash_part(one->name_hash, marks[i]), nullptr);
        const struct import_entry *other = link != nullptr ? link->item : nullptr;
        if (other != nullptr && entry_has_moved(one, other)) {
            const char *place = row_place(other->row, other->name_column);
            import_tell(p->import, IMPORT_REMARK, row_place(one->row, one->name_column),
                        say(p->import, MSG_CELL_TWO_DOORS, one->details.name, place));
            one->doubt = say(p->import, MSG_CELL_DOUBT, place);
            return;
        }
    }
}

void people_file_tell_twice(const struct import_entry *one, const struct import_entry *first)
{
    struct import *import = one->row->import;
    tell_mistake(
        one, say(import, MSG_CELL_TWICE, text_number(import->arena, (int64_t)first->row->row + 1)));
}

/* Adds a person from the imported workbook to `p->file`. A person who is listed on several
 * worksheets is merged into one entry, and one listed twice on a worksheet is reported as a
 * mistake. */
static void add_to_file(struct people_planner *p, struct import_entry one)
{
    struct import *import = p->import;
    struct import_entry *same = nullptr;
    for (const struct lookup_link *at = nullptr;
         (at = lookup_next(&p->in_file, entry_make_namesake_key(&one), at)) != nullptr;) {
        const struct import_entry *first = at->item;
        if (first->row->sheet == one.row->sheet && entry_is_alike_at_door(first, &one)) {
            if (str_equal(first->details.phone, one.details.phone)) {
                people_file_tell_twice(&one, first);
                return;
            }
            one.twin = first;
        }
    }
    for (size_t i = 0; same == nullptr && i + 1 < ENTRY_LIKENESSES; i++) {
        same = one.twin == nullptr ? entry_find_like(&one, &p->in_file, i) : nullptr;
    }
    if (same != nullptr) {
        tell_differences(same, &one);
        entry_add_details(import, &same->details, &one.details);
        same->doubt = one.doubt != nullptr ? one.doubt : same->doubt;
        same->row = one.row;
        same->name_column = one.name_column;
    } else if (one.is_unsure) {
        people_file_tell_unsure(&one);
    } else {
        tell_two_doors(p, &one);
        p->file[p->n] = one;
        entry_add_identity(&p->in_file, &p->file[p->n++]);
    }
}

/* Reads the listed people into `p->file` in two passes. People without a room number come second,
 * so that every fuller entry that they could be merged with is already there. */
void people_file_read(struct people_planner *p, const struct listed_person *listed, size_t n)
{
    for (size_t k = 0; k < 2 * n && !import_gives_up(p->import); k++) {
        const struct listed_person *next = &listed[k < n ? k : k - n];
        if ((next->details.room[0] == '\0') != (k >= n)) {
            continue;
        }
        if (import_skips(next->row)) {
            left_out_add(&p->left_out, next);
            import_tell_row(next->row, IMPORT_LEFT_OUT, next->details.name,
                            row_place(next->row, next->name_column));
        } else {
            add_to_file(p, (struct import_entry){
                               next->estate, next->building, next->details, .row = next->row,
                               .name_column = next->name_column, .doubt = next->doubt,
                               .left_out = left_out_find(&p->left_out, next, &p->arena),
                               .name_hash = person_name_hash(next->details.name)});
        }
    }
}
