/* Random histories of bookings and changed timetables, compared with a model after each step.
 *
 *   test_timetable_histories [FIRST_SEED [COUNT]]
 *
 * A history that fails prints its steps. At the end the test prints how often each situation has
 * occurred, and a run of many histories fails if one never has. */
#include <inttypes.h>
#include <stdlib.h>

#include "features/timetables/history.h"
#include "support/check.h"
#include "support/sampling.h"

constexpr int STEPS = 120;
constexpr int STEPS_OF_VISITORS = 5;
constexpr int FIRST_BOOKINGS = 10;
constexpr int ENOUGH_HISTORIES = 8;

/* Takes one random step of a visitor or of staff. Returns whether the step may have changed a
 * timetable. */
static bool take_step(struct history *h)
{
    static const struct {
        void (*take)(struct history *h);
        int percent;
    } steps[] = {{visitors_book, 25},      {visitors_check_in, 8}, {visitors_cancel, 3},
                 {visitors_rebook, 4},     {visitors_hear, 9},     {staff_edit, 17},
                 {staff_take_back, 6},     {staff_move, 6},        {staff_call_off, 3},
                 {staff_close_session, 2}, {staff_hold, 3},        {history_restart_hub, 1},
                 {history_pass_time, 13}};
    int dice = history_pick(h, 0, 99);
    size_t i = 0;
    while (dice >= steps[i].percent) {
        dice -= steps[i++].percent;
    }
    steps[i].take(h);
    return i >= STEPS_OF_VISITORS;
}

static bool run_history(struct history *h, uint64_t seed, struct tally *tally)
{
    check_failures = 0;
    history_open(h, seed, tally);
    for (int i = 0; i < FIRST_BOOKINGS; i++) {
        h->world.clock.wall++;
        visitors_book(h);
    }
    for (int i = 0; i < STEPS && check_failures == 0; i++) {
        h->world.clock.wall++;
        h->world.clock.mono_ms += 1000;
        world_hub_time(&h->world);
        bool is_of_staff = take_step(h);
        station_settle(&h->world);
        if (is_of_staff) {
            checks_compare_sessions(h);
            checks_compare_past(h);
        }
        (void)checks_compare_tickets(h);
    }
    history_close(h);
    if (check_failures > 0) {
        (void)fprintf(stderr, "%sseed %" PRIu64 " fails: %s\n\n", h->diary, seed, check_first);
    }
    arena_fini(&h->arena);
    return check_failures == 0;
}

/* Prints how often each situation occurred, and returns how many situations never did. */
static int report(const struct tally *tally)
{
#define X(name, words) words,
    static const char *const names[] = {SITUATION_LIST(X)};
#undef X
    int missing = 0;
    for (int i = 0; i < SITUATIONS; i++) {
        printf("%7d %s\n", tally->situations[i], names[i]);
        missing += tally->situations[i] == 0 && i != SEEN_EDIT_REFUSED;
    }
    for (enum key key = 0; key < KEYS; key++) {
        printf("%7d publications of %s\n", tally->edits[key], content_key_name(key));
        missing += tally->edits[key] == 0;
    }
    return missing;
}

int main(int argc, char **argv)
{
    static struct history history;
    struct tally tally = {};
    uint64_t first = argc > 1 ? strtoull(argv[1], nullptr, 10) : 1;
    uint64_t count = (uint64_t)sampling_choose(2, ENOUGH_HISTORIES);
    if (argc > 2) {
        count = strtoull(argv[2], nullptr, 10);
    } else if (argc > 1) {
        count = 1;
    }
    int failed = 0;
    for (uint64_t i = 0; i < count; i++) {
        failed += !run_history(&history, first + i, &tally);
    }
    check_failures = 0;
    int missing = report(&tally);
    printf("%d of %" PRIu64 " histories failed\n", failed, count);
    CHECK_INT(failed, 0);
    CHECK(count < ENOUGH_HISTORIES || missing == 0);
    return check_done();
}
