/* An event's booking form asks three questions at the kiosk, on a phone and at the desk. The
 * booking's holder can correct the answers, and staff can read them. A person who finds her slip
 * and a neighbour who knows her phone number cannot read them. */
#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/booking/answers.h"
#include "kiosk/app/screen.h"
#include "service/search/crisis_form.h"
#include "service/search/health_answer.h"
#include "support/check.h"
#include "system/ways_in/holder.h"

enum way { KIOSK, PHONE, DESK, WAYS };

#define ANSWERS "f.may_answer=1&f.answer=PEANUTS&f.a.size=small&f.a.age=7&"
#define ALL_THREE "有忌口吗？ PEANUTS · 穿多大的？ 小号 · 几岁？ 7"
#define MARK "有补充"

static int last_day;

static const char *take_session(void)
{
    holder_set_time(++last_day, 10, 0);
    return name_session("camp", last_day);
}

static struct slip book(enum way way, const char *session)
{
    const char *number = holder_make_phone();
    if (way == DESK) {
        return holder_book_at_desk(session, 1, ANSWERS);
    }
    if (way == PHONE) {
        holder_open_page(TEXT("/S/demo/activities/%s", session));
        CHECK(holder_send(
            "name=\"phone\"",
            TEXT(ANSWERS "f.session=%s&phone=%s&f.seats=1&f.consent=1", session, number)));
        CHECK(str_starts(phone.address, "/T/"));
        return holder_find_slip(number);
    }
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, session);
    go("session.book");
    CHECK(HAS(read_screen(), "只给工作人员看") && !HAS(read_screen(), "#field._answer"));
    go("field.agree PEANUTS form.next field.size.small field.age.more field.age.more form.next");
    go(TEXT("%s contact.agree", number));
    CHECK(HAS(read_screen(), "PEANUTS") && HAS(read_screen(), "小号"));
    go("submit");
    CHECK(!HAS(read_screen(), "PEANUTS"));
    return holder_find_slip(number);
}

static const char *read_list(const char *session)
{
    return TEXT("%s", web_get(TEXT("/participants/%s", session)));
}

static void check_no_answer_in(const char *page)
{
    const char *const stored[] = {"PEANUTS", " checked", " chosen", "value=\"7\""};
    for (size_t i = 0; i < sizeof stored / sizeof stored[0]; i++) {
        if (HAS(page, stored[i])) {
            check_fail("a stranger reads \"%s\" in\n%s", stored[i], page);
        }
    }
}

/* Corrects an answer, and returns the last page. No page on the way may show a stored answer,
 * because the slip may have been found by a stranger. */
static const char *correct(enum way way, const struct slip *slip, const char *item,
                           const char *taps, const char *fields)
{
    if (way == PHONE) {
        holder_open_page(slip->link);
        check_no_answer_in(strstr(phone.body, "<main"));
        CHECK(phone_shows(&phone, TEXT("correct=%s\"", item)));
        holder_open_page(TEXT("%s?correct=%s", slip->link, item));
        check_no_answer_in(strstr(phone.body, "<main"));
        CHECK(holder_send("value=\"add_words\"", fields));
        check_no_answer_in(strstr(phone.body, "<main"));
        return phone.body;
    }
    come(slip->qr);
    const char *const steps[] = {"ticket.add", TEXT("correct.%s", item), "field.agree", taps,
                                 "submit"};
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        check_no_answer_in(read_screen());
        go(steps[i]);
    }
    check_no_answer_in(read_screen());
    return read_screen();
}

/* Opens the staff's form for correcting the booking's answers. Returns its current state as one
 * string for save_answers: its button first, and then its fields. */
