/* Installs every example programme at a station, answering its setup questions differently from the
 * example, and then changes each answer. No sentence may then name a day, time, place, price or
 * name other than the station's current one. */
#include <regex.h>

#include "base/str.h"
#include "core/content/diff/edit.h"
#include "core/content/facts/stale.h"
#include "core/content/facts/stated.h"
#include "core/content/load/key_forms.h"
#include "core/store/revision.h"
#include "service/registry/features.h"
#include "service/setup/installer.h"
#include "service/setup/questions.h"
#include "support/check.h"
#include "support/world.h"

#define STATION "riverside"
#define FORMAT(...) arena_printf(&arena, __VA_ARGS__)

/* Matches text that states a fact, such as a day, time or place, and the demo's own names. */
static const char fact_pattern[] =
    "周(一|二|三|四|五|六|日)($|[ -~]|、|，|上|下|的|见|至|只|；)|每月 [0-9]|[0-9] ?(月|日|元|位|个位子|点前|号楼)|[0-9]:[0-9]|点半|早上|"
    "上学日|工作日上|每天 |二楼|一楼(大|服|窗|多|共|健|东|谈)|大厅|广场；|健康角|休息区|梧桐|安和|学府|彩虹|墨香|墨韵|"
    "剧团|商街|书院|暖新|舒心|银发|蓝色守护|揽才|豫剧|卫生服务站|(Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day|"
    "(Tue|Sat) |[0-9](st|nd|rd|th)($|,| of)|yuan|midnight|Upstairs|(room|io|ry) upstairs|round-floor|Wutong|Anhe|Xuefu|Theatre|"
    "arcade|seniors' helper|example\\.org|甲字|乙字";

struct answer {
    /* An answer to a setup question as the manager types it, and the Chinese and English words that
     * the kiosk shows for it, if any. */
    const char *typed, *zh, *en;
};
static const struct {
    const char *id;
    struct answer rounds[2];
} answers[] = {
    {"days",
     {{"wed,sun", "每周三、周日", "Wednesdays and Sundays"},
      {"mon,fri", "每周一、周五", "Mondays and Fridays"}}},
    {"hours",
     {{"10:05-12:05", "10:05–12:05", "10:05–12:05"},
      {"下午1点25到16:25", "13:25–16:25", "13:25–16:25"}}},
    {"where", {{"甲字房", "甲字房", "甲字房"}, {"乙字房", "乙字房", "乙字房"}}},
    {"name", {{"甲字号", "甲字号", "甲字号"}, {"乙字号", "乙字号", "乙字号"}}},
    {"who", {{"甲字队", "甲字队", "甲字队"}, {"乙字队", "乙字队", "乙字队"}}},
    {"whom", {{"甲字楼", "甲字楼", "甲字楼"}, {"乙字楼", "乙字楼", "乙字楼"}}},
    {"cost", {{"17", "17 元", "17 yuan"}, {"23元", "23 元", "23 yuan"}}},
    {"limit",
     {{"desk-hours:4", "工作时间 4 小时", "4 working hours"},
      {"working-days:10", "10 个工作日", "10 working days"}}},
    {"leak",
     {{"desk-hours:2", "工作时间 2 小时", "2 working hours"},
      {"working-days:1", "1 个工作日", "1 working day"}}},
    {"dates", {{"3月2日、3月9日", "", ""}, {"2027-04-06", "", ""}}},
    {"from", {{"2027-08-02", "", ""}, {"2027-08-03", "", ""}}},
    {"until", {{"2027-08-20", "", ""}, {"2027-08-27", "", ""}}},
    {"served", {{"2027-03-20", "", ""}, {"2027-03-27", "", ""}}},
    {"live", {{"https://a.test", "", ""}, {"https://b.test", "", ""}}},
    {"count", {{"13", "", ""}, {"19", "", ""}}},
    {"places", {{"1", "", ""}, {"37", "", ""}}},
    {"deadline", {{"15:10", "", ""}, {"下午5点", "", ""}}},
    {"turn", {{"30", "", ""}, {"45", "", ""}}},
    {"people", {{"1", "", ""}, {"3", "", ""}}},
    {"note", {{"甲字条", "甲字条", "甲字条"}, {"乙字条", "乙字条", "乙字条"}}},
    {"line", {{"甲字网", "甲字网", "甲字网"}, {"乙字网", "乙字网", "乙字网"}}},
    {"swap", {{"甲字路", "甲字路", "甲字路"}, {"乙字路", "乙字路", "乙字路"}}},
    {"repair", {{"甲字铺", "甲字铺", "甲字铺"}, {"乙字铺", "乙字铺", "乙字铺"}}},
    {"months", {{"3、4", "", ""}, {"10", "", ""}}},
    {"period", {{"days:14", "", ""}, {"hours:2", "", ""}}},
};

