/* Tests repeated presses of 叫值班员 (call the staff on duty): one emergency stays one alarm, and
 * no press is lost. */
#include <stdio.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "features/emergency/press.h"
#include "support/check.h"
#include "support/hire.h"
#include "support/sampling.h"
#include "system/sim/rng.h"

/* Visitors press at the kiosk `own`. Staff also work at the kiosk `other`. */
struct scene {
    struct world world;
    struct clerk wang;
    struct test_kiosk *own, *other;
};

struct id {
    char text[ALARM_ID_SIZE];
};

static void begin(struct scene *s)
{
    world_start(&s->world, 2);
    hire(&s->world, "wang", MEMBER_GREETER, "demo", &s->wang);
    s->own = &s->world.kiosks[0];
    s->other = &s->world.kiosks[1];
}

static void end(struct scene *s)
{
    CHECK(world_holds(&s->world));
    world_stop(&s->world);
}

/* Makes an op at the kiosk, a second after the last one, and returns its id. `clerk` is NULL for a
 * visitor. */
static struct id make(struct scene *s, struct test_kiosk *kiosk, const struct clerk *clerk,
                      enum op_kind kind, const char *body)
{
    struct op_maker maker = maker_of(kiosk);
    SCOPED_FREE struct intent *intent = xalloc(sizeof *intent);
    struct intent_answer answer;
    struct id id;
    s->world.clock.wall++;
    intent->kind = kind;
    intent->is_whole = true;
    intent->is_signed = clerk != nullptr;
    str_copy(intent->whole.body, sizeof intent->whole.body, body);
    if (clerk != nullptr) {
        intent->signer = clerk->keys;
        str_copy(intent->whole.by, sizeof intent->whole.by, clerk->member.id);
    }
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    hex_encode(answer.op.bytes, sizeof answer.op.bytes, id.text);
    return id;
}

static struct id press(struct scene *s)
{
    return make(s, s->own, nullptr, OP_SOS, press_make_body(s->own->store));
}

static void call_off(struct scene *s, struct id id)
{
    char body[100];
    snprintf(body, sizeof body, "{\"op\":\"%s\"}", id.text);
    (void)make(s, s->own, nullptr, OP_SOS_OFF, body);
}

static void answer_at(struct scene *s, struct test_kiosk *kiosk, enum op_kind kind, struct id id)
{
    char body[200];
    snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"wang\",\"result\":\"settled\"}", id.text);
    (void)make(s, kiosk, &s->wang, kind, body);
}

