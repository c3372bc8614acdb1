#include "core/store/promised.h"

#include <stdlib.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue_read.h"
#include "core/store/internal.h"

const struct urgency *promised_read(const struct request_kind *kind, const char *id,
                                    const char *former, struct arena *arena)
{
    const struct urgency *today = kind != NULL ? request_find_urgency(kind, id) : NULL;
    json_t *body = former[0] != '\0' ? json_loads(former, 0, NULL) : NULL;
    if (body == NULL) {
        return today;
    }
    char why[128];
    struct reader reader = {arena, "", "", why, sizeof why, false};
    struct request_kind form = {0};
    bool is_as_chosen = json_is_true(json_object_get(body, "as_chosen"));
    json_t *row = json_pack("{s[o]}", "urgencies", body);
    read_request(&reader, row, &form);
    json_decref(row);
    if (reader.has_failed) {
        return today;
    }
    struct urgency *urgency = arena_alloc(arena, sizeof *urgency);
    *urgency = form.urgencies[0];
    urgency->is_danger = (today != NULL ? today : urgency)->is_danger;
    if (today != NULL && is_as_chosen) {
        str_copy(urgency->term.follows, sizeof urgency->term.follows, today->term.follows);
        urgency->term.days = today->term.days;
    }
    return urgency;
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
        char *body = stays ? NULL : json_dumps(urgency, JSON_COMPACT | JSON_SORT_KEYS);
        if (body != NULL) {
            db_run(store->db,
                   "INSERT INTO former_urgency(form, id, revision, ended_at, body)"
                   " VALUES(?1, ?2, ?3, ?4, ?5) ON CONFLICT DO NOTHING",
                   "ssiis", form, row_text(urgency, "id"), last_revision, ended_at, body);
        }
        free(body);
    }
}
