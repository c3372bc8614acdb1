#include "core/staff/station_choice.h"

#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"

bool station_choice_is_offered(const struct catalogue *catalogue, const struct member *member)
{
    return member->station[0] == '\0' && catalogue != nullptr && catalogue->stations_len > 1;
}

/* Appends the station unless it is unknown, or the list has it or is full. */
static void add_once(const struct station **list, size_t *n, size_t most, const struct station *one)
{
    for (size_t i = 0; i < *n; i++) {
        one = list[i] != one ? one : nullptr;
    }
    if (one != nullptr && *n < most) {
        list[(*n)++] = one;
    }
}

size_t station_list_oldest(struct store *store, const struct catalogue *catalogue,
                           const struct station **out, size_t most)
{
    size_t n = 0;
    if (catalogue != nullptr && catalogue->stations_len > 1) {
        struct query *query = db_query(
            store->db,
            "SELECT station FROM (SELECT station, enrolled_at AS began_at, number FROM kiosk"
            " UNION ALL SELECT station, made_at, 0 FROM poster WHERE spot = '') AS beginning"
            " ORDER BY began_at, number, station",
            "");
        while (query_next(query)) {
            add_once(out, &n, most, catalogue_find_station(catalogue, query_text(query, 0)));
        }
    }
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        add_once(out, &n, most, &catalogue->stations[i]);
    }
    return n;
}

const struct station *station_find_oldest(struct store *store, const struct catalogue *catalogue)
{
    const struct station *oldest = nullptr;
    (void)station_list_oldest(store, catalogue, &oldest, 1);
    return oldest;
}

const char *station_name_on_button(const struct catalogue *catalogue, const char *station,
                                   const char *label, enum lang lang, struct arena *arena)
{
    const struct station *found = catalogue_find_station(catalogue, station);
    return text_fmt(arena, lang, MSG_WEB_AT_STATION, label,
                    found != nullptr ? text_in(found->name, lang)
                                     : text_get(lang, MSG_ADMIN_ALL_STATIONS));
}
