/* Tests which changes put a resident on staff's list of people to notify, at a station that sends
 * no text messages. */
#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "features/booking/concerned.h"
#include "features/booking/guest.h"
#include "features/news/showings.h"
#include "features/resident_texts/stage.h"
#include "service/staff_api/guests.h"
#include "support/check.h"

#define FORMAT(...) arena_printf(&s->arena, __VA_ARGS__)
#define HAS(text, part) (strstr(text, part) != nullptr)

static struct desk make_desk(struct stage *s, const char *member)
{
    struct desk desk = {.store = s->store,
                        .env = &s->world.hub.env,
                        .keys = &s->world.hub.keys,
                        .now = s->world.clock.wall};
    CHECK(member_find(s->store, member, &desk.member));
    return desk;
}

static size_t count_rows(struct stage *s, const char *member)
{
    struct desk desk = make_desk(s, member);
    showings_catch_up(s->store, desk.keys);
    return guests_count_concerned(&desk);
}

static const char *ask_desk(struct stage *s, const char *question)
{
    struct desk desk = make_desk(s, "wang");
    SCOPED_BUF out = {};
    json_auto_t *json = json_loads(question, 0, nullptr);
    desk_answer(&desk, json, &out);
    return arena_strdup(&s->arena, out.data);
}

static const char *read_list(struct stage *s)
{
    return ask_desk(s, "{\"what\":\"concerned\"}");
}

static void tell_all(struct stage *s, const char *ticket)
{
    act(s, OP_TELL, ticket, ",\"note\":\"told\",\"to\":\"demo\"");
}

static void test_an_elder_has_one_row_for_four_pieces_of_news(struct stage *s)
{
    const char *repair = request(s, "repair", MOBILE, ""), *class = book(s, YOGA, MOBILE, "");
    act(s, OP_TAKE, repair, "");
    act(s, OP_REPLY, repair, ",\"note\":\"Which tap?\"");
    act(s, OP_REPLY, repair, ",\"note\":\"We bring a washer\"");
    act(s, OP_DONE, repair, ",\"note\":\"It is tight again\"");
    CHECK_INT(count_rows(s, "wang"), 0);
    set_session(s, OP_SESSION_OFF, YOGA);
    CHECK_INT(count_rows(s, "wang"), 1);
    const char *list = read_list(s);
    CHECK(HAS(list, "的取消了") && HAS(list, "办好了 · 有 2 条回复还没看") && !HAS(list, "tap"));
    const char *opened = ask_desk(s, FORMAT("{\"what\":\"open\",\"ticket\":\"%s\"}", class));
    CHECK(HAS(opened, "Which tap?") && HAS(opened, "a washer") && HAS(opened, "tight again"));
    tell_all(s, class);
    s->world.clock.wall = at(3, 9);
    CHECK_INT(count_rows(s, "wang"), 0);
    CHECK_INT(heard_find_news(s->store, repair), 0);
}

static void test_a_reply_after_the_list_was_read_stays(struct stage *s)
{
    const char *repair = request(s, "repair", MOBILE, "");
    act(s, OP_REPLY, repair, ",\"note\":\"one\"");
    s->world.clock.wall = at(1, 10);
    act(s, OP_REPLY, repair, ",\"note\":\"two\"");
    act(s, OP_TELL, repair, FORMAT(",\"note\":\"told\",\"seen_at\":%lld", (long long)at(1, 10)));
    s->world.clock.wall = at(2, 11);
    CHECK(HAS(read_list(s), "有 1 条回复还没看"));
}

