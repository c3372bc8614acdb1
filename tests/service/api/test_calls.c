/* Tests the API's keys with their rights and stations, its handling of personal and confidential
 * data, and its endpoints for event sessions and statistics. */
#include "base/str.h"
#include "core/staff/audit.h"
#include "lib/sqlite/db.h"
#include "service/api/values.h"
#include "support/hire.h"

#include "scene.h"

static void test_keys(struct scene *s)
{
    const char *good = s->authorization;
    CHECK_INT(scene_get(s, "/stations"), 200);
    EXPECT(s, "system", "城运 (API)");
    EXPECT(s, "stations.0.estates.0.id", "fangji");
    char *forged = arena_strdup(&s->arena, good), *last = forged + strlen(forged) - 1;
    *last = *last == '0' ? '1' : '0';
    const char *bad[] = {"", "Bearer ", "Bearer yzk_", good + strlen("Bearer "), forged};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        s->authorization = bad[i];
        EXPECT_ERROR(s, scene_get(s, "/stations"), "bad_key");
    }
    CHECK_INT(db_int(store_db(s->world.hub.store), -1,
                     "SELECT count(*) FROM op WHERE instr(body, ?1) > 0", "s",
                     strrchr(good, '_') + 1),
              0);
    const char *id = scene_add_key(s, "城运", "", ALL_RIGHTS);
    CHECK_INT(scene_get(s, "/kinds?station=demo"), 200);
    CHECK_INT(api_key_revoke(s->world.hub.store, id), OK);
    EXPECT_ERROR(s, scene_get(s, "/stations"), "revoked_key");
    CHECK_INT(api_key_revoke(s->world.hub.store, id), ERR_CONFLICT);
    world_settle(&s->world);
    CHECK_INT(world_int(s->world.kiosks[0].store, "SELECT count(*) FROM api_key"), 0);
    s->authorization = good;
}

static int try_endpoint(struct scene *s, const struct api_endpoint *endpoint, const char *ticket)
{
    const char *path = endpoint->path, *hole = strchr(path, '{');
    if (hole != nullptr) {
        path = arena_printf(&s->arena, "/requests/%s%s", ticket, strchr(hole, '}') + 1);
    } else if (str_starts(endpoint->parameters, "station")) {
        path = arena_printf(&s->arena, "%s?station=demo", path);
    }
    if (str_equal(endpoint->method, "GET")) {
        return scene_get(s, "%s", path);
    }
    return scene_post(s, path, hole != nullptr ? "{'move':'take'}" : A_LAMP);
}

static void test_each_right_opens_only_its_endpoints(struct scene *s)
{
    const char *good = s->authorization, *ticket = scene_file(s, A_LAMP);
    for (int right = 0; right < API_RIGHT_COUNT; right++) {
        scene_add_key(s, "one", "demo", api_right_word((enum api_right)right));
        for (const struct api_endpoint *one = api_endpoints; one->method != nullptr; one++) {
            bool is_open = one->right < 0 || one->right == right;
            try_endpoint(s, one, ticket);
            EXPECT(s, "error.code", is_open ? "-" : "no_right");
        }
    }
    /* This API key is for two stations whose ids contain "demo" as a substring. It must not give
     * access to the request, which is at the station "demo". */
    scene_add_key(s, "other", "demo-2 my-demo", ALL_RIGHTS);
    for (const struct api_endpoint *one = api_endpoints; one->method != nullptr; one++) {
        if (try_endpoint(s, one, ticket) == 200) {
            EXPECT(s, str_equal(one->path, "/stations") ? "stations" : "requests", "[]");
        } else {
            EXPECT(s, "error.code", str_equal(one->path, "/requests") ? "invalid" : "not_found");
        }
    }
    s->authorization = good;
}

static void test_bad_addresses(struct scene *s)
{
    static const char *const bad[] = {"/requests?limit=0",
                                      "/requests?limit=101",
                                      "/requests?limit=1&limit=2",
                                      "/requests?state=filed",
                                      "/requests?cursor=\xff",
                                      "/requests?\xff=1",
                                      "/requests?=1",
                                      "/kinds",
                                      "/sessions?station=demo&days=32",
                                      "/sessions?station=demo&from=0001-01-01",
                                      "/figures?station=demo&period=2026-13"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        EXPECT_ERROR(s, scene_get(s, "%s", bad[i]), "bad_parameter");
    }
    EXPECT_ERROR(s, scene_get(s, "/requests/1"), "not_found");
    EXPECT_ERROR(s, scene_get(s, "/kinds?station=\xff"), "not_found");
    EXPECT_ERROR(s, scene_post(s, "/stations", "{}"), "bad_method");
}

static size_t count_readings(struct scene *s, const char *ticket)
{
    struct audit_entry entries[4];
    struct audit_filter filter = {
        .station = "demo", .member = "城运 (API)", .subject = ticket, .before_at = INT64_MAX};
    return audit_list(s->world.hub.store, &filter, &s->arena, entries, 4);
}

