#include "features/sensors/stage.h"

#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

static const char content[] =
    "[\"estate\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"grid\":\"g1\",\"name\":\"Elm\","
    "\"buildings\":[{\"first\":1,\"last\":2,\"units\":1,\"floors\":1,\"rooms\":1}]}]"
    ",[\"jot\",\"jot\",{\"id\":\"jot\",\"name\":\"J\",\"for_staff\":true,"
    "\"urgencies\":[{\"id\":\"now\",\"name\":\"N\",\"within\":{\"unit\":\"hours\",\"n\":1}},"
    "{\"id\":\"u\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":2}}],"
    "\"fields\":[{\"id\":\"what\",\"kind\":\"text\",\"label\":\"W\",\"max\":100}],"
    "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}}]"
    ",[\"care\",\"c\",{\"id\":\"c\",\"station\":\"demo\",\"erase_days\":10,\"kinds\":["
    "{\"id\":\"week\",\"name\":\"W\",\"way\":\"visit\",\"every_days\":7}]}]"
    ",[\"station\",\"east\",{\"id\":\"east\",\"name\":\"E\",\"phone\":\"000\","
    "\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}]"
    ",[\"sensor\",\"t\",{\"id\":\"t\",\"station\":\"\",\"name\":\"T\",\"silent_hours\":50,\"life_hours\":24,"
    "\"events\":[{\"id\":\"smoke\",\"name\":\"Smoke\",\"field\":\"smoke\",\"is\":\"1\",\"means\":\"alarm\"},"
    "{\"id\":\"d\",\"name\":\"Door\",\"field\":\"door\",\"means\":\"life\"},"
    "{\"id\":\"r\",\"name\":\"Off\",\"field\":\"off\",\"means\":\"request\"},"
    "{\"id\":\"b\",\"name\":\"Low\",\"field\":\"volt\",\"below\":20,\"means\":\"battery\"}]}]";

struct op_id act_offline(struct stage *stage, const struct clerk *by, enum op_kind kind,
                         const char *more)
{
    struct intent *intent = arena_alloc(&stage->arena, sizeof *intent);
    struct intent_answer answer;
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    *intent =
        (struct intent){.kind = kind, .is_signed = true, .is_whole = true, .signer = by->keys};
    CHECK(str_copy(intent->whole.by, sizeof intent->whole.by, by->member.id));
    snprintf(intent->whole.body, sizeof intent->whole.body, "{\"by\":\"%s\",\"person\":\"%s\"%s}",
             by->member.id, stage->person, more);
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    return answer.op;
}

enum reason act(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *more)
{
    struct op_id id = act_offline(stage, by, kind, more);
    world_settle(&stage->world);
    return work_verdict(&stage->world, &id).reason;
}

const char *select_text(struct stage *stage, const char *sql)
{
    struct query *query = db_query(store_db(stage->hub), sql, "");
    CHECK(query_next(query));
    const char *text = arena_strdup(&stage->arena, query_text(query, 0));
    query_end(query);
    return text;
}

void start(struct stage *stage)
{
    struct verdict verdict;
    struct sensor_source source = {.name = "aep", .format = SENSOR_AEP};
    memset(stage, 0, sizeof *stage);
    stage->code = "d1";
    world_start_with(&stage->world, 1, content);
    stage->hub = stage->world.hub.store;
    hire(&stage->world, "manager", MEMBER_HEAD, "demo", &stage->manager);
    hire(&stage->world, "greeter", MEMBER_GREETER, "demo", &stage->greeter);
    CHECK_INT(people_enter(stage->hub, nullptr, OP_RESIDENT,
                           json_pack("{sssssi}", "station", "demo", "estate", "e", "building", 1),
                           json_pack("{ssss}", "name", "Secret", "room", "9Z9"), nullptr, &verdict),
              OK);
    CHECK(str_copy(stage->person, PERSON_ID_SIZE, select_text(stage, "SELECT id FROM resident")));
    CHECK_INT(sensor_source_add(stage->hub, &source, stage->secret), OK);
    world_settle(&stage->world);
    CHECK_INT(act(stage, &stage->manager, OP_SENSOR_ATTACH, DEVICE), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(act(stage, &stage->manager, OP_CARE_OPEN, ""), REASON_NONE);
    CHECK_INT(act(stage, &stage->greeter, OP_SENSOR_ATTACH, DEVICE), REASON_NO_RIGHT);
    CHECK_INT(act(stage, &stage->manager, OP_SENSOR_ATTACH, DEVICE), REASON_NONE);
    CHECK_INT(act(stage, &stage->manager, OP_SENSOR_ATTACH, DEVICE), REASON_TAKEN);
}

void stop(struct stage *stage)
{
    world_stop(&stage->world);
    arena_fini(&stage->arena);
}

void leap(struct stage *stage, instant seconds)
{
    stage->world.clock.wall += seconds;
    stage->world.clock.mono_ms += seconds * 1000;
    world_hub_time(&stage->world);
}

void pass_offline(struct stage *stage, instant seconds)
{
    const instant step = 2 * (instant)HOUR;
    for (instant left = seconds; left > 0; left -= step) {
        leap(stage, left < step ? left : step);
    }
}

void pass(struct stage *stage, instant seconds)
{
    pass_offline(stage, seconds);
    world_settle(&stage->world);
}

bool deliver(struct stage *stage, enum sensor_format format, const char *body)
{
    struct sensor_push parsed;
    instant now = stage->world.clock.wall;
    CHECK(sensor_push_parse(format, body, strlen(body), &stage->arena, &parsed) == nullptr);
    bool is_attached = false;
    if (sensor_weigh(stage->hub, "aep", &parsed, now, &is_attached) != SENSOR_NO_NEWS) {
        CHECK_INT(store_begin(stage->hub), OK);
        CHECK(sensor_receive(stage->hub, "aep", &parsed, now) == is_attached);
        CHECK_INT(store_commit(stage->hub), OK);
    }
    world_settle(&stage->world);
    return is_attached;
}

bool push(struct stage *stage, const char *values, instant ago)
{
    return deliver(stage, SENSOR_AEP,
                   arena_printf(&stage->arena,
                                "{\"deviceId\":\"%s\",\"timestamp\":%lld000,\"payload\":{%s}}",
                                stage->code, (long long)(stage->world.clock.wall - ago), values));
}

bool shows(struct stage *stage, const struct clerk *clerk, const char *path, const char *text)
{
    struct ledger_place *place = arena_alloc(&stage->arena, sizeof *place);
    SCOPED_BUF out = {};
    struct ledger_asker asker = {stage->hub, &stage->world.hub.keys, &clerk->member,
                                 stage->world.clock.wall, LANG_EN};
    *place = (struct ledger_place){.typed = {{"code", "d2"}}};
    CHECK(str_copy(place->path, sizeof place->path, path));
    struct ledger_page page = ledger_make(&asker, place, &stage->arena);
    return ledger_page_put(&page, &out) && strstr(out.data, text) != nullptr;
}

int64_t count_alarms(struct stage *stage)
{
    int64_t n = world_int(stage->hub, "SELECT count(*) FROM alarm");
    CHECK_INT(world_int(maker_of(&stage->world.kiosks[0]).store, "SELECT count(*) FROM alarm"), n);
    return n;
}