static void test_who_gets_a_row_for_a_reply(struct stage *s)
{
    static const struct {
        const char *kind, *phone, *way;
        size_t rows;
    } cases[] = {{"repair", MOBILE, "", 1},      {"repair", MOBILE, "text", 1},
                 {"repair", "", "neighbour", 1}, {"repair", "", "", 0},
                 {"harm", MOBILE, "", 0},        {"meet", MOBILE, "", 0}};
    struct clerk clerk;
    hire_alone(&s->world, "li", MEMBER_GREETER, "demo", &clerk);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *ticket = request(s, cases[i].kind, cases[i].phone, cases[i].way);
        act(s, OP_REPLY, ticket, ",\"note\":\"x\"");
        CHECK_INT(count_rows(s, "wang"), 0);
        s->world.clock.wall += 4L * DAY_S;
        CHECK_INT(count_rows(s, "wang"), cases[i].rows);
        /* A clerk may read a request only until somebody else takes it. */
        CHECK_INT(count_rows(s, "li"), cases[i].rows);
        act(s, OP_TAKE, ticket, "");
        CHECK_INT(count_rows(s, "wang"), cases[i].rows);
        CHECK_INT(count_rows(s, "li"), 0);
        tell_all(s, ticket);
    }
}

static void test_a_visit_that_is_off_needs_no_number(struct stage *s)
{
    const char *ticket = request(s, "repair", "", "");
    act(s, OP_TAKE, ticket, "");
    act(s, OP_AGREE, ticket,
        FORMAT(",\"number\":%lld,\"until\":%lld,\"word\":\"1234\"", (long long)at(1, 14),
               (long long)at(1, 16)));
    tell_all(s, ticket);
    act(s, OP_DELAY, ticket, FORMAT(",\"number\":%lld,\"note\":\"x\"", (long long)at(9, 17)));
    CHECK(HAS(read_list(s), "原来约的 明天 14:00–16:00 取消了"));
    s->world.clock.wall = at(1, 16);
    CHECK_INT(count_rows(s, "wang"), 0);
}

static void plan_haircuts(struct stage *s, const char *ends)
{
    s->world.clock.wall++;
    fixture_publish_changed(
        s->store, ++s->revision, nullptr, nullptr,
        FORMAT(",[\"series\",\"hair\",{\"id\":\"hair\",\"station\":\"demo\",\"name\":\"理发\","
               "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"%s\",\"capacity\":2,"
               "\"opens_days\":14,\"waiting_max\":4,\"turn_minutes\":30}]",
               ends));
    world_hub_time(&s->world);
}

static void test_haircuts_that_end_earlier_are_no_news(struct stage *s)
{
    add_provider(s, TEXTS);
    plan_haircuts(s, "11:30");
    for (int i = 0; i < 3; i++) {
        (void)book(s, "hair.2026-11-27", FORMAT("1380000010%d", i), "");
    }
    plan_haircuts(s, "11:00");
    CHECK_INT(count_rows(s, "wang"), 0);
    CHECK_STR(send_now(s), "");
}

/* ---- a month ---- */

constexpr int MONTH_DAYS = 30;
constexpr int REQUESTS_A_DAY = 5;
constexpr int BOOKINGS_A_DAY = 20;

static bool happens(uint64_t *random, int percent)
{
    *random = *random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (int)((*random >> 33) % 100) < percent;
}

/* Sends a staff message to a ticket's holder. Half of the time the holder reads it, and so needs no
 * phone call. */
static void write_to(struct stage *s, uint64_t *random, enum op_kind kind, const char *ticket)
{
    act(s, kind, ticket, ",\"note\":\"x\"");
    if (happens(random, 50)) {
        heard_record(s->store, ticket, TERMS_ALL, s->world.clock.wall);
    }
}

static size_t ring_everybody(struct stage *s)
{
    struct concerned_row rows[BOOKINGS_A_DAY];
    size_t people = count_rows(s, "wang");
    while (concerned_list(s->store, "demo", s->world.clock.wall, rows, BOOKINGS_A_DAY) > 0 &&
           check_failures == 0) {
        tell_all(s, rows[0].ticket);
    }
    return people;
}

/* Simulates a month, and checks that the list of people to notify gets few rows a day. Each day has
 * 5 requests, 70 % of them with a phone number and each with 1.5 messages, and 20 bookings of which
 * 3 % change. Unchanged bookings make no rows, so the test leaves them out. */
