/* yizhan-life FOLDER CONTENT [SEED]: a hub's database with the demo station's life from February
 * 2026 to the morning of 2027-03-23, and what the second count (test_recount.py) needs beside it:
 * diary.jsonl, and shown.jsonl with the cells of the ledger's tables. */
#include <stdlib.h>

#include "base/str.h"
#include "system/recount/tour.h"

static FILE *create(const char *folder, const char *name, struct arena *arena)
{
    const char *path = arena_printf(arena, "%s/%s", folder, name);
    FILE *file = fopen(path, "w");
    if (file == NULL) {
        perror(path);
        exit(EXIT_FAILURE);
    }
    return file;
}

static void put_tables(struct life *life, const char *kind, const char *months, FILE *out,
                       struct arena *arena)
{
    struct tour tour = tour_list(life, kind, months, arena);
    for (size_t i = 0; i < tour.n; i++) {
        struct buf line = {0};
        if (!tour_open(life, tour.paths[i], &line)) {
            fprintf(stderr, "there is no page %s\n", tour.paths[i]);
            exit(EXIT_FAILURE);
        }
        fprintf(out, "%s\n", line.data);
        buf_fini(&line);
    }
}

int main(int argc, char **argv)
{
    struct arena arena = {0};
    int64_t seed = 1;
    if (argc < 3 || argc > 4 || (argc == 4 && !str_to_int(argv[3], 0, INT64_MAX, &seed))) {
        fprintf(stderr, "Usage: yizhan-life FOLDER CONTENT [SEED]\n");
        return 2;
    }
    struct life_plan plan = {.folder = argv[1],
                             .content = argv[2],
                             .seed = (uint64_t)seed,
                             .first = {2026, 2, 1},
                             .own = {.residents = 120, .pace = 10},
                             .other = {.residents = 20, .pace = 3},
                             .diary = create(argv[1], "diary.jsonl", &arena)};
    FILE *shown = create(argv[1], "shown.jsonl", &arena);
    struct life *life = life_begin(&plan);
    life_live(life, instant_of_day(day_of_date((struct date){2027, 3, 23}), 9 * HOUR_S));
    life_end_alerts(life);
    static const char *const all[] = {"2027-03", "2026-01", "2026-q3", "2026"};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        put_tables(life, "figures/MONTHS/in/TABLE", all[i], shown, &arena);
        put_tables(life, "figures/MONTHS/outcomes", all[i], shown, &arena);
    }
    life_end(life);
    arena_fini(&arena);
    return fclose(plan.diary) == 0 && fclose(shown) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