static struct world world = {.clock = {.wall = TEST_NOW, .random = 7}};
static struct arena arena;
static struct examples examples;
static regex_t fact;
static json_t *bare;

static const char *get_id(const struct question *question)
{
    return strrchr(question->name, '.') + 1;
}

static struct answer find_answer(const struct question *question, int round)
{
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        if (str_equal(answers[i].id, get_id(question))) {
            return answers[i].rounds[round];
        }
    }
    check_fail("no answer for %s", question->name);
    return (struct answer){"", "", ""};
}

static json_t *install(const json_t *content, const struct programme *programme)
{
    struct installer installer;
    installer_begin(&installer, &examples, STATION, content);
    installer_take(&installer, programme);
    struct addition addition = installer_finish(&installer);
    json_t *after = json_incref(addition.content);
    addition_fini(&addition);
    return after;
}

static void fill(struct questions *questions, json_t *content)
{
    CHECK(questions_fill(questions, content));
    for (size_t i = 0; i < questions->n; i++) {
        if (questions->all[i].problem != nullptr) {
            check_fail("%s: %s", questions->all[i].name, questions->all[i].problem);
        }
    }
}

static void blank_out(char *text, const char *words)
{
    for (char *at = nullptr; words[0] != '\0' && (at = strstr(text, words)) != nullptr;) {
        memset(at, '_', strlen(words));
    }
}

/* Checks that no text in `value` names a day, time, place, price or name, apart from the station's
 * current answers to the setup questions. */
static void check_texts(const char *name, const json_t *value, const struct questions *questions,
                        int round)
{
    const char *key;
    json_t *member;
    if (json_is_string(value)) {
        char *text = arena_strdup(&arena, json_string_value(value));
        for (size_t i = 0; i < questions->n; i++) {
            blank_out(text, find_answer(&questions->all[i], round).zh);
            blank_out(text, find_answer(&questions->all[i], round).en);
        }
        if (regexec(&fact, text, 0, nullptr, 0) == 0) {
            check_fail("%s says “%s”", name, json_string_value(value));
        }
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        check_texts(name, json_array_get(value, i), questions, round);
    }
    json_object_foreach((json_t *)value, key, member)
    {
        /* Two things may name fixed times, and are skipped: the fields that hold clock times, and
         * the form question "leave", which asks when a resident wants to leave for hospital. */
        if (!key_list_has("starts ends from until", key) &&
            !str_equal(json_word(value, "id"), "leave")) {
            check_texts(name, member, questions, round);
        }
    }
}

static const struct text *find_fact(const struct facts *facts, const char *id)
{
    if (key_list_has("days hours", id)) {
        return &facts->when;
    }
    if (str_equal(id, "where")) {
        return &facts->where;
    }
    if (str_equal(id, "cost")) {
        return &facts->cost;
    }
    if (str_equal(id, "who")) {
        return &facts->who;
    }
    if (str_equal(id, "whom")) {
        return &facts->whom;
    }
    return nullptr;
}

static void check_shown(const struct questions *questions, int round, const struct facts *facts)
{
    for (size_t i = 0; i < questions->n; i++) {
        const char *id = get_id(&questions->all[i]);
        const struct answer answer = find_answer(&questions->all[i], round);
        const struct text *shown = find_fact(facts, id);
        bool has_dates = shown == &facts->when && str_equal(get_id(&questions->all[0]), "dates");
        if (shown != nullptr && !has_dates &&
            (strstr(text_in(*shown, LANG_ZH), answer.zh) == nullptr ||
             strstr(text_in(*shown, LANG_EN), answer.en) == nullptr)) {
            check_fail("%s is shown as “%s”", questions->all[i].name, text_in(*shown, LANG_ZH));
        }
    }
}

