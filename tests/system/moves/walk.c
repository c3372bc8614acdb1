#include "system/moves/walk.h"

#include <assert.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "service/public/switch.h"
#include "support/check.h"
#include "support/sampling.h"

void walk_fail(struct walk *walk, int slip, const char *what, const char *detail)
{
    check_fail("%s: %s, on slip %d after \"%s\"", what, detail, slip, walk->history);
}

struct intent *walk_make_intent(struct walk *walk, enum op_kind kind, int person)
{
    struct intent *intent = arena_array(&walk->phone.arena, 1, sizeof *intent);
    intent->kind = kind;
    if (person >= 0) {
        str_copy(intent->person.phone, sizeof intent->person.phone,
                 arena_printf(&walk->phone.arena, "1380000567%d", person));
        str_copy(intent->person.json, sizeof intent->person.json,
                 arena_printf(&walk->phone.arena, "{\"name\":\"张\",\"phone\":\"%s\"}",
                              intent->person.phone));
        intent->person.erase_days = 30;
    }
    return intent;
}

struct intent_answer walk_submit(struct walk *walk, const struct intent *intent)
{
    struct test_kiosk *kiosk = &walk->home.world.kiosks[0];
    struct op_maker maker = {.store = kiosk->store,
                             .env = &kiosk->env,
                             .keys = &kiosk->keys,
                             .cost = &contact_cost_least};
    struct intent_answer answer;
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    return answer;
}

void walk_file(struct walk *walk, const char *kind, const char *posting)
{
    struct intent *intent = walk_make_intent(walk, OP_FILE, walk->slips);
    str_copy(intent->file.posting, sizeof intent->file.posting, posting);
    walk_file_intent(walk, intent, kind);
}

void walk_file_intent(struct walk *walk, struct intent *intent, const char *kind)
{
    assert(walk->slips < WALK_SLIPS_MAX);
    str_copy(intent->file.request, sizeof intent->file.request, kind);
    str_copy(intent->file.urgency, sizeof intent->file.urgency, "urgent");
    struct intent_answer answer = walk_submit(walk, intent);
    str_copy(walk->tickets[walk->slips++], TICKET_SIZE, answer.ticket);
    world_settle(&walk->home.world);
}

static void publish(struct walk *walk, int changes)
{
    const struct walk_table *table = walk->table;
    walk->changes = changes;
    fixture_publish_retiring(walk->hub, ++walk->revision,
                             arena_printf(&walk->phone.arena, "%s%s", table->content,
                                          table->vary != nullptr ? table->vary(walk) : ""));
    world_settle(&walk->home.world);
}

bool walk_change_content(struct walk *walk, const struct walk_move *move, int slip)
{
    if (slip == 0) {
        publish(walk, walk->changes ^ move->value);
    }
    return slip == 0;
}

static void pass_time(struct walk *walk, instant seconds)
{
    pass(&walk->home, seconds * 1000);
    world_hub_time(&walk->home.world);
    world_settle(&walk->home.world);
    close_browser(&walk->browser);
    walk->browser = (struct browser){.home = &walk->home};
    sign_in(&walk->browser, walk->badge, pin);
}

bool walk_wait(struct walk *walk, const struct walk_move *move, int slip)
{
    if (slip == 0) {
        pass_time(walk, (instant)move->value * MINUTE_S);
    }
    return slip == 0;
}

void walk_open(struct walk *walk)
{
    char *badge = walk->badge;
    struct test_hub *hub = &walk->home.world.hub;
    start(&walk->home);
    walk->hub = hub->store;
    walk->revision = 1;
    walk->slips = 0;
    phone_open(&walk->phone, walk->hub, &hub->env, &hub->keys);
    publish(walk, 0);
    hire(&walk->home, "zhao", MEMBER_OFFICER, badge);
    hire(&walk->home, "wang", MEMBER_HEAD, badge);
    CHECK(member_find(walk->hub, "wang", &walk->manager));
    CHECK_INT(member_unlock(&walk->manager, badge, pin, &contact_cost_least, &walk->manager_keys),
              OK);
    CHECK_INT(public_switch_set(walk->hub, true), OK);
    world_settle(&walk->home.world);
    walk->browser = (struct browser){.home = &walk->home};
    sign_in(&walk->browser, badge, pin);
}