static void test_a_month_has_few_rows_a_day(struct stage *s)
{
    const char *open[REQUESTS_A_DAY] = {nullptr};
    uint64_t random = 1;
    size_t rows = 0;
    for (int day = 1, person = 0; day <= MONTH_DAYS; day++) {
        s->world.clock.wall = at(day, 9);
        for (int i = 0; i < REQUESTS_A_DAY; i++) {
            if (open[i] != nullptr) {
                write_to(s, &random, OP_DONE, open[i]);
            }
            open[i] =
                request(s, "repair", happens(&random, 70) ? FORMAT("139%08d", person++) : "", "");
            act(s, OP_TAKE, open[i], "");
            if (happens(&random, 50)) {
                write_to(s, &random, OP_REPLY, open[i]);
            }
        }
        if (happens(&random, BOOKINGS_A_DAY * 3)) {
            char session[CONTENT_ID_SIZE];
            session_id_make("yoga", day_of_instant(at(day + 2, 0)), -1, session);
            (void)book(s, session, FORMAT("139%08d", person++), "");
            set_session(s, OP_SESSION_OFF, session);
        }
        s->world.clock.wall = at(day, 16);
        rows += ring_everybody(s);
    }
    printf("%.1f rows a day\n", (double)rows / MONTH_DAYS);
    CHECK(rows >= MONTH_DAYS && rows <= 5U * MONTH_DAYS);
}

/* ---- unanswered calls ---- */

#define UNREACHED ",\"note\":\"unreached\""

/* Tests that unanswered calls do not take a ticket's holder off the list of people to notify too
 * early. Each random history calls one holder eight times, with gaps of up to an hour. */
static void test_nobody_drops_off_untold(struct stage *s)
{
    constexpr int HISTORIES = 12;
    constexpr int CALLS_EACH = 8;
    static const instant gaps[] = {0, 2, 25L * MINUTE_S, HOUR_S - 2, HOUR_S - 1, HOUR_S};
    uint64_t random = 7;
    int folded = 0;
    for (int history = 0; history < HISTORIES; history++) {
        char session[CONTENT_ID_SIZE];
        s->world.clock.wall = at(3 * history, 9);
        session_id_make("yoga", day_of_instant(at(3 * history + 2, 0)), -1, session);
        const char *ticket = book(s, session, MOBILE, "");
        set_session(s, OP_SESSION_OFF, session);
        instant counted_at = 0;
        int counted = 0;
        for (int call = 0; call < CALLS_EACH; call++) {
            (void)happens(&random, 0);
            s->world.clock.wall += gaps[(random >> 33) % (sizeof gaps / sizeof gaps[0])];
            act(s, OP_TELL, ticket, UNREACHED);
            if (s->world.clock.wall - counted_at >= HOUR_S) {
                counted_at = s->world.clock.wall;
                counted++;
            }
            const char *list = read_list(s);
            CHECK(HAS(list, ticket));
            CHECK_INT(HAS(list, "\"is_folded\":1"), counted >= 3);
            CHECK_INT(count_rows(s, "wang"), counted < 3);
            CHECK_INT(guest_list_unaware(s->store, session, &s->arena)->is_given_up, counted >= 3);
        }
        struct heard_try *tries = nullptr;
        CHECK_INT(heard_list_tries(s->store, ticket, &s->arena, &tries), CALLS_EACH);
        s->world.clock.wall = at(3 * history + 2, 9);
        CHECK(HAS(read_list(s), ticket));
        s->world.clock.wall = at(3 * history + 2, 23);
        /* A holder with fewer than three counted calls stays listed after the session, and is owed
         * an apology. */
        CHECK_INT(HAS(read_list(s), ticket), counted < 3);
        folded += counted >= 3;
        tell_all(s, ticket);
        CHECK(guest_list_unaware(s->store, session, &s->arena) == nullptr);
    }
    CHECK(folded > 0 && folded < HISTORIES);
}