/* Checks that each page of the programme shows the answers to its setup questions, and that a setup
 * question covers each of its timetables. */
static void check_screens(const json_t *added, const struct questions *questions, int round)
{
    struct catalogue catalogue = {};
    char why[200];
    size_t n = 0;
    const struct content_row *rows = copy_to_rows(added, &arena, &n);
    CHECK_INT(catalogue_load(mechanisms, rows, n, 1, &arena, &catalogue, why, sizeof why), OK);
    const char *id = questions->n > 0 ? questions->all[0].example->own : "";
    const struct request_kind *form = catalogue_find_request(&catalogue, id);
    for (size_t i = 0; i < catalogue.services_len; i++) {
        const struct service *service = &catalogue.services[i];
        if (str_equal(service->id, id) || str_equal(service->action_ref, id)) {
            check_shown(questions, round, &service->facts);
        }
    }
    for (size_t i = 0; i < catalogue.series_len + catalogue.rooms_len; i++) {
        const struct series *one = i < catalogue.series_len
                                       ? &catalogue.series[i]
                                       : &catalogue.rooms[i - catalogue.series_len];
        CHECK_STR(one->id, id);
        CHECK_INT(one->bookable.starts_s / MINUTE_S, round == 0 ? 10 * 60 + 5 : 13 * 60 + 25);
        check_shown(questions, round, &one->facts);
    }
    for (size_t i = 0; i < catalogue.requests_len; i++) {
        for (size_t k = 0; k < catalogue.requests[i].fields_len; k++) {
            unsigned mask = catalogue.requests[i].fields[k].days.weekday_mask;
            CHECK(mask == 0 || mask == (round == 0 ? 1U << WEDNESDAY | 1U << SUNDAY
                                                   : 1U << MONDAY | 1U << FRIDAY));
        }
    }
    if (form != nullptr) {
        check_shown(questions, round, &form->facts);
    }
}

static void check_installed(const json_t *content, const struct questions *questions, int round)
{
    json_t *added = json_object(), *object;
    const char *name;
    json_object_foreach((json_t *)content, name, object)
    {
        if (json_object_get(bare, name) != object && !copy_is_of_kind(name, "station")) {
            json_object_set(added, name, object);
            check_texts(name, object, questions, round);
        }
    }
    check_screens(added, questions, round);
    struct content_problems problems =
        content_check_copy(mechanisms, content, added, examples.today, LANG_EN, &arena);
    for (size_t i = 0; i < problems.n; i++) {
        if (i < problems.errors || strstr(problems.all[i].text, "agree") != nullptr) {
            check_fail("%s %s: %s", problems.all[i].id, problems.all[i].path, problems.all[i].text);
        }
    }
    json_decref(added);
}

static void change_answer(const struct programme *programme, size_t place, json_t *content)
{
    struct stale_sentence stale[STALE_MAX];
    struct questions questions = questions_list(&examples, programme, LANG_EN);
    json_auto_t *before = json_copy(content);
    questions_read(&questions, content);
    questions.all[place].typed = find_answer(&questions.all[place], 1).typed;
    fill(&questions, content);
    CHECK_STR(json_equal(before, content) ? questions.all[place].name : "", "");
    if (stale_find_sentences(before, content, LANG_ZH, &arena, stale) > 0) {
        check_fail("%s leaves “%s”", questions.all[place].name, stale[0].text);
    }
}

