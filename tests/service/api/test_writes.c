/* Tests filing requests and changing their state through the API, and repeating such a call with
 * the same idempotency key. */
#include "base/str.h"
#include "core/store/records/query.h"
#include "features/requests/agreed.h"
#include "service/staff_api/requests/request_timeline.h"
#include "support/hire.h"

#include "scene.h"
#include "service/intent/addition.h"
#include "service/intent/outside.h"

#define REQUEST(kind, rest) "{'station':'demo','kind':'" kind "'," rest "}"
#define LAMP(rest) REQUEST("street-light", "'answers':{'what':'out','place':" rest)
#define AT_LOCKERS "{'road':'river-road','landmark':'swap'}"
#define ERRAND(answers)                                                                            \
    REQUEST("errand-shop", "'contact':{'name':'周','phone':'13800001234'},'answers':{"             \
                           "'when':'morning','door':{'estate':'lane-houses','building':2,"         \
                           "'unit':1}," answers "}")
#define REPAIR(when, room)                                                                         \
    REQUEST("home-repair", "'contact':{'name':'周','phone':'13800001234'},'answers':{"             \
                           "'what':'tap','when':" when ",'door':{'estate':'fangji',"               \
                           "'building':1,'unit':1" room "}}")

static int64_t count_ops(struct scene *s)
{
    return world_int(s->world.hub.store, "SELECT count(*) FROM op");
}

static void test_filing(struct scene *s)
{
    scene_file(s, A_LAMP);
    EXPECT(s, "repeated", "false");
    EXPECT(s, "request.state", "filed");
    EXPECT(s, "request.grid", "g1");
    EXPECT(s, "request.due_at", "2026-11-25T09:00:00+08:00");
    EXPECT(s, "request.place.en", "Wanghe Road Battery lockers");
    EXPECT(s, "request.answers.1", "{\"question\":\"是什么情况\",\"answer\":\"路灯不亮\"}");
    EXPECT(s, "request.history",
           "[{\"step\":\"file\",\"at\":\"2026-11-24T09:00:00+08:00\",\"by\":\"城运 (API)\"}]");
    scene_file(s, ERRAND("'goods':['rice.small','other'],'other':'<b>盐</b>'"));
    EXPECT(s, "request.urgency", "morning");
    scene_file(s, REQUEST("road", "'urgency':'fence','answers':{'what':'hole','passable':'yes',"
                                  "'place':{'words':'桥下'}}"));
    EXPECT(s, "request.urgency", "fence");
    CHECK(strstr(s->text, "桥下") == nullptr);
}

static void test_wrong_values_are_named(struct scene *s)
{
    static const char *const cases[][2] = {
        {"{'kind':'road'}", "station"},
        {"{'station':'demo','kind':7}", "kind"},
        {REQUEST("road", "'colour':1"), "colour"},
        {REQUEST("road", "'answers':[]"), "answers"},
        {REQUEST("street-light", "'answers':{'what':'out'}"), "answers.place"},
        {REQUEST("street-light", "'answers':{'place':" AT_LOCKERS "}"), "answers.what"},
        {LAMP("{'road':'river-road','landmark':'moon'}}"), "answers.place.road"},
        {LAMP("{'road':'river-road','landmark':'swap','building':1}}"), "answers.place.building"},
        {LAMP("{'estate':'fangji','building':13}}"), "answers.place.building"},
        {LAMP("{'estate':'fangji','building':1,'point':'x'}}"), "answers.place.point"},
        {LAMP("{'words':'a\\u0007'}}"), "answers.place.words"},
        {LAMP(AT_LOCKERS ",'size':1}"), "answers.size"},
        {LAMP(AT_LOCKERS "},'urgency':'soon'"), "urgency"},
        {LAMP(AT_LOCKERS "},'contact':{'name':'周','phone':'12'}"), "contact.phone"},
        {LAMP(AT_LOCKERS "},'contact':{'phone':'13800001234','notify':'family'}"), "contact.name"},
        {LAMP(AT_LOCKERS "},'contact':{'name':'周','salutation':'Sir'}"), "contact.salutation"},
        {LAMP(AT_LOCKERS "},'contact':{'notify':'text'}"), "contact.notify"},
        {ERRAND("'goods':['rice']"), "answers.goods"},
        {ERRAND("'goods':['rice.huge']"), "answers.goods"},
        {ERRAND("'goods':['rice.small','tea']"), "answers.goods"},
        {ERRAND("'goods':['rice.small','rice.plain']"), "answers.goods"},
        {ERRAND("'goods':['rice.small'],'other':'盐'"), "answers.other"},
        {REPAIR("['2026-11-25.am','2026-12-25.am']", ",'room':101"), "answers.when"},
        {REPAIR("['2026-11-24.am']", ",'room':101"), "answers.when"},
        {REPAIR("['2026-11-25.am']", ""), "answers.door.room"},
    };
    int64_t ops = count_ops(s);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (scene_post(s, "/requests", cases[i][0]) != 422 ||
            !str_equal(scene_find(s, "error.fields.0.field"), cases[i][1])) {
            check_fail("%s gave %s", cases[i][0], s->text);
        }
    }
    EXPECT_ERROR(s, scene_post(s, "/requests", "{'kind':'a','kind':'b'}"), "bad_json");
    EXPECT_ERROR(s, scene_post(s, "/requests", "{'kind':'\xff'}"), "bad_json");
    EXPECT_ERROR(s, scene_post(s, "/requests", "[]"), "bad_json");
    EXPECT_ERROR(s,
                 scene_post(s, "/requests", arena_printf(&s->arena, "%*s", API_BODY_MAX + 1, "")),
                 "too_large");
    s->idempotency_key = "";
    EXPECT_ERROR(s, scene_post(s, "/requests", A_LAMP), "bad_idempotency_key");
    s->idempotency_key = nullptr;
    CHECK_INT(count_ops(s), ops);
}

