/* Tests that the list of people to notify compares the present facts with what each person was last
 * told. */
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/booking/concerned.h"
#include "features/booking/guest.h"
#include "features/booking/session_off.h"
#include "features/resident_texts/stage.h"
#include "support/check.h"

#define TOLD ",\"note\":\"told\""
#define UNREACHED ",\"note\":\"unreached\""

/* Publishes content with one daily event, yoga, at this time and place. `more` is JSON with further
 * content objects. */
static void plan(struct stage *s, const char *starts, const char *where, const char *more)
{
    s->world.clock.wall++;
    fixture_publish_changed(
        s->store, ++s->revision, nullptr, nullptr,
        arena_printf(&s->arena,
                     ",[\"series\",\"yoga\",{\"id\":\"yoga\",\"station\":\"demo\",\"capacity\":1,"
                     "\"repeat\":{\"every\":\"day\"},\"starts\":\"%s\",\"ends\":\"18:00\","
                     "\"opens_days\":14,\"party_max\":1,\"waiting_max\":6,\"name\":\"瑜伽\","
                     "\"where\":\"%s\",\"contact\":{\"phone\":\"optional\"}}]%s",
                     starts, where, more));
    world_hub_time(&s->world);
}

static const char *change(struct stage *s, const char *date, const char *more)
{
    return arena_printf(&s->arena,
                        ",[\"change\",\"c\",{\"id\":\"c\",\"station\":\"demo\",\"session\":\"" YOGA
                        "\",\"date\":\"%s\",\"starts\":\"10:00\",\"ends\":\"18:00\","
                        "\"why\":\"W\"%s}]",
                        date, more);
}

static struct concerned_row the_one(struct stage *s)
{
    struct concerned_row rows[2] = {{.seats = 0}};
    CHECK_INT(concerned_list(s->store, "demo", s->world.clock.wall, rows, 2), 1);
    return rows[0];
}

static void test_a_move_is_taken_back(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    plan(s, "15:00", "大厅", "");
    act(s, OP_TELL, ticket, TOLD);
    plan(s, "10:00", "大厅", "");
    CHECK_INT(the_one(s).known.comes_at, at(3, 15));
    CHECK_INT(the_one(s).truth.starts_at, at(3, 10));
    act(s, OP_TELL, ticket, UNREACHED);
    CHECK_INT(the_one(s).known.comes_at, at(3, 15));
    CHECK_STR(the_one(s).result, "unreached");
    plan(s, "15:00", "大厅", "");
    CHECK_INT(to_phone(s), 0);
    set_session(s, OP_SESSION_OFF, YOGA);
    CHECK_INT(the_one(s).known.comes_at, at(3, 15));
    act(s, OP_TELL, ticket, TOLD);
    set_session(s, OP_SESSION_ON, YOGA);
    act(s, OP_TELL, ticket, UNREACHED);
    CHECK(the_one(s).truth.off == TERMS_ON);
}

static void test_a_text_to_a_mistyped_number_tells_nobody(struct stage *s)
{
    (void)book(s, YOGA, MOBILE, "");
    plan(s, "15:00", "大厅", "");
    CHECK(strstr(send_now(s), MOBILE) != nullptr);
    CHECK_INT(to_phone(s), 0);
    s->world.clock.wall++;
    s->tickets--; /* The next op is about the same ticket. */
    (void)visit(s, OP_CONTACT, "\"by\":\"li\"", "13900000002", "");
    world_hub_time(&s->world);
    CHECK_INT(the_one(s).truth.starts_at, at(3, 15));
    set_session(s, OP_SESSION_OFF, YOGA);
    const char *sent = send_now(s);
    CHECK(strstr(sent, "13900000002") != nullptr && strstr(sent, MOBILE) == nullptr);
    CHECK_INT(to_phone(s), 0);
}

static void test_a_call_from_an_old_page(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    plan(s, "15:00", "大厅", "");
    const char *old =
        arena_printf(&s->arena, TOLD ",\"seen_at\":%lld", (long long)s->world.clock.wall);
    plan(s, "16:00", "大厅", "");
    act(s, OP_TELL, ticket, old);
    CHECK_INT(the_one(s).known.comes_at, at(3, 15));
    CHECK_STR(the_one(s).result, "");
    act(s, OP_TELL, ticket, TOLD);
    CHECK_INT(to_phone(s), 0);
}

