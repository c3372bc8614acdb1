/* What figures take to show and to print at three sizes of the log. Each size is a life of fourteen
 * months (system/recount/life.h) whose last day is measured: there the month and the year are
 * fullest. */
#include <errno.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/str.h"
#include "features/stats/writers/paper.h"
#include "hub/process.h"
#include "lib/sqlite/db.h"
#include "service/staff_api/desk.h"
#include "system/recount/tour.h"

#include "bench.h"
#include "figures_screen.h"

enum {
    SIZES = 3,
    RESIDENTS = 8000,
    ROWS_MAX = 96,
    SAMPLES = 20, /* … or as many as fit into SAMPLING_S */
    SAMPLES_LEAST = 3,
    SAMPLING_S = 2,
    SCREEN_MS = 16,
    LIST_MS = 50,
    FIGURES_MS = 100,
    PAPER_MS = 2000,
};

/* At the smallest the register is nearly all; from the second on the station is as busy as those of
 * growth.c, and the other one stands for all the rest. */
static const struct size {
    const char *name, *ops;
    struct life_size own, other;
} sizes[SIZES] = {
    {"10⁴", "10000", {RESIDENTS, 1}, {10, 1}},
    {"10⁵", "100000", {RESIDENTS, 220}, {10, 1}},
    {"10⁶", "1000000", {RESIDENTS, 220}, {RESIDENTS, 2620}},
};

struct timed {
    char name[160];
    int limit_ms;
    double first_ms[SIZES], p95_ms[SIZES];
    char slowest[LEDGER_PATH_SIZE]; /* at the last size */
};

struct run {
    const char *kept; /* the folder of the databases, or NULL */
    regex_t wanted;   /* the names of the rows to measure */
    struct life *life;
    struct portrait_terminal *terminal;
    struct press press;
    size_t size;
    struct timed rows[ROWS_MAX];
    size_t rows_n;
};

typedef void deed(struct run *run, const void *what);

/* ---- timing ---- */

static double time_once(struct run *run, deed *act, const void *what)
{
    double since = seconds_now();
    act(run, what);
    return 1000 * (seconds_now() - since);
}

