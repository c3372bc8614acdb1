/* Every state of a ticket with every move a visitor may make: its screen shows the button exactly
 * when the store accepts the move. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/str.h"
#include "core/domain/booking.h"
#include "core/domain/request.h"
#include "core/i18n/text.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/world.h"
#include "lib/sqlite/db.h"

static const struct visitor_move {
    enum op_kind kind;
    const char *button;
    const char *sends; /* the button that sends it, where the first one only leads there */
} moves[] = {
    {OP_CANCEL, "#ticket.cancel", "#submit"},
    {OP_WITHDRAW, "#ticket.withdraw", "#submit"},
    {OP_CONFIRM, "#ticket.confirm", NULL},
    {OP_REOPEN, "#ticket.reopen", "#submit"},
    {OP_RATE, "#rating.4", NULL},
};
enum { MOVES = sizeof moves / sizeof moves[0] };

static struct intent_answer submit(struct world *world, const struct intent *intent)
{
    struct intent_answer answer;
    intent_submit(&world->maker, intent, &answer);
    CHECK(intent_check(&world->maker, &answer));
    CHECK_INT(answer.status, OK);
    return answer;
}

static struct intent_answer book(struct world *world)
{
    struct intent intent = {.kind = OP_BOOK, .book.seats = 1};
    (void)str_copy(intent.book.session, sizeof intent.book.session, "photo-class.2026-11-25");
    return submit(world, &intent);
}

static struct intent_answer file(struct world *world)
{
    const struct request_kind *kind = &world->app.setup.catalogue->requests[0];
    struct intent intent = {.kind = OP_FILE};
    (void)str_copy(intent.file.request, sizeof intent.file.request, kind->id);
    (void)str_copy(intent.file.urgency, sizeof intent.file.urgency, kind->urgencies[0].id);
    return submit(world, &intent);
}

static void scan(struct world *world, const struct intent_answer *ticket)
{
    (void)world_end(world);
    world_type(world, ticket->qr, 3);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    CHECK_STR(app_screen_name(&world->app), "ticket");
}

static bool is_accepted(struct world *world, const struct intent_answer *ticket, enum op_kind kind)
{
    struct intent intent = {.kind = kind, .move.rating = kind == OP_RATE ? 4 : 0};
    (void)str_copy(intent.move.ticket, sizeof intent.move.ticket, ticket->ticket);
    (void)str_copy(intent.move.token, sizeof intent.move.token, ticket->token);
    return submit(world, &intent).verdict.code == VERDICT_ACCEPTED;
}

/* A state as another day or the desk would have left it. */
struct situation {
    const char *state;
    instant starts_at; /* of a booking; it takes an hour */
    bool is_rated;
};

static void put(struct db *db, const struct intent_answer *ticket, const struct situation *as)
{
    db_run(db,
           "UPDATE booking SET state = ?2, starts_at = ?3, ends_at = ?3 + 3600 WHERE ticket = ?1",
           "ssi", ticket->ticket, as->state, as->starts_at);
    db_run(db, "UPDATE request SET state = ?2, rating = CASE WHEN ?3 THEN 5 END WHERE ticket = ?1",
           "ssi", ticket->ticket, as->state, (int64_t)as->is_rated);
    /* A long history would push what may be done to the next page. */
    db_run(db, "DELETE FROM ticket_event WHERE ticket = ?1", "s", ticket->ticket);
    CHECK_INT(db_status(db), OK);
}

/* Returns how many moves were offered. */
static int try_moves(struct world *world, struct db *db, const struct intent_answer *ticket,
                     const struct situation *as)
{
    int offered = 0;
    for (int i = 0; i < MOVES; i++) {
        int before = check_failures;
        put(db, ticket, as);
        scan(world, ticket);
        bool is_offered = world_tap(world, moves[i].button);
        if (is_offered && moves[i].kind != OP_RATE) {
            CHECK(moves[i].kind != OP_REOPEN || world_tap(world, "#why.2"));
            CHECK(!moves[i].sends || world_tap(world, moves[i].sends));
            CHECK_INT(world->app.visit.submission.answer.kind, moves[i].kind);
            CHECK_INT(world->app.visit.submission.answer.verdict.code, VERDICT_ACCEPTED);
            CHECK_INT(db_int(db, 0, "SELECT count(*) FROM ticket_event WHERE note = ?1", "s",
                             "好了一阵，又不行了"),
                      moves[i].kind == OP_REOPEN);
            put(db, ticket, as);
        }
        CHECK_INT(is_offered, is_accepted(world, ticket, moves[i].kind));
        offered += is_offered;
        if (check_failures > before) {
            fprintf(stderr, "  in %s of %s, rated %d, starting in %lld s\n",
                    op_kind_word(moves[i].kind), as->state, as->is_rated,
                    (long long)(as->starts_at - world->now));
        }
    }
    return offered;
}

static bool is_drawn(struct world *world, const char *icon)
{
    const struct draw_list *list = app_frame(&world->app);
    for (size_t i = 0; i < list->n; i++) {
        if (list->cmds[i].kind == DRAW_ICON && str_equal(list->cmds[i].icon.name, icon)) {
            return true;
        }
    }
    return false;
}