static void test_one_call_for_one_person(struct stage *s)
{
#define ADVICE(starts)                                                                               \
    ",[\"series\",\"advice\",{\"id\":\"advice\",\"station\":\"demo\",\"capacity\":1,\"name\":\"A\"," \
    "\"repeat\":{\"every\":\"day\"},\"starts\":\"" starts                                            \
    "\",\"ends\":\"18:00\",\"opens_days\":14,"                                                       \
    "\"confidential\":true}]"
    plan(s, "10:00", "大厅", ADVICE("10:00"));
    const char *first = book(s, YOGA, MOBILE, "");
    const char *secret = book(s, "advice.2026-11-28", MOBILE, "");
    (void)book(s, "yoga.2026-12-04", MOBILE, "");
    plan(s, "15:00", "大厅", ADVICE("15:00"));
    const char *old = arena_printf(&s->arena, TOLD ",\"to\":\"*\",\"seen_at\":%lld",
                                   (long long)s->world.clock.wall);
    plan(s, "16:00", "大厅", ADVICE("15:00"));
    act(s, OP_TELL, first, old);
    CHECK_INT(to_phone(s), 3);
    /* When a kiosk of an earlier release records that a resident was told, that covers only one
     * booking, because that kiosk shows one at a time. */
    act(s, OP_TELL, first, TOLD);
    CHECK_INT(to_phone(s), 2);
    act(s, OP_TELL, first, TOLD ",\"to\":\"demo\"");
    CHECK_STR(the_one(s).ticket, secret);
}

static void test_a_place_after_a_move(struct stage *s)
{
    const char *first = book(s, YOGA, "13800000002", ""), *second = book(s, YOGA, MOBILE, "");
    plan(s, "15:00", "大厅", "");
    act(s, OP_TELL, second, TOLD);
    act(s, OP_CANCEL, first, "");
    CHECK_STR(the_one(s).ticket, second);
    CHECK_INT(the_one(s).known.state, TERMS_WAITING);
    act(s, OP_TELL, second, TOLD);
    CHECK_INT(to_phone(s), 0);
}

static void test_the_session_passes(struct stage *s)
{
    book(s, YOGA, MOBILE, "");
    plan(s, "10:00", "大厅", change(s, "2026-11-25", ""));
    CHECK_STR(send_at(s, at(2, 9)), "");
    CHECK(!the_one(s).is_over); /* The resident still expects to come tomorrow. */
    CHECK_STR(send_at(s, at(4, 9)), "");
    CHECK(the_one(s).is_over);
    CHECK_STR(send_at(s, at(20, 9)), "");
    CHECK(the_one(s).is_over);
    CHECK_STR(send_at(s, at(40, 9)), ""); /* By now the resident's phone number is erased. */
    CHECK_INT(to_phone(s), 0);
}

static void test_three_unanswered_calls(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    plan(s, "15:00", "大厅", "");
    for (int i = 0; i < 3; i++) {
        CHECK(!the_one(s).is_folded);
        act(s, OP_TELL, ticket, UNREACHED);
        s->world.clock.wall += HOUR_S;
    }
    CHECK(the_one(s).is_folded);
    plan(s, "16:00", "大厅", "");
    CHECK(!the_one(s).is_folded);
    CHECK_INT(the_one(s).known.comes_at, at(3, 10));
}

static void test_another_place(struct stage *s)
{
    book(s, YOGA, MOBILE, "");
    plan(s, "10:00", "大厅", change(s, "2026-11-28", ",\"where\":\"二楼教室\""));
    CHECK((the_one(s).news & TERM_PLACE) != 0);
    CHECK_STR(send_now(s), "text " MOBILE " session_relocated 瑜伽 11月28日 10:00 二楼教室");
    CHECK_INT(to_phone(s), 0);
    /* A provider may cut a long place name short, so staff must still tell the resident. */
    plan(s, "10:00", "剧团小院排练厅", change(s, "2026-11-28", ""));
    CHECK_STR(send_now(s), "text " MOBILE " session_relocated 瑜伽 11月28日 10:00 剧团小院排练厅");
    CHECK((the_one(s).news & TERM_PLACE) != 0);
}

static void test_the_place_changes_while_it_is_off(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    set_session(s, OP_SESSION_OFF, YOGA);
    act(s, OP_TELL, ticket, TOLD);
    plan(s, "10:00", "广场", "");
    CHECK_INT(to_phone(s), 0);
    set_session(s, OP_SESSION_ON, YOGA);
    CHECK((the_one(s).news & TERM_PLACE) != 0);
}

