#include "features/notifications/sealed.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/access.h"
#include "core/staff/envelope.h"

static void wipe_strings(json_t *value)
{
    for (void *at = json_object_iter(value); at != nullptr; at = json_object_iter_next(value, at)) {
        wipe_strings(json_object_iter_value(at));
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        wipe_strings(json_array_get(value, i));
    }
    if (json_is_string(value)) {
        /* Jansson cannot wipe a string and returns its buffer as const, so the union removes the
         * const. */
        union {
            const char *given;
            char *writable;
        } text = {json_string_value(value)};
        keys_wipe(text.writable, json_string_length(value));
    }
}

static void release_wiped(json_t *object)
{
    wipe_strings(object);
    json_decref(object);
}

enum sealed_state sealed_read(struct store *store, const struct hub_keys *keys, int64_t op,
                              const char *const *names, size_t n, struct arena *arena,
                              const char **values)
{
    enum sealed_state state;
    json_t *object = envelope_open(store, keys, op, &state);
    for (size_t i = 0; state == SEALED_OPENED && i < n; i++) {
        values[i] = arena_strdup(arena, row_text(object, names[i]));
    }
    release_wiped(object);
    return state;
}

const char *sealed_read_estate(struct store *store, const struct hub_keys *keys, int64_t op,
                               struct arena *arena)
{
    json_t *object = envelope_open(store, keys, op, nullptr);
    const char *estate = "";
    json_t *answers = json_object_get(object, "fields");
    for (void *at = json_object_iter(answers); at != nullptr && estate[0] == '\0';
         at = json_object_iter_next(answers, at)) {
        estate = arena_strdup(arena, row_text(json_object_iter_value(at), "estate"));
    }
    release_wiped(object);
    return estate;
}

static enum status seal(struct store *store, json_t *secret, unsigned char **box,
                        struct envelope *out)
{
    SCOPED_SECRET_BUF plain = {};
    char *text = json_dumps(secret, JSON_COMPACT);
    buf_puts(&plain, text);
    enum status status =
        envelope_seal(store, store->env, &contact_cost_least, &plain, "", box, out);
    xfree_wiped(text, plain.len);
    release_wiped(secret);
    return status;
}

enum status sealed_submit(struct store *store, enum op_kind kind, json_t *body, json_t *secret,
                          struct verdict *out)
{
    struct apply_context context = {.arrived_at = store->env->wall(store->env->ctx),
                                    .by_staff = true};
    struct envelope envelope;
    SCOPED_FREE unsigned char *box = nullptr;
    enum status status = secret != nullptr ? seal(store, secret, &box, &envelope) : OK;
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    if (status == OK && text == nullptr) {
        status = ERR_PARSE;
    } else if (status == OK) {
        status = store_submit(store, kind, text, box != nullptr ? &envelope : nullptr, &context,
                              nullptr, out);
    }
    json_decref(body);
    return status;
}

void sealed_erase(struct application *a, int64_t op)
{
    db_run(a->store->db, "UPDATE envelope SET erase_at = ?2 WHERE op = ?1 AND box IS NOT NULL",
           "ii", op, a->judged_at);
}

bool sealed_record_use(struct store *store, const char *station, const char *topic, const char *ref,
                       struct arena *arena)
{
    struct access access = {.kind = OP_READ};
    SCOPED_BUF body = {};
    buf_puts(&body, "{\"by\":\"hub\"");
    put_text(&body, "station", station);
    put_text(&body, "path", arena_printf(arena, "messages/about/%s/%s", topic, ref));
    buf_putc(&body, '}');
    return str_copy(access.body, sizeof access.body, body.data) &&
           access_record(store, &access) == OK;
}
