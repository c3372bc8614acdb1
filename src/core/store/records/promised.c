#include "core/store/records/promised.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue_read.h"
#include "core/store/internal.h"

const struct urgency *promised_read(const struct request_kind *kind, const char *id,
                                    const char *former, struct arena *arena)
{
    const struct urgency *today = kind != nullptr ? request_find_urgency(kind, id) : nullptr;
    json_t *body = former[0] != '\0' ? json_loads(former, 0, nullptr) : nullptr;
    if (body == nullptr) {
        return today;
    }
    char why[128];
    struct reader reader = {
        .arena = arena, .kind = "", .id = "", .why = why, .why_size = sizeof why};
    struct request_kind form = {};
    bool is_as_chosen = json_is_true(json_object_get(body, "as_chosen"));
    json_auto_t *row = json_pack("{s[o]}", "urgencies", body);
    read_request(&reader, row, &form);
    if (reader.has_failed) {
        return today;
    }
    struct urgency *urgency = arena_alloc(arena, sizeof *urgency);
    *urgency = form.urgencies[0];
    urgency->is_danger = (today != nullptr ? today : urgency)->is_danger;
    if (today != nullptr && is_as_chosen) {
        str_copy(urgency->term.follows, sizeof urgency->term.follows, today->term.follows);
        urgency->term.days = today->term.days;
    }
    return urgency;
}

void promised_merge(struct store *store, [[maybe_unused]] const char *key,
                    [[maybe_unused]] const char *text, const json_t *row)
{
    if (row != nullptr) {
        db_run(store->db,
               "INSERT INTO former_urgency(form, id, revision, ended_at, body)"
               " VALUES(?1, ?2, ?3, ?4, ?5) ON CONFLICT DO NOTHING",
               "ssiis", row_text(row, "form"), row_text(row, "id"), row_int(row, "revision"),
               row_int(row, "ended_at"), row_text(row, "body"));
    }
}

/* Puts a replaced version of a form's urgency level into the feed, for the kiosks that have that
 * form. They may not have kept it themselves, because they may have run older software when it was
 * replaced. */
static void send_row(struct store *store, const json_t *row)
{
    SCOPED_ARENA arena = {};
    const char *form = row_text(row, "form");
    struct query *query =
        db_query(store->db, "SELECT scope FROM feed WHERE tbl = 'content' AND key IN(?1, ?2)", "ss",
                 arena_printf(&arena, "request/%s", form), arena_printf(&arena, "jot/%s", form));
    const char *scope = query_next(query) ? arena_strdup(&arena, query_text(query, 0)) : "*";
    query_end(query);
    SCOPED_FREE char *text = json_dumps(row, JSON_COMPACT);
    const char *key = arena_printf(&arena, "%s/%s/%lld", form, row_text(row, "id"),
                                   (long long)row_int(row, "revision"));
    feed_put(store, "former_urgency", key, scope, text);
}

void promised_keep(struct store *store, const char *form, const json_t *was, const json_t *now,
                   int64_t last_revision, instant ended_at)
{
    for (size_t i = 0; i < json_array_size(was); i++) {
        const json_t *urgency = json_array_get(was, i);
        bool stays = false;
        for (size_t k = 0; k < json_array_size(now); k++) {
            stays = stays || json_equal(urgency, json_array_get(now, k));
        }
        SCOPED_FREE char *body =
            stays ? nullptr : json_dumps(urgency, JSON_COMPACT | JSON_SORT_KEYS);
        if (body != nullptr) {
            json_auto_t *row = json_pack(
                "{ss ss sI sI ss}", "form", form, "id", row_text(urgency, "id"), "revision",
                (json_int_t)last_revision, "ended_at", (json_int_t)ended_at, "body", body);
            promised_merge(store, "", "", row);
            if (store->role == STORE_HUB && db_changes(store->db) > 0) {
                send_row(store, row);
            }
        }
    }
}
