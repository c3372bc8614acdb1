#include "features/record_search/steps.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"

struct met_step {
    const char *ticket, *station, *subject, *author, *text;
    /* the position in `all`, counted from 1, of the previously met text about this request; or 0 */
    size_t previous;
};

static size_t find_latest(const struct met_steps *steps, const char *ticket)
{
    return (size_t)json_integer_value(json_object_get(steps->latest, ticket));
}

static struct met_step read_step(const struct met_steps *steps, size_t place)
{
    struct met_step step;
    memcpy(&step, steps->all.data + (place - 1) * sizeof step, sizeof step);
    return step;
}

void met_steps_add(struct met_steps *steps, const struct record *step, struct arena *arena)
{
    struct met_step met = {.ticket = arena_strdup(arena, step->id),
                           .station = arena_strdup(arena, step->station),
                           .subject = arena_strdup(arena, step->subject),
                           .author = arena_strndup(arena, step->text, strcspn(step->text, "\t")),
                           .text = arena_strdup(arena, step->personal),
                           .previous = find_latest(steps, step->id)};
    buf_append(&steps->all, &met, sizeof met);
    steps->latest = steps->latest != nullptr ? steps->latest : json_object();
    json_object_set_new(steps->latest, step->id,
                        json_integer((json_int_t)(steps->all.len / sizeof met)));
}

bool met_steps_has(const struct met_steps *steps, const char *ticket)
{
    return find_latest(steps, ticket) != 0;
}

void met_steps_put(const struct met_steps *steps, const char *ticket, const char *author,
                   struct buf *out)
{
    for (size_t place = find_latest(steps, ticket); place != 0;) {
        struct met_step step = read_step(steps, place);
        if (author == nullptr || str_equal(author, step.author)) {
            buf_puts(out, step.text);
        }
        place = step.previous;
    }
}

void met_steps_forget(struct met_steps *steps, const char *ticket)
{
    (void)json_object_del(steps->latest, ticket);
}

bool met_steps_find_any(const struct met_steps *steps, struct record *out)
{
    void *first = json_object_iter(steps->latest);
    if (first == nullptr) {
        return false;
    }
    struct met_step step = read_step(steps, find_latest(steps, json_object_iter_key(first)));
    *out = (struct record){.kind = RECORD_REQUEST,
                           .id = step.ticket,
                           .station = step.station,
                           .subject = step.subject};
    return true;
}

void met_steps_fini(struct met_steps *steps)
{
    json_decref(steps->latest);
    buf_fini(&steps->all);
}
