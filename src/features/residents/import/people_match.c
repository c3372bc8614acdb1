#include "features/residents/import/people_match.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/parse/person_name.h"
#include "core/store/internal.h"
#include "features/residents/content.h"
#include "features/residents/import/people_file.h"

static struct person *keep_person(struct people_planner *p, const struct person *person)
{
    return memcpy(arena_alloc(p->import->arena, sizeof *person), person, sizeof *person);
}

static const struct lookup_link *next_former(const struct people_planner *p,
                                             const struct person *person,
                                             const struct lookup_link *at)
{
    return lookup_next(&p->former, hash_part(HASH_BEGIN, person->id), at);
}

static uint64_t find_former_building(const struct people_planner *p, const struct former_marks *was)
{
    return entry_make_building_key(catalogue_find_estate(p->import->catalogue, was->estate),
                                   was->building);
}

/* Returns whether the resident's entry was corrected without keeping the short hashes of its first
 * name and address, as releases before 0.9 did. The import then cannot recognise that resident in
 * an old spreadsheet. */
static bool has_lost_marks(const struct people_planner *p, const struct person *person)
{
    bool has_first = false;
    for (const struct lookup_link *at = nullptr; (at = next_former(p, person, at)) != nullptr;) {
        has_first = has_first || ((const struct former_marks *)at->item)->is_first;
    }
    return !has_first && db_int(p->reader.store->db, 0,
                                "SELECT 1 FROM op WHERE n = ?1 AND body ->> 'person' = ?2", "is",
                                person->op, person->id) != 0;
}

/* Adds a resident who moved away or died to `p->departed`. `details` is NULL if the resident is
 * erased. If some of the resident's hashes are missing, new rows for that building are flagged as
 * doubtful. */
static void note_gone(struct people_planner *p, const struct import_entry *one,
                      const struct person_details *details)
{
    struct person *person = keep_person(p, one->person);
    struct person_marks marks = {};
    bool has_marks =
        details != nullptr || quick_copy_find_marks(p->reader.store, person->op, &marks);
    if (details != nullptr) {
        marks =
            quick_copy_make_marks(&p->reader.key, person->estate, person->building, details, false);
    }
    if (has_marks) {
        departed_add(&p->departed, person, person->estate, person->building, marks);
    }
    for (const struct lookup_link *at = nullptr; (at = next_former(p, person, at)) != nullptr;) {
        const struct former_marks *was = at->item;
        departed_add(&p->departed, person, was->estate, was->building, was->marks);
    }
    if (details == nullptr &&
        p->import->today - day_of_instant(person->state_at) < QUICK_COPY_MARK_DAYS &&
        (!has_marks || has_lost_marks(p, person))) {
        lookup_add(&p->gone, entry_make_building_key(one->estate, one->building), person);
    }
}

/* Is called for each registered resident. Adds the resident to the import's lookups if a row of the
 * file may be that person or has the same address. Residents outside the areas (grids) that the
 * importing staff member may edit are skipped. */
static void consider(void *ctx, const struct person *person, const struct person_details *details)
{
    struct people_planner *p = ctx;
    if (!import_may(p->import, person->grid)) {
        return;
    }
    struct import_entry one = {.estate =
                                   catalogue_find_estate(p->import->catalogue, person->estate),
                               .building = person->building,
                               .person = person};
    if (person_has_ended(person)) {
        note_gone(p, &one, details);
    }
    if (details == nullptr) {
        return;
    }
    one.name_hash = person_name_hash(details->name);
    const uint64_t keys[] = {entry_make_namesake_key(&one),
                             hash_part(one.name_hash, details->born),
                             hash_part(one.name_hash, details->phone),
                             entry_make_room_key(&one, details->room),
                             entry_make_room_key(&one, ""),
                             one.name_hash};
    bool is_needed = false;
    for (const struct lookup_link *at = nullptr; (at = next_former(p, person, at)) != nullptr;) {
        is_needed = is_needed || lookup_has(&p->in_file, find_former_building(p, at->item));
    }
    for (size_t i = 0; !is_needed && i < sizeof keys / sizeof keys[0]; i++) {
        is_needed = lookup_has(&p->in_file, keys[i]);
    }
    struct import_entry *kept = nullptr;
    if (is_needed) {
        kept = arena_alloc(&p->arena, sizeof *kept);
        one.details = person_details_copy(details, p->import->arena);
        *kept = one;
        kept->person = keep_person(p, person);
        kept->household = kept->person->household;
        entry_add_identity(&p->in_register, kept);
        if (!person_has_ended(person)) {
            lookup_add(&p->namesakes, kept->name_hash, kept);
        }
        lookup_add(&p->homes, entry_make_room_key(kept, details->room), kept);
    }
    for (const struct lookup_link *at = nullptr;
         kept != nullptr && (at = next_former(p, person, at)) != nullptr;) {
        const struct former_marks *was = at->item;
        lookup_add(&p->renamed, hash_word(find_former_building(p, was), was->marks.home), kept);
    }
}

