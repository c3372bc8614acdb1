#include "features/residents/import/departed.h"

struct departed_building {
    const char *estate;
    int32_t number;
    struct departed_building *next;
};

struct departed_entry {
    const struct person *person;
    struct person_marks marks;
};

static uint64_t make_key(const char *estate, int32_t building)
{
    return hash_word(hash_part(HASH_BEGIN, estate), (uint64_t)building);
}

void departed_add(struct departed *departed, const struct person *person, const char *estate,
                  int32_t building, struct person_marks marks)
{
    struct lookup *entries = &departed->entries;
    uint64_t key = make_key(estate, building);
    struct departed_entry *entry = arena_alloc(entries->arena, sizeof *entry);
    *entry = (struct departed_entry){person, marks};
    lookup_add(entries, hash_word(key, marks.home), entry);
    if (marks.birth != 0) {
        lookup_add(entries, marks.birth, entry);
    }
    if (lookup_next(entries, key, nullptr) == nullptr) {
        struct departed_building *one = arena_alloc(entries->arena, sizeof *one);
        *one = (struct departed_building){estate, building, departed->buildings};
        departed->buildings = one;
        lookup_add(entries, key, nullptr);
    }
}

static uint32_t mark_home(const struct departed *departed, const struct listed_person *listed,
                          const struct departed_building *building)
{
    const struct person_details name = {.name = listed->details.name, .phone = "", .born = ""};
    return quick_copy_make_marks(departed->key, building->estate, building->number, &name, false)
        .home;
}

/* Looks for the row's name among the departed residents of one building. `marks` are the hashes of
 * the row's details. */
static void search(const struct departed *departed, uint64_t building, struct person_marks marks,
                   bool is_here, struct departed_match *best)
{
    uint64_t key = hash_word(building, marks.home);
    for (const struct lookup_link *at = nullptr;
         !best->is_sure && (at = lookup_next(&departed->entries, key, at)) != nullptr;) {
        const struct departed_entry *entry = at->item;
        bool births_differ = marks.birth != 0 && entry->marks.birth != 0;
        bool is_likely = is_here || (marks.phone != 0 && marks.phone == entry->marks.phone);
        if (is_likely || !births_differ) {
            *best = (struct departed_match){entry->person, is_likely && !births_differ};
        }
    }
}

struct departed_match departed_find(const struct departed *departed,
                                    const struct listed_person *listed)
{
    struct departed_match best = {};
    struct person_marks marks = {};
    for (int is_as_typed = 1; departed->buildings != nullptr && is_as_typed >= 0; is_as_typed--) {
        marks = quick_copy_make_marks(departed->key, listed->estate->id, listed->building,
                                      &listed->details, is_as_typed);
        const struct lookup_link *born = lookup_next(&departed->entries, marks.birth, nullptr);
        if (born != nullptr) {
            return (struct departed_match){((const struct departed_entry *)born->item)->person,
                                           true};
        }
        search(departed, make_key(listed->estate->id, listed->building), marks, true, &best);
    }
    for (const struct departed_building *one = departed->buildings; one != nullptr && !best.is_sure;
         one = one->next) {
        marks.home = mark_home(departed, listed, one);
        search(departed, make_key(one->estate, one->number), marks, false, &best);
    }
    return best;
}