void walk_close(struct walk *walk)
{
    phone_close(&walk->phone);
    close_browser(&walk->browser);
    stop(&walk->home);
}

static int count_moves(const struct walk *walk)
{
    int n = 0;
    while (walk->table->moves[n].name != nullptr) {
        n++;
    }
    assert(n > 0 && n <= WALK_MOVES_MAX);
    return n;
}

/* Makes one step, and returns whether it was offered. `step` encodes a move and a slip as one
 * number. */
static bool take_step(struct walk *walk, int step)
{
    int slip = step % WALK_SLIPS_MAX;
    return slip < walk->slips && walk_press(walk, &walk->table->moves[step / WALK_SLIPS_MAX], slip);
}

static void begin(struct walk *walk, const char *history)
{
    arena_fini(&walk->phone.arena);
    walk->phone.arena = (struct arena){};
    memset(walk->pages, 0, sizeof walk->pages);
    walk->history = "";
    walk->slips = 0;
    if (walk->table->days > 0) {
        pass_time(walk, (instant)walk->table->days * DAY_S -
                            (walk->home.world.clock.wall - TEST_NOW) % DAY_S);
    }
    if (walk->changes != 0) {
        publish(walk, 0);
    }
    walk->table->begin(walk);
    for (const char *at = history; *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, ": ");
        const char *name = arena_strndup(&walk->phone.arena, at, len);
        int slip = at[len] == ':' ? at[len + 1] - '0' : 0;
        const struct walk_move *move = walk->table->moves;
        while (move->name != nullptr && !str_equal(move->name, name)) {
            move++;
        }
        if (move->name == nullptr || slip < 0 || slip >= walk->slips ||
            !walk_press(walk, move, slip)) {
            walk_fail(walk, slip, "a move of the start is not offered", name);
        }
        at += strcspn(at, " ");
    }
}

/* Makes two moves again that were just made for the first time, and compares the kiosk, the phone
 * and the staff pages before and after. */
static void repeat_pair(struct walk *walk, int first, int second)
{
    walk_compare(walk);
    bool is_first_repeated = take_step(walk, first);
    if (take_step(walk, second) || is_first_repeated) {
        walk_compare(walk);
    }
    walk->pairs++;
}

/* Returns whether this pair of a starting state and a move belongs to part walk->part of the run.
 * Moves that are next to each other in the table are mostly offered together, so they are spread
 * over different parts. */
static bool is_in_part(const struct walk *walk, int start, int step)
{
    return (step / WALK_SLIPS_MAX + 17 * (step % WALK_SLIPS_MAX) + 7 * start) % walk->parts ==
           walk->part - 1;
}

static void walk_all(struct walk *walk, int start)
{
    const char *from = walk->table->starts[start];
    int steps = count_moves(walk) * WALK_SLIPS_MAX;
    for (int first = 0; first < steps; first++) {
        walk_open(walk);
        begin(walk, from);
        while (first < steps && !(is_in_part(walk, start, first) && take_step(walk, first))) {
            first++;
        }
        walk_compare(walk);
        for (int second = 0; first < steps && second < steps; second++) {
            if (take_step(walk, second)) {
                repeat_pair(walk, first, second);
                walk->is_repeating = true;
                begin(walk, from);
                CHECK(take_step(walk, first));
                walk->is_repeating = false;
            }
        }
        walk_close(walk);
    }
}

/* Tries all pairs of moves: from every starting state if `which` is NULL, from one if it is "N", or
 * the K-th of N parts if it is "K/N". */
static void walk_chosen(struct walk *walk, char *which)
{
    int64_t only = -1;
    char *slash = which != nullptr ? strchr(which, '/') : nullptr;
    walk->part = walk->parts = 1;
    if (slash != nullptr) {
        *slash = '\0';
        CHECK(str_to_int(slash + 1, 1, INT32_MAX, &walk->parts) &&
              str_to_int(which, 1, walk->parts, &walk->part));
    } else {
        CHECK(which == nullptr || str_to_int(which, 0, INT32_MAX, &only));
    }
    bool is_understood = check_failures == 0;
    for (int i = 0; is_understood && walk->table->starts[i] != nullptr; i++) {
        if (only < 0 || i == only) {
            walk_all(walk, i);
        }
    }
    CHECK(walk->pairs > 0);
}

