/* Tests that after the hub's clock was wrongly ten years ahead, no kind of timer goes on waiting
 * for that date. */
#include "base/str.h"
#include "core/store/internal.h"
#include "features/residents/quick_copy.h"
#include "support/check.h"
#include "support/world.h"

constexpr int WRONG_NOW = TEST_NOW + 3650 * DAY_S;

static void set_clock(struct world *world, instant now)
{
    world->clock.wall = now;
    world_hub_time(world);
}

static instant find_timer(struct store *hub, const char *kind, const char *key)
{
    return db_int(hub->db, 0, "SELECT at FROM due WHERE kind = ?1 AND key = ?2", "ss", kind, key);
}

/* Returns a key that is valid for this kind of timer. Most accept the key of a record that does not
 * exist. */
static const char *choose_key(const char *kind)
{
    if (str_equal(kind, "miss")) {
        return large;
    }
    if (str_equal(kind, "tidy")) {
        return "day";
    }
    if (str_equal(kind, "resident_marks")) {
        return "0";
    }
    return "";
}

static void test_kind(struct world *world, const struct due_kind *kind)
{
    struct store *hub = world->hub.store;
    const char *key = choose_key(kind->kind);
    /* Timers of these two kinds keep their time, because it is a publication date that staff chose,
     * or a posting's date that a neighbour was told. */
    bool is_date = str_equal(kind->kind, "publication") || str_equal(kind->kind, "posting");
    set_clock(world, WRONG_NOW);
    due_set(hub, kind->kind, key, WRONG_NOW + HOUR_S);
    set_clock(world, TEST_NOW);
    instant at = find_timer(hub, kind->kind, key);
    instant days = str_equal(kind->kind, "resident_marks") ? QUICK_COPY_MARK_DAYS : 2;
    if (is_date ? at != WRONG_NOW + HOUR_S : at > TEST_NOW + days * DAY_S) {
        check_fail("the timer %s is %lld days away", kind->kind,
                   (long long)(at - TEST_NOW) / DAY_S);
    }
}

int main(void)
{
    struct world world;
    int kinds = 0;
    world_start(&world, 1);
    struct store *hub = world.hub.store;
    instant miss_at = find_timer(hub, "miss", large);
    for (size_t m = 0; hub->mechanisms[m] != nullptr; m++) {
        const struct due_kind *kind = hub->mechanisms[m]->due;
        for (; kind != nullptr && kind->kind != nullptr; kind++, kinds++) {
            test_kind(&world, kind);
        }
    }
    CHECK(kinds > 0 && miss_at > TEST_NOW);
    CHECK_INT(find_timer(hub, "miss", large), miss_at);
    world_stop(&world);
    return check_done();
}
