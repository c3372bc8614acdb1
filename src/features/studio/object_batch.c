#include "features/studio/object_batch.h"

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"

constexpr int OBSTACLES_MAX = 20;

struct obstacles {
    const char **all;
    size_t n;
};

static void add_once(struct obstacles *obstacles, const char *sentence)
{
    for (size_t i = 0; sentence != nullptr && i < obstacles->n; i++) {
        sentence = str_equal(obstacles->all[i], sentence) ? nullptr : sentence;
    }
    if (sentence != nullptr && obstacles->n < OBSTACLES_MAX) {
        obstacles->all[obstacles->n++] = sentence;
    }
}

static const char *refuse_edit(const struct studio *studio, const json_t *after,
                               const struct edit *edit, enum lang lang)
{
    if (!edit_is_daily(studio->features, edit)) {
        return text_get(lang, MSG_PROGRAMMES_NOT_EDITABLE);
    }
    if (edit_is_for_heads(studio->features, edit) && studio->member.role != MEMBER_HEAD) {
        return text_get(lang, MSG_PROGRAMMES_HEADS_ONLY);
    }
    return edit_station(after, edit)[0] == '\0' && !studio->may_edit_shared
               ? text_get(lang, MSG_PROGRAMMES_SHARED_ONLY)
               : nullptr;
}

const json_t *objects_content(const struct studio *studio)
{
    return studio->copy;
}

json_t *objects_read_lasting_content(const struct studio *studio)
{
    return plans_foresee(studio, 0, 0);
}

bool objects_has_draft(const struct studio *studio)
{
    return json_array_size(studio->edits) + json_array_size(studio->clashes) > 0;
}

const json_t *objects_published_content(const struct studio *studio)
{
    return studio->base;
}

struct studio *objects_open_trial(const struct studio *studio, struct store *store,
                                  const json_t *after)
{
    const struct studio_world world = {store, .now = studio->now};
    struct studio *trial = nullptr;
    studio_open(&world, &studio->member, studio->station, &trial);
    studio_step_to(trial, edits_between(studio->features, studio->base, after));
    studio_follow(trial, &world);
    return trial;
}

struct object_sentences objects_foresee_batch(const struct studio *studio, struct store *store,
                                              const json_t *after, enum lang lang,
                                              struct arena *arena)
{
    struct studio *trial = objects_open_trial(studio, store, after);
    struct object_sentences affected = objects_affected(trial, lang, arena);
    studio_close(trial);
    return affected;
}

static struct object_sentences list_obstacles(const struct studio *studio, const json_t *after,
                                              const json_t *edits, bool is_flawless, enum lang lang,
                                              struct arena *arena)
{
    struct obstacles obstacles = {arena_array(arena, OBSTACLES_MAX, sizeof(const char *)), 0};
    const struct wording wording = {studio->features, after, lang, studio_today(studio), arena};
    json_auto_t *step = edits_between(studio->features, studio->copy, after);
    for (size_t i = 0; i < json_array_size(step); i++) {
        struct edit edit = edit_at(step, i);
        add_once(&obstacles, refuse_edit(studio, after, &edit, lang));
    }
    struct content_problems problems =
        is_flawless ? (struct content_problems){}
                    : edits_check(studio->features, after, step, wording.today, lang, arena);
    for (size_t i = 0; i < problems.errors; i++) {
        const struct content_problem *error = &problems.all[i];
        if (!objects_has_error(studio, error, lang)) {
            const json_t *object = copy_object(after, error->kind, error->id);
            add_once(&obstacles,
                     text_fmt(arena, lang, MSG_OBJECTS_ELSEWHERE,
                              words_with_kind(&wording, error->kind, object), error->text));
        }
    }
    add_once(&obstacles, objects_refuse_size(studio, after, edits, lang, arena));
    add_once(&obstacles, studio->body.len > 0 ? text_get(lang, MSG_OBJECTS_SENDING) : nullptr);
    return (struct object_sentences){obstacles.all, obstacles.n};
}

struct object_sentences objects_try_batch(const struct studio *studio, const json_t *after,
                                          enum lang lang, struct arena *arena)
{
    json_auto_t *edits = edits_between(studio->features, studio->base, after);
    return list_obstacles(studio, after, edits, false, lang, arena);
}

/* Makes the content `after` the draft, and returns false if there is an obstacle. If the content
 * checker finds no problem in `after`, `studio->flawless` records that, so that the checker need
 * not run on the same content again. */
bool objects_put_batch(struct studio *studio, const json_t *after, enum lang lang,
                       struct arena *arena)
{
    json_auto_t *edits = edits_between(studio->features, studio->base, after);
    bool is_flawless =
        edits_check(studio->features, after, edits, studio_today(studio), lang, arena).n == 0;
    studio->flawless = is_flawless ? after : nullptr;
    bool is_put = list_obstacles(studio, after, edits, is_flawless, lang, arena).n == 0 &&
                  objects_step(studio, json_copy((json_t *)after), lang);
    studio->flawless = nullptr;
    return is_put;
}