static void file_a_lamp(struct scene *s)
{
    scene_file(s, A_LAMP);
}

static void test_idempotency(struct scene *s)
{
    const char *body = REPAIR("['2026-11-24.pm']", ",'room':101"), *first_key = s->authorization;
    s->idempotency_key = "order-1";
    EXPECT_ERROR(s, scene_post(s, "/requests", "{'station':'demo'}"), "invalid");
    const char *ticket = scene_file(s, body);
    /* The repeated call must still return the same ticket when the afternoon requested for the
     * repair has passed, and the client has a new API key. */
    s->world.clock.wall += DAY_S;
    scene_add_key(s, "城运", "demo", ALL_RIGHTS);
    int64_t ops = count_ops(s);
    CHECK_STR(scene_file(s, body), ticket);
    EXPECT(s, "repeated", "true");
    const char *other = REPAIR("['2026-11-24.pm']", ",'room':102");
    EXPECT_ERROR(s, scene_post(s, "/requests", other), "idempotency_mismatch");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'take'}"), "idempotency_mismatch");
    CHECK_INT(count_ops(s), ops);

    s->idempotency_key = "move-1";
    CHECK_INT(scene_move(s, ticket, "{'move':'take','note':'好'}"), 200);
    CHECK_INT(scene_move(s, ticket, " {'note':'\\u597d', 'move':'take'}"), 200);
    CHECK_INT(count_ops(s), ops + 1);

    scene_add_key(s, "12345", "demo", "file");
    s->idempotency_key = "order-1";
    CHECK(!str_equal(scene_file(s, A_LAMP), ticket));
    EXPECT_ERROR(s, scene_get(s, "/requests/%s", ticket), "no_right");

    /* Two API calls with the same idempotency key pass their checks before either is stored. */
    s->authorization = first_key;
    s->idempotency_key = "race-1";
    s->meanwhile = file_a_lamp;
    ops = count_ops(s);
    scene_file(s, A_LAMP);
    EXPECT(s, "repeated", "true");
    s->idempotency_key = "race-2";
    s->meanwhile = file_a_lamp;
    EXPECT_ERROR(s, scene_post(s, "/requests", LAMP(AT_LOCKERS "}")), "idempotency_mismatch");
    CHECK_INT(count_ops(s), ops + 2);
    s->idempotency_key = nullptr;
}

static void expect_refusal(struct scene *s, const char *ticket, const char *body,
                           const char *reason)
{
    CHECK_INT(scene_move(s, ticket, body), 409);
    EXPECT(s, "error.reason", reason);
}

