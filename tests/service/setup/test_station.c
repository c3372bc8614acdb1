/* Creates stations from the shipped example programmes, and checks that no name, place or phone
 * number of the demo station is left in their content. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/export/export.h"
#include "core/store/revision.h"
#include "features/emergency/content.h"
#include "features/escalation/on_duty.h"
#include "service/registry/features.h"
#include "service/setup/questions.h"
#include "service/setup/station.h"
#include "support/check.h"
#include "support/hire.h"

constexpr int PROGRAMMES_MAX = 200;
constexpr int DEMO_WORDS_MAX = 400;

struct bench {
    struct world world;
    struct arena arena;
    struct arena scratch; /* Holds the data of one station, and is emptied for the next. */
    struct clerk head;
    struct setup_order order;
    const struct content_row *demo; /* All content rows of kiosk-config. */
    size_t demo_len;
    const char *demo_words[DEMO_WORDS_MAX];
    size_t demo_words_len;
};

static void add_demo_word(struct bench *bench, const json_t *value)
{
    if (json_string_length(value) > 0 && bench->demo_words_len < DEMO_WORDS_MAX) {
        bench->demo_words[bench->demo_words_len++] =
            arena_strdup(&bench->arena, json_string_value(value));
    }
}

/* Collects the names, addresses, phone numbers and badges of the demo station's places and
 * people. */
static void gather_demo_words(struct bench *bench)
{
    static const char *const keys[] = {"name",       "area",          "address",
                                       "steward",    "phone",         "night_phone",
                                       "text_phone", "steward_phone", "badge"};
    for (size_t i = 0; i < bench->demo_len; i++) {
        const char *kind = arena_printf(&bench->arena, " %s ", bench->demo[i].kind);
        if (strstr(" station grid estate road staff partner ", kind) == nullptr) {
            continue;
        }
        json_auto_t *object = json_loads(bench->demo[i].json, 0, nullptr);
        for (size_t k = 0; k < sizeof keys / sizeof keys[0]; k++) {
            const json_t *value = json_object_get(object, keys[k]);
            add_demo_word(bench, json_is_object(value) ? json_object_get(value, "zh") : value);
        }
    }
    CHECK(bench->demo_words_len > 40 && bench->demo_words_len < DEMO_WORDS_MAX);
}

static void begin(struct bench *bench)
{
    struct content_report report;
    *bench = (struct bench){.world.clock = {.wall = TEST_NOW, .random = 7}};
    folder_make(bench->world.folder);
    link_hub_start(&bench->world.hub, bench->world.folder, &bench->world.clock);
    hire_alone(&bench->world, "head", MEMBER_HEAD, "", &bench->head);
    CHECK_INT(content_read(mechanisms, "kiosk-config", day_of_instant(TEST_NOW), &bench->arena,
                           &report, &bench->demo, &bench->demo_len),
              OK);
    gather_demo_words(bench);
    struct station_kinds kinds;
    CHECK_INT(kinds_read(&bench->arena, &kinds), OK);
    bench->order = (struct setup_order){
        .by = &bench->head.member,
        .kind = "centre",
        .answers.texts = {"幸福驿站", "东城街道幸福社区", "幸福路 1 号", "010-61234567", ""},
        .week = kinds_find(&kinds, "centre")->week,
        .night_phone = "13900001111",
        .facts = json_object(),
        .today = day_of_instant(TEST_NOW)};
}

static void end(struct bench *bench)
{
    json_decref(bench->order.facts);
    link_hub_stop(&bench->world.hub);
    fixture_remove(bench->world.folder);
    arena_fini(&bench->arena);
    arena_fini(&bench->scratch);
}

/* Creates a station with these programmes, and returns its id. The store's transaction is left
 * open. */
static const char *start_station(struct bench *bench, const char *const *programmes, size_t n)
{
    struct store *store = bench->world.hub.store;
    struct setup_order order = bench->order;
    order.programmes = programmes;
    order.programmes_len = n;
    const char *station = "";
    arena_fini(&bench->scratch);
    CHECK(setup_check(store, &order.answers, LANG_EN, &bench->arena));
    CHECK_INT(store_begin(store), OK);
    CHECK_INT(setup_start_station(store, &order, &bench->scratch, &station), OK);
    return station;
}

static size_t read_rows(struct bench *bench, const struct content_row **rows)
{
    size_t n = 0;
    CHECK_INT(revision_read(bench->world.hub.store, &bench->arena, rows, &n), OK);
    return n;
}

