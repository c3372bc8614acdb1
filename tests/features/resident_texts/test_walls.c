/* Tests the text messages and phone ticket pages of the users of public boards: a resident with a
 * wish, the donor who claims it, and the follower of a topic. */
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/store/internal.h"
#include "features/resident_texts/stage.h"
#include "features/wall/posting.h"
#include "hub/public/ticket/phone.h"
#include "service/public/switch.h"
#include "service/staff_api/requests/request_list.h"
#include "support/check.h"

#define DONOR "13800000002"
#define REQUEST(id, name, wording)                                                                  \
    ",[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"" name "\","       \
    "\"fields\":[],\"follow_up_days\":1,\"contact\":{\"phone\":\"optional\"},\"wording\":{" wording \
    "},"                                                                                            \
    "\"urgencies\":[{\"id\":\"u\",\"name\":\"U\",\"promise\":\"PROMISE\","                          \
    "\"within\":{\"unit\":\"hours\",\"n\":48}}]}]"
#define STEP(key, name) "\"" key "\":{\"name\":\"" name "\",\"line\":\"after " name "\"}"
#define WALL(id, more)                                                                             \
    ",[\"wall\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"page\":\"p\","                \
    "\"request\":\"wish\",\"steps\":[{\"id\":\"a\",\"name\":\"A\"},"                               \
    "{\"id\":\"b\",\"name\":{\"zh\":\"商量过\",\"en\":\"Discussed\"}},"                            \
    "{\"id\":\"c\",\"name\":\"LAST\"}]," more "}]"

#define WISH REQUEST("wish", "心愿", STEP("posted", "POSTED") "," STEP("done", "GRANTED"))
#define CLAIM REQUEST("claim", "认领", "\"unrated\":true," STEP("done", "THANKS"))
#define FOLLOW REQUEST("follow", "关注", "\"unrated\":true,\"untimed\":true," STEP("done", "NOTED"))
#define NOTICE REQUEST("notice", "说一声", "\"untimed\":true")
#define WISHES WALL("wishes", "\"neighbours\":\"claim\",\"answers\":\"claim\"")
#define TOPICS WALL("topics", "\"neighbours\":\"opinion\",\"follows\":\"follow\"")

struct scene {
    struct stage s;
    struct phone phone;
    const char *source, *posting;
};

static void begin(struct scene *scene, const char *wall)
{
    struct stage *s = &scene->s;
    struct posting posting = {.id = ""};
    start(s, TEXTS);
    fixture_publish_changed(s->store, ++s->revision, nullptr, nullptr,
                            WISH CLAIM FOLLOW NOTICE WISHES TOPICS);
    CHECK_INT(public_switch_set(s->store, true), OK);
    phone_open(&scene->phone, s->store, &s->world.hub.env, &s->world.hub.keys);
    scene->source = request(s, "wish", MOBILE, "");
    act(s, OP_TAKE, scene->source, "");
    CHECK_STR(send_now(s), "text " MOBILE " request_taken 心愿");
    submit(s, OP_POST,
           arena_printf(&s->arena,
                        "{\"by\":\"wang\",\"wall\":\"%s\",\"zh\":\"台灯\",\"source\":\"%s\"}", wall,
                        scene->source),
           nullptr);
    CHECK(posting_of_source(s->store, scene->source, &s->arena, &posting));
    scene->posting = posting.id;
    CHECK_STR(send_now(s), "text " MOBILE " request_news 心愿");
    s->world.clock.wall += HOUR_S;
}

static void end(struct scene *scene)
{
    phone_close(&scene->phone);
    stop(&scene->s);
}

static const char *answer(struct scene *scene, const char *kind)
{
    return visit(
        &scene->s, OP_FILE,
        arena_printf(&scene->s.arena,
                     "\"request\":\"%s\",\"urgency\":\"u\",\"fields\":{},\"posting\":\"%s\"", kind,
                     scene->posting),
        DONOR, "");
}

static void take_step(struct scene *scene, const char *step)
{
    scene->s.world.clock.wall += HOUR_S;
    submit(&scene->s, OP_POSTING_STEP,
           arena_printf(&scene->s.arena, "{\"by\":\"wang\",\"posting\":\"%s\",\"step\":\"%s\"}",
                        scene->posting, step),
           nullptr);
}

static void open_page(struct scene *scene, const char *number, const char *query)
{
    struct ticket said = {
        .kind = TICKET_REQUEST, .issued_at = TEST_NOW, .verdict = VERDICT_ACCEPTED};
    char token[TOKEN_TEXT_SIZE];
    str_copy(said.number, sizeof said.number, number);
    ticket_sign(&said, &scene->s.world.kiosks[0].keys, token);
    phone_get(&scene->phone, arena_printf(&scene->s.arena, "/T/%s.%s%s", number, token, query));
    CHECK_INT(scene->phone.status, 200);
}

