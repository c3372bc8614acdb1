#include "core/content/catalogue/not_at.h"

#include "base/str.h"

static void add_station(struct catalogue *catalogue, struct arena *arena, const char *id,
                        const char *station)
{
    struct request_kind *kind = (struct request_kind *)catalogue_find_request(catalogue, id);
    if (kind == nullptr || kind->station[0] != '\0' || !request_is_offered(kind, station) ||
        catalogue_find_station(catalogue, station) == nullptr) {
        return;
    }
    if (kind->not_at == nullptr) {
        kind->not_at = arena_array(arena, catalogue->stations_len, sizeof *kind->not_at);
    }
    ((const char **)kind->not_at)[kind->not_at_len++] = station;
}

void not_at_fill(struct catalogue *catalogue, struct arena *arena)
{
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        for (size_t k = 0; k < station->declines_len; k++) {
            add_station(catalogue, arena, station->declines[k], station->id);
        }
    }
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *own = &catalogue->requests[i];
        if (own->replaces[0] != '\0') {
            add_station(catalogue, arena, own->replaces, own->station);
        }
    }
}