/* Makes the offered move that has been made least often, and returns it with its slip, encoded as
 * for take_step. Returns -1 if no move is offered. */
static int take_rarest_step(struct walk *walk)
{
    int moves = count_moves(walk);
    for (int64_t presses = 0; presses <= walk->steps; presses++) {
        for (int i = 0; i < moves * walk->slips; i++) {
            int move = i / walk->slips;
            int step = move * WALK_SLIPS_MAX + (int)((i + walk->pairs) % walk->slips);
            if (walk->presses[move] == presses && take_step(walk, step)) {
                return step;
            }
        }
    }
    return -1;
}

/* Makes a random offered move, and returns it with its slip, encoded as for take_step. Returns -1
 * if it finds none that is offered. */
static int take_random_step(struct walk *walk, uint64_t *seed)
{
    constexpr int TRIES = 500;
    for (int i = 0; i < TRIES; i++) {
        *seed = *seed * UINT64_C(6364136223846793005) + 1;
        int step = (int)(*seed >> 33) % (count_moves(walk) * WALK_SLIPS_MAX);
        if (take_step(walk, step)) {
            return step;
        }
    }
    return -1;
}

static void walk_pairs_of_turn(struct walk *walk)
{
    uint64_t seed = sampling_turn() + 1;
    for (const char *const *from = walk->table->starts; *from != nullptr; from++) {
        begin(walk, *from);
        int first = take_random_step(walk, &seed), second = take_random_step(walk, &seed);
        if (first >= 0 && second >= 0) {
            repeat_pair(walk, first, second);
        }
    }
}

static void walk_sample(struct walk *walk)
{
    walk_open(walk);
    for (const char *const *from = walk->table->starts; *from != nullptr; from++) {
        bool was_new = true;
        for (int i = 0; was_new; i++) {
            begin(walk, *from);
            if (i == 0) {
                walk_compare(walk);
            }
            int first = take_rarest_step(walk);
            was_new = first >= 0 && walk->presses[first / WALK_SLIPS_MAX] == 1;
            walk_compare(walk);
            int second = take_rarest_step(walk);
            if (first >= 0 && second >= 0) {
                repeat_pair(walk, first, second);
            }
        }
    }
    for (int i = 0; i < count_moves(walk); i++) {
        if (walk->presses[i] == 0) {
            check_fail("the sample never pressed %s", walk->table->moves[i].name);
        }
    }
    walk_pairs_of_turn(walk);
    walk_close(walk);
}

static void walk_randomly(struct walk *walk, uint64_t seed)
{
    constexpr int HISTORIES = 4;
    constexpr int LENGTH = 10;
    for (const char *const *from = walk->table->starts; *from != nullptr; from++) {
        walk_open(walk);
        for (int i = 0; i < HISTORIES; i++) {
            begin(walk, *from);
            for (int taken = 0; taken < LENGTH && take_random_step(walk, &seed) >= 0; taken++) {
                walk_compare(walk);
            }
        }
        walk_close(walk);
    }
}

int walk_main(const struct walk_table *table, int argc, char **argv)
{
    SCOPED_FREE struct walk *walk = xalloc(sizeof *walk);
    walk->table = table;
    int64_t seed = 0;
    if (argc < 2) {
        walk_sample(walk);
    } else if (str_to_int(argv[1], 0, INT64_MAX, &seed)) {
        walk_randomly(walk, (uint64_t)seed);
    } else if (str_equal(argv[1], "all")) {
        walk_chosen(walk, argv[2]);
    } else {
        walk_open(walk);
        begin(walk, argv[1]);
        walk_compare(walk);
        if (table->subject != OF_OTHERS) {
            printf("%s\n%s\n", walk_read(walk, ON_PHONE, 0), walk_read(walk, ON_WEB, 0));
        }
        walk_close(walk);
    }
    printf("%lld pairs, %lld moves\n", (long long)walk->pairs, (long long)walk->steps);
    return check_done();
}
