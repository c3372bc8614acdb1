/* Tests what a visitor chooses when she books: her time, the people who come with her, and her
 * days. It also tests correcting names, and the limits on bookings. */
#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/public_words.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "hub/form/staff_phone.h"
#include "kiosk/app/screen.h"
#include "support/check.h"
#include "system/ways_in/holder.h"

#define BOOK_FORM "name=\"phone\""
#define MINUTES "turn_s / 60"

static void open_form(const char *session)
{
    holder_open_page(TEXT("/S/demo/activities/%s", session));
}

static struct slip send_form(const char *number, const char *more)
{
    CHECK(
        holder_send(BOOK_FORM, TEXT("%sphone=%s&f.name=Wang&f.children=Lele&f.seats=1&f.consent=1",
                                    more, number)));
    return holder_find_slip(number);
}

static struct slip book_on_phone(const char *session, const char *number, const char *more)
{
    open_form(session);
    return send_form(number, TEXT("%sf.session=%s&", more, session));
}

static void open_at_kiosk(const char *session)
{
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, session);
    world_wait(&world, 1000);
}

static struct slip finish_at_kiosk(const char *number)
{
    go(TEXT("session.book field.name WANG name.done %s contact.agree submit", number));
    return holder_find_slip(number);
}

static const char *name_time(int day, int hour, int minute)
{
    return TEXT("%lld", (long long)holder_find_time(day, hour, minute));
}

static int64_t count_booked(const char *sessions)
{
    return db_int(world.store->db, -1,
                  "SELECT count(*) FROM booking WHERE session LIKE ?1 AND state = 'booked'", "s",
                  sessions);
}

static void test_each_way_gives_the_chosen_time(void)
{
    const char *session = name_session("barber", 1);
    struct slip at_desk = holder_book_at_desk(session, 1, TEXT("f.turn=%s&", name_time(1, 18, 30)));
    struct slip on_phone =
        book_on_phone(session, holder_make_phone(), TEXT("f.turn=%s&", name_time(1, 17, 0)));
    open_at_kiosk(session);
    const char *screen = read_screen();
    CHECK(HAS(screen, "#turn.1730") && !HAS(screen, "#turn.1700") && !HAS(screen, "#turn.1830"));
    go("turn.1800");
    struct slip at_kiosk = finish_at_kiosk(holder_make_phone());
    CHECK_INT(holder_read_int(&on_phone, MINUTES), 0);
    holder_open_page(on_phone.link);
    CHECK(holder_send("value=\"cancel\"", ""));
    CHECK_INT(holder_read_int(&at_kiosk, MINUTES), 60);
    CHECK_INT(holder_read_int(&at_desk, MINUTES), 90);

    /* A visitor who chooses no time gets the earliest, with the same taps as in release 0.7. */
    open_at_kiosk(session);
    at_kiosk = finish_at_kiosk(holder_make_phone());
    CHECK_INT(holder_read_int(&at_kiosk, MINUTES), 0);
}

static void test_a_time_that_has_gone(void)
{
    const char *session = name_session("barber", 2);
    const char *wanted = TEXT("f.turn=%s&", name_time(2, 17, 30));
    open_form(session);
    (void)holder_book_at_desk(session, 1, wanted);
    struct slip slip = send_form(holder_make_phone(), TEXT("%sf.session=%s&", wanted, session));
    CHECK_INT(holder_read_int(&slip, MINUTES), 60);
    CHECK(phone_shows(&phone, "17:30") && phone_shows(&phone, "id=\"change_time\" open"));

    (void)holder_book_at_desk(session, 1, TEXT("f.turn=%s&", name_time(2, 18, 30)));
    CHECK(holder_send("name=\"turn\"", TEXT("turn=%s", name_time(2, 18, 30))));
    CHECK_INT(phone.status, 409);
    CHECK_INT(holder_read_int(&slip, MINUTES), 60);
}

/* Staff must be shown when two bookings have the same time slot. That can happen after a restore,
 * as test_extent.c shows. */