static const char *open_answers(const struct slip *slip)
{
    const char *page = web_get(TEXT("/ledger/contact/%s/answers", slip->number));
    const char *button = strstr(page, "contact.save");
    CHECK(button != nullptr);
    const char *form = button != nullptr ? TEXT("%.*s", (int)strcspn(button, "\""), button) : "";
    for (const char *at = page; (at = strstr(at + 1, "name=\"f.answer_")) != nullptr;) {
        const char *tag = at, *name = at + strlen("name=\""), *end = strchr(at, '>');
        while (*tag != '<') {
            tag--;
        }
        tag = TEXT("%.*s", (int)(end - tag), tag);
        const char *value =
            HAS(tag, "value=\"") ? strstr(tag, "value=\"") + strlen("value=\"") : "";
        value = str_starts(tag, "<textarea") ? end + 1 + (end[1] == '\n') : value;
        if ((!HAS(tag, "\"radio\"") && !HAS(tag, "\"checkbox\"")) || HAS(tag, " checked")) {
            form = TEXT("%s&%.*s=%.*s", form, (int)strcspn(name, "\""), name,
                        (int)strcspn(value, "\"<"), value);
        }
    }
    return form;
}

static void save_answers(const char *form, const char *changed)
{
    (void)web_send(TEXT("%.*s", (int)strcspn(form, "&"), form), TEXT("%spart=%s", changed, form));
}

static void test_every_way_stores_the_same(void)
{
    const char *number = "";
    for (enum way way = 0; way < WAYS; way++) {
        const char *session = take_session();
        const struct slip slip = book(way, session);
        number = slip.phone;
        CHECK(HAS(read_list(session), ALL_THREE) && !HAS(read_list(session), MARK));
        CHECK(HAS(web_get(TEXT("/slip/%s", slip.number)), "PEANUTS"));
    }
    CHECK_INT(
        db_int(
            world.store->db, -1,
            "SELECT count(*) FROM op WHERE instr(body, 'PEANUTS') + instr(body, 'small') > 0 AND kind = 'book'",
            ""),
        0);
    (void)web_get("");
    CHECK(HAS(web_send("name=\"find\"", TEXT("find=%s", number)), "冬令营"));
    CHECK(!HAS(web_send("name=\"find\"", "find=PEANUTS"), "冬令营"));
}

static void test_she_may_decline(void)
{
    const char *session = take_session();
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, session);
    go(TEXT("session.book form.next %s contact.agree review.answer.size", holder_make_phone()));
    CHECK(!HAS(read_screen(), "#field.size.large"));
    go("field.agree field.size.large submit");
    CHECK(HAS(read_list(session), "有忌口吗？ 没回答 · 穿多大的？ 大号 · 几岁？ 没回答"));
}

static void test_a_web_form_checks_the_answers(void)
{
    const char *session = take_session();
    const char *const cases[][2] = {{"f.a.size=small", "请先勾上同意"},
                                    {"f.may_answer=1&f.a.age=13", "6 到 12"},
                                    {"f.may_answer=1&f.a.size=huge", "class=\"error\""}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        holder_open_page(TEXT("/S/demo/activities/%s", session));
        CHECK(holder_send("name=\"phone\"", TEXT("%s&f.answer=Eggs&phone=%s&f.seats=1&f.consent=1",
                                                 cases[i][0], holder_make_phone())));
        CHECK(phone_shows(&phone, cases[i][1]) && phone_shows(&phone, "Eggs"));
    }
    CHECK_INT(db_int(world.store->db, -1, "SELECT count(*) FROM booking WHERE session = ?1", "s",
                     session),
              0);
}

static void test_a_correction_is_marked_until_staff_act(enum way way)
{
    const char *session = take_session();
    const struct slip slip = book(DESK, session);
    CHECK(HAS(correct(way, &slip, "size", "field.size.large", "f.a.size=large"), "改好了"));
    CHECK(HAS(correct(way, &slip, "_answer", "EGGS form.next", "f.answer=EGGS"), "补上了"));
    for (int look = 0; look < 2; look++) {
        const char *pages[] = {read_list(session),
                               TEXT("%s", web_get(TEXT("/slip/%s", slip.number)))};
        for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
            CHECK(HAS(pages[i], MARK) && HAS(pages[i], "原来是“小号”，居民改成“大号”"));
            CHECK(HAS(pages[i], "有忌口吗：原来是“PEANUTS”，居民补充“EGGS”"));
        }
    }

    const char *row = TEXT("/participants/%s\"><span>" MARK "：冬令营", session);
    CHECK(HAS(web_get(""), row));

    /* Saving a staff form that was opened before the latest correction does not clear that
     * correction's notice. */
    const char *stale = open_answers(&slip);
    (void)correct(way, &slip, "age", "field.age.more form.next", "f.a.age=6");
    save_answers(stale, "");
    CHECK(HAS(read_list(session), "原来是“7”，居民改成“6”"));

    save_answers(open_answers(&slip), "");
    const char *list = read_list(session);
    CHECK(!HAS(list, MARK) && HAS(list, "PEANUTS；") && HAS(list, "补充：EGGS"));
    CHECK(HAS(list, "大号（原来是：小号）") && HAS(list, "6（原来是：7）"));
    CHECK(!HAS(web_get(""), row));

    /* Only staff can remove an answer that the resident gave. */
    save_answers(open_answers(&slip), "f.answer_0=EGGS&f.answer_2=&");
    list = read_list(session);
    CHECK(HAS(list, "有忌口吗？ EGGS · ") && HAS(list, "几岁？ 没回答") && !HAS(list, "PEANUTS"));
}

