#include "core/content/catalogue/during.h"

#include <jansson.h>

struct closure_ids during_list(const struct station *station, instant from, instant until,
                               struct arena *arena)
{
    const struct notice **all = station_list_closures(station, from, until, arena);
    size_t most = 0;
    while (all[most] != nullptr) {
        most++;
    }
    const char **ids = (const char **)arena_array(arena, most + 1, sizeof *ids);
    struct closure_ids found = {ids, 0};
    for (size_t i = 0; i < most; i++) {
        if (!closure_ids_have(found, all[i]->id)) {
            ids[found.n++] = all[i]->id;
        }
    }
    return found;
}

bool during_is_movable(const struct catalogue *catalogue, const char *session,
                       const struct session_plan *plan)
{
    if (plan->notice == nullptr || plan->notice->closure == nullptr) {
        return false;
    }
    struct catalogue open = *catalogue;
    struct session_plan otherwise;
    open.has_closures = false;
    return catalogue_find_session(&open, session, &otherwise) && !otherwise.is_withdrawn;
}

json_t *during_make_json(struct closure_ids ids)
{
    json_t *list = ids.n > 0 ? json_array() : nullptr;
    for (size_t i = 0; i < ids.n; i++) {
        json_array_append_new(list, json_string(ids.all[i]));
    }
    return list;
}
