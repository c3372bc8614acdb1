/* Tests lending, returns, stock counts and item labels on the staff web page. world_stop checks
 * that rebuilding the tables from the op log gives the same rows. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "features/lending/desk_loan.h"
#include "features/lending/label.h"
#include "features/lending/loan_item.h"
#include "features/residents/enter.h"
#include "hub/web/browser.h"
#include "support/check.h"

#define CHAIR_1 "YZT-CHAI-R000-1-3"
#define LENDABLE(id, station, group, name, rest)                                                   \
    ",[\"lendable\",\"" id "\",{\"id\":\"" id "\",\"station\":\"" station "\",\"group\":\"" group  \
    "\",\"name\":\"" name "\"," rest "}]"
#define CHAIRS                                                                                     \
    "\"lent\":\"scanned\",\"days\":3,\"count\":4,\"pause_after_days\":7,\"pause_days\":7,"         \
    "\"contact\":{\"phone\":\"required\",\"name\":\"none\"}"
#define FAR                                                                                        \
    ",[\"station\",\"far\",{\"id\":\"far\",\"name\":\"远站\",\"phone\":\"1\","                     \
    "\"counter_page\":true,\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}]"

static const char content[] =
    LENDABLE("coats", "demo", "coat", "雨衣", "\"lent\":\"counted\",\"hours\":24,\"count\":5")
        LENDABLE("chairs", "demo", "chair", "轮椅", CHAIRS)
            LENDABLE("far-chairs", "far", "chair", "轮椅", CHAIRS) FAR;

struct scene {
    struct counter_world home;
    struct browser li;
    struct store *hub;
};

static void log_in(struct browser *browser, const char *badge)
{
    look(browser, "");
    sign_in(browser, badge, pin);
    look(browser, "/shelf");
}

static void begin(struct scene *s)
{
    *s = (struct scene){.li = {.home = &s->home}};
    start(&s->home);
    s->hub = s->home.world.hub.store;
    fixture_publish_changed(s->hub, 2, nullptr, nullptr, content);
    world_settle(&s->home.world);
    log_in(&s->li, s->home.badge);
}

static void end(struct scene *s)
{
    world_settle(&s->home.world);
    close_browser(&s->li);
    stop(&s->home);
}

static void wait_days(struct scene *s, int days)
{
    pass(&s->home, (int64_t)days * DAY_S * 1000);
    log_in(&s->li, s->home.badge);
}

static void press(struct browser *browser, const char *move, const char *more)
{
    char mark[40], fields[200];
    (void)snprintf(mark, sizeof mark, "value=\"%s\"", move);
    (void)snprintf(fields, sizeof fields, "move=%s&%s", move, more);
    submit(browser, mark, fields);
    if (browser->status == 303) {
        follow(browser);
    }
}

static void lend(struct browser *browser, const char *code, const char *more)
{
    char typed[80];
    (void)snprintf(typed, sizeof typed, "code=%s", code);
    look(browser, "/shelf");
    press(browser, "scan", typed);
    press(browser, "lend", more);
}

static int32_t left(const struct scene *s, const char *group, int32_t belongs)
{
    return stock_left(s->hub, "demo", group, belongs);
}

static int64_t open_loans(const struct scene *s)
{
    return world_int(s->hub, "SELECT count(*) FROM loan WHERE returned_at IS NULL AND is_lost = 0");
}

static int64_t doomed_envelopes(const struct scene *s)
{
    return world_int(s->hub, "SELECT count(*) FROM envelope e JOIN op o ON o.n = e.op"
                             " WHERE o.kind = 'lend' AND e.erase_at IS NOT NULL");
}

static void at_kiosk(struct scene *s, enum op_kind kind, const char *members)
{
    static uint32_t tickets;
    char ticket[TICKET_SIZE];
    struct test_kiosk *kiosk = &s->home.world.kiosks[0];
    number_make(1, ++tickets, ticket);
    world_settle(&s->home.world);
    CHECK_INT(world_do(kiosk->store, &kiosk->env, kind, kind == OP_LEND ? ticket : "", members,
                       PROOF_GENUINE)
                  .code,
              VERDICT_ACCEPTED);
    world_settle(&s->home.world);
}

static bool is_out_at_kiosk(struct scene *s)
{
    world_settle(&s->home.world);
    return loan_item_read(s->home.world.kiosks[0].store, "chair", "CHAIR0001").is_out;
}

static void test_one_field_lends_and_takes_back(struct scene *s)
{
    struct browser *li = &s->li;
    lend(li, CHAIR_1, "phone=138");
    CHECK(says(li, "电话号码不完整") && says(li, "value=\"138\"") && open_loans(s) == 0);
    press(li, "lend", "phone=138+0000+0048");
    CHECK(says(li, "轮椅 1 号：借出去了") && says(li, "尾号 0048") && says(li, "今天借出 1 件"));
    CHECK(strstr(li->html, "13800000048") == nullptr && left(s, "chair", 4) == 3 &&
          is_out_at_kiosk(s));
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM op WHERE kind = 'read'"), 1);
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM op WHERE body LIKE '%0000048%'"), 0);

    press(li, "scan", "code=yzt-chai-r000-1-3");
    CHECK(says(li, "轮椅 1 号：还回来了") && says(li, "还回 1 件") && !is_out_at_kiosk(s));
    CHECK(left(s, "chair", 4) == 4 && doomed_envelopes(s) == 1);
    press(li, "undo", "");
    CHECK(says(li, "撤销了") && says(li, "尾号 0048") && says(li, "还回 0 件") &&
          is_out_at_kiosk(s));
    CHECK(left(s, "chair", 4) == 3 && doomed_envelopes(s) == 0);

    at_kiosk(s, OP_RETURN, ",\"group\":\"chair\",\"thing\":\"CHAIR0001\"");
    press(li, "back", ""); /* The button is pressed again on the outdated page. */
    CHECK(says(li, "没有记上") && left(s, "chair", 4) == 4);

    lend(li, CHAIR_1, "phone=13800000049");
    press(li, "undo", "");
    CHECK(open_loans(s) == 0 && left(s, "chair", 4) == 4 && doomed_envelopes(s) == 2);
    CHECK(world_int(s->hub, "SELECT count(*) FROM report_loan") == 1 && !is_out_at_kiosk(s));
}

