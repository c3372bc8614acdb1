#include "core/store/records/reference.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/content_checks.h"
#include "core/store/internal.h"

const char *reference_find_station(const struct reference_target *target)
{
    const struct station *station = catalogue_find_station(target->catalogue, target->id);
    return station != nullptr ? text_in(station->name, target->lang) : nullptr;
}

const char *reference_find_grid(const struct reference_target *target)
{
    for (size_t i = 0; i < target->catalogue->grids_len; i++) {
        if (str_equal(target->catalogue->grids[i].id, target->id)) {
            return text_in(target->catalogue->grids[i].name, target->lang);
        }
    }
    return nullptr;
}

const char *reference_find_estate(const struct reference_target *target)
{
    const struct estate *estate = catalogue_find_estate(target->catalogue, target->id);
    return estate != nullptr && catalogue_is_for(estate->station, target->station)
               ? text_in(estate->name, target->lang)
               : nullptr;
}

const char *reference_find_building(const struct reference_target *target)
{
    char *estate_id = nullptr;
    long number = strtol(target->id, &estate_id, 10);
    const struct estate *estate = catalogue_find_estate(target->catalogue, estate_id + 1);
    return building_find_run(estate, number) != nullptr
               ? building_address(estate, number, BUILDING_USUAL, target->lang, target->arena)
               : nullptr;
}

const char *reference_find_working_day(const struct reference_target *target)
{
    int64_t day = 0;
    return str_to_int(target->id, 0, INT32_MAX, &day) &&
                   calendar_is_working_day(&target->catalogue->calendar, (day_number)day)
               ? text_day(target->arena, target->lang, instant_of_day((day_number)day, 0))
               : nullptr;
}

/* Runs one reference_row's query, appends the references to the list at `end`, and returns the
 * list's new end. */
static struct reference **read_row(struct store *store, const struct reference_row *row,
                                   instant now, struct arena *arena, struct reference **end)
{
    struct query *query = db_query(store->db, row->sql, strstr(row->sql, "?1") ? "i" : "", now);
    while (query_next(query)) {
        *end = arena_alloc(arena, sizeof **end);
        **end = (struct reference){.row = row,
                                   .station = arena_strdup(arena, query_text(query, 0)),
                                   .id = arena_strdup(arena, query_text(query, 1)),
                                   .records = query_int(query, 2),
                                   .details = arena_strdup(arena, query_text(query, 3))};
        end = &(*end)->next;
    }
    return end;
}

const struct reference *references_read(struct store *store, uint64_t kinds, instant now,
                                        struct arena *arena)
{
    struct reference *first = nullptr, **end = &first;
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        for (const struct reference_row *row = (*one)->references;
             row != nullptr && row->sql != nullptr; row++) {
            if ((row->kinds & kinds) != 0) {
                end = read_row(store, row, now, arena, end);
            }
        }
    }
    return first;
}

const char *reference_describe_dangling(const struct reference *reference,
                                        const struct catalogue *before,
                                        const struct catalogue *after, enum lang lang,
                                        struct arena *arena)
{
    struct reference_target target = {before, reference->station, reference->id, lang, arena,
                                      before};
    const char *name = reference->row->find(&target);
    target.catalogue = after;
    if (name == nullptr || name[0] == '\0' || reference->row->find(&target) != nullptr) {
        return nullptr;
    }
    const char *records = text_number(arena, reference->records);
    if (reference->details[0] != '\0') {
        records = text_fmt(arena, lang, MSG_DANGLING_DETAILS, records, reference->details);
    }
    return text_fmt(arena, lang, reference->row->message, name, records);
}
