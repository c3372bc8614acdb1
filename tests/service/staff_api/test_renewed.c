/* A badge that is made anew, and a member who is ended: what was done before counts, what lies at
 * terminals for the time without a network is opened by the new badge. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/records/query.h"
#include "service/staff_api/copy.h"
#include "service/staff_api/desk.h"
#include "support/check.h"
#include "support/hire.h"

static void pass(struct world *world, int64_t s)
{
    world->clock.wall += s;
    world->clock.mono_ms += s * 1000;
}

/* The terminal has no network and has not heard that the badge was renewed. */
static void test_offline(void)
{
    static const struct {
        int64_t after_s;
        enum verdict_code code;
    } times[] = {{-HOUR_S, VERDICT_ACCEPTED},
                 {HOUR_S, VERDICT_ACCEPTED},
                 {MEMBER_FORMER_KEY_S - HOUR_S, VERDICT_ACCEPTED},
                 {MEMBER_FORMER_KEY_S + HOUR_S, VERDICT_REFUSED}};
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        struct world world;
        struct clerk li, renewed;
        struct verdict there;
        struct op_id op;
        char ticket[TICKET_SIZE];
        world_start(&world, 1);
        hire(&world, "li", MEMBER_GREETER, "demo", &li);
        file(&world, ticket);
        pass(&world, 2 * HOUR_S);
        if (times[i].after_s < 0) {
            op = work_there(&world, &li, OP_TAKE, ticket, "", &there);
            pass(&world, -times[i].after_s);
            hire_alone(&world, "li", MEMBER_GREETER, "demo", &renewed);
        } else {
            hire_alone(&world, "li", MEMBER_GREETER, "demo", &renewed);
            pass(&world, times[i].after_s);
            op = work_there(&world, &li, OP_TAKE, ticket, "", &there);
        }
        CHECK_INT(there.code, VERDICT_PROVISIONAL);
        pass(&world, DAY_S);
        world_settle(&world);
        struct verdict verdict = work_verdict(&world, &op);
        CHECK_INT(verdict.code, times[i].code);
        CHECK_INT(verdict.reason,
                  times[i].code == VERDICT_ACCEPTED ? REASON_NONE : REASON_NOT_PROVEN);
        /* Since it has heard, the new badge alone counts. */
        CHECK_INT(work(&world, &renewed, OP_DONE, ticket, "N").code, times[i].code);
        world_stop(&world);
    }
}

/* What the hub once took it takes again, whatever key it bears; at its own page only the present
 * one will do. */
static void test_ever(void)
{
    struct world world;
    struct clerk li, second, third;
    struct member who;
    world_start(&world, 1);
    hire(&world, "li", MEMBER_GREETER, "demo", &li);
    pass(&world, DAY_S);
    hire(&world, "li", MEMBER_GREETER, "demo", &second);
    pass(&world, 30 * (int64_t)DAY_S);
    hire(&world, "li", MEMBER_GREETER, "demo", &third);
    const struct clerk *all[] = {&li, &second, &third};
    for (int i = 0; i < 3; i++) {
        struct buf body = {0};
        struct op op = {.id = {{1}}, .kind = "take", .kiosk = "demo-1"};
        buf_puts(&body, "{\"by\":\"li\"}");
        member_sign(&all[i]->keys, &op.id, op.kiosk, op.kind, &body);
        op.body = body.data;
        CHECK(desk_prove_op(world.hub.store, &op, DESK_EVER, &who));
        CHECK_INT(desk_prove_op(world.hub.store, &op, world.clock.wall, &who), i > 0);
        CHECK_INT(desk_prove_op(world.hub.store, &op, DESK_NOW, &who), i == 2);
        buf_fini(&body);
    }
    world_stop(&world);
}

/* Who was ended has done what they did before; what they do at a terminal that has not heard is
 * nothing. */
