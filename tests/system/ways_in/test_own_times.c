/* Tests that a booking has its own time, that a free place is given out, and that a mistyped phone
 * number can be corrected. The barber has four turns (time slots) of 30 minutes from 17:00. */
#include "base/str.h"
#include "core/store/internal.h"
#include "hub/form/staff_phone.h"
#include "kiosk/app/screen.h"
#include "support/check.h"
#include "system/ways_in/holder.h"

#define BOOK_FORM "name=\"phone\""
#define NUMBER_FORM "name=\"who\" value=\"phone\""
#define MINUTES "turn_s / 60"

static const char *name_time(int day, int hour, int minute)
{
    return TEXT("%lld", (long long)holder_find_time(day, hour, minute));
}

static struct slip book_turn(int day, int seats, int hour, int minute)
{
    return holder_book_at_desk(name_session("barber", day), seats,
                               TEXT("f.turn=%s&", name_time(day, hour, minute)));
}

static void send_form(const char *session, const char *number, const char *more)
{
    CHECK(holder_send(
        BOOK_FORM, TEXT("%sf.session=%s&phone=%s&f.name=Wang&f.children=Lele&f.seats=1&f.consent=1",
                        more, session, number)));
}

static struct slip book_on_phone(const char *session, const char *number)
{
    holder_open_page(TEXT("/S/demo/activities/%s", session));
    send_form(session, number, "");
    return holder_find_slip(number);
}

static int64_t count_current(const char *session)
{
    return db_int(world.store->db, -1,
                  "SELECT count(*) FROM booking WHERE session = ?1 AND state <> 'refused'", "s",
                  session);
}

static void test_a_pair_whose_time_has_gone_is_refused(void)
{
    const char *session = name_session("barber", 1);
    (void)book_turn(1, 1, 18, 30);
    holder_open_page(TEXT("/S/demo/activities/%s", session));
    (void)book_turn(1, 1, 17, 30);
    send_form(session, holder_make_phone(), TEXT("f.seats=2&f.turn=%s&", name_time(1, 17, 30)));
    CHECK_INT(count_current(session), 2);
    CHECK(phone_shows(&phone, "刚被别人约走了") && !phone_shows(&phone, "手机上只能"));
    CHECK(phone_shows(&phone, name_time(1, 17, 0)) && phone_shows(&phone, name_time(1, 18, 0)));
    CHECK(!phone_shows(&phone, TEXT("value=\"%s\"", name_time(1, 17, 30))));

    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, session);
    world_wait(&world, 1000);
    (void)try_to_go("party.more");
    CHECK_INT(world.app.visit.draft.seats, 1);
}

static void test_a_pair_at_the_kiosk_hears_that_its_time_has_gone(void)
{
    const char *session = name_session("barber", 9);
    (void)book_turn(9, 1, 18, 30);
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, session);
    go("party.more turn.1730 session.book field.name WANG name.done 13600000007 contact.agree");
    struct slip other = book_turn(9, 1, 17, 30);
    go("submit");
    CHECK(HAS(read_screen(), "刚被别人约走了") && !HAS(read_screen(), "满了"));
    go("ticket.others");
    CHECK(HAS(read_screen(), "#turn.1700") && HAS(read_screen(), "#turn.1800"));

    (void)web_get("/new/book/barber");
    const char *page =
        web_send(BOOK_FORM, TEXT("phone=%s&f.name=Li&f.session=%s&f.seats=2&f.turn=%s&f.consent=1",
                                 holder_make_phone(), other.session, name_time(9, 17, 30)));
    CHECK(HAS(page, "刚被别人约走了") && HAS(page, name_time(9, 18, 0)));
}

/* Books 17:00 for the visitor and 17:30 for another person, so that a party of two fits only from
 * 18:00. */
static struct slip book_before_another(int day)
{
    struct slip slip = book_turn(day, 1, 17, 0);
    (void)book_turn(day, 1, 17, 30);
    return slip;
}

static void expect_party(const struct slip *slip, int seats, int minutes)
{
    CHECK_INT(holder_read_int(slip, "seats"), seats);
    CHECK_INT(holder_read_int(slip, MINUTES), minutes);
}

static void test_each_way_offers_a_larger_party_the_free_times(void)
{
    struct slip slip = book_before_another(2);
    holder_open_page(slip.link);
    const char *value = TEXT("2@%s", name_time(2, 18, 0));
    CHECK(!phone_shows(&phone, "name=\"seats\" value=\"2\""));
    CHECK(holder_send(value, "seats=2"));
    expect_party(&slip, 1, 0);
    CHECK(holder_send(value, TEXT("seats=%s", value)));
    expect_party(&slip, 2, 60);

    slip = book_before_another(3);
    come(slip.qr);
    go("ticket.party party.2");
    expect_party(&slip, 1, 0);
    CHECK(!HAS(read_screen(), "#turn.1700"));
    go("turn.1800");
    CHECK(HAS(read_screen(), "改好了"));
    expect_party(&slip, 2, 60);

    slip = book_before_another(4);
    CHECK(HAS(web_get(TEXT("/slip/%s", slip.number)), "原来的钟点排不下"));
    (void)web_send("name=\"seats\" value=\"2\"", TEXT("turn_at=%s", name_time(4, 18, 0)));
    expect_party(&slip, 2, 60);
}