static void test_the_register_names_the_borrower(struct scene *s)
{
    static const char estate[] =
        ",[\"estate\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"grid\":\"g1\",\"name\":\"e\","
        "\"buildings\":[{\"first\":1,\"last\":2,\"units\":1,\"floors\":1,\"rooms\":1}]}]" LENDABLE(
            "chairs", "demo", "chair", "轮椅", CHAIRS);
    struct browser head = {.home = &s->home};
    char badge[BADGE_CODE_SIZE];
    struct verdict verdict;
    struct op_id id;
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, estate);
    CHECK_INT(people_enter(s->hub, nullptr, OP_RESIDENT,
                           json_pack("{ss ss si}", "station", "demo", "estate", "e", "building", 1),
                           json_pack("{ss ss}", "name", "杨春梅", "phone", "13800000048"), &id,
                           &verdict),
              OK);
    hire(&s->home, "wang", MEMBER_HEAD, badge);
    log_in(&head, badge);
    look(&head, "/shelf?code=CHAIR0001");
    press(&head, "look", "phone=13800000049");
    CHECK(says(&head, "名册里没找到") && strstr(head.html, "杨春梅") == nullptr);
    press(&head, "look", "phone=138+0000+0048");
    CHECK(says(&head, "名册里是杨春梅") && open_loans(s) == 0);
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM op WHERE kind = 'read'"), 1);

    /* A greeter may not read the register of residents. */
    look(&s->li, "/shelf?code=CHAIR0001");
    CHECK(strstr(s->li.html, "查名册") == nullptr);
    submit(&s->li, "value=\"lend\"", "move=look&phone=13800000048");
    CHECK(says(&s->li, "名册里没找到") && strstr(s->li.html, "杨春梅") == nullptr);

    press(&head, "lend", "phone=13800000048");
    CHECK_INT(open_loans(s), 1);
    close_browser(&head);
}

