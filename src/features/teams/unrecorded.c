#include "features/teams/unrecorded.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/booking/party.h"

size_t unrecorded_list(struct store *store, const char *station, const char *programme,
                       day_number first, day_number last, struct arena *arena,
                       struct unrecorded **out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct occasion *occasion = catalogue_occasion_of(catalogue, programme);
    SCOPED_BUF found = {};
    if (occasion == nullptr && catalogue->retired != nullptr) {
        occasion = catalogue_occasion_of(catalogue->retired, programme);
    }
    struct query *query = db_query(
        store->db,
        "SELECT session, day, people FROM (SELECT session, (min(starts_at) + 28800) / 86400 AS day,"
        "  sum(" PARTY_CAME_SQL ") AS people FROM booking WHERE programme = ?1"
        "  AND starts_at >= ?2 AND starts_at < ?3 AND state = 'checked_in' GROUP BY session) AS s"
        " WHERE NOT EXISTS (SELECT 1 FROM recap r WHERE r.event = s.session AND r.minutes > 0)"
        " AND NOT EXISTS (SELECT 1 FROM recap r WHERE r.station = ?4 AND r.day = s.day"
        "  AND r.minutes > 0 AND r.is_imported <> 0 AND r.programme IN(?1, ?5))"
        " ORDER BY day, session",
        "siiss", programme, instant_of_day(first, 0), instant_of_day(last + 1, 0), station,
        occasion != nullptr ? occasion->id : programme);
    while (query_next(query)) {
        struct unrecorded one = {arena_strdup(arena, query_text(query, 0)),
                                 (day_number)query_int(query, 1), query_int(query, 2)};
        buf_append(&found, &one, sizeof one);
    }
    size_t n = found.len / sizeof **out;
    *out = arena_array(arena, n + 1, sizeof **out);
    if (n > 0) {
        memcpy(*out, found.data, found.len);
    }
    return n;
}

bool unrecorded_find(struct store *store, const char *station, const char *event,
                     struct arena *arena, struct unrecorded *out)
{
    const char *programme = arena_strndup(arena, event, strcspn(event, "."));
    const struct series *series = retired_find_bookable(store, programme, arena);
    instant starts_at =
        db_int(store->db, 0,
               "SELECT min(starts_at) FROM booking WHERE session = ?1 AND state = 'checked_in'",
               "s", event);
    if (!is_hub(store) || starts_at == 0 || series == nullptr || series->is_room ||
        !str_equal(series->station, station)) {
        return false;
    }
    struct unrecorded *all = nullptr;
    day_number day = day_of_instant(starts_at);
    size_t n = unrecorded_list(store, station, programme, day, day, arena, &all);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(all[i].event, event)) {
            *out = all[i];
            return true;
        }
    }
    return false;
}