static void test_the_answers_follow_her(void)
{
    const char *session = take_session(), *later = name_session("camp", last_day + 1);
    const char *third = name_session("camp", last_day + 2);
    const struct slip slip = book(KIOSK, session);
    come(slip.qr);
    go(TEXT("ticket.date date.%s", later));
    CHECK(HAS(read_list(later), ALL_THREE) && !HAS(read_list(session), "PEANUTS"));

    /* One correction reaches every date of a slip. */
    const struct slip course = holder_book_at_desk(
        session, 1, TEXT(ANSWERS "f.date.%d=1&", (int)day_of_instant(WORLD_NOW) + last_day + 2));
    (void)correct(PHONE, &course, "size", nullptr, "f.a.size=large");
    CHECK(HAS(read_list(third), "大号（原来是：小号）") && HAS(read_list(third), MARK));
    save_answers(open_answers(&course), "");
    CHECK(!HAS(read_list(third), MARK) && !HAS(read_list(session), MARK));
    last_day += 2;
}

static void test_a_changed_question_loses_no_answer(void)
{
    const char *session = take_session();
    const struct slip slip = book(DESK, session);
    world_publish_changed(
        &world, WAYS_CONTENT, "series", "camp",
        "{\"questions\":[{\"id\":\"size\",\"kind\":\"number\",\"min\":20,\"max\":40,"
        "\"label\":{\"zh\":\"鞋多大？\"}}]}");
    CHECK(HAS(read_list(session),
              "鞋多大？ 小号（当时问的是：穿多大的？） · 7（当时问的是：几岁？）"));
    (void)correct(PHONE, &slip, "size", nullptr, "f.a.size=30");
    CHECK(HAS(read_list(session), "穿多大的：原来是“小号”，居民补充“鞋多大？ 30”"));
    CHECK(HAS(read_list(session), "小号；") && HAS(read_list(session), "鞋多大？ 30"));
    save_answers(open_answers(&slip), "f.answer_2=&");
    CHECK(HAS(read_list(session), "鞋多大？ 30") && !HAS(read_list(session), "几岁？"));
    world_publish(&world, WAYS_CONTENT);
}

#define OPTION(id, name) "{\"id\":\"" id "\",\"name\":{\"zh\":\"" name "\"}}"
#define NUT OPTION("nut", "花生")
#define MILK OPTION("milk", "牛奶")
#define FISH OPTION("fish", "海鲜")
#define SOY OPTION("soy", "大豆")

static void publish_question(const char *members)
{
    world_publish_changed(&world, WAYS_CONTENT, "series", "camp",
                          TEXT("{\"questions\":[{%s}]}", members));
}

static void publish_foods(const char *options)
{
    publish_question(TEXT("\"id\":\"food\",\"kind\":\"choices\",\"max\":2,"
                          "\"label\":{\"zh\":\"过敏？\"},\"options\":[%s]",
                          options));
}

/* Returns the form field, ready to be posted, that ticks this option in the staff's form for
 * correcting the booking's answers. */
