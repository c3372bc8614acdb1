#include "core/content/catalogue/namesakes.h"

#include "base/str.h"

static const char *find_activity(const struct catalogue *catalogue, enum content_kind kind,
                                 const char *id)
{
    const struct service *service =
        kind == CONTENT_SERVICE ? catalogue_find_service(catalogue, id) : NULL;
    if (service != NULL && service->action == SERVICE_ACTION_SERIES) {
        return service->action_ref;
    }
    return kind == CONTENT_SERIES ? id : NULL;
}

bool namesakes_differ(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                      enum content_kind other_kind, const char *other_id)
{
    const char *one = find_activity(catalogue, kind, id);
    const char *other = find_activity(catalogue, other_kind, other_id);
    return one != NULL && other != NULL && !str_equal(one, other);
}

instant namesakes_find_start(const struct catalogue *catalogue, const char *station, const char *id,
                             instant now)
{
    const struct series *series = catalogue_find_series(catalogue, id);
    for (size_t i = 0; series != NULL && i < catalogue->series_len; i++) {
        const struct series *other = &catalogue->series[i];
        if (other != series && catalogue_is_for(other->station, station) &&
            str_equal(other->name.zh, series->name.zh)) {
            return catalogue_next_start(catalogue, series, now);
        }
    }
    return 0;
}