static size_t try_programme(const struct programme *programme)
{
    struct questions questions = questions_list(&examples, programme, LANG_ZH);
    json_t *edition = install(bare, programme), *content = json_copy(edition);
    bool needs_answers = false;
    for (size_t i = 0; i < questions.n; i++) {
        needs_answers = needs_answers || questions.all[i].typed == nullptr;
    }
    CHECK(questions_fill(&questions, content) == !needs_answers && json_equal(content, edition));
    for (size_t i = 0; i < questions.n; i++) {
        questions.all[i].typed = find_answer(&questions.all[i], 0).typed;
    }
    CHECK_STR(questions_check(&questions) ? "" : programme->key, "");
    for (struct question *one = questions.all; one < questions.all + questions.n; one++) {
        /* The answer "2 people" must be refused, because the time slots have only one place
         * each. */
        if (one->type == QUESTION_PEOPLE) {
            one->typed = "2";
            CHECK(!questions_check(&questions));
            one->typed = find_answer(one, 0).typed;
        }
    }
    fill(&questions, content);
    CHECK_STR(questions_summarise(&questions, nullptr), questions_summarise(&questions, content));
    check_installed(content, &questions, 0);
    for (size_t i = 0; i < questions.n; i++) {
        change_answer(programme, i, content);
    }
    if (questions.n > 0) {
        check_installed(content, &questions, 1);
    }
    json_decref(edition);
    json_decref(content);
    return questions.n;
}

static void test_every_programme(void)
{
    size_t offered = 0, asked = 0;
    for (size_t i = 0; i < examples.programmes_len; i++) {
        if (!examples.programmes[i].is_dropped) {
            asked += try_programme(&examples.programmes[i]);
            offered++;
        }
    }
    printf("%zu programmes, %zu questions\n", offered, asked);
    CHECK(offered > 120 && asked > 300);
}

/* Installs all programmes together, because some tiles and content objects are added only for a
 * combination of programmes. */
static void test_all_together(void)
{
    struct installer installer;
    const char *name;
    json_t *object;
    installer_begin(&installer, &examples, STATION, bare);
    for (size_t i = 0; i < examples.programmes_len; i++) {
        if (!examples.programmes[i].is_dropped) {
            installer_take(&installer, &examples.programmes[i]);
        }
    }
    struct addition addition = installer_finish(&installer);
    json_object_foreach(addition.content, name, object)
    {
        if (!copy_is_of_kind(name, "service") && !copy_is_of_kind(name, "broadcast") &&
            !copy_is_of_kind(name, "station") && json_word(object, "station")[0] != '\0') {
            check_texts(name, object, &(struct questions){}, 0);
        }
    }
    addition_fini(&addition);
}

/* Lists the setup questions of the programme `key`, and fills in the test's first set of answers,
 * except that question `id` gets `typed`. Returns that question. */
static struct question *answer_with(struct questions *questions, const char *key, const char *id,
                                    const char *typed)
{
    struct question *found = nullptr;
    *questions = questions_list(&examples, examples_find_programme(&examples, key), LANG_ZH);
    for (struct question *one = questions->all; one < questions->all + questions->n; one++) {
        found = str_equal(get_id(one), id) ? one : found;
        one->typed = one == found ? typed : find_answer(one, 0).typed;
    }
    return found;
}

