#include "chosen_times.h"

#include "base/scope.h"
#include "base/str.h"
#include "lib/sqlite/db.h"

#include "checker.h"
#include "trace.h"
#include "troubles.h"

instant chosen_times_pick(struct world *world, const struct kiosk_node *kiosk,
                          const struct session_ref *ref)
{
    struct rng rng = rng_fork(&world->rng, 52000000 + (uint64_t)world->now_ms);
    bool may_choose = kiosk == nullptr || (kiosk->release == RELEASE_TODAY &&
                                           sync_client_state(kiosk->client) == SYNC_ONLINE);
    for (const struct turned *turned = turneds; turned < turneds + TURNED_COUNT; turned++) {
        if (may_choose && str_equal(turned->id, ref->bookable)) {
            int64_t turn = rng_range(&rng, 0, TURNED_HOURS * 60 / turned->turn_minutes - 1);
            return instant_of_day(ref->day, TURNED_STARTS_H * HOUR_S) +
                   turn * turned->turn_minutes * MINUTE_S;
        }
    }
    return 0;
}

/* Now and then replaces the visitor's chosen session by one that has time slots. Runs with a
 * deliberately planted bug are left unchanged, because none of those bugs needs time slots to be
 * found. */
void chosen_times_offer(struct world *world, struct kiosk_node *kiosk, struct session_pick *pick)
{
    struct rng rng = rng_fork(&world->rng, 51000000 + (uint64_t)world->now_ms);
    if (world->options.plant != PLANT_NONE || !rng_chance(&rng, 250)) {
        return;
    }
    const struct turned *turned = &turneds[rng_range(&rng, 0, TURNED_COUNT - 1)];
    struct session_ref ref = {.day = day_of_instant(WORLD_START_S + world->now_ms / 1000) +
                                     (day_number)rng_range(&rng, 0, 1 + world->now_ms / 3600000)};
    str_copy(ref.bookable, sizeof ref.bookable, turned->id);
    *pick = (struct session_pick){.starts_at = instant_of_day(ref.day, TURNED_STARTS_H * HOUR_S),
                                  .party_max = turned->party_max,
                                  .chosen_at = chosen_times_pick(world, kiosk, &ref)};
    session_id_make(turned->id, ref.day, -1, pick->id);
    if (kiosk != nullptr && rng_chance(&rng, 50)) {
        troubles_cut_line(world, kiosk, rng_range(&rng, 30000, 300000));
    }
}

/* Checks that no time slot is overbooked. The exception is a restored hub, which may give out a
 * slot again before a kiosk resends the first holder's booking. The hub must then tell staff. */
void chosen_times_look(struct world *world)
{
    for (size_t i = 0; i < TURNED_COUNT; i++) {
        SCOPED_BUF sql = {};
        buf_printf(&sql,
                   "WITH timed AS (SELECT ticket, session, seats, turn_s FROM booking"
                   " WHERE programme = '%s' AND turn_s >= 0 AND state IN('booked', 'checked_in'))"
                   " SELECT a.ticket, group_concat(b.ticket) || ' in ' || a.session FROM timed a"
                   " JOIN timed b ON b.session = a.session AND b.turn_s <= a.turn_s"
                   " AND a.turn_s < b.turn_s + b.seats * %d GROUP BY a.ticket HAVING count(*) > %d"
                   " AND NOT (%d AND max(b.ticket IN (SELECT ref FROM staff_item"
                   "  WHERE kind = 'excess' AND detail = 'turn')))",
                   turneds[i].id, (int)(turneds[i].turn_minutes * MINUTE_S),
                   (int)turneds[i].at_once, (int)world->hub.was_restored);
        expect_no_rows(world, store_db(world->hub.ctl), sql.data,
                       "two have the same last place in a turn");
        db_forget(store_db(world->hub.ctl), sql.data);
    }
}

/* Returns the start of the time slot of the booking made by the op `told`, or 0 if it has no slot.
 * Returns -1 if anything but a check-in has happened to the booking since. */
static instant read_time(struct db *db, const struct told *told)
{
    return db_int(db, -1,
                  "SELECT CASE WHEN b.turn_s < 0 THEN 0 ELSE b.starts_at + b.turn_s END"
                  " FROM op o JOIN booking b ON b.ticket = o.ticket WHERE o.id = ?1"
                  " AND b.state IN('booked', 'checked_in') AND NOT EXISTS (SELECT 1"
                  "  FROM ticket_event e WHERE e.ticket = b.ticket AND e.turn / 1024 > o.n"
                  "  AND e.kind <> 'check_in')",
                  "b", told->id.bytes, (size_t)OP_ID_SIZE);
}

/* Checks that a party of one always gets a time. It fits into any free time slot, and a session
 * that has not begun has one for each place. */
static void check_free_places(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    SCOPED_BUF sql = {};
    buf_printf(&sql,
               "SELECT b.ticket, b.session FROM booking b JOIN op o ON o.n = b.op"
               " JOIN pool p ON p.session = b.session AND p.owner = 'hub'"
               " WHERE b.state = 'waiting' AND b.starts_at > %lld"
               " AND b.seats <= p.granted - p.returned - p.drawn"
               " AND NOT EXISTS (SELECT 1 FROM op v WHERE v.ticket = b.ticket"
               "  AND v.body ->> 'via' = 'phone')"
               " AND (b.seats = 1 OR NOT EXISTS (SELECT 1 FROM booking t"
               "  WHERE t.session = b.session AND t.turn_s >= 0))",
               WORLD_START_S + (long long)world->now_ms / 1000);
    expect_no_rows(world, db, sql.data, "a party waits for places that are free");
    db_forget(db, sql.data);
    expect_no_rows(world, db,
                   "SELECT o.ticket, o.kind FROM op o, json_each(o.data, '$.promoted_at') t"
                   " WHERE t.value < o.judged_at",
                   "somebody has moved up into a turn that had passed");
    expect_no_rows(world, db,
                   "SELECT o.ticket, o.data FROM op o JOIN booking b ON b.op = o.n"
                   " WHERE o.data ->> 'no_turn' = 1 AND o.data ->> 'pool' = 'hub'"
                   " AND o.arrived_at < b.starts_at",
                   "the hub has given a place without a turn");
}

void chosen_times_check(struct world *world)
{
    check_free_places(world);
    for (size_t i = 0; i < world->model.told_len; i++) {
        const struct told *told = &world->model.told[i];
        if (told->stage != OP_TOLD || told->code != VERDICT_ACCEPTED || told->turn_at == 0) {
            continue;
        }
        instant has = read_time(store_db(world->hub.ctl), told);
        if (has >= 0 && has != told->turn_at) {
            violation(world, "H", "%s has another time than its holder was told", told->ticket);
        }
        if (told->kind == OP_REBOOK && told->chosen_at != 0 && told->chosen_at != told->turn_at) {
            violation(world, "H", "%s was moved to a time that nobody chose", told->ticket);
        }
    }
}