static void test_old_pages_change_nothing(struct scene *s)
{
    struct browser *li = &s->li;
    look(li, "/shelf?code=CHAIR0001");
    at_kiosk(s, OP_LEND, ",\"item\":\"chairs\",\"group\":\"chair\",\"thing\":\"CHAIR0001\"");
    press(li, "lend", "phone=13800000048");
    CHECK(says(li, "没有记上") && world_int(s->hub, "SELECT count(*) FROM loan") == 1);

    press(li, "scan", "code=" CHAIR_1);
    at_kiosk(s, OP_LEND, ",\"item\":\"chairs\",\"group\":\"chair\",\"thing\":\"CHAIR0001\"");
    press(li, "undo", "");
    CHECK(says(li, "撤销不了") && open_loans(s) == 1);

    press(li, "scan", "code=" CHAIR_1);
    s->home.world.clock.wall += DESK_UNDO_S + 1;
    press(li, "undo", "");
    CHECK(says(li, "撤销不了") && open_loans(s) == 0);

    for (int i = 0; i < 2; i++) {
        post(li, "/shelf", "move=lend&group=coat&turn=1");
        CHECK(strstr(li->location, "done=") != nullptr && open_loans(s) == 1);
        follow(li);
    }
    static const char *const wrong[] = {"move=scan&code=YZB-DEMO-DEMO",
                                        "move=scan&code=YZT-CHAI-R000-1-4",
                                        "move=lend&group=chair",
                                        "move=lend&group=coat&until=5",
                                        "move=back&thing=CHAIR0002",
                                        "move=lost&thing=CHAIR0002",
                                        "move=undo&op=00",
                                        "move=count&group=coat&n=-1",
                                        "move=extend&ticket=0"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        post(li, "/shelf", wrong[i]);
        CHECK_STR(strstr(li->location, "refused=") != nullptr ? wrong[i] : li->location, wrong[i]);
        follow(li);
        CHECK(says(li, "notice bad") && strstr(li->html, "YZB") == nullptr && open_loans(s) == 1);
    }
}

static void test_overdue_loans(struct scene *s)
{
    struct browser *li = &s->li;
    char fields[80];
    (void)snprintf(fields, sizeof fields, "phone=13800000041&until=%d", TEST_NOW + 20 * DAY_S);
    lend(li, "YZT-CHAI-R000-2-1", fields);
    lend(li, CHAIR_1, "phone=13800000048");
    wait_days(s, 12);
    CHECK(says(li, "逾期 8 天") && says(li, "/counter/ledger/loans/") && says(li, "轮椅 2 号"));
    CHECK(strstr(li->html, "轮椅 1 号") < strstr(li->html, "轮椅 2 号"));
    look(li, "/shelf?view=late");
    CHECK(says(li, "轮椅 1 号") && strstr(li->html, "轮椅 2 号") == nullptr);
    lend(li, "YZT-CHAI-R000-3-0", "phone=13800000048");
    CHECK(says(li, "按规矩"));

    look(li, "/shelf?code=CHAIR0001");
    press(li, "extend", "");
    CHECK(says(li, "轮椅 1 号：续借了") && strstr(li->html, "逾期 8 天") == nullptr);
    world_settle(&s->home.world);
    CHECK(loan_item_read(s->home.world.kiosks[0].store, "chair", "CHAIR0001").due_at >
          s->home.world.clock.wall + 3 * (instant)DAY_S);
    press(li, "undo", "");
    CHECK(says(li, "逾期 8 天"));
    look(li, "/shelf?code=CHAIR0001");
    press(li, "forgive", "");
    CHECK_INT(world_int(s->hub, "SELECT sum(is_forgiven) FROM loan"), 1);

    look(li, "/shelf?code=CHAIR0001");
    press(li, "lost", "");
    CHECK_INT(open_loans(s), 2);
    press(li, "undo", "");
    CHECK(open_loans(s) == 3 && doomed_envelopes(s) == 0);
    look(li, "/shelf?code=CHAIR0001");
    CHECK(says(li, "还回 0 件"));
    press(li, "broken", "");
    CHECK(says(li, "还回 1 件"));
    look(li, "/shelf?view=wrong");
    CHECK(says(li, "轮椅 1 号") && says(li, "坏了") && left(s, "chair", 4) == 1);
    press(li, "scan", "code=" CHAIR_1);
    CHECK(strstr(li->html, "value=\"lend\"") == nullptr);
    press(li, "back", "");
    CHECK(says(li, "轮椅 1 号：修好了") && left(s, "chair", 4) == 2);
}