static bool shows(const struct scene *scene, const char *text)
{
    return phone_shows(&scene->phone, text);
}

static void expect_both(struct stage *s, const char *to_source, const char *to_donor)
{
    const char *said = send_now(s);
    CHECK(strstr(said, arena_printf(&s->arena, "text " MOBILE " %s", to_source)) != nullptr);
    CHECK(strstr(said, arena_printf(&s->arena, "text " DONOR " %s", to_donor)) != nullptr);
    CHECK_STR(send_now(s), "");
}

static void test_a_wish_is_granted(struct scene *scene)
{
    begin(scene, "wishes");
    open_page(scene, scene->source, "");
    CHECK(shows(scene, "<h1>POSTED") && shows(scene, "after POSTED") && shows(scene, "台灯"));
    CHECK(!shows(scene, "PROMISE") && !shows(scene, "最晚"));

    const char *claim = answer(scene, "claim");
    CHECK_STR(send_now(&scene->s), "text " MOBILE " request_news 心愿");
    open_page(scene, claim, "");
    CHECK(shows(scene, "PROMISE") && !shows(scene, "请您确认"));

    take_step(scene, "c");
    expect_both(&scene->s, "request_done 心愿", "request_news 认领");
    open_page(scene, scene->source, "");
    CHECK(shows(scene, "<h1>GRANTED") && shows(scene, "name=\"rating\""));
    open_page(scene, claim, "");
    CHECK(shows(scene, "<h1>THANKS") && !shows(scene, "name=\"rating\""));
    CHECK(!shows(scene, "value=\"reopen\"") && !shows(scene, "value=\"confirm\""));
    end(scene);
}

static void test_nobody_apologises_for_a_lapse_or_a_long_wait(struct scene *scene)
{
    begin(scene, "wishes");
    answer(scene, "claim");
    CHECK_STR(send_now(&scene->s), "text " MOBILE " request_news 心愿");
    CHECK_STR(send_at(&scene->s, at(2, 15)), "");
    scene->s.world.clock.wall = at(3, 18);
    expect_both(&scene->s, "request_news 心愿", "request_news 认领");

    CHECK_STR(send_at(&scene->s, at(POSTING_DUE_DAYS, 15)), "");
    open_page(scene, scene->source, "");
    CHECK(shows(scene, "<h1>POSTED") && !shows(scene, "超过约定时间"));

    /* Once staff postpone the posted request to a specific date, its page shows a due date
     * again. */
    act(&scene->s, OP_DELAY, scene->source,
        arena_printf(&scene->s.arena, ",\"note\":\"x\",\"number\":%lld",
                     (long long)at(POSTING_DUE_DAYS + 5, 15)));
    open_page(scene, scene->source, "");
    CHECK(shows(scene, "最晚"));
    end(scene);
}

static void test_a_topic_is_followed(struct scene *scene)
{
    begin(scene, "topics");
    const char *follower = answer(scene, "follow");
    CHECK_STR(world_state(scene->s.store, follower), "done");
    CHECK_STR(send_now(&scene->s), "");

    take_step(scene, "b");
    expect_both(&scene->s, "request_news 心愿", "request_news 关注");
    open_page(scene, follower, "?lang=en");
    CHECK(shows(scene, "<h1>NOTED") && shows(scene, "Discussed") && !shows(scene, "PROMISE"));

    take_step(scene, "c");
    expect_both(&scene->s, "request_done 心愿", "request_news 关注");
    open_page(scene, follower, "");
    CHECK(shows(scene, "LAST") && !shows(scene, "name=\"rating\""));
    end(scene);
}

static void open_by_number(struct scene *scene, const char *number)
{
    phone_get(&scene->phone, arena_printf(&scene->s.arena, "/T/%s", number));
    CHECK_INT(scene->phone.status, 200);
}

static struct request_reader make_reader(struct stage *s, struct member *head)
{
    *head = (struct member){.id = "wang", .role = MEMBER_HEAD, .is_active = true};
    return (struct request_reader){
        .store = s->store, .member = head, .arena = &s->arena, .now = s->world.clock.wall};
}

static size_t count_tab(struct stage *s, enum request_tab tab)
{
    struct member head;
    struct request_reader reader = make_reader(s, &head);
    return request_list_find(&reader, &(struct request_filter){}, tab, 0, 0).counts[tab].n;
}

