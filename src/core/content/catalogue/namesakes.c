#include "core/content/catalogue/namesakes.h"

#include "base/str.h"
#include "core/content/catalogue/services.h"

static const char *find_activity(const struct catalogue *catalogue, enum content_kind kind,
                                 const char *id)
{
    const struct service *service =
        kind == CONTENT_SERVICE ? catalogue_find_service(catalogue, id) : nullptr;
    if (service != nullptr && service->action == SERVICE_ACTION_SERIES) {
        return service->action_ref;
    }
    return kind == CONTENT_SERIES ? id : nullptr;
}

bool namesakes_differ(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                      enum content_kind other_kind, const char *other_id)
{
    const char *one = find_activity(catalogue, kind, id);
    const char *other = find_activity(catalogue, other_kind, other_id);
    return one != nullptr && other != nullptr && !str_equal(one, other);
}

instant namesakes_find_start(const struct catalogue *catalogue, const char *station, const char *id,
                             instant now)
{
    const struct series *series = catalogue_find_series(catalogue, id);
    for (size_t i = 0; series != nullptr && i < catalogue->series_len; i++) {
        const struct series *other = &catalogue->series[i];
        if (other != series && catalogue_is_for(other->station, station) &&
            str_equal(other->name.zh, series->name.zh)) {
            return catalogue_next_start(catalogue, series, now);
        }
    }
    return 0;
}

static enum content_kind find_opened_kind(const struct service *service,
                                          const struct request_kind *form)
{
    if (service->ways_len > 0 || service->settles[0] != '\0') {
        return CONTENT_KIND_COUNT;
    }
    if (form != nullptr) {
        return CONTENT_REQUEST;
    }
    switch (service->action) {
    case SERVICE_ACTION_SERIES:
        return CONTENT_SERIES;
    case SERVICE_ACTION_PAGE:
        return CONTENT_PAGE;
    default:
        return CONTENT_KIND_COUNT;
    }
}

/* Returns the object that a service opens directly. The kind is CONTENT_KIND_COUNT if the service
 * opens no single object, or opens a form with one question already answered. */
static struct group_member find_opened(const struct catalogue *catalogue,
                                       const struct service *service, const char *station)
{
    const struct request_kind *form = services_find_form(catalogue, service, station);
    enum content_kind kind = find_opened_kind(service, form);
    return (struct group_member){kind, form != nullptr ? form->id : service->action_ref};
}

static bool leads_to(const struct catalogue *catalogue, const struct service *service,
                     const char *station, struct group_member thing)
{
    struct group_member opened = find_opened(catalogue, service, station);
    return opened.kind == thing.kind && str_equal(opened.id, thing.id);
}

static bool stands_for(const struct catalogue *catalogue, const char *station,
                       struct group_member one, struct group_member thing)
{
    const struct service *service =
        one.kind == CONTENT_SERVICE ? catalogue_find_service(catalogue, one.id) : nullptr;
    if (service == nullptr || thing.kind == CONTENT_SERVICE) {
        return false;
    }
    if (str_equal(service->id, thing.id)) {
        return str_equal(service->action_ref, thing.id);
    }
    bool does = leads_to(catalogue, service, station, thing);
    for (size_t i = 0; does && i < catalogue->services_len; i++) {
        const struct service *other = &catalogue->services[i];
        does = other == service || !catalogue_is_for(other->station, station) ||
               !leads_to(catalogue, other, station, thing);
    }
    return does;
}

bool namesakes_are_one(const struct catalogue *catalogue, const char *station,
                       struct group_member one, struct group_member other)
{
    return stands_for(catalogue, station, one, other) || stands_for(catalogue, station, other, one);
}

/* Returns whether the service may count as the same offer as an object of the same name, although
 * it does not open that object directly. */
static bool may_go_by_name(const struct service *service, const struct groupable *thing)
{
    for (size_t i = 0; thing->kind == CONTENT_SERIES && i < service->ways_len; i++) {
        for (size_t k = 0; k < service->ways[i].series_len; k++) {
            if (str_equal(service->ways[i].series[k], thing->id)) {
                return true;
            }
        }
    }
    return service->action == SERVICE_ACTION_ROOMS
               ? thing->kind == CONTENT_ROOM
               : service->action == SERVICE_ACTION_NONE && service->ways_len == 0 &&
                     thing->kind != CONTENT_REQUEST;
}

const bool *namesakes_pair(const struct catalogue *catalogue, const char *station,
                           const struct groupable *const *things, size_t n, struct arena *arena)
{
    bool *is_paired = arena_array(arena, n + 1, sizeof *is_paired);
    struct opener {
        const struct service *service;
        struct group_member opened;
        size_t at;
    } *all = arena_array(arena, n + 1, sizeof *all), *end = all;
    for (size_t i = 0; i < n; i++) {
        const struct service *service = things[i] != nullptr && things[i]->kind == CONTENT_SERVICE
                                            ? catalogue_find_service(catalogue, things[i]->id)
                                            : nullptr;
        if (service != nullptr) {
            *end++ = (struct opener){service, find_opened(catalogue, service, station), i};
        }
    }
    for (size_t i = 0; i < n; i++) {
        const struct groupable *thing = things[i];
        size_t openers = 0, last = 0;
        for (struct opener *one = all;
             thing != nullptr && thing->kind != CONTENT_SERVICE && one < end; one++) {
            bool opens = one->opened.kind == thing->kind && str_equal(one->opened.id, thing->id);
            bool has_name = str_equal(one->service->name.zh, thing->name.zh);
            openers += opens;
            last = opens ? one->at : last;
            if (opens ? has_name || str_equal(one->service->id, thing->id)
                      : has_name && may_go_by_name(one->service, thing)) {
                is_paired[i] = true;
                is_paired[one->at] |= thing->kind == CONTENT_REQUEST;
            }
        }
        if (openers == 1 && thing != nullptr) {
            is_paired[i] = true;
            is_paired[last] |= thing->kind == CONTENT_REQUEST;
        }
    }
    return is_paired;
}
