#include "core/staff/station_choice.h"

#include "core/i18n/text.h"
#include "core/store/internal.h"

bool station_choice_is_offered(const struct catalogue *catalogue, const struct member *member)
{
    return member->station[0] == '\0' && catalogue != NULL && catalogue->stations_len > 1;
}

const struct station *station_find_oldest(struct store *store, const struct catalogue *catalogue)
{
    const struct station *oldest = NULL;
    if (catalogue == NULL || catalogue->stations_len == 0) {
        return NULL;
    }
    if (catalogue->stations_len > 1) {
        struct query *query = db_query(
            store->db,
            "SELECT station FROM (SELECT station, enrolled_at AS began_at, number FROM kiosk"
            " UNION ALL SELECT station, made_at, 0 FROM poster WHERE spot = '') AS beginning"
            " ORDER BY began_at, number, station",
            "");
        while (query_next(query)) {
            oldest =
                oldest != NULL ? oldest : catalogue_find_station(catalogue, query_text(query, 0));
        }
    }
    return oldest != NULL ? oldest : &catalogue->stations[0];
}

const char *station_name_on_button(const struct catalogue *catalogue, const char *station,
                                   const char *label, enum lang lang, struct arena *arena)
{
    const struct station *found = catalogue_find_station(catalogue, station);
    return text_fmt(arena, lang, MSG_WEB_AT_STATION, label,
                    found != NULL ? text_in(found->name, lang)
                                  : text_get(lang, MSG_ADMIN_ALL_STATIONS));
}