static void test_a_date_opens_its_times(void)
{
    struct slip slip = book_turn(5, 1, 18, 0);
    come(slip.qr);
    go(TEXT("ticket.date date.%s", name_session("barber", 6)));
    CHECK_INT(holder_read_int(&slip, "starts_at"), holder_find_time(5, 17, 0));
    go("turn.any");
    CHECK_INT(holder_read_int(&slip, "starts_at + turn_s"), holder_find_time(6, 18, 0));
}

static void test_a_phone_waits_for_a_place_of_the_phones(void)
{
    const char *session = name_session("barber", 7);
    world_publish_changed(&world, WAYS_CONTENT, "series", "barber", "{\"kiosk_places\":3}");
    struct slip first = book_on_phone(session, holder_make_phone());
    struct slip second = book_on_phone(session, holder_make_phone());
    CHECK_INT(holder_read_int(&second, "state = 'waiting'"), 1);
    CHECK(phone_shows(&phone, "钟点还没定"));
    CHECK(HAS(web_get(TEXT("/participants/%s", session)), "钟点还没定"));
    struct slip at_desk = holder_book_at_desk(session, 1, "");
    holder_open_page(at_desk.link);
    CHECK(holder_send("value=\"cancel\"", ""));
    CHECK_INT(holder_read_int(&second, "state = 'waiting'"), 1);
    holder_open_page(first.link);
    CHECK(holder_send("value=\"cancel\"", ""));
    CHECK_INT(holder_read_int(&second, "state = 'booked' AND turn_s = 0"), 1);
    world_publish(&world, WAYS_CONTENT);
}

static void test_a_phone_corrects_its_number(void)
{
    const char *session = name_session("barber", 8), *taken = holder_make_phone();
    (void)book_on_phone(session, taken);
    holder_open_page(TEXT("/S/demo/activities/%s", session));
    const char *sender = holder_find_sender("f.name");
    send_form(session, "13700000001", "");
    struct slip slip = holder_find_slip("13700000001");
    /* This form lacks the proof that the same browser made the booking. */
    CHECK(holder_send(NUMBER_FORM, "phone=13700000002"));
    CHECK(phone_shows(&phone, "请找工作人员改"));
    CHECK(holder_send(NUMBER_FORM, TEXT("%s&phone=%s", sender, taken)));
    CHECK(phone_shows(&phone, "已经约了这一场"));
    CHECK(holder_send(NUMBER_FORM, TEXT("%s&phone=137", sender)));
    CHECK_STR(holder_read_detail(&slip, "phone"), "13700000001");
    struct phone_form form = phone_find_form(&phone, NUMBER_FORM);
    CHECK(holder_send(NUMBER_FORM, TEXT("%s&phone=13700000002", sender)));
    CHECK(phone_shows(&phone, "手机号改好了"));
    CHECK_STR(holder_read_detail(&slip, "phone"), "13700000002");
    CHECK_STR(holder_read_detail(&slip, "name"), "Wang");
    CHECK(HAS(web_get(TEXT("/slip/%s", slip.number)), "改了手机号"));

    /* The limits per phone number now apply to the corrected number. */
    (void)book_on_phone(session, "13700000002");
    CHECK_INT(count_current(session), 2);
    (void)book_on_phone(session, "13700000001");
    CHECK_INT(count_current(session), 3);

    world_wait(&world, 20 * 60 * 1000);
    phone_send(&phone, form, TEXT("%s&phone=13700000003", sender));
    CHECK(phone_shows(&phone, "请找工作人员改"));
    CHECK_STR(holder_read_detail(&slip, "phone"), "13700000002");
    holder_set_time(0, 15, 0);
}

static void test_only_staff_correct_other_numbers(void)
{
    struct slip slips[] = {book_on_phone(name_session("care", 8), holder_make_phone()),
                           holder_book_at_desk(name_session("barber", 9), 1, "")};
    for (size_t i = 0; i < sizeof slips / sizeof slips[0]; i++) {
        holder_open_page(TEXT("%s?new=1", slips[i].link));
        CHECK(!phone_shows(&phone, NUMBER_FORM));
        struct phone_form form = phone_find_form(&phone, "value=\"cancel\"");
        phone_post(&phone, form.address,
                   TEXT("move=rename&who=phone&phone=13700000009&%s", form.fields));
        CHECK_INT(phone.status, 400);
        CHECK_STR(holder_read_detail(&slips[i], "phone"), slips[i].phone);
    }
}

