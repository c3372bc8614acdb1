/* A visitor comes back without her slip. She has made her ticket at the kiosk, on a phone or at the
 * desk, and has kept only her phone number and the short code that she was told. */
#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/slip_code.h"
#include "core/store/internal.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/screens.h"
#include "support/check.h"
#include "system/ways_in/holder.h"

#define CONTACT_FORM "name=\"phone\""
#define CODE_PAGE "/S/demo/mine/code"

enum way { AT_KIOSK, ON_PHONE, AT_DESK, WAYS };
enum opener { CODE_AT_KIOSK, CODE_AND_PHONE, CODE_AND_NUMBER, OPENERS };

struct kept {
    const char *number, *phone, *code;
    bool is_request;
};

static int last_day;

/* Goes to the next working day. Day 0 is a Tuesday. */
static int take_day(void)
{
    constexpr int WEEK_DAYS = 7;
    last_day += (TUESDAY + last_day) % WEEK_DAYS == FRIDAY ? 3 : 1;
    holder_set_time(last_day, 10, 0);
    return last_day;
}

static const char *select_text(const char *sql, const char *key)
{
    struct query *query = db_query(world.store->db, sql, "s", key);
    const char *text = query_next(query) ? TEXT("%s", query_text(query, 0)) : "";
    query_end(query);
    return text;
}

static const char *read_state(const struct kept *kept)
{
    return select_text("SELECT state FROM booking WHERE ticket = ?1"
                       " UNION ALL SELECT state FROM request WHERE ticket = ?1",
                       kept->number);
}

/* Returns the slip's eight-digit short code in the text, where it follows the label 查询码 as four
 * pairs of digits. */
static const char *read_code(const char *text)
{
    for (const char *at = strstr(text, "查询码"); at != nullptr && *at != '\0'; at++) {
        if (strspn(at, "0123456789 ") >= strlen("12 34 56 78") && at[0] != ' ' && at[2] == ' ') {
            return TEXT("%.2s%.2s%.2s%.2s", at, at + 3, at + 6, at + 9);
        }
    }
    check_fail("there is no short code in\n%s", text);
    return "";
}

/* ---- the first visit ---- */

/* Makes the store issue tickets as a hub does, until `keep` is called. The store is a kiosk's and a
 * hub's at once. */
static void issue_as_hub(void)
{
    db_run(world.store->db, "UPDATE meta SET key = 'own_kiosk' WHERE key = 'kiosk'", "");
}

static struct kept keep(const char *number, const char *told, bool is_request)
{
    db_run(world.store->db, "UPDATE meta SET key = 'kiosk' WHERE key = 'own_kiosk'", "");
    return (struct kept){
        select_text("SELECT number FROM ticket WHERE number <> ?1 ORDER BY op DESC", ""), number,
        read_code(told), is_request};
}

static const char *read_slip(void)
{
    struct slip_data slip = {};
    CHECK(submission_slip(&world.app, &arena, &slip));
    CHECK(slip.uses[0] != nullptr && str_starts(slip.uses[0], "编号 "));
    return TEXT("%s %s", slip.number.label, slip.number.text);
}

static struct kept book_with(enum way way, const char *session, const char *number)
{
    if (way == AT_KIOSK) {
        come(nullptr);
        app_go(&world.app, SCREEN_SESSION, session);
        go(TEXT("session.book %s contact.agree submit", number));
        return keep(number, read_slip(), false);
    }
    issue_as_hub();
    if (way == ON_PHONE) {
        holder_open_page(TEXT("/S/demo/activities/%s", session));
        CHECK(holder_send(
            CONTACT_FORM,
            TEXT("f.session=%s&phone=%s&f.name=Wang&f.seats=1&f.consent=1", session, number)));
        return keep(number, phone.body, false);
    }
    struct slip slip = holder_book_at_desk(session, 1, TEXT("phone=%s&", number));
    return keep(number, web_get(TEXT("/new/booked/%s", slip.number)), false);
}

static struct kept book(enum way way, const char *session)
{
    return book_with(way, session, holder_make_phone());
}