static void test_a_kiosk_that_shows_the_usual_place(struct stage *s)
{
    plan(s, "10:00", "大厅", change(s, "2026-11-27", ",\"where\":\"广场\""));
    visit(s, OP_BOOK, "\"session\":\"" YOGA "\",\"seats\":1,\"pool\":\"hub\",\"where\":\"广场\"",
          "13800000002", "");
    const char *misled = book(s, YOGA, MOBILE, "");
    CHECK_STR(the_one(s).ticket, misled);
    plan(s, "10:00", "大厅", "");
    CHECK(!str_equal(the_one(s).ticket, misled));
}

static void test_a_kiosk_lists_a_later_session_that_is_booked(struct stage *s)
{
    struct coming_session *all = nullptr;
    instant now = s->world.clock.wall;
    size_t week = session_off_coming(s->store, "demo", now, &s->arena, &all);
    book(s, "yoga.2026-12-04", MOBILE, "");
    size_t n = session_off_with_later(s->store, "demo", now, &s->arena, &all);
    CHECK_INT(n, week + 1);
    CHECK_STR(all[n - 1].id, "yoga.2026-12-04");
}

/* Sends the text that is due, and gets this reply about it a minute later. */
static void text_and_learn(struct stage *s, enum messaging_pickup reply)
{
    s->reply = reply;
    CHECK(str_starts(send_now(s), "text " MOBILE));
    CHECK_INT(to_phone(s), 0);
    CHECK_STR(send_at(s, s->world.clock.wall + MINUTE_S), "text " MOBILE " ?");
}

static void test_an_undelivered_text_tells_nobody(struct stage *s)
{
    const char *ticket = book(s, YOGA, MOBILE, "");
    plan(s, "15:00", "大厅", "");
    text_and_learn(s, MESSAGING_UNDELIVERED);
    CHECK_INT(the_one(s).known.comes_at, at(3, 10));
    CHECK_STR(the_one(s).result, "undelivered");
    CHECK_STR(send_at(s, at(0, 10)), "");
    act(s, OP_TELL, ticket, TOLD);

    /* The session is back at the time on the slip, but the resident still believes the changed time
     * that staff gave. */
    plan(s, "10:00", "大厅", "");
    text_and_learn(s, MESSAGING_UNDELIVERED);
    CHECK_INT(the_one(s).known.comes_at, at(3, 15));

    plan(s, "11:00", "大厅", "");
    text_and_learn(s, MESSAGING_DELIVERED);
    plan(s, "12:00", "大厅", "");
    text_and_learn(s, MESSAGING_FORBIDDEN);
    CHECK_STR(send_at(s, at(0, 11)), "");
    CHECK_INT(to_phone(s), 0);

    /* Staff reach the resident before the text's failure is reported. */
    set_session(s, OP_SESSION_OFF, YOGA);
    text_and_learn(s, MESSAGING_PENDING);
    act(s, OP_TELL, ticket, TOLD);
    s->reply = MESSAGING_UNDELIVERED;
    CHECK_STR(send_at(s, at(0, 12)), "text " MOBILE " ?");
    CHECK_INT(to_phone(s), 0);
}

int main(void)
{
    const struct {
        void (*run)(struct stage *s);
        int ways;
    } tests[] = {{test_a_move_is_taken_back, 0},
                 {test_a_call_from_an_old_page, 0},
                 {test_one_call_for_one_person, 0},
                 {test_a_place_after_a_move, 0},
                 {test_the_session_passes, 0},
                 {test_three_unanswered_calls, 0},
                 {test_another_place, TEXTS},
                 {test_a_text_to_a_mistyped_number_tells_nobody, TEXTS},
                 {test_an_undelivered_text_tells_nobody, TEXTS},
                 {test_the_place_changes_while_it_is_off, 0},
                 {test_a_kiosk_that_shows_the_usual_place, 0},
                 {test_a_kiosk_lists_a_later_session_that_is_booked, 0}};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct stage stage;
        char difference[256];
        bool is_same = false;
        start(&stage, tests[i].ways);
        plan(&stage, "10:00", "大厅", "");
        tests[i].run(&stage);
        size_t before = to_phone(&stage);
        CHECK_INT(store_rebuild(stage.store, &is_same, difference, sizeof difference), OK);
        CHECK_STR(difference, "");
        CHECK_INT(to_phone(&stage), before);
        stop(&stage);
    }
    return check_done();
}