/* The term counts anew, and so does what is near its end: days after it was filed, a request opened
 * again this minute is not pressing. */
static void test_reopened_is_in_time(struct world *world, struct db *db)
{
    struct intent_answer ticket = file(world);
    instant filed_at = world->now, due_at = ticket.verdict.due_at;
    CHECK(due_at - filed_at < DAY_S);
    world->now += 6 * DAY_S; /* a working day */
    put(db, &ticket, &(struct situation){.state = "done"});
    CHECK(is_accepted(world, &ticket, OP_REOPEN));
    scan(world, &ticket);
    CHECK_INT(world->app.visit.lookup.ticket.view.due_at, due_at + 6 * DAY_S);
    CHECK(is_drawn(world, "mark-blue"));
    world->now += due_at - filed_at - MINUTE_S;
    scan(world, &ticket);
    CHECK(is_drawn(world, "mark-yellow"));
}

static void test_a_rating_goes_with_the_reopening(struct world *world, struct db *db)
{
    struct intent_answer ticket = file(world);
    put(db, &ticket, &(struct situation){.state = "done"});
    scan(world, &ticket);
    CHECK(world_tap(world, "#rating.2") && world_tap(world, "#ticket.reopen") &&
          world_tap(world, "#why.2") && world_tap(world, "#submit"));
    CHECK_INT(db_int(db, 0,
                     "SELECT body ->> 'rating' FROM op WHERE ticket = ?1 AND kind = 'reopen'", "s",
                     ticket.ticket),
              2);
    CHECK_INT(world->app.visit.lookup.ticket.view.status.state, REQUEST_FILED);
    CHECK(!world->app.visit.lookup.ticket.view.status.is_rated); /* She can rate the new work. */
}

static void test_requests(struct world *world, struct db *db)
{
    struct intent_answer ticket = file(world);
    int offered = 0;
    for (int state = 0; state < REQUEST_STATE_COUNT; state++) {
        for (int rated = 0; rated < 2; rated++) {
            struct situation as = {.state = request_state_word((enum request_state)state),
                                   .is_rated = rated == 1};
            offered += try_moves(world, db, &ticket, &as);
        }
    }
    CHECK_INT(offered, 2 * (3 + 1 + 2) + 2); /* withdraw, confirm, reopen; rate, once */
}

static void test_bookings(struct world *world, struct db *db)
{
    struct intent_answer ticket = book(world);
    const instant starts[] = {world->now + DAY_S, world->now - HOUR_S / 2, world->now - DAY_S};
    int offered = 0;
    /* The hub must not set the made-up times right. */
    db_script(db, "CREATE TRIGGER keep_times BEFORE INSERT ON due WHEN NEW.kind = 'content'"
                  " BEGIN SELECT RAISE(IGNORE); END");
    for (int state = BOOKING_BOOKED; state <= BOOKING_REFUSED; state++) {
        for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
            struct situation as = {.state = booking_state_word((enum booking_state)state),
                                   .starts_at = starts[i]};
            offered += try_moves(world, db, &ticket, &as);
        }
    }
    db_script(db, "DROP TRIGGER keep_times");
    CHECK_INT(offered, 3 * 2); /* cancel what is booked, waiting or provisional, until it ends */
}

static bool says(struct world *world, const char *words)
{
    struct buf page = {0};
    dump_page(NULL, app_frame(&world->app), &page);
    bool is_there = strstr(page.data, words) != NULL;
    buf_fini(&page);
    return is_there;
}

/* Somebody takes it back elsewhere while the question stands here: both have what they wanted. */
static void test_two_take_it_back(struct world *world)
{
    const struct intent_answer tickets[] = {file(world), book(world)};
    static const char *const words[] = {"已撤回", "已取消"};
    for (int i = 0; i < 2; i++) {
        const struct visitor_move *move = &moves[tickets[i].kind == OP_BOOK ? 0 : 1];
        scan(world, &tickets[i]);
        CHECK(world_tap(world, move->button));
        CHECK(is_accepted(world, &tickets[i], move->kind));
        CHECK(world_tap(world, move->sends));
        CHECK_INT(world->app.visit.submission.answer.verdict.code, VERDICT_REFUSED);
        CHECK(says(world, words[i]));
        CHECK(!says(world,
                    text_word(LANG_ZH, "reason",
                              reason_word(world->app.visit.submission.answer.verdict.reason))));
    }
}

int main(void)
{
    struct world *world = xalloc(sizeof *world);
    struct db *db = NULL;
    char path[192], why[256] = "";
    text_init();
    world_open(world, "tests/kiosk/screens/content", &world_measure, 1080, 1920);
    (void)snprintf(path, sizeof path, "%s/yizhan.db", world->dir);
    CHECK_INT(db_open(&(struct db_options){.path = path, .synchronous = 2}, &db, why, sizeof why),
              OK);
    test_requests(world, db);
    test_bookings(world, db);
    test_two_take_it_back(world);
    test_a_rating_goes_with_the_reopening(world, db);
    test_reopened_is_in_time(world, db);
    db_close(db);
    world_close(world);
    free(world);
    return check_done();
}