static void test_staff_see_a_time_given_twice(void)
{
    const char *session = name_session("barber", 6), *list = TEXT("/participants/%s", session);
    const char *set_turn = "UPDATE booking SET turn_s = ?2 WHERE ticket = ?1";
    (void)holder_book_at_desk(session, 1, "");
    struct slip second = holder_book_at_desk(session, 1, "");
    int64_t own_s = holder_read_int(&second, "turn_s");
    CHECK(HAS(web_get(list), "17:30") && !HAS(web_get(list), "约重了"));
    db_run(world.store->db, set_turn, "si", second.number, INT64_C(0));
    CHECK(HAS(web_get(list), "17:00 约重了"));
    db_run(world.store->db, set_turn, "si", second.number, own_s);
}

static void test_going_back_from_a_name_leads_to_the_booking(void)
{
    struct slip slip = holder_book_at_desk(name_session("barber", 6), 1, "");
    come(slip.qr);
    go("ticket.rename nav.back");
    CHECK(HAS(read_screen(), "#ticket.rename"));
}

static void test_a_single_date_has_no_other(void)
{
    world_publish_changed(&world, WAYS_CONTENT, "series", "talk", "{\"opens_days\":0}");
    struct slip slip = holder_book_at_desk(name_session("talk", 0), 1, "");
    holder_open_page(slip.link);
    CHECK(phone_shows(&phone, "value=\"cancel\"") && !phone_shows(&phone, "改时间"));
    const char *page = web_get(TEXT("/slip/%s", slip.number));
    CHECK(HAS(page, "/counter/cancel") && !HAS(page, "改时间"));
    come(slip.qr);
    CHECK(HAS(read_screen(), "讲座") && !HAS(read_screen(), "改时间"));
}

static void test_a_phone_leaves_the_places_of_the_kiosk(void)
{
    world_publish_changed(&world, WAYS_CONTENT, "series", "barber", "{\"kiosk_places\":3}");
    struct slip slip = holder_book_at_desk(name_session("barber", 3), 1, "");
    holder_open_page(slip.link);
    CHECK(holder_send("name=\"session\"", TEXT("session=%s", name_session("barber", 4))));
    CHECK(holder_send("name=\"session\"", "seats=2"));
    CHECK_INT(holder_read_int(&slip, "seats"), 1);
    slip = holder_book_at_desk(name_session("barber", 3), 1, "");
    holder_open_page(slip.link);
    CHECK(holder_send("name=\"session\"", TEXT("session=%s", name_session("barber", 4))));
    CHECK_INT(count_booked(name_session("barber", 4)), 1);
    world_publish(&world, WAYS_CONTENT);
}

static void test_two_people_with_one_number(void)
{
    const char *session = name_session("barber", 5), *number = holder_make_phone();
    (void)book_on_phone(session, number, "");
    (void)book_on_phone(session, number, "");
    CHECK(phone_shows(&phone, "f.sharer_name"));
    struct slip slip =
        send_form(number, TEXT("f.sharer=1&f.sharer_name=Zhao&f.session=%s&", session));
    CHECK_STR(holder_read_detail(&slip, "name"), "Zhao");
    CHECK_INT(count_booked(session), 2);
}

static const char *tick(int day)
{
    return TEXT("f.date.%d=1&", (int)day_of_instant(WORLD_NOW) + day);
}

static void test_several_days_are_one_form(void)
{
    const char *days = TEXT("%s%s", tick(2), tick(3));
    struct slip at_desk = holder_book_at_desk(name_session("care", 1), 1, days);
    CHECK_INT(count_booked("care.%"), 3);
    CHECK(HAS(web_get(TEXT("/slip/%s", at_desk.number)), "11月27日"));
    (void)web_send("little danger", "");
    CHECK_INT(count_booked("care.%"), 2);

    (void)book_on_phone(name_session("care", 1), holder_make_phone(), days);
    CHECK_INT(count_booked("care.%"), 5);
    const char *second = strstr(phone.body, "name=\"drop.");
    second = second != nullptr ? strstr(second + 1, "name=\"drop.") : nullptr;
    CHECK(second != nullptr &&
          holder_send("cancel_some", TEXT("%.*s=on", (int)strcspn(second + 6, "\""), second + 6)));
    CHECK_INT(count_booked("care.%"), 4);
    CHECK_INT(count_booked(name_session("care", 2)), 1);
}