static void test_moves_follow_the_rules(struct scene *s, const struct clerk *head)
{
    const char *ticket = scene_file_at_kiosk(s, "property");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'done','note':'好了'}"), "not_yours");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'reply','note':'您好'}"), "not_yours");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'give_back','note':'不'}"), "not_yours");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'withdraw'}"), "invalid");
    CHECK_INT(scene_move(s, ticket, "{'move':'take'}"), 200);
    EXPECT(s, "request.yours", "true");
    CHECK_INT(work(&s->world, head, OP_TAKE, ticket, "").reason, REASON_TAKEN);
    expect_refusal(s, ticket, "{'move':'done','note':' '}", "needs_note");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'done','note':'a\\tb'}"), "invalid");
    expect_refusal(s, ticket, "{'move':'delay','note':'等','until':'2026-01-01T00:00:00Z'}",
                   "too_late");
    CHECK_INT(scene_move(s, ticket, "{'move':'delay','note':'等','until':'2026-12-08T09:00:00Z'}"),
              200);
    EXPECT(s, "request.due_at", "2026-12-08T17:00:00+08:00");
    CHECK_INT(scene_move(s, ticket, "{'move':'reply','note':'明天到'}"), 200);
    CHECK_INT(scene_move(s, ticket, "{'move':'work'}"), 200);
    CHECK_INT(scene_move(s, ticket, "{'move':'done','note':'换好了'}"), 200);
    expect_refusal(s, ticket, "{'move':'refuse','note':'不'}", "not_allowed_now");

    struct request_step *steps = nullptr;
    struct request_reader reader = {.store = s->world.hub.store,
                                    .member = &head->member,
                                    .arena = &s->arena,
                                    .keys = &s->world.hub.keys};
    CHECK_INT(request_timeline_read(&reader, ticket, &steps), 6);
    CHECK_STR(steps[0].staff, "城运 (API)");
    CHECK_STR(steps[0].words.text.text, "换好了");
    world_settle(&s->world);
    CHECK_STR(world_state(s->world.kiosks[0].store, ticket), "done");
    CHECK_INT(world_staff(&s->world, "parked", nullptr), 0);
}

static void test_words_of_staff_are_personal(struct scene *s, const struct clerk *head)
{
    const char *ticket = scene_file(s, A_LAMP);
    world_settle(&s->world);
    CHECK_INT(scene_move(s, ticket, "{'move':'take','note':'ours'}"), 200);
    CHECK_INT(work(&s->world, head, OP_DONE, ticket, "her daughter").code, VERDICT_ACCEPTED);
    CHECK_INT(scene_get(s, "/requests/%s", ticket), 200);
    EXPECT(s, "history.1.note", "ours");
    EXPECT(s, "history.2.note_is_personal", "true");
    CHECK(strstr(s->text, "daughter") == nullptr);
    CHECK_INT(scene_get(s, "/requests/%s/personal", ticket), 200);
    EXPECT(s, "history.2.note", "her daughter");
}

static void test_added_words_need_the_consent(struct scene *s)
{
    struct test_hub *hub = &s->world.hub;
    struct outside_source source = {.store = hub->store, .env = &hub->env, .seed = "1"};
    for (int is_agreed = 0; is_agreed <= 1; is_agreed++) {
        const char *ticket = is_agreed ? scene_file(s, A_LAMP) : scene_file_at_kiosk(s, "property");
        struct outside_op op = {.proof = PROOF_GENUINE};
        struct intent intent = {};
        str_copy(intent.move.ticket, sizeof intent.move.ticket, ticket);
        CHECK(intent_compose_addition("third floor", &intent));
        CHECK_INT(outside_make(&source, &intent, &op), OK);
        outside_submit(hub->store, &hub->env, &op);
        outside_fini(&op);
        CHECK_INT(scene_get(s, "/requests/%s", ticket), 200);
        EXPECT(s, "history.1.step", "add_words");
        CHECK(strstr(s->text, "third floor") == nullptr);
        CHECK_INT(scene_get(s, "/requests/%s/personal", ticket), 200);
        EXPECT(s, "history.1.note", is_agreed ? "third floor" : "-");
    }
}

static void test_staff_and_systems_share_requests(struct scene *s, const struct clerk *head)
{
    const char *ticket = scene_file_at_kiosk(s, "property"), *first_key = s->authorization;
    CHECK_INT(work(&s->world, head, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    expect_refusal(s, ticket, "{'move':'take'}", "taken");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'give_back','note':'不'}"), "not_yours");
    CHECK_INT(work_to(&s->world, head, OP_TRANSFER, ticket, "转", "城运 (API)", 0).code,
              VERDICT_ACCEPTED);
    CHECK_INT(scene_move(s, ticket, "{'move':'take'}"), 200);
    scene_add_key(s, "12345", "demo", "read move");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'done','note':'好'}"), "not_yours");
    s->authorization = first_key;
    CHECK_INT(scene_move(s, ticket, "{'move':'give_back','note':'不归我们'}"), 200);
    EXPECT(s, "request.state", "filed");
    EXPECT(s, "request.handler", "-");
}

static void revoke_the_key(struct scene *s)
{
    struct api_key key;
    CHECK(api_key_find_presented(s->world.hub.store, s->authorization + strlen("Bearer "), &key));
    CHECK_INT(api_key_revoke(s->world.hub.store, key.id), OK);
}