static void test_the_kiosk_corrects_its_number(void)
{
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, name_session("barber", 10));
    go("session.book field.name WANG name.done 13600000001 contact.agree submit");
    struct slip slip = holder_find_slip("13600000001");
    go("result.phone 13600000002 contact.agree");
    CHECK(HAS(read_screen(), "136 0000 0002"));
    go("submit");
    CHECK(HAS(read_screen(), "手机号改好了"));
    holder_open_page(slip.link);
    CHECK(holder_send("value=\"cancel\"", "move=nothing"));
    CHECK_STR(holder_read_detail(&slip, "phone"), "13600000002");
    come(slip.qr);
    CHECK(!HAS(read_screen(), "手机号"));
}

static void test_a_room_that_is_free_for_less_time(void)
{
    const char *room = name_session("room", 1);
    world_publish_changed(&world, WAYS_CONTENT, "room", "room", "{\"slots_max\":3}");
    (void)holder_book_at_desk(TEXT("%s.1600", room), 1, "");
    (void)web_get("/new/book/room");
    const char *page =
        web_send(BOOK_FORM, TEXT("phone=%s&f.name=Li&f.session=%s.1500&f.minutes=120&f.consent=1",
                                 holder_make_phone(), room));
    CHECK(HAS(page, "只空 1 小时，到 16:00") && !HAS(page, "少约几位"));
}

static void test_a_scan_long_before_her_time(void)
{
    world_publish_changed(&world, WAYS_CONTENT, "series", "barber", "{\"check_in\":true}");
    struct slip late = book_turn(11, 1, 18, 30), early = book_turn(11, 1, 17, 0);
    holder_set_time(11, 16, 40);
    come(early.qr);
    CHECK_INT(holder_read_int(&early, "state = 'checked_in'"), 1);
    come(late.qr);
    CHECK_INT(holder_read_int(&late, "state = 'booked'"), 1);
    CHECK(HAS(read_screen(), "#ticket.cancel"));
    go("ticket.arrive");
    CHECK_INT(holder_read_int(&late, "state = 'checked_in'"), 1);
    int64_t slips = world.slips;
    go("print.again");
    CHECK_INT(world.slips, slips + 1);

    holder_set_time(11, 17, 40);
    holder_open_page(late.link);
    CHECK(holder_send("value=\"cancel\"", ""));
    CHECK_INT(holder_read_int(&late, "state = 'cancelled'"), 1);
}

static void test_the_empty_seat_of_a_short_party(void)
{
    const char *session = name_session("barber", 12), *there = TEXT("value=\"%s\"", session);
    (void)book_turn(12, 2, 17, 0);
    struct slip pair = book_turn(12, 2, 18, 0), waiter = holder_book_at_desk(session, 1, "");
    holder_set_time(12, 17, 10);
    (void)web_get(TEXT("/participants/%s", session));
    (void)web_send(TEXT("value=\"%s\"", pair.number), "party=-1");
    CHECK_INT(holder_read_int(&pair, "came"), 1);
    CHECK_INT(holder_read_int(&waiter, "state = 'waiting'"), 1);
    const char *row = strstr(web_get("/guests"), TEXT("/slip/%s", pair.number));
    CHECK(row != nullptr && HAS(TEXT("%.*s", (int)(strstr(row, "</small>") - row), row), "1 位"));
    (void)web_send(there, "seats=1");
    struct slip walk_in = holder_find_slip("");
    CHECK_INT(holder_read_int(&walk_in, "state = 'checked_in'"), 1);
    CHECK_INT(holder_read_int(&walk_in, MINUTES), 90);
    CHECK_INT(
        db_int(world.store->db, -1, "SELECT count(*) FROM staff_item WHERE kind = 'excess'", ""),
        0);
}

static void test_an_empty_seat_is_given_once(void)
{
    const char *session = name_session("barber", 14), *there = TEXT("value=\"%s\"", session);
    world_publish_changed(&world, WAYS_CONTENT, "series", "barber", "{\"turn_minutes\":0}");
    (void)holder_book_at_desk(session, 2, "");
    struct slip pair = holder_book_at_desk(session, 2, "");
    holder_set_time(14, 17, 10);
    (void)web_get(TEXT("/participants/%s", session));
    (void)web_send(TEXT("value=\"%s\"", pair.number), "party=-1");
    CHECK(HAS(web_get("/guests"), "还有 1 个空位"));
    (void)web_send(there, "seats=1");
    CHECK_INT(count_current(session), 3);
    CHECK(!HAS(web_get("/guests"), "还有 1 个空位"));
    world_publish(&world, WAYS_CONTENT);
}

