/* Keeps staff pages and the kiosk's drawing thread from becoming slower, and from growing with the
 * history. One station has lived for a month and another for ten, at the same pace. A page may
 * take twice the steps there, plus 300; a year's figures and the list of requests have only their
 * records. Work in C is not counted, except the texts that the kiosk's page of an area measures.
 *
 *   test_budgets [--record] */
#include <assert.h>

#include <jansson.h>

#include "base/str.h"
#include "lib/db/db.h"
#include "lib/ui/text.h"
#include "support/check.h"
#include "system/budgets/drawing.h"
#include "system/budgets/pages.h"

#define BUDGETS "tests/system/budgets/budgets.json"
#define RELEASES "tests/system/budgets/releases.json"

constexpr int USUAL_DAYS = 32;
constexpr int BACKLOG_DAYS = 14;
constexpr int CARE_FILES = 4;
constexpr int MARGIN_PERCENT = 25;

/* Closes the backlog that the simulation leaves from before the time `before`: alarms, requests and
 * care files that stay open for ever, and people who are never phoned. These are pending work
 * rather than history, so the short and the long history should keep about as many. The care files
 * with the most entries stay open. */
static void close_backlog(struct db *db, instant before)
{
    db_run(db, "UPDATE alarm SET closed_at = due_at WHERE closed_at = 0 AND raised_at < ?1", "i",
           before);
    db_run(db,
           "UPDATE request SET state = 'confirmed', closed_at = filed_at + 60"
           " WHERE closed_at IS NULL AND filed_at < ?1",
           "i", before);
    db_run(db, "UPDATE holder_terms SET listed_until = 0 WHERE changed_at < ?1", "i", before);
    db_run(db,
           "UPDATE care_file SET closed_at = opened_at + 60 WHERE closed_at = 0 AND person NOT IN"
           " (SELECT person FROM care_entry JOIN care_file USING (person) WHERE closed_at = 0"
           "  GROUP BY person ORDER BY count(*) DESC, person LIMIT ?1)",
           "i", (int64_t)CARE_FILES);
    CHECK_INT(db_status(db), OK);
}

static struct life *live(const char *folder, int days)
{
    instant end = drawing_find_start();
    struct life *life =
        life_begin(&(struct life_plan){.folder = folder,
                                       .content = "kiosk-config",
                                       .seed = 1,
                                       .first = date_of_day(day_of_instant(end) - days),
                                       .own = {.residents = 500, .pace = 60},
                                       .other = {.residents = 10, .pace = 1}});
    life_live(life, end);
    close_backlog(store_db(life_hub(life)->store), end - BACKLOG_DAYS * (instant)DAY_S);
    return life;
}

static void check_budget(const json_t *budgets, enum history history, const struct cost *cost)
{
    int64_t record =
        json_integer_value(json_array_get(json_object_get(budgets, cost->name), history));
    int64_t n = cost->steps.all;
    if (100 * n > (100 + MARGIN_PERCENT) * record || 2 * n < record) {
        check_fail("%s, %s history: %lld, but the record is %lld. If that is intended, run"
                   " `test_budgets --record`. The costliest statement took %lld steps: %s",
                   cost->name, history == HISTORY_USUAL ? "usual" : "tenfold", (long long)n,
                   (long long)record, (long long)cost->steps.most, cost->steps.costliest);
    }
}

/* Prints how far a page's cost has risen above its lowest in any release. Each release's rise stays
 * within MARGIN_PERCENT, so only this output shows how the rises add up. */
static void print_drift(json_t *releases, enum history history, const struct cost *cost)
{
    const char *version = nullptr, *best_version = nullptr;
    json_t *budgets = nullptr;
    int64_t best = 0;
    json_object_foreach(releases, version, budgets)
    {
        int64_t n =
            json_integer_value(json_array_get(json_object_get(budgets, cost->name), history));
        if (n > 0 && (best == 0 || n < best)) {
            best = n;
            best_version = version;
        }
    }
    if (best > 0) {
        printf("%-45s %-7s %7lld %+5.0f %% from the best release, %s\n", cost->name,
               history == HISTORY_USUAL ? "usual" : "tenfold", (long long)cost->steps.all,
               100.0 * (double)(cost->steps.all - best) / (double)best, best_version);
    }
}

static void check_growth(const struct cost *usual, const struct cost *tenfold)
{
    if (!usual->may_grow && steps_have_grown(usual->steps.all, tenfold->steps.all)) {
        check_fail("%s grows with the history, from %lld to %lld. The costliest statement took %lld"
                   " steps: %s",
                   usual->name, (long long)usual->steps.all, (long long)tenfold->steps.all,
                   (long long)tenfold->steps.most, tenfold->steps.costliest);
    }
}

static void record(struct cost costs[HISTORIES][COSTS_MAX], size_t n)
{
    FILE *file = fopen(BUDGETS, "w");
    assert(file != nullptr);
    for (size_t i = 0; i < n; i++) {
        (void)fprintf(file, "%s\n  \"%s\": [%lld, %lld]", i == 0 ? "{" : ",",
                      costs[HISTORY_USUAL][i].name, (long long)costs[HISTORY_USUAL][i].steps.all,
                      (long long)costs[HISTORY_TENFOLD][i].steps.all);
    }
    (void)fputs("\n}\n", file);
    CHECK_INT(fclose(file), 0);
}

int main(int argc, char **argv)
{
    char folders[HISTORIES][FOLDER_SIZE];
    struct life *lives[HISTORIES];
    struct cost costs[HISTORIES][COSTS_MAX] = {};
    size_t n = 0;
    text_init();
    for (int history = 0; history < HISTORIES; history++) {
        struct cost *own = costs[history];
        folder_make(folders[history]);
        lives[history] = live(folders[history], (history == HISTORY_USUAL ? 1 : 10) * USUAL_DAYS);
        n = pages_count_steps(lives[history], own);
        own[n].name = "the kiosk's page of a grid";
        own[n + 1].name = "the texts that it measures";
        own[n + 1].steps.all = drawing_open_grid(lives[history], &own[n].steps);
        n += 2;
    }
    if (argc > 1 && str_equal(argv[1], "--record")) {
        record(costs, n);
    }
    json_t *budgets = json_load_file(BUDGETS, 0, nullptr);
    json_t *releases = json_load_file(RELEASES, 0, nullptr);
    CHECK(releases != nullptr);
    CHECK_INT((int64_t)json_object_size(budgets), (int64_t)n);
    for (size_t i = 0; i < n; i++) {
        for (enum history history = HISTORY_USUAL; history < HISTORIES; history++) {
            print_drift(releases, history, &costs[history][i]);
            check_budget(budgets, history, &costs[history][i]);
        }
        check_growth(&costs[HISTORY_USUAL][i], &costs[HISTORY_TENFOLD][i]);
    }
    json_decref(releases);
    json_decref(budgets);
    drawing_check(lives);
    for (int history = 0; history < HISTORIES; history++) {
        life_end(lives[history]);
        fixture_remove(folders[history]);
    }
    return check_done();
}