static void test_counted_items(struct scene *s)
{
    struct browser *li = &s->li;
    for (int i = 0; i < 3; i++) {
        look(li, "/shelf?group=coat");
        press(li, "lend", "");
    }
    CHECK(says(li, "× 3") && says(li, "快借完") && left(s, "coat", 5) == 2);
    press(li, "undo", "");
    press(li, "back", "");
    CHECK(says(li, "× 1") && left(s, "coat", 5) == 4);
    press(li, "undo", "");
    CHECK(says(li, "× 2") && left(s, "coat", 5) == 3);

    look(li, "/shelf/count");
    submit(li, "value=\"coat\"", "n=30");
    follow(li);
    CHECK(says(li, "雨衣：清点好了") && says(li, "账上是 30") && left(s, "coat", 5) == 30);

    /* Loans outlast the retirement of the lent items, and can still be ended. */
    lend(li, CHAIR_1, "phone=13800000048");
    fixture_publish_changed(s->hub, 3, nullptr, nullptr, FAR);
    look(li, "/shelf");
    CHECK(says(li, "× 2") && says(li, "尾号 0048"));
    press(li, "scan", "code=" CHAIR_1);
    press(li, "back", "");
    press(li, "back", "");
    CHECK_INT(open_loans(s), 0);
}

static void test_stations(struct scene *s)
{
    char badge[BADGE_CODE_SIZE], mark[LABEL_MARK_SIZE], shown[CODE_SHOWN_SIZE];
    struct browser sun = {.home = &s->home};
    hire_at(&s->home, "far", "sun", MEMBER_GREETER, badge);
    lend(&s->li, CHAIR_1, "phone=13800000048");
    log_in(&sun, badge);
    look(&sun, "/shelf?station=demo&code=CHAIR0001");
    CHECK(says(&sun, "从哪里借的") && strstr(sun.html, "0048") == nullptr);
    CHECK(strstr(sun.html, "value=\"extend\"") == nullptr);
    submit(&sun, "value=\"back\"", "move=extend");
    CHECK(strstr(sun.location, "refused=") != nullptr);
    follow(&sun);
    press(&sun, "scan", "code=" CHAIR_1);
    CHECK(open_loans(s) == 0 && stock_left(s->hub, "far", "chair", 4) == 5);

    label_find_mark(s->hub, "far", mark);
    struct code code = label_make_code("chair", mark, 1);
    code_show(&code, shown);
    look(&sun, "/shelf/labels");
    CHECK(says(&sun, shown) && strstr(sun.html, CHAIR_1) == nullptr);
    lend(&sun, shown, "phone=13800000049");
    CHECK(says(&sun, "轮椅 1 号：借出去了") && !is_out_at_kiosk(s));
    close_browser(&sun);
}

static void test_items_find_their_way_home(struct scene *s)
{
    char badge[BADGE_CODE_SIZE];
    struct browser sun = {.home = &s->home}, *li = &s->li;
    hire_at(&s->home, "far", "sun", MEMBER_GREETER, badge);
    lend(li, CHAIR_1, "phone=13800000048");
    look(li, "/shelf?group=coat");
    press(li, "lend", "");
    log_in(&sun, badge);
    press(&sun, "back", "");
    CHECK(says(&sun, "雨衣：还回来了") && says(&sun, "雨衣 × 1") && open_loans(s) == 1);
    look(li, "/shelf");
    CHECK(says(li, "雨衣 × 1") && says(li, "现在放在远站"));
    press(li, "fetch", "");
    CHECK(says(li, "雨衣：到本站了") && left(s, "coat", 5) == 5);
    post(li, "/shelf", "move=fetch&group=coat&from=far&n=1");
    CHECK(strstr(li->location, "refused=") != nullptr && left(s, "coat", 5) == 5);

    press(&sun, "scan", "code=" CHAIR_1);
    CHECK(says(&sun, "归还到了本站") && strstr(sun.html, "雨衣 × 1") == nullptr);
    look(li, "/shelf?code=CHAIR0001");
    CHECK(says(li, "现在放在远站") && strstr(li->html, "可以借") == nullptr);
    press(li, "back", "");
    CHECK(says(li, "轮椅 1 号：到本站了") && strstr(li->html, "现在放在") == nullptr);
    CHECK(left(s, "chair", 4) == 4 && stock_left(s->hub, "far", "chair", 4) == 4);
    CHECK(says(li, "今天借出 2 件，还回 0 件"));
    press(li, "undo", "");
    CHECK(says(li, "现在放在远站"));
    CHECK(left(s, "chair", 4) == 3 && stock_left(s->hub, "far", "chair", 4) == 5);

    /* A chair marked as broken stays so when it returns to its own station, and after a stock
     * count. */
    look(&sun, "/shelf?code=CHAIR0001");
    press(&sun, "broken", "");
    look(li, "/shelf?code=CHAIR0001");
    press(li, "broken", "");
    post(li, "/shelf", "move=count&group=chair&n=3");
    CHECK(strstr(li->location, "done=") != nullptr);
    look(li, "/shelf?code=CHAIR0001&view=wrong");
    CHECK(says(li, "修好后请扫一下") && strstr(li->html, "可以借") == nullptr &&
          strstr(li->html, "现在放在") == nullptr);
    close_browser(&sun);
}