static void test_a_waiting_person_who_is_let_in_gets_the_running_turn(void)
{
    const char *session = name_session("barber", 15);
    holder_set_time(15, 9, 0);
    struct slip first = book_turn(15, 1, 17, 0);
    (void)book_turn(15, 1, 17, 30);
    (void)book_turn(15, 2, 18, 0);
    struct slip waiter = holder_book_at_desk(session, 1, "");
    holder_set_time(15, 17, 5);
    holder_open_page(first.link);
    CHECK(holder_send("value=\"cancel\"", ""));
    CHECK_INT(holder_read_int(&waiter, "state = 'waiting'"), 1);
    (void)web_get(TEXT("/participants/%s", session));
    (void)web_send(TEXT("value=\"%s\"", waiter.number), "");
    CHECK_INT(holder_read_int(&waiter, "state = 'checked_in'"), 1);
    CHECK_INT(holder_read_int(&waiter, "turn_s"), 0);
}

/* Only 17:00 and 18:00 are free, so an online kiosk must not offer a booking for two, which needs
 * consecutive slots. This kiosk shares the hub's database, so the 18:30 booking is hidden while the
 * page loads, and the kiosk learns of it only from the hub's response. */
static void test_a_linked_kiosk_sells_only_turns_in_a_row(void)
{
    (void)book_turn(17, 1, 17, 30);
    struct slip last = book_turn(17, 1, 18, 30);
    const char *set_turn = "UPDATE booking SET turn_s = ?2 WHERE ticket = ?1";
    world_set_alone(&world, false);
    world.app.link.state = LINK_ONLINE;
    come(nullptr);
    db_run(world.store->db, set_turn, "si", last.number, (int64_t)-1);
    app_go(&world.app, SCREEN_SESSION, name_session("barber", 17));
    db_run(world.store->db, set_turn, "si", last.number, (int64_t)90 * MINUTE_S);
    world_wait(&world, 1000);
    CHECK(HAS(read_screen(), "#turn.1800") && !HAS(read_screen(), "#turn.1730"));
    (void)try_to_go("party.more");
    CHECK_INT(world.app.visit.draft.seats, 1);
}

static void test_a_scan_behind_a_warning_page(void)
{
    struct slip slip = holder_book_at_desk(name_session("barber", 13), 1, "");
    phone.origin.cookies = STAFF_PHONE_MARK;
    holder_open_page(TEXT("%s?continueFlag=1", slip.link));
    CHECK(str_starts(phone.location, "/counter" STAFF_PHONE_SCAN));
    phone.origin.cookies = nullptr;
}

static void test_a_rider_is_offered_the_running_event(void)
{
    for (int hour = 9; hour <= 17; hour += 8) {
        holder_set_time(13, hour, 0);
        come(nullptr);
        app_go(&world.app, SCREEN_PRESENT, "");
        world_wait(&world, 100);
        CHECK_INT(HAS(read_screen(), "#present.event.barber"), hour == 17);
    }
    go("present.event.barber arrive.barber");
}

/* Scanning the slip of a booking that the hub refused must show the reason. This kiosk took the
 * booking provisionally, and so has a row for it. */
static void test_a_scan_gives_the_reason_of_a_refusal(void)
{
    const char *set_state = "UPDATE booking SET state = ?2 WHERE ticket = ?1";
    struct slip slip = holder_book_at_desk(name_session("barber", 16), 1, "");
    db_run(world.store->db, set_state, "ss", slip.number, "refused");
    world_set_alone(&world, false);
    world.app.link.state = LINK_ONLINE;
    world.asked = "{\"ticket\":null,\"refused\":\"full\"}";
    come(slip.qr);
    CHECK(HAS(read_screen(), "满了") && !HAS(read_screen(), "联网后"));
    db_run(world.store->db, set_state, "ss", slip.number, "booked");
}

int main(void)
{
    holder_open();
    test_a_pair_whose_time_has_gone_is_refused();
    test_a_pair_at_the_kiosk_hears_that_its_time_has_gone();
    test_each_way_offers_a_larger_party_the_free_times();
    test_a_date_opens_its_times();
    test_a_phone_waits_for_a_place_of_the_phones();
    test_a_phone_corrects_its_number();
    test_only_staff_correct_other_numbers();
    test_the_kiosk_corrects_its_number();
    test_a_room_that_is_free_for_less_time();
    test_a_scan_long_before_her_time();
    test_the_empty_seat_of_a_short_party();
    test_a_scan_behind_a_warning_page();
    test_a_rider_is_offered_the_running_event();
    test_an_empty_seat_is_given_once();
    test_a_waiting_person_who_is_let_in_gets_the_running_turn();
    test_a_scan_gives_the_reason_of_a_refusal();
    test_a_linked_kiosk_sells_only_turns_in_a_row();
    return holder_close();
}