void people_match_read_register(struct people_planner *p)
{
    const struct import_request *request = p->import->request;
    p->in_file = lookup_make(&p->arena, 4 * p->n);
    for (struct import_entry *one = p->file; one < p->file + p->n; one++) {
        entry_add_identity(&p->in_file, one);
        if (!lookup_has(&p->in_file, one->name_hash)) {
            lookup_add(&p->in_file, one->name_hash, one);
        }
        if (!lookup_has(&p->in_file, entry_make_room_key(one, one->details.room))) {
            lookup_add(&p->in_file, entry_make_room_key(one, one->details.room), one);
        }
        if (!lookup_has(&p->in_file, entry_make_building_key(one->estate, one->building))) {
            lookup_add(&p->in_file, entry_make_building_key(one->estate, one->building), one);
        }
    }
    people_each(request->store, request->keys,
                &(struct people_filter){.station = request->station, .has_ended = true}, consider,
                p);
}

static bool is_known_by_phone(const struct import_entry *one)
{
    return one->match != nullptr && str_equal(one->details.phone, one->match->details.phone);
}

static bool had_name(const struct people_planner *p, const struct import_entry *one,
                     const struct import_entry *resident)
{
    bool had = false;
    for (const struct lookup_link *at = nullptr;
         (at = next_former(p, resident->person, at)) != nullptr;) {
        const struct former_marks *was = at->item;
        struct person_marks marks =
            quick_copy_make_marks(&p->reader.key, was->estate, was->building, &one->details, false);
        had = had || marks.home == was->marks.home;
    }
    return had;
}

/* Returns whether the imported person `one` may be `resident` with a misspelt name. That is so if
 * the names differ in one character and the birth dates do not conflict, or if the full birth dates
 * are equal. */
static bool may_be_misspelt([[maybe_unused]] const struct people_planner *p,
                            const struct import_entry *one, const struct import_entry *resident)
{
    const char *a = one->details.name, *b = resident->details.name;
    size_t differences = 0, a_len = 0, b_len = 0;
    for (; *a != '\0' && *b != '\0'; a += a_len, b += b_len) {
        differences += utf8_next(a, strlen(a), &a_len) != utf8_next(b, strlen(b), &b_len);
    }
    return (*a == *b && differences == 1 && entry_births_agree(one, resident)) ||
           (strlen(one->details.born) == DATE_TEXT_SIZE - 1 &&
            str_equal(one->details.born, resident->details.born));
}

/* Returns a registered resident at the address of the imported person `one` who is not matched with
 * a row yet and passes the test `holds`, or NULL. */
static struct import_entry *
find_at_door(const struct people_planner *p, const struct import_entry *one,
             bool (*holds)(const struct people_planner *, const struct import_entry *,
                           const struct import_entry *))
{
    uint64_t key = entry_make_room_key(one, one->details.room);
    for (const struct lookup_link *at = nullptr;
         (at = lookup_next(&p->homes, key, at)) != nullptr;) {
        struct import_entry *other = at->item;
        if (other->person != nullptr && other->match == nullptr &&
            entry_shares_building(one, other) &&
            entry_values_agree(one->details.unit, other->details.unit) && holds(p, one, other)) {
            return other;
        }
    }
    return nullptr;
}