static void test_reports_at_a_station_that_lends_none(struct scene *s)
{
    char badge[BADGE_CODE_SIZE];
    struct browser sun = {.home = &s->home}, *li = &s->li;
    hire_at(&s->home, "far", "sun", MEMBER_GREETER, badge);
    log_in(&sun, badge);
    for (int i = 0; i < 2; i++) {
        look(li, "/shelf?group=coat");
        press(li, "lend", "");
        look(&sun, "/shelf");
        submit(&sun, "value=\"back\"", "move=broken");
    }
    CHECK_INT(open_loans(s), 0);
    look(li, "/shelf?view=wrong");
    CHECK(says(li, "在远站报的") && says(li, "yellow\">2<"));
    look(&sun, "/shelf?view=wrong");
    CHECK(says(&sun, "在远站报的") && says(&sun, "yellow\">2<"));
    post(li, "/shelf", "move=count&group=coat&n=3");
    look(&sun, "/shelf?view=wrong");
    CHECK(says(&sun, "没有还没核实的") && says(&sun, "还回 2 件"));
    close_browser(&sun);
}

static void test_a_lost_item_turns_up(struct scene *s)
{
    struct browser *li = &s->li;
    look(li, "/shelf?code=CHAIR0001");
    CHECK(says(li, "请到驿站机上扫码还"));
    lend(li, CHAIR_1, "phone=13800000048");
    const char *moves[] = {"lost", "broken", "back"};
    const char *reports[] = {"清点后不再提醒", "修好后请扫一下", "没有还没核实的"};
    for (int i = 0; i < 3; i++) {
        look(li, "/shelf?code=CHAIR0001");
        press(li, moves[i], "");
        look(li, "/shelf?view=wrong");
        CHECK(says(li, reports[i]) && says(li, i == 0 ? "还回 0 件" : "还回 1 件"));
    }
}

static void test_a_count_says_what_is_missing(struct scene *s)
{
    look(&s->li, "/shelf?group=coat");
    press(&s->li, "lend", "");
    wait_days(s, 2);
    post(&s->li, "/shelf", "move=count&group=coat&n=4");
    follow(&s->li);
    CHECK(says(&s->li, "逾期没还的 1 件记为丢了") && open_loans(s) == 0);
}

static void test_a_slip_names_its_own_station(struct scene *s)
{
    char badge[BADGE_CODE_SIZE], path[32], heading[160];
    struct browser everywhere = {.home = &s->home};
    hire_at(&s->home, "", "zhou", MEMBER_HEAD, badge);
    log_in(&everywhere, badge);
    (void)snprintf(path, sizeof path, "/slip/%s", s->home.ticket);
    (void)snprintf(heading, sizeof heading, "card slip\" lang=\"zh-CN\"><p>%s</p>",
                   catalogue_find_station(store_catalogue(s->hub), "demo")->name.zh);
    look(&everywhere, path);
    CHECK(says(&everywhere, heading));
    close_browser(&everywhere);
}

