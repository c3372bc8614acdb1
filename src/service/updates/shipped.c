#include "service/updates/shipped.h"

#include <pthread.h>
#include <stdlib.h>

#include "service/setup/installer.h"

struct shipped {
    const struct env *env;
    pthread_mutex_t mutex;
    struct arena arena;
    enum status status; /* the result of parsing the examples; once it is OK, they never change */
    struct examples examples;
    json_t *earlier; /* the earlier editions of the shipped content, as in struct editions */
};

struct shipped *shipped_create(const struct env *env)
{
    struct shipped *shipped = xalloc(sizeof *shipped);
    *shipped = (struct shipped){.env = env, .status = ERR_PARSE};
    pthread_mutex_init(&shipped->mutex, nullptr);
    return shipped;
}

void shipped_destroy(struct shipped *shipped)
{
    json_decref(shipped->earlier);
    arena_fini(&shipped->arena);
    pthread_mutex_destroy(&shipped->mutex);
    free(shipped);
}

static void find_references(const struct examples *examples, struct example *list)
{
    for (; list != nullptr; list = list->next) {
        (void)installer_find_reference(examples, list, list->node);
    }
}

static enum status borrow(struct shipped *shipped, struct store *store, enum lang lang,
                          struct arena *arena, struct examples *out)
{
    day_number today = day_of_instant(shipped->env->wall(shipped->env->ctx));
    struct examples *examples = &shipped->examples;
    pthread_mutex_lock(&shipped->mutex);
    if (shipped->status != OK) {
        arena_reset(&shipped->arena);
        shipped->status =
            examples_read_shipped(store_mechanisms(store), today, lang, &shipped->arena, examples);
        find_references(examples, examples->all);
        find_references(examples, examples->in_files);
    }
    enum status status = shipped->status;
    pthread_mutex_unlock(&shipped->mutex);
    *out = status == OK ? examples_borrow(examples, today, lang, arena) : (struct examples){};
    return status;
}

enum status shipped_read_examples(struct shipped *shipped, struct store *store, enum lang lang,
                                  struct arena *arena, struct examples *out)
{
    enum status status = borrow(shipped, store, lang, arena, out);
    return status == OK ? examples_read_in_force(out, store) : status;
}

enum status shipped_begin_editions(struct shipped *shipped, struct store *store, enum lang lang,
                                   struct arena *arena, struct editions *out)
{
    struct examples examples;
    *out = (struct editions){.status = borrow(shipped, store, lang, arena, &examples)};
    if (out->status == OK && editions_begin(&examples, out) == OK) {
        pthread_mutex_lock(&shipped->mutex);
        out->earlier = json_incref(shipped->earlier);
        pthread_mutex_unlock(&shipped->mutex);
    }
    return out->status;
}

void shipped_end_editions(struct shipped *shipped, struct editions *editions)
{
    pthread_mutex_lock(&shipped->mutex);
    if (shipped->earlier == nullptr && editions->status == OK) {
        shipped->earlier = json_incref(editions->earlier);
    }
    pthread_mutex_unlock(&shipped->mutex);
    editions_fini(editions);
}