static void refuse_word(const struct content_row *row, const char *word)
{
    if (strstr(row->json, word) != nullptr) {
        check_fail("%s %s contains “%s”", row->kind, row->id, word);
    }
}

/* Checks that no content object contains a name or other detail of the demo station. Returns the
 * number of objects. */
static size_t check_no_demo(struct bench *bench)
{
    static const char *const parts[] = {"梧桐",     "Wutong",     "临河",   "Linhe",  "Riverside",
                                        "示范",     "000-0",      "\"demo", "-demo",  "example.org",
                                        "二楼",     "消防志愿队", "应急队", "安和",   "剧团小院",
                                        "商街",     "墨香",       "墨韵",   "守护者", "便民服务队",
                                        "人民医院", "一楼服务台", "Anhe"};
    const struct content_row *rows = nullptr;
    size_t n = read_rows(bench, &rows);
    for (size_t i = 0; i < n; i++) {
        CHECK(!str_equal(rows[i].kind, "staff"));
        for (size_t k = 0; k < sizeof parts / sizeof parts[0]; k++) {
            refuse_word(&rows[i], parts[k]);
        }
        /* The search's vocabulary may name what any town has, such as a health post. */
        for (size_t k = 0; !str_equal(rows[i].kind, "subject") && k < bench->demo_words_len; k++) {
            refuse_word(&rows[i], bench->demo_words[k]);
        }
    }
    return n;
}

/* Exports the content, and checks that the files are valid and that loading them would change
 * nothing. */
static void check_export(struct bench *bench)
{
    struct export_result files;
    struct content_report report;
    const struct content_row *rows = nullptr;
    int64_t revision = 0;
    day_number today = day_of_instant(TEST_NOW);
    size_t n = read_rows(bench, &rows);
    CHECK_INT(export_prepare_files(mechanisms, nullptr, 0, rows, n, today, &bench->arena, &files),
              OK);
    CHECK_INT(content_read_files(mechanisms, files.changes, files.changes_len, today, &bench->arena,
                                 &report, &rows, &n),
              OK);
    CHECK_INT(revision_compare(bench->world.hub.store, rows, n, &revision), REVISION_SAME);
}

/* Answers a programme's required setup questions about days, hours and places. A programme that
 * needs further answers is not installed. */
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

static size_t list_programmes(struct bench *bench, const char **keys)
{
    struct examples examples;
    CHECK_INT(examples_read(bench->world.hub.store, day_of_instant(TEST_NOW), LANG_ZH,
                            &bench->arena, &examples),
              OK);
    CHECK(examples.programmes_len > 130 && examples.programmes_len <= PROGRAMMES_MAX);
    for (size_t i = 0; i < examples.programmes_len && i < PROGRAMMES_MAX; i++) {
        keys[i] = examples.programmes[i].key;
        answer(bench, questions_list(&examples, &examples.programmes[i], LANG_ZH));
    }
    return examples.programmes_len;
}

/* Checks that, at each hour of a week, an alarm is directed to the desk phone or the mobile phone
 * that the manager entered at setup, and never to another station. */
static void check_somebody_is_called(const struct catalogue *catalogue, const char *station)
{
    for (instant at = TEST_NOW; at < TEST_NOW + 7 * DAY_S; at += HOUR_S) {
        struct on_duty called[ON_DUTY_MAX] = {};
        CHECK_INT(on_duty_list(catalogue, station, at, called), 1);
        CHECK(called[0].is_certain && called[0].kind != ON_DUTY_ROTA);
        CHECK_STR(called[0].phone, called[0].kind == ON_DUTY_DESK ? "010-61234567" : "13900001111");
    }
    const struct emergency *emergency = catalogue_find_emergency(catalogue, station);
    CHECK(emergency != nullptr && emergency->neighbours_len == 0);
}

static void test_no_programme_and_all(struct bench *bench)
{
    const char *keys[PROGRAMMES_MAX];
    begin(bench);
    struct store *store = bench->world.hub.store;
    size_t n = list_programmes(bench, keys);
    start_station(bench, nullptr, 0);
    size_t bare = check_no_demo(bench);
    check_export(bench);
    store_rollback(store);
    const char *id = start_station(bench, keys, n);
    CHECK_INT(store_commit(store), OK);
    CHECK(check_no_demo(bench) > bare + n);
    check_export(bench);
    const struct catalogue *catalogue = store_catalogue(store);
    CHECK_INT(catalogue->stations_len, 1);
    CHECK_STR(catalogue->stations[0].id, id);
    CHECK_STR(catalogue->stations[0].phone, "010-61234567");
    CHECK(!catalogue->stations[0].has_counter_page);
    check_somebody_is_called(catalogue, id);
    CHECK_INT(catalogue->grids_len, 0);
    CHECK_INT(catalogue->estates_len, 0);
    end(bench);
}

