#include "system/surfaces/marked_station.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/store/revision.h"
#include "service/setup/questions.h"
#include "service/setup/station.h"
#include "support/check.h"
#include "support/hire.h"

constexpr int LETTERS = 26;

static const char *const added[][3] = {
    {"photo", "marked",
     "{\"id\":\"marked\",\"station\":\"demo\",\"name\":{\"zh\":\"照片\"},\"picture\":\"" MARKED_PICTURE
     "\",\"width\":400,\"height\":300}"},
    {"notice", "news",
     "{\"id\":\"news\",\"station\":\"demo\",\"kind\":\"news\",\"title\":{\"zh\":\"失物招领\"},"
     "\"body\":{\"zh\":\"一串钥匙。\"},\"photo\":\"marked\",\"from\":\"2027-01-26\","
     "\"until\":\"2027-01-30\"}"},
    {"notice", "closed",
     "{\"id\":\"closed\",\"station\":\"demo\",\"kind\":\"closed\",\"title\":{\"zh\":\"本站检修\"},"
     "\"from\":\"2027-01-26\",\"until\":\"2027-01-29\","
     "\"closure\":{\"first\":\"2027-01-28\",\"shut\":true}}"},
    {"supply", "eggs",
     "{\"id\":\"eggs\",\"station\":\"demo\",\"icon\":\"gift\",\"group\":\"eggs\",\"count\":50,"
     "\"name\":{\"zh\":\"鸡蛋\"},\"line\":{\"zh\":\"大厅，9:40 开始\"},\"whom\":{\"zh\":\"老人\"},"
     "\"from\":\"2027-02-02\",\"until\":\"2027-02-02\"}"},
};
constexpr size_t ADDED = sizeof added / sizeof added[0];

struct bench {
    struct world world;
    struct clerk head;
    struct setup_order order;
    struct arena arena;
};

static void answer(struct bench *bench, struct questions questions)
{
    static const char *const answers[QUESTION_TYPES] = {[QUESTION_TEXT] = "榕树厅",
                                                        [QUESTION_RHYTHM] = "tue",
                                                        [QUESTION_HOURS] = "9:00-17:00",
                                                        [QUESTION_WEEKDAYS] = "mon,thu"};
    for (const struct question *one = questions.all; one < questions.all + questions.n; one++) {
        if (one->is_required && answers[one->type] != nullptr) {
            json_object_set_new(bench->order.facts, one->name, json_string(answers[one->type]));
        }
    }
}

/* Runs the setup wizard for a station of this kind, and returns the station's id. */
static const char *run_wizard(struct bench *bench, const char *kind)
{
    struct store *store = bench->world.hub.store;
    struct station_kinds kinds;
    struct examples examples;
    const char *station = "";
    CHECK_INT(kinds_read(&bench->arena, &kinds), OK);
    CHECK_INT(examples_read(store, day_of_instant(TEST_NOW), LANG_ZH, &bench->arena, &examples),
              OK);
    const char **keys = arena_array(&bench->arena, examples.programmes_len, sizeof *keys);
    json_auto_t *facts = json_object();
    bench->order = (struct setup_order){
        .by = &bench->head.member,
        .kind = kind,
        .answers.texts = {"幸福驿站", "东城街道幸福社区", "幸福路 1 号", "010-61234567", ""},
        .week = kinds_find(&kinds, kind)->week,
        .night_phone = "13900001111",
        .programmes = keys,
        .programmes_len = examples.programmes_len,
        .facts = facts,
        .today = day_of_instant(TEST_NOW)};
    for (size_t i = 0; i < examples.programmes_len; i++) {
        keys[i] = examples.programmes[i].key;
        answer(bench, questions_list(&examples, &examples.programmes[i], LANG_ZH));
    }
    CHECK(setup_check(store, &bench->order.answers, LANG_ZH, &bench->arena));
    CHECK_INT(store_begin(store), OK);
    CHECK_INT(setup_start_station(store, &bench->order, &bench->arena, &station), OK);
    CHECK_INT(store_commit(store), OK);
    return station;
}