static struct kept file(enum way way)
{
    const char *number = holder_make_phone();
    const char *fields = TEXT("f.a.what=other&phone=%s&f.name=Wang&f.consent=1", number);
    if (way == AT_KIOSK) {
        come(nullptr);
        app_go(&world.app, SCREEN_REQUEST, "repair");
        go(TEXT("item.go field.what.other field.name WANG name.done %s contact.agree submit",
                number));
        return keep(number, read_slip(), true);
    }
    issue_as_hub();
    if (way == ON_PHONE) {
        holder_open_page("/R/demo/repair");
        CHECK(holder_send(CONTACT_FORM, fields));
        return keep(number, phone.body, true);
    }
    (void)web_get("/new/request/repair");
    return keep(number, web_send(CONTACT_FORM, fields), true);
}

/* ---- the visitor's short code ---- */

static void send_code(const char *code, const char *second)
{
    holder_open_page(CODE_PAGE);
    CHECK(holder_send("name=\"short\"", TEXT("short=%s&second=%s", code, second)));
}

/* Returns the digits in the full-width form that a Chinese keyboard gives, URL-encoded for a
 * form. */
static const char *widen(const char *digits)
{
    const char *wide = "";
    for (const char *at = digits; *at != '\0'; at++) {
        wide = *at >= '0' && *at <= '9' ? TEXT("%s%%EF%%BC%%9%c", wide, *at) : wide;
    }
    return wide;
}

static void open_ticket(const struct kept *kept, enum opener opener)
{
    if (opener != CODE_AT_KIOSK) {
        if (opener == CODE_AND_PHONE) {
            send_code(kept->code, kept->phone);
        } else {
            send_code(widen(kept->code), kept->number);
        }
        CHECK_INT(phone.status, 200);
        return;
    }
    come(nullptr);
    app_go(&world.app, SCREEN_TICKETS, "");
    go("tickets.number");
    CHECK(!HAS(read_screen(), "#key.A"));
    for (const char *digit = kept->code; *digit != '\0'; digit++) {
        go(TEXT("key.%c", *digit));
    }
    go("key.9 tickets.go"); /* A ninth digit is ignored. */
}

static void press_on_phone(const char *name, const char *value)
{
    CHECK(holder_send(TEXT("name=\"%s\" value=\"%s\"", name, value), TEXT("%s=%s", name, value)));
}

/* Follows the link of the open ticket's page that corrects this item, and sends the form. */
static void correct_on_phone(const char *item, const char *fields)
{
    const char *end = strstr(phone.body, TEXT("correct=%s\"", item)), *start = end;
    CHECK(end != nullptr);
    while (end != nullptr && start > phone.body && !str_starts(start, "/T/")) {
        start--;
    }
    if (end != nullptr) {
        holder_open_page(TEXT("%.*scorrect=%s", (int)(end - start), start, item));
        CHECK(holder_send("value=\"add_words\"", fields));
    }
}

static void correct(const struct kept *kept, enum opener opener, const char *item, const char *taps,
                    const char *fields)
{
    open_ticket(kept, opener);
    if (opener == CODE_AT_KIOSK) {
        go(TEXT("ticket.add correct.%s %s submit", item, taps));
    } else {
        correct_on_phone(item, fields);
    }
    const char *page = opener == CODE_AT_KIOSK ? read_screen() : phone.body;
    CHECK(HAS(page, "改好了") || HAS(page, "补上了"));
}

/* The visitor corrects a form answer and her phone number. Only the new phone number then opens the
 * ticket. */
static void correct_all(struct kept *kept, enum opener opener)
{
    const char *wanted = TEXT("138%s", kept->phone + strlen("138"));
    if (kept->is_request) {
        correct(kept, opener, "what", "field.what.sparks form.next", "f.a.what=sparks");
        CHECK(HAS(web_get(TEXT("/matter/%s", kept->number)), "居民改成“冒火花”"));
    } else {
        correct(kept, opener, "_answer", "field.agree EGGS form.next", "f.answer=EGGS");
        CHECK(HAS(web_get(TEXT("/slip/%s", kept->number)), "居民补充“EGGS”"));
    }
    holder_set_time(last_day, kept->is_request ? 13 : 12, 0); /* Her first visit is over. */
    correct(kept, opener, "_phone", TEXT("%s correct.next %s correct.next", wanted, kept->phone),
            TEXT("phone=%s&former_phone=%s", wanted, kept->phone));
    send_code(kept->code, kept->phone);
    CHECK_INT(phone.status, 404);
    kept->phone = wanted;
}

