#include "service/setup/stopping/paused.h"

#include "base/str.h"
#include "features/publishing/overlap.h"
#include "service/setup/stopping/stopping.h"

static bool is_stopped(const json_t *content, const char *name)
{
    return json_object_get(json_object_get(content, name), "stopped") != nullptr;
}

static struct addition restart(const struct installer *now, const json_t *content, const char *key)
{
    struct installer installer;
    installer_begin(&installer, now->examples, now->station, content);
    return stopping_start(&installer, key);
}

/* Returns whether stopping a programme, which gives the content `after`, would hinder the planned
 * restart of the paused programme `key`. It would if that restart also restarted the stopped
 * programme, or brought back a different event, such as one that has lost its room. */
static bool is_hindered(const struct installer *now, const json_t *after, const char *key)
{
    struct addition planned = restart(now, now->content, key), real = restart(now, after, key);
    const char *name;
    json_t *object;
    bool is = false;
    json_object_foreach(real.content, name, object)
    {
        bool is_restarted = !is_stopped(now->content, name) && is_stopped(after, name) &&
                            !is_stopped(real.content, name);
        bool returns =
            copy_is_of_kind(name, "series") && json_object_get(now->content, name) == nullptr;
        is = is || is_restarted ||
             (returns && !json_equal(object, json_object_get(planned.content, name)));
    }
    addition_fini(&planned);
    addition_fini(&real);
    return is;
}

const char *paused_find_hindered(struct store *store, const struct installer *now,
                                 const json_t *after)
{
    struct publication_rows rows = publication_rows_pending(store);
    const char *found = nullptr;
    for (size_t r = 0; r < rows.n; r++) {
        const struct publication_row *row = &rows.all[r];
        bool will_end = row->state == PUBLICATION_IN_FORCE && row->ends_at != 0 &&
                        str_equal(row->station, now->station);
        json_auto_t *edits = will_end ? overlap_drop_overtaken(row, rows) : nullptr;
        for (size_t i = 0; found == nullptr && i < json_array_size(edits); i++) {
            struct edit edit = edit_at(edits, i);
            const json_t *record = copy_holder(now->content, &edit.thing);
            const char *key = json_word(record, "programme");
            bool pauses = thing_kind(&edit.thing) == CONTENT_ORIGIN && edit.was == nullptr &&
                          (edit_is_whole(&edit) || str_equal(edit.thing.key, "stopped")) &&
                          json_object_get(record, "stopped") != nullptr;
            if (pauses && is_hindered(now, after, key)) {
                found = arena_strdup(now->examples->arena, key);
            }
        }
    }
    publication_rows_fini(&rows);
    return found;
}