static const char *rename_station(const char *text, const char *station, struct arena *arena)
{
    const char *at = strstr(text, station);
    return at == nullptr ? arena_strdup(arena, text)
                         : arena_printf(arena, "%.*sdemo%s", (int)(at - text), text,
                                        rename_station(at + strlen(station), station, arena));
}

struct marking {
    /* The markers so far, keyed by the last part of the content key together with the text. */
    json_t *markers;
    json_t *keys;
    struct arena *arena;
};

/* Puts a marker at the beginning of the text. Equal texts whose keys end alike share a marker,
 * because the product treats some equal texts as one. */
static void mark_text(struct marking *marking, json_t *text, const char *key)
{
    const char *words = json_string_value(json_object_get(text, "zh"));
    const char *same = arena_printf(marking->arena, "%s %s",
                                    strstr(key, ".fields.") ? key : strrchr(key, '.'), words);
    if (json_object_get(marking->markers, same) == nullptr) {
        size_t n = json_object_size(marking->markers);
        const char *marker =
            arena_printf(marking->arena, "Q%c%c%cZ", (int)('a' + n / LETTERS / LETTERS % LETTERS),
                         (int)('a' + n / LETTERS % LETTERS), (int)('a' + n % LETTERS));
        json_object_set_new(marking->markers, same, json_string(marker));
        json_object_set_new(marking->keys, marker, json_string(key));
    }
    const char *marker = json_string_value(json_object_get(marking->markers, same));
    json_object_set_new(text, "zh",
                        json_string(arena_printf(marking->arena, "%s %s", marker, words)));
}

static void mark(struct marking *marking, json_t *value, const char *key)
{
    const char *name = nullptr;
    json_t *part = nullptr;
    if (json_string_length(json_object_get(value, "zh")) > 0) {
        mark_text(marking, value, key);
        return;
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        mark(marking, json_array_get(value, i), key);
    }
    json_object_foreach(value, name, part)
    {
        /* `found_by` gets no marker, because no page shows it. Only the search reads it. */
        if (!str_equal(name, "found_by")) {
            mark(marking, part, arena_printf(marking->arena, "%s.%s", key, name));
        }
    }
}

static void mark_row(struct marking *marking, struct content_row *row)
{
    const char *kind = arena_printf(marking->arena, " %s ", row->kind);
    if (strstr(" subject names readings sounds origin ", kind) != nullptr) {
        return;
    }
    json_auto_t *object = json_loads(row->json, 0, nullptr);
    CHECK(object != nullptr);
    if (str_equal(row->kind, "page") && json_object_get(object, "card") == nullptr) {
        json_object_set_new(object, "photo", json_string("marked"));
    }
    mark(marking, object, row->kind);
    SCOPED_FREE char *text = json_dumps(object, JSON_COMPACT);
    row->json = arena_strdup(marking->arena, text);
}

struct marked_station marked_station_make(const char *kind, struct arena *arena)
{
    struct bench *bench = arena_alloc(arena, sizeof *bench);
    const struct content_row *rows = nullptr;
    size_t n = 0;
    bench->world.clock.wall = TEST_NOW;
    bench->world.clock.random = 7;
    folder_make(bench->world.folder);
    link_hub_start(&bench->world.hub, bench->world.folder, &bench->world.clock);
    hire_alone(&bench->world, "head", MEMBER_HEAD, "", &bench->head);
    const char *id = run_wizard(bench, kind);
    CHECK_INT(revision_read(bench->world.hub.store, &bench->arena, &rows, &n), OK);
    struct marked_station station = {arena_array(arena, n + ADDED, sizeof *rows), n + ADDED,
                                     json_object()};
    json_auto_t *markers = json_object();
    struct marking marking = {markers, station.keys, arena};
    for (size_t i = 0; i < station.n; i++) {
        station.rows[i] =
            i < n ? (struct content_row){arena_strdup(arena, rows[i].kind),
                                         rename_station(rows[i].id, id, arena),
                                         rename_station(rows[i].json, id, arena)}
                  : (struct content_row){added[i - n][0], added[i - n][1], added[i - n][2]};
        mark_row(&marking, &station.rows[i]);
    }
    link_hub_stop(&bench->world.hub);
    fixture_remove(bench->world.folder);
    arena_fini(&bench->arena);
    return station;
}