static void move_and_cancel(const struct kept *kept, enum opener opener, const char *other)
{
    if (!kept->is_request) {
        open_ticket(kept, opener);
        if (opener == CODE_AT_KIOSK) {
            go(TEXT("ticket.date date.%s", other));
        } else {
            press_on_phone("session", other);
        }
        CHECK_STR(select_text("SELECT session FROM booking WHERE ticket = ?1", kept->number),
                  other);
        CHECK(HAS(web_get(TEXT("/participants/%s", other)), "补充：EGGS"));
        open_ticket(kept, opener);
        CHECK(!HAS(opener == CODE_AT_KIOSK ? read_screen() : phone.body, "时间改了"));
    }
    const char *move = kept->is_request ? "withdraw" : "cancel";
    open_ticket(kept, opener);
    if (opener == CODE_AT_KIOSK) {
        go(TEXT("ticket.%s submit", move));
    } else {
        press_on_phone("move", move);
    }
    CHECK_STR(read_state(kept), kept->is_request ? "withdrawn" : "cancelled");
}

static void test_her_code_finds_corrects_moves_and_cancels(void)
{
    world_publish_changed(&world, WAYS_CONTENT, "series", "talk",
                          "{\"question\":{\"zh\":\"有忌口吗？\"}}");
    for (enum way way = 0; way < WAYS; way++) {
        for (enum opener opener = 0; opener < OPENERS; opener++) {
            const int day = take_day();
            struct kept tickets[] = {book(way, name_session("talk", day + 1)), file(way)};
            for (size_t i = 0; i < sizeof tickets / sizeof tickets[0]; i++) {
                /* The slip that staff print has the short code that they read out for a ticket made
                 * at the desk, and never the code that the resident got at the kiosk or on her
                 * phone. */
                const char *printed = read_code(web_get(TEXT("/slip/%s", tickets[i].number)));
                CHECK_INT(str_equal(printed, tickets[i].code), way == AT_DESK);
                correct_all(&tickets[i], opener);
                move_and_cancel(&tickets[i], opener, name_session("talk", day + 2));
            }
        }
    }
    world_publish(&world, WAYS_CONTENT);
}

static void test_a_slip_names_its_changed_dates(void)
{
    const int day = take_day();
    const day_number later = day_of_instant(WORLD_NOW) + day + 2;
    const struct date date = date_of_day(later);
    const struct slip slip =
        holder_book_at_desk(name_session("lunch", day + 1), 1, TEXT("f.date.%d=1&", (int)later));
    holder_open_page(TEXT("%s?new=1", slip.link));
    const char *receipt = strstr(phone.body, "card receipt");
    const char *heading = TEXT("%.*s", (int)(strstr(receipt, "17:00–19:00") - receipt), receipt);
    CHECK(HAS(heading, "共 2 回") && !HAS(heading, "17:00") && !phone_shows(&phone, "改了时间"));

    world_publish_changed(
        &world, WAYS_CONTENT, "change", "later",
        TEXT("{\"station\":\"demo\",\"session\":\"%s\",\"starts\":\"18:00\",\"ends\":\"20:00\"}",
             name_session("lunch", day + 2)));
    holder_set_time(day, 11, 0);
    const char *hours = TEXT("%d月%d日 18:00–20:00", date.month, date.day);
    holder_open_page(slip.link);
    come(slip.qr);
    const char *const pages[] = {phone.body, read_screen()};
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        const char *notice = strstr(pages[i], "另有 1 回改了时间");
        CHECK(notice != nullptr && HAS(TEXT("%.120s", notice), hours));
    }
    world_publish(&world, WAYS_CONTENT);
}