static void test_a_system_without_a_key_loses_its_requests(struct scene *s)
{
    const char *ticket = scene_file(s, A_LAMP), *first_key = s->authorization;
    const char *ids[] = {scene_add_key(s, "Power", "demo", "read move"),
                         scene_add_key(s, "Power", "demo", "read move")};
    CHECK_INT(scene_move(s, ticket, "{'move':'take'}"), 200);
    s->authorization = first_key;
    for (int i = 0; i < 2; i++) {
        CHECK_INT(api_key_revoke(s->world.hub.store, ids[i]), OK);
        s->world.clock.wall += HOUR_S;
        world_hub_time(&s->world);
        CHECK_INT(scene_get(s, "/requests/%s", ticket), 200);
        EXPECT(s, "handler", i == 0 ? "Power (API)" : "-");
    }
}

static void test_a_chosen_day_can_be_agreed(struct scene *s)
{
    bool is_chosen[AGREE_AHEAD_DAYS];
    agreed_mark_chosen_days(s->world.hub.store,
                            scene_file(s, REPAIR("['2026-11-26.am']", ",'room':101")),
                            day_of_date((struct date){2026, 11, 25}), is_chosen);
    CHECK(!is_chosen[0] && is_chosen[1] && !is_chosen[2]);
}

static void test_a_removed_kind_and_a_late_revocation(struct scene *s)
{
    const char *ticket = scene_file(s, A_LAMP), *other = scene_file(s, A_LAMP);
    CHECK_INT(scene_move(s, ticket, "{'move':'take'}"), 200);
    fixture_publish(s->world.hub.store, s->world.clock.wall + 1, 12);
    EXPECT_ERROR(s, scene_move(s, other, "{'move':'take'}"), "confidential");
    CHECK_INT(scene_get(s, "/requests?limit=100"), 200);
    CHECK(scene_lists(s, ticket) && !scene_lists(s, other));
    s->meanwhile = revoke_the_key;
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'done','note':'好'}"), "revoked_key");
    scene_add_key(s, "城运", "demo", ALL_RIGHTS);
    CHECK_INT(scene_move(s, ticket, "{'move':'done','note':'好'}"), 200);
}

static void test_the_habits_of_ordinary_clients(struct scene *s)
{
    scene_file(s, "\xEF\xBB\xBF" A_LAMP);
    scene_file(s, LAMP(AT_LOCKERS "},'contact':null,'urgency':null"));
    const char *ticket =
        scene_file(s, LAMP("{'estate':'fangji','building':2.0,'unit':null,'road':'','point':null}},"
                           "'contact':{'name':null,'phone':null,'notify':null}"));
    CHECK(strstr(scene_find(s, "request.place.en"), "2") != nullptr);
    CHECK_INT(scene_post(s, "/requests", LAMP("null}")), 422);
    EXPECT(s, "error.fields.0.field", "answers.place");
    CHECK_INT(scene_post(s, "/requests", LAMP("{'estate':'fangji','building':2.5}}")), 422);

    s->idempotency_key = "habits";
    CHECK_INT(scene_move(s, ticket, "{'move':'take','note':null,'until':null}"), 200);
    CHECK_INT(scene_move(s, ticket, "{'move':'take'}"), 200);
    EXPECT(s, "repeated", "true");
    s->idempotency_key = nullptr;
    CHECK_INT(scene_move(s, ticket, "{'move':'work','note':'','until':''}"), 200);
    CHECK_INT(
        scene_move(s, ticket,
                   "{'move':'delay','note':'a\\r\\nb','until':'2026-12-01 17:00:00.000+0800'}"),
        200);
    EXPECT(s, "request.due_at", "2026-12-01T17:00:00+08:00");
    CHECK(strstr(s->text, "a\\nb") != nullptr);
    CHECK_INT(scene_get(s, "/requests?cursor=&station=&limit=100"), 200);
    CHECK(scene_lists(s, ticket));
}

int main(void)
{
    struct scene scene;
    struct clerk head;
    scene_begin(&scene);
    hire(&scene.world, "li", MEMBER_HEAD, "demo", &head);
    test_filing(&scene);
    test_wrong_values_are_named(&scene);
    test_moves_follow_the_rules(&scene, &head);
    test_staff_and_systems_share_requests(&scene, &head);
    test_words_of_staff_are_personal(&scene, &head);
    test_added_words_need_the_consent(&scene);
    test_idempotency(&scene);
    scene.idempotency_key = nullptr;
    test_the_habits_of_ordinary_clients(&scene);
    test_a_chosen_day_can_be_agreed(&scene);
    test_a_system_without_a_key_loses_its_requests(&scene);
    test_a_removed_kind_and_a_late_revocation(&scene);
    scene_end(&scene);
    return check_done();
}