static void test_correcting_a_child_s_name(void)
{
    struct slip slip =
        book_on_phone(name_session("care", 6), holder_make_phone(), "f.collector=Sun&");
    CHECK_INT(
        holder_read_int(
            &slip,
            "(SELECT count(*) FROM named WHERE lead = (SELECT lead FROM ticket WHERE number = ?1))"),
        1);
    CHECK(!phone_shows(&phone, "Lele") && !phone_shows(&phone, "Sun"));
    CHECK(holder_send("value=\"children\"", "name.1=Mimi&phone=13600000000"));
    CHECK_STR(holder_read_detail(&slip, "children"), "Lele");
    CHECK(holder_send("value=\"children\"", TEXT("name.1=Mimi&phone=%s", slip.phone)));
    CHECK_STR(holder_read_detail(&slip, "children"), "Mimi");
    CHECK(phone.status == 200 && !phone_shows(&phone, "Mimi"));
    const char *page = web_get(TEXT("/slip/%s", slip.number));
    CHECK(HAS(page, "Mimi") && HAS(page, "Lele") && HAS(page, "id=\"by-phone\""));
}

/* The phone's page has no forms to change who collects a child, so the hub must refuse such posts
 * even with the right phone number. */
static void test_a_phone_changes_no_collector(void)
{
    static const char *const forms[] = {"move=entrust&who=adult", "move=entrust&who=nobody",
                                        "move=entrust&who=child", "move=rename&who=holder",
                                        "move=rename&who=children"};
    const char *named = "(SELECT count(*) FROM named n JOIN ticket t ON t.lead = n.lead"
                        " WHERE t.number = ?1)";
    struct slip slip =
        book_on_phone(name_session("care", 7), holder_make_phone(), "f.collector=Sun&");
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        holder_open_page(slip.link);
        struct phone_form form = phone_find_form(&phone, "value=\"children\"");
        phone_post(&phone, form.address,
                   TEXT("%s&%sname.1=Zhao&phone=%s", forms[i], form.fields, slip.phone));
        CHECK_INT(phone.status, strstr(forms[i], "children") != nullptr ? 303 : 400);
        CHECK(!phone_shows(&phone, "Lele") && !phone_shows(&phone, "Sun") &&
              !phone_shows(&phone, "Wang"));
        CHECK_INT(holder_read_int(&slip, named), 1);
    }
    CHECK_STR(holder_read_detail(&slip, "name"), "Wang");
}

/* A phone number's bookings of one meal on several days count as one towards its limit, which is 3
 * open bookings at this station. */
static void test_meals_count_once(void)
{
    const char *number = holder_make_phone();
    for (int day = 1; day <= 5; day++) {
        (void)book_on_phone(name_session("lunch", day), number, "");
    }
    CHECK_INT(count_booked("lunch.%"), 5);
    for (int day = 7; day <= 9; day++) {
        (void)book_on_phone(name_session("barber", day), number, "");
        CHECK_INT(count_booked(name_session("barber", day)), day < 9);
    }
    CHECK(phone_shows(&phone, " 3 "));
    (void)holder_book_at_desk(name_session("barber", 9), 1, TEXT("phone=%s&", number));
    CHECK_INT(count_booked(name_session("barber", 9)), 1);

    for (int diner = 0; diner < 7; diner++) {
        open_at_kiosk(name_session("lunch", 0));
        go("session.book contact.none submit");
    }
    CHECK_INT(count_booked(name_session("lunch", 0)), 7);
}

static void test_staff_pass_the_deadline_but_not_the_capacity(void)
{
    const char *session = name_session("barber", 0);
    world_publish_changed(&world, WAYS_CONTENT, "series", "barber", "{\"closes_minutes\":600}");
    open_form(session);
    CHECK(phone_shows(&phone, "理发") && !phone_shows(&phone, BOOK_FORM));
    for (int i = 0; i < 3; i++) {
        (void)holder_book_at_desk(session, 2, "");
    }
    CHECK_INT(count_booked(session), 2);
}