static void test_half_a_pair_opens_nothing(void)
{
    const char *session = name_session("talk", take_day() + 1);
    const struct kept hers = book(AT_KIOSK, session), his = book(ON_PHONE, session);
    const char *pairs[][2] = {{hers.code, his.phone},
                              {hers.code, his.number},
                              {his.code, hers.phone},
                              {TEXT("%08u", (unsigned)number_short(hers.number)), hers.number}};
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        send_code(pairs[i][0], pairs[i][1]);
        CHECK(phone.status == 404 && phone_shows(&phone, "对不上") && !phone_shows(&phone, "讲座"));
    }
    send_code("1234", "Wang");
    CHECK(phone.status == 400 && phone_shows(&phone, "查询码是 8 位") &&
          phone_shows(&phone, "不像电话号码"));

    /* Guesses at the short code that goes with one phone number are limited across all client
     * addresses. The owner can still open her ticket with the code and the ticket number. */
    int guesses = 0;
    for (; guesses < 10 && phone.status != 429; guesses++) {
        send_code("00000000", hers.phone);
    }
    CHECK(guesses <= 7);
    send_code(hers.code, hers.phone);
    CHECK_INT(phone.status, 429);
    send_code(TEXT("%.4s %s", hers.code, hers.code + 4), hers.number);
    CHECK(phone.status == 200 && phone_shows(&phone, "讲座"));
}

static void test_an_old_code_opens_nothing_on_a_phone(void)
{
    const char *rename = "UPDATE op SET body = replace(body, ?2, ?3) WHERE ticket = ?1";
    struct kept hers = book(AT_KIOSK, name_session("talk", take_day() + 1));
    db_run(world.store->db, rename, "sss", hers.number, SLIP_CODE_MARK, "release_0_8");
    hers.code = TEXT("%08u", (unsigned)number_short(hers.number));
    open_ticket(&hers, CODE_AT_KIOSK);
    CHECK(HAS(read_screen(), "讲座"));
    send_code(hers.code, hers.number);
    CHECK_INT(phone.status, 404);
    send_code(hers.code, hers.phone);
    CHECK_INT(phone.status, 404);
}

/* ---- the visitor's phone number ---- */

static const char *type_number(const char *programme, const char *number)
{
    come(nullptr);
    go(TEXT("home.check_in arrive.%s %s tickets.go", programme, number));
    return read_screen();
}

static void check_only_the_phone_is_offered(const char *session)
{
    const struct slip slip = holder_book_at_desk(session, 1, "");
    holder_open_page(slip.link);
    CHECK(phone_shows(&phone, "改手机号") && !phone_shows(&phone, "补充或更正"));
    come(slip.qr);
    CHECK(HAS(read_screen(), "改手机号") && !HAS(read_screen(), "补充或更正"));
}

/* The desk is staffed during the talk, and empty during the meal. */
static void test_her_number_checks_in(void)
{
    check_only_the_phone_is_offered(name_session("lunch", take_day()));
    for (enum way way = 0; way < WAYS; way++) {
        const int day = take_day();
        const struct kept talk = book(way, name_session("talk", day));
        const struct kept meal = book_with(way, name_session("lunch", day), talk.phone);
        come(nullptr);
        CHECK(!HAS(read_screen(), "#home.check_in"));

        holder_set_time(day, 14, 50);
        const char *screen = type_number("talk", "13700009999");
        CHECK(HAS(screen, "还没签上到") && HAS(screen, "#arrive.call"));
        for (int again = 0; again < 2; again++) {
            screen = type_number("talk", talk.phone);
            CHECK(HAS(screen, "\"已签到\"") && HAS(screen, "二楼东厅") && !HAS(screen, "Wang"));
        }
        CHECK_STR(read_state(&talk), "checked_in");
        CHECK_STR(read_state(&meal), "booked");
        CHECK_STR(world.app.visit.lookup.phone, "");

        holder_set_time(day, 18, 0);
        come(nullptr);
        go("home.check_in");
        CHECK(!HAS(read_screen(), "#arrive.call") && !HAS(read_screen(), "可以问工作人员"));
        screen = type_number("lunch", "13700009999");
        CHECK(HAS(screen, "没人值班") && HAS(screen, "#tickets.number") &&
              !HAS(screen, "#arrive.call"));
        (void)type_number("lunch", meal.phone);
        CHECK_STR(read_state(&meal), "checked_in");
    }
}