static int compare(const void *a, const void *b)
{
    const double *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

static struct timed *find_row(struct run *run, const char *name)
{
    for (size_t i = 0; i < run->rows_n; i++) {
        if (str_equal(run->rows[i].name, name)) {
            return &run->rows[i];
        }
    }
    if (run->rows_n == ROWS_MAX ||
        !str_copy(run->rows[run->rows_n].name, sizeof run->rows->name, name)) {
        bench_fail("the table has no room for %s", name);
    }
    return &run->rows[run->rows_n++];
}

static bool is_wanted(const struct run *run, const char *name)
{
    return regexec(&run->wanted, name, 0, NULL, 0) == 0;
}

/* The first time is that of a hub just started: it has its content, and no page or statement. */
static struct timed *measure(struct run *run, const char *name, int limit_ms, deed *act,
                             const void *what)
{
    if (!is_wanted(run, name)) {
        return NULL;
    }
    struct timed *row = find_row(run, name);
    double samples[SAMPLES];
    size_t n = 0;
    life_restart(run->life);
    row->limit_ms = limit_ms;
    row->first_ms[run->size] = time_once(run, act, what);
    double until = seconds_now() + SAMPLING_S;
    while (n < SAMPLES && (n < SAMPLES_LEAST || seconds_now() < until)) {
        samples[n++] = time_once(run, act, what);
    }
    qsort(samples, n, sizeof *samples, compare);
    row->p95_ms[run->size] = samples[(95 * n + 99) / 100 - 1];
    return row;
}

/* ---- pages ---- */

static void show_portrait(struct run *run, const void *nothing)
{
    (void)nothing;
    portrait_terminal_show(run->terminal);
}

static void list_matters(struct run *run, const void *question)
{
    struct test_hub *hub = life_hub(run->life);
    struct desk desk = {.store = hub->store,
                        .env = &hub->env,
                        .now = life_now(run->life),
                        .keys = &hub->keys,
                        .member = *life_head(run->life)};
    struct buf answer = {0};
    desk_answer(&desk, question, &answer);
    if (!str_starts(answer.data, "{\"matters\":[")) {
        bench_fail("the desk does not answer with its list");
    }
    buf_fini(&answer);
}

static void open_page(struct run *run, const void *path)
{
    (void)tour_open(run->life, path, NULL);
}

/* NULL: none of them is a page. */
static const char *find_slowest(struct run *run, struct tour tour)
{
    const char *slowest = NULL;
    double most = -1;
    for (size_t i = 0; i < tour.n; i++) {
        double since = seconds_now();
        bool is_there = tour_open(run->life, tour.paths[i], NULL);
        double took = 1000 * (seconds_now() - since);
        if (is_there && took > most) { /* or the machine was busy */
            double again = time_once(run, open_page, tour.paths[i]);
            took = again < took ? again : took;
        }
        if (is_there && took > most) {
            slowest = tour.paths[i];
            most = took;
        }
    }
    return slowest;
}

static void measure_pages(struct run *run, const char *months, const char *length)
{
    for (const char *const *kind = tour_kinds; *kind != NULL; kind++) {
        struct arena arena = {0};
        const char *name = arena_printf(&arena, "`%s`, %s", *kind, length);
        if (is_wanted(run, name)) {
            const char *path = find_slowest(run, tour_list(run->life, *kind, months, &arena));
            if (path == NULL) {
                bench_fail("there is no page %s", *kind);
            }
            struct timed *row = measure(run, name, FIGURES_MS, open_page, path);
            str_copy(row->slowest, sizeof row->slowest, path);
        }
        arena_fini(&arena);
    }
}

/* ---- papers ---- */

static void print_paper(struct run *run, const void *what)
{
    struct arena arena = {0};
    struct document document;
    struct buf bytes = {0};
    struct paper_order order = *(const struct paper_order *)what;
    order.store = life_hub(run->life)->store;
    enum status status = paper_make(&order, &arena, &document);
    status = status == OK ? paper_write(&run->press, &document, order.format, &bytes) : status;
    if (status != OK) {
        bench_fail("%s %s: %s", paper_kind_word(order.kind), order.id, status_text(status));
    }
    buf_fini(&bytes);
    arena_fini(&arena);
}

static void measure_papers(struct run *run)
{
    static const char *const papers[] = {"form/street-monthly", "overview/nine-tables", "events"};
    struct paper_order order = {.keys = &life_hub(run->life)->keys,
                                .station = LIFE_STATION,
                                .now = life_now(run->life),
                                .months =
                                    months_around(day_of_instant(life_now(run->life)), A_YEAR)};
    for (size_t i = 0; i < sizeof papers / sizeof papers[0]; i++) {
        if (!paper_order_parse(papers[i], &order)) {
            bench_fail("%s is no paper", papers[i]);
        }
        for (order.format = FORMAT_PDF; order.format <= FORMAT_XLSX; order.format++) {
            char name[80];
            snprintf(name, sizeof name, "a year's `%s` as %s", papers[i],
                     paper_format_word(order.format));
            measure(run, name, PAPER_MS, print_paper, &order);
        }
    }
}

/* ---- the sizes ---- */

static instant last_evening(void)
{
    return instant_of_day(day_of_date((struct date){2027, 12, 31}), 17 * HOUR_S);
}

/* The file `made` tells whole databases from those whose making was interrupted. */
static void make_databases(const struct size *size, const char *folder)
{
    char made[BENCH_PATH_SIZE + 16], db[BENCH_PATH_SIZE + 16];
    snprintf(made, sizeof made, "%s/made", folder);
    snprintf(db, sizeof db, "%s/hub.db", folder);
    if (file_exists(made)) {
        return;
    }
    if (file_exists(db)) {
        bench_fail("%s holds an unfinished database; delete that folder", folder);
    }
    bench_say("figures: fourteen months with %s ops", size->name);
    struct life *life = life_begin(&(struct life_plan){.folder = folder,
                                                       .content = BENCH_CONTENT,
                                                       .seed = 1,
                                                       .first = {2026, 11, 1},
                                                       .own = size->own,
                                                       .other = size->other});
    life_live(life, last_evening());
    bench_say("figures: the station's visitors and staff made %lld of them",
              (long long)life_own_ops(life));
    portrait_terminal_enrol(life, folder);
    life_end(life);
    file_write(made, "", 0);
}

static void make_kept_folder(const char *folder)
{
    if (mkdir(folder, 0700) != 0 && errno != EEXIST) {
        bench_fail("the folder %s cannot be made", folder);
    }
}

static json_t *measure_size(struct run *run)
{
    const struct size *size = &sizes[run->size];
    char folder[BENCH_PATH_SIZE];
    if (run->kept == NULL) {
        bench_folder_make(folder);
    } else {
        snprintf(folder, sizeof folder, "%s/%s", run->kept, size->ops);
        make_kept_folder(run->kept);
        make_kept_folder(folder);
    }
    make_databases(size, folder);
    run->life = life_reopen(folder, last_evening());
    int64_t ops = db_int(store_db(life_hub(run->life)->store), 0, "SELECT max(n) FROM op", "");
    json_t *facts = json_pack("{s:I}", "ops", (json_int_t)ops);
    printf("%s: %lld ops.\n", size->name, (long long)ops);
    fflush(stdout);
    run->terminal = portrait_terminal_start(run->life, folder);
    measure(run, "a terminal's page of a grid, with its figures", SCREEN_MS, show_portrait, NULL);
    portrait_terminal_stop(run->terminal);
    json_t *question = json_pack("{s:s, s:s}", "ask", "desk", "what", "list");
    measure(run, "the desk's list of matters", LIST_MS, list_matters, question);
    json_decref(question);
    measure_pages(run, "2027-12", "a month");
    measure_pages(run, "2027", "a year");
    measure_papers(run);
    life_end(run->life);
    if (run->kept == NULL) {
        bench_folder_remove(folder);
    }
    return facts;
}

static json_t *print_row(const struct timed *row)
{
    json_t *first = json_array(), *p95 = json_array();
    double most = 0;
    printf("| %s | %d |", row->name, row->limit_ms);
    for (size_t i = 0; i < SIZES; i++) {
        printf(row->p95_ms[i] > 0 ? " %.1f (%.1f) |" : " |", row->p95_ms[i], row->first_ms[i]);
        json_array_append_new(first, json_real(row->first_ms[i]));
        json_array_append_new(p95, json_real(row->p95_ms[i]));
        most = row->p95_ms[i] > most ? row->p95_ms[i] : most;
    }
    if (row->p95_ms[0] > 0 && row->p95_ms[SIZES - 1] > 0) {
        printf(" %.1f", row->p95_ms[SIZES - 1] / row->p95_ms[0]);
    }
    printf(" |");
    printf(most > row->limit_ms ? " **over** %s |\n" : " |\n", row->slowest);
    return json_pack("{s:s, s:i, s:o, s:o}", "name", row->name, "limit_ms", row->limit_ms,
                     "first_ms", first, "p95_ms", p95);
}

json_t *bench_figures_in(const char *kept)
{
    const char *ops = getenv("YIZHAN_BENCH_OPS"), *only = getenv("YIZHAN_BENCH_ONLY");
    struct run *run = calloc(1, sizeof *run);
    json_t *facts = json_array(), *rows = json_array();
    if (run == NULL) {
        bench_fail("no memory");
    }
    if (regcomp(&run->wanted, only != NULL ? only : "^", REG_EXTENDED | REG_NOSUB) != 0) {
        bench_fail("YIZHAN_BENCH_ONLY: expected a regular expression");
    }
    run->kept = kept;
    printf("\n## Figures of a station with %d residents\n\n", (int)RESIDENTS);
    for (run->size = 0; run->size < SIZES; run->size++) {
        if (ops == NULL || str_equal(ops, sizes[run->size].ops)) {
            json_array_append_new(facts, measure_size(run));
        }
    }
    if (json_array_size(facts) == 0) {
        bench_fail("YIZHAN_BENCH_OPS: figures expects 10000, 100000 or 1000000");
    }
    printf("\nMilliseconds at p95, and in brackets the first time after a start. Of each kind of "
           "page the slowest.\n\n| | limit | 10⁴ | 10⁵ | 10⁶ | 10⁶ : 10⁴ | |\n"
           "|---|---:|---:|---:|---:|---:|---|\n");
    for (size_t i = 0; i < run->rows_n; i++) {
        json_array_append_new(rows, print_row(&run->rows[i]));
    }
    press_fini(&run->press);
    regfree(&run->wanted);
    free(run);
    return json_pack("{s:o, s:o}", "sizes", facts, "rows", rows);
}

json_t *bench_figures(void)
{
    return bench_figures_in(NULL);
}
