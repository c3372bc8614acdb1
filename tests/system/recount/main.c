/* yizhan-life FOLDER CONTENT [SEED [PERIOD…]]: a hub's database with the demo station's life from
 * February 2026 to the morning of 2027-03-23, and what the second count (test_recount.py) needs
 * beside it: diary.jsonl, shown.jsonl with the cells of the ledger's tables, and the report of the
 * page 数据和报表 for each period, as page.PERIOD.csv and page.PERIOD.xlsx. */
#include <stdlib.h>

#include "base/str.h"
#include "features/stats/key_figures/report.h"
#include "features/stats/writers/paper.h"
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

static void put_paper(const struct document *document, enum paper_format format, FILE *out)
{
    struct press press = {};
    struct buf bytes = {};
    if (paper_write(&press, document, format, &bytes) != OK ||
        fwrite(bytes.data, 1, bytes.len, out) != bytes.len || fclose(out) != 0) {
        fprintf(stderr, "%s cannot be written\n", document->title);
        exit(EXIT_FAILURE);
    }
    buf_fini(&bytes);
    press_fini(&press);
}

/* Unlike yizhanctl, the page also takes a week, and counts from the months that the hub keeps. */
static void put_page(struct life *life, struct key_cache *cache, const char *folder,
                     const char *period)
{
    struct arena arena = {};
    struct document document;
    struct test_hub *hub = life_hub(life);
    struct paper_order order = {.store = hub->store,
                                .keys = &hub->keys,
                                .station = LIFE_STATION,
                                .now = life_now(life),
                                .lang = LANG_ZH};
    if (!months_parse(period, &order.months) && !months_parse_week(period, &order.months)) {
        fprintf(stderr, "%s is no period\n", period);
        exit(EXIT_FAILURE);
    }
    const struct key_summary *summary = key_summary_make(cache, &order, &arena);
    struct making making = making_begin(&order, &arena, &document);
    (void)key_report_add(&making, summary);
    key_report_add_services(&making, summary);
    for (enum paper_format format = FORMAT_XLSX; format <= FORMAT_CSV; format++) {
        const char *name = arena_printf(&arena, "page.%s.%s", period, paper_format_word(format));
        put_paper(&document, format, create(folder, name, &arena));
    }
    arena_fini(&arena);
}

int main(int argc, char **argv)
{
    struct arena arena = {0};
    int64_t seed = 1;
    if (argc < 3 || (argc > 3 && !str_to_int(argv[3], 0, INT64_MAX, &seed))) {
        fprintf(stderr, "Usage: yizhan-life FOLDER CONTENT [SEED [PERIOD...]]\n");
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
    struct key_cache *cache = key_cache_create();
    for (int i = 4; i < argc; i++) {
        put_page(life, cache, argv[1], argv[i]);
    }
    key_cache_destroy(cache);
    life_end(life);
    arena_fini(&arena);
    return fclose(plan.diary) == 0 && fclose(shown) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