static void test_ended(void)
{
    struct world world;
    struct clerk li;
    struct verdict there;
    char first[TICKET_SIZE], second[TICKET_SIZE];
    world_start(&world, 1);
    hire(&world, "li", MEMBER_GREETER, "demo", &li);
    file(&world, first);
    file(&world, second);
    pass(&world, HOUR_S);
    struct op_id before = work_there(&world, &li, OP_TAKE, first, "", &there);
    pass(&world, HOUR_S);
    hire_end(&world, "li");
    pass(&world, HOUR_S);
    struct op_id after = work_there(&world, &li, OP_TAKE, second, "", &there);
    CHECK_INT(there.code, VERDICT_PROVISIONAL);
    struct op_id read = work_there(&world, &li, OP_OPEN, first, "N", &there);
    CHECK_INT(there.code, VERDICT_PROVISIONAL);
    pass(&world, HOUR_S);
    world_settle(&world);
    CHECK_INT(work_verdict(&world, &before).code, VERDICT_ACCEPTED);
    CHECK_INT(work_verdict(&world, &after).reason, REASON_NO_RIGHT);
    CHECK_INT(work_verdict(&world, &read).code, VERDICT_REFUSED);
    /* Staff hear that the one stands open; of what was read there is nothing to say. */
    struct dispute disputes[4];
    CHECK_INT((int64_t)query_disputes(world.kiosks[0].store, 0, disputes, 4), 1);
    CHECK_STR(disputes[0].kind, "take");
    /* By now the terminal itself knows. */
    work_there(&world, &li, OP_TAKE, second, "", &there);
    CHECK_INT(there.reason, REASON_NO_RIGHT);
    world_settle(&world);
    world_stop(&world);
}

/* The phone number as this member reads it at the terminal without a network; "": not at all. */
static const char *read_copy(struct world *world, const struct clerk *clerk, const char *ticket)
{
    static char phone[16];
    struct arena arena = {0};
    struct buf copy = {0};
    size_t len = 0;
    phone[0] = '\0';
    buf_puts(&copy, "{\"is\":1");
    if (copy_put(world->kiosks[0].store, ticket, clerk->member.id, &copy)) {
        buf_putc(&copy, '}');
        json_t *json = json_loads(copy.data, 0, NULL);
        const char *plain =
            copy_open(&clerk->keys, json_string_value(json_object_get(json, "box")),
                      json_string_value(json_object_get(json, "key")), &arena, &len);
        json_t *person = plain != NULL ? json_loadb(plain, len, 0, NULL) : NULL;
        const char *said = json_string_value(json_object_get(person, "phone"));
        str_copy(phone, sizeof phone, said != NULL ? said : "");
        json_decref(person);
        json_decref(json);
    }
    buf_fini(&copy);
    arena_fini(&arena);
    return phone;
}

static void test_copies(void)
{
    struct world world;
    struct clerk li, renewed, wang;
    char ticket[TICKET_SIZE];
    world_start(&world, 2);
    hire(&world, "li", MEMBER_GREETER, "demo", &li);
    file(&world, ticket);
    CHECK_STR(read_copy(&world, &li, ticket), "13800005678");
    hire(&world, "li", MEMBER_GREETER, "demo", &renewed);
    CHECK_STR(read_copy(&world, &renewed, ticket), "13800005678");
    CHECK_STR(read_copy(&world, &li, ticket), "");
    /* Likewise for who is new, and no more for who was ended. */
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    CHECK_STR(read_copy(&world, &wang, ticket), "13800005678");
    hire_end(&world, "li");
    world_settle(&world);
    CHECK_STR(read_copy(&world, &renewed, ticket), "");
    CHECK_STR(read_copy(&world, &wang, ticket), "13800005678");
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM desk_copy WHERE is_old = 1"),
              0);
    world_stop(&world);
}

int main(void)
{
    test_offline();
    test_ever();
    test_ended();
    test_copies();
    return check_done();
}