static void test_labels(struct scene *s)
{
    static const struct {
        const char *query, *words;
    } cases[] = {{"", "打印 4 张标签"},
                 {"", CHAIR_1},
                 {"?paper=large&g.chair=1&numbers=2、５–6", "打印 3 张标签"},
                 {"?g.chair=1&numbers=5", "轮椅只有 4 件"},
                 {"?paper=large&g.chair=1&start=21", "共 1 页"},
                 {"?paper=large&g.chair=1&start=22", "共 2 页"},
                 {"?paper=small&g.chair=1&start=22", "共 1 页"},
                 {"?g.chair=1&numbers=1-9999", "一次最多打 480 张"},
                 {"?paper=large", "还没有选"},
                 {"?numbers=6-5", "请写 1 到 9999"},
                 {"?numbers=3-", "请写 1 到 9999"},
                 {"?numbers=10000", "请写 1 到 9999"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char path[120];
        (void)snprintf(path, sizeof path, "/shelf/labels%s", cases[i].query);
        look(&s->li, path);
        CHECK(says(&s->li, cases[i].words));
    }
    CHECK_STR(label_make_code("a1", "", 7).body, "A1000007");
    CHECK_INT(label_read_number("a1", "A1000007"), 7);
    CHECK_INT(label_read_number("powr", "POWRX7"), 0);
}

/* Returns whether the damaged label text parses as another item of the group, check character
 * included. If so, checks that it is recognised as possibly truncated. */
static bool check_damaged(const char *text, const char *group, const struct code *whole)
{
    struct code read;
    if (!code_parse(text, &read) || read.kind != CODE_THING || str_equal(read.body, whole->body) ||
        !code_is_of_group(read.body, group)) {
        return false;
    }
    CHECK_STR(label_may_be_cut(text, group, read.body) ? text : "taken for another item", text);
    return true;
}

static void test_every_cut_label_is_doubted(void)
{
    static const char *const groups[] = {"a1", "coat", "chair", "umbrella"};
    int passed = 0;
    for (int i = 0; i < 8 * 1200; i++) {
        const char *group = groups[i % 4];
        struct code whole = label_make_code(group, i % 8 < 4 ? "" : "QZKA", 1 + i / 8);
        char shown[CODE_SHOWN_SIZE], text[CODE_SHOWN_SIZE];
        code_show(&whole, shown);
        CHECK(!label_may_be_cut(shown, group, whole.body));
        for (int at = 0; shown[at] != '\0'; at++) {
            (void)snprintf(text, sizeof text, "%.*s", at, shown);
            passed += check_damaged(text, group, &whole);
            (void)snprintf(text, sizeof text, "%.*s%s", at, shown, shown + at + 1);
            passed += check_damaged(text, group, &whole);
        }
    }
    CHECK(passed > 1000);
    CHECK(!label_may_be_cut("YZT-CHAIR012-X", "chair", "CHAIR012"));
}

/* A truncated label must be scanned a second time, because the same text could also be a label that
 * a station made in another way. */
static void test_a_cut_label_must_be_scanned_again(struct scene *s)
{
    char shown[CODE_SHOWN_SIZE], typed[80];
    code_show(&(struct code){CODE_THING, "CHAIR001"}, shown);
    (void)snprintf(typed, sizeof typed, "code=%s", shown);
    press(&s->li, "scan", typed);
    CHECK(says(&s->li, "没认出这个码") && strstr(s->li.html, "value=\"lend\"") == nullptr);
    press(&s->li, "scan", typed);
    press(&s->li, "lend", "phone=13800000041");
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM thing_act WHERE thing = 'CHAIR001'"), 1);
}

int main(void)
{
    static void (*const tests[])(struct scene *) = {test_one_field_lends_and_takes_back,
                                                    test_the_register_names_the_borrower,
                                                    test_old_pages_change_nothing,
                                                    test_overdue_loans,
                                                    test_counted_items,
                                                    test_stations,
                                                    test_items_find_their_way_home,
                                                    test_reports_at_a_station_that_lends_none,
                                                    test_a_lost_item_turns_up,
                                                    test_a_count_says_what_is_missing,
                                                    test_a_slip_names_its_own_station,
                                                    test_labels,
                                                    test_a_cut_label_must_be_scanned_again};
    static struct scene scene;
    test_every_cut_label_is_doubted();
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        begin(&scene);
        tests[i](&scene);
        end(&scene);
    }
    return check_done();
}
