#include "service/api/filing.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"
#include "features/requests/work_order.h"
#include "features/wall/content.h"
#include "service/api/form_values.h"
#include "service/api/request.h"
#include "service/api/values.h"
#include "service/api/write.h"
#include "service/staff_api/requests/request_summary.h"

bool api_may_file(const struct catalogue *catalogue, const char *station,
                  const struct request_kind *kind)
{
    if (request_kind_is_discreet(catalogue, kind) || !request_is_offered(kind, station)) {
        return false;
    }
    /* A form that follows a posting on a public board cannot be filed, because the API has no way
     * to name the posting. */
    const struct wall *wall = catalogue_wall_answered_by(catalogue, station, kind->id);
    return wall == nullptr || !str_equal(wall->follows, kind->id);
}

/* Reads the body's `order` member into *out. If it is invalid, this answers the call and returns
 * false. */
static bool take_order(struct api_call *call, const json_t *body, struct work_order *out)
{
    static const char *const members[] = {"source", "number", "deadline", nullptr};
    const json_t *order = json_object_get(body, "order");
    const json_t *number = json_object_get(order, "number");
    *out = (struct work_order){};
    if (order == nullptr) {
        return true;
    }
    if (!json_is_object(order)) {
        return api_fail_field(call, "order", "Expected an object.");
    }
    if (!api_write_check_members(call, order, "order.", members)) {
        return false;
    }
    if (work_order_say_source(LANG_EN, row_text(order, "source")) == nullptr ||
        !str_copy(out->source, sizeof out->source, row_text(order, "source"))) {
        return api_fail_field(call, "order.source",
                              "Expected hotline, street, platform, other or group.");
    }
    if ((number != nullptr && !json_is_string(number)) ||
        !work_order_tidy_number(row_text(order, "number"), out->number)) {
        return api_fail_field(call, "order.number", "Expected a string of up to 40 characters.");
    }
    return api_is_blank(json_object_get(order, "deadline")) ||
           (api_time_parse(row_text(order, "deadline"), &out->due_at) &&
            work_order_is_in_reach(out->due_at, call->now)) ||
           api_fail_field(call, "order.deadline",
                          "Expected a time such as 2027-01-15T17:00:00+08:00, at most 30 days ago"
                          " and at most 180 days ahead.");
}

/* Prepares the op that files the request. `seed` decides only the ticket number. It is random, so
 * that a call whose ticket number was already in use gets another one when it is retried. */
static void make_op(struct api_call *call, const char *station, const struct intent *intent,
                    const struct work_order *order)
{
    unsigned char random[OP_ID_SIZE];
    char seed[2 * sizeof random + 1];
    call->env->random(call->env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, seed);
    struct outside_source source = {.store = call->store,
                                    .env = call->env,
                                    .cost = call->cost,
                                    .via = OUTSIDE_VIA_API,
                                    .station = station,
                                    .seed = seed,
                                    .is_seed_alone = true};
    if (outside_make(&source, intent, &call->op) == OK) {
        work_order_add_to_body(order, &call->op.jot.body);
        api_write_complete(call);
    } else {
        api_fail_busy(call);
    }
}

static void prepare(struct api_call *call, const json_t *body, const char *station)
{
    char kiosk[KIOSK_ID_SIZE];
    const struct catalogue *catalogue = store_catalogue(call->store);
    const struct request_kind *kind =
        catalogue_find_offered(catalogue, row_text(body, "kind"), station);
    if (!api_may_file(catalogue, station, kind)) {
        api_fail_field(call, "kind", "Expected one of the kinds that /kinds lists.");
        return;
    }
    if (!jot_find_kiosk(call->store, station, kiosk)) {
        api_fail_field(call, "station",
                       "The station takes requests once it has an enrolled kiosk.");
        return;
    }
    struct work_order order;
    if (!take_order(call, body, &order)) {
        return;
    }
    struct member member = api_member(&call->key, station);
    struct intent *intent = arena_alloc(call->arena, sizeof *intent);
    struct form_values values = {.form = {.store = call->store,
                                          .arena = call->arena,
                                          .member = &member,
                                          .station = station,
                                          .now = call->now,
                                          .kind = kind}};
    if (form_values_compose(&values, body, intent)) {
        make_op(call, station, intent, &order);
    } else {
        api_fail_fields(call, values.problems);
    }
    keys_wipe(intent, sizeof *intent);
}

void api_prepare_filing(struct api_call *call)
{
    static const char *const members[] = {"station", "kind",  "answers", "contact",
                                          "urgency", "order", nullptr};
    json_auto_t *body = api_write_begin(call);
    if (body != nullptr && api_write_check_members(call, body, "", members)) {
        const char *station = row_text(body, "station");
        if (catalogue_find_station(store_catalogue(call->store), station) != nullptr &&
            api_key_has_station(&call->key, station)) {
            prepare(call, body, station);
        } else {
            api_fail_field(call, "station", "Expected one of the stations that /stations lists.");
        }
    }
}
