/* Visitors take queue numbers and staff call them, while the content editor changes the queue. */
#include "base/str.h"
#include "features/booking/queue.h"
#include "support/check.h"
#include "system/moves/walk.h"

#define FORMAT(...) arena_printf(&walk->phone.arena, __VA_ARGS__)

constexpr int OTHER_LETTER = 1;
constexpr int CLOSED = 2;
constexpr int REMOVED = 4;

/* The test's own record of the queue tickets. The first `called` of them have been called. */
static struct {
    struct op_id ops[WALK_SLIPS_MAX];
    int called, last;
} hall;

static const char *find_letter(const struct walk *walk)
{
    return walk->changes & OTHER_LETTER ? "B" : "A";
}

static const char *vary(struct walk *walk)
{
    if (walk->changes & REMOVED) {
        return "";
    }
    return FORMAT(
        ",[\"queue\",\"desk\",{\"id\":\"desk\",\"station\":\"demo\",\"name\":\"Desk\","
        "\"letter\":\"%s\",\"repeat\":{\"every\":\"day\"},\"starts\":\"08:00\",\"ends\":\"%s\"}]",
        find_letter(walk), walk->changes & CLOSED ? "08:30" : "17:00");
}

static bool take(struct walk *walk, const struct walk_move *move, int slip)
{
    if (slip != 0 || walk->slips == WALK_SLIPS_MAX || (walk->changes & (CLOSED | REMOVED))) {
        return false;
    }
    struct intent *intent = walk_make_intent(walk, move->kind, -1);
    str_copy(intent->queue.id, sizeof intent->queue.id, "desk");
    struct intent_answer answer = walk_submit(walk, intent);
    const char *name = FORMAT("%s%d", find_letter(walk), walk->slips + 1);
    walk_expect(walk, walk->slips, "the slip",
                FORMAT("%s%d", answer.verdict.next, (int)answer.verdict.rank), name);
    hall.ops[walk->slips] = answer.op;
    str_copy(walk->tickets[walk->slips++], TICKET_SIZE, name);
    return true;
}

/* Calls the next queue number, or an earlier one again. */
static bool call(struct walk *walk, const struct walk_move *move, int slip)
{
    if (slip > hall.called || (walk->changes & REMOVED)) {
        return false;
    }
    struct intent *intent = walk_make_intent(walk, OP_QUEUE_CALL, -1);
    hex_encode(hall.ops[slip].bytes, OP_ID_SIZE, intent->work.op);
    if (move->surface == ON_WEB) {
        (void)walk_look(walk, "/guests");
        submit(&walk->browser, intent->work.op, "");
    } else {
        intent->is_signed = true;
        intent->signer = walk->manager_keys;
        str_copy(intent->work.by, sizeof intent->work.by, walk->manager.id);
        str_copy(intent->work.to, sizeof intent->work.to, slip == hall.called ? QUEUE_TO_NEXT : "");
        (void)walk_submit(walk, intent);
    }
    hall.called += slip == hall.called;
    hall.last = slip;
    return true;
}

/* Changes the queue only if it is empty, because the hub refuses to remove a queue or change its
 * letter while a visitor waits. */
static bool change_empty_queue(struct walk *walk, const struct walk_move *move, int slip)
{
    return hall.called == walk->slips && walk_change_content(walk, move, slip);
}

static const struct walk_move moves[] = {
    {"take", ON_KIOSK, OP_QUEUE, .press = take},
    {"letter", .press = change_empty_queue, .value = OTHER_LETTER},
    {"close", .press = walk_change_content, .value = CLOSED},
    {"call", ON_WEB, .press = call},
    {"kiosk_call", ON_STAFF_KIOSK, .press = call},
    {"remove", .press = change_empty_queue, .value = REMOVED},
    {0},
};
static const char *const starts[] = {"", "call", "take call", nullptr};

static void begin(struct walk *walk)
{
    hall.called = 0;
    hall.last = -1;
    CHECK(take(walk, &moves[0], 0));
    world_settle(&walk->home.world);
}

static void compare_store(struct walk *walk, int slip, struct store *store)
{
    struct queue_state state;
    struct queue_number shown[QUEUE_CALLS_MAX];
    queue_read(store, "desk", walk->home.world.clock.wall, &state);
    queue_just_called(store, "demo", walk->home.world.clock.wall, shown);
    walk_expect_int(walk, slip, "the people waiting", state.waiting, walk->slips - hall.called);
    walk_expect_int(walk, slip, "the people ahead", queue_ahead(store, &hall.ops[slip]),
                    slip < hall.called ? -1 : slip - hall.called);
    if (slip == hall.called || slip == hall.last) {
        walk_expect(walk, slip, "the kiosk",
                    queue_name_number(slip == hall.last ? shown : &state.next, find_letter(walk),
                                      &walk->phone.arena),
                    walk->tickets[slip]);
    }
}

static void compare(struct walk *walk, int slip)
{
    static const char *const paths[] = {"/guests", ""};
    compare_store(walk, slip, walk->hub);
    compare_store(walk, slip, walk->home.world.kiosks[0].store);
    for (size_t i = 0; slip == 0 && !(walk->changes & REMOVED) && i < 2; i++) {
        const char *html = walk_look(walk, paths[i]);
        if (hall.called < walk->slips) {
            walk_expect_in(walk, slip, "the staff web page", html,
                           FORMAT("叫下一位 %s", walk->tickets[hall.called]));
            walk_expect_in(walk, slip, "the staff web page", html,
                           FORMAT("%d 位在等", walk->slips - hall.called));
        }
        if (hall.last >= 0) {
            walk_expect_in(walk, slip, "the staff web page", html,
                           FORMAT("\"number\">%s<", walk->tickets[hall.last]));
        }
    }
}

int main(int argc, char **argv)
{
    static const struct walk_table table = {"",      moves,     starts,    nullptr,     begin,
                                            compare, OF_OTHERS, .days = 1, .vary = vary};
    return walk_main(&table, argc, argv);
}
