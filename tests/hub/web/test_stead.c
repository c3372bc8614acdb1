/* What staff at the counter's page do for who stands there: a place without a booking, another
 * slip, cancelling. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "hub/web/browser.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

static const char today[] = "small.2026-11-24";

static int64_t places(struct counter_world *home)
{
    return world_int(home->world.hub.store,
                     "SELECT coalesce(sum(seats), 0) FROM booking WHERE state = 'checked_in'");
}

static void come(struct browser *li, const char *session, int seats, int turn)
{
    char fields[128];
    look(li, "/guests");
    (void)snprintf(fields, sizeof fields, "session=%s&seats=%d&turn=%d", session, seats, turn);
    post(li, "/there", fields);
    CHECK(strncmp(li->location, "/counter/guests", strlen("/counter/guests")) == 0);
    follow(li);
}

/* Two who have not booked, once however often the form is sent; then nobody more than fits in. */
static void test_there(void)
{
    static struct counter_world home;
    struct browser li = {.home = &home};
    start(&home);
    look(&li, "");
    post(&li, "/there", "session=small.2026-11-24&seats=1&turn=1");
    CHECK_INT(places(&home), 0);
    sign_in(&li, home.badge, pin);
    look(&li, "/guests");
    CHECK(says(&li, "没预约，现场来的") && says(&li, ">现场补报</button>"));
    for (int i = 0; i < 2; i++) {
        come(&li, today, 2, 1);
        CHECK(says(&li, "有位子，已登记到场"));
        CHECK_INT(places(&home), 2);
    }
    CHECK(world_int(home.world.hub.store, "SELECT count(*) FROM op WHERE kind = 'book' AND"
                                          " body LIKE '%\"helper\":\"li\"%'") == 1);
    come(&li, today, 500, 2);
    CHECK(says(&li, "notice bad"));
    come(&li, today, 0, 3);
    CHECK(says(&li, "notice bad"));
    come(&li, small, 1, 4); /* tomorrow's */
    CHECK(says(&li, "notice bad"));
    come(&li, "%3Cb%3E", 1, 5);
    CHECK(says(&li, "notice bad"));
    CHECK_INT(places(&home), 2);
    for (int turn = 10; strstr(li.html, ">现场补报<") != NULL && turn < 40; turn++) {
        come(&li, today, 1, turn);
    }
    CHECK(says(&li, "没有空位了"));
    world_settle(&home.world);
    CHECK(world_holds(&home.world));
    close_browser(&li);
    stop(&home);
}

/* Each of the last numbers can be called again, and the desk learns that a kiosk is cut off. */
static void test_queue(void)
{
    static struct counter_world home;
    struct browser li = {.home = &home};
    struct verdict verdict;
    start(&home);
    fixture_publish_changed(
        home.world.hub.store, 2, NULL, NULL,
        ",[\"queue\",\"q\",{\"id\":\"q\",\"station\":\"demo\",\"letter\":\"A\","
        "\"repeat\":{\"every\":\"day\"},\"starts\":\"08:00\",\"ends\":\"18:00\"}]");
    world_settle(&home.world);
    sign_in(&li, home.badge, pin);
    for (int i = 0; i < 2; i++) {
        CHECK_INT(store_submit(home.world.kiosks[0].store, OP_QUEUE, "{\"queue\":\"q\"}", NULL,
                               &(struct apply_context){.arrived_at = home.world.clock.wall}, NULL,
                               &verdict),
                  OK);
        world_settle(&home.world);
        look(&li, "/guests");
        submit(&li, "叫下一位", "");
        follow(&li);
    }
    CHECK(says(&li, "再叫 A1") && says(&li, "再叫 A2") &&
          strstr(li.html, "有驿站机没联网") == NULL);
    home.world.clock.wall += 12 * MINUTE_S;
    submit(&li, "再叫 A1", "");
    follow(&li);
    CHECK(says(&li, "<span class=\"number\">A1<") && says(&li, "有驿站机没联网"));
    close_browser(&li);
    stop(&home);
}

