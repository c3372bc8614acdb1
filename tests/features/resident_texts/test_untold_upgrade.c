/* Tests that after the migration to database format 56, the list of people to notify has what
 * release 0.8 knew to be untold, and nothing else. The test makes the ticket events with today's
 * code, and writes the rows that 0.8 kept beside them. */
#include "base/str.h"
#include "core/migrations/migrations.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "features/booking/concerned.h"
#include "features/resident_texts/stage.h"
#include "support/check.h"

#define FORMAT(...) arena_printf(&s->arena, __VA_ARGS__)

static void upgrade(struct stage *s, const char *rows_of_0_8)
{
    db_script(s->store->db, "DROP TABLE holder_terms; DROP TABLE former_terms;"
                            "DROP TABLE session_place; DROP TABLE telling");
    db_script(s->store->db, format_34_heard);
    db_script(s->store->db, rows_of_0_8);
    db_script(s->store->db, format_56_news);
    db_script(s->store->db, format_58_tellings);
    CHECK_INT(db_status(s->store->db), OK);
}

static const char *item(struct stage *s, int n, const char *kind, const char *ticket)
{
    return FORMAT("INSERT INTO staff_item(n, at, kind, ref, detail) VALUES(%d, 1, '%s', '%s',"
                  " '2026-11-%d 10:00');",
                  1000 + n, kind, ticket, 27 + n % 10);
}

static void test_earlier_calls_enter_the_history(struct stage *s)
{
    struct heard_try *tries = nullptr;
    const char *ticket = book(s, YOGA, MOBILE, "");
    set_session(s, OP_SESSION_OFF, YOGA);
    act(s, OP_TELL, ticket, ",\"note\":\"unreached\"");
    act(s, OP_TELL, ticket, ",\"note\":\"told\"");
    upgrade(s, "SELECT 1");
    CHECK_INT(heard_list_tries(s->store, ticket, &s->arena, &tries), 2);
    CHECK_STR(FORMAT("%s %s %s", tries[0].result, tries[1].result, tries[1].member),
              "told unreached wang");
}

static void test_bookings(struct stage *s)
{
    struct concerned_row rows[8];
    const char *untold = book(s, YOGA, MOBILE, ""),
               *told = book(s, "yoga.2026-11-28", LANDLINE, "");
    const char *off = book(s, "yoga.2026-11-29", "13800000003", "");
    publish(s, "15:00");
    act(s, OP_TELL, told, ",\"note\":\"told\"");
    set_session(s, OP_SESSION_OFF, "yoga.2026-11-29");
    const char *leaves = book(s, "yoga.2026-11-30", "13800000004", "");
    const char *promoted = book(s, "yoga.2026-11-30", "13800000005", "");
    (void)book(s, "yoga.2026-12-01", "13800000006", "");
    act(s, OP_CANCEL, leaves, "");
    upgrade(s, FORMAT("%s%s%s%s", item(s, 0, "changed", untold), item(s, 1, "changed", told),
                      item(s, 2, "changed", off), item(s, 3, "promoted", promoted)));
    CHECK_INT(concerned_list(s->store, "demo", s->world.clock.wall, rows, 8), 3);
    CHECK((rows[0].news & TERM_TIME) != 0);
    CHECK_INT(rows[0].known.comes_at, at(3, 10));
    CHECK_INT(rows[1].news, TERM_OFF);
    CHECK_INT(rows[2].news, TERM_STATE);
    publish(s, "16:00");
    struct heard heard;
    CHECK(heard_read(s->store, told, &heard));
    CHECK_INT(heard.known.comes_at, at(4, 15));
}

static void test_replies(struct stage *s)
{
    const char *unread = request(s, "repair", MOBILE, ""), *read = request(s, "repair", MOBILE, "");
    const char *done = request(s, "repair", MOBILE, "");
    act(s, OP_REPLY, unread, ",\"note\":\"x\"");
    act(s, OP_REPLY, read, ",\"note\":\"x\"");
    act(s, OP_TAKE, done, "");
    act(s, OP_DONE, done, ",\"note\":\"x\"");
    upgrade(s,
            FORMAT("INSERT INTO stage(tbl, key, deleted, body) VALUES('seen_reply', '%s', 0, '1')",
                   read));
    act(s, OP_TAKE, unread, "");
    s->world.clock.wall = at(7, 9);
    CHECK_INT(heard_find_news(s->store, unread), TERM_REPLIES);
    CHECK_INT(heard_find_news(s->store, read) | heard_find_news(s->store, done), 0);
    CHECK_INT(to_phone(s), 0);
}

static void test_texts(struct stage *s)
{
    add_provider(s, TEXTS);
    const char *repair = request(s, "repair", MOBILE, "");
    const char *sent = book(s, YOGA, "13800000002", "");
    act(s, OP_TAKE, repair, "");
    act(s, OP_AGREE, repair,
        FORMAT(",\"number\":%lld,\"until\":%lld,\"word\":\"1234\"", (long long)at(1, 14),
               (long long)at(1, 16)));
    (void)send_now(s);
    set_session(s, OP_SESSION_OFF, YOGA);
    CHECK(str_starts(send_as(s, MESSAGING_UNKNOWN), "text 13800000002 session_off"));
    s->world.clock.wall = at(0, 21);
    act(s, OP_DELAY, repair, FORMAT(",\"number\":%lld,\"note\":\"x\"", (long long)at(9, 17)));
    upgrade(s, item(s, 0, "changed", sent));
    act(s, OP_TELL, sent, ",\"note\":\"later\"");
    CHECK_STR(send_at(s, at(1, 8)), "text " MOBILE " visit_off 报修");
    CHECK_INT(to_phone(s), 1);
}

int main(void)
{
    void (*const tests[])(struct stage *s) = {test_bookings, test_replies, test_texts,
                                              test_earlier_calls_enter_the_history};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct stage stage;
        start(&stage, 0);
        tests[i](&stage);
        stop(&stage);
    }
    return check_done();
}