/* Tests checking in to a room by phone number. The visitor has booked two consecutive slots, and
 * arrives during the second. */
static void test_her_number_checks_into_a_room(void)
{
    const int day = take_day();
    const char *slot = TEXT("%s.1500", name_session("room", day));
    const struct slip hers = holder_book_at_desk(slot, 1, "f.minutes=120&");
    const struct slip evening =
        holder_book_at_desk(TEXT("%s.1900", name_session("room", day)), 1, "");
    come(nullptr);
    app_go(&world.app, SCREEN_ROOM, "room");
    CHECK(!try_to_go("room.check_in"));
    holder_set_time(day, 16, 10);
    const struct slip *const slips[] = {&evening, &hers};
    for (size_t i = 0; i < sizeof slips / sizeof slips[0]; i++) {
        come(nullptr);
        app_go(&world.app, SCREEN_ROOM, "room");
        go(TEXT("room.check_in %s tickets.go", slips[i]->phone));
        CHECK_INT(HAS(read_screen(), "\"已签到\""), slips[i] == &hers);
        CHECK_INT(holder_read_int(slips[i], "state = 'checked_in'"), slips[i] == &hers);
    }
}

/* A scan checks a meal's booking in only on the kiosk's check-in page. The meal has no check-in of
 * its own, so elsewhere a scan only shows the ticket. */
static void test_a_scan_on_the_check_in_page_checks_in(void)
{
    const int day = take_day();
    const struct slip hers = holder_book_at_desk(name_session("lunch", day), 1, "");
    holder_set_time(day, 17, 5);
    come(hers.qr);
    CHECK_INT(holder_read_int(&hers, "state = 'booked'"), 1);
    come(nullptr);
    go("home.check_in");
    world_type(&world, hers.qr, 3);
    world_event(&world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    world_wait(&world, 1000);
    CHECK_INT(holder_read_int(&hers, "state = 'checked_in'"), 1);
    CHECK(HAS(read_screen(), "已签到"));
}

static void test_a_form_with_her_number_checks_in(void)
{
    const int day = take_day();
    const struct kept hers = book(ON_PHONE, name_session("talk", day));
    holder_set_time(day, 14, 40);
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, name_session("talk", day));
    go(TEXT("session.book %s arrive.mine", hers.phone));
    CHECK_STR(read_state(&hers), "checked_in");
}

static void test_a_shared_number_asks_how_many(void)
{
    const int day = take_day();
    const char *session = name_session("talk", day);
    const struct kept wife = book(AT_KIOSK, session);
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, session);
    go(TEXT("session.book %s limit.sharer key.李 name.done contact.agree submit", wife.phone));
    const struct kept husband = keep(wife.phone, read_slip(), false);
    holder_set_time(day, 14, 50);
    CHECK(HAS(type_number("talk", wife.phone), "#came.2"));
    CHECK_STR(read_state(&wife), "booked");
    go("came.1");
    CHECK(HAS(read_screen(), "已签到 1 位"));
    CHECK_STR(TEXT("%s %s", read_state(&wife), read_state(&husband)), "checked_in booked");
    (void)type_number("talk", wife.phone);
    CHECK_STR(read_state(&husband), "checked_in");
}

static void test_guesses_block_no_other_way(void)
{
    const int day = take_day();
    const char *session = name_session("talk", day);
    const struct kept first = book(AT_DESK, session), second = book(AT_DESK, session);
    const struct kept third = book(AT_DESK, session);
    holder_set_time(day, 14, 35);
    for (int i = 0; i < 10; i++) {
        CHECK(HAS(type_number("talk", first.phone), "已签到"));
        CHECK(HAS(type_number("talk", TEXT("1370000990%d", i)), "没有查到"));
    }
    CHECK(HAS(type_number("talk", second.phone), "输错的次数太多"));
    CHECK_STR(read_state(&second), "booked");
    open_ticket(&third, CODE_AT_KIOSK);
    CHECK_STR(read_state(&third), "checked_in");
    holder_set_time(day, 14, 47);
    (void)type_number("talk", second.phone);
    CHECK_STR(read_state(&second), "checked_in");
}

static void set_link(enum link_state state)
{
    struct link_news news = world.app.link;
    news.state = state;
    world_event(&world, (struct event){.kind = EVENT_LINK, .link = news});
}