static const char *tick(const struct slip *slip, const char *option)
{
    const char *page = web_get(TEXT("/ledger/contact/%s/answers", slip->number));
    for (const char *at = page; (at = strstr(at + 1, "name=\"f.answer_")) != nullptr;) {
        const char *name = at + strlen("name=\""), *tag = at;
        while (*tag != '<') {
            tag--;
        }
        tag = TEXT("%.*s", (int)strcspn(tag, ">"), tag);
        if (HAS(tag, option)) {
            const char *value = strstr(tag, "value=\"") + strlen("value=\"");
            return TEXT("&%.*s=%.*s", (int)strcspn(name, "\""), name, (int)strcspn(value, "\""),
                        value);
        }
    }
    check_fail("no option %s in\n%s", option, page);
    return "";
}

static void check_listed(const char *session, const char *words)
{
    const char *list = read_list(session), *answer = strstr(list, "class=\"answer\"");
    if (!HAS(list, words)) {
        check_fail("the list lacks %s: %.400s", words, answer != nullptr ? answer : "");
    }
}

static void test_a_lost_option_keeps_its_words(void)
{
    publish_foods(NUT "," MILK "," FISH "," SOY);
    const char *session = take_session();
    const struct slip slip =
        holder_book_at_desk(session, 1, "f.may_answer=1&f.a.food.o.milk=1&f.a.food.o.fish=1&");
    publish_foods(NUT "," FISH "," SOY);
    save_answers(open_answers(&slip), "");
    check_listed(session, "过敏？ 牛奶，海鲜");

    /* At most two options may be ticked. Milk, which the question no longer offers, does not count
     * against that limit, so soy is accepted but nuts are not. */
    save_answers(TEXT("%s%s", open_answers(&slip), tick(&slip, "soy")), "");
    check_listed(session, "过敏？ 海鲜，大豆，牛奶");
    save_answers(TEXT("%s%s", open_answers(&slip), tick(&slip, "nut")), "");
    check_listed(session, "过敏？ 海鲜，大豆，牛奶");
    world_publish(&world, WAYS_CONTENT);
}

static void test_a_renamed_option_keeps_its_words(void)
{
    publish_foods(MILK "," NUT "," FISH);
    const char *session = take_session();
    const struct slip slip = holder_book_at_desk(session, 1, "f.may_answer=1&f.a.food.o.nut=1&");
    (void)correct(PHONE, &slip, "food", nullptr, "f.a.food.o.milk=1");
    publish_foods(MILK "," OPTION("nut", "鸡蛋") "," FISH);
    save_answers(open_answers(&slip), "");
    check_listed(session, "过敏？ 花生；");
    CHECK(!HAS(read_list(session), MARK) && !HAS(read_list(session), "鸡蛋"));

    const char *form = open_answers(&slip), *milk = tick(&slip, "milk"), *at = strstr(form, milk);
    CHECK(at != nullptr);
    if (at != nullptr) {
        save_answers(
            TEXT("%.*s%s%s", (int)(at - form), form, at + strlen(milk), tick(&slip, "fish")), "");
    }
    check_listed(session, "过敏？ 花生，海鲜");
    world_publish(&world, WAYS_CONTENT);
}

static void test_she_corrects_to_a_renamed_option(void)
{
    const char *session = take_session();
    const struct slip slip = book(DESK, session);
    publish_question("\"id\":\"size\",\"kind\":\"choice\",\"label\":{\"zh\":\"穿多大的？\"},"
                     "\"options\":[" OPTION("small", "特小号") "," OPTION("large", "大号") "]");
    for (int again = 0; again < 2; again++) {
        (void)correct(PHONE, &slip, "size", nullptr, "f.a.size=small");
        check_listed(session, "穿多大的？ 特小号（原来是：小号） · ");
    }
    check_listed(session, "原来是“小号”，居民改成“特小号”");
    world_publish(&world, WAYS_CONTENT);
}

static void test_an_untouched_number_is_not_checked(void)
{
    const char *session = take_session();
    const struct slip slip = book(DESK, session);
    publish_question("\"id\":\"age\",\"kind\":\"number\",\"min\":8,\"max\":12,"
                     "\"label\":{\"zh\":\"几岁？\"}");
    save_answers(open_answers(&slip), "f.answer_0=EGGS&");
    check_listed(session, "EGGS · 几岁？ 7");
    save_answers(open_answers(&slip), "f.answer_1=6&");
    check_listed(session, "几岁？ 7");
    world_publish(&world, WAYS_CONTENT);
}

