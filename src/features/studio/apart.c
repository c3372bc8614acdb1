#include "features/studio/apart.h"

#include <stdlib.h>

#include "base/str.h"
#include "features/studio/pages.h"

static struct outline list_warnings(const struct studio *trial, enum lang lang, struct arena *arena)
{
    struct studio_page page = studio_page(trial, STUDIO_REVIEW, lang, arena);
    struct outline_part *all = arena_array(arena, page.n, sizeof *all);
    size_t n = 0;
    for (const struct outline_part *part = page.parts; part < page.parts + page.n; part++) {
        if (part->kind == OUTLINE_NOTE &&
            (part->tone == OUTLINE_CAUTION || part->tone == OUTLINE_WRONG)) {
            all[n++] = (struct outline_part){
                .kind = OUTLINE_NOTE,
                .tone = part->tone,
                .label = arena_strdup(arena, part->label),
                .line = arena_strdup(arena, part->line != NULL ? part->line : "")};
        }
    }
    return (struct outline){.parts = all, .n = n};
}

static const char *make_body(struct studio *trial, enum lang lang, struct arena *arena)
{
    const char *usual = objects_publish(trial, lang).body;
    if (usual == NULL) {
        return NULL;
    }
    json_t *body = json_loads(usual, 0, NULL);
    json_object_set_new(body, "keeps_draft", json_true());
    char *text = json_dumps(body, JSON_COMPACT);
    const char *kept = arena_strdup(arena, text);
    free(text);
    json_decref(body);
    return kept;
}

struct apart_review apart_review_change(const struct studio *studio, struct store *store,
                                        const json_t *after, enum lang lang, struct arena *arena)
{
    const struct studio_world world = {store, .now = studio->now};
    struct studio *trial = NULL;
    studio_open(&world, &studio->member, studio->station, &trial);
    studio_begin_anew(trial);
    studio_step_to(trial, edits_between(studio->features, studio->base, after));
    studio_follow(trial, &world);
    struct apart_review review = {.body = make_body(trial, lang, arena)};
    review.warnings = list_warnings(trial, lang, arena);
    studio_close(trial);
    return review;
}

bool apart_begin_sending(struct studio *studio, const char *body)
{
    if (studio->body.len > 0) {
        return false;
    }
    studio->sending = OP_EDIT;
    studio->is_sent_apart = true;
    buf_puts(&studio->body, body);
    return true;
}

static bool is_known(const struct outline_part *warning, struct object_sentences known,
                     struct outline standing)
{
    bool is = false;
    for (size_t i = 0; i < known.n; i++) {
        is =
            is || str_equal(known.all[i], warning->label) || str_equal(known.all[i], warning->line);
    }
    for (size_t i = 0; i < standing.n; i++) {
        is = is || str_equal(standing.parts[i].label, warning->label);
    }
    return is;
}

const char *apart_send_unless_warned(struct studio *studio, struct store *store,
                                     const json_t *after, struct object_sentences known,
                                     enum lang lang, struct arena *arena)
{
    struct apart_review review = apart_review_change(studio, store, after, lang, arena);
    struct outline standing = {0}; /* The review says these without any change. */
    if (review.warnings.n > 0) {
        standing = apart_review_change(studio, store, studio->base, lang, arena).warnings;
    }
    for (size_t i = 0; i < review.warnings.n; i++) {
        if (!is_known(&review.warnings.parts[i], known, standing)) {
            return NULL;
        }
    }
    if (review.body == NULL || !apart_begin_sending(studio, review.body)) {
        return NULL;
    }
    studio_say(studio, OUTLINE_INFO, NULL); /* It was about an earlier publication. */
    return review.body;
}