static void test_a_follower_is_no_work_and_can_stop(struct scene *scene)
{
    struct stage *s = &scene->s;
    struct member head;
    begin(scene, "topics");
    const char *follower = answer(scene, "follow");
    open_by_number(scene, follower);
    CHECK(shows(scene, "<h1>关注中") && !shows(scene, "办好了") && !shows(scene, "NOTED"));
    open_page(scene, follower, "");
    CHECK(shows(scene, "<h1>NOTED") && !shows(scene, "工作人员回复"));

    s->world.clock.wall += HOUR_S;
    phone_send(&scene->phone, phone_find_form(&scene->phone, "不再关注"), "");
    phone_follow(&scene->phone);
    CHECK(shows(scene, "<h1>已不再关注") && !shows(scene, "value=\"withdraw\""));
    take_step(scene, "b");
    CHECK_STR(send_now(s), "text " MOBILE " request_news 心愿");

    answer(scene, "follow");
    scene->posting = "";
    CHECK_STR(world_state(s->store, answer(scene, "follow")), "refused");
    struct request_reader reader = make_reader(s, &head);
    struct request_news news = request_list_count_since(&reader, 0);
    CHECK(news.filed == 1 && news.done == 0);
    CHECK_INT(count_tab(s, REQUEST_TAB_ALL), 1);
    CHECK_INT(db_int(s->store->db, 0, "SELECT count(*) FROM report_request", ""), 1);
    end(scene);
}

/* Returns the days from a request's filing to the erasure of its personal data, or 0 if no erasure
 * is planned. */
static int64_t days_kept(struct stage *s, const char *ticket)
{
    return db_int(s->store->db, -1,
                  "SELECT coalesce((e.erase_at - r.filed_at) / 86400, 0) FROM envelope e"
                  " JOIN request r ON r.op = e.op WHERE r.ticket = ?1",
                  "s", ticket);
}

static void test_every_following_has_its_day_of_erasure(struct scene *scene)
{
    struct stage *s = &scene->s;
    begin(scene, "topics");
    const char *stays = answer(scene, "follow"), *stops = answer(scene, "follow");
    CHECK_INT(days_kept(s, stays), 30);
    CHECK_INT(days_kept(s, request(s, "follow", DONOR, "")), 30);
    CHECK_INT(days_kept(s, scene->source), 0);

    s->world.clock.wall += HOUR_S;
    open_page(scene, stops, "");
    phone_send(&scene->phone, phone_find_form(&scene->phone, "不再关注"), "");
    CHECK_STR(world_state(s->store, stops), "withdrawn");
    take_step(scene, "c");
    CHECK_INT(days_kept(s, stops), 30);
    CHECK_INT(days_kept(s, stays), 30);
    end(scene);
}

static void test_a_donor_is_not_asked_how_it_went(struct scene *scene)
{
    struct stage *s = &scene->s;
    begin(scene, "wishes");
    open_by_number(scene, scene->source);
    CHECK(shows(scene, "有人管了") && !shows(scene, "按时") && !shows(scene, "POSTED"));
    const char *claim = answer(scene, "claim");
    take_step(scene, "c");
    open_by_number(scene, claim);
    CHECK(shows(scene, "办好了") && !shows(scene, "确认") && !shows(scene, "THANKS"));
    s->world.clock.wall += 2 * DAY_S;
    CHECK_INT(count_tab(s, REQUEST_TAB_SETTLED), 2);
    CHECK_INT(count_tab(s, REQUEST_TAB_UNCONFIRMED), 1);
    CHECK_INT(count_tab(s, REQUEST_TAB_CALL), 1);
    end(scene);
}

static void test_a_claim_comes_without_a_wish(struct scene *scene)
{
    begin(scene, "wishes");
    scene->posting = "";
    open_page(scene, answer(scene, "claim"), "");
    CHECK(shows(scene, "还没有选是墙上的哪一条") && !shows(scene, "PROMISE"));
    CHECK_INT(count_tab(&scene->s, REQUEST_TAB_WAITING), 1);
    end(scene);
}

static void test_an_untimed_request_is_never_late(struct scene *scene)
{
    struct stage *s = &scene->s;
    begin(scene, "wishes");
    request(s, "notice", DONOR, "");
    request(s, "wish", DONOR, "");
    CHECK_STR(send_at(s, at(2, 15)), "text " DONOR " request_late 心愿");
    CHECK_INT(count_tab(s, REQUEST_TAB_WAITING), 2);
    CHECK_INT(count_tab(s, REQUEST_TAB_OVERDUE), 1);
    end(scene);
}

int main(void)
{
    static struct scene scene;
    test_a_wish_is_granted(&scene);
    test_nobody_apologises_for_a_lapse_or_a_long_wait(&scene);
    test_a_topic_is_followed(&scene);
    test_a_follower_is_no_work_and_can_stop(&scene);
    test_every_following_has_its_day_of_erasure(&scene);
    test_a_donor_is_not_asked_how_it_went(&scene);
    test_a_claim_comes_without_a_wish(&scene);
    test_an_untimed_request_is_never_late(&scene);
    return check_done();
}
