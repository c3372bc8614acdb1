#include "hub/web/sessions/sitting.h"

#include <stdlib.h>

#include "base/str.h"
#include "features/booking/session_off.h"

struct sitting *sitting_find(struct sitting **list, const char *station)
{
    for (struct sitting **at = list; *at != NULL; at = &(*at)->next) {
        struct sitting *sitting = *at;
        if (str_equal(sitting->station, station)) {
            *at = sitting->next;
            sitting->next = *list;
            *list = sitting;
            return sitting;
        }
    }
    return NULL;
}

struct sitting *sitting_open(struct sitting **list, const struct studio_world *world,
                             const struct member *member, const char *station, uint64_t serial)
{
    struct sitting **rest = list, *sitting = xalloc(sizeof *sitting);
    for (int n = 1; n < SITTINGS_MOST && *rest != NULL; n++) {
        rest = &(*rest)->next;
    }
    sitting_close(rest, NULL);
    *sitting = (struct sitting){.next = *list, .serial = serial};
    str_copy(sitting->station, sizeof sitting->station, station);
    studio_open(world, member, station, &sitting->studio);
    *list = sitting;
    return sitting;
}

void sitting_close(struct sitting **list, const char *station)
{
    while (*list != NULL) {
        struct sitting *sitting = *list;
        if (station == NULL || str_equal(sitting->station, station)) {
            *list = sitting->next;
            studio_close(sitting->studio);
            free(sitting);
        } else {
            list = &sitting->next;
        }
    }
}

void sitting_note_seats(struct sitting *sitting, const struct studio_world *world)
{
    struct arena arena = {0};
    struct coming_session *all = NULL;
    size_t n = session_off_coming(world->store, sitting->station, world->now, &arena, &all);
    studio_reset_seats(sitting->studio, store_catalogue(world->store));
    for (size_t i = 0; i < n; i++) {
        if (!all[i].is_partial || all[i].is_off) {
            studio_note_seats(sitting->studio, all[i].id, all[i].seats, all[i].is_off);
        }
    }
    arena_fini(&arena);
}

void sitting_follow(struct sitting *sitting, const struct studio_world *world, enum lang lang)
{
    studio_follow(sitting->studio, world);
    if (sitting->is_answered) {
        struct studio_next next = studio_answered(sitting->studio, sitting->status,
                                                  &sitting->verdict, &sitting->op, lang);
        sitting->is_answered = false;
        str_copy(sitting->after, sizeof sitting->after, next.path);
        str_copy(sitting->shown, sizeof sitting->shown, next.path);
    }
}
