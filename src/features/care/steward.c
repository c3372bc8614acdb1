#include "features/care/steward.h"

#include "base/str.h"
#include "core/store/internal.h"
#include "features/care/file.h"

static enum care_cover judge_cover(const struct colleagues *staff, const char *station,
                                   const struct care_pairing *file)
{
    for (const struct member *one = staff->all; one < staff->all + staff->len; one++) {
        if (str_equal(one->id, file->steward) && care_may_be_steward(one, station)) {
            struct right_matter matter = {.is_of_station = true,
                                          .is_of_own_grid = member_has_grid(one, file->grid)};
            return file->grid[0] == '\0' || member_may(one->role, RIGHT_CARE, &matter)
                       ? CARE_COVERED
                       : CARE_OTHER_GRID;
        }
    }
    return CARE_UNCOVERED;
}

struct care_pairings care_list_pairings(struct store *store, const char *station,
                                        struct colleagues staff, struct arena *arena)
{
    size_t n = 0,
           most = (size_t)db_int(store->db, 0, "SELECT count(*) FROM care_file WHERE station = ?1",
                                 "s", station);
    struct care_pairing *all = arena_array(arena, most + 1, sizeof *all);
    struct query *query = db_query(
        store->db,
        "SELECT f.person, r.estate, f.steward, coalesce((SELECT e.ref FROM care_event e"
        "  WHERE e.person = f.person AND e.kind = 'care_steward' AND e.ref NOT IN('', f.steward)"
        "  ORDER BY e.turn DESC LIMIT 1), '')"
        " FROM care_file f JOIN resident r ON r.id = f.person WHERE f.station = ?1"
        " AND f.closed_at = 0 AND r.state NOT IN('moved', 'died')"
        " ORDER BY r.estate, r.building, r.number",
        "s", station);
    for (; n < most && query_next(query); n++) {
        const struct estate *estate =
            catalogue_find_estate(store_catalogue_locked(store), query_text(query, 1));
        struct care_pairing *file = &all[n];
        *file = (struct care_pairing){.person = arena_strdup(arena, query_text(query, 0)),
                                      .grid = estate != nullptr ? arena_strdup(arena, estate->grid)
                                                                : "",
                                      .steward = arena_strdup(arena, query_text(query, 2)),
                                      .former = arena_strdup(arena, query_text(query, 3))};
        file->cover = judge_cover(&staff, station, file);
        if (file->cover == CARE_UNCOVERED && file->steward[0] != '\0') {
            file->former = file->steward;
            file->steward = "";
        }
    }
    query_end(query);
    return (struct care_pairings){all, n};
}