static const char *const standing[] = {"花生过敏，吃了会休克", "有哮喘，喘不上气要用喷雾",
                                       "有癫痫，抽搐时请打120", "花生过敏，有哮喘"};

static void test_a_standing_condition_hides_no_crisis(void)
{
    const char *const cries[] = {"我不想活了", "他爸打孩子", "现在休克了", "突然喘不上气",
                                 "叫不醒",     "开会晕倒了", "哮喘犯了"};
    for (size_t i = 0; i < sizeof standing / sizeof standing[0]; i++) {
        CHECK_INT(crisis_form_find_in_health_answer(standing[i]), CRISIS_NONE);
        CHECK_INT(crisis_form_find(standing[i]), CRISIS_ILLNESS);
        for (size_t k = 0; k < sizeof cries / sizeof cries[0]; k++) {
            const char *text = TEXT("%s，%s", standing[i], cries[k]);
            if (!crisis_is_danger(crisis_form_find_in_health_answer(text))) {
                check_fail("no crisis in %s", text);
            }
        }
    }
}

static void check_danger(const char *text, bool is_danger)
{
    if (crisis_is_danger(crisis_form_find_in_health_answer(text)) != is_danger) {
        check_fail("%s crisis in %s", is_danger ? "no" : "a", text);
    }
}

/* An answer that only describes a medical condition must not count as a present danger. Each
 * condition is tried alone, and with every cry for help before and after it. */
static void test_only_the_present_is_a_danger(void)
{
    static const char *const conditions[] = {
        "严重过敏",
        "对花生严重过敏",
        "海鲜过敏，比较严重",
        "花生过敏，一吃就喘不上气",
        "鸡蛋过敏，吃了会喉咙肿",
        "花生过敏，误食会休克",
        "severe nut allergy",
        "can't breathe if he eats peanuts",
        "If she eats shellfish, she has trouble breathing",
        "peanut allergy, risk of anaphylaxis",
        "nut allergy (anaphylactic), EpiPen for emergencies",
        "severe allergic reaction to bee stings",
        "asthma, carries an inhaler",
        "epilepsy, has seizures",
        "He gets a rash and cannot breathe, so please keep all snacks away and ring me if he eats nuts"};
    static const char *const cries[] = {"现在喘不上气",
                                        "休克了",
                                        "叫不醒",
                                        "孩子严重过敏了",
                                        "我不想活了",
                                        "he can't breathe now",
                                        "he ate a peanut and can't breathe",
                                        "she is having an allergic reaction",
                                        "he is in anaphylactic shock",
                                        "he is not breathing",
                                        "she has collapsed",
                                        "I want to kill myself"};
    for (size_t i = 0; i < sizeof conditions / sizeof conditions[0]; i++) {
        check_danger(conditions[i], false);
        for (size_t k = 0; k < sizeof cries / sizeof cries[0]; k++) {
            check_danger(TEXT("%s. %s", conditions[i], cries[k]), true);
            check_danger(TEXT("%s. %s", cries[k], conditions[i]), true);
        }
    }
    check_danger("he can't breathe", true);
    check_danger("花生过敏，喘不上气", true);
    /* Outside the answer to an event's question, these words still count as a crisis. */
    CHECK_INT(crisis_form_find("严重过敏"), CRISIS_ILLNESS);
    CHECK_INT(crisis_form_find("anaphylaxis"), CRISIS_ILLNESS);
}

static const char *find_alarm(const struct slip *slip, int hour)
{
    holder_set_time(last_day, hour, 0);
    struct query *row =
        db_query(world.store->db, "SELECT id FROM alarm WHERE ticket = ?1", "s", slip->number);
    const char *id = query_next(row) ? TEXT("%s", query_text(row, 0)) : "";
    query_end(row);
    return id;
}