static void test_bad_answers(void)
{
    static const char *const cases[][4] = {
        {"series.choir", "days", "month-day:32", "请选"},
        {"series.choir", "hours", "9:00", "几点到几点"},
        {"series.choir", "hours", "11:00-9:00", "比开始晚"},
        {"series.choir", "hours", "9:00-25:00", "几点到几点"},
        {"series.choir", "hours", "9:00-11:00 14:00-16:00", "只写一段"},
        {"series.choir", "hours", "2:00-4:00", "14:00"},
        {"series.choir", "where", "", "请填"},
        {"series.choir", "places", "0", "1"},
        {"rooms.meeting", "hours", "9 - 10:30", "60 分钟"},
        {"services.law-advice", "hours", "9:00-9:10", "排不下"},
        {"series.canteen", "deadline", "4:00", "16:00"},
        {"series.canteen", "cost", "", "请填"},
        {"series.feast-show", "dates", "2020-01-01", "已经过了"},
        {"series.holiday-care", "until", "2027-08-01", "8"},
        {"services.live-room", "live", "tomorrow", "http"},
        {"services.home-repair", "days", "day", "请选"},
        {"requests.property", "limit", "years:1", "请选"},
        {"teams.choir-group", "name", "一二三四五六七八九十一二三四五", "14"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct questions questions;
        const struct question *question =
            answer_with(&questions, cases[i][0], cases[i][1], cases[i][2]);
        if (questions_check(&questions) || question == nullptr || question->problem == nullptr ||
            strstr(question->problem, cases[i][3]) == nullptr) {
            check_fail("%s takes “%s”, or does not say why not: %s", cases[i][0], cases[i][2],
                       question != nullptr && question->problem != nullptr ? question->problem
                                                                           : "");
        }
    }
}

static void test_summaries(void)
{
    static const char *const cases[][2] = {{"tue", "每周二"},
                                           {"tue,wed,thu", "每周二至周四"},
                                           {"working-day", "工作日"},
                                           {"month-day:22", "每月 22 日"},
                                           {"month-day:31", "每月最后一天"},
                                           {"month-weekday:-1:fri", "每月最后一个周五"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct questions questions;
        (void)answer_with(&questions, "services.law-advice", "days", cases[i][0]);
        for (struct question *one = questions.all; one < questions.all + questions.n; one++) {
            one->typed = one->type == QUESTION_TURNS ? "" : one->typed;
        }
        json_auto_t *content = install(bare, questions.programme);
        fill(&questions, content);
        CHECK_STR(questions_summarise(&questions, content),
                  FORMAT("%s 10:05–12:05，甲字房；17 元，每位 30 分钟", cases[i][1]));
        CHECK_INT(json_integer_value(json_object_get(
                      copy_object(content, "series", STATION "-law-thursday"), "capacity")),
                  4);
    }
}

static void test_a_confidential_form_keeps_its_cover(void)
{
    struct questions questions;
    (void)answer_with(&questions, "requests.appointment", "limit", "working-days:5");
    json_auto_t *first = install(bare, questions.programme);
    fill(&questions, first);
    json_auto_t *both = install(first, examples_find_programme(&examples, "services.mediation"));
    CHECK(answer_with(&questions, "services.mediation", "limit", "") == nullptr);
    fill(&questions, both);
    const json_t *form = copy_object(both, "request", STATION "-mediation");
    CHECK_INT(json_integer_value(question_find_value(form, "urgencies.usual.within.n", &arena)), 5);
    CHECK_STR(json_text(question_find_value(form, "urgencies.usual.promise", &arena), LANG_EN),
              "Contact within 5 working days");
}

/* Returns a copy of the content with only the objects that all stations share, and the station
 * STATION without optional programmes. */
static json_t *make_bare_station(void)
{
    json_t *copy = copy_of_rows(examples.in_force, examples.in_force_len), *object;
    const char *name;
    void *next;
    json_object_foreach_safe(copy, next, name, object)
    {
        if (!str_equal(name, "station/" STATION) &&
            (copy_is_of_kind(name, "station") || json_word(object, "station")[0] != '\0')) {
            json_object_del(copy, name);
        }
    }
    json_t *station =
        install(copy, &(struct programme){.takes = yaml_get(examples.plan, "always")});
    json_decref(copy);
    return station;
}

int main(void)
{
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    int64_t revision = 0;
    day_number today = day_of_instant(TEST_NOW);
    folder_make(world.folder);
    link_hub_start(&world.hub, world.folder, &world.clock);
    CHECK_INT(content_read(mechanisms, "kiosk-config", today, &arena, &report, &rows, &n), OK);
    CHECK_INT(revision_publish(world.hub.store, rows, n, nullptr, &revision), OK);
    CHECK_INT(examples_read(world.hub.store, today, LANG_ZH, &arena, &examples), OK);
    CHECK_INT(regcomp(&fact, fact_pattern, REG_EXTENDED | REG_NOSUB), 0);
    bare = make_bare_station();
    test_every_programme();
    test_all_together();
    test_bad_answers();
    test_summaries();
    test_a_confidential_form_keeps_its_cover();
    json_decref(bare);
    regfree(&fact);
    link_hub_stop(&world.hub);
    fixture_remove(world.folder);
    arena_fini(&arena);
    return check_done();
}