static void test_personal_data(struct scene *s)
{
    const char *ticket = scene_file(
        s, "{'station':'demo','kind':'home-repair','contact':{'name':'欧阳','phone':'13800001234'},"
           "'answers':{'what':'tap','when':['2026-11-25.pm'],"
           "'door':{'estate':'fangji','building':3,'unit':2,'room':501}}}");
    CHECK_INT(scene_get(s, "/requests"), 200);
    CHECK(strstr(s->text, "欧阳") == nullptr && strstr(s->text, "13800001234") == nullptr);
    CHECK(strstr(s->text, "501 室") == nullptr);
    CHECK_INT(count_readings(s, ticket), 0);
    CHECK_INT(scene_get(s, "/requests/%s/personal", ticket), 200);
    EXPECT(s, "state", "shown");
    EXPECT(s, "contact", "{\"name\":\"欧阳\",\"phone\":\"13800001234\"}");
    CHECK(strstr(s->text, "501 室") != nullptr);
    CHECK_INT(count_readings(s, ticket), 1);

    CHECK_INT(scene_move(s, ticket, "{'move':'take'}"), 200);
    CHECK_INT(scene_move(s, ticket, "{'move':'done','note':'好了'}"), 200);
    /* Time passes day by day, because the hub distrusts a clock that jumps. */
    for (int day = 0; day < 100; day++) {
        s->world.clock.wall += DAY_S;
        s->world.clock.mono_ms += 1000 * (int64_t)DAY_S;
        world_hub_time(&s->world);
    }
    CHECK_INT(scene_get(s, "/requests/%s/personal", ticket), 200);
    EXPECT(s, "state", "erased");
    EXPECT(s, "contact", "{}");
    CHECK_INT(count_readings(s, ticket), 2);
}

static void test_confidential_requests(struct scene *s)
{
    const char *ticket = scene_file_at_kiosk(s, "legal");
    const char *ordinary = scene_file_at_kiosk(s, "property");
    CHECK_INT(scene_get(s, "/requests"), 200);
    CHECK(scene_lists(s, ordinary) && !scene_lists(s, ticket));
    CHECK_INT(scene_get(s, "/requests/%s", ticket), 200);
    json_object_del(s->json, "number");
    EXPECT(s, "",
           "{\"station\":\"demo\",\"state\":\"filed\",\"yours\":false,\"confidential\":true,"
           "\"title\":{\"zh\":\"约个时间\",\"en\":\"An appointment\"},"
           "\"filed_at\":\"2026-11-24T09:00:00+08:00\"}");
    EXPECT_ERROR(s, scene_get(s, "/requests/%s/personal", ticket), "confidential");
    EXPECT_ERROR(s, scene_move(s, ticket, "{'move':'take'}"), "confidential");
    scene_post(s, "/requests", "{'station':'demo','kind':'legal'}");
    EXPECT(s, "error.fields.0.field", "kind");
    CHECK_INT(scene_get(s, "/kinds?station=demo"), 200);
    CHECK(strstr(s->text, "\"legal\"") == nullptr && strstr(s->text, "\"praise\"") != nullptr);
}

static void test_sessions_and_figures(struct scene *s)
{
    char ticket[TICKET_SIZE];
    const char *day = "/sessions?station=demo&from=2026-11-24&days=14", *path = "", *id = "";
    CHECK_INT(scene_get(s, "%s", day), 200);
    for (size_t i = json_array_size(json_object_get(s->json, "sessions")); i-- > 0;) {
        if (str_equal(scene_find(s, arena_printf(&s->arena, "sessions.%zu.state", i)), "open")) {
            path = arena_printf(&s->arena, "sessions.%zu.places_left", i);
            id = scene_find(s, arena_printf(&s->arena, "sessions.%zu.id", i));
        }
    }
    int64_t left = 0;
    CHECK(str_to_int(scene_find(s, path), 1, 1000, &left));
    link_book(&s->world.kiosks[0], id, 1, "hub", 1, ticket);
    world_settle(&s->world);
    CHECK_INT(scene_get(s, "%s", day), 200);
    EXPECT(s, path, arena_printf(&s->arena, "%d", (int)left - 1));

    int64_t filed = world_int(s->world.hub.store, "SELECT count(*) FROM request");
    for (int more = 0; more < 2; more++) {
        CHECK_INT(scene_get(s, "/figures?station=demo&period=2026-q4"), 200);
        EXPECT(s, "last_day", "2026-12-31");
        EXPECT(s, "figures.filed", arena_printf(&s->arena, "%d", (int)filed + more));
        EXPECT(s, "grids.0.figures.filed", scene_find(s, "figures.filed"));
        EXPECT(s, "figures.satisfied_permille", "-");
        scene_file(s, A_LAMP);
    }
}

static void test_times(void)
{
    static const char *const same[] = {"2026-11-24T09:00:00+08:00", "2026-11-24T01:00:00Z",
                                       "2026-11-23t20:30:00.999-04:30"};
    static const char *const bad[] = {"2026-11-24T09:00:00",
                                      "2026-11-24T24:00:00Z",
                                      "2026-02-30T09:00:00Z",
                                      "2026-11-24T09:00:00.Z",
                                      "2026-11-24T09:00:00Z ",
                                      "2026-11-24",
                                      ""};
    for (size_t i = 0; i < sizeof same / sizeof same[0]; i++) {
        instant at = 0;
        CHECK(api_time_parse(same[i], &at));
        CHECK_INT(at, TEST_NOW);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        instant at = 0;
        CHECK(!api_time_parse(bad[i], &at));
    }
}

int main(void)
{
    struct scene scene;
    test_times();
    scene_begin(&scene);
    test_keys(&scene);
    test_each_right_opens_only_its_endpoints(&scene);
    test_bad_addresses(&scene);
    test_confidential_requests(&scene);
    test_sessions_and_figures(&scene);
    test_personal_data(&scene);
    scene_end(&scene);
    return check_done();
}