static const struct lookup_link *next_renamed(const struct people_planner *p,
                                              const struct import_entry *one,
                                              const struct lookup_link *at)
{
    struct person_marks marks =
        quick_copy_make_marks(&p->reader.key, one->estate->id, one->building, &one->details, false);
    return lookup_next(&p->renamed,
                       hash_word(entry_make_building_key(one->estate, one->building), marks.home),
                       at);
}

/* Returns whether a former entry of the resident has the name and building of the imported person
 * `one`, and also the same room, birth date or phone. One short hash alone collides too often. */
static bool had_entry(const struct people_planner *p, const struct import_entry *one,
                      const struct import_entry *resident)
{
    const struct copy_key *key = &p->reader.key;
    const char *estate = one->estate->id;
    struct person_marks marks =
        quick_copy_make_marks(key, estate, one->building, &one->details, false);
    struct value_marks values = quick_copy_mark_values(key, estate, one->building, &one->details);
    bool had = false;
    for (const struct lookup_link *at = nullptr;
         !had && (at = next_former(p, resident->person, at)) != nullptr;) {
        const struct former_marks *was = at->item;
        bool is_door = one->details.room[0] != '\0' && was->values.are_known &&
                       values.of[ENTRY_ROOM] == was->values.of[ENTRY_ROOM] &&
                       values.of[ENTRY_UNIT] == was->values.of[ENTRY_UNIT];
        had = marks.home == was->marks.home &&
              (is_door || (marks.birth != 0 && marks.birth == was->marks.birth) ||
               (marks.phone != 0 && marks.phone == was->marks.phone));
    }
    return had;
}

/* Returns the resident whose details before a correction match the imported person `one`, or
 * NULL. */
static struct import_entry *find_former(const struct people_planner *p,
                                        const struct import_entry *one)
{
    for (const struct lookup_link *at = nullptr; (at = next_renamed(p, one, at)) != nullptr;) {
        struct import_entry *other = at->item;
        if (other->match == nullptr && had_entry(p, one, other)) {
            return other;
        }
    }
    return nullptr;
}

/* Returns the registered resident who matches the imported person `one` by the test with index
 * `round`, or NULL. The first ENTRY_LIKENESSES tests compare current details, and two more compare
 * details that have since been corrected. */
static struct import_entry *find_in_round(struct people_planner *p, struct import_entry *one,
                                          size_t round)
{
    if (round < ENTRY_LIKENESSES) {
        return entry_find_like(one, &p->in_register, round);
    }
    if (round == ENTRY_LIKENESSES) {
        return find_at_door(p, one, had_name);
    }
    return one->is_unsure ? nullptr : find_former(p, one);
}

void people_match_rows(struct people_planner *p)
{
    for (size_t i = 0; i < ENTRY_LIKENESSES + 2; i++) {
        for (struct import_entry *one = p->file; one < p->file + p->n; one++) {
            if (one->match == nullptr) {
                one->match = find_in_round(p, one, i);
            }
            if (one->match != nullptr) {
                one->match->match = one;
            }
        }
    }
    for (const struct import_entry *one = p->file; one < p->file + p->n; one++) {
        if (one->twin != nullptr && !(is_known_by_phone(one) && is_known_by_phone(one->twin))) {
            people_file_tell_twice(one, one->twin);
        }
    }
}

const struct import_entry *people_match_find_misspelt(const struct people_planner *p,
                                                      const struct import_entry *one)
{
    return find_at_door(p, one, may_be_misspelt);
}

const struct import_entry *people_match_find_namesake(const struct people_planner *p,
                                                      const struct import_entry *one)
{
    for (const struct lookup_link *at = nullptr;
         (at = lookup_next(&p->namesakes, one->name_hash, at)) != nullptr;) {
        const struct import_entry *other = at->item;
        if (other->match == nullptr && entry_births_agree(one, other) &&
            entry_values_agree(one->details.sex, other->details.sex)) {
            return other;
        }
    }
    return nullptr;
}

bool people_match_is_former_name(const struct people_planner *p, const struct import_entry *one)
{
    return next_renamed(p, one, nullptr) != nullptr;
}
