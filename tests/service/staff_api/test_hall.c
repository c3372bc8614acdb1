/* Numbers for a counter, and children who are signed out. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/records/query.h"
#include "features/booking/collect.h"
#include "features/booking/guest.h"
#include "features/booking/queue.h"
#include "features/booking/session_off.h"
#include "service/staff_api/desk.h"
#include "support/check.h"
#include "support/hire.h"

#define DAILY "\"station\":\"demo\",\"repeat\":{\"every\":\"day\"},"
static const char content[] =
    ",[\"queue\",\"desk\",{\"id\":\"desk\"," DAILY "\"starts\":\"00:00\",\"ends\":\"24:00\"}],"
    "[\"queue\",\"stall\",{\"id\":\"stall\",\"station\":\"demo\",\"during\":\"class\"}],"
    "[\"series\",\"class\",{\"id\":\"class\"," DAILY "\"starts\":\"22:30\",\"ends\":\"23:30\","
    "\"capacity\":2,\"party_max\":2,\"collected\":true}]";

static void start(struct world *world, struct clerk *clerk)
{
    world_start(world, 2);
    fixture_publish_changed(world->hub.store, 2, NULL, NULL, content);
    hire(world, "li", MEMBER_OFFICER, "demo", clerk);
}

/* Not sent yet. */
static struct intent_answer submit(struct world *world, int kiosk, const struct intent *intent)
{
    struct op_maker maker = maker_of(&world->kiosks[kiosk]);
    struct intent_answer answer;
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    return answer;
}

static struct intent_answer decide(struct world *world, const struct intent *intent)
{
    struct intent_answer answer = submit(world, 0, intent);
    world_settle(world);
    CHECK(intent_read_verdict(world->kiosks[0].store, &answer));
    return answer;
}

static struct intent of_staff(const struct clerk *clerk, enum op_kind kind, const char *ticket,
                              const struct op_id *op)
{
    struct intent intent = {.kind = kind, .is_signed = true, .signer = clerk->keys};
    str_copy(intent.work.by, sizeof intent.work.by, clerk->member.id);
    str_copy(intent.work.ticket, sizeof intent.work.ticket, ticket);
    if (op != NULL) {
        hex_encode(op->bytes, sizeof op->bytes, intent.work.op);
    }
    return intent;
}

static void test_numbers_without_a_network(void)
{
    struct world world;
    struct clerk clerk;
    struct queue_state state;
    struct queue_number called[QUEUE_CALLS_MAX];
    const struct intent take = {.kind = OP_QUEUE, .queue.id = "desk"};
    start(&world, &clerk);
    struct intent_answer first = submit(&world, 1, &take);
    world.clock.wall++;
    struct intent_answer second = submit(&world, 0, &take), third = submit(&world, 0, &take);
    CHECK_INT(first.verdict.rank, 101);
    CHECK_INT(second.verdict.rank, 1);
    CHECK_INT(third.verdict.rank, 2);
    CHECK_INT(queue_ahead(world.kiosks[0].store, &third.op), 1);
    world_settle(&world);
    CHECK_INT(queue_ahead(world.kiosks[0].store, &third.op), 2);
    queue_read(world.kiosks[0].store, "desk", world.clock.wall, &state);
    CHECK_INT(state.next.number, 101);
    struct intent call = of_staff(&clerk, OP_QUEUE_CALL, "", &state.next.op);
    submit(&world, 0, &call);
    queue_just_called(world.kiosks[0].store, "demo", world.clock.wall, called);
    CHECK_INT(called[0].number, 101);
    queue_just_called(world.kiosks[1].store, "demo", world.clock.wall, called);
    CHECK_INT(called[0].number, 0);
    world_settle(&world);
    queue_just_called(world.kiosks[1].store, "demo", world.clock.wall, called);
    CHECK_INT(called[0].number, 101);
    CHECK_INT(queue_ahead(world.kiosks[1].store, &first.op), -1);
    /* No number is out twice. */
    for (int i = 2; i < QUEUE_NUMBERS; i++) {
        CHECK_INT(submit(&world, 0, &take).verdict.rank, i + 1);
    }
    CHECK_INT(submit(&world, 0, &take).verdict.reason, REASON_FULL);
    CHECK_INT(
        submit(&world, 0, &(struct intent){.kind = OP_QUEUE, .queue.id = "stall"}).verdict.reason,
        REASON_CLOSED);
    world.clock.wall += DAY_S;
    CHECK_INT(decide(&world, &take).verdict.rank, 1);
    queue_read(world.hub.store, "desk", world.clock.wall, &state);
    CHECK_INT(state.waiting, 1);
    world_stop(&world);
}

