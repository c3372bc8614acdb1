#include "counter/bench.h"

#include <stdlib.h>

#include "base/str.h"
#include "mechanisms/session_off.h"

struct bench *bench_find(struct bench **list, const char *station)
{
    for (struct bench **at = list; *at != NULL; at = &(*at)->next) {
        struct bench *bench = *at;
        if (str_equal(bench->station, station)) {
            *at = bench->next;
            bench->next = *list;
            *list = bench;
            return bench;
        }
    }
    return NULL;
}

struct bench *bench_open(struct bench **list, const struct studio_world *world,
                         const struct member *member, const char *station, uint64_t serial)
{
    struct bench **rest = list, *bench = xalloc(sizeof *bench);
    for (int n = 1; n < BENCHES_MOST && *rest != NULL; n++) {
        rest = &(*rest)->next;
    }
    bench_close(rest, NULL);
    *bench = (struct bench){.next = *list, .serial = serial};
    str_copy(bench->station, sizeof bench->station, station);
    studio_open(world, member, station, &bench->studio);
    *list = bench;
    return bench;
}

void bench_close(struct bench **list, const char *station)
{
    while (*list != NULL) {
        struct bench *bench = *list;
        if (station == NULL || str_equal(bench->station, station)) {
            *list = bench->next;
            studio_close(bench->studio);
            free(bench);
        } else {
            list = &bench->next;
        }
    }
}

static void note_seats(struct bench *bench, const struct studio_world *world)
{
    enum { COMING_MOST = 200 };
    struct coming_session *all = xalloc(COMING_MOST * sizeof *all);
    size_t n = session_off_coming(world->store, bench->station, world->now, all, COMING_MOST);
    for (size_t i = 0; i < n; i++) {
        if (!all[i].is_partial || all[i].is_off) {
            studio_note_seats(bench->studio, all[i].id, all[i].seats, all[i].is_off);
        }
    }
    free(all);
}

void bench_follow(struct bench *bench, const struct studio_world *world, enum lang lang)
{
    studio_follow(bench->studio, world);
    note_seats(bench, world);
    if (bench->is_answered) {
        struct studio_next next =
            studio_answered(bench->studio, bench->status, &bench->verdict, &bench->op, lang);
        bench->is_answered = false;
        str_copy(bench->after, sizeof bench->after, next.path);
        str_copy(bench->shown, sizeof bench->shown, next.path);
    }
}

void written_keep(struct written *written, const char *at, const char *const text[LANG_COUNT])
{
    written_forget(written);
    str_copy(written->at, sizeof written->at, at);
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        written->text[lang] = xstrdup(text[lang]);
    }
}

void written_forget(struct written *written)
{
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        free(written->text[lang]);
    }
    *written = (struct written){.at = ""};
}