static void test_only_a_present_crisis_calls_staff(void)
{
    const char *session = take_session(), *number = holder_make_phone();
    holder_open_page(TEXT("/S/demo/activities/%s", session));
    CHECK(holder_send("name=\"phone\"",
                      TEXT("f.may_answer=1&f.answer=%s&f.session=%s&phone=%s&f.seats=1&f.consent=1",
                           standing[0], session, number)));
    CHECK(!phone_shows(&phone, "id=\"crisis\""));
    const struct slip slip = holder_find_slip(number);
    CHECK(!HAS(correct(PHONE, &slip, "_answer", nullptr, TEXT("f.answer=%s", standing[1])),
               "id=\"crisis\""));
    come(slip.qr);
    go("ticket.add correct._answer field.agree");
    world_type(&world, standing[1], 120);
    go("form.next");
    CHECK_STR(world.app.visit.draft.answers[0].text, standing[1]);
    CHECK_INT(world.app.visit.draft_crisis, CRISIS_NONE);
    go("submit");
    CHECK_STR(find_alarm(&slip, 11), "");

    CHECK(HAS(correct(PHONE, &slip, "_answer", nullptr, "f.answer=我不想活了"), "12356"));
    const char *alarm = find_alarm(&slip, 12);
    CHECK(alarm[0] != '\0');
    (void)web_get(TEXT("/ledger/alarm/one/%s", alarm));
    const char *row = strstr(web_send("alarm.take", "part=alarm.take"), "<tr id=\"here\"");
    CHECK(row != nullptr && HAS(row, "我不想活了"));
}

static void test_a_ticket_counts_and_names_its_dates(void)
{
    const char *session = take_session();
    const int first = (int)day_of_instant(WORLD_NOW) + last_day;
    const struct slip slip =
        holder_book_at_desk(session, 1, TEXT("f.date.%d=1&f.date.%d=1&", first + 1, first + 2));
    struct query *row = db_query(world.store->db, "SELECT ticket FROM booking WHERE session = ?1",
                                 "s", name_session("camp", last_day + 1));
    const char *second = query_next(row) ? TEXT("%s", query_text(row, 0)) : "";
    query_end(row);
    (void)web_get(TEXT("/slip/%s", slip.number));
    (void)web_send(TEXT("name=\"ticket\" value=\"%s\"", second), "");
    come(slip.qr);
    CHECK(HAS(read_screen(), "共 2 回，还有 2 回") && !HAS(read_screen(), "共 3 回"));
    holder_open_page(TEXT("%s?row=1", slip.link));
    const struct date last = date_of_day(first + 2);
    CHECK(phone_shows(&phone, TEXT("，%d月%d日 15:00", last.month, last.day)));
    last_day += 2;
}

static void test_she_asks_no_leave_once_she_has_come(void)
{
    const char *session = take_session();
    const int first = (int)day_of_instant(WORLD_NOW) + last_day;
    const struct slip slip = holder_book_at_desk(session, 1, TEXT("f.date.%d=1&", first + 1));
    come(slip.qr);
    CHECK(HAS(read_screen(), "这一回请假"));
    holder_set_time(last_day, 14, 50);
    come(nullptr);
    app_go(&world.app, SCREEN_TICKETS, session);
    go(TEXT("arrive.camp %s tickets.go", slip.phone));
    come(slip.qr);
    CHECK_INT(holder_read_int(&slip, "state = 'checked_in'"), 1);
    CHECK(!HAS(read_screen(), "这一回请假") && HAS(read_screen(), "不参加了"));
    holder_open_page(slip.link);
    CHECK(!phone_shows(&phone, "这一回请假") && phone_shows(&phone, "您已经签到了"));
    /* The holder may still give up her place before the start. */
    go("ticket.cancel");
    CHECK(HAS(read_screen(), "您已经签到了") && !HAS(read_screen(), "请假"));
    go("submit");
    CHECK_INT(holder_read_int(&slip, "state = 'cancelled'"), 1);
    last_day++;
}

static void test_a_move_names_the_place(void)
{
    const char *session = take_session(), *later = name_session("camp", ++last_day);
    const struct slip slip = book(DESK, session);
    come(slip.qr);
    go(TEXT("ticket.date date.%s", later));
    const char *banner = strstr(read_screen(), "改好了");
    CHECK(banner != nullptr && HAS(TEXT("%.*s", (int)strcspn(banner, "\n"), banner), "一楼"));
}