static void test_offline_every_number_is_recorded(void)
{
    const int day = take_day();
    const struct kept hers = book(ON_PHONE, name_session("talk", day));
    const enum link_state before = world.app.link.state;
    holder_set_time(day, 14, 50);
    set_link(LINK_OFFLINE);
    const char *screen = type_number("talk", "13700009999");
    CHECK(HAS(screen, "号码记下了"));
    CHECK_STR(type_number("talk", hers.phone), screen);
    CHECK_STR(read_state(&hers), "checked_in");
    set_link(before);
}

/* ---- the desk ---- */

static void check_in_at_desk(const struct kept *kept)
{
    (void)web_get(TEXT("/slip/%s", kept->number));
    (void)web_send("value=\"check_in\"", "");
    CHECK_STR(read_state(kept), "checked_in");
    world_event(&world, (struct event){.kind = EVENT_DATA});
}

static void call_desk_with(const char *session, const char *number)
{
    come(nullptr);
    app_go(&world.app, SCREEN_TICKETS, session);
    CHECK(!HAS(read_screen(), "用手机号签到"));
    go(TEXT("arrive.call %s tickets.go", number));
}

static void test_the_desk_ends_her_call(void)
{
    const int day = take_day();
    const char *lesson = name_session("class", day), *advice = name_session("advice", day);
    const struct kept hers = book(AT_DESK, lesson), other = book(AT_DESK, lesson);
    const struct kept secret = book(AT_DESK, advice), taken = book(AT_DESK, advice);
    const enum link_state before = world.app.link.state;
    /* The visitor makes enough later bookings to fill the list of tickets that staff see for her
     * phone number. */
    for (int i = 1; i <= 7; i++) {
        (void)book_with(AT_DESK, name_session("lunch", day + i), hers.phone);
    }
    holder_set_time(day, 14, 50);
    set_link(LINK_ONLINE);
    call_desk_with(lesson, hers.phone);
    const char *found = web_visit(
        TEXT("/search?call=%s",
             select_text("SELECT lower(hex(id)) FROM call WHERE closed_at IS NULL AND kiosk <> ?1",
                         "")));
    CHECK(HAS(found, "午餐") && HAS(found, "课堂") &&
          strstr(found, "课堂") < strstr(found, "午餐"));
    check_in_at_desk(&other);
    CHECK(HAS(read_screen(), "#call.off"));
    check_in_at_desk(&hers);
    CHECK(HAS(read_screen(), "工作人员给您签到了") && !HAS(read_screen(), "#call.off"));

    /* The person who called the desk from the kiosk may be a neighbour, so the screen must not
     * reveal that staff have checked in a confidential booking. */
    call_desk_with(advice, secret.phone);
    check_in_at_desk(&secret);
    CHECK(HAS(read_screen(), "#call.off"));
    go("call.off");
    call_desk_with(advice, taken.phone);
    (void)web_get("");
    (void)web_send("value=\"call_answer\"", "");
    check_in_at_desk(&taken);
    CHECK(HAS(read_screen(), "不用再等了") && !HAS(read_screen(), "签到"));
    set_link(before);
}

/* Adds a poster, because a station's phone pages accept requests only once it has one. */
static void add_poster(void)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world.now, .by_staff = true};
    CHECK_INT(store_submit(world.store, OP_POSTER_ADD, "{\"station\":\"demo\",\"by\":\"head\"}",
                           nullptr, &context, nullptr, &verdict),
              OK);
}

int main(void)
{
    holder_open();
    add_poster();
    test_her_code_finds_corrects_moves_and_cancels();
    test_a_slip_names_its_changed_dates();
    test_half_a_pair_opens_nothing();
    test_an_old_code_opens_nothing_on_a_phone();
    test_her_number_checks_in();
    test_her_number_checks_into_a_room();
    test_a_scan_on_the_check_in_page_checks_in();
    test_a_form_with_her_number_checks_in();
    test_a_shared_number_asks_how_many();
    test_guesses_block_no_other_way();
    test_offline_every_number_is_recorded();
    test_the_desk_ends_her_call();
    return holder_close();
}