static void test_a_result_stays_folded_until_it_is_told(struct stage *s)
{
    const char *repair = request(s, "repair", MOBILE, "");
    act(s, OP_TAKE, repair, "");
    act(s, OP_DONE, repair, ",\"note\":\"x\"");
    for (int day = 2; day < 5; day++) {
        s->world.clock.wall = at(day, 10);
        act(s, OP_TELL, repair, UNREACHED);
    }
    s->world.clock.wall = at(20, 10);
    CHECK(HAS(read_list(s), "\"is_folded\":1"));
    /* A further change moves the resident out of the collapsed part of the list of people to
     * notify, and the one call appears in the history of both tickets. */
    const char *class = book(s, "yoga.2026-12-16", MOBILE, "");
    set_session(s, OP_SESSION_OFF, "yoga.2026-12-16");
    CHECK(HAS(read_list(s), repair) && !HAS(read_list(s), "\"is_folded\":1"));
    tell_all(s, class);
    CHECK(!HAS(read_list(s), repair));
    const char *matter = ask_desk(s, FORMAT("{\"what\":\"matter\",\"ticket\":\"%s\"}", repair));
    const char *tried = strstr(matter, "\"tell_unreached\"");
    CHECK(tried != nullptr && HAS(tried, "\"tell_told\""));
}

/* ---- handing calls over ---- */

static bool may_open(struct stage *s, const char *member, const char *ticket)
{
    struct right_matter matter;
    struct desk desk = make_desk(s, member);
    return member_matter(s->store, &desk.member, ticket, &matter) &&
           member_may(desk.member.role, RIGHT_OPEN_REQUEST, &matter);
}

static size_t count_own_calls(struct stage *s, const char *member)
{
    SCOPED_FREE struct concerned_row *rows = nullptr;
    return guest_list_own_calls(s->store, member, s->world.clock.wall, &rows);
}

/* A greeter may open only her own requests, so the calls that she still owes residents must be
 * passed on at a hand-over. A kiosk hands over all of them at once, and a browser one row at a
 * time. */
static void test_the_call_about_a_closed_request_is_handed_over(struct stage *s)
{
    struct clerk li, zhao;
    hire_alone(&s->world, "li", MEMBER_GREETER, "demo", &li);
    hire_alone(&s->world, "zhao", MEMBER_GREETER, "demo", &zhao);
    for (int is_by_row = 0; is_by_row < 2; is_by_row++) {
        const char *ticket = request(s, "repair", MOBILE, "");
        const char *own = FORMAT("\"ticket\":\"%s\",\"by\":\"li\"", ticket);
        submit(s, OP_TAKE, FORMAT("{%s}", own), nullptr);
        submit(s, OP_DONE, FORMAT("{%s,\"note\":\"x\"}", own), nullptr);
        CHECK_INT(count_own_calls(s, "li"), 1);
        CHECK(!may_open(s, "zhao", ticket));
        if (is_by_row) {
            submit(s, OP_CALL_BACK, FORMAT("{%s,\"result\":\"passed\",\"to\":\"zhao\"}", own),
                   nullptr);
        } else {
            submit(s, OP_HAND_OVER, "{\"by\":\"li\",\"to\":\"zhao\"}", nullptr);
        }
        CHECK(count_own_calls(s, "li") == 0 && count_own_calls(s, "zhao") == 1);
        s->world.clock.wall += 4L * DAY_S;
        CHECK_INT(count_rows(s, "zhao"), 1);
        tell_all(s, ticket);
        CHECK(count_own_calls(s, "zhao") == 0 && !may_open(s, "zhao", ticket));
    }
}

/* ---- reopening ---- */

