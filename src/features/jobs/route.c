#include "features/jobs/route.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "features/jobs/job.h"
#include "features/notifications/sealed.h"

struct routed {
    struct store *store;
    const struct hub_keys *keys;
    struct arena *arena;
    const struct catalogue *catalogue;
    const char *kind, *grid, *station;
    int64_t op;
    /* the housing estate of the request's address: NULL until a routing rule needs it, and "" if it
     * is unknown */
    const char *estate;
};

static const char *read_open_estate(const struct routed *request)
{
    struct query *row =
        db_query(request->store->db,
                 "SELECT " REQUEST_BODY " FROM request r JOIN op o ON o.n = r.op WHERE r.op = ?1",
                 "i", request->op);
    json_auto_t *body = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    json_t *answers = json_object_get(body, "fields");
    const char *spot = row_text(body, "spot"), *estate = "";
    for (void *at = json_object_iter(answers); at != nullptr && estate[0] == '\0';
         at = json_object_iter_next(answers, at)) {
        estate = row_text(json_object_iter_value(at), "estate");
    }
    if (estate[0] == '\0' && str_starts(spot, "estate/")) {
        estate = spot + strlen("estate/");
    }
    estate = arena_strndup(request->arena, estate, strcspn(estate, "/"));
    return estate;
}

static bool covers_grid(const struct routed *request, const struct partner_route *route)
{
    size_t covered = 0;
    for (size_t i = 0; i < request->catalogue->estates_len; i++) {
        const struct estate *estate = &request->catalogue->estates[i];
        if (str_equal(estate->grid, request->grid) && !id_set_has(route->estates, estate->id)) {
            return false;
        }
        covered += str_equal(estate->grid, request->grid);
    }
    return covered > 0;
}

static bool names_estate(struct routed *request, const struct partner_route *route)
{
    if (request->estate == nullptr) {
        request->estate = read_open_estate(request);
        if (request->estate[0] == '\0' && request->keys != nullptr) {
            request->estate =
                sealed_read_estate(request->store, request->keys, request->op, request->arena);
        }
    }
    return request->estate[0] == '\0' && request->keys == nullptr
               ? covers_grid(request, route)
               : id_set_has(route->estates, request->estate);
}

/* Returns whether a route's form `id` matches the request. A station's own version of a shared form
 * has the same routes. */
static bool is_same_form(const struct routed *request, const char *id)
{
    const struct request_kind *form =
        catalogue_find_offered(request->catalogue, id, request->station);
    return str_equal(id, request->kind) ||
           (form != nullptr &&
            (str_equal(form->id, request->kind) || str_equal(form->replaces, request->kind)));
}

static const struct partner_route *find_route(struct routed *request, const struct partner *partner,
                                              bool is_local, bool must_be_straight)
{
    for (size_t i = 0; i < partner->routes_len; i++) {
        const struct partner_route *route = &partner->routes[i];
        if (is_same_form(request, route->request) && (route->is_straight || !must_be_straight) &&
            (route->estates[0] != '\0' ? is_local && names_estate(request, route) : !is_local)) {
            return route;
        }
    }
    return nullptr;
}

static size_t list(struct routed request, const char *ticket, bool must_be_straight,
                   struct route_match **out)
{
    size_t n = 0;
    *out = nullptr;
    request.catalogue = store_catalogue_locked(request.store);
    if (request.catalogue == nullptr || !job_may_pass(request.store, ticket)) {
        return 0;
    }
    struct query *row = db_query(request.store->db,
                                 "SELECT r.kind, r.grid, k.station, r.op FROM request r"
                                 " JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
                                 "s", ticket);
    if (!query_next(row)) {
        return 0;
    }
    request.kind = arena_strdup(request.arena, query_text(row, 0));
    request.grid = arena_strdup(request.arena, query_text(row, 1));
    request.station = arena_strdup(request.arena, query_text(row, 2));
    request.op = query_int(row, 3);
    query_end(row);
    size_t len = catalogue_len(request.catalogue, CONTENT_PARTNER);
    bool *is_listed = arena_array(request.arena, len + 1, sizeof *is_listed);
    *out = arena_array(request.arena, len + 1, sizeof **out);
    for (size_t i = 0; i < 2 * len; i++) {
        size_t at = i < len ? i : i - len;
        const struct partner *partner = &catalogue_partners(request.catalogue)[at];
        const struct partner_route *route =
            !is_listed[at] && catalogue_is_for(partner->station, request.station)
                ? find_route(&request, partner, i < len, must_be_straight)
                : nullptr;
        if (route != nullptr) {
            is_listed[at] = true;
            (*out)[n++] = (struct route_match){partner, route};
        }
    }
    return n;
}

size_t route_suggest(struct store *store, const struct hub_keys *keys, const char *ticket,
                     struct arena *arena, struct route_match **out)
{
    return list((struct routed){.store = store, .keys = keys, .arena = arena}, ticket, false, out);
}

size_t route_list_straight(struct store *store, const struct hub_keys *keys, const char *ticket,
                           struct arena *arena, struct route_match **out)
{
    return list((struct routed){.store = store, .keys = keys, .arena = arena}, ticket, true, out);
}

static bool are_versions(const struct request_kind *a, const struct request_kind *b)
{
    return a != nullptr && b != nullptr &&
           (str_equal(a->replaces, b->id) || str_equal(b->replaces, a->id));
}

bool route_has_straight(const struct catalogue *catalogue, const char *kind)
{
    const struct request_kind *form =
        catalogue != nullptr && kind != nullptr ? catalogue_find_request(catalogue, kind) : nullptr;
    for (size_t i = 0; catalogue != nullptr && i < catalogue_len(catalogue, CONTENT_PARTNER); i++) {
        const struct partner *partner = &catalogue_partners(catalogue)[i];
        for (size_t k = 0; k < partner->routes_len; k++) {
            const struct partner_route *route = &partner->routes[k];
            if (route->is_straight &&
                (kind == nullptr || str_equal(route->request, kind) ||
                 are_versions(form, catalogue_find_request(catalogue, route->request)))) {
                return true;
            }
        }
    }
    return false;
}