/* Another slip, and cancelling for who holds none. */
static void test_slip(void)
{
    static struct counter_world home;
    struct browser li = {.home = &home}, stranger = {.home = &home};
    char fields[64], path[32], booked[TICKET_SIZE];
    start(&home);
    (void)link_book(&home.world.kiosks[0], today, 1, "hub", 3, booked);
    world_settle(&home.world);
    (void)snprintf(path, sizeof path, "/slip/%s", booked);
    (void)snprintf(fields, sizeof fields, "turn=1&ticket=%s", booked);
    look(&stranger, path);
    CHECK_INT(stranger.status, 200);
    CHECK(says(&stranger, "action=\"/counter/in\"") && !is_at_desk(&stranger));
    look(&stranger, "");
    post(&stranger, "/cancel", fields);
    CHECK_STR(world_state(home.world.hub.store, booked), "booked");
    sign_in(&li, home.badge, pin);
    look(&li, path);
    CHECK(says(&li, "<svg class=\"code\"") && says(&li, "取消这次预约"));
    char english[sizeof path + sizeof "?lang=en"];
    (void)snprintf(english, sizeof english, "%s?lang=en", path);
    look(&li, english);
    CHECK(says(&li, "No place will") && says(&li, "Cancel this booking"));
    look(&li, "?lang=zh");
    str_copy(li.token, sizeof li.token, stranger.token);
    post(&li, "/cancel", fields);
    CHECK_INT(li.status, 403);
    for (int i = 0; i < 2; i++) {
        look(&li, path);
        post(&li, "/cancel", fields);
        follow(&li);
        CHECK(says(&li, "取消了，不再留位子") && strstr(li.html, "class=\"code\"") == NULL);
        CHECK(strstr(li.html, "moved-up") == NULL);
    }
    CHECK_STR(world_state(home.world.hub.store, booked), "cancelled");
    CHECK_INT(world_int(home.world.hub.store, "SELECT count(*) FROM op WHERE kind = 'cancel'"), 1);
    /* Once it is cancelled it is nobody's to cancel. */
    (void)snprintf(fields, sizeof fields, "turn=2&ticket=%s", booked);
    post(&li, "/cancel", fields);
    follow(&li);
    CHECK(says(&li, "notice bad"));
    look(&li, "/slip/0000000000");
    CHECK(says(&li, "的小票不能在这里补"));
    post(&li, "/cancel", "ticket=0000000000");
    CHECK_INT(li.status, 303);
    world_settle(&home.world);
    CHECK(world_holds(&home.world));
    close_browser(&li);
    close_browser(&stranger);
    stop(&home);
}

/* What a greeter does with somebody's request stands in its history under the greeter's name. */
static void test_slip_of_request(void)
{
    static struct counter_world home;
    struct browser li = {.home = &home};
    char text[64];
    start(&home);
    sign_in(&li, home.badge, pin);
    (void)snprintf(text, sizeof text, "/slip/%s", home.ticket);
    li.is_writer_busy = true;
    look(&li, text);
    CHECK(li.status == 503 && strstr(li.html, "class=\"code\"") == NULL);
    li.is_writer_busy = false;
    look(&li, text);
    CHECK(says(&li, "<svg class=\"code\"") && says(&li, "查不到上门口令"));
    (void)snprintf(text, sizeof text, "turn=1&ticket=%s", home.ticket);
    post(&li, "/cancel", text);
    follow(&li);
    CHECK(says(&li, "撤回了"));
    CHECK_STR(world_state(home.world.hub.store, home.ticket), "withdrawn");
    (void)snprintf(text, sizeof text, "/matter/%s", home.ticket);
    look(&li, text);
    CHECK(says(&li, "<b>li</b> 开了小票") && says(&li, "<b>li</b> 替居民撤回了"));
    CHECK(strstr(li.html, "<b>居民</b> 撤回") == NULL);
    close_browser(&li);
    stop(&home);
}