static void test_each_way_asks_the_time_of_another_date(void)
{
    struct slip slip = holder_book_at_desk(name_session("barber", 11), 1, "");
    come(slip.qr);
    go(TEXT("ticket.date date.%s", name_session("barber", 12)));
    CHECK_INT(count_booked(name_session("barber", 11)), 1);
    go("turn.1800");
    CHECK(HAS(read_screen(), "改好了"));
    CHECK_INT(holder_read_int(&slip, "starts_at + turn_s"), holder_find_time(12, 18, 0));

    const char *value = TEXT("%s@%s", name_session("barber", 13), name_time(13, 18, 30));
    holder_open_page(slip.link);
    CHECK(holder_send(value, TEXT("session=%s", value)));
    CHECK_INT(holder_read_int(&slip, "starts_at + turn_s"), holder_find_time(13, 18, 30));

    CHECK(HAS(web_get(TEXT("/slip/%s", slip.number)), "改成 12月7日 周一 18:30"));
    (void)web_send(name_time(11, 17, 30), "");
    CHECK_INT(holder_read_int(&slip, "starts_at + turn_s"), holder_find_time(11, 17, 30));
}

static void test_staff_see_her_own_time(void)
{
    const char *session = name_session("barber", 12);
    struct slip slip = holder_book_at_desk(session, 1, TEXT("f.turn=%s&", name_time(12, 18, 30)));
    holder_open_page(slip.link);
    CHECK(holder_send("name=\"session\"", TEXT("session=%s", name_session("barber", 13))));
    const char *page = web_get(TEXT("/slip/%s", slip.number));
    CHECK(HAS(page, "改成 12月7日 周一 18:30"));
    page = web_send("id=\"search\"", TEXT("find=%s", slip.phone));
    CHECK(HAS(page, "18:30") && !HAS(page, "17:00"));
}

static void test_staff_see_the_number_of_her_slip(void)
{
    char shown[NUMBER_SHOWN_SIZE];
    const char *number = holder_make_phone();
    struct slip slip = book_on_phone(name_session("care", 11), number,
                                     TEXT("%sf.collector=Sun+138-0000.0304&", tick(12)));
    number_show(slip.number, shown);
    CHECK(phone_shows(&phone, shown));
    struct slip_date dates[BOOKING_DATES_MAX];
    CHECK_INT(query_dates(world.store, slip.number, dates), 2);
    CHECK(!str_equal(dates[1].ticket, slip.number));
    CHECK(HAS(web_get(TEXT("/slip/%s", dates[1].ticket)), shown));
    CHECK(HAS(web_get(TEXT("/ledger/contact/%s", dates[1].ticket)), shown));
    const char *list = web_get(TEXT("/participants/%s", name_session("care", 12)));
    CHECK(HAS(list, shown));
    CHECK(HAS(list, "Sun 138-0000.0304</span><span class=\"on-paper\">") &&
          HAS(list, "Sun …0304</span>"));
}

static void test_staff_move_her_into_a_running_session(void)
{
    const char *running = name_session("barber", 14);
    phone.origin.cookies = nullptr;
    holder_set_time(14, 17, 40);
    struct slip slip = holder_book_at_desk(name_session("barber", 15), 1, "");
    holder_open_page(slip.link);
    CHECK(!phone_shows(&phone, running));
    CHECK(holder_send("name=\"session\"", TEXT("session=%s", running)));
    CHECK_INT(count_booked(running), 0);
    const char *page = web_get(TEXT("/slip/%s", slip.number));
    CHECK(HAS(page, "正在进行") && !HAS(page, name_time(14, 17, 30)));
    (void)web_send(name_time(14, 18, 0), "");
    world_wait(&world, 60 * 1000);
    CHECK_INT(holder_read_int(&slip, "starts_at + turn_s"), holder_find_time(14, 18, 0));
    (void)web_send("value=\"check_in\"", "");
    CHECK_INT(holder_read_int(&slip, "state = 'checked_in'"), 1);
    holder_open_page(slip.link);
    CHECK(phone_shows(&phone, "17:41 已经签到"));
}

