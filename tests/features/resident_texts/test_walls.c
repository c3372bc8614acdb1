/* What a wisher, a donor and a follower are sent, and what their tickets' pages say on a phone. */
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "features/resident_texts/stage.h"
#include "features/wall/posting.h"
#include "hub/public/ticket/phone.h"
#include "service/public/switch.h"
#include "support/check.h"

#define DONOR "13800000002"
#define REQUEST(id, name, wording)                                                                 \
    ",[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"" name "\","      \
    "\"fields\":[],\"contact\":{\"phone\":\"optional\"},\"wording\":{" wording "},"                \
    "\"urgencies\":[{\"id\":\"u\",\"name\":\"U\",\"promise\":\"PROMISE\","                         \
    "\"within\":{\"unit\":\"hours\",\"n\":48}}]}]"
#define STEP(key, name) "\"" key "\":{\"name\":\"" name "\",\"line\":\"after " name "\"}"
#define WALL(id, more)                                                                             \
    ",[\"wall\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"page\":\"p\","                \
    "\"request\":\"wish\",\"steps\":[{\"id\":\"a\",\"name\":\"A\"},"                               \
    "{\"id\":\"b\",\"name\":{\"zh\":\"商量过\",\"en\":\"Discussed\"}},"                         \
    "{\"id\":\"c\",\"name\":\"LAST\"}]," more "}]"

#define WISH REQUEST("wish", "心愿", STEP("posted", "POSTED") "," STEP("done", "GRANTED"))
#define CLAIM REQUEST("claim", "认领", "\"unrated\":true," STEP("done", "THANKS"))
#define FOLLOW REQUEST("follow", "关注", "\"unrated\":true,\"untimed\":true," STEP("done", "NOTED"))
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
    fixture_publish_changed(s->store, ++s->revision, NULL, NULL, WISH CLAIM FOLLOW WISHES TOPICS);
    CHECK_INT(public_switch_set(s->store, true), OK);
    phone_open(&scene->phone, s->store, &s->world.hub.env, &s->world.hub.keys);
    scene->source = request(s, "wish", MOBILE, "");
    act(s, OP_TAKE, scene->source, "");
    CHECK_STR(send_now(s), "text " MOBILE " request_taken 心愿");
    submit(s, OP_POST,
           arena_printf(&s->arena,
                        "{\"by\":\"wang\",\"wall\":\"%s\",\"zh\":\"台灯\",\"source\":\"%s\"}", wall,
                        scene->source),
           NULL);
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
           NULL);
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
    CHECK(strstr(said, arena_printf(&s->arena, "text " MOBILE " %s", to_source)) != NULL);
    CHECK(strstr(said, arena_printf(&s->arena, "text " DONOR " %s", to_donor)) != NULL);
    CHECK_STR(send_now(s), "");
}

static void test_a_wish_is_granted(struct scene *scene)
{
    begin(scene, "wishes");
    open_page(scene, scene->source, "");
    CHECK(shows(scene, "<h1>POSTED") && shows(scene, "after POSTED") && shows(scene, "台灯"));
    CHECK(!shows(scene, "PROMISE") && !shows(scene, "最晚时间"));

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
    scene->s.world.clock.wall = at(2, 15);
    expect_both(&scene->s, "request_news 心愿", "request_news 认领");

    CHECK_STR(send_at(&scene->s, at(POSTING_DUE_DAYS, 15)), "");
    open_page(scene, scene->source, "");
    CHECK(shows(scene, "<h1>POSTED") && !shows(scene, "超过约定时间"));

    /* A date that staff name is a promise again. */
    act(&scene->s, OP_DELAY, scene->source,
        arena_printf(&scene->s.arena, ",\"note\":\"x\",\"number\":%lld",
                     (long long)at(POSTING_DUE_DAYS + 5, 15)));
    open_page(scene, scene->source, "");
    CHECK(shows(scene, "最晚时间"));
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

int main(void)
{
    static struct scene scene;
    test_a_wish_is_granted(&scene);
    test_nobody_apologises_for_a_lapse_or_a_long_wait(&scene);
    test_a_topic_is_followed(&scene);
    return check_done();
}