static void test_whoever_was_told_done_hears_of_a_reopening(struct stage *s)
{
    for (int i = 0; i < 4; i++) {
        bool is_by_staff = i % 2 == 0, was_told = i < 2;
        const char *lead = request(s, "repair", MOBILE, "");
        const char *other = request(s, "repair", "13800000002", "");
        act(s, OP_MERGE, other, FORMAT(",\"into\":\"%s\"", lead));
        act(s, OP_TAKE, lead, "");
        act(s, OP_DONE, lead, ",\"note\":\"x\"");
        tell_all(s, lead);
        if (was_told) {
            tell_all(s, other);
        }
        if (is_by_staff) {
            act(s, OP_REDO, lead, ",\"note\":\"x\"");
        } else {
            submit(s, OP_REOPEN, FORMAT("{\"ticket\":\"%s\"}", lead), nullptr);
        }
        CHECK_INT((heard_find_news(s->store, other) & TERM_STATE) != 0, was_told);
        CHECK_INT(heard_find_news(s->store, lead) != 0, is_by_staff);
        s->world.clock.wall += 4L * DAY_S;
        CHECK_INT(HAS(read_list(s), "还没办好，驿站在重新办"), was_told || is_by_staff);
        tell_all(s, lead);
        tell_all(s, other);
    }
}

static size_t count_anew(struct stage *s, const char *member)
{
    struct desk desk = make_desk(s, member);
    SCOPED_FREE struct concerned_row *rows = nullptr;
    size_t n = guest_changed(s->store, desk.member.station, desk.now, &rows);
    n = guest_count_people(rows, guest_keep_untold(s->store, &desk.member, rows, n));
    return n;
}

/* Counting the people to notify caches a long list across commits, and must still be right after
 * each change. The clock stands still, so the cache never expires by time. */
static void test_a_long_list_is_counted_right_after_each_change(struct stage *s)
{
    constexpr int PEOPLE = 90;
    constexpr int MOVES = 6;
    const char *tickets[PEOPLE];
    struct clerk clerk;
    hire_alone(&s->world, "li", MEMBER_OFFICER, "demo", &clerk);
    for (int i = 0; i < PEOPLE; i++) {
        tickets[i] = request(s, "repair", FORMAT("139%08d", i), "");
        act(s, OP_REPLY, tickets[i], ",\"note\":\"x\"");
    }
    s->world.clock.wall += 4L * DAY_S;
    CHECK_INT(count_rows(s, "wang"), PEOPLE);
    for (int i = 0; i < 5 * MOVES; i++) {
        if (i % MOVES == 0) {
            (void)request(s, "repair", FORMAT("138%08d", i), "");
        } else if (i % MOVES == 1) {
            tell_all(s, tickets[i]);
        } else if (i % MOVES == 2) {
            act(s, OP_TAKE, tickets[i], "");
        } else if (i % MOVES == 3) { /* The resident looks at the ticket, which makes no op. */
            CHECK_INT(store_begin(s->store), OK);
            heard_record(s->store, tickets[i], TERM_REPLIES, s->world.clock.wall);
            CHECK_INT(store_commit(s->store), OK);
        } else if (i % MOVES == 4) {
            act(s, OP_TRANSFER, tickets[i], ",\"note\":\"x\",\"to\":\"li\"");
        } else {
            act(s, OP_WITHDRAW, tickets[i], "");
        }
        CHECK_INT(count_rows(s, "wang"), count_anew(s, "wang"));
        CHECK_INT(count_rows(s, "li"), count_anew(s, "li"));
    }
    CHECK_INT(count_rows(s, "wang"), PEOPLE - 15);
}

int main(void)
{
    void (*const tests[])(struct stage *s) = {test_an_elder_has_one_row_for_four_pieces_of_news,
                                              test_a_reply_after_the_list_was_read_stays,
                                              test_who_gets_a_row_for_a_reply,
                                              test_a_visit_that_is_off_needs_no_number,
                                              test_haircuts_that_end_earlier_are_no_news,
                                              test_a_month_has_few_rows_a_day,
                                              test_nobody_drops_off_untold,
                                              test_a_result_stays_folded_until_it_is_told,
                                              test_the_call_about_a_closed_request_is_handed_over,
                                              test_whoever_was_told_done_hears_of_a_reopening,
                                              test_a_long_list_is_counted_right_after_each_change};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct stage stage;
        start(&stage, 0);
        tests[i](&stage);
        stop(&stage);
    }
    return check_done();
}
