/* Tests that a visitor is asked before she is put on a waiting list, and that her result page says
 * what she got. The barber has four time slots of 30 minutes from 17:00, and the day care has four
 * places. */
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/store/internal.h"
#include "kiosk/app/screen.h"
#include "support/check.h"
#include "system/ways_in/holder.h"

#define BOOK_FORM "name=\"phone\""

static const char *name_time(int day, int hour, int minute)
{
    return TEXT("%lld", (long long)holder_find_time(day, hour, minute));
}

static const char *tick(int day)
{
    return TEXT("f.date.%d=1&", (int)day_of_instant(WORLD_NOW) + day);
}

static void fill(const char *session, int seats)
{
    for (int i = 0; i < seats; i++) {
        (void)holder_book_at_desk(session, 1, "");
    }
}

static void open_form(const char *session)
{
    holder_open_page(TEXT("/S/demo/activities/%s", session));
}

static void send_form(const char *session, int seats, const char *more)
{
    CHECK(holder_send(BOOK_FORM, TEXT("%sf.session=%s&phone=%s&f.name=Wang&f.children=Lele"
                                      "&f.seats=%d&f.consent=1",
                                      more, session, holder_make_phone(), seats)));
}

static int64_t count_waiting(const char *session)
{
    return db_int(world.store->db, -1,
                  "SELECT coalesce(sum(seats), 0) FROM booking"
                  " WHERE session = ?1 AND state = 'waiting'",
                  "s", session);
}

static void open_at_kiosk(const char *session)
{
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, session);
    world_wait(&world, 1000);
}

/* A phone must ask before putting a party on the waiting list, whether the places were taken before
 * the visitor opened the form or while she filled it in. */
static void test_a_phone_asks_before_a_party_waits(void)
{
    int day = 1;
    for (int left = 0; left <= 2; left++) {
        for (int is_late = 0; is_late <= 1; is_late++, day++) {
            const char *session = name_session("barber", day);
            fill(session, is_late ? 0 : 4 - left);
            open_form(session);
            fill(session, is_late ? 4 - left : 0);
            send_form(session, 2, "");
            bool was_told = left == 0 && !is_late, is_asked = left < 2 && !was_told;
            CHECK_INT(count_waiting(session), was_told ? 2 : 0);
            CHECK_INT(phone_shows(&phone, "还没约上"), is_asked);
            if (is_asked) {
                send_form(session, 2, "");
                CHECK_INT(count_waiting(session), 2);
            }
        }
    }
}

static void test_she_can_take_the_last_place_instead(void)
{
    const char *session = name_session("barber", 7);
    fill(session, 3);
    open_form(session);
    send_form(session, 2, "");
    CHECK(phone_shows(&phone, "周二（还有 1 位）") && phone_shows(&phone, "位子不够就排候补"));
    send_form(session, 1, "");
    struct slip slip = holder_find_slip("");
    CHECK_INT(holder_read_int(&slip, "state = 'booked' AND seats = 1"), 1);
}

static void test_the_kiosk_counts_the_people_who_wait(void)
{
    open_at_kiosk(name_session("barber", 1));
    CHECK(HAS(read_screen(), "已有 2 位候补") && HAS(read_screen(), "第 2 组"));
}

static void test_an_offer_has_one_button_and_a_deadline(void)
{
    const char *session = name_session("barber", 8);
    struct slip leaving = holder_book_at_desk(session, 1, "");
    fill(session, 3);
    struct slip waiter = holder_book_at_desk(session, 1, "");
    holder_open_page(leaving.link);
    CHECK(holder_send("value=\"cancel\"", ""));
    holder_open_page(waiter.link);
    CHECK(phone_shows(&phone, "我来") && !phone_shows(&phone, "知道了"));
    CHECK(phone_shows(&phone, "最晚 12月2日 周三 17:00"));
    come(waiter.qr);
    CHECK(HAS(read_screen(), "最晚 12月2日 周三 17:00"));
}

static void test_a_date_that_waits_is_not_called_booked(void)
{
    world_publish_changed(&world, WAYS_CONTENT, "series", "care", "{\"waiting_max\":4}");
    for (int full = 0; full <= 1; full++) {
        int day = 1 + 2 * full;
        const char *first = name_session("care", day);
        fill(name_session("care", day + full), 4);
        open_form(first);
        send_form(first, 1, tick(day + 1));
        /* If only the second date is full, the first date's booking button did not mention the
         * waiting list. The page therefore asks first, and the form is sent again. */
        if (full == 1) {
            send_form(first, 1, tick(day + 1));
        }
        CHECK(phone_shows(&phone, "约好了一部分</h1>"));
        CHECK(phone_shows(&phone, "共 2 回，1 回在候补") && !phone_shows(&phone, "共 2 回<"));
        holder_open_page(TEXT("%s?row=1", holder_find_slip("").link));
        CHECK(phone_shows(&phone, "共 2 回，1 回在候补"));

        struct slip slip = holder_book_at_desk(first, 1, tick(day + 1));
        CHECK(HAS(web_get(TEXT("/new/booked/%s", slip.number)), "约好了一部分</h2>"));
    }
    open_form(name_session("care", 5));
    send_form(name_session("care", 5), 1, tick(6));
    CHECK(phone_shows(&phone, "约好了</h1>") && !phone_shows(&phone, "候补"));

    /* The form showed a free place on the second date, which is then taken. */
    open_form(name_session("care", 7));
    fill(name_session("care", 8), 3);
    send_form(name_session("care", 7), 2, TEXT("%sf.children.2=Mimi&", tick(8)));
    CHECK(phone_shows(&phone, "还没约上"));
    CHECK_INT(count_waiting(name_session("care", 8)), 0);
    world_publish(&world, WAYS_CONTENT);
}

static void test_her_own_move_takes_nothing_from_her(void)
{
    open_at_kiosk(name_session("barber", 9));
    go(TEXT("turn.1730 session.book field.name WANG name.done %s contact.agree submit",
            holder_make_phone()));
    struct slip slip = holder_find_slip("");
    holder_open_page(slip.link);
    CHECK(holder_send("name=\"turn\"", TEXT("turn=%s", name_time(9, 18, 30))));
    world_event(&world, (struct event){.kind = EVENT_DATA});
    world_wait(&world, 1000);
    CHECK(HAS(read_screen(), "18:30") && !HAS(read_screen(), "约走了"));
}

static void test_an_offline_review_promises_no_time(void)
{
    world_set_alone(&world, false);
    world.app.link.state = LINK_OFFLINE;
    open_at_kiosk(name_session("barber", 10));
    go(TEXT("session.book field.name WANG name.done %s contact.agree", holder_make_phone()));
    CHECK(HAS(read_screen(), text_get(LANG_ZH, MSG_OWN_TIME_OPEN)));
}

int main(void)
{
    holder_open();
    test_a_phone_asks_before_a_party_waits();
    test_she_can_take_the_last_place_instead();
    test_the_kiosk_counts_the_people_who_wait();
    test_an_offer_has_one_button_and_a_deadline();
    test_a_date_that_waits_is_not_called_booked();
    test_her_own_move_takes_nothing_from_her();
    test_an_offline_review_promises_no_time();
    return holder_close();
}