#define LETTERED(letter)                                                                           \
    ",[\"queue\",\"desk\",{\"id\":\"desk\",\"letter\":\"" letter "\"," DAILY                       \
    "\"starts\":\"00:00\",\"ends\":\"24:00\"}]"

static void test_a_new_letter_without_a_network(void)
{
    struct world world;
    struct arena arena = {0};
    const struct intent take = {.kind = OP_QUEUE, .queue.id = "desk"};
    world_start(&world, 2);
    fixture_publish_changed(world.hub.store, 2, NULL, NULL, LETTERED("A"));
    world_settle(&world);
    fixture_publish_changed(world.hub.store, 3, NULL, NULL, LETTERED("B"));
    const struct verdict first = decide(&world, &take).verdict,
                         second = decide(&world, &take).verdict;
    CHECK_STR(first.next, "A");
    CHECK_STR(second.next, "B");
    struct store *stores[] = {world.hub.store, world.kiosks[0].store, world.kiosks[1].store};
    for (size_t i = 0; i < 3; i++) {
        struct queue_state state;
        queue_read(stores[i], "desk", world.clock.wall, &state);
        CHECK_STR(queue_name_number(&state.next, "B", &arena), "A1");
    }
    CHECK_STR(queue_name_number(&(struct queue_number){.number = 3}, "B", &arena), "B3");
    arena_fini(&arena);
    world_stop(&world);
}

/* The second kiosk's number and its call are lost with that kiosk's data and the hub's. */
static void test_numbers_after_a_restore(void)
{
    struct world world;
    struct clerk clerk;
    const struct intent take = {.kind = OP_QUEUE, .queue.id = "desk"};
    start(&world, &clerk);
    struct intent_answer first = decide(&world, &take);
    world_copy(&world, "hub");
    world_copy(&world, "k1");
    world.clock.wall++;
    struct intent call = of_staff(&clerk, OP_QUEUE_CALL, "", &first.op);
    submit(&world, 1, &call);
    struct intent_answer lost = submit(&world, 1, &take);
    world.clock.wall++;
    struct intent_answer called = decide(&world, &take);
    call = of_staff(&clerk, OP_QUEUE_CALL, "", &called.op);
    decide(&world, &call);
    CHECK_INT(queue_ahead(world.kiosks[0].store, &lost.op), 0);
    link_hub_stop(&world.hub);
    link_kiosk_stop(&world.kiosks[1]);
    world_put_back(&world, "hub");
    world_put_back(&world, "k1");
    link_hub_start(&world.hub, world.folder, &world.clock);
    link_kiosk_start(&world.kiosks[1], world.folder, "k1.db", &world.clock, NULL);
    world_settle(&world);
    struct store *stores[] = {world.hub.store, world.kiosks[0].store, world.kiosks[1].store};
    for (size_t i = 0; i < 3; i++) {
        struct queue_state state;
        queue_read(stores[i], "desk", world.clock.wall, &state);
        CHECK_INT(state.waiting, 1);
        CHECK_INT(state.next.number, first.verdict.rank);
        CHECK_INT(state.called[0].number, called.verdict.rank);
    }
    world_stop(&world);
}

static void test_two_clerks_call_one_number(void)
{
    struct world world;
    struct clerk clerk;
    struct queue_state state;
    start(&world, &clerk);
    struct intent_answer taken =
        decide(&world, &(struct intent){.kind = OP_QUEUE, .queue.id = "desk"});
    struct intent again = of_staff(&clerk, OP_QUEUE_CALL, "", &taken.op), call = again;
    str_copy(call.work.to, sizeof call.work.to, QUEUE_TO_NEXT);
    instant first_at = world.clock.wall;
    submit(&world, 1, &call);
    CHECK(link_settle(&world.kiosks[1], &world.hub));
    world.clock.wall += 2;
    CHECK_INT(decide(&world, &call).verdict.reason, REASON_ALREADY_CALLED);
    queue_read(world.kiosks[0].store, "desk", world.clock.wall, &state);
    CHECK_INT(state.called[0].called_at, first_at);
    CHECK_INT(decide(&world, &again).verdict.code, VERDICT_ACCEPTED);
    world_stop(&world);
}

