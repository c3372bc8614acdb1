#include "hub/preview/places.h"

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/copy_catalogue.h"
#include "features/booking/promise.h"

static json_int_t get_number(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

static void add_number(json_t *object, const char *key, json_int_t n)
{
    json_object_set_new(object, key, json_integer(get_number(object, key) + n));
}

/* Returns the rows of the event's coming sessions that have another capacity, by their ids. The
 * caller owns the object. */
static json_t *list_resized(const json_t *rows, const struct preview_request *request,
                            json_int_t capacity)
{
    json_t *resized = json_object();
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        json_t *session = json_object_get(row, "b");
        if (str_equal(json_word(row, "t"), "session") &&
            str_equal(json_word(session, "programme"), request->id) &&
            get_number(session, "starts_at") > request->at &&
            get_number(session, "capacity") != capacity) {
            json_object_set(resized, json_word(row, "k"), session);
        }
    }
    return resized;
}

static void promote(const json_t *resized, const struct preview_request *request,
                    struct store *store, struct arena *arena)
{
    struct catalogue draft;
    if (copy_load_catalogue(store_mechanisms(store), request->copy, 0, arena, &draft) != OK) {
        return; /* The preview program reports a draft that cannot be loaded. */
    }
    struct promises promises = promise_read(store, request->at, arena);
    catalogue_call_off(&draft, promises.offs, promises.offs_n, arena);
    const struct promise_fate *fates = promise_decide(&promises, &draft, request->at, arena);
    for (size_t i = 0; i < promises.n; i++) {
        json_t *session = json_object_get(resized, promises.all[i].session);
        if (session != nullptr && fates[i].is_promoted) {
            add_number(session, "left", -promises.all[i].seats);
            add_number(session, "waiting_seats", -promises.all[i].seats);
            add_number(session, "waiting_parties", -1);
        }
    }
}

void preview_follow_capacity(json_t *rows, const struct preview_request *request,
                             struct store *store, struct arena *arena)
{
    if (request->kind != CONTENT_SERIES) {
        return;
    }
    json_int_t capacity = get_number(copy_object(request->copy, "series", request->id), "capacity");
    json_auto_t *resized = list_resized(rows, request, capacity);
    bool has_waiting = false;
    const char *id = nullptr;
    json_t *session = nullptr;
    json_object_foreach(resized, id, session)
    {
        json_int_t added = capacity - get_number(session, "capacity");
        add_number(session, "capacity", added);
        add_number(session, "left", added);
        has_waiting = has_waiting || get_number(session, "waiting_parties") > 0;
    }
    if (has_waiting) {
        promote(resized, request, store, arena);
    }
}