static void take_by_link(struct scene *s, struct id id)
{
    char body[200];
    struct verdict verdict;
    struct apply_context context = {.arrived_at = ++s->world.clock.wall, .by_staff = true};
    snprintf(body, sizeof body, "{\"op\":\"%s\",\"member\":\"wang\"}", id.text);
    CHECK_INT(store_submit(s->world.hub.store, OP_ALARM_TAKE_BY_LINK, body, nullptr, &context,
                           nullptr, &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void settle(struct scene *s, struct test_kiosk *kiosk)
{
    CHECK(link_settle(kiosk, &s->world.hub));
}

static void pass_minutes(struct scene *s, int minutes)
{
    s->world.clock.wall += minutes * MINUTE_S;
    world_hub_time(&s->world);
}

/* Queues more ops at the kiosk than one sync request holds, so that a later press of the alarm
 * button has to overtake some of them. */
static void add_backlog(struct scene *s)
{
    char ticket[TICKET_SIZE];
    for (int i = 0; i < 120; i++) {
        world_file(s->own, ticket);
    }
}

static struct alarm find_alarm(struct store *store, struct id id)
{
    struct alarm alarm;
    CHECK(press_find_alarm(store, id.text, &alarm));
    return alarm;
}

static int64_t count_ringing(struct store *store)
{
    return world_int(store, "SELECT count(*) FROM alarm WHERE closed_at = 0 AND taken_at = 0");
}

/* Syncs, and checks at the hub and both kiosks that the button press `id` belongs to `alarm`, and
 * that this many alarms are ringing. */
static void check_everywhere(struct scene *s, struct id id, struct id alarm, int ringing)
{
    world_settle(&s->world);
    struct store *stores[] = {s->world.hub.store, s->own->store, s->other->store};
    for (size_t i = 0; i < sizeof stores / sizeof stores[0]; i++) {
        CHECK_STR(find_alarm(stores[i], id).id, alarm.text);
        CHECK_INT(count_ringing(stores[i]), ringing);
    }
}

static void test_a_press_joins(bool is_online)
{
    struct scene s;
    begin(&s);
    struct id first = press(&s);
    if (is_online) {
        world_settle(&s.world);
    }
    pass_minutes(&s, 11);
    struct id second = press(&s), third = press(&s);
    CHECK_INT(count_ringing(s.own->store), 1);
    check_everywhere(&s, second, first, 1);
    call_off(&s, third);
    check_everywhere(&s, third, first, 1);
    struct alarm alarm = find_alarm(s.other->store, first);
    CHECK_INT(press_find_last(s.other->store, &alarm), alarm.raised_at + 11 * MINUTE_S + 1);
    answer_at(&s, s.other, OP_ALARM_CLOSE, first);
    check_everywhere(&s, second, first, 0);
    CHECK_INT(world_int(s.world.hub.store, "SELECT count(*) FROM report_alarm"), 1);
    end(&s);
}

static void test_calling_off_the_first_leaves_the_second(void)
{
    struct scene s;
    begin(&s);
    struct id first = press(&s), second = press(&s), third = press(&s);
    call_off(&s, first);
    CHECK_INT(count_ringing(s.own->store), 1);
    check_everywhere(&s, third, second, 1);
    end(&s);
}

/* Staff take or close the first alarm at another kiosk, and the visitor presses again at a kiosk
 * that does not know this yet. The staff op reaches the hub before or after the press. */
static void test_an_earlier_move_does_not_answer_it(enum op_kind kind, bool is_move_late)
{
    struct scene s;
    begin(&s);
    struct id first = press(&s);
    world_settle(&s.world);
    answer_at(&s, s.other, kind, first);
    struct id second = press(&s), third = press(&s);
    settle(&s, is_move_late ? s.own : s.other);
    check_everywhere(&s, third, second, 1);
    end(&s);
}

static void test_it_joins_after_an_unheard_lapse(void)
{
    struct scene s;
    begin(&s);
    struct id first = press(&s);
    world_settle(&s.world);
    take_by_link(&s, first);
    world_settle(&s.world);
    pass_minutes(&s, ALARM_CONFIRM_MINUTES);
    struct id second = press(&s);
    CHECK_STR(find_alarm(s.own->store, second).id, second.text);
    check_everywhere(&s, second, first, 1);
    end(&s);
}

/* A press from release 0.9 was always a separate alarm, and must replay as one. */
static void test_an_old_press_is_an_alarm(void)
{
    struct scene s;
    begin(&s);
    (void)press(&s);
    struct id second = make(&s, s.own, nullptr, OP_SOS, "{}");
    check_everywhere(&s, second, second, 2);
    end(&s);
}

static void test_it_overtakes_a_backlog(bool is_taken)
{
    struct scene s;
    struct alarm alarm;
    begin(&s);
    struct id first = press(&s);
    world_settle(&s.world);
    if (is_taken) {
        take_by_link(&s, first);
    }
    add_backlog(&s);
    struct id second = press(&s);
    for (int i = 0; i < 9 && !press_find_alarm(s.world.hub.store, second.text, &alarm); i++) {
        link_exchange(s.own, &s.world.hub, false);
    }
    CHECK_INT(world_int(s.world.hub.store, "SELECT count(*) FROM op WHERE kind = 'sos'"), 1);
    CHECK_STR(alarm.id, is_taken ? second.text : first.text);
    check_everywhere(&s, second, is_taken ? second : first, 1);
    end(&s);
}

static void test_a_restored_hub_places_it_again(void)
{
    struct scene s;
    begin(&s);
    struct id first = press(&s);
    world_settle(&s.world);
    world_copy(&s.world, "hub");
    take_by_link(&s, first);
    struct id second = press(&s);
    check_everywhere(&s, second, second, 1);
    link_hub_stop(&s.world.hub);
    world_put_back(&s.world, "hub");
    link_hub_start(&s.world.hub, s.world.folder, &s.world.clock);
    world_settle(&s.world);
    check_everywhere(&s, second, first, 1);
    end(&s);
}

/* ---- generated histories ---- */

constexpr int STEPS = 40;

struct history {
    struct scene scene;
    struct rng rng;
    struct pressed {
        struct id id;
        instant at;
        bool is_called_off;
    } presses[STEPS];
    int presses_len;
    struct answer {
        struct id alarm;
        instant at;
    } answers[STEPS]; /* each time that staff took or ended an alarm */
    int answers_len;
};

static void note_answer(struct history *h, struct id alarm)
{
    h->answers[h->answers_len++] = (struct answer){alarm, h->scene.world.clock.wall};
}

/* Picks a random alarm that is open in this hub's or kiosk's store. Returns false if there is none,
 * or if `must_ring` and the one picked has been taken. */
static bool pick_open(struct history *h, struct store *store, bool must_ring, struct id *out)
{
    SCOPED_ARENA arena = {};
    struct alarm *open = nullptr;
    size_t n = alarm_list_all(store, "demo", 0, &arena, &open);
    const struct alarm *one = n > 0 ? &open[rng_range(&h->rng, 0, (int64_t)n - 1)] : nullptr;
    return one != nullptr && (!must_ring || one->taken_at == 0) &&
           str_copy(out->text, sizeof out->text, one->id);
}

static void call_any_off(struct history *h)
{
    struct pressed *one = &h->presses[rng_range(&h->rng, 0, h->presses_len - 1)];
    if (!one->is_called_off && find_alarm(h->scene.own->store, one->id).closed_at == 0) {
        call_off(&h->scene, one->id);
        one->is_called_off = true;
    }
}

static void play_step(struct history *h)
{
    struct scene *s = &h->scene;
    struct test_kiosk *kiosk = rng_chance(&h->rng, 500) ? s->own : s->other;
    struct id id;
    int64_t dice = h->presses_len > 0 ? rng_range(&h->rng, 0, 99) : 0;
    if (dice < 25) {
        id = press(s);
        h->presses[h->presses_len++] = (struct pressed){id, s->world.clock.wall, false};
    } else if (dice < 33) {
        call_any_off(h);
    } else if (dice < 41 && pick_open(h, kiosk->store, true, &id)) {
        answer_at(s, kiosk, OP_ALARM_TAKE, id);
        note_answer(h, id);
    } else if (dice < 49 && pick_open(h, kiosk->store, false, &id)) {
        answer_at(s, kiosk, OP_ALARM_CLOSE, id);
        note_answer(h, id);
    } else if (dice < 57 && pick_open(h, s->world.hub.store, true, &id)) {
        take_by_link(s, id);
        note_answer(h, id);
    } else if (dice < 65) {
        pass_minutes(s, 11);
    } else if (dice < 80) {
        link_exchange(kiosk, &s->world.hub, false);
    } else {
        settle(s, kiosk);
    }
}

/* Checks that the alarm of each button press that was not cancelled still rings, or was taken or
 * closed by staff after that press. */
static void check_none_swallowed(const struct history *h, struct store *store)
{
    for (const struct pressed *one = h->presses; one < h->presses + h->presses_len; one++) {
        struct alarm alarm = find_alarm(store, one->id);
        bool is_heard = alarm.taken_at == 0 && alarm.closed_at == 0;
        for (const struct answer *by = h->answers; by < h->answers + h->answers_len; by++) {
            is_heard = is_heard || (str_equal(by->alarm.text, alarm.id) && by->at > one->at);
        }
        CHECK(is_heard || one->is_called_off);
    }
}

static void test_history(uint64_t seed)
{
    struct history h = {.presses_len = 0};
    struct scene *s = &h.scene;
    rng_init(&h.rng, seed);
    begin(s);
    for (int i = 0; i < STEPS; i++) {
        play_step(&h);
        check_none_swallowed(&h, s->own->store);
    }
    world_settle(&s->world);
    struct store *hub = s->world.hub.store;
    check_none_swallowed(&h, hub);
    for (int i = 0; i < h.presses_len; i++) {
        struct id alarm;
        str_copy(alarm.text, sizeof alarm.text, find_alarm(hub, h.presses[i].id).id);
        check_everywhere(s, h.presses[i].id, alarm, (int)count_ringing(hub));
    }
    end(s);
}

/* An argument gives the number of generated histories. */
int main(int argc, char **argv)
{
    for (int is_so = 0; is_so <= 1; is_so++) {
        test_a_press_joins(is_so);
        test_an_earlier_move_does_not_answer_it(OP_ALARM_TAKE, is_so);
        test_an_earlier_move_does_not_answer_it(OP_ALARM_CLOSE, is_so);
        test_it_overtakes_a_backlog(is_so);
    }
    test_calling_off_the_first_leaves_the_second();
    test_it_joins_after_an_unheard_lapse();
    test_an_old_press_is_an_alarm();
    test_a_restored_hub_places_it_again();
    int histories = argc > 1 ? (int)strtol(argv[1], nullptr, 10) : sampling_choose(10, 40);
    for (int seed = 1; seed <= histories; seed++) {
        printf("history %d\n", seed);
        fflush(stdout);
        test_history((uint64_t)seed);
    }
    return check_done();
}