/* Returns how many of the station's time limits run through the night. Those of alarms are counted
 * separately in *alarms. */
static size_t count_night_promises(struct store *store, const char *station, size_t *alarms)
{
    const struct catalogue *catalogue = store_catalogue(store);
    size_t n = *alarms = 0;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        bool is_for_visitors = kind->visitors != 0 && request_is_offered(kind, station);
        for (size_t u = 0; is_for_visitors && u < kind->urgencies_len; u++) {
            const struct urgency *one = &kind->urgencies[u];
            bool is_plain = one->term.unit == TERM_MINUTES || kind->answer_hours > 0 ||
                            (one->term.unit == TERM_HOURS && one->term.n < 7 * 24);
            *alarms += one->is_danger;
            n += is_plain && (!one->is_danger || one->is_arrival);
        }
    }
    return n;
}

static void test_promises_fit_the_hours(struct bench *bench)
{
    static const struct {
        const char *kind, *night_phone;
        enum handling handling;
    } cases[] = {{"centre", "13900001111", HANDLING_ANY_HOUR},
                 {"rest-stop", "", HANDLING_ANY_HOUR},
                 {"point", "", HANDLING_RELAY}};
    const char *keys[PROGRAMMES_MAX];
    begin(bench);
    struct store *store = bench->world.hub.store;
    size_t n = list_programmes(bench, keys), alarms = 0;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        bench->order.kind = bench->order.answers.texts[SETUP_NAME] = cases[i].kind;
        bench->order.night_phone = cases[i].night_phone;
        bench->order.handling = cases[i].handling;
        const char *id = start_station(bench, keys, n);
        CHECK_INT(store_commit(store), OK);
        CHECK_INT(count_night_promises(store, id, &alarms) > 0, i == 0);
        CHECK_INT(alarms, 1);
    }
    check_export(bench);
    end(bench);
}

static void check_rows_stay(struct bench *bench, const struct content_row *before,
                            size_t before_len)
{
    const struct content_row *rows = nullptr;
    size_t n = read_rows(bench, &rows);
    CHECK(n > before_len);
    for (const struct content_row *old = before; old < before + before_len; old++) {
        size_t i = 0;
        while (i < n && !(str_equal(rows[i].id, old->id) && str_equal(rows[i].kind, old->kind))) {
            i++;
        }
        json_auto_t *was = json_loads(old->json, 0, nullptr);
        json_auto_t *is = i < n ? json_loads(rows[i].json, 0, nullptr) : nullptr;
        /* `order` is ignored, because it is numbered across all stations. */
        json_object_del(was, "order");
        json_object_del(is, "order");
        if (!json_equal(was, is)) {
            check_fail("the new station has changed %s %s", old->kind, old->id);
        }
    }
}

static void test_further_stations_change_nothing_else(struct bench *bench)
{
    static const char *const names[] = {"幸福驿站", "河西驿站"};
    const char *keys[PROGRAMMES_MAX];
    int64_t revision = 0;
    begin(bench);
    struct store *store = bench->world.hub.store;
    CHECK_INT(revision_publish(store, bench->demo, bench->demo_len, nullptr, &revision), OK);
    size_t n = list_programmes(bench, keys);
    for (size_t i = 0; i < 2; i++) {
        const struct content_row *before = nullptr;
        size_t before_len = read_rows(bench, &before);
        bench->order.answers.texts[SETUP_NAME] = names[i];
        const char *id = start_station(bench, keys, n);
        CHECK_INT(store_commit(store), OK);
        check_rows_stay(bench, before, before_len);
        check_somebody_is_called(store_catalogue(store), id);
        CHECK_INT(store_catalogue(store)->stations_len, 3 + i);
    }
    end(bench);
}

int main(void)
{
    static struct bench bench;
    test_no_programme_and_all(&bench);
    test_promises_fit_the_hours(&bench);
    test_further_stations_change_nothing_else(&bench);
    return check_done();
}