static void expect_slip(struct browser *clerk, const char *ticket, const char *words)
{
    char path[32];
    (void)snprintf(path, sizeof path, "/slip/%s", ticket);
    look(clerk, path);
    CHECK(says(clerk, "<svg class=\"code\""));
    check_str(__FILE__, __LINE__, ticket, says(clerk, words) ? words : "", words);
}

/* Nobody takes the slip of a waiting list for a place, or the place for theirs before they answer.
 */
static void test_waiting_slip(void)
{
    static struct counter_world home;
    struct browser li = {.home = &home};
    struct test_hub *hub = &home.world.hub;
    char first[TICKET_SIZE], waits[TICKET_SIZE];
    start(&home);
    fixture_publish_changed(hub->store, 2, NULL,
                            "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\","
                            "\"ends\":\"11:00\",\"answer_hours\":4",
                            "");
    world_settle(&home.world);
    (void)link_book(&home.world.kiosks[0], small, 2, "hub", 3, first);
    (void)link_book(&home.world.kiosks[0], small, 2, "hub", 4, waits);
    world_settle(&home.world);
    sign_in(&li, home.badge, pin);
    expect_slip(&li, waits, "候补第 1 位");
    expect_slip(&li, first, "11月25日");
    CHECK(strstr(li.html, "standing") == NULL);
    char fields[64];
    (void)snprintf(fields, sizeof fields, "turn=1&ticket=%s", first);
    post(&li, "/cancel", fields);
    follow(&li);
    CHECK(says(&li, "候补的人排到了位子"));
    expect_slip(&li, waits, "等您回话");
    (void)world_do(hub->store, &hub->env, OP_TELL, waits, ",\"by\":\"li\",\"note\":\"told\"",
                   PROOF_NONE);
    expect_slip(&li, waits, "最晚回话 11月24日");
    (void)world_do(hub->store, &hub->env, OP_ACCEPT, waits, "", PROOF_GENUINE);
    expect_slip(&li, waits, "11月25日");
    CHECK(strstr(li.html, "standing") == NULL);
    world_settle(&home.world);
    CHECK(world_holds(&home.world));
    close_browser(&li);
    stop(&home);
}

static void change(struct browser *li, const char *ticket, const char *wanted, int turn)
{
    char fields[160], path[32];
    (void)snprintf(path, sizeof path, "/slip/%s", ticket);
    look(li, path);
    (void)snprintf(fields, sizeof fields, "turn=%d&ticket=%s&%s", turn, ticket, wanted);
    post(li, "/rebook", fields);
    CHECK_INT(li->status, 303);
    follow(li);
}

/* "SESSION SEATS STATE" */
static const char *booking(struct counter_world *home, const char *ticket)
{
    static char text[64];
    struct query *query = db_query(store_db(home->world.hub.store),
                                   "SELECT session || ' ' || seats || ' ' || state FROM booking"
                                   " WHERE ticket = ?1",
                                   "s", ticket);
    text[0] = '\0';
    if (query_next(query)) {
        str_copy(text, sizeof text, query_text(query, 0));
        query_end(query);
    }
    return text;
}