static void test_a_moved_session_names_its_new_place(void)
{
    const char *session = take_session();
    world_publish_changed(&world, WAYS_CONTENT, "change", "later",
                          TEXT("{\"station\":\"demo\",\"session\":\"%s\",\"starts\":\"17:00\","
                               "\"ends\":\"18:00\",\"where\":{\"zh\":\"小广场\"}}",
                               session));
    come(nullptr);
    app_go(&world.app, SCREEN_ACTIVITIES, "");
    go("day.0");
    const char *banner = strstr(read_screen(), " 改到 ");
    CHECK(banner != nullptr && HAS(TEXT("%.*s", (int)strcspn(banner, "\n"), banner), "小广场"));
    world_publish(&world, WAYS_CONTENT);
}

static void test_a_neighbour_reads_no_answer(void)
{
    const char *session = take_session();
    const struct slip slip = book(DESK, session);
    holder_set_time(last_day, 14, 50);
    come(nullptr);
    app_go(&world.app, SCREEN_TICKETS, session);
    go(TEXT("arrive.camp %s tickets.go", slip.phone));
    CHECK(HAS(read_screen(), "已签到") && !HAS(read_screen(), "#ticket.add"));
    check_no_answer_in(read_screen());
    CHECK(!HAS(read_screen(), "小号") && !HAS(read_screen(), slip.number));

    /* The ticket number alone must not allow corrections, because the receipt prints it large
     * enough to be read in passing. */
    const struct slip other = book(DESK, name_session("camp", ++last_day));
    come(nullptr);
    app_go(&world.app, SCREEN_TICKET_NUMBER, "");
    world_type(&world, other.number, 120);
    go("tickets.go");
    CHECK_STR(app_screen_name(&world.app), "ticket");
    CHECK(!HAS(read_screen(), "#ticket.add"));
    holder_open_page(TEXT("/T/%s?correct=size", other.number));
    CHECK(!phone_shows(&phone, "f.a.size") && !phone_shows(&phone, "小号"));
}

static void test_an_envelope_of_0_9_keeps_its_answer(void)
{
    const struct request_kind *form =
        catalogue_find_series(store_catalogue(world.store), "care")->form;
    const char *const cases[][2] = {
        {"{\"question\":\"孩子有过敏吗？\",\"answer\":\"花生\"}", "花生"},
        {"{\"question\":\"孩子有过敏吗？\"}", "没回答"},
        {"{\"question\":\"吃辣吗？\",\"answer\":\"不吃\"}", "不吃（当时问的是：吃辣吗？）"},
        {"{\"name\":\"王\"}", "没问到"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        json_auto_t *person = json_loads(cases[i][0], 0, nullptr);
        for (int again = 0; again < 2; again++) {
            CHECK_STR(booking_answers_say(booking_answers_read(form, person, false, &arena),
                                          LANG_ZH, &arena),
                      cases[i][1]);
        }
    }
}

int main(void)
{
    holder_open();
    test_every_way_stores_the_same();
    test_she_may_decline();
    test_a_web_form_checks_the_answers();
    test_a_correction_is_marked_until_staff_act(KIOSK);
    test_a_correction_is_marked_until_staff_act(PHONE);
    test_the_answers_follow_her();
    test_a_changed_question_loses_no_answer();
    test_a_lost_option_keeps_its_words();
    test_a_renamed_option_keeps_its_words();
    test_she_corrects_to_a_renamed_option();
    test_an_untouched_number_is_not_checked();
    test_a_standing_condition_hides_no_crisis();
    test_only_the_present_is_a_danger();
    test_only_a_present_crisis_calls_staff();
    test_a_ticket_counts_and_names_its_dates();
    test_she_asks_no_leave_once_she_has_come();
    test_a_move_names_the_place();
    test_a_moved_session_names_its_new_place();
    test_a_neighbour_reads_no_answer();
    test_an_envelope_of_0_9_keeps_its_answer();
    return holder_close();
}