static void test_a_date_is_printed_whole(void)
{
    char printed[64];
    public_words_shorten_phones("2019-03-12, 2019.3.12, 138 00 00 0304", printed);
    CHECK_STR(printed, "2019-03-12, 2019.3.12, …0304");
}

static void test_a_move_into_the_last_turn(void)
{
    const char *running = name_session("barber", 15);
    struct slip slip = holder_book_at_desk(name_session("barber", 16), 1, "");
    CHECK_INT(holder_read_int(&slip, "turn_s"), 0);
    holder_set_time(15, 18, 35);
    (void)web_get(TEXT("/slip/%s", slip.number));
    (void)web_send(running, "");
    CHECK_INT(holder_read_int(&slip, "starts_at + turn_s"), holder_find_time(15, 18, 30));
}

static void test_a_scan_on_a_staff_phone(void)
{
    holder_set_time(10, 16, 45);
    struct slip slip = holder_book_at_desk(name_session("barber", 10), 1, "");
    const char *scan = TEXT(STAFF_PHONE_SCAN "%s", slip.link + strlen("/T/"));
    phone.origin.cookies = STAFF_PHONE_MARK;
    holder_open_page(slip.link);
    CHECK_STR(phone.location, TEXT("/counter%s", scan));
    const char *page = web_visit(scan);
    CHECK(HAS(page, "value=\"check_in\"") && !HAS(page, "value=\"cancel\""));
    (void)web_send("value=\"check_in\"", "");
    CHECK_INT(holder_read_int(&slip, "state = 'checked_in'"), 1);

    /* Once the staff login has expired, scanning the slip opens the resident's own page again. */
    world_wait(&world, (int64_t)DAY_S * 1000);
    page = web_visit(scan);
    CHECK_STR(page, TEXT("%s?own=1", slip.link));
    holder_open_page(page);
    CHECK_INT(phone.status, 200);
}

static void test_no_leave_after_checking_in(void)
{
    holder_set_time(19, 10, 0);
    struct slip slip =
        holder_book_at_desk(name_session("lunch", 20), 1, TEXT("%s%s", tick(21), tick(22)));
    const char *first = slip.number;
    const char *box = TEXT("drop.%s", first);
    holder_set_time(20, 16, 45);
    holder_open_page(slip.link);
    CHECK(phone_shows(&phone, box));
    (void)web_get(TEXT("/slip/%s", first));
    (void)web_send("value=\"check_in\"", "");
    CHECK(holder_send("cancel_some", TEXT("%s=on", box)));
    holder_open_page(slip.link);
    CHECK(!phone_shows(&phone, box) && phone_shows(&phone, "name=\"drop."));
    CHECK(holder_send("cancel_all", ""));
    CHECK_INT(count_booked(name_session("lunch", 21)) + count_booked(name_session("lunch", 22)), 0);
    CHECK_INT(db_int(world.store->db, -1,
                     "SELECT state = 'checked_in' FROM booking WHERE ticket = ?1", "s", first),
              1);
}

int main(void)
{
    holder_open();
    test_each_way_gives_the_chosen_time();
    test_a_time_that_has_gone();
    test_staff_see_a_time_given_twice();
    test_going_back_from_a_name_leads_to_the_booking();
    test_a_single_date_has_no_other();
    test_a_phone_leaves_the_places_of_the_kiosk();
    test_two_people_with_one_number();
    test_several_days_are_one_form();
    test_correcting_a_child_s_name();
    test_a_phone_changes_no_collector();
    test_meals_count_once();
    test_staff_pass_the_deadline_but_not_the_capacity();
    test_each_way_asks_the_time_of_another_date();
    test_staff_see_her_own_time();
    test_staff_see_the_number_of_her_slip();
    test_a_scan_on_a_staff_phone();
    test_staff_move_her_into_a_running_session();
    test_a_move_into_the_last_turn();
    test_a_date_is_printed_whole();
    test_no_leave_after_checking_in();
    return holder_close();
}