/* Another date, and another number of people; what cannot be had changes nothing and says so. */
static void test_rebook(void)
{
    static struct counter_world home;
    static const char stands[] = "原来的预约不变。";
    struct browser li = {.home = &home}, stranger = {.home = &home};
    char ticket[TICKET_SIZE], other[TICKET_SIZE], fields[64];
    start(&home);
    (void)link_book(&home.world.kiosks[0], small, 1, "hub", 3, ticket);
    (void)link_book(&home.world.kiosks[0], "small.2026-11-27", 2, "hub", 4, other);
    world_settle(&home.world);
    look(&stranger, "");
    (void)snprintf(fields, sizeof fields, "turn=1&ticket=%s&seats=2", ticket);
    post(&stranger, "/rebook", fields);
    CHECK_STR(booking(&home, ticket), "small.2026-11-25 1 booked");
    sign_in(&li, home.badge, pin);
    for (int i = 0; i < 2; i++) {
        change(&li, ticket, "session=small.2026-11-26", 1);
        CHECK(says(&li, "data-move=\"rebook\">改好了") && says(&li, "<svg class=\"code\""));
        CHECK(says(&li, "value=\"small.2026-11-25\"") && says(&li, "位子不够"));
        CHECK(strstr(li.html, "value=\"small.2026-11-26\"") == NULL);
        CHECK_STR(booking(&home, ticket), "small.2026-11-26 1 booked");
    }
    CHECK_INT(world_int(home.world.hub.store, "SELECT count(*) FROM op WHERE kind = 'rebook'"), 1);
    change(&li, ticket, "seats=2", 2);
    CHECK(says(&li, "改好了"));
    /* It filled up while the page was open. */
    change(&li, ticket, "session=small.2026-11-27", 3);
    CHECK(says(&li, "这一场满了。原来的预约不变。") && strstr(li.html, "改好了") == NULL);
    static const char *const bad[] = {"seats=500", "session=large.2026-11-26", "session=%3Cb%3E"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        change(&li, ticket, bad[i], 4);
        CHECK(says(&li, stands));
    }
    change(&li, ticket, "seats=-1", 5); /* nothing is wanted */
    CHECK(strstr(li.html, "class=\"notice") == NULL);
    CHECK_STR(booking(&home, ticket), "small.2026-11-26 2 booked");
    /* Once it is cancelled nothing stands. */
    (void)snprintf(fields, sizeof fields, "turn=6&ticket=%s", ticket);
    post(&li, "/cancel", fields);
    change(&li, ticket, "seats=1", 7);
    CHECK(says(&li, "刚刚有了变化") && strstr(li.html, stands) == NULL);
    CHECK(strstr(li.html, "/rebook") == NULL);
    (void)snprintf(fields, sizeof fields, "turn=8&seats=1&ticket=%s", home.ticket);
    post(&li, "/rebook", fields); /* a request */
    CHECK_INT(world_int(home.world.hub.store, "SELECT count(*) FROM op WHERE kind = 'rebook'"), 7);
    world_settle(&home.world);
    CHECK(world_holds(&home.world));
    close_browser(&li);
    close_browser(&stranger);
    stop(&home);
}

/* Whose session was called off gets another date on the same page, and a slip again. */
static void test_another_date_for_what_is_off(void)
{
    static struct counter_world home;
    struct browser head = {.home = &home};
    char ticket[TICKET_SIZE], badge[BADGE_CODE_SIZE], path[32];
    start(&home);
    hire(&home, "head", MEMBER_HEAD, badge);
    (void)link_book(&home.world.kiosks[0], small, 1, "hub", 3, ticket);
    world_settle(&home.world);
    sign_in(&head, badge, pin);
    look(&head, "");
    post(&head, "/session", "session=small.2026-11-25&move=session_off&why=1&turn=1");
    world_settle(&home.world);
    (void)snprintf(path, sizeof path, "/slip/%s", ticket);
    look(&head, path);
    CHECK(strstr(head.html, "class=\"code\"") == NULL && says(&head, "改到这天"));
    CHECK(strstr(head.html, "改人数") == NULL && strstr(head.html, "原来的位子") == NULL);
    change(&head, ticket, "session=small.2026-11-26", 2);
    CHECK(says(&head, "class=\"code\""));
    CHECK_STR(booking(&home, ticket), "small.2026-11-26 1 booked");
    close_browser(&head);
    stop(&home);
}

