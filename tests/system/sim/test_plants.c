/* Each planted bug must be found by the general checks within a bounded number of histories, and
 * the same histories without it must be clean: that is what the checks' silence is worth. */
#include "base/log.h"

#include "run.h"
#include "support/check.h"

/* The bound leaves room for other seeds; the last ones show only in some histories. */
enum { HISTORIES_MAX = 80, LENGTH_MS = 40 * 60000 };

/* The search for a rare bug begins at a seed that shows it. If the simulator changes, the search
 * only takes longer, and the output says how far to move the seed. */
static uint64_t first_seed_for(enum plant plant)
{
    return plant == PLANT_NOT_OFFERED_AGAIN ? 7008 : plant == PLANT_OLD_NEWS ? 7040 : 7000;
}

static void test_plant(enum plant plant)
{
    struct run_options options = {.histories = HISTORIES_MAX,
                                  .first_seed = first_seed_for(plant),
                                  .length_ms = LENGTH_MS,
                                  .plant = plant,
                                  .stops_at_violation = true};
    struct run_result result;
    run_histories(&options, &result);
    printf("%-20s found after %lld histories: %s\n", plant_name(plant), (long long)result.histories,
           result.first_violation);
    CHECK(result.violations > 0);
}

/* Histories are added until every row of TALLY_LIST has occurred, since some rows are rare. */
static void test_no_plant(void)
{
    enum { HISTORIES_MIN = 9 };
    bool is_seen[TALLY_COUNT] = {false};
    size_t seen = 0;
    for (uint64_t n = 0; n < HISTORIES_MIN || (seen < TALLY_COUNT && n < HISTORIES_MAX); n++) {
        struct run_options options = {
            .histories = 1, .first_seed = 7000 + n, .length_ms = LENGTH_MS};
        struct run_result result;
        run_histories(&options, &result);
        if (result.violations > 0) {
            check_fail("seed %llu: %s", (unsigned long long)result.bad_seed,
                       result.first_violation);
        }
        CHECK(result.operations > 110);
        CHECK(result.faults > 11);
        for (size_t i = 0; i < TALLY_COUNT; i++) {
            seen += !is_seen[i] && result.tally[i] > 0;
            is_seen[i] = is_seen[i] || result.tally[i] > 0;
        }
    }
    for (size_t i = 0; i < TALLY_COUNT; i++) {
        if (!is_seen[i]) {
            check_fail("no history had what row %zu of TALLY_LIST counts", i);
        }
    }
}

/* The same seed again is the same history, to the last op. */
static void test_replay(void)
{
    struct run_options options = {.histories = 1, .first_seed = 7003};
    struct run_result first, second;
    FILE *traces[2] = {tmpfile(), tmpfile()};
    CHECK(traces[0] != NULL && traces[1] != NULL);
    options.trace = traces[0];
    run_histories(&options, &first);
    options.trace = traces[1];
    run_histories(&options, &second);
    rewind(traces[0]);
    rewind(traces[1]);
    long lines = 0;
    for (;;) {
        char a[1024], b[1024];
        char *has_a = fgets(a, sizeof a, traces[0]), *has_b = fgets(b, sizeof b, traces[1]);
        if (has_a == NULL || has_b == NULL) {
            CHECK(has_a == NULL && has_b == NULL);
            break;
        }
        lines++;
        if (strcmp(a, b) != 0) {
            CHECK_STR(b, a);
            break;
        }
    }
    CHECK(lines > 1000);
    fclose(traces[0]);
    fclose(traces[1]);
}

int main(void)
{
    /* Nothing is logged: what fails here, fails on purpose. */
    log_set_level((enum log_level)(LOG_LEVEL_ERROR + 1));
    test_replay();
    test_no_plant();
    for (int plant = PLANT_NONE + 1; plant < PLANT_COUNT; plant++) {
        test_plant((enum plant)plant);
    }
    return check_done();
}
