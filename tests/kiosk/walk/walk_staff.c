/* Staff's pages, with what the walk before left open: signing in, the list, a matter and each of
 * its moves, who comes today, whom to tell, handing over. */
#include "kiosk/walk/walk.h"

#include <stdio.h>

#include "base/str.h"
#include "lib/sqlite/db.h"

enum { PAGES_MAX = 10 };

static void scan(struct walk *walk, const char *text)
{
    world_type(walk->world, text, 3);
    world_event(walk->world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
}

static void sign_in(struct walk *walk, const char *pin)
{
    if (app_location(&walk->world->app)->screen != SCREEN_SIGN_IN) {
        scan(walk, world_badge);
    }
    world_type(walk->world, pin, 200);
    world_wait(walk->world, 200); /* the last key may still be the first of a scan */
}

/* From the first page on; false: it is on none. */
static bool find(struct walk *walk, const char *id)
{
    app_location_mutable(&walk->world->app)->page = 0;
    walk->world->app.is_stale = true;
    for (int page = 0; page < PAGES_MAX; page++) {
        if (walk_tap(walk, id)) {
            return true;
        }
        if (!walk_tap(walk, "#nav.next")) {
            return false;
        }
    }
    return false;
}

void walk_find(struct walk *walk, const char *id)
{
    if (!find(walk, id)) {
        printf("no %s on %s\n", id, app_screen_name(&walk->world->app));
        walk->problems++;
    }
}

/* A move with words for the visitor: chosen, and left again. */
static void choose_words(struct walk *walk, const char *move)
{
    walk_find(walk, move);
    walk_look_through(walk);
    walk_find(walk, "#words.1");
    walk_look_through(walk);
    walk_tap(walk, "#nav.back");
}

/* An open matter of somebody who left a number, of a kind after which they are rung up: so many
 * days later; 0: there is none. */
static int32_t find_asked_after(const struct world *world, char ticket[TICKET_SIZE])
{
    const struct catalogue *catalogue = world->app.setup.catalogue;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        struct query *query =
            db_query(store_db(world->store),
                     "SELECT r.ticket FROM request r JOIN envelope e ON e.op = r.op"
                     " WHERE r.kind = ?1 AND r.state = 'filed' AND e.contact IS NOT NULL",
                     "s", catalogue->requests[i].id);
        if (catalogue->requests[i].follow_up_days > 0 && query_next(query)) {
            str_copy(ticket, TICKET_SIZE, query_text(query, 0));
            query_end(query);
            return catalogue->requests[i].follow_up_days;
        }
        query_end(query);
    }
    return 0;
}

/* It is settled, and some days later they are rung up about it. */
static void look_at_follow_up(struct walk *walk)
{
    char ticket[TICKET_SIZE] = "";
    int32_t days = find_asked_after(walk->world, ticket);
    if (days == 0) {
        printf("nobody is to be rung up\n");
        walk->problems++;
        return;
    }
    walk_tap(walk, "#nav.home");
    scan(walk, ticket);
    walk_find(walk, "#move.take");
    walk_find(walk, "#move.done");
    walk_find(walk, "#words.1");
    walk->world->now += days * DAY_S;
    world_event(walk->world, (struct event){.kind = EVENT_TIME});
    walk_tap(walk, "#nav.home");
    walk_find(walk, "#staff.to-ring");
    walk_look_through(walk);
    walk_find(walk, "#matter.1");
    walk_look_through(walk);
    walk_find(walk, "#ring.redo");
    walk_look_through(walk);
}

static void look_at_matter(struct walk *walk)
{
    walk_find(walk, "#matter.1");
    walk_look_through(walk);
    walk_find(walk, "#move.take");
    walk_look_through(walk);
    if (find(walk, "#person.0")) { /* not everybody has left something */
        walk_look_through(walk);
    }
    choose_words(walk, "#move.delay");
    choose_words(walk, "#move.transfer");
    choose_words(walk, "#move.refuse");
    walk_find(walk, "#move.agree");
    walk_look_through(walk);
    walk_find(walk, "#day.1");
    walk_find(walk, "#time.1");
    walk_look_through(walk);
    walk_find(walk, "#move.done");
    walk_find(walk, "#words.1");
    walk_look_through(walk);
}

/* Whoever takes the matters over is asked for badge and PIN, and leaves again. */
static void look_at_receiver(struct walk *walk)
{
    struct clerk *clerk = &walk->world->app.visit.staff.clerk;
    walk_tap(walk, "#nav.home");
    walk_find(walk, "#staff.hand-over");
    clerk->matters_n = clerk->matters_n > 0 ? clerk->matters_n : 1;
    clerk->matters[0].is_own = true; /* all of theirs are settled by now */
    clerk->matters[0].is_to_ring = false;
    walk_find(walk, "#colleague.1");
    walk_find(walk, "#submit");
    walk_look_through(walk);
    scan(walk, world_badge); /* not theirs */
    walk_look_through(walk);
    world_wait(walk->world, 1000);
    scan(walk, "YZB-0000-0000-0000-0002");
    walk_look_through(walk);
    walk_tap(walk, "#nav.home");
}

void walk_staff(struct walk *walk)
{
    static const char *const doors[] = {"#staff.guests", "#staff.tell",  "#staff.off",
                                        "#staff.shelf",  "#staff.stock", "#staff.hand-over"};
    world_hire(walk->world, "li", "Li", MEMBER_HEAD);
    world_hire(walk->world, "zhao", "Zhao", MEMBER_OFFICER);
    walk_start(walk);
    scan(walk, world_badge);
    walk_look_through(walk);
    sign_in(walk, "190284");
    walk_look_through(walk);
    struct clerk *clerk = &walk->world->app.visit.staff.clerk;
    clerk->was_wrong = false;
    clerk->was_busy = true;
    app_restyle(&walk->world->app);
    walk_look_through(walk);
    sign_in(walk, world_pin);
    walk_tap(walk, "#staff.all");
    walk_look_through(walk);
    walk_tap(walk, "#nav.home"); /* its first page again */
    look_at_matter(walk);
    for (size_t i = 0; i < sizeof doors / sizeof doors[0]; i++) {
        walk_tap(walk, "#nav.home");
        walk_find(walk, doors[i]);
        walk_look_through(walk);
        if (walk_tap(walk, "#guests.find") || walk_tap(walk, "#stock.raincoats")) {
            walk_look_through(walk);
        }
    }
    walk_tap(walk, "#nav.home");
    walk_find(walk, "#staff.stock");
    walk_find(walk, "#receipts.winter-parcels");
    walk_look_through(walk);
    walk_tap(walk, "#nav.home");
    walk_find(walk, "#staff.hand-over");
    look_at_receiver(walk);
    look_at_follow_up(walk); /* the days that go by take today's guests along */
}