/* A confidential request is not handed over to a colleague who must not read it. */
static void test_kept(void)
{
    static const char secret[] =
        ",[\"request\",\"secret\",{\"id\":\"secret\",\"name\":\"N\",\"confidential\":true,"
        "\"shown\":\"S\",\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\","
        "\"within\":{\"unit\":\"hours\",\"n\":2}}],\"fields\":[],"
        "\"contact\":{\"phone\":\"optional\",\"name\":\"surname\"}}]";
    static struct counter_world home;
    struct browser head = {.home = &home}, li = {.home = &home};
    char badge[BADGE_CODE_SIZE], wang[BADGE_CODE_SIZE], link[64];
    start(&home);
    fixture_publish_changed(home.world.hub.store, 2, NULL, NULL, secret);
    world_settle(&home.world);
    hire(&home, "head", MEMBER_HEAD, badge);
    hire(&home, "wang", MEMBER_GREETER, wang);
    struct test_kiosk *kiosk = &home.world.kiosks[0];
    number_make(1, 12345, home.ticket);
    CHECK_INT(world_do(kiosk->store, &kiosk->env, OP_FILE, home.ticket,
                       ",\"request\":\"secret\",\"grid\":\"\",\"urgency\":\"urgent\"", PROOF_NONE)
                  .code,
              VERDICT_ACCEPTED);
    world_settle(&home.world);
    sign_in(&head, badge, pin);
    look(&head, "");
    move(&head, "take", "&turn=0");
    look(&head, "/ledger/shift");
    CHECK(says(&head, "本站没有别的同事能接这些") && strstr(head.html, "value=\"wang\"") == NULL);
    submit(&head, "shift.save", "part=shift.save&f.to=wang");
    CHECK_INT(world_int(home.world.hub.store, "SELECT count(*) FROM request WHERE owner = 'head'"),
              1);
    /* Nor does who greets give its slip to anybody, or cancel it. */
    sign_in(&li, home.badge, pin);
    (void)snprintf(link, sizeof link, "/slip/%s", home.ticket);
    look(&li, link);
    CHECK(says(&li, "的小票不能在这里补") && strstr(li.html, "class=\"code\"") == NULL);
    (void)snprintf(link, sizeof link, "turn=1&ticket=%s", home.ticket);
    post(&li, "/cancel", link);
    CHECK_STR(world_state(home.world.hub.store, home.ticket), "taken");
    close_browser(&li);
    close_browser(&head);
    stop(&home);
}

/* Who greets sees neither who comes to a talk in confidence, nor gives or takes a place there. */
static void test_confidential_booking(void)
{
    static const char talks[] =
        "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"11:00\","
        "\"confidential\":true,\"shown\":\"S\"";
    static struct counter_world home;
    struct browser li = {.home = &home};
    char booked[TICKET_SIZE], fields[64];
    start(&home);
    (void)link_book(&home.world.kiosks[0], today, 1, "hub", 3, booked);
    world_settle(&home.world);
    fixture_publish_changed(home.world.hub.store, 2, NULL, talks, "");
    sign_in(&li, home.badge, pin);
    (void)snprintf(fields, sizeof fields, "/slip/%s", booked);
    look(&li, fields);
    CHECK(says(&li, "补小票、改时间或取消，请找站长") && strstr(li.html, "打印小票") == NULL);
    (void)snprintf(fields, sizeof fields, "turn=1&ticket=%s", booked);
    post(&li, "/cancel", fields);
    CHECK_STR(world_state(home.world.hub.store, booked), "booked");
    (void)snprintf(fields, sizeof fields, "turn=2&seats=2&ticket=%s", booked);
    post(&li, "/rebook", fields);
    CHECK_STR(booking(&home, booked), "small.2026-11-24 1 booked");
    come(&li, today, 1, 1);
    CHECK(says(&li, "notice bad") && says(&li, "large.2026-11-24"));
    CHECK(strstr(li.html, today) == NULL);
    CHECK_INT(places(&home), 0);
    close_browser(&li);
    stop(&home);
}

int main(void)
{
    test_confidential_booking();
    test_kept();
    test_another_date_for_what_is_off();
    test_rebook();
    test_slip();
    test_slip_of_request();
    test_waiting_slip();
    test_there();
    test_queue();
    return check_done();
}