/* While an alarm rings, the first sync after a start has only the first op, but all new rows. */
static void test_a_late_refusal_hides_no_second_call(void)
{
    struct world world;
    struct clerk clerk;
    struct queue_state state;
    start(&world, &clerk);
    struct intent take = {.kind = OP_QUEUE, .queue.id = "desk"};
    struct intent_answer taken = decide(&world, &take);
    struct intent again = of_staff(&clerk, OP_QUEUE_CALL, "", &taken.op), call = again;
    str_copy(call.work.to, sizeof call.work.to, QUEUE_TO_NEXT);
    submit(&world, 1, &call);
    CHECK(link_settle(&world.kiosks[1], &world.hub));
    submit(&world, 0, &take);
    submit(&world, 0, &call);
    CHECK(link_exchange(&world.kiosks[0], &world.hub, true));
    world.clock.wall += 20;
    submit(&world, 1, &again);
    CHECK(link_settle(&world.kiosks[1], &world.hub));
    submit(&world, 0, &(struct intent){.kind = OP_SOS});
    world_restart_kiosk(&world, 0);
    world_settle(&world);
    queue_read(world.kiosks[0].store, "desk", world.clock.wall, &state);
    CHECK_INT(state.called[0].called_at, world.clock.wall);
    world_stop(&world);
}

/* The kiosk's clock jumps ahead before it can measure the hub's again. */
static void test_no_number_is_taken_or_called_in_the_future(const char *to)
{
    struct world world;
    struct clerk clerk;
    struct queue_state state;
    start(&world, &clerk);
    world.clock.wall += HOUR_S;
    struct intent_answer taken =
        submit(&world, 0, &(struct intent){.kind = OP_QUEUE, .queue.id = "desk"});
    struct intent call = of_staff(&clerk, OP_QUEUE_CALL, "", &taken.op);
    str_copy(call.work.to, sizeof call.work.to, to);
    submit(&world, 0, &call);
    world.clock.wall -= HOUR_S;
    world_settle(&world);
    for (int i = 0; i < 3; i++) {
        queue_read(i < 2 ? world.kiosks[i].store : world.hub.store, "desk", world.clock.wall,
                   &state);
        CHECK_INT(state.called[0].taken_at, world.clock.wall);
        CHECK_INT(state.called[0].called_at, world.clock.wall);
    }
    world_stop(&world);
}

/* A kiosk gets them 60 at a time, and is told how many follow. */
static void test_every_session_can_be_called_off(void)
{
    enum { SERIES = 20, SESSIONS = (SERIES + 2) * OFF_DAYS };
    struct world world;
    struct clerk clerk;
    struct buf text = {0};
    size_t seen = 0;
    start(&world, &clerk);
    for (int i = 0; i < SERIES; i++) {
        buf_printf(&text,
                   ",[\"series\",\"s%d\",{\"id\":\"s%d\"," DAILY
                   "\"starts\":\"14:00\",\"ends\":\"15:00\"}]",
                   i, i);
    }
    fixture_publish_changed(world.hub.store, 3, NULL, NULL, text.data);
    struct desk desk = {.store = world.hub.store,
                        .env = &world.hub.env,
                        .now = world.clock.wall,
                        .member = clerk.member};
    for (int page = 0; page < 3; page++) {
        json_t *question = json_pack("{sssi}", "what", "sessions", "page", page);
        buf_clear(&text);
        desk_answer(&desk, question, &text);
        json_t *answer = json_loads(text.data, 0, NULL);
        seen += json_array_size(json_object_get(answer, "sessions"));
        CHECK_INT((int64_t)(json_array_size(json_object_get(answer, "sessions")) +
                            json_object_size(json_object_get(answer, "other_seats"))),
                  SESSIONS);
        CHECK_INT(json_integer_value(json_object_get(answer, "more")), SESSIONS - (int64_t)seen);
        json_decref(answer);
        json_decref(question);
    }
    CHECK_INT((int64_t)seen, SESSIONS);
    buf_fini(&text);
    world_stop(&world);
}

static struct intent_answer entrust(struct world *world, const char *ticket, const char *who,
                                    const char *phone)
{
    struct intent intent = {.kind = OP_ENTRUST, .person.json = "{\"name\":\"Wang Xiuying\"}"};
    str_copy(intent.move.ticket, sizeof intent.move.ticket, ticket);
    str_copy(intent.move.who, sizeof intent.move.who, who);
    str_copy(intent.person.phone, sizeof intent.person.phone, phone);
    return decide(world, &intent);
}

static enum reason collect(struct world *world, const struct clerk *clerk, const char *ticket,
                           const struct op_id *named)
{
    struct intent intent = of_staff(clerk, OP_COLLECT, ticket, named);
    return decide(world, &intent).verdict.reason;
}

static void test_only_who_was_named_collects(void)
{
    struct world world;
    struct clerk clerk;
    start(&world, &clerk);
    day_number today = day_of_instant(world.clock.wall);
    struct intent book = {.kind = OP_BOOK,
                          .book = {.session = "class.2026-11-25", .seats = 2},
                          .person = {.json = "{}", .phone = "13900001111"}};
    decide(&world, &book); /* somebody else fills the first date */
    str_copy(book.person.phone, sizeof book.person.phone, "13800002222");
    book.book.extras =
        (struct booking_extras){.dates = {{.day = today + 2}, {.day = today + 3}}, .dates_n = 2};
    struct intent_answer slip = decide(&world, &book);
    CHECK_INT(slip.verdict.code, VERDICT_ACCEPTED);
    CHECK_INT(slip.dates[0].code, VERDICT_REFUSED);
    CHECK_INT(slip.dates[2].code, VERDICT_ACCEPTED);
    CHECK_INT(entrust(&world, slip.ticket, NAMED_ADULT, "13900001111").verdict.reason,
              REASON_OTHER_PHONE);
    struct op_id former = entrust(&world, slip.ticket, NAMED_ADULT, "13800002222").op;
    entrust(&world, slip.ticket, NAMED_NOBODY, "13800002222");
    struct op_id child = entrust(&world, slip.ticket, NAMED_CHILD, "13800002222").op;
    struct op_id granny = entrust(&world, slip.ticket, NAMED_ADULT, "13800002222").op;

    static const char kept_sql[] = "SELECT min(erase_at) FROM envelope JOIN named USING(op)";
    int64_t kept_until = world_int(world.hub.store, kept_sql);
    struct slip_date dates[BOOKING_DATES_MAX];
    struct intent later = {.kind = OP_REBOOK, .move = {.session = "class.2026-11-29", .seats = 2}};
    CHECK_INT(query_dates(world.hub.store, slip.ticket, dates), 2);
    str_copy(later.move.ticket, sizeof later.move.ticket, dates[1].ticket);
    CHECK_INT(decide(&world, &later).verdict.code, VERDICT_ACCEPTED);
    CHECK_INT(world_int(world.hub.store, kept_sql), kept_until + 2 * DAY_S);

    world.clock.wall = instant_of_day(today + 2, 22 * HOUR_S);
    world_settle(&world);
    struct arena arena = {0};
    struct guest_row guest;
    struct named_row named[NAMED_MAX];
    CHECK_INT(guest_today(world.hub.store, "demo", world.clock.wall, &arena, &guest, 1), 1);
    const char *ticket = guest.ticket;
    CHECK_INT(collect_named(world.hub.store, ticket, &arena, named), 2);
    CHECK_INT(collect(&world, &clerk, ticket, &granny), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(work(&world, &clerk, OP_CHECK_IN, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(collect(&world, &clerk, ticket, &former), REASON_NOT_NAMED);
    CHECK_INT(collect(&world, &clerk, ticket, &child), REASON_NOT_NAMED);
    CHECK_INT(collect(&world, &clerk, ticket, &granny), REASON_NONE);
    CHECK_INT(collect(&world, &clerk, ticket, NULL), REASON_NOT_ALLOWED_NOW);
    arena_fini(&arena);
    world_stop(&world);
}

int main(void)
{
    test_numbers_without_a_network();
    test_a_new_letter_without_a_network();
    test_numbers_after_a_restore();
    test_two_clerks_call_one_number();
    test_a_late_refusal_hides_no_second_call();
    test_no_number_is_taken_or_called_in_the_future(QUEUE_TO_NEXT);
    test_no_number_is_taken_or_called_in_the_future("");
    test_every_session_can_be_called_off();
    test_only_who_was_named_collects();
    return check_done();
}
